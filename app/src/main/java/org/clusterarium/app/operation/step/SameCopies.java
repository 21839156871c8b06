package org.clusterarium.app.operation.step;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.operation.SlotKeys.SlotPlace;
import org.clusterarium.embeddednode.data.rdb.SameValue;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * Compares the keys that both ends of an open slot have, before a move of another process is continued: copies that are the same may
 * be sent over what is there, others need a person's word ({@code redis-cli.c}, clusterManagerCompareKeysValues).
 */
final class SameCopies {
    /** Most keys of a slot that are compared; with more of them nothing is known. */
    private static final int MOST_KEYS = 100_000;

    private static final int BATCH = 50;

    private final NodeAddress source;
    private final NodeAddress target;
    private final ClusterGateway gateway;
    private final int databases;

    /**
     * @param source the owner of the slots
     * @param databases how many both have
     */
    SameCopies(NodeAddress source, NodeAddress target, ClusterGateway gateway, int databases) {
        this.source = source;
        this.target = target;
        this.gateway = gateway;
        this.databases = databases;
    }

    /** Whether two servers have answered DUMP with the same value. */
    static boolean areSame(NodeReply one, NodeReply other) {
        return one instanceof NodeReply.Text ours
                && other instanceof NodeReply.Text theirs
                && SameValue.in(ours.bytes(), theirs.bytes());
    }

    /** Whether each key of the slots that both have is the same at both; false also if they cannot be compared. */
    CompletionStage<Boolean> of(SlotSet slots) {
        return of(SlotPlace.in(slots, databases).iterator()).exceptionally(refused -> false);
    }

    private CompletionStage<Boolean> of(Iterator<SlotPlace> places) {
        if (!places.hasNext()) {
            return CompletableFuture.completedStage(true);
        }
        SlotPlace place = places.next();
        return gateway.sendAll(source, place.database(), List.of(place.list(MOST_KEYS + 1)))
                .thenCompose(replies -> replies.get(0) instanceof NodeReply.Sequence keys
                                && keys.items().size() <= MOST_KEYS
                        ? same(place.database(), keys.texts(), 0)
                        : CompletableFuture.completedStage(false))
                .thenCompose(same -> same ? of(places) : CompletableFuture.completedStage(false));
    }

    private CompletionStage<Boolean> same(int database, List<byte[]> keys, int from) {
        if (from >= keys.size()) {
            return CompletableFuture.completedStage(true);
        }
        List<byte[]> batch = keys.subList(from, Math.min(keys.size(), from + BATCH));
        return askTarget(database, "EXISTS", batch)
                .thenCompose(found -> {
                    List<byte[]> both = new ArrayList<>();
                    for (int i = 0; i < batch.size(); i++) {
                        boolean isAbsent =
                                found.get(2 * i + 1) instanceof NodeReply.Whole number && number.value() == 0;
                        if (!isAbsent) {
                            both.add(batch.get(i));
                        }
                    }
                    return compare(database, both);
                })
                .thenCompose(
                        same -> same ? same(database, keys, from + BATCH) : CompletableFuture.completedStage(false));
    }

    private CompletionStage<Boolean> compare(int database, List<byte[]> keys) {
        List<NodeCommand> dumps =
                keys.stream().map(key -> NodeCommand.ofKey("DUMP", key)).toList();
        return gateway.sendAll(source, database, dumps)
                .thenCombine(askTarget(database, "DUMP", keys), (ours, theirs) -> {
                    boolean same = true;
                    for (int i = 0; i < keys.size(); i++) {
                        same &= areSame(ours.get(i), theirs.get(2 * i + 1));
                    }
                    return same;
                });
    }

    /** The answers to the questions stand at the odd places. */
    private CompletionStage<List<NodeReply>> askTarget(int database, String name, List<byte[]> keys) {
        List<NodeCommand> commands = new ArrayList<>();
        for (byte[] key : keys) {
            commands.add(NodeStep.ASKING);
            commands.add(NodeCommand.ofKey(name, key));
        }
        return gateway.sendAll(target, database, commands);
    }
}
