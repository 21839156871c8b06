package org.clusterarium.app.cli.watch;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.collector.CollectorServer;
import org.clusterarium.app.collector.IncidentDocument;
import org.clusterarium.app.collector.MetricsText;
import org.clusterarium.app.collector.Notifier;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.history.CollectorHistory;
import org.clusterarium.app.engine.monitor.fleet.FleetWatch;
import org.clusterarium.app.engine.monitor.fleet.Recorder;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.operation.run.OperationService;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.app.launch.SafeStop;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Fleet;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.health.NotificationPolicy;
import org.clusterarium.model.health.Notifications;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.doctor.HealthWords;
import org.clusterarium.views.words.IncidentWords;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.TroubleWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code clusterarium watch}. */
@Command(
        name = "watch",
        description = {
            "Records figures and incidents without the window, and sends notifications. Runs until you stop it.",
            "Serves /metrics for Prometheus, and the history for the window.",
            "Without an address, it watches the connections that you saved in the window."
        })
public final class WatchCommand extends ServerCommand {
    /** How often the settings are re-read, so that the collector learns of maintenance that the user announces in the window. */
    private static final long SETTINGS_SECONDS = 5;

    @Parameters(
            paramLabel = "[NAME=]ADDRESS",
            arity = "0..*",
            description = "One for each deployment, such as orders=db1:6379. Separate several servers of it by commas.")
    private List<String> deployments = List.of();

    @Option(
            names = "--secrets",
            paramLabel = "FILE",
            description = {
                "File with lines such as password=… or orders.password=…. Only you may be able to read it.",
                "The default is the systemd credential with the name secrets."
            })
    private Optional<Path> secretsFile = Optional.empty();

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Where to serve /metrics and the history, or off (default 127.0.0.1:" + CollectorHistory.PORT
                    + ").")
    private String listen = "127.0.0.1:" + CollectorHistory.PORT;

    @Option(
            names = "--share-history",
            description = "Let all users of this computer read the history. By default, only you and root can.")
    private boolean sharesHistory;

    @Option(
            names = "--webhook",
            paramLabel = "URL",
            description =
                    "Post notifications to Slack, Teams, DingTalk, WeCom or Feishu, or as JSON to another URL. If the URL is a secret, write webhook=URL into the secrets file.")
    private String webhook = "";

    @Option(
            names = "--notify-command",
            paramLabel = "COMMAND",
            description = "Run this shell command for each notification. It gets the JSON as its input.")
    private String command = "";

    @Option(names = "--test-notification", description = "Send a test notification, and end.")
    private boolean isTest;

    private final IncidentWords words = new IncidentWords(Locale.ENGLISH, ZoneId.systemDefault());
    private final HealthWords health = new HealthWords(Locale.ENGLISH, ZoneId.systemDefault());
    private final Map<String, RemoteSession> sessions = new ConcurrentHashMap<>();
    private final Map<String, AlarmSuppression> suppressions = new ConcurrentHashMap<>();
    private final Map<String, HealthState> printed = new HashMap<>();
    private final NotificationPolicy policy = new NotificationPolicy();

