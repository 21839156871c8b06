package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.operation.MigrateCommand.BigKeys;
import org.clusterarium.model.operation.MigrateCommand.Outcome;

/** The keys of one reply to GETKEYSINSLOT on their way to the target. They go in many MIGRATE commands at once, so that none waits for a round trip. */
final class KeyTransfer {
    /** The outcome that asks most of the move decides how it goes on. */
    private static final List<Outcome> BY_WEIGHT = List.of(
            Outcome.OK,
            Outcome.POSTPONED,
            Outcome.NOT_SENT,
            Outcome.TRY_AGAIN,
            Outcome.NO_REPLY,
            Outcome.TIMED_OUT,
            Outcome.KEY_EXISTS,
            Outcome.REFUSED);

    private final int database;
    private final List<byte[]> keys;
    private final UnconfirmedKeys unconfirmed;
    private int unansweredKeys;
    private int movedKeys;
    private NodeReply decisive = NodeReply.Text.OK;

    /** @param unconfirmed of the whole slot; the replies change it */
    KeyTransfer(int database, List<byte[]> keys, UnconfirmedKeys unconfirmed) {
        this.database = database;
        this.keys = keys;
        this.unconfirmed = unconfirmed;
        unansweredKeys = keys.size();
    }

    /** Cuts the keys into those of each MIGRATE. */
    List<List<byte[]>> batches(BatchSize size, BigKeys bigKeys) {
        BatchSize batchSize = size.forList(keys.size());
        List<List<byte[]>> batches = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += batches.getLast().size()) {
            List<byte[]> left = keys.subList(from, keys.size());
            List<byte[]> batch = left.subList(0, bigKeys.together(left, batchSize.share(left.size())));
            batches.add(unconfirmed.hasAny(database, batch) ? batch.subList(0, 1) : batch);
        }
        return batches;
    }

    /** Takes the reply to one batch. Replies may come in any order. */
    void answered(List<byte[]> batch, NodeReply reply) {
        unansweredKeys -= batch.size();
        unconfirmed.sent(database, batch, reply);
        movedKeys += reply.isOk() ? batch.size() : 0;
        if (BY_WEIGHT.indexOf(Outcome.of(reply)) > BY_WEIGHT.indexOf(Outcome.of(decisive))) {
            decisive = reply;
        }
    }

    boolean isAnswered() {
        return unansweredKeys == 0;
    }

    int movedKeys() {
        return movedKeys;
    }

    /** The one reply that stands for all batches. */
    NodeReply decisiveReply() {
        return decisive;
    }
}
