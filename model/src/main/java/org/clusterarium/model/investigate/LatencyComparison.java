package org.clusterarium.model.investigate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.investigate.Table.Column;
import org.clusterarium.model.investigate.Table.Unit;
import org.clusterarium.model.topology.NodeAddress;

/**
 * How long commands take on each node, the slowest first.
 *
 * @param events latency events other than commands, such as forks
 */
public record LatencyComparison(List<CommandStatistics> commands, List<Event> events) {
    /** The commands to send to each node, in this order. */
    public static final List<NodeCommand> QUESTIONS = List.of(
            CommandStatistics.QUESTION, NodeCommand.of("INFO", "latencystats"), NodeCommand.of("LATENCY", "LATEST"));

    /** The fixed columns. Percentile columns follow them and depend on each server's configuration. */
    public static final List<Column> COLUMNS = List.of(
            new Column("command", Unit.TEXT),
            new Column("node", Unit.TEXT),
            new Column("calls", Unit.COUNT),
            new Column("totalMicros", Unit.MICROS),
            new Column("meanMicros", Unit.MICROS));

    private static final String P99 = "p99";
    private static final int EVENT_FIELDS = 4;

    public LatencyComparison {
        commands = commands.stream()
                .sorted(Comparator.comparingDouble(LatencyComparison::slowness).reversed())
                .toList();
    }

    /**
     * An event of the latency monitor, such as {@code fork}.
     *
     * @param atSeconds of the latest one, in Unix time
     */
    public record Event(NodeAddress node, String name, long atSeconds, long worstMillis) {
        /** Reads LATENCY LATEST. Where the monitor is off, as usual, there are none. */
        public static List<Event> parse(NodeAddress node, NodeReply reply) {
            List<Event> events = new ArrayList<>();
            for (NodeReply event : reply.items()) {
                List<NodeReply> fields = event.items();
                if (fields.size() >= EVENT_FIELDS
                        && fields.get(1) instanceof NodeReply.Int at
                        && fields.get(EVENT_FIELDS - 1) instanceof NodeReply.Int worst) {
                    events.add(new Event(node, fields.getFirst().name().orElse(""), at.value(), worst.value()));
                }
            }
            return events;
        }
    }

    /** Returns the p99 latency in microseconds, or the mean if that is higher: servers cap percentiles at one second. */
    public static double slowness(CommandStatistics command) {
        return Math.max(command.percentiles().getOrDefault(P99, 0.0), command.meanMicros());
    }

    /** The slowest command. */
    public Optional<CommandStatistics> slowest() {
        return commands.stream().findFirst();
    }

    /** The command with the highest total time on any one node. */
    public Optional<CommandStatistics> busiest() {
        return commands.stream().max(Comparator.comparingLong(CommandStatistics::micros));
    }

    /** Whether the command's mean duration exceeds its p99, so that the percentiles understate it. */
    public static boolean isBeyondPercentiles(CommandStatistics command) {
        return command.meanMicros() > command.percentiles().getOrDefault(P99, 0.0);
    }

    public Table table() {
        List<String> percentiles = commands.stream()
                .flatMap(command -> command.percentiles().keySet().stream())
                .distinct()
                .sorted(Comparator.comparingDouble(name -> Double.parseDouble("0" + name.replaceAll("[^0-9.]", ""))))
                .toList();
        return new Table(
                Stream.concat(COLUMNS.stream(), percentiles.stream().map(name -> new Column(name, Unit.MICROS)))
                        .toList(),
                commands.stream()
                        .map(command -> Stream.concat(
                                        Stream.<Object>of(
                                                command.command(),
                                                command.node().hostAndPort(),
                                                command.calls(),
                                                command.micros(),
                                                Math.round(command.meanMicros())),
                                        percentiles.stream().map(name -> percentileCell(command, name)))
                                .toList())
                        .toList());
    }

    private static Object percentileCell(CommandStatistics command, String name) {
        Double micros = command.percentiles().get(name);
        return micros != null ? (Object) micros : Table.UNKNOWN;
    }
}
