package org.clusterarium.views.words;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.investigate.ClientList;
import org.clusterarium.model.investigate.CommandStatistics;
import org.clusterarium.model.investigate.ConfigurationComparison;
import org.clusterarium.model.investigate.KeyPositions;
import org.clusterarium.model.investigate.LatencyComparison;
import org.clusterarium.model.investigate.Participation;
import org.clusterarium.model.investigate.SlowLog;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.model.topology.NodeAddress;

/** Formats the results of queries to all nodes (slow log, clients, configuration, latency) as summaries and table cells. */
public final class InvestigationWords {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());
    private static final int MICROS_PER_MILLI = 1_000;
    /** Servers need up to 5 µs to describe a client. */
    private static final int CLIENTS_PER_MILLI = 200;
    /** With more nodes than this, their number is shown instead of their addresses. */
    private static final int MAX_NODES = 2;

    private static final Pattern SIZE_OPTION = Pattern.compile(
            "maxmemory(-clients)?|repl-backlog-size|proto-max-bulk-len|auto-aof-rewrite-min-size|.*-bytes|.*buf(fer)?-limit");

    private final Messages texts;
    private final Quantities quantities;
    private final UnaryOperator<String> names;

    /**
     * The summary of a page.
     *
     * @param answer the most important finding
     * @param detail the data that it is based on
     */
    public record Summary(String answer, String detail) {}

    /** Names servers by their addresses. */
    public InvestigationWords(Locale language) {
        this(language, UnaryOperator.identity());
    }

    /** @param names turns {@code host:port} into the name of that server */
    public InvestigationWords(Locale language, UnaryOperator<String> names) {
        this.names = names;
        this.texts = Messages.of(InvestigationWords.class, "Investigation", language);
        this.quantities = new Quantities(language);
    }

    /** The name of the table for screen readers. */
    public String tableName() {
        return texts.get("results");
    }

    /** The heading of a column; that of a percentile is its name. */
    public String heading(Table.Column column) {
        String key = "column." + column.name();
        return texts.has(key) ? texts.get(key) : column.name();
    }

    /** Formats a cell of a row for display. An option that counts bytes also gets its size in KiB or MiB. */
    public String cell(Table table, List<Object> row, int at) {
        Table.Column column = table.columns().get(at);
        String text = cell(column, named(column, row.get(at)));
        return column.name().equals("value")
                ? size(row.getFirst().toString(), text)
                        .map(size -> size + " (" + text + ")")
                        .orElse(text)
                : text;
    }

    /** A cell with the names of its nodes in place of their addresses. The table keeps the addresses, for copies and files. */
    public Object named(Table.Column column, Object cell) {
        return column.name().equals("node") || column.name().equals("nodes")
                ? Stream.of(cell.toString().split(" ")).map(names).collect(Collectors.joining(" "))
                : cell;
    }

    /** The value in KiB, MiB or more; empty if it is small, or if the option does not count bytes. */
    private Optional<String> size(String option, String value) {
        return SIZE_OPTION.matcher(option).matches() && value.matches("[0-9]{4,18}")
                ? Optional.of(quantities.bytes(Long.parseLong(value)))
                : Optional.empty();
    }

    /** Formats a cell for display, in its column's unit. */
    public String cell(Table.Column column, Object cell) {
        if (!(cell instanceof Number number)) {
            return text(column.name(), cell.toString());
        }
        long value = Math.round(number.doubleValue());
        return switch (column.unit()) {
            case MICROS -> quantities.micros(value);
            case SECONDS -> quantities.duration(value * 1_000);
            case BYTES -> quantities.bytes(value);
            case TIME -> TIME.format(Instant.ofEpochSecond(value));
            case COUNT, TEXT -> quantities.count(value);
        };
    }

    private String text(String column, String cell) {
        return switch (column) {
            case "state" -> texts.get("state." + cell);
            case "type" -> texts.get("type." + cell);
            case "nodes" -> nodes(List.of(cell.split(" ")));
            default -> cell;
        };
    }

    private String nodes(List<String> nodes) {
        return nodes.size() > MAX_NODES ? texts.get("nodes", quantities.count(nodes.size())) : String.join(", ", nodes);
    }

    /**
     * Summarises the slow log.
     *
     * @param keys {@link KeyPositions#NONE} if keys may not be seen
     * @param thresholds the slow log thresholds in microseconds, of the nodes that reported one; only used if nothing was slow
     */
    public Summary slowLog(SlowLog log, KeyPositions keys, Map<NodeAddress, Long> thresholds) {
        Optional<SlowLog.Culprit> culprit = log.culprit(keys);
        if (culprit.isEmpty()) {
            return new Summary(texts.get("slow.none"), thresholds(thresholds));
        }
        SlowLog.Culprit found = culprit.get();
        return new Summary(
                texts.get("slow." + found.cause(), found.name(), found.percent()),
                texts.get(
                        "slow.detail",
                        log.entries().size(),
                        TIME.format(
                                Instant.ofEpochSecond(log.entries().getLast().atSeconds())),
                        quantities.micros(log.micros()),
                        found.worst().command(),
                        quantities.micros(found.worst().micros()),
                        name(found.worst().node())));
    }

    private String thresholds(Map<NodeAddress, Long> thresholds) {
        String off = thresholds.entrySet().stream()
                .filter(node -> node.getValue() < 0)
                .map(node -> name(node.getKey()))
                .collect(Collectors.joining(", "));
        if (!off.isEmpty()) {
            return texts.get("slow.off", off);
        }
        return thresholds.values().stream()
                .max(Long::compare)
                .map(max -> texts.get("slow.threshold", quantities.micros(max)))
                .orElse("");
    }

    public Summary clients(ClientList list) {
        if (list.clients().isEmpty()) {
            return new Summary(texts.get("clients.none"), "");
        }
        String variant = list.isEstimated() ? ".estimated" : "";
        String detail = texts.get(
                "clients.detail" + variant,
                list.clients().size(),
                quantities.count(list.addresses()),
                quantities.count(list.rate()));
        return list.flood()
                .map(flood -> new Summary(
                        texts.get("clients.flood" + variant, flood.who(), flood.percent()),
                        texts.get(
                                "clients.flood.detail",
                                quantities.count(flood.perSecond()),
                                flood.connections(),
                                nodes(flood.nodes().stream().map(this::name).toList()),
                                flood.command(),
                                detail)))
                .orElseGet(() -> new Summary(texts.get("clients.calm"), detail));
    }

    public Summary configuration(ConfigurationComparison comparison) {
        List<ConfigurationComparison.Option> differences = comparison.differences();
        String detail = texts.get(
                "configuration.detail", quantities.count(comparison.options().size()));
        if (differences.isEmpty()) {
            return new Summary(texts.get("configuration.same"), detail);
        }
        String each = differences.stream().map(this::difference).collect(Collectors.joining("; "));
        return differences.size() == 1
                ? new Summary(texts.get("configuration.one", each), detail)
                : new Summary(
                        texts.get("configuration.several", differences.size()),
                        texts.get("configuration.each", each, detail));
    }

    /** Describes an option's less common values, which are more often the wrong ones. */
    private String difference(ConfigurationComparison.Option option) {
        return option.nodes().entrySet().stream()
                .skip(1)
                .map(value -> texts.get(
                        "configuration.difference",
                        option.name(),
                        value.getKey().isEmpty()
                                ? "\"\""
                                : size(option.name(), value.getKey()).orElse(value.getKey()),
                        nodes(value.getValue().stream().map(this::name).toList())))
                .collect(Collectors.joining(", "));
    }

    /** Returns the summary, with a note if not all nodes replied. */
    public Summary partly(Summary summary, int answered, int all) {
        if (answered == 0 && all > 0) {
            return new Summary(texts.get("unanswered"), "");
        }
        return answered == all
                ? summary
                : new Summary(texts.get("partly", answered, all, summary.answer()), summary.detail());
    }

    /** Explains which nodes gave incomplete replies, why, and the remedy; one line each. */
    public List<String> missing(Participation participation) {
        List<String> missing = new ArrayList<>();
        participation
                .crowded()
                .forEach((node, clients) -> missing.add(texts.get(
                        "missing.crowded",
                        name(node),
                        quantities.count(clients),
                        Math.ceilDiv(clients, CLIENTS_PER_MILLI))));
        Map<String, Set<String>> lacking = new TreeMap<>();
        Set<String> silent = new TreeSet<>();
        participation.refusals().forEach((node, refusal) -> {
            if (refusal.equals(Participation.Refusal.SILENT)) {
                silent.add(name(node));
            } else if (refusal.rights().isEmpty() && !refusal.unknownCommand().isEmpty()) {
                String key = refusal.unknownCommand().equals("MONITOR") ? "missing.monitor" : "missing.command";
                missing.add(texts.get(key, name(node), refusal.unknownCommand()));
            } else if (refusal.rights().isEmpty()) {
                missing.add(texts.get("missing.reason", name(node), refusal.reason()));
            } else {
                lacking.computeIfAbsent(
                                AclRights.grant(refusal.user(), refusal.rights(), true), first -> new TreeSet<>())
                        .add(name(node));
            }
        });
        if (!silent.isEmpty()) {
            missing.add(texts.get("missing.silent", String.join(", ", silent)));
        }
        lacking.forEach((line, where) -> missing.add(texts.get("missing.rights", String.join(", ", where), line)));
        return missing;
    }

    /** What an option does; empty for those that users rarely change. */
    public String meaning(String option) {
        String key = "option." + option;
        return texts.has(key) ? texts.get(key) : "";
    }

    /**
     * What clients can send instead of a slow command; empty if there is nothing to say.
     *
     * @param command with or without its arguments
     */
    public String advice(String command) {
        String key = "advice." + command.split(" ", 2)[0].toUpperCase(Locale.ROOT);
        return texts.has(key) ? texts.get(key) : "";
    }

    public Summary latency(LatencyComparison comparison) {
        if (comparison.slowest().isEmpty() || comparison.busiest().isEmpty()) {
            return new Summary(texts.get("latency.none"), "");
        }
        CommandStatistics slowest = comparison.slowest().get();
        CommandStatistics busiest = comparison.busiest().get();
        return new Summary(
                texts.get(
                        LatencyComparison.isBeyondPercentiles(slowest) ? "latency.onAverage" : "latency.slowest",
                        slowest.command(),
                        name(slowest.node()),
                        quantities.micros(Math.round(LatencyComparison.slowness(slowest)))),
                texts.get(
                        "latency.busiest",
                        busiest.command(),
                        name(busiest.node()),
                        quantities.micros(busiest.micros()),
                        quantities.count(busiest.calls())));
    }

    public String event(LatencyComparison.Event event) {
        return texts.get(
                "latency.event",
                name(event.node()),
                event.name(),
                quantities.micros(event.worstMillis() * MICROS_PER_MILLI),
                TIME.format(Instant.ofEpochSecond(event.atSeconds())));
    }

    private String name(NodeAddress node) {
        return names.apply(node.hostAndPort());
    }
}
