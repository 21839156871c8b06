package org.clusterarium.simulator.survival;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.clusterarium.model.parse.InfoReply;

/**
 * Decides from replication ids and offsets whether a write still exists. This works for every command, without reading the data. A promoted replica starts a new id
 * and reports up to which offset it shares the old one. Not safe for several threads.
 */
public final class Lineage {
    private final Set<Fork> forks = new HashSet<>();
    /** The replication id of each server that was a master when it was last observed. */
    private final Map<String, String> ofMasters = new HashMap<>();

    /**
     * A place in a replication stream.
     *
     * @param offset in bytes
     */
    public record Position(String replicationId, long offset) {}

    /** A change of replication id: the child shares the parent's data before this offset. */
    private record Fork(String parent, String child, long offset) {}

    /** Records a reply to {@code INFO replication}, and returns the server's position. */
    public Position observe(String server, InfoReply info) {
        String id = info.text("master_replid").orElse("").intern();
        long shared = info.number("second_repl_offset").orElse(-1);
        boolean isMaster = info.text("role").orElse("").equals("master");
        String before = isMaster ? ofMasters.put(server, id) : ofMasters.remove(server);
        if (shared >= 0) {
            forks.add(new Fork(info.text("master_replid2").orElse(""), id, shared));
        } else if (isMaster && before != null && !before.equals(id)) {
            // a master keeps its data but takes a new id when it restarts, and when its first replica connects
            forks.add(new Fork(before, id, Long.MAX_VALUE));
        }
        return new Position(id, info.number("master_repl_offset").orElse(0));
    }

    /** The server starts again without its data. */
    public void emptied(String server) {
        ofMasters.remove(server);
    }

    /** Whether a server that was a master when it was last observed has everything up to this position. */
    public boolean survives(Position write) {
        return ofMasters.containsValue(write.replicationId())
                || forks.stream()
                        .filter(fork -> fork.parent().equals(write.replicationId()) && write.offset() < fork.offset())
                        .anyMatch(fork -> survives(new Position(fork.child(), write.offset())));
    }
}
