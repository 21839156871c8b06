package org.clusterarium.app.engine.monitor.poll;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.app.engine.monitor.survey.Survey.ReaderContext;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.health.SurveyResult;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.observe.OwnViews;
import org.clusterarium.model.observe.Question;
import org.clusterarium.model.observe.SnapshotAssembler;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the nodes of a cluster on one virtual thread, as {@link PollTurns} chooses them, and publishes a snapshot per round. It does not wait for a slow node: its
 * reply counts in a later round.
 */
public final class TopologyPoller implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyPoller.class);
    /** How long the poll interval for alarms stays in use after the last alarm. */
    private static final Duration AFTERMATH = Duration.ofSeconds(3);
    /** Timeout for a newly found node. It is longer than usual, because the connection must be opened first. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(1);

    /** The interval between two polls of a deployment that no view shows. Heartbeats fill this time. */
    private static final long HIDDEN_MICROS = 15_000_000;
    /** After a change, polls keep their usual rate for this long, because more changes usually follow. */
    private static final long UNREST_MICROS = 15_000_000;

    /** A longer time between a heartbeat or poll and the next poll means that this program did not run. */
    private static final long MIN_SLEEP_MICROS = 5_000_000;

    /** If a round ends this much later than it should, this program was stalled, and replies may be waiting to be read. */
    private static final long HELD_UP_MICROS = 200_000;

    /** A little longer than the pause that a gateway makes after its first failure to connect. */
    private static final Duration RECONNECT = Duration.ofMillis(120);

    private static final int LARGEST_CLUSTER = 1000;
    /** One round follows this many replication links from the nodes that it knows. */
    private static final int LONGEST_CHAIN = 5;

    private final NodeReader reader;
    private final PollPlan plan;
    private final Time time;
    private final Supplier<Surroundings> surroundings;
    private final Consumer<DeploymentSnapshot> sink;
    private final AskedQuestions asked = new AskedQuestions();
    private final BlockingQueue<Boolean> wakeUps = new ArrayBlockingQueue<>(1);
    private final Map<NodeAddress, CompletableFuture<?>> inFlight = new ConcurrentHashMap<>();
    private final Map<NodeAddress, NodeObservation> latest = new ConcurrentHashMap<>();
    private final Map<NodeId, Long> sinceMicros = new ConcurrentHashMap<>();
    private final AnswerDeadlines deadlines = new AnswerDeadlines();
    private final PollTurns turns = new PollTurns();
    private final OwnViews views = new OwnViews(Map.of());
    private final Heartbeat heartbeat;

    private volatile Time.Task task = Time.Task.NONE;
    private volatile BooleanSupplier isHidden = () -> false;
    private volatile DeploymentSnapshot snapshot = DeploymentSnapshot.EMPTY;
    private volatile Consumer<Span> onHeartbeat = _ -> {};
    private volatile Map<NodeId, String> zones = Map.of();
    private volatile boolean closed;
    private volatile boolean resting;
    private volatile boolean noticesHangs;
    /** When the cluster was last seen unhealthy, or a node late; at first far in the past. */
    private long lastAlarmMicros = Long.MIN_VALUE / 2;

    private Map<NodeId, Question> questions = Map.of();
    private long lastChangeMicros;
    private long lastHeartbeatMicros;

    /**
     * @param plan which nodes to ask, and how often
     * @param sink gets each snapshot, on the poller's thread
     */
    public TopologyPoller(
            ClusterGateway gateway,
            PollPlan plan,
            Time time,
            Supplier<Surroundings> surroundings,
            Consumer<DeploymentSnapshot> sink) {
        this.reader = new NodeReader(gateway, time::nowMicros, new ReaderContext(plan.announced()));
        this.heartbeat = new Heartbeat(gateway, time);
        this.plan = plan;
        this.time = time;
        this.surroundings = surroundings;
        this.sink = sink;
        gateway.setOnConnectionLost(this::noteLostConnection);
    }

    public void start() {
        task = time.start("topology-poller", this::run);
    }

    /** Polls now instead of at the next interval. Never blocks. */
    public void refresh() {
        wakeUps.offer(true);
    }

    /** Switches to the slow polling rate, or back to the usual rate. A change triggers a poll. Never blocks. */
    public void rest(boolean isResting) {
        if (resting != isResting) {
            resting = isResting;
            refresh();
        }
    }

    /** While the condition is true and nothing changes, full polls are rare, and heartbeats detect when one is needed. */
    void hideWhile(BooleanSupplier condition) {
        isHidden = condition;
    }

    /** From now on a node counts as silent when its answer is overdue, not only after the timeout. */
    void noticeHangs() {
        noticesHangs = true;
    }

    /** The listener gets the time of each heartbeat that has found no change, on the poller's thread. */
    void onHeartbeat(Consumer<Span> listener) {
        onHeartbeat = listener;
    }

    /** The questions behind the snapshot that the sink is given. Only for the poller's thread. */
    Map<NodeId, Question> questions() {
        return questions;
    }

    /** Returns when each node last replied; for a silent node, when the first unanswered request was sent. */
    Map<NodeId, Long> sinceMicros() {
        return sinceMicros;
    }

    /** Ends the polling; returns when the last round is over. */
    @Override
    public void close() {
        closed = true;
        refresh();
        task.awaitEnd(Duration.ofSeconds(2));
    }

    private void run() {
        boolean isRefreshRequested = true;
        while (!closed) {
            try {
                tryRound(isRefreshRequested);
                isRefreshRequested = awaitNextRound();
            } catch (InterruptedException e) {
                closed = true;
            }
        }
    }

    /** Returns whether a refresh was requested. A request ends the pause, but not before the nodes of a lab have had their rest. */
    private boolean awaitNextRound() throws InterruptedException {
        long restEndNanos = time.nanoTime() + labPause().toNanos();
        boolean isRequested = time.poll(wakeUps, interval()).isPresent();
        while (!closed && restEndNanos - time.nanoTime() > 0) {
            isRequested |= time.poll(wakeUps, Duration.ofNanos(restEndNanos - time.nanoTime()))
                    .isPresent();
        }
        return isRequested;
    }

    private Duration labPause() {
        return PollRhythm.minPause(snapshot.nodes().values().stream()
                .filter(node -> node.process() != ProcessState.UNKNOWN)
                .count());
    }

    /** Runs a round and logs any failure. The usual pause then follows, so that a recurring failure does not flood the servers. */
    private void tryRound(boolean isRefreshRequested) {
        try {
            if (isRefreshRequested || !isHeartbeatEnough()) {
                round();
            }
        } catch (RuntimeException e) {
            LOG.warn("A poll of the cluster failed; the next one follows", e);
        }
    }

    /** Sends a heartbeat instead of a poll if the deployment is hidden and calm. Returns whether that was enough. */
    private boolean isHeartbeatEnough() {
        long now = time.nowMicros();
        boolean isCalm = isHidden.getAsBoolean()
                && now - lastChangeMicros >= UNREST_MICROS
                && now - snapshot.timeMicros() < HIDDEN_MICROS
                && now >= snapshot.timeMicros()
                && snapshot.nodes().size() <= PollRhythm.NODES_AT_FULL_PACE
                && snapshot.nodes().values().stream().allMatch(NodeStatus::reachable)
                && !latest.isEmpty();
        if (isCalm
                && heartbeat.isSteady(
                        List.copyOf(latest.values()), plan.rhythm().timeout())) {
            lastHeartbeatMicros = now;
            asked.repeated(now);
            onHeartbeat.accept(Span.at(now));
            return true;
        }
        return false;
    }

    private void round() {
        if (lastHeartbeatMicros > snapshot.timeMicros() && !closed) {
            // publish the time of the last good heartbeat, so that readers know until when the deployment was healthy
            assemble(lastHeartbeatMicros);
            sink.accept(snapshot);
        }
        DeploymentSnapshot before = snapshot;
        publishHalts();
        Set<NodeAddress> found = targets();
        asked.retain(found);
        // an answer that misses this round would be shown only after the pause
        pollNodes(plan.rhythm().timeout().plus(labPause()));
        // a node that was only just found is asked before it counts as silent. In a chain, it names the next one
        for (int depth = 0; depth < LONGEST_CHAIN && found.addAll(targets()); depth++) {
            pollNodes(FIRST_ANSWER);
        }
        if (hasRivals(snapshot) && !hasRivals(before)) {
            // in a planned failover, the old master may have answered a millisecond before the new one took over
            pollNodes(plan.rhythm().timeout());
        }
        // after a sleep, incidents and alarms need several polls to tell what has changed
        boolean hasSlept = snapshot.timeMicros() - before.timeMicros() > MIN_SLEEP_MICROS;
        if (hasSlept || !SurveyResult.isAlike(before, snapshot) || !inFlight.isEmpty()) {
            lastChangeMicros = snapshot.timeMicros();
            heartbeat.forget();
        }
        if (!closed) {
            sink.accept(snapshot);
        }
    }

    /** A lab knows which nodes it has halted. On a busy machine, the answers of the others can take seconds. */
    private void publishHalts() {
        if (!closed && hasNewHalt()) {
            assemble(time.nowMicros());
            sink.accept(snapshot);
        }
    }

    private boolean hasNewHalt() {
        return surroundings.get().processes().values().stream()
                .anyMatch(node -> node.state().isHalted() && snapshot.answers(node.id()));
    }

    private static boolean hasRivals(DeploymentSnapshot poll) {
        return !RivalOwners.of(poll).slots().isEmpty();
    }

    /** Polls at once, so that the story does not date the end of a server to the next poll. In a large cluster, each node has to wait for its turn anyway. */
    private void noteLostConnection() {
        if (snapshot.nodes().size() <= PollRhythm.NODES_AT_FULL_PACE) {
            refresh();
        }
    }

    private void pollNodes(Duration timeout) {
        inFlight.values().removeIf(CompletableFuture::isDone);
        Set<NodeAddress> late = Set.copyOf(inFlight.keySet());
        turns.next(targets(), latest.keySet(), time.nowMicros())
                .forEach((address, question) -> inFlight.computeIfAbsent(address, free -> ask(free, question)));
        long dueMicros = time.nowMicros() + TimeUnit.MICROSECONDS.convert(timeout);
        time.awaitAtMost(timeout, awaitedAnswers(late));
        inFlight.values().removeIf(CompletableFuture::isDone);
        long now = time.nowMicros();
        if (noticesHangs && now - dueMicros < HELD_UP_MICROS) {
            deadlines.overdue(latest.keySet(), now).forEach(this::markSilent);
        }
        assemble(now);
    }

    /** Completes when the nodes have answered. It does not wait again for a node that has begun to hang, so that the next rounds prove the hang sooner. */
    private CompletableFuture<Void> awaitedAnswers(Set<NodeAddress> late) {
        Map<NodeAddress, CompletableFuture<?>> awaited = new LinkedHashMap<>(inFlight);
        if (noticesHangs && !late.containsAll(awaited.keySet())) {
            awaited.keySet().removeIf(node -> late.contains(node) && latest.containsKey(node));
        }
        return CompletableFuture.allOf(awaited.values().toArray(CompletableFuture[]::new));
    }

    private void assemble(long timeMicros) {
        AskedQuestions sent = asked.copy();
        List<NodeObservation> answered = targets().stream()
                .map(latest::get)
                .flatMap(observation -> Optional.ofNullable(observation).stream())
                .map(observation -> observation.aliveAt(lastHeartbeatMicros))
                .toList();
        List<NodeObservation> seen = plan.lens().apply(answered);
        snapshot = SnapshotAssembler.assemble(snapshot, seen, surroundings.get(), timeMicros, views);
        questions = sent.behind(snapshot, seen, plan);
        Map<NodeId, String> reported = new HashMap<>(zones);
        reported.keySet().removeIf(id -> !snapshot.nodes().containsKey(id) || snapshot.answers(id));
        reported.putAll(NodeObservation.zones(seen));
        zones = Map.copyOf(reported);
    }

    /** The {@code availability-zone} of each server that has one. A silent server keeps its last. */
    Map<NodeId, String> zones() {
        return zones;
    }

    private CompletableFuture<?> ask(NodeAddress address, PollTurns.Question question) {
        NodeObservation before = latest.get(address);
        long askedMicros = time.nowMicros();
        deadlines.asked(address, askedMicros);
        return (question == PollTurns.Question.SIGN && before != null
                        ? reader.readFigures(address, before)
                        : reader.read(address, Optional.ofNullable(before)))
                // retry after a closed connection: a Sentinel closes all connections of a server whose role it
                // changes
                .thenCompose(answer -> answer.isEmpty()
                                && before != null
                                && (reader.wasDisconnected(address) || time.nowMicros() - askedMicros < HELD_UP_MICROS)
                        ? readAgain(address, before)
                        : CompletableFuture.completedStage(answer))
                .thenAccept(answer -> {
                    deadlines.ended(address, answer.isPresent(), time.nowMicros());
                    answer.ifPresentOrElse(
                            observation -> recordReply(address, askedMicros, observation),
                            () -> markSilent(address, askedMicros));
                })
                .toCompletableFuture();
    }

    /** A planned failover closes the connections of the old master twice, so a retry can be cut off too. A dead server refuses it, which is reported at once. */
    private CompletionStage<Optional<NodeObservation>> readAgain(NodeAddress address, NodeObservation before) {
        return reader.read(address, Optional.of(before))
                .thenCompose(answer -> answer.isEmpty() && reader.wasDisconnected(address)
                        ? CompletableFuture.completedStage(Optional.of(before))
                                .thenComposeAsync(
                                        known -> reader.read(address, known), retry -> time.after(RECONNECT, retry))
                        : CompletableFuture.completedStage(answer));
    }

    private void recordReply(NodeAddress address, long askedMicros, NodeObservation answer) {
        answer.id().ifPresent(id -> sinceMicros.put(id, answer.timeMicros()));
        latest.put(address, answer);
        asked.answered(address, askedMicros, answer);
    }

    private void markSilent(NodeAddress address, long askedMicros) {
        asked.failed(address, askedMicros, time.nowMicros());
        Optional.ofNullable(latest.remove(address))
                .flatMap(NodeObservation::id)
                .ifPresent(id -> sinceMicros.put(id, askedMicros));
    }

    /** The seeds, and where the nodes of the last snapshot announce themselves unless they are already known by another address. */
    private Set<NodeAddress> targets() {
        Set<NodeAddress> targets = new LinkedHashSet<>();
        plan.seeds().get().forEach(seed -> targets.add(seed.withoutBus()));
        Map<NodeId, NodeAddress> knownAt = new LinkedHashMap<>();
        latest.forEach((address, observation) -> observation.id().ifPresent(id -> knownAt.put(id, address)));
        for (ClusterNode node : new ArrayList<>(snapshot.topology().nodes())) {
            if (targets.size() < LARGEST_CLUSTER && !node.address().host().isEmpty()) {
                NodeAddress reachable =
                        plan.reachable().apply(node.id(), node.address()).withoutBus();
                targets.add(knownAt.getOrDefault(node.id(), reachable));
            }
        }
        return targets;
    }

    private Duration interval() {
        DeploymentSnapshot now = snapshot;
        boolean alarm = !now.health().ok()
                || now.health().coveredSlots().size()
                        < now.topology().assignedSlots().size();
        // the next round decides whether a late node hangs
        if (alarm || noticesHangs && deadlines.isAnyLate(latest.keySet(), time.nowMicros())) {
            lastAlarmMicros = now.timeMicros();
        }
        boolean aftermath = now.timeMicros() - lastAlarmMicros < TimeUnit.NANOSECONDS.toMicros(AFTERMATH.toNanos());
        return plan.rhythm().interval(aftermath, resting, now.topology().nodes().size());
    }
}
