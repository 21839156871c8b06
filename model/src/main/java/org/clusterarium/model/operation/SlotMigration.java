package org.clusterarium.model.operation;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.operation.MigrateCommand.Outcome;
import org.clusterarium.model.operation.SlotMigrationPipeline.MoveOptions;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * Moves one slot with SETSLOT and MIGRATE, where there is no atomic migration ({@link AtomicMove}). A state machine: {@link #next} has the commands, and
 * {@link #answered} takes the replies. The order keeps every key where clients find it ({@code redis-cli.c}, clusterManagerMoveSlot):
 * <ol>
 * <li>{@code CLUSTER SETSLOT IMPORTING} to the target, so that it lets redirected clients in.
 * <li>{@code CLUSTER SETSLOT MIGRATING} to the source.
 * <li>{@code CLUSTER GETKEYSINSLOT} and {@code MIGRATE} to the source, until all its databases are empty at once: MOVE takes keys from one to another.
 * <li>{@code CLUSTER SETSLOT NODE} to the target first, so that the slot always has an owner. Then to the source, then to the other masters.
 * </ol>
 *
 * <p>Every command may be repeated, so a lost reply does no harm.
 */
public final class SlotMigration {
    private enum Phase {
        OPEN_TARGET,

        LIST_COPIES,
        DROP_COPIES,
        OPEN_SOURCE,
        LIST,
        MIGRATE,
        LIST_LEFT,
        LIST_IN_THE_WAY,
        CHECK_TARGET,
        TELL_TARGET,
        AWAIT_BUS,
        TELL_SOURCE,
        TELL_OTHERS,
        DONE,
        FAILED
    }

    /**
     * The nodes of a move.
     *
     * @param others all other masters. One that is not reached learns of the new owner by the bus.
     * @param migrate sends keys from the source to the target
     * @param awaitsBus whether a slot that the target broadcasts must reach the other masters by the bus first: see {@link
     *     org.clusterarium.model.parse.KnownDefect#STALE_UNCLAIMED_MARK}
     */
    public record Nodes(NodeId source, NodeId target, List<NodeId> others, MigrateCommand migrate, boolean awaitsBus) {}

    /**
     * Commands that must arrive together at one node.
     *
     *
     * @param decisive index of the command whose reply counts, unless one before it fails
     * @param keys that travel; empty for other requests
     * @param attempt how many have failed before; the sender waits longer before each
     */
    public record Request(
            int slot, NodeId node, List<NodeCommand> commands, int decisive, List<byte[]> keys, int attempt) {}

    /** The broadcast usually arrives within a few round trips, so this many polls follow each other without a pause. */
    private static final int QUICK_BUS_POLLS = 4;

    /** After so many polls, about 1.5 s, the source is told anyway: its link to the target may be down. */
    private static final int MAX_BUS_POLLS = 8;

    /** A slot that has turned out to be large gets lists that are this many times as long. */
    private static final int LARGE_SLOT_LISTS = 3;

    private final int slot;
    private final NodeId source;
    private final NodeId target;
    private final List<NodeId> others;
    private final MigrateCommand migrate;
    private final MoveOptions options;
    private final boolean awaitsBus;
    private Phase phase;
    /** The database that the listed keys belong to. */
    private int database;

    private boolean isImporting;
    /** Whether only the bus tells the other masters of the new owner. */
    private boolean isLeftToBus;

    private int busPolls;
    private int notifiedOthers;
    private int attempt;
    private int movedKeys;

    /** Timeouts of MIGRATE since all listed keys last arrived. They slow only this slot, which may have a big key. */
    private int timeouts;

    /** Whether the target may hold copies that this move has sent before. MIGRATE then uses REPLACE. */
    private boolean mayHaveCopies;

    private final UnconfirmedKeys unconfirmed = new UnconfirmedKeys();

    private List<byte[]> listed = List.of();
    /** Number of databases whose key list has arrived in this round. {@code firstError} keeps the first reply that was not a list. */
    private int receivedLists;

    private Optional<NodeReply> firstError = Optional.empty();
    private KeyTransfer transfer = new KeyTransfer(0, listed, unconfirmed);
    private final StuckKeysDetector stuckKeys = new StuckKeysDetector();
    private @Nullable Reason failure;
    private boolean hasLeftCopies;

    SlotMigration(int slot, Nodes ends, SlotSituation situation, MoveOptions options) {
        this.slot = slot;
        this.source = ends.source();
        this.target = ends.target();
        this.others = ends.others();
        this.migrate = ends.migrate();
        this.options = options;
        this.awaitsBus = ends.awaitsBus();
        // a resumed move finds copies that the one before left behind
        boolean isOpen = situation == SlotSituation.OPEN || situation == SlotSituation.COPYING;

        mayHaveCopies = isOpen && options.ownCopies();

        phase = switch (situation) {
            case COPYING -> options.mayHaveRelayCopies() ? Phase.LIST_COPIES : Phase.OPEN_TARGET;
            case FRESH, OPEN -> Phase.OPEN_TARGET;
            case TARGET_TOLD -> Phase.TELL_SOURCE;
            case SOURCE_TOLD -> Phase.TELL_TARGET;
            case MOVED -> others.isEmpty() ? Phase.DONE : Phase.TELL_OTHERS;
            case ELSEWHERE -> Phase.FAILED;
        };
        failure = phase == Phase.FAILED ? Reason.of(Drift.SLOTS_TAKEN, SlotSet.ofSlots(List.of(slot))) : null;
    }

    int slot() {
        return slot;
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    /** Why the move has failed; empty unless it has. */
    Optional<Reason> failure() {
        return Optional.ofNullable(failure);
    }

    /** Whether the next request is the first SETSLOT NODE to the target, which still has the IMPORTING mark set by this move. */
    boolean isAboutToAssignTarget() {
        return phase == Phase.TELL_TARGET && isImporting && attempt == 0;
    }

    /** Whether the next request is a SETSLOT NODE to the target after a failed attempt, which may have ended the import. */
    boolean isAboutToAssignTargetAgain() {
        return phase == Phase.TELL_TARGET && isImporting && attempt > 0;
    }

    /** Whether the source has listed keys, and the next requests send them. */
    boolean isAboutToSendKeys() {
        return phase == Phase.MIGRATE;
    }

    /** Whether the next request follows a failed one. */
    boolean isAboutToRetry() {
        return attempt > 0 && phase != Phase.AWAIT_BUS;
    }

    /** Whether the next request overwrites or deletes copies at the target, because the source should have the newer values. */
    boolean isAboutToDiscardCopies() {
        return phase == Phase.DROP_COPIES || phase == Phase.MIGRATE && mayHaveCopies;
    }

    /** Whether it failed before it could delete the copies of a relay. The source has kept the slot, and all its keys. */
    boolean hasLeftCopies() {
        return hasLeftCopies;
    }

    /** Whether the target may have copies of keys that clients have since deleted at the source. */
    boolean hasUnconfirmedKeys() {
        return !unconfirmed.isEmpty();
    }

    /** Keys that arrived so far. */
    int movedKeys() {
        return movedKeys;
    }

    /**
     * What to send now: one request, or one for each database, batch of keys or other master; none at the end.
     *
     * @param quietly whether the target closes the import before it takes the slot. An importing target raises its epoch and broadcasts it ({@code cluster.c},
     *     clusterCommand), and every node then scans all slots. Only the first slot of a step and the last of a wave need that.
     */
    List<Request> next(BatchSize size, boolean quietly) {
        // each list costs two round trips in which no key of this slot moves
        int maxKeys = size.limits().listedKeys() * (movedKeys > size.limits().listedKeys() ? LARGE_SLOT_LISTS : 1);
        if (phase == Phase.TELL_TARGET) {
            isLeftToBus = awaitsBus && !quietly;
        }
        return switch (phase) {
            case OPEN_TARGET -> to(target, setSlot("IMPORTING", source));
            // AWAIT_BUS repeats this as a poll: the source accepts it only while it considers itself the owner
            case OPEN_SOURCE, AWAIT_BUS -> to(source, setSlot("MIGRATING", target));
            case LIST ->
                IntStream.range(0, options.databases())
                        .mapToObj(one -> listKeys(source, one, maxKeys))
                        .toList();
            case MIGRATE -> migrateBatches(size);
            // after a timeout, check that the target answers: otherwise the next MIGRATE would wait for it again
            case CHECK_TARGET -> to(target, NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)));
            case TELL_TARGET ->
                quietly
                        ? to(
                                target,
                                NodeCommand.of("CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE"),
                                setSlot("NODE", target))
                        : to(target, setSlot("NODE", target));
            case TELL_SOURCE -> to(source, setSlot("NODE", target));
            case TELL_OTHERS ->
                others.stream()
                        .flatMap(other -> to(other, setSlot("NODE", target)).stream())
                        .toList();
            // after BUSYKEY: finds a key that both ends have
            case LIST_LEFT -> List.of(listKeys(source, database, maxKeys));
            case LIST_IN_THE_WAY -> List.of(listKeys(target, database, movedKeys + maxKeys));
            case LIST_COPIES -> List.of(listKeys(target, 0, RelayCopies.MAX_KEYS));
            case DROP_COPIES -> to(target, RelayCopies.drop(listed).toArray(NodeCommand[]::new));
            case DONE, FAILED -> List.of();
        };
    }

    private NodeCommand setSlot(String state, NodeId node) {
        return NodeCommand.of("CLUSTER", "SETSLOT", Integer.toString(slot), state, node.value());
    }

    private Request listKeys(NodeId node, int from, int maxKeys) {
        return inDatabase(
                from,
                node,
                NodeCommand.of("CLUSTER", "GETKEYSINSLOT", Integer.toString(slot), Integer.toString(maxKeys)),
                List.of());
    }

    private List<Request> migrateBatches(BatchSize usual) {
        BatchSize size = Stream.iterate(usual, BatchSize::afterTimeout)
                .skip(timeouts)
                .findFirst()
                .orElseThrow();
        return transfer.batches(size, options.bigKeys()).stream()
                .map(batch -> migrateBatch(batch, size))
                .toList();
    }

    private Request migrateBatch(List<byte[]> keys, BatchSize size) {
        List<String> how = isReplacing() ? List.of("REPLACE") : List.of();
        return inDatabase(
                database, source, migrate.of(keys, database, options.bigKeys().timeoutMillis(keys, size), how), keys);
    }

    private boolean isReplacing() {
        return options.replace() || mayHaveCopies;
    }

    private List<Request> to(NodeId node, NodeCommand... commands) {
        return List.of(new Request(slot, node, List.of(commands), commands.length - 1, List.of(), attempt));
    }

    /** Builds a request for one database. It selects database 0 again afterwards, because connections are shared. */
    private Request inDatabase(int number, NodeId node, NodeCommand command, List<byte[]> keys) {
        List<NodeCommand> commands = number == 0
                ? List.of(command)
                : List.of(NodeCommand.of("SELECT", Integer.toString(number)), command, NodeCommand.of("SELECT", "0"));
        return new Request(slot, node, commands, number == 0 ? 0 : 1, keys, attempt);
    }

    /** Takes the reply to one of the requests of {@link #next}. Lists must be answered in their order. */
    void answered(List<byte[]> sentKeys, NodeReply reply) {
        if (phase == Phase.MIGRATE) {
            collectBatch(sentKeys, reply);
            return;
        }
        boolean isList = switch (phase) {
            case LIST, LIST_COPIES, LIST_LEFT, LIST_IN_THE_WAY -> true;
            default -> false;
        };
        // a reply that is not a list must never count as an empty list
        NodeReply answer = isList && reply.isOk() && !(reply instanceof NodeReply.Array)
                ? new NodeReply.Error("CLUSTER GETKEYSINSLOT answered with something else than a list")
                : reply;
        if (phase != Phase.LIST) {
            handleReply(answer);
            return;
        }
        collectKeyList(answer);
        if (receivedLists == options.databases()) {
            receivedLists = 0;
            handleReply(firstError.orElse(answer));
        }
    }

    private void collectBatch(List<byte[]> batch, NodeReply reply) {
        transfer.answered(batch, reply);
        movedKeys += reply.isOk() ? batch.size() : 0;
        if (transfer.isAnswered()) {
            attempt = transfer.movedKeys() > 0 ? 0 : attempt;
            timeouts = switch (Outcome.of(transfer.decisiveReply())) {
                case OK -> 0;
                case TIMED_OUT -> timeouts + 1;
                default -> timeouts;
            };
            handleReply(transfer.decisiveReply());
        }
    }

    /** Collects one database's key list. The keys of the first non-empty database move next. */
    private void collectKeyList(NodeReply answer) {
        if (receivedLists == 0) {
            listed = List.of();
            firstError = Optional.empty();
        }
        if (!answer.isOk()) {
            firstError = firstError.or(() -> Optional.of(answer));
        } else if (listed.isEmpty()) {
            listed = answer.texts();
            database = receivedLists;
        }
        receivedLists++;
    }

    private void handleReply(NodeReply answer) {
        Outcome outcome = Outcome.of(answer);
        trackUnconfirmed(answer);
        // a source that has lost its last slot may already be a replica, which needs no SETSLOT
        boolean isSourceReplica =
                phase == Phase.TELL_SOURCE && answer.complaint().contains("SETSLOT only with");
        if (phase == Phase.LIST_LEFT || phase == Phase.LIST_IN_THE_WAY) {
            nameForeignKey(answer.texts());
        } else if (phase == Phase.AWAIT_BUS) {
            awaitBus(answer.isOk());
        } else if (phase == Phase.TELL_OTHERS) {
            notifiedOthers++;
            phase = notifiedOthers == others.size() ? Phase.DONE : phase;
        } else if (outcome == Outcome.OK || isSourceReplica) {
            // listing keys does not reset the attempts: the batch that follows may fail every time
            attempt = phase == Phase.LIST || phase == Phase.CHECK_TARGET ? attempt : 0;
            proceed(answer);
        } else if (outcome == Outcome.POSTPONED) {
            phase = Phase.LIST;
        } else if (outcome == Outcome.NOT_SENT) {
            // not counted as an attempt, but pause: a target that was considered dead may not know yet that it was
            // replaced, and keys sent to it would be lost
            attempt = Math.max(1, attempt);
            phase = Phase.CHECK_TARGET;
        } else if (outcome == Outcome.REFUSED) {
            boolean isRedirectedByTarget = MigrateCommand.isFromTarget(answer)
                    && MigrateCommand.errorCode(answer).equals("MOVED");
            fail(isRedirectedByTarget ? Reason.of(MoveObstacle.TAKES_NO_KEYS, target) : nodeError(answer));
        } else if (outcome == Outcome.KEY_EXISTS && !isReplacing()) {
            // MIGRATE does not name the key; the other keys of the batch are now only at the target
            phase = Phase.LIST_LEFT;
        } else {
            retry(answer, outcome);
        }
    }

    private void trackUnconfirmed(NodeReply answer) {
        if (phase == Phase.LIST) {
            unconfirmed.listed(database, listed);
        } else if (phase == Phase.CHECK_TARGET
                && answer instanceof NodeReply.Unreachable lost
                && lost.kind() == TroubleKind.REFUSED) {
            unconfirmed.clear();
        }
    }

    private void proceed(NodeReply answer) {
        switch (phase) {
            case OPEN_TARGET -> phase = Phase.OPEN_SOURCE;
            case LIST_COPIES -> {
                listed = answer.texts();
                phase = listed.isEmpty() ? Phase.OPEN_SOURCE : Phase.DROP_COPIES;
            }
            case DROP_COPIES -> listAgain(Phase.LIST_COPIES, target);
            case OPEN_SOURCE -> {
                isImporting = true;
                phase = Phase.LIST;
            }
            case CHECK_TARGET -> phase = Phase.LIST;
            case LIST -> {
                transfer = new KeyTransfer(database, listed, unconfirmed);
                phase = listed.isEmpty() ? Phase.TELL_TARGET : Phase.MIGRATE;
            }
            case MIGRATE -> listAgain(Phase.LIST, source);
            case TELL_TARGET -> phase = isLeftToBus ? Phase.AWAIT_BUS : Phase.TELL_SOURCE;
            case TELL_SOURCE -> phase = others.isEmpty() || isLeftToBus ? Phase.DONE : Phase.TELL_OTHERS;
            case AWAIT_BUS, TELL_OTHERS, DONE, FAILED ->
                throw new IllegalStateException("No answer is awaited: " + phase);
        }
    }

    private void awaitBus(boolean isSourceStillOwner) {
        busPolls++;
        boolean waits = isSourceStillOwner && busPolls < MAX_BUS_POLLS;
        attempt = waits ? Math.max(0, busPolls + 1 - QUICK_BUS_POLLS) : 0;
        phase = waits ? Phase.AWAIT_BUS : Phase.TELL_SOURCE;
    }

    /** Lists keys again after all listed keys should have left the node. Fails if the same keys keep coming back. */
    private void listAgain(Phase next, NodeId node) {
        stuckKeys.confirmed(listed);
        phase = next;
        if (stuckKeys.isStuck()) {
            fail(Reason.of(CheckResult.NOT_CHANGED, node));
        }
    }

    /** Finds a key that both ends have and fails with its name, so that the user can inspect it. */
    private void nameForeignKey(List<byte[]> found) {
        if (phase == Phase.LIST_LEFT) {
            listed = found;
            phase = Phase.LIST_IN_THE_WAY;
            return;
        }
        Set<ByteBuffer> atTarget = found.stream().map(ByteBuffer::wrap).collect(Collectors.toSet());
        fail(Reason.of(
                MoveObstacle.FOREIGN_KEY,
                Reason.oneIs(listed.stream()
                        .filter(key -> atTarget.contains(ByteBuffer.wrap(key)))
                        .findFirst())));
    }

    private void retry(NodeReply answer, Outcome outcome) {
        attempt += outcome == Outcome.NO_REPLY && MigrateCommand.isTimeout(answer)
                ? Math.max(1, options.attempts() / 2)
                : 1;
        Reason reason = switch (outcome) {
            case KEY_EXISTS -> Reason.of(MoveObstacle.BUSY_AGAIN);
            case TRY_AGAIN -> Reason.fromReply(answer);
            case NO_REPLY -> nodeError(answer);
            default -> Reason.of(MoveObstacle.MOVE_TOO_SLOW);
        };
        if (phase == Phase.MIGRATE) {
            // use REPLACE from now on: unconfirmed keys may have arrived, and the source has the newer values
            mayHaveCopies |= outcome != Outcome.TRY_AGAIN;
            phase = outcome == Outcome.TIMED_OUT ? Phase.CHECK_TARGET : Phase.LIST;
        }

        if (attempt >= options.attempts()) {
            fail(Reason.of(StepObstacle.ATTEMPTS, reason, attempt));
        }
    }

    private Reason nodeError(NodeReply answer) {
        ReasonCode who = switch (phase) {
            case OPEN_TARGET, CHECK_TARGET, TELL_TARGET, LIST_COPIES, DROP_COPIES -> StepObstacle.TARGET_SAYS;
            default -> StepObstacle.SOURCE_SAYS;
        };
        return Reason.of(who, Reason.fromReply(answer));
    }

    void fail(Reason reason) {
        failure = reason;
        hasLeftCopies = phase == Phase.LIST_COPIES || phase == Phase.DROP_COPIES;
        phase = Phase.FAILED;
    }
}
