package org.clusterarium.views.moment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.forecast.Spread;
import org.clusterarium.model.health.HealthJudge.Slowness;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;

/** Measures each node's reply latency to the polling commands, and finds the nodes that are unusually slow. */
public final class ReplyLatencies {
    private static final long REFRESH_MICROS = 2_000_000;
    /** Only replies of this last period count. */
    private static final long RECENT_MICROS = 20_000_000;
    /** An answer that comes within this time is never slow. */
    private static final long QUICK_MICROS = 100_000;

    private static final long SECOND_MICROS = 1_000_000;
    private static final int TIMES_SLOWER = 8;
    /** A node is slow if it had late replies in this many different seconds, and at least one in ten was late. Commands sent together share one delay. */
    private static final int MIN_SECONDS = 3;

    private static final int ONE_IN = 10;
    /** Up to this many slow nodes are always reported, even if they are the majority. */
    private static final int FEW = 2;

    /** A slow node stays on the list this long, because it is slow again whenever the long command recurs. */
    private static final long REMEMBER_MICROS = 60_000_000;

    private final MomentViewModel moment;
    private final Map<NodeId, Slowness> remembered = new TreeMap<>();
    private final ReadOnlyObjectWrapper<Map<NodeId, Spread>> latest = new ReadOnlyObjectWrapper<>(Map.of());
    private final ReadOnlyObjectWrapper<Set<NodeId>> slow = new ReadOnlyObjectWrapper<>(Set.of());
    private long untilRefreshMicros;
    private boolean wasLate;

    public ReplyLatencies(MomentViewModel moment) {
        this.moment = moment;
        moment.deployment().subscribe(another -> {
            untilRefreshMicros = 0;
            remembered.clear();
        });
    }

    /** The recent reply latencies of each node, in microseconds; nodes that were not polled are missing. */
    public ReadOnlyObjectProperty<Map<NodeId, Spread>> latest() {
        return latest.getReadOnlyProperty();
    }

    /** Nodes of which one answer in ten, or more, took much longer than usual within the last minute; none if that was so for most. */
    public ReadOnlyObjectProperty<Set<NodeId>> slow() {
        return slow.getReadOnlyProperty();
    }

    /** How slow the nodes are that {@link #slow()} names. */
    public Map<NodeId, Slowness> slowness() {
        return Map.copyOf(remembered);
    }

    /** Whether any recent answer took more than a tenth of a second. The node or this computer may be the cause. */
    public boolean wasLate() {
        return wasLate;
    }

    /** Called once per frame, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        untilRefreshMicros -= elapsedWallMicros;
        if (untilRefreshMicros <= 0) {
            untilRefreshMicros = REFRESH_MICROS;
            refresh();
        }
    }

    private void refresh() {
        Map<String, List<Answer>> answers = recent().stream()
                .collect(Collectors.groupingBy(answer -> answer.node().hostAndPort()));
        Map<NodeId, Spread> now = new HashMap<>();
        Map<NodeId, List<Answer>> byNode = new HashMap<>();
        for (ClusterNode node : moment.snapshot().get().topology().nodes()) {
            List<Answer> own = answers.get(node.address().hostAndPort());
            if (own != null) {
                byNode.put(node.id(), own);
                now.put(node.id(), spread(own));
            }
        }
        wasLate = now.values().stream().anyMatch(spread -> spread.worst() > QUICK_MICROS);
        Map<NodeId, Spread> shown = new HashMap<>(now);
        shown.putAll(unanswered());
        latest.set(shown);
        remember(outliers(byNode, Spread.of(now.values().stream().mapToLong(Spread::median))), now);
        slow.set(Set.copyOf(remembered.keySet()));
    }

    /** How long each hanging node has left a poll unanswered. This replaces its earlier latencies, which are out of date. */
    private Map<NodeId, Spread> unanswered() {
        long now = moment.timeMicros().get();
        Map<String, Long> open = recentPolls()
                .filter(entry -> entry.outcome().isEmpty() && now - entry.timeMicros() > SECOND_MICROS)
                .collect(Collectors.toMap(
                        entry -> entry.node().hostAndPort(), entry -> now - entry.timeMicros(), Math::max));
        Map<NodeId, Spread> waits = new HashMap<>();
        for (ClusterNode node : moment.snapshot().get().topology().nodes()) {
            Long micros = open.get(node.address().hostAndPort());
            if (micros != null) {
                waits.put(node.id(), new Spread(micros, micros, micros));
            }
        }
        return waits;
    }

    private void remember(Set<NodeId> outliers, Map<NodeId, Spread> now) {
        long time = moment.timeMicros().get();
        remembered.values().removeIf(one -> one.lastMicros() > time || one.lastMicros() < time - REMEMBER_MICROS);
        outliers.forEach(node -> remembered.merge(
                node,
                new Slowness(time, now.getOrDefault(node, Spread.NONE).p95()),
                (before, again) -> new Slowness(time, Math.max(before.micros(), again.micros()))));
    }

    private static Set<NodeId> outliers(Map<NodeId, List<Answer>> byNode, Spread usual) {
        // if all nodes were slow in the same second, this machine was the cause, as it is right after the start
        Map<Long, Spread> ofSecond = byNode.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(
                        Answer::second, Collectors.collectingAndThen(Collectors.toList(), ReplyLatencies::spread)));
        Set<NodeId> outliers = new TreeSet<>();
        byNode.forEach((node, own) -> {
            List<Answer> late = own.stream()
                    .filter(answer -> isLate(answer.micros(), usual, ofSecond.getOrDefault(answer.second(), usual)))
                    .toList();
            long seconds = late.stream().map(Answer::second).distinct().count();
            if (seconds >= MIN_SECONDS && late.size() * ONE_IN >= own.size()) {
                outliers.add(node);
            }
        });
        // if most nodes are slow, the network is the cause, and no node stands out
        return outliers.size() > Math.max(FEW, byNode.size() / 2) ? Set.of() : outliers;
    }

    private static boolean isLate(long micros, Spread usual, Spread then) {
        return micros > Math.max(QUICK_MICROS, TIMES_SLOWER * Math.max(usual.median(), then.median()));
    }

    private static Spread spread(List<Answer> answers) {
        return Spread.of(answers.stream().mapToLong(Answer::micros));
    }

    /** @param second when the command was sent */
    private record Answer(NodeAddress node, long second, long micros) {}

    private Stream<CommandLog.Entry> recentPolls() {
        long since = moment.timeMicros().get() - RECENT_MICROS;
        return moment.deployment().get().map(Deployment::commandLog).orElse(CommandLog.NONE).latest(true).stream()
                .filter(entry -> entry.watching() && entry.timeMicros() >= since);
    }

    private List<Answer> recent() {
        return recentPolls()
                .flatMap(entry -> entry.outcome().filter(CommandLog.Outcome::ok).stream()
                        .map(outcome ->
                                new Answer(entry.node(), entry.timeMicros() / SECOND_MICROS, outcome.durationMicros())))
                .toList();
    }
}
