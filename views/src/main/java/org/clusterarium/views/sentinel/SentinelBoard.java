package org.clusterarium.views.sentinel;

import java.util.List;
import org.clusterarium.views.control.Pill.Tone;

/**
 * The content of the Sentinel page.
 *
 * @param masters one card for each monitored master
 */
public record SentinelBoard(List<MasterCard> masters) {
    static final SentinelBoard EMPTY = new SentinelBoard(List.of());

    public SentinelBoard {
        masters = List.copyOf(masters);
    }

    /**
     * The card of one monitored master.
     *
     * @param verdict whether a failover would succeed and, if not, why
     * @param rows each Sentinel's view of the master
     * @param replicas one sentence for each replica
     */
    public record MasterCard(String name, String verdict, Tone tone, List<Row> rows, List<String> replicas) {
        public MasterCard {
            rows = List.copyOf(rows);
            replicas = List.copyOf(replicas);
        }
    }

    /** One Sentinel's view of a master; the cells are in the order of the columns. */
    public record Row(String sentinel, List<Cell> cells) {
        public Row {
            cells = List.copyOf(cells);
        }
    }

    /** @param isAbnormal whether the value differs from the leading Sentinel's, or shows a problem */
    public record Cell(String text, boolean isAbnormal) {}
}
