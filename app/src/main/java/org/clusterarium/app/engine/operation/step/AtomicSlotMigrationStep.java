package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.SlotKeys;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.AtomicMove;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.operation.ServerTask;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Moves slots by the servers' atomic slot migration. Slot ownership is trusted over the task status, because a restart loses the task list.
 * So each round first asks for the owners. A task that an earlier process started is picked up again.
 */
final class AtomicSlotMigrationStep implements Step {
    /** Timeout without progress. A node may still be busy with its last task, or may not have learned of an owner yet. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Maximum retries by the server itself, which retries once per second. */
    private static final int MAX_RETRIES = 10;

    /** Maximum number of times this step starts a task after transient failures. */
    private static final int MAX_STARTS = 50;

    private static final NodeCommand KEYSPACE = NodeCommand.of("INFO", "keyspace");

    private final StepContext context;
    private final SlotMove whole;
    private final MoveDriver driver;

    /** The slots that had not arrived at the beginning of the round. */
    private AtomicMove move;

    private int starts;

    /** Whether a migration task may be running. A stop then waits for it to end. */
    private boolean mayBeRunning;

    private boolean isCancelled;

    /** Why the step fails unless all slots have arrived. */
    private Optional<Reason> failure = Optional.empty();

    private Future<?> probe = CompletableFuture.completedFuture(null);

    private int arrivedSlots;
    private long keysToMove;
    private long keysOfTargetBefore;
    private long movedKeys;

    AtomicSlotMigrationStep(StepContext context, SlotMove whole) {
        this.context = context;
        this.whole = whole;
        driver = context.capabilities().driver(whole);
        move = new AtomicMove(driver, whole);
    }

    @Override
    public void needs(RequiredRights rights) {
        rights.at(whole.source(), "cluster|nodes").at(whole.target(), "cluster|nodes");
        if (driver == MoveDriver.CLUSTER_MIGRATION) {
            rights.at(move.node(), "cluster|migration");
        } else {
            rights.at(move.node(), "cluster|migrateslots", "cluster|getslotmigrations", "cluster|cancelslotmigrations");
        }
    }

    @Override
    public void run(StepIo io) {
        try {
            moveAll(io);
        } catch (RefusedException failed) {
            // the keys of an unfinished import are dropped
            if (arrivedSlots == 0) {
                setMovedKeys(io, 0);
            }
            if (isGivenUp(whole.target())) {
                io.progress().doubt(AtomicObstacle.IMPORT_MAY_WAKE, whole.target());
                cancelAtSource(io);
            }
            throw failed;
        }
    }

    /** A Redis source keeps its task for a target that hangs, and meanwhile refuses the successor.  */
    private void cancelAtSource(StepIo io) {
        if (driver == MoveDriver.CLUSTER_MIGRATION) {
            ServerTask.list(io.ask(whole.source(), move.poll())).stream()
                    .filter(task -> !task.state().isOver()
                            && task.target().equals(whole.target().value()))
                    .forEach(task -> io.ask(whole.source(), move.cancel(task.name())));
        }
    }

    private boolean isGivenUp(NodeId end) {
        return context.hangs.isGivenUp(context.addressOf(end));
    }

    private void moveAll(StepIo io) {
        Deadline deadline = io.deadline(TIMEOUT);
        for (SlotSet left = slotsLeft(io, deadline); !left.isEmpty(); left = slotsLeft(io, deadline)) {
            if (failure.isPresent()) {
                throw new RefusedException(failure.get());
            }
            io.checkStop();
            move = new AtomicMove(driver, new SlotMove(whole.source(), whole.target(), left));
            List<ServerTask> tasks = tasks(io, deadline);
            Optional<String> running = move.findRunning(tasks).map(ServerTask::name);
            if (running.isPresent() || start(io, deadline)) {
                pollUntilEnded(
                        io,
                        deadline,
                        running,
                        tasks.stream().map(ServerTask::name).collect(Collectors.toSet()));
            }
        }
        // count the keys at the end: the target shows imported keys only when it owns their slots
        setMovedKeys(io, countKeys(io, whole.target()));
    }

    /** Returns the slots that the target does not own yet, as soon as both ends agree. */
    private SlotSet slotsLeft(StepIo io, Deadline deadline) {
        while (true) {
            List<NodeReply> views = io.askEach(
                    List.of(context.addressOf(whole.source()), context.addressOf(whole.target())), ServerQuery.VIEW);
            boolean hasSource = views.get(0).text().isPresent();
            if (!hasSource || views.get(1).text().isEmpty()) {
                NodeId silent = hasSource ? whole.target() : whole.source();
                NodeReply reply = views.get(hasSource ? 1 : 0);
                requireNotDead(io, silent, reply);
                retry(io, deadline, Reason.of(StepObstacle.HIDES_ITS_VIEW, silent, Reason.fromReply(reply)));
                continue;
            }
            ClusterNode source = itself(views.get(0), whole.source());
            ClusterNode target = itself(views.get(1), whole.target());
            SlotSet left = whole.slots().minus(target.slots());
            io.progress().doneSlots += whole.slots().size() - left.size() - arrivedSlots;
            arrivedSlots = whole.slots().size() - left.size();
            // a source whose last slot has left may be a replica of the target by now
            if (!target.isMaster() || !source.isMaster() && !left.isEmpty()) {
                throw new RefusedException(
                        StepObstacle.NO_MASTER_ANY_MORE, target.isMaster() ? source.id() : target.id());
            }
            requireNoSuccessor(io);
            SlotSet claimedByBoth = whole.slots().and(target.slots()).and(source.slots());
            SlotSet claimedByNeither = left.minus(source.slots());
            SlotSet disputed = claimedByBoth.plus(claimedByNeither);
            if (disputed.isEmpty()) {
                return left;
            }
            retry(io, deadline, Reason.of(AtomicObstacle.OWNERS_DISPUTED, disputed.toString()));
        }
    }

