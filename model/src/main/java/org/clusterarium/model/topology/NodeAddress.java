package org.clusterarium.model.topology;

import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address that a node announces. The host is empty while a node does not know its own address, or if it announces an invalid one.
 *
 * @param host IP text or host name, possibly empty
 * @param port client port, 0 when unknown
 * @param busPort cluster bus port as announced (never computed), 0 when unknown
 */
public record NodeAddress(String host, int port, int busPort) {
    /** Distance between client port and bus port unless configured otherwise ({@code CLUSTER_PORT_INCR}). */
    public static final int BUS_PORT_OFFSET = 10_000;

    public static final Comparator<NodeAddress> BY_HOST_AND_PORT =
            Comparator.comparing(NodeAddress::host).thenComparingInt(NodeAddress::port);

    public NodeAddress {
        host = HostText.isHost(host) ? host : "";
    }

    /** Whether the text can be the host of an address. */
    public static boolean isHost(String text) {
        return HostText.isHost(text);
    }

    /** An address whose bus port has the default distance from the client port. */
    public static NodeAddress of(String host, int port) {
        return new NodeAddress(host, port, port + BUS_PORT_OFFSET);
    }

    /** Whether the host is a loopback address, which means a different machine depending on where it is used. */
    public static boolean isLoopback(String host) {
        return host.startsWith("127.") || host.equals("::1") || host.equals("localhost");
    }

    /** The host as a failure domain: {@code localhost} counts as 127.0.0.1. Other names are not resolved. */
    public String machine() {
        return host.equals("localhost") ? "127.0.0.1" : host;
    }

    /** The address without the bus port. Clients do not need that port, and some sources do not report it. */
    public NodeAddress withoutBus() {
        return new NodeAddress(host, port, 0);
    }

