package org.clusterarium.app.engine.session;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.migration.Side;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.migration.Migrations;
import org.clusterarium.model.migration.UnusableSideException;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.ReplicaReport;

/** The connection to the source or target of a migration, for the command line and the window. It stays connected until it is closed. */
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
    public static MigrationSide connect(Sessions sessions, Migrations.End end) throws IOException {
        Session session = open(sessions, ConnectionRequest.unsaved(end.connection()), end);
        try {
            return new MigrationSide(session.gateway(), of(session, end));
        } catch (RuntimeException e) {
            session.close();
            throw e;
        }
    }

    public static Session open(Sessions sessions, ConnectionRequest request, Migrations.End end) throws IOException {
        return sessions.open(
                request, new Sessions.Options(ConnectionMode.OPERATE, GatewayLimits.REMOTE, end.confirmation(), true));
    }

    /** @throws UnusableSideException as {@link #connect} */
    public static Side of(Session session, Migrations.End end) {
        session.requireOneCluster();
        ConnectionSettings settings = end.connection();
        Optional<String> master = masterName(session, settings, end);
        if (master.isEmpty() && !session.sentinels().isEmpty()) {
            throw new UnusableSideException(
                    settings.name(), "", List.of(), session.sentinels().masterNames());
        }
        Supplier<Optional<Side.SentinelView>> sentinels =
                () -> master.flatMap(name -> session.watching().refresh().leading(name))
                        .filter(opinion -> opinion.sentinel().answers())
                        .map(opinion -> viewOf(opinion.master(), session.gateway()));
        List<NodeAddress> servers = session.addresses();
        return new Side(
                settings.name(), settings.ssh().host(), session.gateway(), settings.seeds(), servers, sentinels);
    }

    private static Side.SentinelView viewOf(MasterReport master, ServerGateway gateway) {
        Map<Boolean, List<NodeAddress>> byLoss = master.replicas().stream()
                .map(ReplicaReport::instance)
                .collect(Collectors.partitioningBy(
                        InstanceReport::isLost,
                        Collectors.mapping(
                                replica -> gateway.routes().reachable(replica.address()), Collectors.toList())));
        return new Side.SentinelView(
                gateway.routes().reachable(master.instance().address()),
                byLoss.getOrDefault(false, List.of()),
                byLoss.getOrDefault(true, List.of()));
    }

    /** Returns the requested master if the Sentinels know it. If none was requested, returns the master of a seed, or else the only one. */
    private static Optional<String> masterName(Session session, ConnectionSettings settings, Migrations.End end) {
        List<String> names = session.sentinels().masterNames();
        if (!end.master().isEmpty()) {
            return Optional.of(end.master()).filter(names::contains);
        }
        return settings.seeds().stream()
                .flatMap(seed ->
                        session.sentinels().nameOf(session.gateway().routes().announced(seed)).stream())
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
