package org.clusterarium.app.engine.operation.verify;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.clusterarium.embeddednode.data.rdb.DumpPayload;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashTags;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Tests whether a target accepts the keys of a source, before the first one moves. Restores one expiring key in the source's format, and deletes it at once.
 * In an atomic slot migration, a target drops the keys that it cannot restore and still reports success. Blocks.
 */
public final class FormatProbe {
    private static final String TTL_MILLIS = "10000";
    private static final NodeCommand ASKING = NodeCommand.of("ASKING");
    /** The errors that fail the test. Others, such as a full memory or missing rights, say nothing about the format. */
    private static final Pattern CANNOT_RESTORE = Pattern.compile("DUMP payload|Bad data format|unknown command");

    private final ServerReader reader;
    private final SlotMove move;

    public FormatProbe(ServerReader reader, SlotMove move) {
        this.reader = reader;
        this.move = move;
    }

    /**
     * Runs the test, if this user has the rights.
     *
     * @param format the version of the RDB format that the source writes
     * @param command the command with which the keys will arrive: RESTORE or RESTORE-ASKING
     * @param replicas the target's replicas
     * @param behind as for {@link MoveCheck#begin}
     * @return why no key may move; empty if the test found no problem
     */
    public Optional<Reason> refusal(int format, String command, List<NodeId> replicas, Set<NodeId> behind) {
        try {
            RefusedCommands refusals = new RefusedCommands(reader, move.target(), replicas, behind);
            return restore(format, command)
                    .map(why -> Reason.of(StepObstacle.PROBE_REFUSED, move.target(), move.source(), why))
                    .or(() -> refusals.check()
                            .filter(result -> result.outcome() == Verification.Outcome.FAILED)
                            .map(result -> Reason.of(
                                    StepObstacle.PROBE_REFUSED,
                                    result.what().facts().getFirst(),
                                    move.source(),
                                    "unexpected_error_replies")));
        } catch (ServerReader.NoAnswer silence) {
            // the move will hit the same failure, and handles it
            return Optional.empty();
        }
    }

    private Optional<Reason> restore(int format, String command) {
        ClusterNode target = reader.itself(move.target());
        SlotSet stableSlots = target.slots().minus(target.markedSlots());
        OptionalInt slot = (stableSlots.isEmpty() ? move.slots().minus(target.markedSlots()) : stableSlots)
                .stream().findFirst();
        if (slot.isEmpty()) {
            return Optional.empty();
        }
        String key = key(slot.getAsInt());
        NodeCommand delete = NodeCommand.of("DEL", key);
        NodeAddress address = reader.routes().addressOf(move.target());
        // skip the test unless DEL is permitted, so that the test key is not left behind
        if (!mayDelete(reader.send(address, 0, List.of(delete)).getFirst())) {
            return Optional.empty();
        }
        NodeCommand restore =
                NodeCommand.of((Object) command, key, TTL_MILLIS, DumpPayload.ofText(new byte[] {'1'}, format));
        List<NodeCommand> commands =
                stableSlots.isEmpty() ? whileImporting(slot.getAsInt(), restore, delete) : List.of(restore, delete);
        List<NodeReply> replies = reader.send(address, 0, commands);
        return whyNotRestored(replies.get(commands.indexOf(restore)), replies.get(commands.indexOf(delete)));
    }

    private static boolean mayDelete(NodeReply reply) {
        return reply.isOk() || reply.complaint().startsWith("MOVED");
    }

    /** Wraps the test in SETSLOT IMPORTING and STABLE, which a master without slots needs. All are sent together, so no crash can leave the slot open. */
    private List<NodeCommand> whileImporting(int slot, NodeCommand restore, NodeCommand delete) {
        String number = Integer.toString(slot);
        return List.of(
                NodeCommand.of(
                        "CLUSTER", "SETSLOT", number, "IMPORTING", move.source().value()),
                ASKING,
                restore,
                ASKING,
                delete,
                NodeCommand.of("CLUSTER", "SETSLOT", number, "STABLE"));
    }

    private static Optional<Reason> whyNotRestored(NodeReply restored, NodeReply deleted) {
        if (restored.isOk()) {
            boolean isMissing = deleted instanceof NodeReply.Int keys && keys.value() == 0;
            return isMissing ? Optional.of(Reason.of(StepObstacle.PROBE_DROPPED)) : Optional.empty();
        }
        return Optional.of(Reason.fromReply(restored))
                .filter(any -> CANNOT_RESTORE.matcher(restored.complaint()).find());
    }

    /** A name in this slot that no client uses. */
    private static String key(int slot) {
        return "clusterarium:probe:" + HashTags.of(slot) + ":"
                + Long.toHexString(ThreadLocalRandom.current().nextLong());
    }
}
