package org.clusterarium.app.engine.monitor.remote;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ClientCertificate;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.ExchangeListener.Listeners;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.survey.AddressGuess;
import org.clusterarium.app.engine.monitor.survey.NodeTroubles;
import org.clusterarium.app.engine.monitor.survey.SentinelSurvey;
import org.clusterarium.app.engine.monitor.survey.Survey;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap.NodeRoute;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectReport.SeedAnswer;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.NodeTestResult;
import org.clusterarium.model.deployment.Permission;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.observe.NodeLocations;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.Shape;

/** Tests connection settings once, without keeping a session. It finds out what the seeds are, which nodes exist, and where each is reachable. */
public final class ConnectionTester {
    private static final GatewayLimits LIMITS = new GatewayLimits(
            Duration.ofSeconds(3), Duration.ofSeconds(3), Duration.ofSeconds(30), Duration.ofSeconds(30));

    private final ConnectionSettings settings;
    private final ServerGateway gateway;

    private final SecretSupplier secrets;
    private final SentinelSurvey sentinels;
    private final NodeTroubles troubles = new NodeTroubles(Time.REAL::nowMicros);
    /** Logins that seeds refused. Later questions without a login would hide them. */
    private List<Trouble> refusedLogins = List.of();

    private ConnectionTester(
            ConnectionSettings settings,
            SecretSupplier secrets,
            Optional<NodeSecret> ofSentinels,
            Tunnel tunnel,
            ExchangeListener log) {
        this.settings = settings;

        this.secrets = secrets;
        this.gateway = new ServerGateway(new GatewayOptions(
                ConnectionMode.OBSERVE,
                secrets,
                LIMITS,
                settings.tls(),
                settings.addressMap(),
                tunnel,
                new Listeners(List.of(troubles, log))));
        gateway.trustOnly(settings.seeds(), settings.lastKnown());
        this.sentinels = new SentinelSurvey(gateway, gateway::routes, ofSentinels, Time.REAL);
    }

    /**
     * Runs the test. Blocks for some seconds if nodes do not answer.
     *
     * @param ofSentinels login of the Sentinels, if they have their own
     * @param tunnel closed when the test is over
     * @param log is notified of every command
     */
    public static ConnectReport test(
            ConnectionSettings given,
            SecretSupplier secrets,
            Optional<NodeSecret> ofSentinels,
            Tunnel tunnel,
            ExchangeListener log) {
        ConnectionSettings settings = located(given, tunnel);
        ConnectionTester tester = new ConnectionTester(
                settings, tunnel.serverLogin(secrets), tunnel.sentinelLogin(ofSentinels), tunnel, log);
        try {
            ConnectReport report = tester.report(settings.seeds());
            if (isAnyReached(report) || settings.lastKnown().isEmpty()) {
                return report;
            }
            // as a session does, because the server that the user once typed may be the one that has failed
            ConnectReport ofAll = tester.report(List.copyOf(settings.known()));
            return isAnyReached(ofAll) ? ofAll : report;
        } finally {
            tester.gateway.close();
        }
    }

    private static ConnectionSettings located(ConnectionSettings given, Tunnel tunnel) {
        try {
            return tunnel.located(given);
        } catch (Trouble.TroubleException eachSeedFailsWithIt) {
            return given;
        }
    }

    /** A failed SSH tunnel counts too: it would fail again for each other address. */
    private static boolean isAnyReached(ConnectReport report) {
        return report.seeds().stream()
                .anyMatch(seed -> seed.trouble()
                        .filter(trouble -> trouble.kind().isUnreached() && trouble.kind() != TroubleKind.SSH_FAILED)
                        .isEmpty());
    }

    private ConnectReport report(List<NodeAddress> asked) {
        Survey survey = new Survey(gateway.forPolling(), settings.addressMap(), Time.REAL);
        List<NodeObservation> direct = survey.of(asked);
        refusedLogins = troubles.now().stream()
                .filter(trouble -> trouble.kind() == TroubleKind.WRONG_PASSWORD)
                .toList();
        List<NodeAddress> possibleSentinels = direct.isEmpty() ? troubles.speakingResp(asked) : List.of();
        SentinelReports sentinelReports = possibleSentinels.isEmpty()
                ? SentinelReports.EMPTY
                : sentinels.of(possibleSentinels, SentinelReports.EMPTY);
        List<NodeAddress> watched = reachable(sentinelReports);
        List<NodeObservation> answers = watched.isEmpty()
                ? direct
                : new Survey(gateway.forPolling(), settings.addressMap(), Time.REAL).of(watched, sentinelReports);
        List<SeedAnswer> seeds = asked.stream()
                .map(seed -> sentinelAnswer(seed, sentinelReports, answers)
                        .orElseGet(() -> serverAnswer(seed, survey.answerAt(seed))))
                .toList();
        Shape shape = Shape.together(answers.stream().map(NodeObservation::shape));
        List<Permission> denied = troubles.denied().stream()
                .map(command -> new Permission(command, Permission.Purpose.WATCH))
                .toList();
        boolean isClusterUncreated = shape.has(Capability.SLOTS)
                && answers.stream()
                        .map(NodeObservation::view)
                        .allMatch(view ->
                                view.nodes().size() == 1 && view.assignedSlots().isEmpty());
        NodeLocations found = NodeLocations.of(
                Survey.MappedSurvey.atAnnouncedAddresses(gateway.forPolling(), answers, settings.addressMap()));
        // before the guesses, whose failures concern no node
        List<Trouble> ofNodes = troubles.now();
        AddressGuess guess = new AddressGuess(gateway.forPolling(), asked);
        // guess addresses only if nodes are reached elsewhere: otherwise a silent member is dead, and neighbouring
        // ports must not get the password
        List<NodeRoute> ways = (found.isInOtherNetwork() ? guess.complete(found) : found).routes();
        return new ConnectReport(
                shape,
                seeds,
                ways,
                denied,
                isClusterUncreated,
                gateway.servers()
                        .unproven(answers.stream().map(NodeObservation::address).toList()),
                results(seeds, ofNodes, ways, sentinelReports));
    }

