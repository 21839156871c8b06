package org.clusterarium.app.engine.migration;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.migration.Notice.Kind;

/** A switch that the user has asked for. Only the thread of the migration changes it. */
final class SwitchRequest {
    final String redirect;
    final Set<Kind> accepted;
    final CompletableFuture<Void> done = new CompletableFuture<>();
    /** Counts the transient failures, and in scan mode also the requested comparisons. */
    int tries;

    int targetChanges;
    int serverRisks;
    boolean hasSearchedSilentChanges;
    long notBeforeMillis = Pace.millis();

    SwitchRequest(String redirect, Set<Kind> accepted) {
        this.redirect = redirect;
        this.accepted = Set.copyOf(accepted);
    }

    boolean areWritesStopped() {
        return accepted.contains(Kind.WRITES_NOT_STOPPED);
    }
}
