package org.clusterarium.app.window;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.SshTunnel;
import org.clusterarium.app.engine.history.ForeignHistory;
import org.clusterarium.app.engine.kubernetes.UserKubeconfig;
import org.clusterarium.app.engine.monitor.fleet.Recorder;
import org.clusterarium.app.engine.monitor.remote.ConnectionTester;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.operation.run.OperationService;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.EventLog;
import org.clusterarium.app.engine.storage.Keychain;
import org.clusterarium.app.engine.storage.Settings;
import org.clusterarium.app.engine.storage.SettingsFile;
import org.clusterarium.app.engine.storage.SetupFolder;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.HistorySource;
import org.clusterarium.model.deployment.Login;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.RecordedDay;
import org.clusterarium.model.history.History;
import org.clusterarium.model.kubernetes.Kubeconfig;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.setup.Setup;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.migration.MigrationViewModel;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;
import org.slf4j.LoggerFactory;

/** The connections of the window: saved in the settings file, their secrets in the keychain, the open ones ended with the window. */
public final class RemoteConnections implements Connections, AutoCloseable {
    private final WindowViewModel window;
    private final Environment access;
    private final SettingsFile file;
    private final Recorder recorder;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    /** Ends sessions and writes files, one task at a time: a session still writes its events while it ends. */
    private final ExecutorService writing =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());

    private final CompletableFuture<Keychain> keychain = CompletableFuture.supplyAsync(Keychain::open, threads);
    private final Map<String, ConnectionSettings> saved = new LinkedHashMap<>();
    private final Map<String, RemoteSession> open = new LinkedHashMap<>();

    /** The passwords of the open connections: without a keychain the user has typed them. */
    private final Map<String, Secrets> inUse = new LinkedHashMap<>();

    private final WindowMigrations migrations;

    /** Reads the saved connections from the settings file, without opening them. */
    public RemoteConnections(WindowViewModel window, Properties properties, Map<String, String> environment) {
        this.window = window;
        this.access = new Environment(properties, environment, InputStream.nullInputStream());
        this.file = new SettingsFile(access.settingsFile());
        this.recorder = new Recorder(access.history(), this::warn).withJournals(access.journals());
        file.load().settings().connections().forEach(connection -> saved.put(connection.name(), connection));
        this.migrations = new WindowMigrations(access, this);
        window.onWindowThread(() -> window.setupWriter().set(Optional.of(this::writeFiles)));
        window.onWindowThread(() -> window.fleet()
                .migration()
                .set(Optional.of(new MigrationViewModel(migrations, window::onWindowThread))));
    }

    @Override
    public synchronized List<ConnectionSettings> saved() {
        return List.copyOf(saved.values());
    }

    private CompletionStage<String> writeFiles(Setup setup, String folder) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return SetupFolder.write(setup, Path.of(folder));
                    } catch (IOException e) {
                        throw new CompletionException(new IOException(Console.explain(e), e));
                    }
                },
                threads);
    }

    @Override
    public Optional<Kubeconfig> kubeconfig() {
        return Optional.of(access.kubeconfig()).filter(UserKubeconfig::exists).map(Kubeconfig.class::cast);
    }

    @Override
    public boolean keepsSecrets() {
        return keychain.isDone() && keychain.join().available();
    }

    @Override
    public CompletionStage<Secrets> secretsOf(String name) {
        return keychain.thenApplyAsync(
                store -> new Secrets(
                        store.read(name, Secrets.Purpose.SERVERS),
                        store.read(name, Secrets.Purpose.SSH),
                        store.read(name, Secrets.Purpose.SENTINELS)),
                threads);
    }

    private Optional<RemoteSession> session(ConnectionSettings settings) {
        return Optional.ofNullable(open.get(settings.name()))
                .filter(used -> used.settings().ssh().equals(settings.ssh()))
                .filter(used -> used.settings().kubernetes().equals(settings.kubernetes()))
                .filter(used -> used.settings().seeds().equals(settings.seeds())
                        || settings.equals(saved.get(settings.name()))
                                && used.settingsToRemember().known().containsAll(settings.seeds()));
    }

    /** Whether the window is connected to these servers in mode OPERATE. */
    synchronized boolean isOperating(ConnectionSettings settings) {
        return session(settings)
                .filter(used -> used.mode() == ConnectionMode.OPERATE)
                .isPresent();
    }

    /** The passwords of the open connection to these servers, or else those in the keychain. */
    synchronized CompletionStage<Secrets> secretsInUse(ConnectionSettings settings) {
        return session(settings)
                .map(used -> inUse.get(settings.name()))
                .map(CompletableFuture::completedStage)
                .orElseGet(() -> secretsOf(settings.name()));
    }

    @Override
    public CompletionStage<ConnectReport> test(ConnectionSettings settings, Secrets secrets) {
        return CompletableFuture.supplyAsync(
                () -> ConnectionTester.test(
                        settings,
                        servers(settings, secrets),
                        sentinels(settings, secrets),
                        tunnel(settings, secrets),
                        ExchangeListener.NONE),
                threads);
    }

    /**
     * Connects to all saved deployments that the user has not closed, without showing any. Blocks while it reads their last day of history.
     *
     * @param awaitPaint returns when that history is on the screen
     */
    void reconnect(Runnable awaitPaint) {
        List<ConnectionSettings> wanted =
                saved().stream().filter(one -> one.listing().connects()).toList();
        loadLastDay(wanted);
        awaitPaint.run();
        wanted.forEach(one -> secretsOf(one.name()).thenAccept(secrets -> openOrAsk(one, secrets, window::add)));
    }

    private void openOrAsk(ConnectionSettings settings, Secrets known, Consumer<Deployment> show) {
        if (!settings.login().missing(known).isEmpty()) {
            window.onWindowThread(() -> window.passwordWanted().set(Optional.of(settings)));
        } else {
            open(settings, known, false, show);
        }
    }

    /** Loads the last day of history. Done before connecting: many connections keep the processors busy for seconds, and a locked keychain delays them further. */
    private void loadLastDay(List<ConnectionSettings> wanted) {
        long now = Time.REAL.nowMicros();
        Map<String, RecordedDay> days = new HashMap<>();
        try {
            for (ConnectionSettings one : wanted) {
                if (one.listing().history().isLocal()) {
                    days.put(one.name(), RecordedDay.read(recorder.history(), one.name(), now));
                }
            }
            window.onWindowThread(() -> window.fleet().showHistory(days, now));
        } catch (IOException | RuntimeException e) {
            // the History page shows the reason
            LoggerFactory.getLogger(RemoteConnections.class).debug("The history was not read", e);
        }
    }

    @Override
    public void open(ConnectionSettings settings, Secrets secrets, boolean save) {
        open(settings.with(new Login(settings.login().command(), secrets.purposes())), secrets, save, window::watch);
    }

    /** @param show called with the session on the thread of the window */
    private void open(ConnectionSettings settings, Secrets secrets, boolean save, Consumer<Deployment> show) {
        threads.execute(() -> {
            end(settings.name()).join();
            Optional<NodeSecret> login = NodeSecret.ofServers(settings, secrets.servers())
                    .map(own -> keep(own, settings.name(), Secrets.Purpose.SERVERS));
            RemoteSession session = Sessions.watch(
                    settings,
                    node -> login,
                    sentinels(settings, secrets).map(own -> keep(own, settings.name(), Secrets.Purpose.SENTINELS)),
                    tunnel(settings, secrets),
                    access.audit(settings),
                    Optional.of(place -> OperationService.on(place, access.journals())));
            session.keepIn(new EventLog(access.events(), settings.name()));
            offerHistory(session, secrets);
            session.setMigrating(() -> migrations.uses(settings.name()));
            session.throttleWhileHidden();
            synchronized (this) {
                if (writing.isShutdown()) {
                    session.close();
                    return;
                }
                open.put(settings.name(), session);
                inUse.put(settings.name(), secrets);
                recorder.follow(session);
                if (save) {
                    saved.put(settings.name(), settings.withSuppression(suppression(settings.name())));
                    writing.execute(this::saveFile);
                }
            }
            if (save) {
                storeSecrets(settings.name(), secrets);
            }
            window.onWindowThread(() -> show.accept(session));
        });
    }

    /** Gives the session its history, local or from a collector. A collector on the connection's own SSH server is reached with the same key and password. */
    private void offerHistory(RemoteSession session, Secrets secrets) {
        ConnectionSettings settings = session.settings();
        HistorySource source = settings.listing().history();
        SshSettings ssh = source.ssh();
        boolean isSameServer = ssh.host().equals(settings.ssh().host())
                && ssh.user().equals(settings.ssh().user())
                && !settings.ssh().isProxy()
                && (ssh.port() == settings.ssh().port()
                        || (ssh.port() == SshSettings.CONFIGURED_PORT
                                && settings.ssh().port() == SshSettings.DEFAULT_PORT));
        Tunnel tunnel = !ssh.enabled()
                ? Tunnel.NONE
                : isSameServer ? tunnel(settings, secrets) : new SshTunnel(ssh, access.secrets()::ssh);
        History local = recorder.history();
        session.offer(
                source.isLocal()
                        ? local
                        : new ForeignHistory(
                                source,
                                tunnel,
                                local,
                                () -> session.latest().topology().nodes()),
                tunnel);
    }

    @Override
    public synchronized boolean isBusy(String name) {
        return Optional.ofNullable(open.get(name))
                .flatMap(RemoteSession::operations)
                .flatMap(Operations::current)
                .filter(progress -> progress.state().isUnderWay())
                .isPresent();
    }

    /** Whether a connection of this name is open. */
    synchronized boolean isOpen(String name) {
        return open.containsKey(name);
    }

    /** Opens what the command line names. Passwords that are not saved come from the environment, as for commands. */
    void open(Opening.Connection wanted, Environment given) {
        CompletionStage<Secrets> secrets = wanted.isSaved()
                ? secretsOf(wanted.settings().name())
                : CompletableFuture.completedStage(given.secrets());
        secrets.thenAccept(known -> openOrAsk(wanted.settings(), known, window::watch));
    }

    private void storeSecrets(String name, Secrets secrets) {
        Keychain store = keychain.join();
        secrets.servers().ifPresent(secret -> store.write(name, Secrets.Purpose.SERVERS, secret));
        secrets.ssh().ifPresent(secret -> store.write(name, Secrets.Purpose.SSH, secret));
        secrets.sentinels().ifPresent(secret -> store.write(name, Secrets.Purpose.SENTINELS, secret));
    }

    private void saveFile() {
        try {
            file.update(before -> new Settings(before.window(), before.lastDeployment(), saved()));
        } catch (IOException e) {
            warn(String.valueOf(e.getMessage()));
        }
    }

    private void warn(String problem) {
        window.onWindowThread(() -> window.showNotice(new Notice(Notice.Severity.WARNING, problem)));
    }

    /** Records what was found about a deployment, if it is one of these connections. Never blocks. */
    void record(DeploymentStatus status) {
        recorder.note(status);
        rememberNodes(status.name());
    }

    /**
     * Saves new nodes and removed seeds at once, because this program may be killed. The next start needs other nodes if the seed is down.
     * A removed seed would show it an empty cluster.
     */
    private synchronized void rememberNodes(String name) {
        RemoteSession session = open.get(name);
        ConnectionSettings before = saved.get(name);
        if (session == null || before == null || writing.isShutdown()) {
            return;
        }
        ConnectionSettings now = session.settingsToRemember();
        if (!now.seeds().equals(session.settings().seeds()) && !now.seeds().containsAll(before.seeds())) {
            saved.put(name, now.withSuppression(before.suppression()));
            writing.execute(this::saveFile);
        } else if (before.seeds().containsAll(now.seeds())
                && !before.lastKnown().containsAll(now.lastKnown())) {
            saved.put(name, before.withLastKnown(now.lastKnown()));
            writing.execute(this::saveFile);
        }
    }

    private static SecretSupplier servers(ConnectionSettings settings, Secrets secrets) {
        Optional<NodeSecret> login = NodeSecret.ofServers(settings, secrets.servers());
        return node -> login;
    }

    private static Optional<NodeSecret> sentinels(ConnectionSettings settings, Secrets secrets) {
        return NodeSecret.ofSentinels(settings, secrets.sentinels());
    }

    private Tunnel tunnel(ConnectionSettings settings, Secrets secrets) {
        return access.tunnel(settings, secrets::ssh);
    }

    @Override
    public void close(String name) {
        end(name);
        synchronized (this) {
            saved.computeIfPresent(name, (same, one) -> one.with(one.listing().closed()));
            if (!writing.isShutdown()) {
                writing.execute(this::saveFile);
            }
        }
    }

    /** Ends the open session of this name. The future completes when it has ended. */
    private CompletableFuture<Void> end(String name) {
        RemoteSession session;
        synchronized (this) {
            session = open.remove(name);
            inUse.remove(name);
            if (session != null && saved.containsKey(name)) {
                saved.put(name, session.settingsToRemember().withSuppression(suppression(name)));
            }
        }
        if (session == null) {
            // wait for the queued tasks: a session that was closed a moment ago may still be writing
            return CompletableFuture.runAsync(() -> {}, writing);
        }
        window.onWindowThread(() -> window.remove(session));
        return CompletableFuture.runAsync(
                () -> {
                    recorder.leave(name);
                    session.close();
                },
                writing);
    }

    @Override
    public synchronized void allow(String name, AlarmSuppression suppression) {
        if (saved.containsKey(name) && !writing.isShutdown()) {
            saved.computeIfPresent(name, (same, before) -> before.withSuppression(suppression));
            writing.execute(this::saveFile);
        }
    }

    /** The accepted risks and announced work of a saved connection. */
    synchronized AlarmSuppression suppression(String name) {
        ConnectionSettings before = saved.get(name);
        return before == null ? AlarmSuppression.NONE : before.suppression();
    }

    @Override
    public synchronized void rename(String name, String newName) {
        end(name);
        Optional.ofNullable(saved.remove(name)).ifPresent(before -> saved.put(newName, before.withName(newName)));
        keychain.thenAcceptAsync(store -> store.delete(name), threads);
        // after the old session has ended, and before a new one begins
        writing.execute(() -> {
            saveFile();
            try {
                recorder.rename(name, newName);
                EventLog.rename(access.events(), name, newName);
            } catch (IOException e) {
                warn(String.valueOf(e.getMessage()));
            }
        });
    }

    @Override
    public void forget(String name) {
        synchronized (this) {
            saved.remove(name);
        }
        keychain.thenAcceptAsync(store -> store.delete(name), threads);
        writing.execute(this::saveFile);
        writing.execute(() -> {
            try {
                EventLog.delete(access.events(), name);
            } catch (IOException e) {
                LoggerFactory.getLogger(RemoteConnections.class).warn("The events of {} are still kept", name, e);
            }
        });
    }

    /** Stops a migration, ends every connection, and returns when everything is written. */
    @Override
    public void close() {
        migrations.close();
        synchronized (this) {
            Set.copyOf(open.keySet()).forEach(this::end);
            writing.shutdown();
        }
        threads.shutdown();
        writing.close();
        recorder.close();
    }

    /** Lets the saved connection follow a change of its password. */
    private NodeSecret keep(NodeSecret login, String name, Secrets.Purpose purpose) {
        return login.keptBy((old, next) -> {
            synchronized (this) {
                inUse.computeIfPresent(name, (same, before) -> before.with(purpose, next));
            }
            keychain.join().replace(name, purpose, old, next);
        });
    }
}
