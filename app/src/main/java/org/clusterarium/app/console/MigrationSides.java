package org.clusterarium.app.console;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;
import org.clusterarium.app.migration.Side;
import org.clusterarium.app.servers.ExchangeListener;
import org.clusterarium.app.servers.GatewayOptions;
import org.clusterarium.app.servers.GatewayOptions.GatewayLimits;
import org.clusterarium.app.servers.NodeSecret.SecretSupplier;
import org.clusterarium.app.servers.ServerGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.migration.Migrations;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.NodeAddress;

/** Connects to the two sides of a migration, and keeps the connections open while the work is done. */
final class MigrationSides {
    private final RemoteAccess access;
    private final MigrateRequest request;
    private final Jobs.Console console;

    MigrationSides(RemoteAccess access, MigrateRequest request, Jobs.Console console) {
        this.access = access;
        this.request = request;
        this.console = console;
    }

    /** Returns the exit code of the work, or 1 if a side cannot be reached. */
    int with(ToIntBiFunction<Side, Side> work) {
        ConnectionRequest target = connection(request.target());
        ConnectionRequest given = connection(request.source());
        OtherServer own = request.sourceLogin();
        boolean hasOwnLogin =
                !own.user().isEmpty() || own.passwordFile().isPresent() || own.ask() || access.hasOtherPassword();
        boolean sharesLogin = !hasOwnLogin && given.saved().isEmpty() && needsLogin(given);
        ConnectionRequest source = sharesLogin || !hasOwnLogin && given.saved().isPresent()
                ? given
                : given.as(own.user(), own.passwordFile(), own.ask());
        return side(
                sharesLogin ? access : access.forSource(),
                source,
                request.source(),
                from -> side(access, target, request.target(), to -> work.applyAsInt(from, to)));
    }

    /** The same with only the side that is named first. */
    int withOne(ToIntFunction<Side> work) {
        return side(access, connection(request.source()), request.source(), work);
    }

    private ConnectionRequest connection(MigrateRequest.End end) {
        return access.saved().stream()
                .filter(saved -> saved.name().equals(end.word()))
                .findFirst()
                .map(ConnectionRequest::of)
                .orElseGet(end.addresses());
    }

    /** A server without a password refuses AUTH, and must not get the password of the target. */
    private boolean needsLogin(ConnectionRequest source) {
        ConnectionSettings settings = source.settings();
        GatewayOptions options = new GatewayOptions(
                ConnectionMode.OBSERVE,
                SecretSupplier.NONE,
                GatewayLimits.REMOTE,
                settings.tls(),
                settings.addressMap(),
                access.tunnel(settings),
                ExchangeListener.NONE);
        try (ServerGateway gateway = ServerGateway.brief(options)) {
            return !settings.user().isEmpty()
                    || settings.seeds().stream()
                            .noneMatch(seed -> gateway.watcher()
                                    .ask(seed, NodeCommand.of("DBSIZE"))
                                    .isOk());
        }
    }

    private int side(RemoteAccess way, ConnectionRequest connection, MigrateRequest.End end, ToIntFunction<Side> work) {
        return side(
                new ClusterJob(way, console),
                connection,
                new Migrations.End(way.settings(connection), end.master(), end.confirmation()),
                masters -> console.failed("The Sentinels of " + end.word() + " watch " + String.join(", ", masters)
                        + ". Name one of these with --source-master or --target-master."),
                work);
    }

    /** @param unnamed gets the masters of the Sentinels, if it is not clear which one is meant */
    static int side(
            ClusterJob job,
            ConnectionRequest connection,
            Migrations.End end,
            ToIntFunction<List<String>> unnamed,
            ToIntFunction<Side> work) {
        ClusterJob.ConnectOptions connectOptions =
                new ClusterJob.ConnectOptions(ConnectionMode.OPERATE, GatewayLimits.REMOTE, end.confirmation(), true);
        return job.look(connection, connectOptions, look -> {
            look.requireOneCluster();
            ConnectionSettings settings = end.connection();
            Optional<String> master = master(look, settings, end);
            if (master.isEmpty() && !look.sentinels().isEmpty()) {
                return unnamed.applyAsInt(look.sentinels().masterNames());
            }
            Supplier<Optional<NodeAddress>> named =
                    () -> master.flatMap(name -> look.watching().again().leading(name))
                            .filter(opinion -> opinion.sentinel().answers())
                            .map(opinion -> look.gateway()
                                    .routes()
                                    .reachable(opinion.master().instance().address()));
            List<NodeAddress> servers =
                    look.answers().stream().map(NodeObservation::address).toList();
            return work.applyAsInt(new Side(settings.name(), settings.ssh().host(), look.gateway(), servers, named));
        });
    }

    private static Optional<String> master(ClusterJob.Connected look, ConnectionSettings settings, Migrations.End end) {
        List<String> names = look.sentinels().masterNames();
        if (!end.master().isEmpty()) {
            return Optional.of(end.master()).filter(names::contains);
        }
        return settings.seeds().stream()
                .flatMap(seed -> look.sentinels().nameOf(look.gateway().routes().announced(seed)).stream())
                .findFirst()
                .or(() -> names.stream().filter(any -> names.size() == 1).findFirst());
    }
}
