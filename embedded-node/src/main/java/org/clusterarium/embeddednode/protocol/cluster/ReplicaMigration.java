package org.clusterarium.embeddednode.protocol.cluster;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.jspecify.annotations.Nullable;

/** A spare replica moves to a master that lost all of its own ({@code clusterHandleSlaveMigration}). */
final class ReplicaMigration {
    private static final long ORPHANED_MILLIS = 5000;
    private static final int MIN_REPLICAS_TO_GIVE_ONE = 2;

    private final ClusterState state;
    private final Roles roles;
    /** The change count of nodes.conf when a check last found no orphaned master; -1 before that. */
    private long changesAtLastCheck = -1;

    ReplicaMigration(ClusterState state, Roles roles) {
        this.state = state;
        this.roles = roles;
    }

    /** Moves this replica if it is the one that should move. */
    void step() {
        KnownNode master = state.myself.master;
        if (master == null || !state.config(Directives.CLUSTER_ALLOW_REPLICA_MIGRATION)) {
            return;
        }
        // skip the check until nodes.conf changes: only then are replicas added, removed or marked failed
        if (changesAtLastCheck == state.todo.changes()) {
            return;
        }
        if (!someMasterOrphaned()) {
            changesAtLastCheck = state.todo.changes();
            return;
        }
        int maxReplicas = mostReplicas();
        boolean hasMostReplicas = maxReplicas >= MIN_REPLICAS_TO_GIVE_ONE
                && !master.isFailed()
                && master.workingReplicas() == maxReplicas;
        if (hasMostReplicas
                && state.ok
                && reachableReplicas(master) > state.config(Directives.CLUSTER_MIGRATION_BARRIER)) {
            KnownNode target = findTarget();
            if (target != null
                    && candidate(maxReplicas).equals(state.myself)
                    && state.now() - target.orphanedMillis > ORPHANED_MILLIS) {
                state.log(LogLevel.WARNING, "Migrating to orphaned master " + target.id);
                roles.follow(target);
                state.todo.saveAndUpdateState();
            }
        }
    }

    private int mostReplicas() {
        int maxReplicas = 0;
        for (KnownNode node : state.nodes()) {
            if (node.isMaster() && !node.isFailed()) {
                maxReplicas = Math.max(maxReplicas, node.workingReplicas());
            }
        }
        return maxReplicas;
    }

    private boolean someMasterOrphaned() {
        for (KnownNode node : state.nodes()) {
            if (isOrphaned(node) && node.slotCount() > 0) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOrphaned(KnownNode node) {
        return node.isMaster() && !node.isFailed() && node.has(BusFlags.MIGRATE_TO) && node.workingReplicas() == 0;
    }

    private static int reachableReplicas(KnownNode master) {
        int reachable = 0;
        for (KnownNode replica : master.replicas) {
            reachable += replica.isFailed() || replica.isSuspected() ? 0 : 1;
        }
        return reachable;
    }

    /** The first orphaned master with slots; notes since when each master has been orphaned. */
    private @Nullable KnownNode findTarget() {
        KnownNode target = null;
        for (KnownNode node : state.nodes()) {
            if (!isOrphaned(node)) {
                node.orphanedMillis = 0;
                continue;
            }
            if (node.orphanedMillis == 0) {
                node.orphanedMillis = state.now();
            }
            if (target == null && node.slotCount() > 0) {
                target = node;
            }
        }
        return target;
    }

    /** The replica with the smallest id among those of the masters that have the most replicas. */
    private KnownNode candidate(int maxReplicas) {
        KnownNode candidate = state.myself;
        for (KnownNode node : state.nodes()) {
            if (node.isMaster() && node.workingReplicas() == maxReplicas) {
                for (KnownNode replica : node.replicas) {
                    if (replica.id.compareTo(candidate.id) < 0) {
                        candidate = replica;
                    }
                }
            }
        }
        return candidate;
    }
}
