package org.clusterarium.app.engine.session;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.AuditLog;
import org.clusterarium.app.engine.connect.ExchangeListener.Listeners;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.survey.NodeTroubles;
import org.clusterarium.app.engine.monitor.survey.Survey.MappedSurvey;
import org.clusterarium.app.engine.monitor.survey.WallClock;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.views.words.TroubleWords;

/** Opens the connection of a command: it checks the label PROD, logs in, finds all servers, and explains why none answers. */
public record ConnectionFactory(Environment environment, Consumer<String> warnings, ConnectionRequest request) {
    /**
     * How to connect.
     *
     * @param confirmation typed name of the connection, empty for none
     * @param needsServers false if it is enough that Sentinels answer
     */
    public record Options(ConnectionMode mode, GatewayLimits limits, String confirmation, boolean needsServers) {}

    /**
     * The caller closes the gateway of the connection.
     *
     * @throws IOException with the reason and the way out if no server answers
     * @throws IllegalStateException if the servers are labelled PROD and their name was not typed
     */
    public Connection open(Options options) throws IOException {
        ConnectionSettings settings = environment.settings(request);
        ProductionGuard guard = options.mode() == ConnectionMode.OPERATE
                ? environment.guard(request, settings, options.confirmation())
                : null;
        if (guard != null) {
            guard.requireForSeeds();
        }
        AuditLog audit = environment.audit(settings);
        NodeTroubles troubles = new NodeTroubles(WallClock::micros);
        SecretSupplier secrets = environment.secrets(request, settings);
        ServerGateway gateway = gateway(options, settings, secrets, new Listeners(List.of(audit, troubles)));
        try {
            Connection.SentinelLookup sentinels =
                    new Connection.SentinelLookup(gateway, environment.sentinelSecret(request), settings.seeds());
            List<NodeAddress> seeds = settings.seeds();
            MappedSurvey survey = MappedSurvey.of(gateway.forPolling(), seeds, settings.addressMap());
            List<Trouble> atFirst = troubles.now();
            boolean mayBeSentinels =
                    survey.answers().isEmpty() && !troubles.speaking(seeds).isEmpty();
            if (mayBeSentinels && !sentinels.ofSeeds().isEmpty()) {
                seeds = sentinels.known().servers().stream()
                        .map(settings.addressMap()::reachable)
                        .toList();
                survey = MappedSurvey.of(gateway.forPolling(), seeds, settings.addressMap());
            }
            boolean isEnough = !options.needsServers() && !sentinels.known().isEmpty();
            if (survey.answers().isEmpty() && !isEnough) {
                throw new IOException(whyNoAnswer(settings, sentinels.known(), atFirst, gateway, secrets));
            }
            if (guard != null) {
                Set<String> places = survey.places(seeds);
                guard.require(places);
                audit.knownAs(guard.recognised(places));
                audit.beforeOperating();
            }
            gateway.timeout(options.limits().commandTimeout());
            gateway.routes(survey.routes());
            List<NodeObservation> answers = NodeObservation.inGroups(survey.answers(), sentinels.known());

            complainOfGuessed(survey.guessed());
            warnOfOpenPassword(settings, secrets, answers);
            List<NodeAddress> expected = expected(gateway, seeds, survey.unvisited(settings.addressMap()));
            return new Connection(
                    gateway, secrets, answers, survey.missed(troubles.now(), expected), troubles::now, sentinels);
        } catch (IOException | RuntimeException e) {
            gateway.close();
            throw e;
        }
    }

    /** The seeds, and addresses to which the nodes send clients: a question shows whether a server is there. */
    private static List<NodeAddress> expected(
            ServerGateway gateway, List<NodeAddress> seeds, List<NodeAddress> announced) {
        announced.forEach(address -> gateway.forPolling().ask(address, NodeCommand.of("PING")));
        return Stream.concat(seeds.stream(), announced.stream()).toList();
    }

