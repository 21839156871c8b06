package org.clusterarium.app.operation.step;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.operation.SlotKeys;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.AtomicMove;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.operation.ServerTask;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * A move of slots that the servers do themselves. Who owns the slots is believed more than what the server says of its task: lists of tasks are
 * lost when it restarts. So every way leads back to a look at the owners, and a task that an application began which is no more is found again.
 */
final class AtomicSlotMigrationStep extends NodeStep {
    /** Without progress: a node may still be at its last task, or word of an owner may have to come to it first. */
    private static final long PATIENCE_SECONDS = 30;
    /** A server that begins anew by itself does so each second. */
    private static final int MOST_RETRIES = 10;
    /** Of ours, when the servers gave up for a reason that may pass. */
    private static final int MOST_STARTS = 50;

    private final SlotMove whole;
    private final MoveDriver driver;
    private final SlotKeys counter;
    private AtomicMove move;
    private Set<String> before = Set.of();
    private String task = "";
    private int starts;
    /** Whether the servers may be at it: then a stop waits for its end. */
    private boolean mayRun;

    private boolean cancelled;
    private @Nullable Reason reason;
    private long lastProgress;
    private int arrivedSlots;
    private long toMove;
    private long keysBefore;
    private long moved;
    private boolean isEstimate;

    AtomicSlotMigrationStep(StepContext context, PlanStep.MoveSlots step) {
        super(context);
        this.whole = step.move();
        this.driver = context.capabilities().driver(whole);
        this.move = new AtomicMove(driver, whole);
        this.counter = new SlotKeys(context.gateway(), context.capabilities().databases());
    }

    @Override
    public int doneSlots() {
        return arrivedSlots;
    }

    @Override
    public long movedKeys() {
        return moved;
    }

