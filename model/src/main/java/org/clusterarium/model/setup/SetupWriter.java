package org.clusterarium.model.setup;

import java.util.concurrent.CompletionStage;

/** Saves the files of new servers. */
public interface SetupWriter {
    /** Writes them into a new folder on this computer, and returns their password. Never blocks. */
    CompletionStage<String> write(Setup setup, String folder);
}
