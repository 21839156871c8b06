package org.clusterarium.model.deployment;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.UnreadableSeedException.Mistake;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;

/**
 * Parses seed addresses typed by the user, separated by spaces, commas, semicolons or line breaks. Accepts {@code host:port}, {@code [::1]:7000} and {@code host}
 * (port 6379). Also accepts the URIs {@code redis://user:password@host:port} and {@code rediss://…} (IANA registration of the scheme), and the same with {@code valkey}. {@link #database} reads the
 * database number of a URI.
 */
public final class SeedText {
    public static final int DEFAULT_PORT = 6379;

    private static final int LARGEST_PORT = 65_535;
    private static final Set<String> PLAIN = Set.of("redis", "valkey");
    private static final Set<String> ENCRYPTED = Set.of("rediss", "valkeys");

    /** A URI with a separator before its last "@". Its parts would count as addresses, and an error would quote them. */
    private static final Pattern SPLIT_LOGIN = Pattern.compile("://[^\\s,;]*[\\s,;](?:(?!://)[^@])*+@");

    private static final Pattern DATABASE = Pattern.compile("://(?:.*@)?[^/@]*/([0-9]{1,9})/?(?:\\?[^@]*)?$");

    /** A password in the query of a URI, as redis-py writes it, or after the address, as StackExchange.Redis does. */
    private static final Pattern PASSWORD_OPTION = Pattern.compile("(?i)(?:^|[?&])password=([^&]*)");

    private static final Pattern ANY_PASSWORD = Pattern.compile("(?i)://.*:.*@|password=");

    /** The login of a URI, or a password among options. */
    private static final Pattern SECRET = Pattern.compile("://(?:(?:(?!://)[^\\s,;@])*+@)++|(?i:password)=[^\\s,;]*");

    /** What CLUSTER NODES writes behind a port: the bus port, and perhaps a host name and further fields, none of which has a colon. */
    private static final Pattern BUS_PORT =
            Pattern.compile("(:[0-9]{1,5})@[0-9]{1,5}(?:,[^\\s,;:]*+(?!:))*+(?![^\\s,;])");

    /** From U+FF01 on, Unicode repeats the visible characters of ASCII in full width. */
    private static final int FULL_WIDTH_OFFSET = 0xFF01 - '!';

    private final List<NodeAddress> seeds = new ArrayList<>();
    private String user = "";
    private Optional<String> password = Optional.empty();
    private boolean encrypted;

    private SeedText() {}

    /**
     * The seeds and login found in a text. {@code toString} does not reveal the password.
     *
     * @param user empty if no URI named one
     * @param encrypted whether a URI asked for TLS
     */
    public record Parsed(List<NodeAddress> seeds, String user, Optional<String> password, boolean encrypted) {
        public Parsed {
            seeds = List.copyOf(seeds);
        }

        @Override
        public String toString() {
            return seeds + (encrypted ? " with TLS" : "");
        }
    }

    /** @throws UnreadableSeedException naming what cannot be read, never a password */
    public static Parsed parse(String typed) {
        String text = plain(typed);
        if (SPLIT_LOGIN.matcher(text).find()) {
            throw new UnreadableSeedException(Mistake.SEPARATOR, "");
        }
        SeedText parser = new SeedText();
        for (String word : text.strip().split("[\\s,;]+")) {
            if (!word.isEmpty()) {
                parser.word(word);
            }
        }
        return new Parsed(parser.seeds.stream().distinct().toList(), parser.user, parser.password, parser.encrypted);
    }

    /** The text with the punctuation of ASCII, and without the bus ports of CLUSTER NODES. Logins stay as they are. */
    public static String plain(String typed) {
        StringBuilder text = new StringBuilder();
        int from = 0;
        for (Matcher secret = SECRET.matcher(typed); secret.find(); from = secret.end()) {
            text.append(plainAddresses(typed.substring(from, secret.start()))).append(secret.group());
        }
        return text.append(plainAddresses(typed.substring(from))).toString();
    }

    private static String plainAddresses(String typed) {
        StringBuilder text = new StringBuilder();
        for (char sign : typed.toCharArray()) {
            switch (sign) {
                case '\u200b', '\ufeff' -> {}
                case '\u00a0', '\u3000' -> text.append(' ');
                case '。' -> text.append('.');
                case '、' -> text.append(',');
                case '【' -> text.append('[');
                case '】' -> text.append(']');
                default -> text.append(sign >= '！' && sign <= '～' ? (char) (sign - FULL_WIDTH_OFFSET) : sign);
            }
        }
        return BUS_PORT.matcher(text).replaceAll("$1");
    }

