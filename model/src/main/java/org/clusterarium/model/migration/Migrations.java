package org.clusterarium.model.migration;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ConnectionSettings;

/** Port to migrations between saved connections. No method blocks, and any thread may call them. */
public interface Migrations {
    /** The saved connections. */
    List<ConnectionSettings> connections();

    /** The migrations that were begun on this computer and not finished. */
    CompletionStage<List<MigrationRecord>> unfinished();

    /** Connects to both sides until the result is closed. Everything except a preview needs both connections open and in mode OPERATE. */
    Sides open(End source, End target);

    /**
     * One side, as the user has chosen it.
     *
     * @param master its name at the Sentinels; empty if they watch only one
     * @param confirmation typed name of the connection, empty for none
     */
    record End(ConnectionSettings connection, String master, String confirmation) {}

    /** @param earlier empty if the migration has not begun */
    record Outlook(MigrationPreview preview, Optional<MigrationRecord> earlier) {}

    /** Two deployments. Each result can fail with a {@link MigrationException} or an {@link UnusableSideException}. */
    interface Sides {
        /** Queries both sides again and returns a fresh preview, even while the migration runs. Changes nothing. */
        CompletionStage<Outlook> inspect();

        /**
         * Starts or resumes the migration. Fails if there is a risk now that the user has not accepted.
         *
         * @param keysPerSecond 0 for no limit
         */
        CompletionStage<Migration> start(Set<Notice.Kind> accepted, long keysPerSecond);

        /**
         * Stops the migration, and deletes its keys and files.
         *
         * @param reopens whether the deployment that applications have left becomes writable again
         * @return what the user should know
         */
        CompletionStage<List<Notice>> finish(boolean reopens);

        /** Stops the migration so that it can be resumed, and ends the connections. */
        void close();
    }
}
