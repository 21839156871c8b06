package org.clusterarium.model.investigate;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.investigate.Table.Column;
import org.clusterarium.model.investigate.Table.Unit;

/**
 * The keys that clients use most, on all nodes.
 *
 * @param keys those with most load first
 */
public record HotKeys(Method way, List<HotKey> keys) {
    /** How many hot keys each node is asked for; HOTKEYS counts 64 at most. */
    public static final int MAX = 20;

    private static final Column KEY = new Column("key", Unit.TEXT);
    private static final Column PERCENT = new Column("percent", Unit.COUNT);
    private static final Column SLOT = new Column("slot", Unit.TEXT);
    private static final Column NODE = new Column("node", Unit.TEXT);

    /** The methods for finding hot keys. */
    public enum Method {
        /** Redis since 8.6 measures the microseconds that commands spend with each key. */
        HOTKEYS(List.of(
                KEY, PERCENT, new Column("micros", Unit.MICROS), new Column("networkBytes", Unit.BYTES), SLOT, NODE)),
        /** Valkey since 9.2 estimates the requests per second of its hottest keys all the time, if {@code hotkeys-top-k} is above 0. */
        TRACKED(List.of(KEY, new Column("rate", Unit.COUNT), SLOT, NODE)),
        /** With an LFU policy, servers estimate how often each key is used: from 0 to 255. */
        FREQUENCY(List.of(KEY, new Column("frequency", Unit.COUNT), SLOT, NODE)),
        /** All servers can show each command that they get. The load is in requests per second. */
        MONITOR(List.of(
                KEY,
                PERCENT,
                new Column("rate", Unit.COUNT),
                new Column("client", Unit.TEXT),
                new Column("clientPercent", Unit.COUNT),
                SLOT,
                NODE));

        private final List<Column> columns;

        Method(List<Column> columns) {
            this.columns = columns;
        }

        /** Whether the method tells the share of a key in the load of its node. */
        public boolean tellsShares() {
            return columns.contains(PERCENT);
        }

        public List<Column> columns() {
            return columns;
        }
    }

    public HotKeys {
        keys = keys.stream().sorted(HotKey.BY_LOAD).toList();
    }

    /** Returns the key with the highest load; empty if no key was used. */
    public Optional<HotKey> hottest() {
        return keys.stream().findFirst().filter(key -> key.load() > 0);
    }

    public Table table() {
        return new Table(way.columns, keys.stream().map(this::row).toList());
    }

    private List<Object> row(HotKey key) {
        String slot = Long.toString(key.slot());
        String node = key.node().hostAndPort();
        return switch (way) {
            case HOTKEYS ->
                List.of(
                        key.name(),
                        key.percent(),
                        unknownIfZero(key.load()),
                        unknownIfZero(key.networkBytes()),
                        slot,
                        node);
            case TRACKED, FREQUENCY -> List.of(key.name(), key.load(), slot, node);
            case MONITOR -> {
                Optional<ClientList.Flood> client = key.clients().busiest();
                yield List.of(
                        key.name(),
                        key.percent(),
                        key.load(),
                        client.<Object>map(ClientList.Flood::who).orElse(Table.UNKNOWN),
                        client.<Object>map(ClientList.Flood::percent).orElse(Table.UNKNOWN),
                        slot,
                        node);
            }
        };
    }

    private static Object unknownIfZero(long number) {
        return number == 0 ? Table.UNKNOWN : number;
    }
}
