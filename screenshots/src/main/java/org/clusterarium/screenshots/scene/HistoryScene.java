package org.clusterarium.screenshots.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentTracker;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;

/** The page History after a simulated quarter of an hour, in which a master and then a replica died and came back. */
public final class HistoryScene implements Scene {
    private static final long SECOND = 1_000_000;
    private static final int SECONDS = 15 * 60;
    private static final int WRITES_PER_SECOND = 100;

    /** Cached by seed: a run takes half a minute, and all variants of the picture show the same run. */
    private final Map<Long, Deployment> played = new HashMap<>();

    @Override
    public Deployment play(long seed, Locale language) {
        return played.computeIfAbsent(seed, HistoryScene::play);
    }

    private static Deployment play(long seed) {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options(
                "shop", Scenario.of(LabOptions.DEFAULT, seed).withWrites(WRITES_PER_SECOND)));
        Recorded recorded = new Recorded(lab);
        ClusterNode master = lab.latest().topology().masters().getFirst();
        NodeId replica = lab.latest().topology().nodes().stream()
                .filter(node -> node.isReplica() && !node.masterId().equals(Optional.of(master.id())))
                .findFirst()
                .orElseThrow()
                .id();
        Map<Integer, Fault> faults = Map.of(
                256, new Fault.KillNode(master.id()),
                430, new Fault.BootNode(master.id()),
                690, new Fault.KillNode(replica),
                745, new Fault.BootNode(replica));
        for (int second = 0; second < SECONDS; second++) {
            Optional.ofNullable(faults.get(second)).ifPresent(lab::inject);
            lab.runFor(SECOND);
            recorded.note(lab.latest());
        }
        return recorded;
    }

    @Override
    public void act(WindowView view, Deployment shown) {
        new UserActions(view)
                .run("show.history")
                .press("#history-span-HOUR")
                .press("#history-closer")
                .press("#history-closer");
    }

    @Override
    public boolean isReady(WindowViewModel window) {
        return window.history().forecast().get().isPresent();
    }

    /** The simulation as a connection, with what a recorder would have kept of it. */
    private static final class Recorded implements Deployment, History {
        private static final Map<Metric, ToDoubleFunction<NodeStatus>> FIGURES = Map.of(
                Metric.COMMANDS,
                NodeStatus::opsPerSecond,
                Metric.MEMORY,
                NodeStatus::usedMemoryBytes,
                Metric.KEYS,
                NodeStatus::keys);

        private final VirtualLab lab;
        private final HealthJudge judge = new HealthJudge();
        private final IncidentTracker tracker = new IncidentTracker();
        private final NavigableMap<Long, DeploymentSnapshot> polls = new TreeMap<>();

        Recorded(VirtualLab lab) {
            this.lab = lab;
        }

        void note(DeploymentSnapshot now) {
            polls.put(now.timeMicros(), now);
            tracker.note(
                    now,
                    HealthJudge.verdict(
                                    judge.diagnose(now, lab, true, Map.of()),
                                    now,
                                    Optional.empty(),
                                    AlarmSuppression.NONE)
                            .health());
        }

        @Override
        public String name() {
            return lab.name();
        }

        @Override
        public DeploymentKind kind() {
            return DeploymentKind.REMOTE;
        }

        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OBSERVE;
        }

        @Override
        public long nowMicros() {
            return lab.nowMicros();
        }

        @Override
        public Timeline timeline() {
            return lab.timeline();
        }

        @Override
        public Optional<History> history() {
            return Optional.of(this);
        }

        @Override
        public List<String> deployments() {
            return List.of(name());
        }

        @Override
        public Map<NodeId, List<Point>> points(String deployment, Metric metric, long from, long to) {
            return lab.latest().nodes().keySet().stream()
                    .collect(Collectors.toMap(node -> node, node -> points(deployment, node, metric, from, to)));
        }

        @Override
        public List<Point> points(String deployment, NodeId node, Metric metric, long from, long to) {
            Map<Long, Double> minutes = polls.subMap(from, to).values().stream()
                    .flatMap(poll -> Stream.ofNullable(poll.nodes().get(node)))
                    .filter(status ->
                            status.reachable() && FIGURES.containsKey(metric) && !Double.isNaN(figure(metric, status)))
                    .collect(Collectors.groupingBy(
                            status -> status.asOfMicros() / Period.MINUTE * Period.MINUTE,
                            TreeMap::new,
                            Collectors.averagingDouble(status -> figure(metric, status))));
            return minutes.entrySet().stream()
                    .map(minute ->
                            new Point(minute.getKey(), Math.round(minute.getValue()), Math.round(minute.getValue())))
                    .toList();
        }

        private static double figure(Metric metric, NodeStatus status) {
            return Objects.requireNonNull(FIGURES.get(metric)).applyAsDouble(status);
        }

        @Override
        public List<Incident> incidents(String deployment, long from, long to) {
            return tracker.incidents().reversed().stream()
                    .filter(one -> one.startMicros() < to && one.endMicros().orElse(to) >= from)
                    .toList();
        }

        @Override
        public Optional<DeploymentSnapshot> snapshotAt(String deployment, long micros) {
            return Optional.ofNullable(polls.floorEntry(micros)).map(Map.Entry::getValue);
        }

        @Override
        public List<Long> changes(String deployment, long from, long to) {
            return List.copyOf(polls.subMap(from, to).keySet());
        }
    }
}
