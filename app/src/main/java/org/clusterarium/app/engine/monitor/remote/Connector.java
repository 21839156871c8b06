package org.clusterarium.app.engine.monitor.remote;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.AuditLog;
import org.clusterarium.app.engine.connect.ExchangeListener.Listeners;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.RecentCommands;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.poll.SessionWork;
import org.clusterarium.app.engine.monitor.survey.NodeTroubles;
import org.clusterarium.app.engine.monitor.survey.WallClock;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.text.ShellText;

/** Makes sessions from settings. */
public final class Connector {
    private Connector() {}

    /**
     * Begins to watch servers outside this program, in mode OBSERVE; returns at once, whether they answer or not.
     *
     * @param tunnel belongs to the session from now on
     * @param audit writes down what changes something
     */
    public static RemoteSession open(
            ConnectionSettings settings, SecretSupplier secrets, Tunnel tunnel, AuditLog audit) {
        return open(settings, secrets, Optional.empty(), tunnel, audit, Optional.empty());
    }

    /**
     * Opens a session on which operations can run.
     *
     * @param sentinels login of the Sentinels that watch them, if they have one of their own
     * @param worker makes the work, which the session ends
     */
    public static RemoteSession open(
            ConnectionSettings settings,
            SecretSupplier secrets,
            Optional<NodeSecret> sentinels,
            Tunnel tunnel,
            AuditLog audit,
            Optional<SessionWork.Maker> worker) {
        RecentCommands log = new RecentCommands(WallClock::micros, cliOptions(settings));
        NodeTroubles troubles = new NodeTroubles(WallClock::micros);
        ServerGateway gateway = new ServerGateway(new GatewayOptions(
                ConnectionMode.OBSERVE,
                secrets,
                GatewayLimits.REMOTE,
                settings.tls(),
                settings.addressMap(),
                tunnel,
                new Listeners(List.of(audit, log, troubles))));
        gateway.trustOnly(settings.known());
        RemoteSession session = new RemoteSession(
                settings,
                gateway,
                new RemoteSession.Logins(secrets, sentinels),
                new RemoteSession.GatewayListeners(troubles, log, audit::beforeOperating),
                worker);
        session.start();
        return session;
    }

    /** What redis-cli needs besides host and port. */
    private static String cliOptions(ConnectionSettings settings) {
        TlsSettings tls = settings.tls();
        return Stream.of(
                        option("--user", settings.user()),
                        tls.enabled() ? "--tls" : "",
                        tls.enabled() ? option("--cacert", tls.caFile()) : "",
                        tls.enabled() ? option("--cert", tls.certificateFile()) : "",
                        tls.enabled() ? option("--key", tls.keyFile()) : "",
                        tls.enabled() ? option("--sni", tls.serverName()) : "")
                .filter(option -> !option.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static String option(String name, String value) {
        return value.isEmpty() ? "" : name + " " + ShellText.quoted(value);
    }
}