    @Override
    public double travelling() {
        return isEstimate ? (double) moved / toMove * move.move().slots().size() : 0;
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
    public void begin() {
        task = "";
        List<Question> questions =
                List.of(new Question(addressOf(whole.source()), VIEW), new Question(addressOf(whole.target()), VIEW));
        askAll(questions, replies -> {
            Optional<String> source = replies.get(0).text();
            Optional<String> target = replies.get(1).text();
            if (source.isPresent() && target.isPresent()) {
                looked(ClusterNodesParser.parse(source.get()), ClusterNodesParser.parse(target.get()));
            } else {
                NodeReply silence = replies.get(source.isPresent() ? 1 : 0);
                again(
                        this::begin,
                        why(
                                PlanObstacle.HIDES_ITS_VIEW,
                                source.isPresent() ? whole.target() : whole.source(),
                                said(silence)));
            }
        });
    }

    /** A source whose last slot has left may be a replica of the target by now; the slots have arrived all the same. */
    private void looked(ClusterTopology fromSource, ClusterTopology fromTarget) {
        ClusterNode source = itself(fromSource, whole.source());
        ClusterNode target = itself(fromTarget, whole.target());
        SlotSet left = whole.slots().minus(target.slots());
        arrivedSlots = whole.slots().size() - left.size();
        SlotSet disputed = whole.slots().and(target.slots()).and(source.slots()).plus(left.minus(source.slots()));
        if (!target.isMaster()) {
            fail(why(PlanObstacle.NO_MASTER_ANY_MORE, whole.target()));
        } else if (!source.isMaster() && !left.isEmpty()) {
            fail(why(PlanObstacle.NO_MASTER_ANY_MORE, whole.source()));
        } else if (!disputed.isEmpty()) {
            again(this::begin, why(PlanObstacle.OWNERS_DISPUTED, disputed.toString()));
        } else if (left.isEmpty()) {
            count();
        } else if (reason != null) {
            fail(reason);
        } else if (!stopsHere()) {
            move = new AtomicMove(driver, new SlotMove(whole.source(), whole.target(), left));
            tasks(this::findOrStart);
        }
    }

    /** What there is to count after the move: only then the target shows keys that it was importing. */
    private void count() {
        hear(counter.at(addressOf(whole.target()), move.move().slots()), keys -> {
            moved = keys.values().stream().mapToLong(Long::longValue).sum();
            isEstimate = false;
            complete();
        });
    }

    private void tasks(Consumer<List<ServerTask>> then) {
        ask(move.node(), move.poll(), reply -> {
            if (reply instanceof NodeReply.Sequence) {
                then.accept(ServerTask.list(reply));
            } else if (reply.answered()) {
                fail(why(PlanObstacle.HIDES_MIGRATIONS, move.node(), said(reply)));
            } else {
                again(() -> tasks(then), why(PlanObstacle.MOVE_MAY_GO_ON, move.node(), said(reply)));
            }
        });
    }

    private void findOrStart(List<ServerTask> tasks) {
        Optional<ServerTask> running = move.findRunning(tasks);
        if (running.isPresent()) {
            task = running.get().name();
            follow();
            return;
        }
        before = tasks.stream().map(ServerTask::name).collect(Collectors.toSet());
        hear(counter.at(addressOf(move.move().source()), move.move().slots()), keys -> {
            toMove = keys.values().stream().mapToLong(Long::longValue).sum();
            start();
        });
    }

    private void start() {
        starts++;
        mayRun = true;
        keysOfTarget(keys -> {
            keysBefore = keys;
            ask(move.node(), move.start(), reply -> {
                if (reply instanceof NodeReply.Failure refused) {
                    mayRun = false;
                    Reason refusal = why(PlanObstacle.MIGRATION_NOT_BEGUN, move.node(), said(refused));
                    if (AtomicMove.isTransient(refused.message())) {
                        again(this::begin, refusal);
                    } else {
                        fail(refusal);
                    }
                } else {
                    // without an answer it may have begun: its list tells
                    follow();
                }
            });
        });
    }

    private void follow() {
        tasks(tasks -> {
            Optional<ServerTask> ours = task.isEmpty()
                    ? move.find(tasks, before)
                    : tasks.stream().filter(one -> one.name().equals(task)).findFirst();
            mayRun = ours.filter(one -> !one.state().isOver()).isPresent();
            if (ours.isEmpty()) {
                again(this::begin, why(PlanObstacle.MIGRATION_FORGOTTEN, move.node()));
                return;
            }
            task = ours.get().name();
            followed(ours.get(), tasks);
        });
    }

    private void followed(ServerTask ours, List<ServerTask> all) {
        switch (ours.state()) {
            case SUCCEEDED -> begin();
            case CANCELLED -> {
                String more = ours.message().isEmpty() ? "" : ": " + ours.message();
                reason = cancelled ? reason : why(PlanObstacle.MIGRATION_CANCELLED, more);
                begin();
            }
            case FAILED -> explain(ours);
            default -> {
                boolean isHopeless = ours.state() == ServerTask.State.RETRYING && ours.retries() >= MOST_RETRIES;
                if (isHopeless && !cancelled) {
                    reason = why(
                            PlanObstacle.MIGRATION_HOPELESS, ours.retries(), why(PlanObstacle.SAID, ours.message()));
                    cancel();
                } else if (isStopping() && !cancelled && !move.cancelsOthers(all, task)) {
                    cancel();
                } else {
                    lastProgress = seconds();
                    estimate();
                    afterShortPause(this::follow);
                }
            }
        }
    }

    /** Nothing was half done: the source owns the slots until the end. Whether it was in time, the list tells. */
    private void cancel() {
        cancelled = true;
        ask(move.node(), move.cancel(task), reply -> afterPause(this::follow));
    }

    /** The other end may know better. */
    private void explain(ServerTask ours) {
        ask(move.otherNode(), move.poll(), reply -> {
            Stream<Reason> more = ServerTask.list(reply).stream()
                    .filter(one ->
                            one.name().equals(ours.name()) && !one.message().equals(ours.message()))
                    .limit(1)
                    .map(one -> why(PlanObstacle.NODE_SAYS, move.otherNode(), why(PlanObstacle.SAID, one.message())));
            Reason words = why(
                    PlanObstacle.MIGRATION_GIVEN_UP,
                    Stream.concat(Stream.of(why(PlanObstacle.SAID, ours.message())), more)
                            .toList());
            if (ServerTask.list(reply).stream().anyMatch(one -> one.name().equals(ours.name()) && one.isUnreadable())) {
                fail(why(PlanObstacle.MIGRATION_UNREADABLE, words));
            } else if (words.all()
                    .anyMatch(one -> one.what() == PlanObstacle.SAID && AtomicMove.isTransient(one.text()))) {
                again(this::begin, words);
            } else {
                fail(words);
            }
        });
    }

    /** Goes on after a pause while there is hope. */
    private void again(Runnable next, Reason complaint) {
        if (starts >= MOST_STARTS) {
            fail(why(PlanObstacle.ATTEMPTS, complaint, starts));
        } else if (mayRun && seconds() < lastProgress + PATIENCE_SECONDS) {
            afterPause(next);
        } else {
            laterWithin(lastProgress + PATIENCE_SECONDS, next, complaint);
        }
    }

    /** Of CLUSTER MIGRATION alone: INFO counts what is being imported, which MIGRATESLOTS hides. */
    private void estimate() {
        if (driver == MoveDriver.CLUSTER_MIGRATION) {
            keysOfTarget(keys -> {
                if (!isFinished() && moved < toMove) {
                    moved = Math.clamp(keys - keysBefore, moved, toMove);
                    isEstimate = true;
                }
            });
        }
    }

    private void keysOfTarget(LongConsumer then) {
        ask(
                whole.target(),
                NodeCommand.of("INFO", "keyspace"),
                reply -> then.accept(
                        reply.text().map(NodeInfo::parse).map(NodeInfo::keys).orElse(0L)));
    }
}