    /** A target that hangs in the handover completes it when it wakes up, even after its failover. */
    private void requireNoSuccessor(StepIo io) {
        // ask again: the source's last view can be as old as the wait for the target
        if (!context.replicasOf(whole.target()).isEmpty()
                && io.views(List.of(context.addressOf(whole.source()))).stream()
                        .anyMatch(view -> context.isReplaced(whole.target(), view.topology()))) {
            throw new RefusedException(
                    arrivedSlots > 0 ? AtomicObstacle.IMPORT_WOKE : StepObstacle.NO_MASTER_ANY_MORE, whole.target());
        }
    }

    /** Ends the wait for a dead end of the move, once its replica has taken over. {@link HangWatch} does that for an end that hangs. */
    private void requireNotDead(StepIo io, NodeId end, NodeReply reply) {
        NodeId other = end.equals(whole.source()) ? whole.target() : whole.source();
        if (!reply.answered()
                && !MigrateCommand.isTimeout(reply)
                && !context.replicasOf(end).isEmpty()
                && io.views(List.of(context.addressOf(other))).stream()
                        .anyMatch(view -> context.hasFailedOver(end, view.topology()))) {
            throw new RefusedException(StepObstacle.NO_MASTER_ANY_MORE, end);
        }
    }

    private static ClusterNode itself(NodeReply view, NodeId node) {
        return StepIo.ownEntry(ClusterNodesParser.parse(view.text().orElseThrow()), node);
    }

    private List<ServerTask> tasks(StepIo io, Deadline deadline) {
        while (true) {
            NodeReply reply = io.ask(move.node(), move.poll());
            if (reply instanceof NodeReply.Array) {
                return ServerTask.list(reply);
            } else if (reply.answered()) {
                throw new RefusedException(AtomicObstacle.HIDES_MIGRATIONS, move.node(), Reason.fromReply(reply));
            }
            requireNotDead(io, move.node(), reply);
            retry(io, deadline, Reason.of(AtomicObstacle.MOVE_MAY_GO_ON, move.node(), Reason.fromReply(reply)));
        }
    }

    /** Starts a task; returns false after a transient refusal. Without a reply it returns true, because the task may have started. */
    private boolean start(StepIo io, Deadline deadline) {
        keysToMove = countKeys(io, whole.source());
        keysOfTargetBefore = keys(io.ask(whole.target(), KEYSPACE));
        starts++;
        NodeReply reply = io.ask(move.node(), move.start());
        mayBeRunning = !(reply instanceof NodeReply.Error);
        if (reply instanceof NodeReply.Error refused) {
            Reason refusal = Reason.of(AtomicObstacle.MIGRATION_NOT_BEGUN, move.node(), Reason.fromReply(refused));
            if (!AtomicMove.isTransient(refused.message())) {
                throw new RefusedException(refusal);
            }
            retry(io, deadline, refusal);
        }
        return mayBeRunning;
    }

    /**
     * Polls a task until it has ended or is lost.
     *
     * @param found its name if it was running already
     * @param earlier the names of the tasks before it was started
     */
    private void pollUntilEnded(StepIo io, Deadline deadline, Optional<String> found, Set<String> earlier) {
        Optional<String> name = found;
        do {
            List<ServerTask> tasks = tasks(io, deadline);
            Optional<ServerTask> ours = name.isEmpty() ? move.find(tasks, earlier) : named(tasks, name.get());
            mayBeRunning = ours.filter(task -> !task.state().isOver()).isPresent();
            name = ours.map(ServerTask::name);
            if (ours.isEmpty()) {
                retry(io, deadline, Reason.of(AtomicObstacle.MIGRATION_FORGOTTEN, move.node()));
            } else if (mayBeRunning) {
                supervise(io, deadline, ours.get(), tasks);
            } else if (ours.get().state() == ServerTask.State.FAILED) {
                retry(io, deadline, whyFailed(io, ours.get()));
            } else if (ours.get().state() == ServerTask.State.CANCELLED && !isCancelled) {
                String message = ours.get().message();
                failure = Optional.of(
                        Reason.of(AtomicObstacle.MIGRATION_CANCELLED, message.isEmpty() ? "" : ": " + message));
            }
        } while (mayBeRunning);
    }

