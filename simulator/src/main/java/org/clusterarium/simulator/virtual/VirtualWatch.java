package org.clusterarium.simulator.virtual;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.node.RedisNodeCore;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.observe.ChangeDetector;
import org.clusterarium.model.observe.HostGrouping;
import org.clusterarium.model.observe.LabMembers;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.observe.OwnViews;
import org.clusterarium.model.observe.Question;
import org.clusterarium.model.observe.ReplicationAssembler;
import org.clusterarium.model.observe.SentinelReader;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.observe.SnapshotAssembler;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.observe.Testimony;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.KeyFollower;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.engine.SimulationObserver;
import org.clusterarium.simulator.fault.SimulatedProcess;
import org.clusterarium.simulator.workload.Disturbances;

/** Polls the nodes of a simulated run, as the observer of a real lab does, and appends snapshots and events to a timeline. */
final class VirtualWatch {
    private static final long POLL_EVERY = 200_000;
    /** Larger labs are polled less often: a poll would cost as much as simulating the time between two polls. */
    private static final int MANY_NODES = 40;

    private static final long POLL_MANY_EVERY = 1_000_000;

    private final VirtualRun run;
    private final Simulation simulation;
    private final RecordedTimeline timeline;
    private final KeyFollower follower;
    private final Function<List<Host>, FailureDomains> zones;
    private final BusTap tap;
    private final VirtualSentinels sentinels;
    private final NodeReader reader;
    private final ReplicationAssembler replication;
    private final Map<NodeAddress, NodeObservation> observed = new LinkedHashMap<>();
    private final LabMembers members = new LabMembers();
    private final Disturbances disturbances = new Disturbances();
    private OwnViews views = new OwnViews(Map.of());
    private Testimony testimony = new Testimony();
    private volatile DeploymentSnapshot latest = DeploymentSnapshot.EMPTY;
    private volatile List<LabNode> nodes = List.of();

    VirtualWatch(
            VirtualRun run,
            VirtualGateway observerGateway,
            RecordedTimeline timeline,
            KeyFollower follower,
            Function<List<Host>, FailureDomains> zones) {
        this.zones = zones;
        this.run = run;
        this.follower = follower;
        this.timeline = timeline;
        simulation = run.simulation();
        tap = new BusTap(simulation, timeline, run.setup()::identify);
        simulation.observe(tap);
        replication = new ReplicationAssembler(run.setup().dead());
        reader = new NodeReader(observerGateway, simulation::nowMicros, new Context());
        sentinels = new VirtualSentinels(
                this::sentinelNodes,
                new SentinelReader(observerGateway, simulation::nowMicros),
                run.setup()::identify,
                timeline);
    }

    /** Starts recording and polling. Earlier events are not recorded. */
    void start() {
        tap.record();
        simulation.observe(sentinels);
        run.setOnFault(fault -> timeline.append(new TraceEvent.FaultInjected(simulation.nowMicros(), fault)));
        run.setOnChange(this::ask);
        run.setOnRepeated(follower::note);
        restoreAt(simulation.nowMicros());
        poll();
    }

    /** Restores the latest snapshot from the timeline as of the given time. */
    void restoreAt(long micros) {
        latest = timeline.snapshotAt(micros);
        views = new OwnViews(latest.views());
        testimony = new Testimony();
        testimony.judge(latest);
        nodes = describeServers();
        // a node that dies before the first poll of a fork must not vanish
        if (!latest.topology().has(Capability.BUS)) {
            nodes.forEach(node -> latest.topology().node(node.id()).ifPresent(replication::recall));
            sentinels.recall(latest.sentinels());
        }
    }

    /** Delay before a new lab is shown. Large labs are shown after the first poll, because simulating a second of them is slow. */
    long readyMicros() {
        return simulation.nodes().size() > MANY_NODES ? SimulationClock.POLL_DURATION_MICROS : POLL_MANY_EVERY;
    }

