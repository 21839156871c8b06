package org.clusterarium.model.health;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.forecast.Spread;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Derives each node's reply latency from the polling commands, and finds the nodes that are unusually slow. Pure; not thread-safe. */
public final class Latencies {
    /** Only replies of this last period count. */
    private static final long RECENT_MICROS = 20_000_000;
    /** An answer that comes within this time is never slow. */
    private static final long QUICK_MICROS = 100_000;

    private static final long SECOND_MICROS = 1_000_000;
    private static final int TIMES_SLOWER = 8;
    /** A node is slow if it had late replies in this many different seconds, and at least one in ten was late. Commands sent together share one delay. */
    private static final int MIN_SECONDS = 3;

    private static final int LATE_ONE_IN = 10;
    /** Up to this many slow nodes are always reported, even if they are the majority. */
    private static final int ALWAYS_REPORTED_NODES = 2;

    /** A slow node stays on the list this long, because it is slow again whenever the long command recurs. */
    private static final long REMEMBER_MICROS = 60_000_000;

    private final Map<NodeId, Slowness> recentlySlow = new TreeMap<>();
    private Map<NodeId, Spread> latest = Map.of();
    private boolean wasLate;

    /**
     * A record of a node being slow.
     *
     * @param lastMicros when it was last slow, by the clock of the deployment
     * @param micros how long its slow replies or commands took
     */
    public record Slowness(long lastMicros, long micros) {}

    /** The recent reply latencies of each node, in microseconds; nodes that were not polled are missing. */
    public Map<NodeId, Spread> latest() {
        return latest;
    }

    /** Nodes of which one answer in ten, or more, took much longer than usual within the last minute; none if that was so for most. */
    public Map<NodeId, Slowness> slow() {
        // sorted, because the order of the findings decides which of equally slow nodes an incident names
        return Collections.unmodifiableMap(new TreeMap<>(recentlySlow));
    }

    /** Whether any recent answer took more than a tenth of a second. The node or this computer may be the cause. */
    public boolean wasLate() {
        return wasLate;
    }

    /** Reads the polls of the 20 seconds up to a moment of the deployment's clock. */
    public void update(CommandLog log, ClusterTopology topology, long nowMicros) {
        List<CommandLog.Entry> polls = polls(log, nowMicros - RECENT_MICROS);
        Map<NodeId, List<Answer>> answers = byId(answers(polls), topology);
        Map<NodeId, Spread> spreads = new HashMap<>();
        answers.forEach((node, own) -> spreads.put(node, spread(own)));
        wasLate = spreads.values().stream().anyMatch(spread -> spread.worst() > QUICK_MICROS);
        remember(outliers(answers, Spread.of(spreads.values().stream().mapToLong(Spread::median))), spreads, nowMicros);
        answers.forEach((node, own) -> spreads.put(node, shownSpread(node, own)));
        // for a hanging node, report how long the poll has waited: its earlier latencies are out of date
        byId(waits(polls, nowMicros), topology)
                .forEach((node, micros) -> spreads.put(node, new Spread(micros, micros, micros)));
        latest = spreads;
    }

    /** The latency of each node's polls in microseconds, by the second in which they were sent. It reaches back only as far as the log does. */
    public static Map<NodeId, Map<Long, Long>> bySecond(CommandLog log, ClusterTopology topology, long fromMicros) {
        Map<NodeId, Map<Long, Long>> all = new HashMap<>();
        byId(answers(polls(log, fromMicros)), topology).forEach((node, own) -> all.put(node, quickest(own)));
        return all;
    }

    private static List<CommandLog.Entry> polls(CommandLog log, long fromMicros) {
        return log.latest(true).stream()
                .filter(entry -> entry.watching() && entry.timeMicros() >= fromMicros)
                // the only script among the polls is the probe for a pause, which is meant to wait
                .filter(entry -> !entry.line().contains(" EVAL "))
                .toList();
    }

