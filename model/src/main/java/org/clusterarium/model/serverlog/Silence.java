package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelNews;

/**
 * When a server did not answer, as far as logs tell it.
 *
 * @param isOver whether it answers again from then on; otherwise it does not answer any more
 */
record Silence(long micros, NodeId node, boolean isOver) {
    /**
     * All of them. Who is killed writes nothing: then the loss of the connections to its replicas or its master tells the time, if it did not come back before it was held for
     * failed or started again.
     *
     * @param said by all servers, in order of time
     */
    static List<Silence> of(List<Statement> said, Directory directory) {
        return new Finder(directory).find(said);
    }

    /** A remark and who made it, by the common clock. */
    record Statement(NodeId by, Remark remark) {
        static final Comparator<Statement> IN_TIME =
                Comparator.comparingLong(one -> one.remark().micros());

        long micros() {
            return remark.micros();
        }
    }

    /** Goes through what was said. */
    private static final class Finder {
        private final Directory directory;
        private final Map<NodeId, NodeId> masters = new HashMap<>();
        private final Map<NodeId, Long> lost = new HashMap<>();
        private final Map<NodeId, Boolean> silent = new HashMap<>();
        private final List<Silence> found = new ArrayList<>();

        Finder(Directory directory) {
            this.directory = directory;
        }

        List<Silence> find(List<Statement> said) {
            for (Statement one : said) {
                Remark remark = one.remark();
                switch (remark.kind()) {
                    case CONNECTS, RECONNECTS ->
                        directory.at(remark.subject()).ifPresent(master -> masters.put(one.by(), master));
                    case MASTER_LOST, REFUSED -> {
                        NodeId master = masters.get(one.by());
                        if (master != null) {
                            lost.putIfAbsent(master, remark.micros());
                        }
                    }
                    case REPLICA_LOST ->
                        directory.at(remark.subject()).ifPresent(node -> lost.putIfAbsent(node, remark.micros()));
                    case SYNCED_FULLY, SYNCED_PARTIALLY -> {
                        lost.remove(masters.getOrDefault(one.by(), one.by()));
                        lost.remove(one.by());
                    }
                    case AGREED, TOLD -> fell(new NodeId(remark.subject()), Long.MAX_VALUE);
                    case EVENT -> suspected(remark).ifPresent(node -> fell(node, Long.MAX_VALUE));
                    case ENDED, CRASHED -> {
                        lost.put(one.by(), Math.min(remark.micros(), lost.getOrDefault(one.by(), Long.MAX_VALUE)));
                        fell(one.by(), remark.micros());
                    }
                    case STARTING -> fell(one.by(), remark.micros());
                    case READY -> rose(one);
                    default -> {}
                }
            }
            found.sort(Comparator.comparingLong(Silence::micros));
            return found;
        }

        /** The server that a Sentinel has given up. */
        private Optional<NodeId> suspected(Remark event) {
            return Optional.of(event)
                    .filter(said -> said.subject().equals("+sdown"))
                    .map(said -> SentinelNews.of(said.subject(), said.other()))
                    .filter(news -> !news.type().equals("sentinel"))
                    .flatMap(SentinelNews::subject)
                    .flatMap(address -> directory.at(address.hostAndPort()));
        }

        private void fell(NodeId node, long latest) {
            Long since = lost.remove(node);
            if (since != null && since <= latest && !Boolean.TRUE.equals(silent.put(node, true))) {
                found.add(new Silence(since, node, false));
            }
        }

        private void rose(Statement one) {
            lost.remove(one.by());
            if (Boolean.TRUE.equals(silent.put(one.by(), false))) {
                found.add(new Silence(one.micros(), one.by(), true));
            }
        }
    }
}
