package org.clusterarium.model.topology;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parsed Sentinel event ({@code sentinel.c}, sentinelEvent): {@code <type> <name> <ip> <port>}, then {@code @ <master> <ip> <port>} unless it is about the master
 * itself, then the details of the event.
 *
 * @param event such as {@code +sdown}
 * @param type {@code master}, {@code slave} or {@code sentinel}; empty for events without an instance
 * @param subject the instance that it is about
 * @param rest the remaining text
 */
public record ParsedSentinelEvent(String event, String type, Optional<NodeAddress> subject, String rest) {
    private static final Pattern INSTANCE = Pattern.compile(
            "(master|slave|sentinel) (\\S+) (\\S+) ([0-9]{1,5})(?: @ (\\S+) \\S+ [0-9]{1,5})?(?: (.*))?");
    private static final Pattern MASTER = Pattern.compile(" @ \\S+ (\\S+) (\\d{1,5})\\b");
    private static final Pattern SWITCH = Pattern.compile("(\\S+) \\S+ [0-9]{1,5} (\\S+) ([0-9]{1,5})");

    /** Parses an event. The subject of {@code +switch-master <name> <old ip> <old port> <new ip> <new port>} is the new master. */
    public static ParsedSentinelEvent of(String event, String text) {
        Matcher instance = INSTANCE.matcher(text);
        if (instance.matches() && isPort(instance.group(4))) {
            return new ParsedSentinelEvent(
                    event,
                    instance.group(1),
                    Optional.of(address(instance.group(3), instance.group(4))),
                    instance.group(6) == null ? "" : instance.group(6));
        }
        Matcher changed = SWITCH.matcher(text);
        return changed.matches() && isPort(changed.group(3)) && event.equals("+switch-master")
                ? new ParsedSentinelEvent(
                        event, "master", Optional.of(address(changed.group(2), changed.group(3))), changed.group(1))
                : new ParsedSentinelEvent(event, "", Optional.empty(), text);
    }

    /** The master that the text of an event names after {@code @}; empty if it names none. */
    public static Optional<NodeAddress> masterIn(String text) {
        return MASTER.matcher(text)
                .results()
                .findFirst()
                .filter(found -> isPort(found.group(2)))
                .map(found -> address(found.group(1), found.group(2)));
    }

    private static boolean isPort(String digits) {
        return Integer.parseInt(digits) <= 0xffff;
    }

    private static NodeAddress address(String host, String port) {
        return new NodeAddress(host, Integer.parseInt(port), 0);
    }
}