    /** The newest snapshot. */
    DeploymentSnapshot latest() {
        return latest;
    }

    /** Servers in the order in which they were added, as of the newest snapshot. */
    List<LabNode> nodes() {
        return nodes;
    }

    private boolean isSentinel(SimulatedNode node) {
        return run.setup().isSentinel(node.address());
    }

    private List<SimulatedNode> sentinelNodes() {
        return simulation.nodes().stream()
                .filter(node -> isSentinel(node) && !run.removed().contains(node))
                .toList();
    }

    private void poll() {
        ask();
        simulation.after(simulation.nodes().size() > MANY_NODES ? POLL_MANY_EVERY : POLL_EVERY, this::poll);
    }

    /** Polls all nodes now; the snapshot is published a moment later. */
    void ask() {
        sentinels.ask();
        for (SimulatedNode node : simulation.nodes()) {
            if (!isSentinel(node)) {
                ask(node.address());
            }
        }
        simulation.after(SimulationClock.POLL_DURATION_MICROS, this::publish);
    }

    private void ask(NodeAddress address) {
        reader.read(address, Optional.ofNullable(observed.get(address)))
                .thenAccept(answer -> answer.ifPresentOrElse(
                        observation -> observed.put(address, observation), () -> observed.remove(address)));
    }

    private void publish() {
        long now = simulation.nowMicros();
        SentinelReports sentinelReports = sentinels.reports();
        List<NodeAddress> removed =
                run.removed().stream().map(SimulatedNode::address).toList();
        List<NodeObservation> answers =
                NodeObservation.inGroups(replication.assemble(members.of(observations()), removed), sentinelReports);
        DeploymentSnapshot polled = SentinelViews.withSentinels(
                SnapshotAssembler.assemble(latest, answers, surroundings(), now, views),
                sentinelReports,
                latest.topology());
        DeploymentSnapshot next = testimony.judge(
                withHiddenRefusals(HostGrouping.apply(polled, zones.apply(run.hosts()), latest)), questions(answers));
        ChangeDetector.inLab(latest, next).forEach(timeline::append);
        timeline.append(next);
        nodes = describeServers();
        latest = next;
        follower.poll();
    }

    private static Map<NodeId, Question> questions(List<NodeObservation> answers) {
        Map<NodeId, Question> questions = new HashMap<>();
        long took = SimulationClock.POLL_DURATION_MICROS;
        answers.forEach(answer -> answer.id()
                .ifPresent(id -> questions.put(
                        id, Question.of(answer, answer.timeMicros() - took, answer.viewMicros() - took))));
        return questions;
    }

    /** Adds the refusals that only a probe shows on a real server. */
    private DeploymentSnapshot withHiddenRefusals(DeploymentSnapshot poll) {
        DeploymentSnapshot marked = poll;
        for (SimulatedNode node : simulation.nodes()) {
            Set<WriteObstacle> hidden = node.core()
                    .flatMap(core -> core instanceof RedisNodeCore server && node.canRun()
                            ? Optional.of(server.inspection())
                            : Optional.empty())
                    .map(server -> HiddenRefusals.of(
                            server, simulation.nowMicros() + node.host().clockAheadMicros()))
                    .orElse(Set.of());
            for (WriteObstacle obstacle : hidden) {
                Optional<NodeId> id = run.setup().identify(node);
                marked = marked.withObstacle(
                        obstacle, status -> status.reachable() && id.equals(Optional.of(status.id())));
            }
        }
        return marked;
    }

    private List<LabNode> describeServers() {
        return describeAll(false);
    }

    private List<LabNode> describeSentinels() {
        return describeAll(true);
    }

    private List<LabNode> describeAll(boolean areSentinels) {
        return run.processes().stream()
                .filter(process -> run.setup().isSentinel(process.address()) == areSentinels)
                .flatMap(VirtualWatch::describe)
                .toList();
    }

