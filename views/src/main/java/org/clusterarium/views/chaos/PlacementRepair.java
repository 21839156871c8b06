package org.clusterarium.views.chaos;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.util.Subscription;
import org.clusterarium.model.check.Completeness;
import org.clusterarium.model.check.StatusLight;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.moment.MomentViewModel;

/** The fail back of a lab: when all nodes are back, those that began as masters become masters again. Belongs to the window's thread. */
final class PlacementRepair {
    /** The longest wait for a resumed move to begin. It first asks all its nodes, which takes long on a busy machine. */
    private static final long RESUME_MICROS = 60_000_000;

    private final MomentViewModel moment;
    private final Executor windowThread;
    private final Consumer<Throwable> onFailure;
    private Subscription waiting = Subscription.EMPTY;
    /** The nodes that this repair has told to follow another master. Each is told once, although snapshots arrive before its plan begins. */
    private final Set<NodeId> redirected = new HashSet<>();

    /** When this repair has resumed a failed move, on the lab's clock. */
    private OptionalLong resumedMicros = OptionalLong.empty();

    /** Whether the resumed move was seen to run. */
    private boolean hasRunAgain;

    /** Whether this repair has tried to close open slots. */
    private boolean hasFixed;

    /** The operation that was the latest one before that try. */
    private Optional<String> idBeforeFix = Optional.empty();

    /** @param onFailure called on the window's thread if the failovers could not begin */
    PlacementRepair(MomentViewModel moment, Executor windowThread, Consumer<Throwable> onFailure) {
        this.moment = moment;
        this.windowThread = windowThread;
        this.onFailure = onFailure;
    }

    /** Whether the repair would end a split brain, make a node a master again, or return a replica to its shard. */
    static boolean isNeeded(DeploymentSnapshot snapshot, Optional<Timeline> past) {
        LabNames names = firstRoles(snapshot, past);
        // the Sentinels have replaced such a master, and will make it a replica
        boolean isReplaced = snapshot.topology().masters().stream()
                .anyMatch(master ->
                        names.beganAsMaster(master.id()) && snapshot.sentinels().haveReplaced(master));
        return isReplaced
                || past.flatMap(timeline -> unwatchedSplit(snapshot, timeline)).isPresent()
                || !displaced(snapshot, names).isEmpty()
                || !strays(snapshot, names).isEmpty();
    }

    /** The latest promotion after which both masters still take writes, and no cluster or Sentinel will end that. */
    private static Optional<TraceEvent.Promoted> unwatchedSplit(DeploymentSnapshot now, Timeline past) {
        if (!now.isUnwatched() || now.rivals().isEmpty()) {
            return Optional.empty();
        }
        return past.events(Long.MIN_VALUE, now.timeMicros() + 1).reversed().stream()
                .filter(TraceEvent.Promoted.class::isInstance)
                .map(TraceEvent.Promoted.class::cast)
                .filter(promoted -> now.rivals().containsAll(List.of(promoted.formerMaster(), promoted.node())))
                .findFirst();
    }

    /** The names that tell how the nodes began. A simulated copy shows addresses, so its nodes are named by the roles in its oldest snapshot. */
    private static LabNames firstRoles(DeploymentSnapshot now, Optional<Timeline> past) {
        LabNames names = new LabNames(now.hosts());
        if (now.hosts().stream().allMatch(host -> host.names().isEmpty()) && past.isPresent()) {
            ClusterTopology first =
                    past.get().snapshotAt(past.get().startMicros()).topology();
            first.masters().stream().filter(first::isServing).forEach(master -> names.addMaster(master.id()));
            first.nodes().forEach(node -> node.masterId().ifPresent(master -> names.addReplica(node.id(), master)));
        }
        return names;
    }

    /**
     * Replicas that must return to the shard in which they began, each with the present master of that shard. A master that boots during a move can follow the node
     * that took its slots, and another replica then migrates in exchange.
     */
    private static Map<NodeId, NodeId> strays(DeploymentSnapshot snapshot, LabNames names) {
        ClusterTopology topology = snapshot.topology();
        Map<NodeId, NodeId> homes = new LinkedHashMap<>();
        for (ClusterNode node : topology.nodes()) {
            NodeId master = node.masterId().orElse(null);
            if (master != null && names.of(node.id()).isPresent() && !names.beganInOneShard(node.id(), master)) {
                boolean isSpare = topology.replicasOf(master).size() > 1;
                topology.owners().stream()
                        .map(ClusterNode::id)
                        .filter(home -> names.beganInOneShard(node.id(), home))
                        .filter(home -> names.beganAsMaster(node.id())
                                || isSpare && topology.replicasOf(home).isEmpty())
                        .findFirst()
                        .ifPresent(home -> homes.put(node.id(), home));
            }
        }
        return homes;
    }

    /** Replicas that began as masters, and whose master did not; at most one of each shard. */
    private static List<NodeId> displaced(DeploymentSnapshot snapshot, LabNames names) {
        Map<NodeId, NodeId> byMaster = new LinkedHashMap<>();
        for (ClusterNode node : snapshot.topology().nodes()) {
            node.masterId()
                    .filter(master -> names.beganAsMaster(node.id()) && !names.beganAsMaster(master))
                    .ifPresent(master -> byMaster.putIfAbsent(master, node.id()));
        }
        return List.copyOf(byMaster.values());
    }

    /** Waits for the nodes of the lab that is shown, until another deployment is shown. */
    void begin() {
        cancel();
        redirected.clear();
        hasFixed = false;
        hasRunAgain = false;
        resumedMicros = OptionalLong.empty();
        waiting = Subscription.combine(
                moment.deployment().subscribe((before, after) -> cancel()),
                moment.snapshot().subscribe((before, now) -> failBackIfSettled(now)));
    }

