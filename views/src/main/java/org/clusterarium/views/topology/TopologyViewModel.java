package org.clusterarium.views.topology;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.topology.TopologyFrame.Telling;

/** What the topology shows at the window's moment, and what the user filters and points at. Needs no toolkit. */
public final class TopologyViewModel {
    /** For how long a node is called promoted, in microseconds. */
    static final long PROMOTED_MICROS = 8_000_000;
    /** More messages than this are drawn as the intensity of links. */
    static final int MAX_PARTICLES = 500;

    /** Of more nodes only the messages and links of one are shown. */
    static final int MANY_NODES = 20;

    private static final long SECOND = 1_000_000;
    private static final long RATE_STEP = 250_000;

    private final MomentViewModel moment;
    private final SelectionViewModel selection;
    private final ObservableSet<MessageKind> hidden = FXCollections.observableSet(EnumSet.noneOf(MessageKind.class));
    private final BooleanProperty reduceMotion = new SimpleBooleanProperty();
    private final BooleanProperty presented = new SimpleBooleanProperty();
    private final ObjectProperty<Optional<NodeId>> hovered = new SimpleObjectProperty<>(Optional.empty());
    private Supplier<List<SlotMove>> moves = List::of;
    private final BooleanProperty byHost = new SimpleBooleanProperty();
    /** Masters before their replicas, as they were seen first: after a failover the nodes keep their places. */
    private final Set<NodeId> order = new LinkedHashSet<>();

    private LayoutKey layoutKey = new LayoutKey(DeploymentSnapshot.EMPTY, 0, 0, 1, false);
    private TopologyLayout layout = TopologyLayout.of(DeploymentSnapshot.EMPTY, id -> -1, 0, 0, 1);
    private List<Replication> replications = List.of();
    private LastingFaults faults = LastingFaults.NONE;
    private Set<Set<NodeId>> strangers = Set.of();
    /** Nodes on hosts whose messages are delayed. */
    private Set<NodeId> slowed = Set.of();

    private final NodeTraffic ofObserved = new NodeTraffic();
    private RateKey rateKey = new RateKey(-1, -1);
    private TrafficRate rate = TrafficRate.NONE;

    private record LayoutKey(DeploymentSnapshot snapshot, double width, double height, double zoom, boolean isByShard) {
        boolean isFor(LayoutKey other) {
            return snapshot == other.snapshot
                    && width == other.width
                    && height == other.height
                    && zoom == other.zoom
                    && isByShard == other.isByShard;
        }
    }

    private record RateKey(long step, long revision) {}

    public TopologyViewModel(MomentViewModel moment, SelectionViewModel selection) {
        this.moment = moment;
        this.selection = selection;
    }

    public MomentViewModel moment() {
        return moment;
    }

    public SelectionViewModel selection() {
        return selection;
    }

    /** Kinds of messages that the legend has switched off; kept as long as the window lives. */
    public ObservableSet<MessageKind> hidden() {
        return hidden;
    }

    /** Shows a kind of messages or hides it. */
    public void toggle(MessageKind kind) {
        if (!hidden.remove(kind)) {
            hidden.add(kind);
        }
    }

    /** Whether link intensity replaces moving messages. */
    public BooleanProperty reduceMotion() {
        return reduceMotion;
    }

    /** Whether servers that could be shown by shard are shown by host, with the messages between them. */
    BooleanProperty byHost() {
        return byHost;
    }

    /** Whether the nodes can be shown by shard. Labs are about hosts and messages; so is a presentation. */
    boolean hasChoice() {
        ClusterTopology topology = moment.snapshot().get().topology();
        return !presented.get()
                && moment.deployment()
                        .get()
                        .filter(shown -> shown.present().kind() == DeploymentKind.REMOTE)
                        .isPresent()
                && topology.masters().stream().anyMatch(topology::isServing);
    }

    /** Whether a class looks at it: the murmur of PING and PONG is left out. */
    BooleanProperty presented() {
        return presented;
    }

    /** Whether the client of a lab is drawn below the hosts. It has its room before it writes, so that nothing jumps. */
    boolean showsClient() {
        return presented.get()
                && (moment.deployment().get().flatMap(Deployment::lab).isPresent()
                        || !moment.snapshot().get().probe().targets().isEmpty());
    }

