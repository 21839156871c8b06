package org.clusterarium.model.operation;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The move of one slot by SETSLOT and MIGRATE as a step machine: gives the next action, or several that may go at once, and takes the answers. The order is the one in which
 * no key is ever without an owner that finds it: the target imports before the source migrates, so that redirected clients are let in; no owner is
 * announced before all databases of the source are empty at once, because the source redirects requests for new keys, but MOVE takes an old one from a
 * database to another; the target is told before the source, so that the slot is never without an owner ({@code redis-cli.c}, clusterManagerMoveSlot). Every action
 * may be repeated, so an answer that was lost costs nothing.
 */
final class LegacySlotMove {
    private enum Phase {
        OPEN_TARGET,
        LIST_FEW,
        RELAY,
        LOOK,
        LOOK_AGAIN,
        LIST_COPIES,
        DROP_COPIES,
        OPEN_SOURCE,
        LIST,
        MIGRATE,
        LIST_LEFT,
        LIST_IN_THE_WAY,
        CHECK_TARGET,
        TELL_TARGET,
        TELL_SOURCE,
        TELL_OTHERS,
        DONE,
        FAILED
    }

    private final int slot;
    private final NodeId source;
    private final NodeId target;
    private final List<NodeId> others;
    private final MoveOptions options;
    private Phase phase;
    /** Of the keys that were listed. */
    private int database;

    private boolean isImporting;
    private int told;
    private int attempt;
    private int movedKeys;
    private boolean mayHaveCopies;
    private final boolean mayRelay;
    private List<byte[]> listed = List.of();
    /** Databases whose keys were listed since the last ones left, and the first answer that was no list. */
    private int lists;

    private Optional<MoveAnswer> trouble = Optional.empty();
    private int batch;
    private @Nullable Reason failure;

    /** @param others all other masters; that one of them is not reached does no harm, it learns of the owner by the bus */
    LegacySlotMove(int slot, MoveEnds ends, SlotSituation situation, MoveOptions options) {
        this.slot = slot;
        this.source = ends.source();
        this.target = ends.target();
        this.others = ends.others();
        this.options = options;
        // a resumed move finds copies that the one before left behind
        boolean isOpen = situation == SlotSituation.OPEN || situation == SlotSituation.COPYING;
        mayHaveCopies = isOpen && options.ownCopies();
        mayRelay = options.relay() && !options.replace() && options.databases() == 1 && !isOpen;
        phase = switch (situation) {
            case COPYING -> options.relayed() ? Phase.LIST_COPIES : Phase.OPEN_TARGET;
            case FRESH, OPEN -> Phase.OPEN_TARGET;
            case TARGET_TOLD -> Phase.TELL_SOURCE;
            case SOURCE_TOLD -> Phase.TELL_TARGET;
            case MOVED -> others.isEmpty() ? Phase.DONE : Phase.TELL_OTHERS;
            case ELSEWHERE -> Phase.FAILED;
        };
        failure = phase == Phase.FAILED ? Reason.of(PlanObstacle.SLOT_TAKEN) : null;
    }