    void cancel() {
        waiting.unsubscribe();
        waiting = Subscription.EMPTY;
    }

    private void failBackIfSettled(DeploymentSnapshot now) {
        Operations operations = moment.operations().orElse(null);
        if (operations == null || !moment.live().get() || awaitsOperation(operations, now)) {
            return;
        }
        Optional<TraceEvent.Promoted> split = moment.timeline().flatMap(past -> unwatchedSplit(now, past));
        if (split.isPresent()) {
            // without a cluster or Sentinels, nothing else tells the old master that it was replaced
            redirect(operations, split.get().formerMaster(), split.get().node());
        } else if (!now.topology().markedSlots().isEmpty()) {
            closeSlots(operations, now);
        } else if (isSettled(now)) {
            strays(now, firstRoles(now, moment.timeline())).entrySet().stream()
                    .findFirst()
                    .ifPresentOrElse(
                            stray -> redirect(operations, stray.getKey(), stray.getValue()),
                            () -> failBack(operations, now));
        }
    }

    /** A failover with open slots would cause a new outage. If they cannot be closed, the repair ends, and the failed plan tells why. */
    private void closeSlots(Operations operations, DeploymentSnapshot now) {
        Optional<OperationState> last = operations.current().map(OperationProgress::state);
        Optional<String> id = last.map(state -> state.operation().id());
        if (!hasFixed && areAllBack(now)) {
            hasFixed = true;
            idBeforeFix = id;
            start(
                    operations,
                    seen -> FixPlanner.plan(new FixPlanner.FixRequest(seen.observation(), seen.holdings(), Set.of()))
                            .plan());
        } else if (hasFixed
                && !id.equals(idBeforeFix)
                && last.filter(state -> state.phase() != OperationPhase.DONE).isPresent()) {
            cancel();
        }
    }

    private void redirect(Operations operations, NodeId node, NodeId master) {
        if (redirected.add(node)) {
            start(operations, seen -> ReplicatePlanner.plan(seen.picture(), node, Optional.of(master)));
        }
    }

    private void failBack(Operations operations, DeploymentSnapshot now) {
        List<NodeId> successors = displaced(now, firstRoles(now, moment.timeline()));
        if (successors.stream().allMatch(successor -> sentinelsWouldPromote(now, successor))) {
            cancel();
            if (!successors.isEmpty()) {
                start(operations, seen -> MaintenancePlanner.failBack(seen.picture(), successors));
            }
        }
    }

    /** Lets an operation end first. A move that the faults have stopped gets one more try, because a new plan would leave it half done. */
    private boolean awaitsOperation(Operations operations, DeploymentSnapshot now) {
        OperationState last = operations.current().map(OperationProgress::state).orElse(null);
        if (last == null || !isStoppedMove(last)) {
            hasRunAgain = resumedMicros.isPresent();
            return last != null && last.isUnderWay();
        }
        if (resumedMicros.isEmpty() && areAllBack(now)) {
            resumedMicros = OptionalLong.of(now.timeMicros());
            operations.resume();
        }
        boolean isRefused =
                operations.current().flatMap(OperationProgress::problem).isPresent();
        return resumedMicros.isEmpty()
                || !hasRunAgain && !isRefused && now.timeMicros() - resumedMicros.getAsLong() < RESUME_MICROS;
    }

    /** Only the user may go on with a move that has lost keys. */
    private static boolean isStoppedMove(OperationState operation) {
        return operation.phase() == OperationPhase.FAILED
                && !operation.operation().plan().moves().isEmpty()
                && operation.result().losses().isEmpty();
    }

    private void start(Operations operations, Function<ClusterSurvey, Plan> planner) {
        operations
                .inspection()
                .survey(Set.of())
                .thenApply(planner)
                // the snapshot may have been older than the end of a move
                .thenCompose(plan -> plan.isEmpty()
                        ? CompletableFuture.completedFuture(false)
                        : operations.start(plan, OperationPace.FULL).thenApply(any -> true))
                .whenComplete((begun, failure) -> {
                    if (failure != null) {
                        windowThread.execute(() -> onFailure.accept(failure));
                    }
                });
    }

    /** A broken move can keep the cluster down although every node is back. */
    private static boolean areAllBack(DeploymentSnapshot now) {
        return (now.topology().markedSlots().isEmpty() ? Completeness.isWhole(now) : Completeness.areAllNodesUp(now))
                && now.topology().nodes().stream()
                        .noneMatch(node -> node.has(NodeFlag.FAIL) || node.has(NodeFlag.PFAIL));
    }

    private static boolean isSettled(DeploymentSnapshot now) {
        return areAllBack(now)
                && StatusLight.of(now).stream()
                        .allMatch(light -> light.answer() == StatusLight.Answer.YES
                                || light.question() == StatusLight.Question.WRITES_KEPT);
    }

    /** Whether all Sentinels list the server as a replica that they could promote. They learn that some seconds after it has become one. */
    private static boolean sentinelsWouldPromote(DeploymentSnapshot now, NodeId successor) {
        return now.topology().node(successor).flatMap(node -> now.sentinels().nameOf(node.address())).stream()
                .flatMap(name -> now.sentinels().opinions(name).stream())
                .allMatch(opinion -> opinion.master().promotableReplicas().stream()
                        .anyMatch(replica ->
                                AddressId.of(replica.instance().address()).equals(successor)));
    }
}
