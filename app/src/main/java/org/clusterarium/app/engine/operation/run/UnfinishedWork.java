package org.clusterarium.app.engine.operation.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.app.engine.operation.SlotCommands;
import org.clusterarium.app.engine.operation.SlotKeys.SlotPlace;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.AtomicMove;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.operation.Operation.OperationStep;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Recovery;
import org.clusterarium.model.operation.RecoveryAdvisor;
import org.clusterarium.model.operation.RelayCopies;
import org.clusterarium.model.operation.ServerTask;
import org.clusterarium.model.operation.SlotSituation;
import org.clusterarium.model.operation.Successor;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Leftover;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Finds and cleans up what a stopped operation left on the servers: running atomic migrations and failovers, and copied keys. Blocks.
 *
 * @param now each node as it describes itself. A silent node is as others see it, and so has no slot marks
 */
record UnfinishedWork(ClusterGateway gateway, OperationState state, ClusterTopology now) {
    /** Longer than the timeout of our FAILOVER. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(12);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The options for resuming. Copies at the target of an open slot count as this operation's own, unless it has met foreign keys or a source has restarted. */
    RunnerOptions resumeOptions(RunnerOptions options) {
        boolean mayReplace = !state.metForeignKeys()
                && state.operation().plan().moves().stream()
                        .map(SlotMove::source)
                        .distinct()
                        .noneMatch(this::mayHaveLostKeys);
        return options.withMove(options.move().withOwnCopies(mayReplace)).withRelayed(uninterruptedMasters());
    }

    /** The options for the next plan. A rollback or a repair of this operation's slots meets its copies, and treats them as a resumption would. */
    RunnerOptions optionsFor(Plan next, RunnerOptions options) {
        boolean cleansUp = (next.kind() == Plan.PlanKind.UNDO || next.kind() == Plan.PlanKind.FIX)
                && state.phase() == OperationState.OperationPhase.CANCELLED
                && next.movedSlots()
                        .minus(state.operation().plan().movedSlots())
                        .isEmpty();
        return cleansUp ? resumeOptions(options) : options;
    }

    /**
     * Lets the successor of a target import the slots of which a relay has left copies. A replica gets the copies, but not the marks. Without those, the copies
     * would count as foreign keys.
     */
    void markInheritedCopies() {
        Set<NodeId> sources = uninterruptedMasters();
        for (OperationStep step : state.operation().steps()) {
            step.move().filter(move -> sources.contains(move.source())).ifPresent(move -> {
                SlotSet copied = slotsWithCopies(step).and(now.slotsOf(move.source()));
                Successor.of(move.target(), state.operation().before(), now)
                        .filter(any -> !copied.isEmpty())
                        .ifPresent(target -> send(
                                target.id(),
                                SlotCommands.setSlots(
                                        copied, "IMPORTING", move.source().value())));
            });
        }
    }

    private SlotSet slotsWithCopies(OperationStep step) {
        return state.reason(step.number())
                .filter(reason -> reason.what() == MoveObstacle.SLOTS_FAILED)
                .map(reason -> reason.facts().getLast() instanceof SlotSet slots ? slots : SlotSet.EMPTY)
                .orElse(SlotSet.EMPTY);
    }

    /** Masters whose keys this operation may have copied, and that have been masters ever since. Their slot marks are reliable. */
    private Set<NodeId> uninterruptedMasters() {
        // a replica that took over lacks its master's slot marks; a changed config epoch reveals such a takeover
        return state.operation().before().masters().stream()
                .filter(master -> state.copies()
                        && now.node(master.id())
                                .filter(one -> one.isMaster() && one.configEpoch() == master.configEpoch())
                                .isPresent())
                .map(ClusterNode::id)
                .filter(master -> !mayHaveLostKeys(master))
                .collect(Collectors.toSet());
    }

    /** The target's copies can be newer than the keys of such a source, or the only ones. */
    private boolean mayHaveLostKeys(NodeId source) {
        return MasterRestarts.mayHaveLostKeys(gateway, state, now, source);
    }

    /**
     * Why a rollback cannot count as verified, even if all its own steps pass their checks.
     *
     * @throws RefusedException if a source has restarted with old copies of the moved keys
     */
    List<Reason> rollbackDoubts(Recovery recovery, MasterRestarts restarts) {
        restarts.requireNoOldCopies(state, now);
        List<Reason> doubts = new ArrayList<>(restarts.doubts(state, now, true).keySet());
        doubts.addAll(state.result().lastingDoubts());
        recovery.left().stream()
                .filter(why -> why.what() == CheckResult.WRITES_NOT_PAUSED)
                .forEach(doubts::add);
        state.result().losses().forEach(loss -> doubts.add(Reason.of(CheckResult.CHECK_EARLIER_LOSS, loss)));
        recovery.steps().stream()
                .filter(advice -> advice.step().move().isPresent())
                .forEach(advice -> doubts.addAll(advice.doubts(state.operation().before(), now)));
        recovery.incompleteness(state).ifPresent(doubts::add);
        return doubts;
    }

