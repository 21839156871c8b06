package org.clusterarium.app.console;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.clusterarium.app.operation.run.JournalFile;
import org.clusterarium.app.operation.run.OperationJournals;
import org.clusterarium.app.servers.AuditLog;
import org.clusterarium.app.servers.ExchangeListener.Listeners;
import org.clusterarium.app.servers.GatewayOptions;
import org.clusterarium.app.servers.GatewayOptions.GatewayLimits;
import org.clusterarium.app.servers.NodeSecret;
import org.clusterarium.app.servers.NodeSecret.SecretSupplier;
import org.clusterarium.app.servers.ServerGateway;
import org.clusterarium.app.servers.survey.Inspector;
import org.clusterarium.app.servers.survey.NodeTroubles;
import org.clusterarium.app.servers.survey.Survey;
import org.clusterarium.app.servers.survey.Survey.MappedSurvey;
import org.clusterarium.app.servers.survey.WallClock;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.Allowance;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.observe.MemberViews;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.views.words.TroubleWords;

/** Commands of {@code clusterarium cluster} that look once and tell. */
public final class ClusterJob {
    /** After a change it takes the nodes a moment to hear of it and to connect; what is still wrong then is worth an alarm. */
    public static final long WORD_GOES_ROUND_NANOS = TimeUnit.SECONDS.toNanos(3);

    public static final long BETWEEN_LOOKS_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private final RemoteAccess access;
    private final Jobs.Console console;

    public ClusterJob(RemoteAccess access, Jobs.Console console) {
        this.access = access;
        this.console = console;
    }

    public int check(ConnectionRequest request, boolean deep, Set<String> accepted) {
        return check(work -> look(request, ConnectionMode.OBSERVE, "", work), found -> {
            AbsentReplicas absent = AbsentReplicas.of(found, access.knownServers());
            Connected look = absent.cutOff().isEmpty() ? found : found.with(absent.cutOff());
            ClusterReport first = ClusterReport.checked(look, console);
            ClusterReport report = first;
            long enough = System.nanoTime() + WORD_GOES_ROUND_NANOS;
            while (report.mayPass() && System.nanoTime() < enough) {
                LockSupport.parkNanos(BETWEEN_LOOKS_NANOS);
                report = first.lookAgain();
            }
            List<Finding> more = new ArrayList<>(unfinished(look));
            more.addAll(absent.findings());
            return report.check(deep, allowance(request, accepted), more);
        });
    }

    /**
     * A check that could not look, or not to the end, does not know the state.
     *
     * @param looking does the work with a look, if there is one
     */
    public static int check(ToIntFunction<Work> looking, Work work) {
        AtomicBoolean isDone = new AtomicBoolean();
        int code = looking.applyAsInt(look -> {
            int found = work.with(look);
            isDone.set(true);
            return found;
        });
        return isDone.get() ? code : HealthReport.UNKNOWN;
    }