    /** The node whose messages and links are shown where there are many: that under the pointer, or the selected one. */
    Optional<NodeId> observed() {
        return hovered.get().or(selection.node()::get);
    }

    /** Where slots on their way are told, asked for with every frame. */
    public void setMoves(Supplier<List<SlotMove>> source) {
        moves = source;
    }

    /** Slots on their way at the window's moment, one move for each pair of masters. */
    List<SlotMove> moves() {
        return moves.get();
    }

    /** What is wrong with hosts and the network between them. */
    LastingFaults faults() {
        return faults;
    }

    /** Pairs of nodes that do not know each other yet; of many nodes none is told. */
    Set<Set<NodeId>> strangers() {
        return strangers;
    }

    /** The node under the pointer. */
    public ObjectProperty<Optional<NodeId>> hovered() {
        return hovered;
    }

    /** The picture at the window's moment for a canvas of so many pixels; zoom is 1 at 100 %. */
    public TopologyFrame frame(double width, double height, double zoom) {
        long now = moment.timeMicros().get();
        Optional<Timeline> timeline = moment.timeline();
        double above = height - (showsClient() ? ClientPainter.HEIGHT * zoom : 0);
        LayoutKey key = new LayoutKey(moment.snapshot().get(), width, above, zoom, hasChoice() && !byHost.get());
        if (!key.isFor(layoutKey)) {
            arrange(key, timeline);
        }
        if (timeline.isEmpty()) {
            return new TopologyFrame(
                    now, layout, List.of(), List.of(), List.of(), Set.of(), TrafficRate.NONE, Telling.NOTHING);
        }
        if (key.isByShard()) {
            return new TopologyFrame(
                    now,
                    layout,
                    replications,
                    List.of(),
                    List.of(),
                    promoted(timeline.get(), now),
                    TrafficRate.NONE,
                    Telling.NOTHING);
        }
        Optional<Particle> step = step(timeline.get(), now);
        List<BusTraffic> shown = shown(timeline.get(), now);
        boolean isFlow = step.isEmpty() && asFlow(shown);
        return new TopologyFrame(
                now,
                layout,
                replications,
                step.map(List::of).orElseGet(() -> isFlow ? List.of() : told(particles(shown, now))),
                isFlow ? flows(shown, now) : List.of(),
                promoted(timeline.get(), now),
                rate(timeline.get(), now),
                step.isPresent() ? Telling.STEP : presented.get() ? Telling.MEANING : Telling.NOTHING);
    }

    private List<BusTraffic> shown(Timeline timeline, long now) {
        List<BusTraffic> sent = layout.nodes().size() <= MANY_NODES
                ? timeline.traffic(now - ParticlePositions.MAX_SHOWN_MICROS, now + 1)
                : observed().map(node -> ofObserved.until(timeline, node, now)).orElse(List.of());
        return sent.stream().filter(this::isShown).toList();
    }

    private boolean isShown(BusTraffic message) {
        MessageKind kind = MessageKind.of(message.type());
        return !hidden.contains(kind) && !(kind.isGossip() && presented.get()) && isInPicture(message);
    }

    private boolean isInPicture(BusTraffic message) {
        return layout.nodes().containsKey(message.from()) && layout.nodes().containsKey(message.to());
    }

    /** The message that a simulation has just sent or delivered, if it stands because of that. */
    private Optional<Particle> step(Timeline timeline, long now) {
        boolean stands = moment.live().get()
                && moment.clock().filter(clock -> clock.speed() == 0).isPresent();
        List<BusTraffic> sent =
                stands ? timeline.traffic(now - ParticlePositions.MAX_SHOWN_MICROS, now + 1) : List.of();
        return sent.stream()
                .filter(message ->
                        message.timeMicros() == now || message.receivedMicros().orElse(now - 1) == now)
                .filter(this::isInPicture)
                .findFirst()
                .map(message -> ParticlePositions.step(message, now));
    }