    private static Optional<ServerTask> named(List<ServerTask> tasks, String name) {
        return tasks.stream().filter(task -> task.name().equals(name)).findFirst();
    }

    /** Cancels a running task if it is hopeless, its other end is given up, or a stop is wanted. Nothing is half done then: the source owns the slots until the end. */
    private void supervise(StepIo io, Deadline deadline, ServerTask ours, List<ServerTask> all) {
        boolean isHopeless = ours.state() == ServerTask.State.RETRYING && ours.retries() >= MAX_RETRIES;
        boolean isUnwanted = io.isStopping() || isGivenUp(move.otherNode());
        if (!isCancelled && (isHopeless || isUnwanted && !move.cancelsOthers(all, ours.name()))) {
            failure = Optional.of(Reason.of(
                            AtomicObstacle.MIGRATION_HOPELESS,
                            ours.retries(),
                            Reason.of(StepObstacle.SAID, ours.message())))
                    .filter(any -> isHopeless);
            isCancelled = true;
            io.ask(move.node(), move.cancel(ours.name()));
            io.sleepThroughStop(StepIo.POLL_INTERVAL);
        } else {
            deadline.restart();
            probeOtherNode(io);
            estimateProgress(io);
            io.sleepThroughStop(io.shortPause());
        }
    }

    /** Keeps a question under way, so that {@link HangWatch} notices if that node hangs. The task itself would wait for {@code repl-timeout}. */
    private void probeOtherNode(StepIo io) {
        if (probe.isDone()) {
            probe = io.send(move.otherNode(), KEYSPACE);
        }
    }

    /** Finds why the task failed, also asking the other end. Returns a transient reason, and throws {@link RefusedException} for any other. */
    private Reason whyFailed(StepIo io, ServerTask ours) {
        Optional<ServerTask> theirs = named(ServerTask.list(io.ask(move.otherNode(), move.poll())), ours.name());
        Stream<Reason> more =
                theirs
                        .filter(task ->
                                !task.message().isEmpty() && !task.message().equals(ours.message()))
                        .stream()
                        .map(task -> Reason.of(
                                StepObstacle.NODE_SAYS,
                                move.otherNode(),
                                Reason.of(StepObstacle.SAID, task.message())));
        Reason words = Reason.of(
                AtomicObstacle.MIGRATION_GIVEN_UP,
                Stream.concat(Stream.of(Reason.of(StepObstacle.SAID, ours.message())), more)
                        .toList());
        if (theirs.filter(ServerTask::isUnreadable).isPresent()) {
            throw new RefusedException(AtomicObstacle.MIGRATION_UNREADABLE, words);
        } else if (ours.message().contains("NOAUTH") || ours.message().contains("WRONGPASS")) {
            // the servers log in to each other as replicas do, which their message does not say
            Reason login = Reason.of(PlanObstacle.LOGS_IN_OTHERWISE, move.otherNode());
            throw new RefusedException(StepObstacle.SAID, List.of(words, login));
        } else if (words.all()
                .noneMatch(one -> one.what() == StepObstacle.SAID && AtomicMove.isTransient(one.text()))) {
            throw new RefusedException(words);
        }
        return words;
    }

    /** Waits for the next attempt, or fails when the attempts or the time are used up. */
    private void retry(StepIo io, Deadline deadline, Reason complaint) {
        if (starts >= MAX_STARTS) {
            throw new RefusedException(StepObstacle.ATTEMPTS, complaint, starts);
        } else if (isGivenUp(whole.source()) || isGivenUp(whole.target())) {
            throw new RefusedException(complaint);
        } else if (mayBeRunning && !deadline.isOver()) {
            io.sleepThroughStop(StepIo.POLL_INTERVAL);
        } else {
            deadline.retry(complaint);
        }
    }

    /** Estimates the progress from the target's key count. INFO counts keys that CLUSTER MIGRATION is importing; MIGRATESLOTS hides them. */
    private void estimateProgress(StepIo io) {
        if (driver == MoveDriver.CLUSTER_MIGRATION && movedKeys < keysToMove) {
            long keys = keys(io.askWithTimeout(io.questions(whole.target(), List.of(KEYSPACE)))
                    .getFirst());
            setMovedKeys(io, Math.clamp(keys - keysOfTargetBefore, movedKeys, keysToMove));
            io.progress().travelling =
                    (double) movedKeys / keysToMove * move.move().slots().size();
        }
    }

    private void setMovedKeys(StepIo io, long keys) {
        io.progress().movedKeys += keys - movedKeys;
        movedKeys = keys;
    }

    /** How many keys of the slots of this round a node has. */
    private long countKeys(StepIo io, NodeId node) {
        SlotKeys counter = new SlotKeys(
                io.blocking(context.gateway()), context.capabilities().databases());
        return counter.at(context.addressOf(node), move.move().slots()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private static long keys(NodeReply keyspace) {
        return keyspace.text().map(NodeInfo::parse).map(NodeInfo::keys).orElse(0L);
    }
}
