package org.clusterarium.app.engine.session;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Which servers a command is for.
 *
 * @param saved name of a saved connection; the settings then only say what differs from it
 * @param settings from the options
 * @param seeds given on the command line, maybe none
 * @param passwordFile first line is the password
 * @param ask whether to ask for the password at the terminal
 * @param other server outside the deployment that the command also uses
 * @param sentinels separate login for Sentinels; the password is the first line of its file
 */
public record ConnectionRequest(
        Optional<String> saved,
        ConnectionSettings settings,
        List<NodeAddress> seeds,
        Optional<Path> passwordFile,
        boolean ask,
        Optional<OtherServer> other,
        SentinelLogin sentinels) {
    /** @param user empty for the default user */
    public record SentinelLogin(String user, Optional<Path> passwordFile) {}

    /** A saved connection as it is. */
    public static ConnectionRequest of(ConnectionSettings saved) {
        return new ConnectionRequest(
                Optional.of(saved.name()),
                ConnectionSettings.to(saved.name(), List.of()),
                List.of(),
                Optional.empty(),
                false,
                Optional.empty(),
                new SentinelLogin("", Optional.empty()));
    }

    /** Creates a request for settings that belong to no saved connection. */
    static ConnectionRequest unsaved(ConnectionSettings settings) {
        return new ConnectionRequest(
                Optional.empty(),
                settings,
                List.of(),
                Optional.empty(),
                false,
                Optional.empty(),
                new SentinelLogin("", Optional.empty()));
    }

    public ConnectionRequest named(String name) {
        return with(settings.withName(name));
    }

    public ConnectionRequest with(ConnectionSettings changed) {
        return new ConnectionRequest(saved, changed, seeds, passwordFile, ask, other, sentinels);
    }

    /** Returns a copy with another login. */
    public ConnectionRequest as(String user, Optional<Path> file, boolean asks) {
        ConnectionSettings changed = new ConnectionSettings(
                        settings.name(),
                        settings.label(),
                        settings.seeds(),
                        user,
                        settings.tls(),
                        settings.ssh(),
                        settings.addressMap(),
                        settings.lastKnown())
                .with(settings.domains())
                .through(settings.kubernetes());
        return new ConnectionRequest(saved, changed, seeds, file, asks, other, sentinels);
    }

    public ConnectionRequest withPasswordCommand(String command) {
        return new ConnectionRequest(
                saved,
                settings.with(settings.login().withCommand(command)),
                seeds,
                passwordFile,
                ask,
                other,
                sentinels);
    }

    public ConnectionRequest with(OtherServer server) {
        return new ConnectionRequest(saved, settings, seeds, passwordFile, ask, Optional.of(server), sentinels);
    }

    /**
     * A server outside the deployment, with a login of its own.
     *
     * @param address empty if only the plan names the server
     * @param user of its ACL, empty for none
     * @param passwordFile first line is its password
     * @param ask whether to ask for the password at the terminal
     */
    public record OtherServer(Optional<NodeAddress> address, String user, Optional<Path> passwordFile, boolean ask) {}
}
