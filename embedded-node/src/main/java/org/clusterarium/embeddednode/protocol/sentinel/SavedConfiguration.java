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
 * The configuration file, which is also a Sentinel's memory. It is written whenever something in it has changed, before any Sentinel is told of the change:
 * a Sentinel that votes, crashes and starts again still knows that it has voted, and does not vote again in the same epoch.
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

    /** Something that the file tells is different now. */
    void changed() {
        changed = true;
    }

    /** Answers a command when the file is written: OK, or that it could not be. */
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