    /** Servers that stopped following their master by this plan are not missed. */
    public void forget(Connected look, Plan plan) {
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Detach left) {
                plan.node(left.node())
                        .map(node -> look.gateway().routes().reachable(node.address()))
                        .ifPresent(server -> access.knownServers().forget(server.hostAndPort()));
            }
        }
    }

    private List<Finding> unfinished(Connected look) throws IOException {
        List<Finding> found = new ArrayList<>();
        for (Path journal :
                new OperationJournals(access.journals(), console::complain).unfinished(MergedView.of(look.views()))) {
            found.add(new Finding.OperationUnfinished(
                    String.valueOf(journal.getFileName()), JournalFile.isInUse(journal)));
        }
        return found;
    }

    /** What the user has accepted in the window for a saved connection, and with this command. */
    public Allowance allowance(ConnectionRequest request, Set<String> accepted) {
        return access.settings(request).allowance().with(accepted);
    }

    public int info(ConnectionRequest request) {
        return look(request, ConnectionMode.OBSERVE, "", look -> new ClusterReport(look, console).info());
    }

    public int call(ConnectionRequest request, CallRequest call) {
        ConnectionMode mode = call.operate() ? ConnectionMode.OPERATE : ConnectionMode.OBSERVE;
        return look(request, mode, call.confirmation(), look -> new ClusterCall(look, console).send(call));
    }

    public int setTimeout(ConnectionRequest request, long millis, String confirmation) {
        return look(
                request, ConnectionMode.OPERATE, confirmation, look -> new NodeTimeoutChange(look, console).to(millis));
    }

    /**
     * One look at a deployment.
     *
     * @param gateway still open
     * @param answers of every node that gave one
     * @param troubles of those that did not
     * @param troublesNow the same at any later time, of all servers
     * @param watching the Sentinels, if there are any
     */
    public record Connected(
            ServerGateway gateway,
            SecretSupplier secrets,
            List<NodeObservation> answers,
            List<Trouble> troubles,
            Supplier<List<Trouble>> troublesNow,
            SentinelLookup watching) {
        /** What each node says of its deployment, that of the most knowledgeable one first; if none answers, what Sentinels say. */
        List<NodeView> views() {
            return answers.isEmpty() ? SentinelViews.of(watching.known()) : MemberViews.of(answers);
        }

        /** What the Sentinels say that watch the masters. */
        SentinelReports sentinels() {
            return watching.watching(answers);
        }

        /** Asks the same nodes and Sentinels once more. */
        Connected again() {
            if (!watching.known().isEmpty()) {
                watching.again();
            }
            return with(List.of());
        }

        /** The same, and some more nodes. */
        Connected with(List<NodeAddress> more) {
            return of(Stream.of(
                            answers.stream().map(NodeObservation::address),
                            more.stream(),
                            // servers that gave no answer get another chance
                            troubles.stream().map(Trouble::node))
                    .flatMap(one -> one)
                    .distinct()
                    .toList());
        }

        /** A look at another server, and at those that it knows. */
        Connected at(NodeAddress server) {
            return of(List.of(server));
        }

        /** Also tells who has fallen silent since. */
        private Connected of(List<NodeAddress> nodes) {
            List<NodeObservation> told = new Survey(gateway.watcher(), gateway.routes()).of(nodes);
            MappedSurvey survey = new MappedSurvey(told, gateway.routes(), AddressMap.EMPTY);
            return new Connected(
                    gateway,
                    secrets,
                    NodeObservation.inGroups(told, watching.known()),
                    survey.missed(troublesNow.get(), nodes),
                    troublesNow,
                    watching);
        }

        /** Nodes that answered, but belong to another cluster, or to none. */
        List<NodeObservation> strangers() {
            return MemberViews.ofOthers(answers);
        }

        /** @throws RefusedException naming a node of each if the seeds lead to several clusters: one of them would be left out without a word */
        void requireOneCluster() {
            List<NodeObservation> others = strangers();
            if (!others.isEmpty()) {
                String ours = answers.stream()
                        .filter(answer -> !others.contains(answer))
                        .findFirst()
                        .map(answer -> answer.address().hostAndPort())
                        .orElse("");
                throw new RefusedException(
                        PlanObstacle.SEVERAL_CLUSTERS,
                        ours + ", " + others.get(0).address().hostAndPort());
            }
        }

        /**
         * Looks closer at the same nodes: their configuration, and what their slots hold.
         */
        ClusterSurvey closer(Set<Measure> measures) {
            LongSupplier now = WallClock::micros;
            if (answers.isEmpty() && !views().isEmpty()) {
                return new ClusterSurvey(
                                now.getAsLong(),
                                ClusterObservation.of(views()),
                                ClusterPicture.of(MergedView.of(views())),
                                SlotHoldings.NONE,
                                troubles)
                        .with(sentinels());
            }
            return new Inspector(gateway.watcher(), gateway.routes(), now)
                    .watchedBy(sentinels())
                    .of(answers, Map.of(), measures);
        }
    }

    /** What is done with a look; returns the exit code. */
    public interface Work {
        int with(Connected look) throws IOException;
    }

    /** Looks, then works; each failure is told in words. */
    public int look(ConnectionRequest request, ConnectionMode mode, String confirmation, Work then) {
        GatewayLimits limits = mode == ConnectionMode.OPERATE ? GatewayLimits.OPERATION : GatewayLimits.REMOTE;
        return look(request, new ConnectOptions(mode, limits, confirmation, true), look -> {
            look.requireOneCluster();
            return then.with(look);
        });
    }

    /** The same by way of Sentinels: no server needs to answer, but a Sentinel must. */
    public int lookAtSentinels(ConnectionRequest request, ConnectionMode mode, String confirmation, Work then) {
        return look(request, new ConnectOptions(mode, GatewayLimits.REMOTE, confirmation, false), look -> {
            if (look.watching().ofSeeds().isEmpty() && look.sentinels().isEmpty()) {
                return console.failed(
                        "No Sentinel was found, neither at the given address nor among the clients of the servers.");
            }
            return then.with(look);
        });
    }

    /**
     * How servers are looked at.
     *
     * @param needsServers whether there is nothing to do if only Sentinels answer
     */
    public record ConnectOptions(
            ConnectionMode mode, GatewayLimits limits, String confirmation, boolean needsServers) {}

    /** The same, with a patience of its own, and for seeds that need not belong together. */
    public int look(ConnectionRequest request, ConnectOptions connectOptions, Work then) {
        ConnectionSettings settings;
        PlainNames names = new PlainNames(ClusterTopology.EMPTY, List.of());
        try {
            settings = access.settings(request);
            Optional<ProductionGuard> guard = connectOptions.mode() == ConnectionMode.OPERATE
                    ? Optional.of(access.guard(request, settings, connectOptions.confirmation()))
                    : Optional.empty();
            guard.ifPresent(ProductionGuard::requireForSeeds);
            AuditLog audit = access.audit(settings);
            NodeTroubles troubles = new NodeTroubles(WallClock::micros);
            SecretSupplier secrets = access.secrets(request, settings);
            try (ServerGateway gateway =
                    open(connectOptions, settings, secrets, new Listeners(List.of(audit, troubles)))) {
                SentinelLookup sentinels =
                        new SentinelLookup(gateway, access.sentinelSecret(request), settings.seeds());
                List<NodeAddress> seeds = settings.seeds();
                MappedSurvey survey = MappedSurvey.of(gateway.watcher(), seeds, settings.addressMap());
                List<Trouble> atFirst = troubles.now();
                boolean mayBeSentinels =
                        survey.answers().isEmpty() && !troubles.speaking(seeds).isEmpty();
                if (mayBeSentinels && !sentinels.ofSeeds().isEmpty()) {
                    seeds = sentinels.known().servers().stream()
                            .map(settings.addressMap()::reachable)
                            .toList();
                    survey = MappedSurvey.of(gateway.watcher(), seeds, settings.addressMap());
                }
                boolean isEnough =
                        !connectOptions.needsServers() && !sentinels.known().isEmpty();
                if (survey.answers().isEmpty() && !isEnough) {
                    return nobody(settings, sentinels.known(), atFirst, gateway, secrets);
                }
                if (guard.isPresent()) {
                    Set<String> places = survey.places(seeds);
                    guard.get().require(places);
                    audit.knownAs(guard.get().recognised(places));
                    audit.beforeOperating();
                }
                gateway.patience(connectOptions.limits().commandTimeout());
                gateway.routes(survey.routes());
                List<NodeObservation> answers = NodeObservation.inGroups(survey.answers(), sentinels.known());
                names = new PlainNames(
                        answers.isEmpty() ? ClusterTopology.EMPTY : MergedView.of(MemberViews.of(answers)), List.of());
                tell(survey.guessed());
                warnOfOpenPassword(settings, secrets, answers);
                List<NodeAddress> expected = expected(gateway, seeds, survey.unvisited(settings.addressMap()));
                return then.with(new Connected(
                        gateway, secrets, answers, survey.missed(troubles.now(), expected), troubles::now, sentinels));
            }
        } catch (IOException e) {
            return console.failed(names.in(words(e)));
        } catch (IllegalArgumentException | IllegalStateException | MalformedTextException e) {

            return console.failed(names.in(String.valueOf(e.getMessage())));
        }
    }

    /** The seeds, and addresses to which the nodes send clients: a question shows whether a server is there. */
    private static List<NodeAddress> expected(
            ServerGateway gateway, List<NodeAddress> seeds, List<NodeAddress> announced) {
        announced.forEach(address -> gateway.watcher().ask(address, NodeCommand.of("PING")));
        return Stream.concat(seeds.stream(), announced.stream()).toList();
    }

    /** Logs in where a plan brings keys from, if a login was given for that server. */
    public void logInAtSources(Connected look, ConnectionRequest request, Plan plan) throws IOException {
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.ImportKeys keys) {
                access.otherSecret(request)
                        .ifPresent(secret -> look.gateway().logIn(keys.source(), Optional.of(secret)));
                return;
            }
        }
    }

    private ServerGateway open(
            ConnectOptions connectOptions, ConnectionSettings settings, SecretSupplier secrets, Listeners listeners) {
        ServerGateway gateway = ServerGateway.brief(new GatewayOptions(
                connectOptions.mode(),
                secrets,
                connectOptions.limits(),
                settings.tls(),
                settings.addressMap(),
                access.tunnel(settings),
                listeners));
        gateway.trustOnly(settings.known());
        gateway.patience(GatewayLimits.REMOTE.commandTimeout());
        return gateway;
    }

    private void warnOfOpenPassword(
            ConnectionSettings settings, SecretSupplier secrets, List<NodeObservation> answers) {
        List<NodeAddress> reached =
                answers.stream().map(NodeObservation::address).toList();
        boolean isOpen = !settings.tls().enabled() && !settings.ssh().enabled();
        OpenPassword.elsewhere(settings.known(), reached)
                .filter(node -> isOpen
                        && secrets.secretFor(node)
                                .filter(login -> login.password().length > 0)
                                .isPresent())
                .ifPresent(
                        node -> console.complain(
                                "the password went to " + node.hostAndPort()
                                        + " without encryption, and this is another network than that of the named nodes; --tls or --ssh encrypts it"));
    }

    private void tell(AddressMap guessed) {
        if (!guessed.entries().isEmpty()) {
            StringBuilder options = new StringBuilder();
            guessed.asText()
                    .forEach((announced, reachable) -> options.append(" --address-map " + announced + "=" + reachable));
            console.complain("the nodes announce addresses of another network; found by their ids:" + options);
        }
    }

    /** Of a server that answers, but does not tell this user what it is. */
    private static String refusal(ServerGateway gateway, SecretSupplier secrets, NodeAddress seed) {
        NodeReply told = gateway.watcher().ask(seed, NodeCommand.of("CLUSTER", "NODES"));
        if (!(told instanceof NodeReply.Failure refused)) {
            return "No usable answer from " + seed.hostAndPort() + ".";
        }
        String user = secrets.secretFor(seed).flatMap(NodeSecret::user).orElse("default");
        return "No usable answer from " + seed.hostAndPort() + ": " + refused.message()
                + (refused.code().equals("NOPERM")
                        ? ". This grants what is needed to look at a cluster: "
                                + AclRights.grant(user, List.of("cluster|nodes", "info"), true)
                        : "");
    }

    private int nobody(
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
            lines.add("The password comes from " + RemoteAccess.PASSWORD_VARIABLE
                    + ", --askpass or --pass-file; that of Sentinels from " + RemoteAccess.SENTINEL_PASSWORD_VARIABLE
                    + ".");
        }
        if (troubles.stream().anyMatch(trouble -> trouble.kind() == TroubleKind.TLS_WRONG_NAME)) {
            lines.add("--sni gives the name in the certificate; --tls-skip-name-check accepts any name.");
        }
        return console.failed(String.join(System.lineSeparator(), lines));
    }

    /** What went wrong with a file or a connection: of a file Java often tells only the name. */
    public static String words(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case NoSuchFileException missing -> "There is no file or folder " + message + ".";
            case AccessDeniedException denied -> message + " may not be read or written by this user.";
            default -> message;
        };
    }
}