    /** Only reads from the servers. Returns 0 when the process is told to end, or its thread is interrupted. */
    @Override
    protected int run() throws IOException {
        List<ConnectionRequest> requests =
                new ArrayList<>(deployments.stream().map(this::deployment).toList());
        if ((isServerNamed() || isOnKubernetes()) && requests.isEmpty()) {
            requests.add(request(List.of()));
        } else if (isServerNamed()) {
            throw usageError("Name the deployments either by addresses, or by -h, -p or --connection.");
        }
        if (requests.stream().map(one -> one.settings().name()).distinct().count() < requests.size()) {
            throw usageError("Two deployments have the same name.");
        }
        Optional<NodeAddress> address = listen.equals("off") ? Optional.empty() : Optional.of(address(listen));

        try (Notifier notifier = new Notifier(() -> words, Notifier.RETRIES, console::warn)) {
            SecretsFile secrets = SecretsFile.read(secretsFile, environment.variables(), console::warn);
            Notifications.Channels channels = channels(secrets);
            if (isTest) {
                return test(notifier, channels);
            }
            watch(
                    requests.isEmpty() ? saved() : requests,
                    address,
                    secrets,
                    notification -> notifier.send(notification, channels));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    private ConnectionRequest deployment(String text) {
        // in an address, an equals sign can only be part of a password, which is refused
        int equals = text.matches("[^=:/@]+=.*") ? text.indexOf('=') : -1;
        ConnectionRequest request = request(List.of(text.substring(equals + 1).split(",")));
        return equals < 0 ? request : request.named(text.substring(0, equals));
    }

    private Notifications.Channels channels(SecretsFile secrets) {
        Notifications.Channels channels = new Notifications.Channels(
                false, webhook.isEmpty() ? secrets.webhook().orElse("") : webhook, command);
        if (!channels.hasUsableWebhook()) {
            throw new IllegalArgumentException(
                    "The webhook must begin with http:// or https://, and have no user name.");
        }
        return channels;
    }

    private int test(Notifier notifier, Notifications.Channels channels) {
        if (channels.webhook().isEmpty() && channels.command().isEmpty()) {
            return console.failed("Say where notifications go: --webhook or --notify-command.");
        }
        List<String> problems = notifier.test(channels).toCompletableFuture().join();
        if (!problems.isEmpty()) {
            return console.failed(String.join(" ", problems));
        }
        printLine("The test notification has arrived.");
        return 0;
    }

    private void watch(
            List<ConnectionRequest> wanted,
            Optional<NodeAddress> address,
            SecretsFile secrets,
            Consumer<Notification> notify)
            throws IOException, InterruptedException {

        CountDownLatch stop = new CountDownLatch(1);
        // closed in reverse order: the process ends only after the open incidents are written
        try (SafeStop signals = new SafeStop(stop::countDown, "The last seconds of the history may be missing.");
                Recorder recorder = new Recorder(environment.history(), console::warn);
                FleetWatch fleet = new FleetWatch(name -> suppressions.getOrDefault(name, AlarmSuppression.NONE))) {
            Optional<CollectorServer> server = listen(address, fleet, recorder.history());
            try {
                for (ConnectionRequest one : wanted) {
                    recorder.follow(open(one, secrets, recorder.history()));
                }
                printLine("Watching " + String.join(", ", new TreeSet<>(sessions.keySet())) + ". The history is in "
                        + environment.history() + ".");
                readSuppressions();
                fleet.onStatus(recorder::note);
                fleet.onStatus(status -> onStatus(status, notify));
                fleet.watch(sessions.values());
                while (!stop.await(SETTINGS_SECONDS, TimeUnit.SECONDS)) {
                    if (!fleet.isRunning()) {
                        throw new IllegalStateException(
                                "An error has ended the checks, so no alarm would be sent. Start this command again.");
                    }
                    readSuppressions();
                }
            } finally {
                server.ifPresent(CollectorServer::close);
                fleet.watch(List.of());
                sessions.keySet().forEach(recorder::leave);
                sessions.values().parallelStream().forEach(RemoteSession::close);
            }
        }
    }

    private List<ConnectionRequest> saved() {
        List<ConnectionRequest> saved = environment.saved().stream()
                .filter(one -> one.listing().connects())
                .map(ConnectionRequest::of)
                .toList();
        if (saved.isEmpty()) {
            throw new IllegalArgumentException(
                    "No connection is saved. Name a server of each deployment, such as: clusterarium watch orders=db1:6379");
        }
        return saved;
    }

    private void readSuppressions() {
        environment.saved().forEach(one -> suppressions.put(one.name(), one.suppression()));
    }

    private Optional<CollectorServer> listen(Optional<NodeAddress> address, Fleet fleet, History history)
            throws IOException {
        if (address.isEmpty()) {
            return Optional.empty();
        }
        String where = address.get().hostAndPort();
        try {
            InetSocketAddress socket =
                    new InetSocketAddress(address.get().host(), address.get().port());
            CollectorServer server = new CollectorServer(socket, () -> metrics(fleet), history, sharesHistory);
            printLine("Serving http://" + where + "/metrics.");
            return Optional.of(server);
        } catch (IOException e) {
            throw new IOException(
                    "Cannot listen on " + where + ": " + e.getMessage() + ". Choose another address with --listen.", e);
        }
    }

    /** Returns the text for {@code /metrics}. All servers are queried in parallel. */
    private String metrics(Fleet fleet) {
        List<DeploymentStatus> all = fleet.now();
        List<CompletableFuture<Map<NodeId, Map<Metric, Double>>>> asked = all.stream()
                .map(status ->
                        Objects.requireNonNull(sessions.get(status.name())).metrics())
                .toList();
        MetricsText text = new MetricsText();
        for (int i = 0; i < all.size(); i++) {
            RemoteSession session =
                    Objects.requireNonNull(sessions.get(all.get(i).name()));
            text.add(
                    all.get(i),
                    asked.get(i).join(),
                    MetricsText.behindBrokenTunnel(session.troubles(), session.routes()));
        }
        return text.toString();
    }

    private RemoteSession open(ConnectionRequest request, SecretsFile secrets, History history) throws IOException {
        for (Optional<Path> file :
                List.of(request.passwordFile(), request.sentinels().passwordFile())) {
            if (file.isPresent()) {
                SecretsFile.requirePrivate(file.get(), environment.variables());
            }
        }
        ConnectionSettings given = withMembers(environment.settings(request), history);
        String name = given.name();
        String passwordCommand = secrets.passwordCommand(name, given.login().command());
        ConnectionSettings settings = given.with(given.login().withCommand(passwordCommand));
        Optional<NodeSecret> servers = secrets.of(name, SecretsFile.SERVERS)
                .flatMap(password -> NodeSecret.ofServers(settings, Optional.of(password)));
        Optional<NodeSecret> sentinels = secrets.of(name, SecretsFile.SENTINELS)
                .map(password -> NodeSecret.of(environment.sentinelUser(request), password));
        Optional<char[]> ssh = secrets.of(name, SecretsFile.SSH);
        RemoteSession session = Sessions.watch(
                settings,
                servers.isPresent() ? node -> servers : environment.secrets(request, settings),
                sentinels.isPresent() ? sentinels : environment.sentinelSecret(request),
                ssh.isPresent() ? environment.tunnel(settings, () -> ssh) : environment.tunnel(settings),
                environment.audit(settings),
                Optional.of(place -> OperationService.on(place, environment.journals())));
        session.throttleWhileHidden();
        sessions.put(name, session);
        return session;
    }

    /** Adds the members that last answered in the history as fallback addresses, because the named server may be down when the collector restarts. */
    private static ConnectionSettings withMembers(ConnectionSettings settings, History history) {
        try {
            DeploymentSnapshot last =
                    history.snapshotAt(settings.name(), Long.MAX_VALUE).orElse(DeploymentSnapshot.EMPTY);
            List<ClusterNode> nodes = last.topology().nodes();
            boolean isSame = nodes.stream()
                    .anyMatch(node -> settings.seeds().contains(node.address().withoutBus()));
            return !isSame || !settings.lastKnown().isEmpty()
                    ? settings
                    : settings.withLastKnown(nodes.stream()
                            .filter(node -> last.answers(node.id()))
                            .map(node -> node.address().withoutBus())
                            .toList());
        } catch (IOException unreadable) {
            // the recorder says what is wrong with the file
            return settings;
        }
    }

    /** Prints state changes and sends the notifications that are due. Called on the fleet's thread. */
    private void onStatus(DeploymentStatus status, Consumer<Notification> notify) {
        List<Notification> due = policy.next(status);
        // first, because a full pipe blocks the output
        due.forEach(notify);
        if (printed.put(status.name(), status.state()) != status.state()) {
            printLine(status.name() + ": " + health.name(status.state()) + ". " + reason(status));
        }
        for (Notification notification : due) {
            printLine(words.title(notification) + " " + words.summary(notification.incident()));
            if (console.json()) {
                console.printResult(() -> IncidentDocument.of(notification, words), () -> {});
            }
        }
    }

    private String reason(DeploymentStatus status) {
        String reason = health.reason(status.verdict(), NodeNames.of(status.snapshot()));
        return status.state() != HealthState.UNKNOWN
                ? reason
                : Objects.requireNonNull(sessions.get(status.name())).troubles().stream()
                        // the health knows only that servers do not answer
                        .filter(trouble -> reason.isEmpty() || trouble.kind().isOfAccess())
                        .findFirst()
                        .map(new TroubleWords(Locale.ENGLISH)::what)
                        .orElse(reason);
    }

    private void printLine(String text) {
        console.progress(words.dateAndTime(Time.REAL.nowMicros()) + "  " + text.strip());
    }
}
