package org.clusterarium.app.engine.session;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.AuditLog;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.ExchangeListener.Listeners;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.RecentCommands;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.kubernetes.KubeDeployment;
import org.clusterarium.app.engine.monitor.poll.SessionWork;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.monitor.survey.NodeQueries;
import org.clusterarium.app.engine.monitor.survey.NodeTroubles;
import org.clusterarium.app.engine.monitor.survey.Survey.MappedSurvey;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.text.ShellText;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Connects to deployments, for the command line, the window and the collector. {@link #open} gives a session that asks only on request; {@link #watch} gives
 * one that polls.
 *
 * @param warnings gets what the user should know although the connection works
 * @param troubleWords describes why a server does not answer, and the remedy
 */
public record Sessions(Environment environment, Consumer<String> warnings, Function<Trouble, String> troubleWords) {
    /**
     * How to connect.
     *
     * @param confirmation typed name of the connection, empty for none
     * @param needsServers false if it is enough that Sentinels answer
     */
    public record Options(ConnectionMode mode, GatewayLimits limits, String confirmation, boolean needsServers) {

        private static final Options WATCH = new Options(ConnectionMode.OBSERVE, GatewayLimits.REMOTE, "", false);
    }

    /**
     * Checks the label PROD, logs in and finds all servers. Blocks, and starts no polling. The caller closes the session.
     *
     * @throws IOException with the reason and the way out if no server answers
     * @throws IllegalStateException if the servers are labelled PROD and their name was not typed
     */
    public Session open(ConnectionRequest request, Options options) throws IOException {
        ConnectionSettings given = environment.settings(request);
        Tunnel tunnel = environment.tunnel(given);
        try {
            return open(request, options, request.seeds().isEmpty() ? located(given, tunnel) : given, tunnel);
        } catch (IOException | RuntimeException e) {
            tunnel.close();
            throw e;
        }
    }

    private ConnectionSettings located(ConnectionSettings given, Tunnel tunnel) throws IOException {
        try {
            return tunnel.located(given);
        } catch (Trouble.TroubleException e) {
            throw new IOException(
                    troubleWords.apply(new Trouble(given.seeds().getFirst(), e.kind(), Failures.message(e), 0)), e);
        }
    }

    private Session open(ConnectionRequest request, Options options, ConnectionSettings settings, Tunnel tunnel)
            throws IOException {
        ProductionGuard guard = options.mode() == ConnectionMode.OPERATE
                ? environment.guard(request, settings, options.confirmation())
                : null;
        if (guard != null) {
            guard.requireForSeeds();
        }
        AuditLog audit = environment.audit(settings);
        NodeTroubles troubles = new NodeTroubles(Time.REAL::nowMicros);
        SecretSupplier secrets = tunnel.serverLogin(environment.secrets(request, settings));
        ServerGateway gateway =
                ServerGateway.forCommandLine(gatewayOptions(settings, options, secrets, tunnel, audit, troubles));
        gateway.trustOnly(settings.seeds(), settings.lastKnown());
        gateway.timeout(GatewayLimits.REMOTE.commandTimeout());
        try {
            List<NodeAddress> seeds = request.seeds().isEmpty() ? seedsOrOthers(gateway, settings) : settings.seeds();
            Session.SentinelLookup sentinels = new Session.SentinelLookup(
                    gateway, tunnel.sentinelLogin(environment.sentinelSecret(request)), seeds);
            MappedSurvey survey =
                    MappedSurvey.of(gateway.forPolling(), seeds, settings.addressMap(), sentinels.known());
            List<Trouble> reasons = troubles.now();
            boolean mayBeSentinels =
                    survey.answers().isEmpty() && !troubles.speakingResp(seeds).isEmpty();
            if (mayBeSentinels && !sentinels.ofSeeds().isEmpty()) {
                seeds = sentinels.known().servers().stream()
                        .map(settings.addressMap()::reachable)
                        .toList();
                survey = MappedSurvey.of(gateway.forPolling(), seeds, settings.addressMap(), sentinels.known());
                reasons = survey.missed(troubles.now(), seeds);
            }
            boolean isEnough = !options.needsServers() && !sentinels.known().isEmpty();
            if (survey.answers().isEmpty() && !isEnough) {
                throw new IOException(
                        new NoAnswerText(settings, gateway, secrets, troubleWords).of(sentinels.known(), reasons));
            }
            if (guard != null) {
                Set<String> places = survey.places(seeds);
                guard.require(places);
                audit.knownAs(guard.recognised(places));
                audit.beforeOperating();
            }
            gateway.timeout(options.limits().commandTimeout());
            gateway.routes(survey.routes());
            warnOf(settings, gateway, secrets, survey);
            // clients are redirected to the announced addresses, so those should answer too
            List<NodeAddress> expected = Stream.concat(seeds.stream(), survey.unvisited(settings.addressMap()).stream())
                    .toList();
            List<Trouble> missed = survey.missed(troubles.now(), expected);
            Supplier<FailureDomains> domains = () -> gateway.domains(settings.domains(), gateway.routes());
            return new Session(gateway, secrets, survey.answers(), missed, troubles::now, sentinels, domains);
        } catch (IOException | RuntimeException e) {
            gateway.close();
            throw e;
        }
    }

    /** The seeds of a saved connection. If none can be reached, the nodes of its last use that can: the server that the user once typed may have failed. */
    private List<NodeAddress> seedsOrOthers(ServerGateway gateway, ConnectionSettings settings) {
        if (settings.lastKnown().isEmpty()
                || !reachable(gateway, settings.seeds()).isEmpty()) {
            return settings.seeds();
        }
        List<NodeAddress> others = reachable(
                gateway,
                settings.lastKnown().stream()
                        .filter(node -> !settings.seeds().contains(node))
                        .toList());
        if (others.isEmpty()) {
            return settings.seeds();
        }
        warnings.accept(settings.seeds().getFirst().hostAndPort() + " cannot be reached, so the other nodes of "
                + settings.name() + " are asked");
        return others;
    }

    private static List<NodeAddress> reachable(ServerGateway gateway, List<NodeAddress> servers) {
        Map<NodeAddress, NodeReply> replies = NodeQueries.each(
                Time.REAL, servers, server -> gateway.forPolling().send(server, NodeCommand.of("PING")));
        return servers.stream()
                .filter(server -> replies.getOrDefault(server, NodeReply.Unreachable.CLOSED)
                        .answered())
                .toList();
    }

    /**
     * Begins to watch servers outside this program, in mode OBSERVE; returns at once, whether they answer or not.
     *
     * @param tunnel belongs to the session from now on
     * @param audit logs the commands that change something
     */
    public static RemoteSession watch(
            ConnectionSettings settings, SecretSupplier secrets, Tunnel tunnel, AuditLog audit) {
        return watch(settings, secrets, Optional.empty(), tunnel, audit, Optional.empty());
    }

    /**
     * Begins to watch servers, in a session on which operations can run.
     *
     * @param sentinels login of the Sentinels that watch them, if they have one of their own
     * @param worker makes the work, which the session ends
     */
    public static RemoteSession watch(
            ConnectionSettings settings,
            SecretSupplier secrets,
            Optional<NodeSecret> sentinels,
            Tunnel tunnel,
            AuditLog audit,
            Optional<SessionWork.Maker> worker) {
        SecretSupplier logins = tunnel.serverLogin(secrets);
        RecentCommands log = new RecentCommands(Time.REAL::nowMicros, cliOptions(settings));
        NodeTroubles troubles = new NodeTroubles(Time.REAL::nowMicros);
        ServerGateway gateway =
                new ServerGateway(gatewayOptions(settings, Options.WATCH, logins, tunnel, audit, log, troubles));
        gateway.trustOnly(settings.seeds(), settings.lastKnown());
        tunnel.kubernetes()
                .ifPresent(pods -> pods.onChange(pod -> gateway.trustOnly(
                        pod.containers().stream().map(pod::address).toList(), List.of())));
        RemoteSession session = new RemoteSession(
                settings,
                gateway,
                new RemoteSession.Logins(logins, tunnel.sentinelLogin(sentinels)),
                new RemoteSession.GatewayListeners(troubles, log, audit::beforeOperating),
                worker,
                Time.REAL);
        session.start();
        return session;
    }

    private static GatewayOptions gatewayOptions(
            ConnectionSettings settings,
            Options options,
            SecretSupplier secrets,
            Tunnel tunnel,
            ExchangeListener... listeners) {
        return new GatewayOptions(
                options.mode(),
                secrets,
                options.limits(),
                settings.tls(),
                settings.addressMap(),
                tunnel,
                new Listeners(List.of(listeners)));
    }

    private void warnOf(
            ConnectionSettings settings, ServerGateway gateway, SecretSupplier secrets, MappedSurvey survey) {
        warnOfGuessedAddresses(survey.guessed());
        warnOfUnencryptedPassword(settings, secrets, survey.answers());
        warnOfUnprovenServers(gateway, survey.answers());
        gateway.kubernetes().ifPresent(this::warnOfMissingRights);
    }

    private void warnOfUnencryptedPassword(
            ConnectionSettings settings, SecretSupplier secrets, List<NodeObservation> answers) {
        List<NodeAddress> reached =
                answers.stream().map(NodeObservation::address).toList();
        boolean isUnencrypted = !settings.tls().enabled()
                && settings.kubernetes().isEmpty()
                && (!settings.ssh().enabled() || settings.ssh().isProxy());
        Predicate<NodeAddress> hasPassword =
                node -> secrets.secretFor(node).filter(NodeSecret::hasPassword).isPresent();
        if (!isUnencrypted || reached.stream().noneMatch(hasPassword)) {
            return;
        }
        UnencryptedPassword.elsewhere(settings.known(), reached)
                .filter(hasPassword)
                .ifPresent(
                        node -> warnings.accept(
                                "the password went to " + node.hostAndPort()
                                        + " without encryption, and this is another network than that of the named nodes; --tls or --ssh encrypts it"));
    }

    private void warnOfUnprovenServers(ServerGateway gateway, List<NodeObservation> answers) {
        String unproven = gateway
                .servers()
                .unproven(answers.stream().map(NodeObservation::address).toList())
                .stream()
                .map(NodeAddress::hostAndPort)
                .collect(Collectors.joining(", "));
        if (!unproven.isEmpty()) {
            warnings.accept("no run id or node id from " + unproven
                    + ", so it is not proven that each connection reaches the same server");
        }
    }

    private void warnOfMissingRights(KubeDeployment deployment) {
        deployment
                .missingRights()
                .forEach(right -> warnings.accept("you lack this right in Kubernetes: " + right.text()
                        + (right.resource().equals("nodes")
                                ? "; the state of nodes is unknown, and so are zones that pods do not name"
                                : "")));
    }

    private void warnOfGuessedAddresses(AddressMap guessed) {
        if (!guessed.entries().isEmpty()) {
            StringBuilder options = new StringBuilder();
            guessed.asText()
                    .forEach((announced, reachable) -> options.append(" --address-map " + announced + "=" + reachable));
            warnings.accept("the nodes announce addresses of another network; found by their ids:" + options);
        }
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
