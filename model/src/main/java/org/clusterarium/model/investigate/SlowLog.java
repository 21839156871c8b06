package org.clusterarium.model.investigate;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.investigate.Table.Column;
import org.clusterarium.model.investigate.Table.Unit;

/**
 * The slow logs of all nodes as one.
 *
 * @param entries newest first
 */
public record SlowLog(List<SlowCommand> entries) {
    public static final List<Column> BY_TIME = List.of(
            new Column("time", Unit.TIME),
            new Column("micros", Unit.MICROS),
            new Column("command", Unit.TEXT),
            new Column("node", Unit.TEXT),
            new Column("client", Unit.TEXT),
            new Column("name", Unit.TEXT));
    public static final List<Column> BY_COMMAND = List.of(
            new Column("command", Unit.TEXT),
            new Column("count", Unit.COUNT),
            new Column("totalMicros", Unit.MICROS),
            new Column("worstMicros", Unit.MICROS),
            new Column("worstNode", Unit.TEXT));

    public static final List<Column> BY_KEY = List.of(
            new Column("key", Unit.TEXT),
            new Column("count", Unit.COUNT),
            new Column("totalMicros", Unit.MICROS),
            new Column("worstMicros", Unit.MICROS),
            new Column("command", Unit.TEXT),
            new Column("worstNode", Unit.TEXT));

    public SlowLog {
        entries = entries.stream()
                .sorted(Comparator.comparingLong(SlowCommand::atSeconds).reversed())
                .toList();
    }

    public SlowLog since(long seconds) {
        return new SlowLog(
                entries.stream().filter(entry -> entry.atSeconds() >= seconds).toList());
    }

    /** Time that the nodes spent with slow commands. */
    public long micros() {
        return micros(entries);
    }

    public Table byTime(SlowCommand.Arguments shown, KeyPositions keys) {
        return new Table(
                BY_TIME,
                entries.stream()
                        .<List<Object>>map(entry -> List.of(
                                entry.atSeconds(),
                                entry.micros(),
                                entry.text(shown, keys),
                                entry.node().hostAndPort(),
                                entry.client(),
                                entry.name()))
                        .toList());
    }

    /** Returns one row per command, the highest total time first. */
    public Table byCommand() {
        return mostTimeFirst(
                BY_COMMAND,
                groups(entries, SlowCommand::command),
                worst -> Stream.of(worst.node().hostAndPort()));
    }

    /** Returns one row per key, the highest total time first. Commands without a key are left out. */
    public Table byKey(KeyPositions keys) {
        return mostTimeFirst(
                BY_KEY,
                groups(withKey(keys), entry -> entry.key(keys).orElseThrow()),
                worst -> Stream.of(worst.command(), worst.node().hostAndPort()));
    }

    /** @param aboutWorst the last cells of a row, from the slowest command of its group */
    private static Table mostTimeFirst(
            List<Column> columns,
            Map<String, List<SlowCommand>> groups,
            Function<SlowCommand, Stream<String>> aboutWorst) {
        List<List<Object>> rows = new ArrayList<>();
        groups.forEach((name, group) -> {
            SlowCommand worst = worst(group);
            Stream<Object> figures = Stream.of(name, (long) group.size(), micros(group), worst.micros());
            rows.add(Stream.concat(figures, aboutWorst.apply(worst)).toList());
        });
        return new Table(columns, rows).sortedBy("totalMicros");
    }

    private List<SlowCommand> withKey(KeyPositions keys) {
        return entries.stream().filter(entry -> entry.key(keys).isPresent()).toList();
    }

    /** What the commands that take most of the slow time have in common. The most specific kind comes first. */
    public enum Cause {
        KEY,
        /** A client, identified by its name or else its host, because its port differs for each connection. */
        CLIENT,
        NODE,
        COMMAND
    }

    /**
     * The key, client, node or command that accounts for most of the time in slow commands.
     *
     * @param name of the key, client, node or command
     * @param percent of the slow time of all nodes
     * @param log its entries
     * @param worst the slowest call of the command that takes most of its time
     */
    public record Culprit(Cause cause, String name, long percent, SlowLog log, SlowCommand worst) {}

    /**
     * The first cause that has more than half of the slow time, otherwise a command. Empty if nothing was slow.
     *
     * @param keys {@link KeyPositions#NONE} if keys may not be seen
     */
    public Optional<Culprit> culprit(KeyPositions keys) {
        return Stream.of(Cause.values())
                .flatMap(cause -> culprit(cause, keys).stream())
                .filter(found ->
                        found.cause() == Cause.COMMAND || 2 * found.log().micros() > micros())
                .findFirst();
    }

    private Optional<Culprit> culprit(Cause cause, KeyPositions keys) {
        // A client without a name is identified by its host. The address "?:0" gives an empty name, so that entry is
        // left out.
        Function<SlowCommand, String> name = entry -> switch (cause) {
            case KEY -> entry.key(keys).orElse("");
            case CLIENT -> entry.name().isEmpty() ? entry.client().replaceFirst("^\\?:0$|:\\d+$", "") : entry.name();
            case NODE -> entry.node().hostAndPort();
            case COMMAND -> entry.command();
        };
        List<SlowCommand> named =
                entries.stream().filter(entry -> !name.apply(entry).isEmpty()).toList();
        if (named.isEmpty()) {
            return Optional.empty();
        }
        List<SlowCommand> own = groupWithMostTime(named, name);
        SlowCommand worst = worst(groupWithMostTime(own, SlowCommand::command));
        long percent = 100 * micros(own) / Math.max(1, micros());
        return Optional.of(new Culprit(cause, name.apply(worst), percent, new SlowLog(own), worst));
    }

    private static <K> Map<K, List<SlowCommand>> groups(List<SlowCommand> all, Function<SlowCommand, K> by) {
        return all.stream().collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList()));
    }

    private static <K> List<SlowCommand> groupWithMostTime(List<SlowCommand> all, Function<SlowCommand, K> by) {
        return groups(all, by).values().stream()
                .max(Comparator.comparingLong(SlowLog::micros))
                .orElseThrow();
    }

    private static SlowCommand worst(List<SlowCommand> group) {
        return group.stream().max(Comparator.comparingLong(SlowCommand::micros)).orElseThrow();
    }

    private static long micros(Collection<SlowCommand> some) {
        return some.stream().mapToLong(SlowCommand::micros).sum();
    }
}
