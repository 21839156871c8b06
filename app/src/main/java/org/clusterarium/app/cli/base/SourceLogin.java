package org.clusterarium.app.cli.base;

import java.nio.file.Path;
import java.util.Optional;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The login at the server that an import or a migration takes its keys from. */
public final class SourceLogin {
    @Option(
            names = {"--from-user", "--cluster-from-user"},
            paramLabel = "NAME",
            defaultValue = "",
            description = "User name on the other server.")
    private String user = "";

    @Option(
            names = {"--from-askpass", "--cluster-from-askpass"},
            description = "Ask for the password of the other server. Or set CLUSTERARIUM_FROM_AUTH.")
    private boolean ask;

    @Option(
            names = "--from-pass-file",
            paramLabel = "FILE",
            description = "File with the password of the other server.")
    private Optional<Path> passwordFile = Optional.empty();

    @Option(names = "--cluster-from-pass", hidden = true, arity = "0..1", fallbackValue = "")
    private @Nullable String refused;

    /**
     * Returns the source server with this login.
     *
     * @param address empty if the address comes from the plan
     * @param userOfAddress the user of the server's {@code redis://} address, which {@code --from-user} overrides; empty if it has none
     * @throws CommandLine.ParameterException if a password is an argument
     */
    public ConnectionRequest.OtherServer at(Optional<NodeAddress> address, String userOfAddress, BaseCommand command) {
        if (refused != null) {
            throw command.usageError(ServerCommand.NO_PASSWORDS);
        }
        return new ConnectionRequest.OtherServer(address, user.isEmpty() ? userOfAddress : user, passwordFile, ask);
    }

    /** Returns this login for a server that a plan or another argument names. Throws as {@link #at} does. */
    public ConnectionRequest.OtherServer withoutAddress(BaseCommand command) {
        return at(Optional.empty(), "", command);
    }
}
