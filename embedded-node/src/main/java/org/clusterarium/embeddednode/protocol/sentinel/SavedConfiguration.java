package org.clusterarium.embeddednode.protocol.sentinel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ServerEnvironment;
import org.jspecify.annotations.Nullable;

/**
 * Saves a Sentinel's state to its configuration file after every change, before other Sentinels learn of the change.
 * So a Sentinel that votes, crashes and restarts does not vote again in the same epoch.
 */
final class SavedConfiguration {
    private final ServerEnvironment server;
    private final ConfigStore config;
    private final ConfigurationLines lines;
    /** The clients that wait for each file that is being written. */
    private final Deque<List<Client>> underWay = new ArrayDeque<>();

    private List<Client> waiting = new ArrayList<>();
    private boolean changed;

    SavedConfiguration(ServerEnvironment server, ConfigStore config, ConfigurationLines lines) {
        this.server = server;
        this.config = config;
        this.lines = lines;
    }

    /** Marks the configuration as changed, so that the next flush writes it. */
    void changed() {
        changed = true;
    }

    /** Requests a save and blocks the client until it is done; the client then gets OK or an error. */
    void saveFor(CommandCall call) {
        changed = true;
        waiting.add(call.client());
        server.clients().block(call.client());
    }

    /** Writes the file if anything has changed. Called before anything leaves the Sentinel. */
    void flush() {
        if (!changed) {
            return;
        }
        changed = false;
        underWay.add(waiting);
        waiting = new ArrayList<>();
        String text = config.rewritten("", server.access().configurationLines(), lines.all());
        if (text == null) {
            throw new IllegalStateException("a Sentinel cannot do without a configuration file");
        }
        server.emit(new Effect.RewriteConfigFile(text));
    }

    /** @param failure why the file could not be written, null when it is */
    void answered(@Nullable String failure) {
        if (failure == null) {
            server.log(LogLevel.NOTICE, "Sentinel new configuration saved on disk");
        } else {
            server.log(
                    LogLevel.WARNING,
                    "WARNING: Sentinel was not able to save the new configuration on disk!!!: " + failure);
        }
        for (Client client : underWay.remove()) {
            if (failure == null) {
                client.reply().ok();
            } else {
                client.reply().error("ERR Failed to save config file. Check server logs.");
            }
            server.clients().unblock(client);
        }
    }
}
