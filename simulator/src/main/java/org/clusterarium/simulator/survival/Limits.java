package org.clusterarium.simulator.survival;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.simulator.survival.Outcome.Verdict;

/**
 * The longest outage and the most lost writes that are allowed in each fault. The application must also recover on its own.
 *
 * @param outageMillis at least 0
 * @param lostWrites at least 0
 */
public record Limits(long outageMillis, long lostWrites) {
    /** No limits. Some faults lose writes with every client, so the user must choose the figures. */
    public static final Limits NONE = new Limits(Long.MAX_VALUE, Long.MAX_VALUE);

    /** @throws IllegalArgumentException if a limit is negative */
    public Limits {
        if (outageMillis < 0 || lostWrites < 0) {
            throw new IllegalArgumentException("A limit must be 0 or more");
        }
    }

    /** One sentence for each limit that was exceeded; none if the application passed. */
    public List<String> violations(Outcome outcome) {
        List<String> found = new ArrayList<>();
        if (outcome.verdict() != Verdict.RECOVERED) {
            found.add("The application " + outcome.verdict().words() + ".");
        }
        if (outcome.outageMillis() > outageMillis) {
            found.add("It failed for " + outcome.outageText() + "; the limit is " + Explanation.seconds(outageMillis)
                    + ".");
        }
        if (outcome.lost().size() > lostWrites) {
            found.add("It lost " + Explanation.counted(outcome.lost().size(), "write") + "; the limit is " + lostWrites
                    + ".");
        }
        return found;
    }
}
