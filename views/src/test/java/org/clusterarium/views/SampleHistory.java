package org.clusterarium.views;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;

/**
 * The sample as a connection that was opened five hours after its failover: the timeline has the present only, and the history has the night. Figures were
 * recorded from ten hours before the failover on.
 */
public final class SampleHistory implements Deployment, History {
    public static final long FIRST = SampleDeployment.KILL - 10 * Period.HOUR;
    public static final long NOW = SampleDeployment.KILL + 5 * Period.HOUR;

    private final Timeline night = new SampleDeployment(SampleDeployment.END).timeline();
    private final DeploymentSnapshot last = night.snapshotAt(SampleDeployment.END);
    private final Timeline timeline =
            new Recording("shop", NOW, NOW, List.of(Records.withFirst(last, NOW)), List.of(), List.of()).timeline();
    private final Incident incident = new Incident(
            SampleDeployment.KILL,
            OptionalLong.of(SampleDeployment.END),
            HealthState.OUTAGE,
            List.of(
                    new IncidentFact.MasterFailed(SampleDeployment.KILL, SampleDeployment.HOST02_6381),
                    new IncidentFact.WritesRefused(
                            SampleDeployment.KILL, 5_462, OptionalLong.of(SampleDeployment.COVERED)),
                    new IncidentFact.TookOver(
                            SampleDeployment.PROMOTION, SampleDeployment.HOST01_6382, SampleDeployment.HOST02_6381)),
            last.topology().nodes().stream().collect(Collectors.toMap(ClusterNode::id, ClusterNode::address)));
    private volatile long now = NOW;
    private volatile boolean isFailing;

    public Incident incident() {
        return incident;
    }

    public void setNow(long micros) {
        now = micros;
    }

    public void setFailing(boolean fails) {
        isFailing = fails;
    }

    @Override
    public String name() {
        return "shop";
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
        return now;
    }

    @Override
    public Timeline timeline() {
        return timeline;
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
    public Map<NodeId, List<Point>> points(String deployment, Metric metric, long from, long to) throws IOException {
        Map<NodeId, List<Point>> all = new LinkedHashMap<>();
        for (ClusterNode node : last.topology().nodes()) {
            all.put(node.id(), points(deployment, node.id(), metric, from, to));
        }
        all.values().removeIf(List::isEmpty);
        return all;
    }

    /** Each figure is the number of minutes since the first one. */
    @Override
    public List<Point> points(String deployment, NodeId node, Metric metric, long from, long to) throws IOException {
        if (isFailing) {
            throw new IOException("The disk is gone.");
        }
        return LongStream.range(
                        Math.ceilDiv(Math.max(FIRST, from), Period.MINUTE),
                        Math.ceilDiv(Math.min(now, to), Period.MINUTE))
                .filter(minute -> metric != Metric.MEMORY_LIMIT)
                .mapToObj(minute -> new Point(
                        minute * Period.MINUTE, minute - FIRST / Period.MINUTE, minute - FIRST / Period.MINUTE))
                .toList();
    }

    @Override
    public List<Incident> incidents(String deployment, long from, long to) {
        return SampleDeployment.KILL < to && SampleDeployment.END >= from ? List.of(incident) : List.of();
    }

    @Override
    public Optional<DeploymentSnapshot> snapshotAt(String deployment, long micros) {
        DeploymentSnapshot state = night.snapshotAt(micros);
        return Optional.of(new DeploymentSnapshot(
                state.timeMicros() > micros ? 0 : state.timeMicros(),
                state.topology(),
                state.hosts(),
                state.nodes(),
                state.health(),
                ProbeReport.NONE));
    }

    @Override
    public List<Long> changes(String deployment, long from, long to) {
        return night.snapshots(from, to).stream()
                .map(DeploymentSnapshot::timeMicros)
                .toList();
    }
}