    int slot() {
        return slot;
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    /** Why it cannot go on, empty while it can. */
    Optional<Reason> failure() {
        return Optional.ofNullable(failure);
    }

    /** Whether the next action tells the target for the first time, which still bears the mark of the import that this move has set. */
    boolean tellsImporter() {
        return phase == Phase.TELL_TARGET && isImporting && attempt == 0;
    }

    /** Keys that arrived so far. */
    int movedKeys() {
        return movedKeys;
    }

    /** Which attempt the next action is, from 0; the sender waits longer before each. */
    int attempt() {
        return attempt;
    }

    /** The actions whose answers are awaited: one, but for databases, which are asked all at once, and the other masters; none at the end. */
    List<MoveAction> next(BatchSize size) {
        return switch (phase) {
            case OPEN_TARGET -> List.of(new MoveAction.SetImporting(slot, target, source));
            case OPEN_SOURCE -> List.of(new MoveAction.SetMigrating(slot, source, target));
            case LIST_FEW -> List.of(new MoveAction.ListKeys(slot, source, 0, SlotRelay.MOST_KEYS + 1));
            case RELAY -> List.of(new MoveAction.RelayKeys(slot, source, target, listed));
            // what was sent before the connection broke may still wait at the source; when it answers twice, it has
            // come to that
            case LOOK, LOOK_AGAIN -> List.of(new MoveAction.ProbeRelease(slot, source, listed.get(0)));
            case LIST_COPIES -> List.of(new MoveAction.ListKeys(slot, target, 0, SlotRelay.MOST_KEYS));
            case DROP_COPIES -> List.of(new MoveAction.DropCopies(slot, target, listed));
            case LIST_IN_THE_WAY ->
                List.of(new MoveAction.ListKeys(
                        slot, target, database, movedKeys + size.limits().listedKeys()));
            case LIST_LEFT -> List.of(list(database, size));
            case LIST ->
                IntStream.range(0, options.databases())
                        .mapToObj(one -> list(one, size))
                        .toList();
            case MIGRATE -> {
                batch = options.bigKeys().together(listed, size.share(listed.size()));
                List<byte[]> keys = listed.subList(0, batch);
                yield List.of(new MoveAction.MigrateKeys(
                        slot,
                        source,
                        target,
                        database,
                        keys,
                        options.replace() || mayHaveCopies,
                        options.bigKeys().timeoutMillis(keys, size)));
            }
            case CHECK_TARGET -> List.of(new MoveAction.Probe(slot, target));
            case TELL_TARGET -> List.of(new MoveAction.SetOwner(slot, target, target));
            case TELL_SOURCE -> List.of(new MoveAction.SetOwner(slot, source, target));
            case TELL_OTHERS ->
                others.stream()
                        .<MoveAction>map(other -> new MoveAction.SetOwner(slot, other, target))
                        .toList();
            case DONE, FAILED -> List.of();
        };
    }

    private MoveAction list(int from, BatchSize size) {
        return new MoveAction.ListKeys(slot, source, from, size.limits().listedKeys());
    }

    /** @param answer to the first action whose answer is awaited */
    void answered(MoveAnswer answer) {
        if (phase != Phase.LIST) {
            settle(answer);
            return;
        }
        gather(answer);
        if (lists == options.databases()) {
            lists = 0;
            settle(trouble.orElse(answer));
        }
    }

    /** The keys of the first database that has any leave next. */
    private void gather(MoveAnswer answer) {
        if (lists == 0) {
            listed = List.of();
            trouble = Optional.empty();
        }
        if (!(answer instanceof MoveAnswer.Keys found)) {
            trouble = trouble.or(() -> Optional.of(answer));
        } else if (listed.isEmpty()) {
            listed = found.keys();
            database = lists;
        }
        lists++;
    }

    private void settle(MoveAnswer answer) {
        if (phase == Phase.LIST_LEFT || phase == Phase.LIST_IN_THE_WAY) {
            nameForeignKey(answer instanceof MoveAnswer.Keys found ? found.keys() : List.of());
        } else if (phase == Phase.TELL_OTHERS) {
            told++;
            phase = told == others.size() ? Phase.DONE : phase;
        } else if (isProgress(answer) || phase == Phase.TELL_SOURCE && isFromReplica(answer)) {
            // a list that was read is no progress: the batch of which it is the beginning may fail again and again
            attempt = phase == Phase.LIST || phase == Phase.CHECK_TARGET ? attempt : 0;
            proceed(answer);
        } else if (answer instanceof MoveAnswer.Withheld) {
            // no attempt of ours, but a pause: a target that was taken for dead may have to learn first that it is no
            // master any more, and what it took until then would be lost
            attempt = Math.max(1, attempt);
            phase = phase == Phase.RELAY ? Phase.OPEN_TARGET : Phase.CHECK_TARGET;
        } else if (answer instanceof MoveAnswer.Refused refused) {
            boolean isLetGo = refused.message().startsWith(MoveAnswer.FROM_TARGET + "MOVED");
            fail(isLetGo ? Reason.of(PlanObstacle.TAKES_NO_KEYS, target) : atEnd(PlanObstacle.SAID, refused.message()));
        } else {
            retry(answer);
        }
    }

    /** A master that was told of the new owner of its last slot becomes a replica; if that answer was lost, it refuses to be told again. */
    private static boolean isFromReplica(MoveAnswer answer) {
        return answer instanceof MoveAnswer.Refused refused && refused.message().contains("SETSLOT only with");
    }

    private static boolean isProgress(MoveAnswer answer) {
        return answer instanceof MoveAnswer.Ok
                || answer instanceof MoveAnswer.Keys
                || answer instanceof MoveAnswer.Declined
                || answer instanceof MoveAnswer.SentOn;
    }

    private void proceed(MoveAnswer answer) {
        switch (phase) {
            case OPEN_TARGET -> phase = mayRelay ? Phase.LIST_FEW : Phase.OPEN_SOURCE;
            case LIST_FEW -> {
                listed = answer instanceof MoveAnswer.Keys few ? few.keys() : List.of();
                boolean isFew = !listed.isEmpty() && listed.size() <= SlotRelay.MOST_KEYS;
                phase = isFew && options.bigKeys().spares(listed) ? Phase.RELAY : Phase.OPEN_SOURCE;
            }
            case RELAY -> relayed(answer, Phase.OPEN_SOURCE);
            case LOOK -> phase = Phase.LOOK_AGAIN;
            case LOOK_AGAIN -> relayed(answer, Phase.LIST_COPIES);
            case LIST_COPIES -> {
                listed = answer instanceof MoveAnswer.Keys copies ? copies.keys() : List.of();
                phase = listed.isEmpty() ? Phase.OPEN_SOURCE : Phase.DROP_COPIES;
            }
            case DROP_COPIES -> phase = Phase.LIST_COPIES;
            case OPEN_SOURCE -> {
                isImporting = true;
                phase = Phase.LIST;
            }
            case CHECK_TARGET -> phase = Phase.LIST;
            case LIST -> phase = listed.isEmpty() ? Phase.TELL_TARGET : Phase.MIGRATE;
            case MIGRATE -> {
                movedKeys += batch;
                listed = listed.subList(batch, listed.size());
                phase = listed.isEmpty() ? Phase.LIST : Phase.MIGRATE;
            }
            case TELL_TARGET -> phase = Phase.TELL_SOURCE;
            case TELL_SOURCE -> phase = others.isEmpty() ? Phase.DONE : Phase.TELL_OTHERS;
            case TELL_OTHERS, DONE, FAILED -> throw new IllegalStateException("No answer is awaited: " + phase);
        }
    }

    /** @param otherwise comes next if the source has not released the slot */
    private void relayed(MoveAnswer answer, Phase otherwise) {
        boolean isEmpty = phase == Phase.RELAY && answer instanceof MoveAnswer.Ok;
        isImporting = isEmpty || answer instanceof MoveAnswer.SentOn;
        movedKeys += isImporting ? listed.size() : 0;
        phase = isEmpty ? Phase.TELL_TARGET : isImporting ? Phase.LIST : otherwise;
    }

    /** One that both ends have, so that the user can look at it. */
    private void nameForeignKey(List<byte[]> found) {
        if (phase == Phase.LIST_LEFT) {
            listed = found;
            phase = Phase.LIST_IN_THE_WAY;
            return;
        }
        Set<ByteBuffer> atTarget = found.stream().map(ByteBuffer::wrap).collect(Collectors.toSet());
        fail(Reason.of(
                PlanObstacle.FOREIGN_KEY,
                PlanObstacle.oneIs(listed.stream()
                        .filter(key -> atTarget.contains(ByteBuffer.wrap(key)))
                        .findFirst())));
    }

    private Reason atEnd(PlanObstacle kind, String words) {
        return Reason.of(isAtTarget() ? PlanObstacle.TARGET_SAYS : PlanObstacle.SOURCE_SAYS, Reason.of(kind, words));
    }

    private void retry(MoveAnswer answer) {
        attempt += answer instanceof MoveAnswer.Unknown lost && lost.late() ? Math.max(1, options.attempts() / 2) : 1;
        Reason reason = Reason.of(PlanObstacle.MOVE_TOO_SLOW);
        if (answer instanceof MoveAnswer.Busy) {
            boolean wasReplacing = options.replace() || mayHaveCopies;
            if (!wasReplacing) {
                // MIGRATE does not tell which: those of the others that it took are at the target only
                phase = Phase.LIST_LEFT;
                return;
            }
            reason = Reason.of(PlanObstacle.BUSY_AGAIN);
        } else if (answer instanceof MoveAnswer.Later later) {
            reason = Reason.of(PlanObstacle.SAID, later.message());
        } else if (answer instanceof MoveAnswer.Unknown unknown) {
            reason = atEnd(PlanObstacle.NO_REPLY, unknown.reason());
        }
        if (phase == Phase.MIGRATE) {
            // what was not confirmed may have arrived: its copies are ours, and older than what the source has
            mayHaveCopies |= !(answer instanceof MoveAnswer.Later);
            phase = answer instanceof MoveAnswer.TimedOut ? Phase.CHECK_TARGET : Phase.LIST;
        }
        phase = phase == Phase.RELAY ? Phase.LOOK : phase;
        if (attempt >= options.attempts()) {
            fail(Reason.of(PlanObstacle.ATTEMPTS, reason, attempt));
        }
    }

    private boolean isAtTarget() {
        return phase == Phase.OPEN_TARGET
                || phase == Phase.CHECK_TARGET
                || phase == Phase.TELL_TARGET
                || phase == Phase.LIST_COPIES
                || phase == Phase.DROP_COPIES;
    }

    private void fail(Reason reason) {
        failure = reason;
        phase = Phase.FAILED;
    }
}
