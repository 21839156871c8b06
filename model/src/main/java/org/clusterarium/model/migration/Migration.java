package org.clusterarium.model.migration;

import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Port to a running migration. No method blocks, and any thread may call them. */
public interface Migration {
    MigrationStatus status();

    /** Stops or continues writing to the target. Meanwhile the writes of the source are collected on the disk. */
    void pause(boolean isPaused);

    /** @param keysPerSecond for copying and comparing; 0 for no limit */
    void limit(long keysPerSecond);

    /** Compares all keys once more. */
    void compare();

    /**
     * Switches as soon as everything is copied and compared. Afterwards the old deployment follows the new one.
     *
     * @param redirect a shell command that sends the applications to the other side; empty for none
     * @param accepted those of {@link MigrationPreview#switchRisks} that the user has accepted
     * @return fails with a {@link MigrationException} if the switch or the command fails
     */
    CompletionStage<Void> switchOver(String redirect, Set<Notice.Kind> accepted);

    /** Stops the migration; it can be resumed later. */
    void stop();

    /** Completes when it has stopped; fails with a {@link MigrationException} if it cannot go on. */
    CompletionStage<Void> ended();
}
