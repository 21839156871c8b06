package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;

/**
 * The start or end of a period in which a server did not reply, as inferred from logs.
 *
 * @param isOver true if the server replies again from this time on, false if it stops replying
 */
record Silence(long micros, NodeId node, boolean isOver) {
    /**
     * Finds all silences. A killed server logs nothing, so its lost replication links give the time. They count only if it was marked as failed or restarted before
     * it reconnected.
     *
     * @param statements the statements of all servers, in order of time
     */
    static List<Silence> of(List<Statement> statements, Directory directory) {
        return new Finder(directory).find(statements);
    }

    /** A log remark with the node that wrote it. Its time is corrected for clock offsets. */
    record Statement(NodeId by, Remark remark) {
        private static final List<RemarkKind> BEFORE_PROMOTION = List.of(
                RemarkKind.SUSPECTS,
                RemarkKind.AGREED,
                RemarkKind.TOLD,
                RemarkKind.DELAYED,
                RemarkKind.ELECTION,
                RemarkKind.VOTED);

        /** An election takes less than the millisecond that logs show, so its steps of one millisecond get their natural order. */
        static final Comparator<Statement> BY_TIME =
                Comparator.comparingLong(Statement::micros).thenComparingInt(Statement::stepOfElection);

        private int stepOfElection() {
            int step = BEFORE_PROMOTION.indexOf(remark.kind());
            return step < 0 ? BEFORE_PROMOTION.size() : step;
        }

        long micros() {
            return remark.micros();
        }
    }

    /** Scans the statements for the times at which servers went down and came back. */
    private static final class Finder {
        private static final Set<RemarkKind> SIGNS_OF_LIFE = EnumSet.of(
                RemarkKind.CLUSTER_STATE,
                RemarkKind.AGREED,
                RemarkKind.TOLD,
                RemarkKind.CLEARED,
                RemarkKind.VOTED,
                RemarkKind.ASKED,
                RemarkKind.FOLLOWS);

        private final Directory directory;
        private final Map<NodeId, NodeId> masterByReplica = new HashMap<>();
        /** When each server was first missed. {@link #markDown} turns this time into a silence; a successful sync discards it. */
        private final Map<NodeId, Long> linkLostMicros = new HashMap<>();

        private final Map<NodeId, Boolean> silent = new HashMap<>();
        private final Map<NodeId, Long> lastSeenMicros = new HashMap<>();
        private final List<Silence> found = new ArrayList<>();

        Finder(Directory directory) {
            this.directory = directory;
        }

        List<Silence> find(List<Statement> statements) {
            for (Statement statement : statements) {
                lastSeenMicros.put(statement.by(), statement.micros());
                if (statement.remark().kind() == RemarkKind.CLEARED) {
                    lastSeenMicros.put(new NodeId(statement.remark().subject()), statement.micros());
                }
            }
            for (Statement statement : statements) {
                Remark remark = statement.remark();
                if (SIGNS_OF_LIFE.contains(remark.kind())) {
                    // a server that only hung logs no start, and a link also ends when a replica changes its master
                    markUp(statement);
                }
                switch (remark.kind()) {
                    case CONNECTS ->
                        directory.at(remark.subject()).ifPresent(master -> masterByReplica.put(statement.by(), master));
                    case MASTER_LOST, REFUSED -> {
                        NodeId master = masterByReplica.get(statement.by());
                        if (master != null) {
                            linkLostMicros.putIfAbsent(master, remark.micros());
                        }
                    }
                    case REPLICA_LOST ->
                        directory
                                .at(remark.subject())
                                .ifPresent(node -> linkLostMicros.putIfAbsent(node, remark.micros()));
                    case SYNCED_FULLY, SYNCED_PARTIALLY -> {
                        linkLostMicros.remove(masterByReplica.getOrDefault(statement.by(), statement.by()));
                        linkLostMicros.remove(statement.by());
                    }
                    case AGREED, TOLD -> markFailed(new NodeId(remark.subject()), remark.micros());
                    case EVENT -> suspected(remark).ifPresent(node -> markDown(node, Long.MAX_VALUE));
                    case ENDED, CRASHED -> {
                        linkLostMicros.put(
                                statement.by(),
                                Math.min(remark.micros(), linkLostMicros.getOrDefault(statement.by(), Long.MAX_VALUE)));
                        markDown(statement.by(), remark.micros());
                    }
                    case STARTING -> markDown(statement.by(), remark.micros());
                    case READY -> markUp(statement);
                    default -> {}
                }
            }
            found.sort(Comparator.comparingLong(Silence::micros));
            return found;
        }

        /** The server that a Sentinel's {@code +sdown} event is about; empty for other events, or if it is a Sentinel. */
        private Optional<NodeId> suspected(Remark event) {
            return Optional.of(event)
                    .filter(statements -> statements.subject().equals("+sdown"))
                    .map(Remark::event)
                    .filter(news -> !news.type().equals("sentinel"))
                    .flatMap(ParsedSentinelEvent::subject)
                    .flatMap(address -> directory.at(address.hostAndPort()));
        }

        /** No server logs a lost link if a master dies together with its replicas. The end of its own log then shows that it stays away. */
        private void markFailed(NodeId node, long micros) {
            if (lastSeenMicros.getOrDefault(node, Long.MAX_VALUE) < micros) {
                linkLostMicros.putIfAbsent(node, micros);
            }
            markDown(node, Long.MAX_VALUE);
        }

        /** Starts a silence at the time when the node was first missed. Adds none if that was after {@code latest}, or if the node is already silent. */
        private void markDown(NodeId node, long latest) {
            Long since = linkLostMicros.remove(node);
            if (since == null || since > latest) {
                return;
            }
            boolean wasSilent = Boolean.TRUE.equals(silent.put(node, true));
            if (!wasSilent) {
                found.add(new Silence(since, node, false));
            }
        }

        private void markUp(Statement statement) {
            linkLostMicros.remove(statement.by());
            boolean wasSilent = Boolean.TRUE.equals(silent.put(statement.by(), false));
            if (wasSilent) {
                found.add(new Silence(statement.micros(), statement.by(), true));
            }
        }
    }
}
