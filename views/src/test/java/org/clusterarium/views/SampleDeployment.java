package org.clusterarium.views;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.PastEvents;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NodeGauge;
import org.clusterarium.model.watch.SlotGauge;

/**
 * A failover written down: three hosts with a master and a replica each, a node timeout of five seconds. At {@link #KILL} host02 dies;
 * its master's replica on host01 is elected; at {@link #BOOT} host02 comes back as two replicas. Times are microseconds after {@link #START}
 * unless they are named as moments. The clock stands still until {@link #setNow(long)}.
 */
public final class SampleDeployment implements Deployment, Lab {
    /** Unix time of the first snapshot. */
    public static final long START = 1_700_000_000_000_000L;
    /** host02 is killed. */
    public static final long KILL = START + 10_000_000;
    /** The first master suspects the master on host02. */
    public static final long FIRST_PFAIL = KILL + 5_020_000;
    /** A majority agreed. */
    public static final long FAIL = KILL + 5_310_000;

    public static final long ELECTION = KILL + 5_840_000;
    public static final long PROMOTION = KILL + 5_871_000;
    /** All slots are covered again. */
    public static final long COVERED = KILL + 5_880_000;
    /** host02 is started again. */
    public static final long BOOT = KILL + 14_000_000;
    /** The last snapshot. */
    public static final long END = KILL + 20_000_000;

    public static final NodeId HOST01_6381 = id(1);
    public static final NodeId HOST01_6382 = id(2);
    public static final NodeId HOST02_6381 = id(3);
    public static final NodeId HOST02_6382 = id(4);
    public static final NodeId HOST03_6381 = id(5);
    public static final NodeId HOST03_6382 = id(6);

    private PastEvents past = PastEvents.NONE;
    private Timeline timeline = SampleScript.write();
    private final List<Fault> injected = new ArrayList<>();
    private Optional<Operations> operations = Optional.empty();
    private Optional<SlotGauge> gauge = Optional.empty();
    private Optional<NodeGauge> nodeGauge = Optional.empty();
    private DeploymentKind kind = DeploymentKind.EMBEDDED_LAB;
    private long now;

    /** A sample whose clock stands at a moment, e.g. {@link #PROMOTION}. */
    public SampleDeployment(long now) {
        this.now = now;
    }

    private static NodeId id(int number) {
        return new NodeId(String.format("%02x", 0xa0 + number).repeat(NodeId.LENGTH / 2));
    }

    public void setKind(DeploymentKind other) {
        kind = other;
    }

    public void setNow(long micros) {
        now = micros;
    }

    /** The same deployment, with work that can be done on it. */
    public SampleDeployment offering(Operations port) {
        operations = Optional.of(port);
        return this;
    }

    /** The same, whose nodes are asked for more figures. */
    public SampleDeployment toldBy(NodeGauge by) {
        nodeGauge = Optional.of(by);
        return this;
    }

    @Override
    public Optional<NodeGauge> nodeGauge() {
        return nodeGauge;
    }

    /** The same deployment, with slots that can be measured. */
    public SampleDeployment measured(SlotGauge by) {
        gauge = Optional.of(by);
        return this;
    }

    @Override
    public PastEvents past() {
        return past;
    }

    public void setPast(PastEvents events) {
        past = events;
    }

    @Override
    public Optional<SlotGauge> slotGauge() {
        return gauge;
    }

    @Override
    public Optional<Operations> operations() {
        return operations;
    }

    /** Faults that were asked for, in order; they change nothing in the script. */
    public List<Fault> injected() {
        return List.copyOf(injected);
    }

    @Override
    public String name() {
        return "three-hosts";
    }

    @Override
    public DeploymentKind kind() {
        return kind;
    }

    @Override
    public ConnectionMode mode() {
        return ConnectionMode.LAB;
    }

    @Override
    public long nowMicros() {
        return now;
    }

    /** Replaces the written failover. */
    public void setTimeline(Timeline other) {
        timeline = other;
    }

    @Override
    public Timeline timeline() {
        return timeline;
    }

    @Override
    public Optional<Lab> lab() {
        return Optional.of(this);
    }

    @Override
    public List<LabNode> nodes() {
        DeploymentSnapshot seen = timeline.snapshotAt(now);
        return seen.hosts().stream()
                .flatMap(host -> host.nodes().stream()
                        .flatMap(id -> seen.topology().node(id).stream())
                        .map(node ->
                                new LabNode(node.id(), node.address(), host.host(), host.state(), host.sinceMicros())))
                .toList();
    }

    @Override
    public CompletionStage<Void> inject(Fault fault) {
        injected.add(fault);
        return CompletableFuture.completedFuture(null);
    }
}