    private boolean asFlow(List<BusTraffic> shown) {
        return reduceMotion.get() || layout.detail() == Detail.DOTS || shown.size() > MAX_PARTICLES;
    }

    private void arrange(LayoutKey key, Optional<Timeline> timeline) {
        ClusterTopology topology = key.snapshot().topology();
        order.retainAll(topology.byId().keySet());
        topology.masters().forEach(master -> order.add(master.id()));
        topology.nodes().forEach(node -> order.add(node.id()));
        layout = key.isByShard()
                ? new ShardLayout(key.snapshot(), List.copyOf(order), moment.shards()::of, key.zoom())
                        .in(key.width(), key.height())
                : TopologyLayout.of(key.snapshot(), moment.shards()::of, key.width(), key.height(), key.zoom());
        replications = Replications.of(
                key.snapshot(),
                timeline.map(t -> t.snapshotAt(key.snapshot().timeMicros() - SECOND))
                        .orElse(key.snapshot()));
        faults = timeline.map(known -> LastingFaults.at(known, key.snapshot().timeMicros()))
                .orElse(LastingFaults.NONE);
        slowed = key.snapshot().hosts().stream()
                .filter(host -> faults.of(host.host().name()).stream().anyMatch(Fault.SlowLine.class::isInstance))
                .flatMap(host -> host.nodes().stream())
                .collect(Collectors.toSet());
        strangers = layout.nodes().size() > MANY_NODES ? Set.of() : strangers(key.snapshot());
        layoutKey = key;
    }

    /** A vote comes back within a millisecond. A class sees the question go first, and then the answer return. */
    private List<Particle> told(List<Particle> particles) {
        if (!presented.get()) {
            return particles;
        }
        List<Particle> told = new ArrayList<>();
        for (Particle one : particles) {
            boolean isAnswered = particles.stream().anyMatch(other -> other.answers(one));
            boolean isAnswer = particles.stream().anyMatch(one::answers);
            double progress = isAnswered ? 2 * one.progress() : isAnswer ? 2 * one.progress() - 1 : one.progress();
            if (progress >= 0 && progress <= 1) {
                told.add(one.at(progress));
            }
        }
        return told;
    }

    private static Set<Set<NodeId>> strangers(DeploymentSnapshot snapshot) {
        Set<Set<NodeId>> strangers = new HashSet<>();
        snapshot.views()
                .forEach((one, view) -> snapshot.views().forEach((other, views) -> {
                    if (!one.equals(other)
                            && view.node(other).isEmpty()
                            && views.node(one).isEmpty()) {
                        strangers.add(Set.of(one, other));
                    }
                }));
        return strangers;
    }

    private List<Particle> particles(List<BusTraffic> shown, long now) {
        List<Particle> particles = new ArrayList<>();
        for (BusTraffic message : shown) {
            boolean isSlow = slowed.contains(message.from()) || slowed.contains(message.to());
            long least = isSlow ? ParticlePositions.SLOW_FLIGHT_MICROS : ParticlePositions.MIN_FLIGHT_MICROS;
            ParticlePositions.at(message, now, least).ifPresent(particles::add);
        }
        return List.copyOf(particles);
    }

    /** Among many nodes, the PINGs and PONGs of two nodes are one flow: four lines to each node would hide the hosts. */
    private List<TopologyFrame.Flow> flows(List<BusTraffic> shown, long now) {
        record Key(NodeId from, NodeId to, MessageKind kind) {}
        Map<Key, Integer> counts = new LinkedHashMap<>();
        for (BusTraffic message : shown) {
            if (message.timeMicros() > now - SECOND) {
                MessageKind kind = MessageKind.of(message.type());
                boolean isJoined = kind.isGossip() && layout.nodes().size() > MANY_NODES;
                Key key = isJoined && message.from().compareTo(message.to()) > 0
                        ? new Key(message.to(), message.from(), MessageKind.PING)
                        : new Key(message.from(), message.to(), isJoined ? MessageKind.PING : kind);
                counts.merge(key, 1, Integer::sum);
            }
        }
        List<TopologyFrame.Flow> flows = new ArrayList<>();
        counts.forEach((key, count) -> flows.add(new TopologyFrame.Flow(key.from(), key.to(), key.kind(), count)));
        return List.copyOf(flows);
    }