    /** Describes a process as a lab node; empty if it has not generated its id yet. */
    private static Stream<LabNode> describe(SimulatedProcess process) {
        return Stream.ofNullable(process.id())
                .map(id -> new LabNode(id, process.address(), process.host(), process.state(), process.sinceMicros()));
    }

    /** The newest answers of the nodes that run. */
    List<NodeObservation> observations() {
        List<NodeObservation> answered = new ArrayList<>();
        for (SimulatedNode node : simulation.nodes()) {
            Optional.ofNullable(observed.get(node.address()))
                    .filter(observation -> node.state() == ProcessState.RUNNING)
                    .ifPresent(answered::add);
        }
        return answered;
    }

    private Surroundings surroundings() {
        if (disturbances.hasNew(timeline)) {
            run.probe().forgetCheck();
        }
        return Surroundings.ofLab(
                run.hosts(),
                describeServers(),
                describeSentinels(),
                run.firstNames(),
                run.probe().report());
    }

    /** Reader context for simulated nodes: addresses need no translation, and unreadable replies are only logged. */
    private static final class Context implements NodeReader.Context {
        @Override
        public NodeAddress announced(NodeAddress reachable) {
            return reachable;
        }

        @Override
        public String ipText(String host) {
            return host;
        }

        @Override
        public void failed(NodeAddress node, Throwable failure) {
            System.getLogger(VirtualWatch.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "The answer of " + node.hostAndPort() + " cannot be read",
                            failure);
        }
    }

    /** Polls the Sentinels of a virtual lab and records the events that they publish. */
    static final class VirtualSentinels implements SimulationObserver {
        /** Matches an event in a Sentinel's log, which has everything that the Sentinel publishes. */
        private static final Pattern EVENT = Pattern.compile("([+-][a-z-]+)(?: (.*))?");

        private final Supplier<List<SimulatedNode>> nodes;
        private final SentinelReader reader;
        private final Function<SimulatedNode, Optional<NodeId>> identity;
        private final RecordedTimeline timeline;
        private final Map<SimulatedNode, SentinelReport> latest = new HashMap<>();

        /** @param timeline receives the events that the Sentinels publish */
        VirtualSentinels(
                Supplier<List<SimulatedNode>> nodes,
                SentinelReader reader,
                Function<SimulatedNode, Optional<NodeId>> identity,
                RecordedTimeline timeline) {
            this.nodes = nodes;
            this.reader = reader;
            this.identity = identity;
            this.timeline = timeline;
        }

        /** Takes over the reports of the past that a fork shares with its origin. */
        void recall(SentinelReports past) {
            for (SimulatedNode node : nodes.get()) {
                identity.apply(node).flatMap(past::byKey).ifPresent(report -> latest.put(node, report));
            }
        }

        /** Polls the running Sentinels; the replies arrive as simulated time advances. */
        void ask() {
            for (SimulatedNode node : nodes.get()) {
                if (node.state() == ProcessState.RUNNING) {
                    reader.read(node.address().withoutBus())
                            .thenAccept(answer -> answer.ifPresent(report -> latest.put(node, report)));
                }
            }
        }

        /** The latest report of each Sentinel. */
        SentinelReports reports() {
            List<SentinelReport> reports = new ArrayList<>();
            for (SimulatedNode node : nodes.get()) {
                Optional.ofNullable(latest.get(node))
                        .map(report -> node.state() == ProcessState.RUNNING ? report : report.asUnreachable())
                        .ifPresent(reports::add);
            }
            return new SentinelReports(reports);
        }

        @Override
        public void effect(long nowMicros, SimulatedNode node, Effect effect) {
            if (effect instanceof Effect.Log log) {
                Matcher event = EVENT.matcher(log.text());
                if (event.matches() && nodes.get().contains(node)) {
                    String text = Optional.ofNullable(event.group(2)).orElse("");
                    identity.apply(node)
                            .ifPresent(id -> timeline.append(
                                    new TraceEvent.SentinelPublished(nowMicros, id, event.group(1), text)));
                }
            }
        }
    }
}