    /** How the living nodes see the cluster by now. */
    List<NodeView> views() {
        return ServerQuery.views(
                gateway, now.nodes().stream().filter(ClusterNode::isUsable).map(ClusterNode::address));
    }

    /** The atomic migrations that still run. They must end before a rollback or before the operation is abandoned, or slots would change owner later. */
    Collection<AtomicMove> runningMoves() {
        Map<NodeId, AtomicMove> running = new TreeMap<>();
        unfinishedSteps()
                .flatMap(step -> step.move().stream())
                .flatMap(move -> Stream.concat(Stream.of(move), betweenSuccessors(move).stream())
                        .distinct())
                .flatMap(move -> Stream.of(MoveDriver.values())
                        .filter(MoveDriver::isAtomic)
                        .map(driver -> new AtomicMove(driver, move)))
                .filter(move -> task(move).isPresent())
                .forEach(move -> running.put(move.node(), move));
        return running.values();
    }

    /**
     * Ends the atomic migrations that still run, if the operation may go on key by key. Older journals do not tell how their slots moved.
     *
     * @return the views afterwards, because a migration may have completed meanwhile
     * @throws RefusedException if one does not end
     */
    List<NodeView> endMovesUnlessPickedUp(List<NodeView> before) {
        boolean isPickedUp = state.method() == MoveMethod.ATOMIC
                && now.nodes().stream().allMatch(node -> node.openSlots().isEmpty());
        Collection<AtomicMove> running = isPickedUp ? List.of() : runningMoves();
        cancel(running).stream().findFirst().ifPresent(why -> {
            throw new RefusedException(why);
        });
        return running.isEmpty() ? before : views();
    }

    /** After a failover, a move goes on between the masters that have replaced its ends. */
    private Optional<SlotMove> betweenSuccessors(SlotMove move) {
        ClusterTopology before = state.operation().before();
        return Successor.of(move.source(), before, now)
                .flatMap(source -> Successor.of(move.target(), before, now)
                        .filter(target -> !target.equals(source))
                        .map(target -> new SlotMove(source.id(), target.id(), move.slots())));
    }