    /** How far each seed and each other node came. A node that answers at another address is not listed again with the address that it announces. */
    private List<NodeTestResult> results(
            List<SeedAnswer> seeds, List<Trouble> ofNodes, List<NodeRoute> routes, SentinelReports sentinelReports) {
        Map<NodeAddress, Optional<Trouble>> others = new TreeMap<>(NodeAddress.BY_HOST_AND_PORT);
        ofNodes.forEach(
                trouble -> others.put(trouble.node(), Optional.of(ClientCertificate.explain(trouble, settings.tls()))));
        routes.stream().filter(NodeRoute::isMapped).map(NodeRoute::announced).forEach(others::remove);
        Stream.concat(
                        routes.stream().flatMap(route -> route.reachable().stream()),
                        sentinelReports.all().stream()
                                .filter(SentinelReport::answers)
                                .map(sentinel -> gateway.routes().reachable(sentinel.address())))
                .forEach(address -> others.put(address, Optional.empty()));
        seeds.forEach(seed -> others.remove(seed.seed()));
        return Stream.concat(
                        seeds.stream().map(seed -> Map.entry(seed.seed(), seed.trouble())), others.entrySet().stream())
                .map(node -> new NodeTestResult(
                        node.getKey().withoutBus(), node.getValue(), troubles.hasDenied(node.getKey())))
                .toList();
    }

    private List<NodeAddress> reachable(SentinelReports sentinelReports) {
        return sentinelReports.servers().stream()
                .map(gateway.routes()::reachable)
                .toList();
    }

    /** Returns a successful result for a seed that is a Sentinel, if a server that it monitors answers. */
    private Optional<SeedAnswer> sentinelAnswer(
            NodeAddress seed, SentinelReports sentinelReports, List<NodeObservation> answers) {
        if (sentinelReports.all().isEmpty()
                || answers.isEmpty()
                || troubles.speakingResp(List.of(seed)).isEmpty()) {
            return Optional.empty();
        }
        // the report of a Sentinel has the address by which the others know it, which is seldom its host name
        String info =
                gateway.forPolling().ask(seed, NodeCommand.of("INFO")).text().orElse("");
        return sentinelReports.all().stream()
                .filter(one -> one.address().hostAndPort().equals(seed.hostAndPort())
                        || !one.runId().isEmpty() && info.contains("run_id:" + one.runId()))
                .findFirst()
                .map(one -> new SeedAnswer(
                        seed,
                        Optional.empty(),
                        Shape.together(answers.stream().map(NodeObservation::shape)),
                        "Sentinel, " + one.version(),
                        Optional.empty()));
    }

    private SeedAnswer serverAnswer(NodeAddress seed, Optional<NodeObservation> answer) {
        return answer.map(found -> new SeedAnswer(
                        seed,
                        Optional.empty(),
                        found.shape(),
                        found.info().version(),
                        found.shape().has(Capability.BUS) ? found.id() : Optional.empty()))
                .orElseGet(() -> new SeedAnswer(seed, Optional.of(trouble(seed)), Shape.UNKNOWN, "", Optional.empty()));
    }

    private Trouble trouble(NodeAddress seed) {
        // ignore PASSWORD_NEEDED if a login was given: it comes from the Sentinel queries, which were sent without one
        boolean hasLogin = secrets.secretFor(seed).isPresent();
        Trouble known = Stream.concat(refusedLogins.stream(), troubles.now().stream())
                .filter(trouble -> !hasLogin || trouble.kind() != TroubleKind.PASSWORD_NEEDED)
                .filter(trouble -> trouble.node().hostAndPort().equals(seed.hostAndPort()))
                .findFirst()
                .orElseGet(() -> diagnoseSeed(seed));
        return ClientCertificate.explain(known, settings.tls());
    }

    /** Finds out what is wrong with a seed that answers, but not like a data node. */
    private Trouble diagnoseSeed(NodeAddress seed) {
        NodeReply info = gateway.forPolling().ask(seed, NodeCommand.of("INFO"));
        // redis_mode, or server_mode of Valkey 9
        if (info.text().orElse("").contains("_mode:sentinel")) {
            SentinelReports reports = sentinels.of(List.of(seed), SentinelReports.EMPTY);
            return troubles.ofLogin(reachable(reports))
                    .orElseGet(() ->
                            new Trouble(seed, TroubleKind.SENTINEL, reports.describeMasters(), Time.REAL.nowMicros()));
        }
        String detail = info instanceof NodeReply.Error failure ? failure.message() : "";
        TroubleKind reported = TroubleKind.ofError(detail);
        TroubleKind kind =
                reported == TroubleKind.OTHER && !troubles.denied().isEmpty() ? TroubleKind.NO_PERMISSION : reported;
        return new Trouble(seed, kind, detail, Time.REAL.nowMicros());
    }
}
