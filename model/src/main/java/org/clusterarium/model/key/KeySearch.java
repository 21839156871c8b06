package org.clusterarium.model.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.model.investigate.Table.Column;
import org.clusterarium.model.investigate.Table.Unit;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Which keys to look for.
 *
 * @param pattern of their names, with {@code *}, {@code ?} and {@code [ab]}, as SCAN knows it
 * @param slot only its keys; empty for the keys of all masters
 * @param most maximum number of keys to find
 * @param perSecond maximum requests per second to each master; each scans about 1,000 names
 * @param withFacts whether the servers are asked for type, size and expiry of each key that is found
 */
public record KeySearch(String pattern, OptionalInt slot, int database, int most, int perSecond, boolean withFacts) {
    /** A low-impact request rate: below 20 requests per second, a search takes less than 1% of a server's time. */
    public static final int GENTLE_RATE = 15;

    public static final List<Column> COLUMNS = List.of(
            new Column("key", Unit.TEXT),
            new Column("bytes", Unit.BYTES),
            new Column("slot", Unit.COUNT),
            new Column("node", Unit.TEXT));

    /** @param facts without the number of elements; empty if they were not asked for, the server refused, or the key is gone */
    public record Match(KeyId key, NodeAddress node, Optional<KeyDetails.Facts> facts) {
        /** The memory of the key in bytes; -1 if unknown. */
        public long bytes() {
            return facts.map(KeyDetails.Facts::bytes).orElse(-1L);
        }
    }

    /** Receives keys as they are found; called by one thread at a time. */
    public interface Listener {
        void found(Match key);

        /** @param seen approximate number of keys scanned so far */
        void reached(long seen, long all);

        /** Whether to continue; false ends the search. */
        boolean isWanted();
    }

    /** Returns the matches as a table, the largest first. Keys without a size are sorted by name. */
    public static Table table(List<Match> found) {
        List<List<Object>> rows = new ArrayList<>();
        for (Match one : found) {
            Object bytes = one.bytes() < 0 ? Table.UNKNOWN : (Object) one.bytes();
            rows.add(List.of(
                    one.key().name(), bytes, (long) one.key().slot(), one.node().hostAndPort()));
        }
        return new Table(COLUMNS, rows).sortedBy("key").sortedBy("bytes");
    }
}