    /** {@code host:port}, an IPv6 address in brackets as in URIs: {@code [::1]:7000}. */
    public String hostAndPort() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }

    /** Validates IP addresses and host names from untrusted sources. */
    static final class HostText {
        /** The longest name that DNS has (RFC 1035, 2.3.4). */
        private static final int MAX_LENGTH = 255;

        private HostText() {}

        /** Whether the text is an IP address or the name of a host: letters and digits of any language, with {@code . - _} between them. */
        static boolean isHost(String text) {
            if (text.length() > MAX_LENGTH) {
                return false;
            }
            for (int i = 0; i < text.length(); i++) {
                char character = text.charAt(i);
                boolean isPlain = character >= 'a' && character <= 'z'
                        || character >= '-' && character <= ':' && character != '/';
                if (!isPlain && character != '_' && !isLetter(character)) {
                    // the network interface behind an IPv6 address
                    return character == '%' && text.indexOf(':') >= 0 && isHost(text.substring(i + 1));
                }
            }
            return text.indexOf(':') < 0 || IpText.isIpv6(text.replaceFirst("%.*", ""));
        }

        /** Whether it is a letter, a digit or a combining mark; some languages need such marks. */
        private static boolean isLetter(char character) {
            int type = Character.getType(character);
            return Character.isLetterOrDigit(character)
                    || type == Character.NON_SPACING_MARK
                    || type == Character.COMBINING_SPACING_MARK;
        }
    }

    /** Literal IP addresses; never a name, so nothing is ever looked up. */
    public static final class IpText {
        private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
        private static final Pattern IPV4 = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET);
        private static final Pattern GROUP = Pattern.compile("[0-9a-fA-F]{1,4}");
        private static final int IPV6_GROUPS = 8;

        private IpText() {}

        /** The address in lower case, null if the text is not a literal address. */
        public static @Nullable String normalised(String text) {
            return IPV4.matcher(text).matches() || isIpv6(text) ? text.toLowerCase(Locale.ROOT) : null;
        }

        /** Whether the text is a literal IP address, as CLUSTER MEET requires. */
        public static boolean isAddress(String text) {
            return normalised(text) != null;
        }

        /** Eight groups, or fewer with one gap of zeros (RFC 4291, section 2.2). */
        public static boolean isIpv6(String text) {
            int gap = text.indexOf("::");
            if (gap < 0) {
                return groups(text) == IPV6_GROUPS;
            }
            int before = gap == 0 ? 0 : groups(text.substring(0, gap));
            String rest = text.substring(gap + 2);
            int after = rest.isEmpty() ? 0 : groups(rest);
            return before >= 0 && after >= 0 && before + after < IPV6_GROUPS;
        }

        /** Number of 16-bit groups, an IPv4 address at the end counting two; negative if one is malformed. */
        private static int groups(String text) {
            String[] parts = text.split(":", -1);
            int groups = 0;
            for (int i = 0; i < parts.length; i++) {
                if (GROUP.matcher(parts[i]).matches()) {
                    groups++;
                } else if (i == parts.length - 1 && IPV4.matcher(parts[i]).matches()) {
                    groups += 2;
                } else {
                    return Integer.MIN_VALUE / 2;
                }
            }
            return groups;
        }
    }

    /**
     * Sanitizes the hosts that nodes report for each other. In a mixed cluster, Valkey nodes misread an extension of Redis 8's bus messages. They then report 40
     * hexadecimal digits, sometimes with a few more characters, as a Redis 8 node's address. That value is a secret of the cluster, so it is hidden and the address
     * counts as unknown.
     */
    public static final class AnnouncedHost {
        /** Matches the leaked secret. It fits the servers' address field; longer names are container names. */
        private static final Pattern SECRET = Pattern.compile("[0-9a-f]{40}.{0,6}", Pattern.DOTALL);

        private static final Pattern BEFORE_A_PORT = Pattern.compile("\\b[0-9a-f]{40}[^\\s:@]{0,6}(?=:[0-9]+)");

        /** Matches the secret in a node line or a redirect. The bytes after the digits are arbitrary, and may include blanks and line ends. */
        private static final Pattern SECRET_AS_ADDRESS = Pattern.compile(
                "(^[0-9a-f]{40} |(?:MOVED|ASK) [0-9]{1,5} )[0-9a-f]{40}.{0,6}?(?=:[0-9])",
                Pattern.DOTALL | Pattern.MULTILINE);

        private static final int DIGITS = 40;

        private AnnouncedHost() {}

        /** The address or name; empty if it is invalid or a leaked secret. */
        public static String of(String word) {
            return isSecret(word) || !NodeAddress.isHost(word) ? "" : word;
        }

        /** Whether the word looks like the leaked cluster secret, and must stay hidden. */
        public static boolean isSecret(String word) {
            return word.length() >= DIGITS && SECRET.matcher(word).matches();
        }

        /** Replaces leaked secrets in a reply, such as a redirect, with {@code ?}, which servers use for an unknown address. */
        public static String maskSecrets(String text) {
            return BEFORE_A_PORT
                    .matcher(SECRET_AS_ADDRESS.matcher(text).replaceAll("$1?"))
                    .replaceAll("?");
        }

        /** Removes leaked secrets from a CLUSTER NODES reply, so that their stray bytes do not break its lines. */
        public static String removeSecrets(String nodes) {
            return hasLongAddress(nodes) ? SECRET_AS_ADDRESS.matcher(nodes).replaceAll("$1") : nodes;
        }

        /** A cheap test that avoids the slow pattern: whether the first colon of some line comes late enough for a secret. */
        private static boolean hasLongAddress(String nodes) {
            for (int line = 0; line < nodes.length(); line++) {
                int colon = nodes.indexOf(':', line);
                if (colon < 0 || colon - line > 2 * DIGITS) {
                    return colon >= 0;
                }
                line = nodes.indexOf('\n', line);
                if (line < 0) {
                    return false;
                }
            }
            return false;
        }
    }
}
