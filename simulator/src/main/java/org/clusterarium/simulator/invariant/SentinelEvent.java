package org.clusterarium.simulator.invariant;

import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.core.Effect;

/**
 * A Sentinel event parsed from its log, e.g. {@code +elected-leader master mymaster 10.0.0.1 6379}.
 *
 * @param name with its sign
 * @param words the words after the name
 */
record SentinelEvent(String name, List<String> words) {
    /** Parses a log effect; empty if the effect is not a Sentinel event. */
    static Optional<SentinelEvent> of(Effect effect) {
        if (!(effect instanceof Effect.Log log)
                || !(log.text().startsWith("+") || log.text().startsWith("-"))) {
            return Optional.empty();
        }
        List<String> words = List.of(log.text().split(" "));
        return Optional.of(new SentinelEvent(words.getFirst(), words.subList(1, words.size())));
    }

    /** Whether it is that event about a master itself. */
    boolean isAboutMaster(String wanted) {
        return name.equals(wanted) && words.size() > 1 && words.getFirst().equals("master");
    }

    /** The master that it is about, or that the instance it is about belongs to. */
    String master() {
        int at = words.indexOf("@");
        return words.get(at < 0 ? 1 : at + 1);
    }
}