    /** Cancels the migrations and waits until they have ended. Returns a reason for each one that may still run. */
    List<Reason> cancel(Collection<AtomicMove> running) {
        List<Reason> left = new ArrayList<>();
        long end = System.nanoTime() + TIMEOUT_NANOS;
        running.forEach(move -> task(move).ifPresent(task -> ask(move, move.cancel(task.name()))));
        for (AtomicMove move : running) {
            while (task(move).isPresent()) {
                if (System.nanoTime() > end) {
                    left.add(Reason.of(AtomicObstacle.SERVERS_GO_ON, move.move().slots(), move.node()));
                    break;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        return left;
    }

    /** The masters outside a cluster that still run this operation's FAILOVER. They may yet swap roles. */
    List<ClusterNode> runningFailovers() {
        return unfinishedSteps()
                .flatMap(step -> step.step() instanceof PlanStep.Failover failover && !now.has(Capability.BUS)
                        ? now.node(failover.master()).stream()
                        : Stream.empty())
                .filter(master -> master.isUsable() && isFailingOver(master))
                .toList();
    }

    /**
     * Waits until the failovers have ended, and returns a reason for each one that still runs. Its timeout does not end a FAILOVER whose replica hangs after
     * it has caught up. FAILOVER ABORT would, but can leave two masters.
     */
    List<Reason> await(List<ClusterNode> failingOver) {
        long end = System.nanoTime() + TIMEOUT_NANOS;
        while (failingOver.stream().anyMatch(this::isFailingOver) && System.nanoTime() < end) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return failingOver.stream()
                .filter(this::isFailingOver)
                .map(master -> Reason.of(StepObstacle.FAILOVER_GOES_ON, master.id()))
                .toList();
    }

    private boolean isFailingOver(ClusterNode master) {
        return ServerRole.isFailingOver(
                InfoReply.of(gateway.ask(master.address(), NodeCommand.of("INFO", "replication"))));
    }

    private Stream<OperationStep> unfinishedSteps() {
        return Stream.of(StepStatus.BEGUN, StepStatus.INTERRUPTED, StepStatus.FAILED)
                .flatMap(status -> state.steps(status).stream());
    }

    private Optional<ServerTask> task(AtomicMove move) {
        // a step sends its slots in parts. A task with further slots belongs to another tool
        return move.findRunning(ServerTask.list(ask(move, move.poll())))
                .filter(task -> task.slots().minus(move.move().slots()).isEmpty());
    }

    private NodeReply ask(AtomicMove move, NodeCommand command) {
        NodeReply none = new NodeReply.Nil();
        return now.node(move.node())
                .filter(ClusterNode::isUsable)
                .map(node -> gateway.send(node.address(), command)
                        .exceptionally(refused -> none)
                        .toCompletableFuture()
                        .join())
                .orElse(none);
    }

    /**
     * Deletes copies of keys whose slots the source has not handed over, and closes the slots. A later repair would take the copies for migrating keys, and bring
     * back what clients have deleted meanwhile.
     *
     * @param before the nodes' views before the removal
     * @return what could not be cleaned up
     * @throws RefusedException if there are copies, and the mode does not permit it
     */
    List<Reason> removeCopies(List<NodeView> before) {
        Map<NodeId, SlotSet> copies = copies();
        if (!copies.isEmpty() && gateway.mode() == ConnectionMode.OBSERVE) {
            throw new RefusedException(PlanObstacle.ONLY_OBSERVES);
        }
        List<Reason> staying = new ArrayList<>();
        copies.forEach((target, copied) -> {
            SlotSet open = copied;
            try {
                for (int slot : copied.stream().toArray()) {
                    remove(target, slot);
                    open = open.minus(SlotSet.ofSlots(List.of(slot)));
                }
            } catch (RefusedException refused) {
                staying.add(Reason.of(Leftover.COPIES_STAY, open.toString(), target, refused.reason()));
            }
        });
        // removing the copies has also closed their slots. Servers outside a cluster have no views to ask for
        List<NodeView> after = now.has(Capability.BUS) ? views() : before;
        return Stream.concat(RecoveryAdvisor.advise(state, after).left().stream(), staying.stream())
                .toList();
    }

    /** The slots of which each target has copies. */
    private Map<NodeId, SlotSet> copies() {
        Set<NodeId> sources = uninterruptedMasters();
        Map<NodeId, SlotSet> slots = new TreeMap<>();
        for (SlotMove move : state.operation().plan().moves()) {
            Optional<ClusterNode> source = now.node(move.source())
                    .filter(node -> sources.contains(node.id()))
                    .flatMap(this::ownEntry);
            Optional<ClusterNode> target = now.node(move.target()).filter(ClusterNode::isMaster);
            if (source.isPresent() && target.isPresent()) {
                List<Integer> copied = move.slots().stream()
                        .filter(slot -> SlotSituation.of(slot, source.get(), target.get(), Optional.empty())
                                == SlotSituation.COPYING)
                        .boxed()
                        .toList();
                slots.merge(move.target(), SlotSet.ofSlots(copied), SlotSet::plus);
            }
        }
        slots.values().removeIf(SlotSet::isEmpty);
        return slots;
    }

    /** Only a node itself shows its marks. In the views of others, the slots that a dead source has emptied look like slots that it still has. */
    private Optional<ClusterNode> ownEntry(ClusterNode node) {
        return ServerQuery.views(
                        gateway, Stream.of(node).filter(ClusterNode::isUsable).map(ClusterNode::address))
                .stream()
                .filter(view -> view.observer().equals(node.id()))
                .flatMap(view -> view.topology().node(node.id()).stream())
                .findFirst();
    }

    private void remove(NodeId target, int slot) {
        // keys are copied in the first database only
        NodeCommand list = new SlotPlace(slot, 0).list(RelayCopies.MAX_KEYS);
        for (List<byte[]> keys = send(target, List.of(list)).texts();
                !keys.isEmpty();
                keys = send(target, List.of(list)).texts()) {
            send(target, RelayCopies.drop(keys));
        }
        send(target, SlotCommands.setSlots(SlotSet.ofSlots(List.of(slot)), "STABLE"));
    }

    /** Returns the first reply. */
    private NodeReply send(NodeId target, List<NodeCommand> commands) {
        List<NodeReply> replies = gateway.sendAll(now.node(target).orElseThrow().address(), commands)
                .toCompletableFuture()
                .join();
        for (NodeReply reply : replies) {
            if (!reply.isOk()) {
                throw new RefusedException(
                        reply.answered() ? StepObstacle.TAKES_IT_NOT : StepObstacle.GIVES_NO_ANSWER,
                        target,
                        Reason.fromReply(reply));
            }
        }
        return replies.getFirst();
    }
}