    private static Map<Long, Long> quickest(List<Answer> answers) {
        return answers.stream().collect(Collectors.toMap(Answer::second, Answer::micros, Math::min));
    }

    /** Counts only the quickest answer of each second, because the commands of a survey wait for each other. The worst covers all for which a node is still called slow. */
    private Spread shownSpread(NodeId node, List<Answer> answers) {
        Spread usual = Spread.of(quickest(answers).values().stream().mapToLong(Long::longValue));
        long remembered = recentlySlow.getOrDefault(node, new Slowness(0, 0)).micros();
        return new Spread(usual.median(), usual.p95(), Math.max(spread(answers).worst(), remembered));
    }

    private static Map<String, List<Answer>> answers(List<CommandLog.Entry> polls) {
        return polls.stream()
                .flatMap(entry -> entry.outcome().filter(CommandLog.Outcome::ok).stream()
                        .map(outcome ->
                                new Answer(entry.node(), entry.timeMicros() / SECOND_MICROS, outcome.durationMicros())))
                .collect(Collectors.groupingBy(answer -> answer.node().hostAndPort()));
    }

    /** How long each hanging node has left a poll unanswered. */
    private static Map<String, Long> waits(List<CommandLog.Entry> polls, long nowMicros) {
        return polls.stream()
                .filter(entry -> entry.outcome().isEmpty() && nowMicros - entry.timeMicros() > SECOND_MICROS)
                .collect(Collectors.toMap(
                        entry -> entry.node().hostAndPort(), entry -> nowMicros - entry.timeMicros(), Math::max));
    }

    private static <T> Map<NodeId, T> byId(Map<String, T> byAddress, ClusterTopology topology) {
        Map<NodeId, T> byId = new HashMap<>();
        for (ClusterNode node : topology.nodes()) {
            T value = byAddress.get(node.address().hostAndPort());
            if (value != null) {
                byId.put(node.id(), value);
            }
        }
        return byId;
    }

    private void remember(Set<NodeId> outliers, Map<NodeId, Spread> spreads, long nowMicros) {
        recentlySlow
                .values()
                .removeIf(one -> one.lastMicros() > nowMicros || one.lastMicros() < nowMicros - REMEMBER_MICROS);
        outliers.forEach(node -> recentlySlow.merge(
                node,
                new Slowness(nowMicros, spreads.getOrDefault(node, Spread.NONE).p95()),
                (before, again) -> new Slowness(nowMicros, Math.max(before.micros(), again.micros()))));
    }

    private static Set<NodeId> outliers(Map<NodeId, List<Answer>> byNode, Spread usual) {
        // compare each answer with all answers of the same second: if all were slow, this machine was the cause
        Map<Long, Spread> latencyBySecond = byNode.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(
                        Answer::second, Collectors.collectingAndThen(Collectors.toList(), Latencies::spread)));
        Set<NodeId> outliers = new TreeSet<>();
        byNode.forEach((node, own) -> {
            List<Answer> late = own.stream()
                    .filter(answer ->
                            isLate(answer.micros(), usual, latencyBySecond.getOrDefault(answer.second(), usual)))
                    .toList();
            long seconds = late.stream().map(Answer::second).distinct().count();
            if (seconds >= MIN_SECONDS && late.size() * LATE_ONE_IN >= own.size()) {
                outliers.add(node);
            }
        });
        // if most nodes are slow, the network is the cause, and no node stands out
        return outliers.size() > Math.max(ALWAYS_REPORTED_NODES, byNode.size() / 2) ? Set.of() : outliers;
    }

    private static boolean isLate(long micros, Spread usual, Spread then) {
        return micros > Math.max(QUICK_MICROS, TIMES_SLOWER * Math.max(usual.median(), then.median()));
    }

    private static Spread spread(List<Answer> answers) {
        return Spread.of(answers.stream().mapToLong(Answer::micros));
    }

    /** @param second when the command was sent */
    private record Answer(NodeAddress node, long second, long micros) {}
}