    private ServerGateway gateway(
            Options options, ConnectionSettings settings, SecretSupplier secrets, Listeners listeners) {
        ServerGateway gateway = ServerGateway.forCommandLine(new GatewayOptions(
                options.mode(),
                secrets,
                options.limits(),
                settings.tls(),
                settings.addressMap(),
                environment.tunnel(settings),
                listeners));
        gateway.trustOnly(settings.known());
        gateway.timeout(GatewayLimits.REMOTE.commandTimeout());
        return gateway;
    }

    private void warnOfOpenPassword(
            ConnectionSettings settings, SecretSupplier secrets, List<NodeObservation> answers) {
        List<NodeAddress> reached =
                answers.stream().map(NodeObservation::address).toList();
        boolean isOpen = !settings.tls().enabled() && !settings.ssh().enabled();
        Predicate<NodeAddress> hasPassword = node -> secrets.secretFor(node)
                .filter(login -> login.password().length > 0)
                .isPresent();
        if (!isOpen || reached.stream().noneMatch(hasPassword)) {
            return;
        }
        OpenPassword.elsewhere(settings.known(), reached)
                .filter(hasPassword)
                .ifPresent(
                        node -> warnings.accept(
                                "the password went to " + node.hostAndPort()
                                        + " without encryption, and this is another network than that of the named nodes; --tls or --ssh encrypts it"));
    }

    private void complainOfGuessed(AddressMap guessed) {
        if (!guessed.entries().isEmpty()) {
            StringBuilder options = new StringBuilder();
            guessed.asText()
                    .forEach((announced, reachable) -> options.append(" --address-map " + announced + "=" + reachable));
            warnings.accept("the nodes announce addresses of another network; found by their ids:" + options);
        }
    }

    /** Explains why a server answers, but does not tell this user what it is. */
    private static String refusal(ServerGateway gateway, SecretSupplier secrets, NodeAddress seed) {
        NodeReply told = gateway.forPolling().ask(seed, NodeCommand.of("CLUSTER", "NODES"));
        if (!(told instanceof NodeReply.Error refused)) {
            return "No usable answer from " + seed.hostAndPort() + ".";
        }
        String user = secrets.secretFor(seed).flatMap(NodeSecret::user).orElse("default");
        return "No usable answer from " + seed.hostAndPort() + ": " + refused.message()
                + (refused.code().equals("NOPERM")
                        ? ". This grants what is needed to look at a cluster: "
                                + AclRights.grant(user, List.of("cluster|nodes", "info"), true)
                        : "");
    }

    private String whyNoAnswer(
            ConnectionSettings settings,
            SentinelReports sentinels,
            List<Trouble> troubles,
            ServerGateway gateway,
            SecretSupplier secrets) {
        TroubleWords words = new TroubleWords(Locale.ENGLISH);
        List<String> lines = new ArrayList<>(troubles.stream().map(words::whole).toList());
        if (!sentinels.isEmpty()) {
            String masters = sentinels.describeMasters();
            lines.addFirst(words.whole(new Trouble(settings.seeds().get(0), TroubleKind.SENTINEL, masters, 0)));
        }
        if (lines.isEmpty()) {
            lines.add(refusal(gateway, secrets, settings.seeds().get(0)));
        }
        Optional<NodeSecret> given = secrets.secretFor(settings.seeds().get(0));
        boolean isMissing = given.filter(login -> login.password().length == 0).isPresent()
                && troubles.stream().anyMatch(trouble -> trouble.kind() == TroubleKind.WRONG_PASSWORD);
        if (isMissing) {
            lines.add("No password was given for user " + settings.user() + ".");
        }
        if (isMissing || troubles.stream().anyMatch(trouble -> trouble.kind() == TroubleKind.PASSWORD_NEEDED)) {
            lines.add("The password comes from " + Environment.PASSWORD_VARIABLE
                    + ", --askpass or --pass-file; that of Sentinels from " + Environment.SENTINEL_PASSWORD_VARIABLE
                    + ".");
        }
        if (troubles.stream().anyMatch(trouble -> trouble.kind() == TroubleKind.TLS_WRONG_NAME)) {
            lines.add("--sni gives the name in the certificate; --tls-skip-name-check accepts any name.");
        }
        return String.join(System.lineSeparator(), lines);
    }
}