    /** Whether a word has the colon that tells an address from a name. */
    public static boolean hasColon(String word) {
        return plain(word).contains(":");
    }

    /** Whether a text seems to hold a password, even if it is no valid address. */
    public static boolean hasPassword(String text) {
        return ANY_PASSWORD.matcher(plain(text)).find();
    }

    /** The number of the database in the first URI that has one, as in {@code redis://host/3}; 0 if none has. */
    public static int database(List<String> texts) {
        return texts.stream()
                .flatMap(text -> Stream.of(plain(text).split("[\\s,;]+")))
                .map(DATABASE::matcher)
                .filter(Matcher::find)
                .findFirst()
                .map(found -> Integer.parseInt(found.group(1)))
                .orElse(0);
    }

    private void word(String word) {
        Matcher option = PASSWORD_OPTION.matcher(word);
        if (option.find()) {
            password = Optional.of(option.start() == 0 ? word.substring(option.start(1)) : decoded(option.group(1)));
            if (option.start() > 0) {
                word(word.substring(0, option.start()));
            }
            return;
        }
        int scheme = word.indexOf("://");
        if (scheme < 0) {
            seeds.add(address(word));
            return;
        }
        String name = word.substring(0, scheme).toLowerCase(Locale.ROOT);
        boolean tls = ENCRYPTED.contains(name);
        if (!tls && !PLAIN.contains(name)) {
            throw new UnreadableSeedException(Mistake.SCHEME, word.substring(0, scheme) + "://");
        }
        encrypted |= tls;
        String rest = word.substring(scheme + "://".length());
        int at = rest.lastIndexOf('@');
        if (at >= 0) {
            credentials(rest.substring(0, at));
        }
        String host = rest.substring(at + 1);
        int path = host.indexOf('/');
        int query = host.indexOf('?');
        int end = path < 0 ? query : query < 0 ? path : Math.min(path, query);
        seeds.add(address(end < 0 ? host : host.substring(0, end)));
    }

    private void credentials(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) {
            user = decoded(text);
            return;
        }
        user = decoded(text.substring(0, colon));
        password = Optional.of(decoded(text.substring(colon + 1)));
    }

    private static NodeAddress address(String text) {
        int bracket = text.lastIndexOf(']');
        int colon = text.lastIndexOf(':');
        boolean hasPort =
                colon > bracket && (bracket >= 0 || text.indexOf(':') == colon || isIpv6(text.substring(0, colon)));
        String host = hasPort ? text.substring(0, colon) : text;
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        if (host.isEmpty() || !NodeAddress.isHost(host)) {
            throw new UnreadableSeedException(Mistake.HOST, withoutSecrets(text));
        }
        // Java would take the number for an IPv4 address, and a stranger there would get the password
        if (!hasPort && host.matches("[0-9]+")) {
            throw new UnreadableSeedException(Mistake.NUMBER, "");
        }
        int port = hasPort ? port(text, text.substring(colon + 1)) : DEFAULT_PORT;
        return new NodeAddress(host, port, 0);
    }

    /** Whether the text is a full IPv6 address, optionally with an interface (fe80::1%eth0). A number after it is then a port, as in {@code ::1:7000} of CLUSTER NODES. */
    private static boolean isIpv6(String text) {
        return IpText.isIpv6(text.replaceFirst("%.*", ""));
    }

    private static int port(String whole, String digits) {
        try {
            int port = Integer.parseInt(digits);
            if (port >= 1 && port <= LARGEST_PORT) {
                return port;
            }
        } catch (NumberFormatException notANumber) {
            // reported below, like a number out of range
        }
        throw new UnreadableSeedException(Mistake.PORT, withoutSecrets(whole));
    }

    /** Hides what may be a password: the text before an "@", and the value of an option. */
    private static String withoutSecrets(String text) {
        return text.replaceFirst("^.*@", "...@").replaceFirst("=.*", "=...");
    }

    private static String decoded(String text) {
        byte[] raw = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < raw.length; i++) {
            int high = i + 2 < raw.length && raw[i] == '%' ? Character.digit(raw[i + 1], 16) : -1;
            int low = high < 0 ? -1 : Character.digit(raw[i + 2], 16);
            if (low < 0) {
                bytes.write(raw[i]);
            } else {
                bytes.write(high << 4 | low);
                i += 2;
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
