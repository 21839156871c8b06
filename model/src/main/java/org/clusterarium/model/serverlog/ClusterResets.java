package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.List;

/** Finds where a node was removed from its cluster with CLUSTER RESET. It then calls the cluster down and is often stopped, but no client uses it any more. */
final class ClusterResets {
    private ClusterResets() {}

    /**
     * Returns the lines of one run, without those that the node wrote from a reset until it was in a cluster again. The first of them stays, as a {@link
     * RemarkKind#LEFT}.
     */
    static List<Remark> withoutTimeOutside(List<Remark> remarks) {
        List<Remark> kept = new ArrayList<>();
        boolean isOutside = false;
        for (int i = 0; i < remarks.size(); i++) {
            Remark remark = remarks.get(i);
            if (remark.kind() == RemarkKind.CLUSTER_STATE) {
                boolean wasOutside = isOutside;
                isOutside = remark.subject().equals("fail") && (wasOutside || followsReset(remarks, i));
                if (isOutside && !wasOutside) {
                    kept.add(departure(remark));
                }
            }
            if (!isOutside || !isSignOfFailure(remark)) {
                kept.add(remark);
            }
        }
        return kept;
    }

    /** Drops the signs of failure that a server has logged from this line on, up to its next start. */
    static void dropFrom(LogQuote down, LoggedServer server) {
        for (LoggedServer.Run run : server.runs) {
            int first = run.remarks.stream().map(Remark::quote).toList().indexOf(down);
            if (first >= 0) {
                run.remarks.set(first, departure(run.remarks.get(first)));
                run.remarks.subList(first, run.remarks.size()).removeIf(ClusterResets::isSignOfFailure);
            }
        }
    }

    private static Remark departure(Remark down) {
        return new Remark(down.role(), down.micros(), RemarkKind.LEFT, "", "", 0, down.quote());
    }

    private static boolean isSignOfFailure(Remark remark) {
        return switch (remark.kind()) {
            case CLUSTER_STATE, IN_MINORITY, SIGNALLED, SHUTTING_DOWN, FINAL_SAVE, ENDED -> true;
            default -> false;
        };
    }

    /** Whether the node logged a reset, became a master without an election, or got SHUTDOWN at once although no node had failed. */
    private static boolean followsReset(List<Remark> remarks, int down) {
        long micros = remarks.get(down).micros();
        List<Remark> before = remarks.subList(0, down).reversed().stream()
                .takeWhile(one -> micros - one.micros() < Entries.SECOND)
                .toList();
        List<Remark> after = remarks.subList(down, remarks.size()).stream()
                .takeWhile(one -> one.micros() - micros < Entries.SECOND / 2)
                .toList();
        boolean hasLeftMaster =
                before.stream().anyMatch(one -> one.kind() == RemarkKind.MASTER_LOST && one.role() == 'M');
        boolean isShutDown = hasAny(after, RemarkKind.SHUTTING_DOWN) && !hasAny(after, RemarkKind.SIGNALLED);
        return hasAny(before, RemarkKind.RESET)
                || (hasLeftMaster || isShutDown)
                        && !hasAny(before, RemarkKind.WON, RemarkKind.TAKEOVER, RemarkKind.AGREED, RemarkKind.TOLD);
    }

    private static boolean hasAny(List<Remark> remarks, RemarkKind... kinds) {
        return remarks.stream().anyMatch(one -> List.of(kinds).contains(one.kind()));
    }
}
