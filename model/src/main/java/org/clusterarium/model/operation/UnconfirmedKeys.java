package org.clusterarium.model.operation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand.Outcome;

/**
 * The keys of one slot of which a broken MIGRATE may have left copies at the target. If a client deletes such a key at the source, its copy brings it back.
 * A key is confirmed when a later MIGRATE has moved it.
 */
final class UnconfirmedKeys {
    private static final NodeReply NO_KEY = NodeReply.Text.of("NOKEY");

    private final Set<Key> keys = new HashSet<>();

    /** The keys of each MIGRATE whose reply was lost. It counts as complete, unless the source still has one of them. */
    private final List<Set<Key>> unanswered = new ArrayList<>();

    private record Key(int database, ByteBuffer name) {}

    boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Whether one of these keys must travel alone. MIGRATE skips a deleted key silently, unless it is the only one. */
    boolean hasAny(int database, List<byte[]> names) {
        return !keys.isEmpty() && of(database, names).anyMatch(keys::contains);
    }

    /** Notes keys that the source still has. */
    void listed(int database, List<byte[]> names) {
        for (Set<Key> batch : List.copyOf(unanswered)) {
            if (of(database, names).anyMatch(batch::contains)) {
                keys.addAll(batch);
                unanswered.remove(batch);
            }
        }
    }

    /** Notes the reply to a MIGRATE of these keys. */
    void sent(int database, List<byte[]> names, NodeReply reply) {
        Outcome outcome = Outcome.of(reply);
        // A slow target still stores the keys. For BUSYKEY see findings/migrate-reports-busykey-for-its-own-copy.sh
        if (outcome == Outcome.TIMED_OUT || outcome == Outcome.KEY_EXISTS) {
            of(database, names).forEach(keys::add);
        } else if (outcome == Outcome.NO_REPLY) {
            unanswered.add(of(database, names).collect(Collectors.toSet()));
        } else if (outcome == Outcome.OK && !keys.isEmpty() && !reply.equals(NO_KEY)) {
            of(database, names).forEach(keys::remove);
        }
    }

    /** Forgets the copies, because the target has died with them. */
    void clear() {
        keys.clear();
    }

    private static Stream<Key> of(int database, List<byte[]> names) {
        return names.stream().map(name -> new Key(database, ByteBuffer.wrap(name)));
    }
}
