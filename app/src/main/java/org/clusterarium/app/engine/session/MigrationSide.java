package org.clusterarium.app.engine.session;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.migration.Side;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.migration.Migrations;
import org.clusterarium.model.migration.UnusableSideException;
import org.clusterarium.model.topology.NodeAddress;

/** One side of a migration, for the command and for the window. It stays connected until it is closed. */
public final class MigrationSide implements AutoCloseable {
    private final ServerGateway gateway;
    private final Side side;

    private MigrationSide(ServerGateway gateway, Side side) {
        this.gateway = gateway;
        this.side = side;
    }

    /**
     * Connects for the window. Blocks.
     *
     * @throws UnusableSideException with the masters of the Sentinels, if it is not clear which one is meant
     */
    public static MigrationSide connect(Environment environment, Migrations.End end) throws IOException {
        Connection connection = open(environment, warning -> {}, ConnectionRequest.unsaved(end.connection()), end);
        try {
            return new MigrationSide(connection.gateway(), of(connection, end));
        } catch (RuntimeException e) {
            connection.gateway().close();
            throw e;
        }
    }

    public static Connection open(
            Environment environment, Consumer<String> warnings, ConnectionRequest request, Migrations.End end)
            throws IOException {
        return new ConnectionFactory(environment, warnings, request)
                .open(new ConnectionFactory.Options(
                        ConnectionMode.OPERATE, GatewayLimits.REMOTE, end.confirmation(), true));
    }

    /** @throws UnusableSideException as {@link #connect} */
    public static Side of(Connection connection, Migrations.End end) {
        connection.requireOneCluster();
        ConnectionSettings settings = end.connection();
        Optional<String> master = master(connection, settings, end);
        if (master.isEmpty() && !connection.sentinels().isEmpty()) {
            throw new UnusableSideException(
                    settings.name(), "", List.of(), connection.sentinels().masterNames());
        }
        Supplier<Optional<NodeAddress>> named =
                () -> master.flatMap(name -> connection.watching().again().leading(name))
                        .filter(opinion -> opinion.sentinel().answers())
                        .map(opinion -> connection
                                .gateway()
                                .routes()
                                .reachable(opinion.master().instance().address()));
        List<NodeAddress> servers = connection.addresses();
        return new Side(settings.name(), settings.ssh().host(), connection.gateway(), settings.seeds(), servers, named);
    }

    private static Optional<String> master(Connection connection, ConnectionSettings settings, Migrations.End end) {
        List<String> names = connection.sentinels().masterNames();
        if (!end.master().isEmpty()) {
            return Optional.of(end.master()).filter(names::contains);
        }
        return settings.seeds().stream()
                .flatMap(seed -> connection
                        .sentinels()
                        .nameOf(connection.gateway().routes().announced(seed))
                        .stream())
                .findFirst()
                .or(() -> names.stream().filter(any -> names.size() == 1).findFirst());
    }

    public Side side() {
        return side;
    }

    @Override
    public void close() {
        gateway.close();
    }
}
