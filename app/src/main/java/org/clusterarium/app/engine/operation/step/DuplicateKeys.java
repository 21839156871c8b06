package org.clusterarium.app.engine.operation.step;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.SlotKeys.SlotPlace;
import org.clusterarium.embeddednode.data.rdb.SameValue;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * The keys that both ends of an open slot have. They are compared before a move that another process started is continued.
 * Identical copies may be overwritten; others need the user's consent ({@code redis-cli.c}, clusterManagerCompareKeysValues).
 *
 * @param source the owner of the slots
 */
record DuplicateKeys(StepIo io, NodeAddress source, NodeAddress target) {
    /** Maximum keys of a slot that are compared. A slot with more counts as not comparable. */
    private static final int MAX_KEYS = 100_000;

    private static final int BATCH = 50;

    /** Whether two servers have answered DUMP with the same value. */
    static boolean areSame(NodeReply one, NodeReply other) {
        return one instanceof NodeReply.Text ours
                && other instanceof NodeReply.Text theirs
                && SameValue.in(ours.bytes(), theirs.bytes());
    }

    /** Whether each key of the slots that both have is the same at both; false also if they cannot be compared. */
    boolean areSameIn(SlotSet slots) {
        for (SlotPlace place : SlotPlace.in(slots, io.context().capabilities().databases())) {
            NodeReply listed = io.askIn(place.database(), source, List.of(place.list(MAX_KEYS + 1)))
                    .getFirst();
            if (!(listed instanceof NodeReply.Array) || listed.items().size() > MAX_KEYS) {
                return false;
            }
            List<byte[]> keys = listed.texts();
            for (int from = 0; from < keys.size(); from += BATCH) {
                if (!areSame(place.database(), keys.subList(from, Math.min(keys.size(), from + BATCH)))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Deletes the keys at the source that the target confirms to have. One that stays, for example after an error, stops the move with BUSYKEY. */
    void deleteAtSource(SlotSet slots) {
        for (SlotPlace place : SlotPlace.in(slots, io.context().capabilities().databases())) {
            List<byte[]> keys = io.askIn(place.database(), source, List.of(place.list(MAX_KEYS)))
                    .getFirst()
                    .texts();
            for (int from = 0; from < keys.size(); from += BATCH) {
                io.checkStop();
                deleteAtSource(place.database(), keys.subList(from, Math.min(keys.size(), from + BATCH)));
            }
        }
    }

    private void deleteAtSource(int database, List<byte[]> keys) {
        List<NodeReply> exists = askTarget(database, "EXISTS", keys);
        io.askIn(
                database,
                source,
                IntStream.range(0, keys.size())
                        .filter(i -> exists.get(i).equals(new NodeReply.Int(1)))
                        .mapToObj(i -> NodeCommand.ofKey("DEL", keys.get(i)))
                        .toList());
    }

    private boolean areSame(int database, List<byte[]> keys) {
        List<NodeReply> exists = askTarget(database, "EXISTS", keys);
        List<byte[]> both = IntStream.range(0, keys.size())
                .filter(i -> !exists.get(i).equals(new NodeReply.Int(0)))
                .mapToObj(keys::get)
                .toList();
        List<NodeReply> atSource = io.askIn(
                database,
                source,
                both.stream().map(key -> NodeCommand.ofKey("DUMP", key)).toList());
        List<NodeReply> atTarget = askTarget(database, "DUMP", both);
        return IntStream.range(0, both.size()).allMatch(i -> areSame(atSource.get(i), atTarget.get(i)));
    }

    /** Sends a command for each key after ASKING, and returns the replies to these commands. */
    private List<NodeReply> askTarget(int database, String name, List<byte[]> keys) {
        List<NodeReply> replies = io.askIn(
                database,
                target,
                keys.stream()
                        .flatMap(key -> Stream.of(StepIo.ASKING, NodeCommand.ofKey(name, key)))
                        .toList());
        return IntStream.range(0, keys.size())
                .mapToObj(i -> replies.get(2 * i + 1))
                .toList();
    }
}