    private static Set<NodeId> promoted(Timeline timeline, long now) {
        Set<NodeId> promoted = new TreeSet<>();
        for (TraceEvent event : timeline.events(now - PROMOTED_MICROS, now + 1)) {
            if (event instanceof TraceEvent.Promoted promotion) {
                promoted.add(promotion.node());
            }
        }
        return promoted;
    }

    private TrafficRate rate(Timeline timeline, long now) {
        long step = Math.floorDiv(now, RATE_STEP);
        RateKey key = new RateKey(step, moment.live().get() ? 0 : timeline.revision());
        if (!key.equals(rateKey)) {
            long until = step * RATE_STEP;
            rate = layout.nodes().size() <= MANY_NODES
                    ? TrafficRate.of(timeline.traffic(until - TrafficRate.LINK_WINDOW_MICROS, until), until)
                    : TrafficRate.withoutLinks(timeline.traffic(until - SECOND, until));
            rateKey = key;
        }
        return rate;
    }

    /** Selects the nearest node in a direction from the selected one (dx, dy: -1, 0 or 1), or the first when none is selected. */
    public void moveSelection(int dx, int dy) {
        Optional<NodeShape> current =
                selection.node().get().map(id -> layout.nodes().get(id));
        Optional<NodeShape> next = current.isPresent()
                ? nearest(current.get(), dx, dy)
                : layout.nodes().values().stream().findFirst();
        next.ifPresent(shape -> selection.node().set(Optional.of(shape.node().id())));
    }

    private Optional<NodeShape> nearest(NodeShape from, int dx, int dy) {
        NodeShape best = null;
        double bestCost = Double.MAX_VALUE;
        for (NodeShape shape : layout.nodes().values()) {
            double along = (shape.x() - from.x()) * dx + (shape.y() - from.y()) * dy;
            double across = Math.abs((shape.x() - from.x()) * dy) + Math.abs((shape.y() - from.y()) * dx);
            double cost = along + 2.5 * across;
            if (along > 1 && cost < bestCost) {
                best = shape;
                bestCost = cost;
            }
        }
        return Optional.ofNullable(best);
    }

    /** The replications in a snapshot: master and replica. */
    private static final class Replications {
        private Replications() {}

        /** @param earlier a snapshot from about a second before, to tell the traffic by */
        static List<Replication> of(DeploymentSnapshot snapshot, DeploymentSnapshot earlier) {
            List<Replication> all = new ArrayList<>();
            for (ClusterNode replica : snapshot.topology().nodes()) {
                Optional<NodeId> master = replica.masterId();
                if (master.isPresent() && snapshot.topology().node(master.get()).isPresent()) {
                    all.add(new Replication(
                            master.get(),
                            replica.id(),
                            works(snapshot, master.get(), replica.id()),
                            Optional.ofNullable(snapshot.nodes().get(replica.id()))
                                    .map(NodeStatus::lagBytes)
                                    .orElse(OptionalLong.empty()),
                            bytesPerSecond(snapshot, earlier, master.get())));
                }
            }
            return List.copyOf(all);
        }

        private static boolean works(DeploymentSnapshot snapshot, NodeId master, NodeId replica) {
            NodeStatus masterStatus = snapshot.nodes().get(master);
            NodeStatus replicaStatus = snapshot.nodes().get(replica);
            return masterStatus != null
                    && replicaStatus != null
                    && masterStatus.process() != ProcessState.KILLED
                    && masterStatus.process() != ProcessState.PAUSED
                    && replicaStatus.reachable()
                    && replicaStatus.masterLinkUp();
        }

        private static double bytesPerSecond(DeploymentSnapshot now, DeploymentSnapshot earlier, NodeId master) {
            NodeStatus after = now.nodes().get(master);
            NodeStatus before = earlier.nodes().get(master);
            long micros = now.timeMicros() - earlier.timeMicros();
            if (after == null || before == null || micros <= 0) {
                return 0;
            }
            return Math.max(0, after.replicationOffset() - before.replicationOffset()) * 1e6 / micros;
        }
    }
}
