package org.clusterarium.model.parse;

import java.util.regex.Pattern;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Addresses and names of hosts as nodes tell them of each other. In a cluster of Redis 8 and Valkey, Valkey nodes give as the address of a Redis 8 node
 * 40 hexadecimal digits, sometimes with a few characters behind them: an extension of Redis 8's bus messages that they take for another one. It is a
 * secret of that cluster. So it is hidden, and the address counts as unknown.
 */
public final class AnnouncedHost {
    /** No longer than the field in which servers keep an address; longer names are those of containers. */
    private static final Pattern SECRET = Pattern.compile("[0-9a-f]{40}.{0,6}", Pattern.DOTALL);

    private static final Pattern BEFORE_A_PORT = Pattern.compile("\\b[0-9a-f]{40}[^\\s:@]{0,6}(?=:[0-9]+)");

    /** What is behind the digits are bytes of something else, blanks and ends of lines among them. */
    private static final Pattern IN_ITS_PLACE = Pattern.compile(
            "(^[0-9a-f]{40} |(?:MOVED|ASK) [0-9]{1,5} )[0-9a-f]{40}.{0,6}?(?=:[0-9])",
            Pattern.DOTALL | Pattern.MULTILINE);

    private static final int DIGITS = 40;

    private AnnouncedHost() {}

    /** The address or name, empty if it is none. */
    public static String of(String word) {
        return isSecret(word) || !NodeAddress.isHost(word) ? "" : word;
    }

    /** Whether it must stay hidden. */
    public static boolean isSecret(String word) {
        return word.length() >= DIGITS && SECRET.matcher(word).matches();
    }

    /** What a server said, such as a redirect, with {@code ?} where an address is none, as servers write it themselves. */
    public static String hiddenIn(String text) {
        return BEFORE_A_PORT
                .matcher(IN_ITS_PLACE.matcher(text).replaceAll("$1?"))
                .replaceAll("?");
    }

    /** A reply to CLUSTER NODES with nothing where an address is none, so that each line is whole. */
    static String leftOutOf(String nodes) {
        return hasLongAddress(nodes) ? IN_ITS_PLACE.matcher(nodes).replaceAll("$1") : nodes;
    }

    /** The pattern takes longer than all the rest of reading a reply. An address usually reaches its first colon much sooner than such a secret. */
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
