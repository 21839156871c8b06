package org.clusterarium.app.engine.session;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.clusterarium.app.engine.connect.AuditLog;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.HostResolver;
import org.clusterarium.app.engine.connect.KubeTunnel;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.SshTunnel;
import org.clusterarium.app.engine.kubernetes.KubeDeployment;
import org.clusterarium.app.engine.kubernetes.UserKubeconfig;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.storage.Keychain;
import org.clusterarium.app.engine.storage.KnownServers;
import org.clusterarium.app.engine.storage.PasswordFile;
import org.clusterarium.app.engine.storage.Settings;
import org.clusterarium.app.engine.storage.SettingsFile;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Login;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.text.OperatingSystem;
import org.clusterarium.model.topology.NodeAddress;
import org.slf4j.LoggerFactory;

/**
 * The process environment of a command, and what derives from it: folders, saved connections, passwords and the audit log.
 *
 * @param variables the environment variables
 * @param in standard input
 * @param border restricts connections to the servers of one lab; empty to allow all servers
 */
public record Environment(
        Properties properties, Map<String, String> variables, InputStream in, Optional<LabBorder> border) {
    /** Environment variable with the password, as redis-cli names it. */
    public static final String PASSWORD_VARIABLE = "REDISCLI_AUTH";
    /** The variable with the password of a server outside the deployment. */
    public static final String OTHER_PASSWORD_VARIABLE = "CLUSTERARIUM_FROM_AUTH";
    /** The variable with the password of Sentinels that have one of their own. */
    public static final String SENTINEL_PASSWORD_VARIABLE = "CLUSTERARIUM_SENTINEL_AUTH";
    /** The variable with the password of the SSH server, or of the key file. */
    public static final String SSH_PASSWORD_VARIABLE = "CLUSTERARIUM_SSH_PASSWORD";

    /** Variable that names the folder of the settings. The system property {@code clusterarium.config.dir} wins over it. */
    public static final String CONFIG_VARIABLE = "CLUSTERARIUM_CONFIG_DIR";

    /** The variable that names the folder of audit log, journals and history. The property {@code clusterarium.state.dir} does the same. */
    public static final String STATE_VARIABLE = "CLUSTERARIUM_STATE_DIR";

    public Environment(Properties properties, Map<String, String> variables, InputStream in) {
        this(properties, variables, in, Optional.empty());
    }

    /** @throws IllegalArgumentException if no connection of the name is saved, or a server may not be reached */
    public ConnectionSettings settings(ConnectionRequest request) {
        if (border.isPresent()) {
            request.seeds().forEach(border.get()::require);
        }
        if (request.saved().isEmpty()) {
            return request.settings();
        }
        String name = request.saved().get();
        ConnectionSettings saved = saved().stream()
                .filter(connection -> connection.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No connection is saved as " + name));
        ConnectionSettings given = request.settings();
        TlsSettings tls = given.tls().enabled() ? given.tls() : saved.tls();
        return new ConnectionSettings(
                saved.name(),
                saved.label(),
                request.seeds().isEmpty() ? saved.seeds() : request.seeds(),
                given.user().isEmpty() ? saved.user() : given.user(),
                tls,
                given.ssh().enabled() ? given.ssh() : saved.ssh(),
                saved.addressMap().with(given.addressMap().entries()),
                saved.lastKnown(),
                saved.suppression(),
                saved.listing(),
                saved.sentinelUser(),
                login(saved, given),
                given.domains().over(saved.domains()),
                saved.kubernetes());
    }

    /** What was saved about the password holds only for the saved user. */
    private static Login login(ConnectionSettings saved, ConnectionSettings given) {
        String command = given.login().command();
        return (given.user().isEmpty() ? saved.login() : Login.NONE)
                .withCommand(command.isEmpty() ? saved.login().command() : command);
    }

    /** The machines and zones of servers that are no members yet. The hosts of a lab may share an IP address. */
    public FailureDomains domainsOfNewcomers(Session session) {
        return border.map(LabBorder::domains).orElseGet(session.domains());
    }

    /** The connections that the window has saved. */
    public List<ConnectionSettings> saved() {
        return new SettingsFile(settingsFile())
                .connections(
                        problem -> LoggerFactory.getLogger(Environment.class).warn("{}", problem));
    }

    /**
     * Takes a removed server out of the saved connections that begin with it. It would show them an empty deployment.
     *
     * @param ssh through which the addresses are reached; behind another SSH server they mean other machines
     * @param remaining become the seeds of a connection that has no other
     */
    public void dropSeed(NodeAddress removed, List<NodeAddress> remaining, SshSettings ssh) throws IOException {
        BiPredicate<NodeAddress, NodeAddress> leadsTo = ssh.enabled()
                ? (seed, server) -> seed.hostAndPort().equals(server.hostAndPort())
                : new HostResolver(Time.REAL)::leadsTo;
        // the name of a service has the addresses of several servers, and stays useful
        Predicate<NodeAddress> isRemoved =
                seed -> leadsTo.test(seed, removed) && remaining.stream().noneMatch(other -> leadsTo.test(seed, other));
        UnaryOperator<ConnectionSettings> drop =
                one -> one.ssh().equals(ssh) && one.seeds().stream().anyMatch(isRemoved)
                        ? one.withLastKnown(remaining).without(isRemoved)
                        : one;
        if (saved().stream().anyMatch(one -> !drop.apply(one).equals(one))) {
            new SettingsFile(settingsFile())
                    .update(before -> new Settings(
                            before.window(),
                            before.lastDeployment(),
                            before.connections().stream().map(drop).toList()));
        }
    }

    /** The PROD guard. A connection given by name uses its own label, as in the window; one given by addresses gets the labels of all saved connections to them. */
    ProductionGuard guard(ConnectionRequest request, ConnectionSettings settings, String confirmation) {
        return new ProductionGuard(
                settings,
                request.seeds().isEmpty() && request.settings().kubernetes().isEmpty() ? List.of() : saved(),
                confirmation);
    }

    /** The password from file, terminal, command, environment or keychain, in this order; none if there is none. */
    public SecretSupplier secrets(ConnectionRequest request, ConnectionSettings settings) throws IOException {
        boolean isGiven = request.passwordFile().isPresent() || request.ask();
        Optional<NodeSecret> own = isGiven
                ? NodeSecret.given(settings.user(), password(request))
                : NodeSecret.ofServers(
                        settings, settings.login().command().isEmpty() ? password(request) : Optional.empty());
        own.ifPresent(login -> keep(login, request, Secrets.Purpose.SERVERS));
        Optional<String> address =
                request.other().flatMap(ConnectionRequest.OtherServer::address).map(NodeAddress::hostAndPort);
        if (address.isEmpty()) {
            return node -> own;
        }
        Optional<NodeSecret> ofOther = otherSecret(request);
        return node -> node.hostAndPort().equals(address.get()) ? ofOther : own;
    }

    /** The login of the server outside the deployment; empty if none was given. */
    private Optional<NodeSecret> otherSecret(ConnectionRequest request) throws IOException {
        if (request.other().isEmpty()) {
            return Optional.empty();
        }
        ConnectionRequest.OtherServer other = request.other().get();
        return NodeSecret.given(
                other.user(), givenPassword(other.passwordFile(), other.ask(), OTHER_PASSWORD_VARIABLE));
    }

    /** Logs in at the server from which a plan imports keys, if the user gave a login for it. */
    public void logInAtSource(Session session, ConnectionRequest request, Plan plan) throws IOException {
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.ImportKeys keys) {
                otherSecret(request).ifPresent(secret -> session.gateway().logIn(keys.source(), Optional.of(secret)));
                return;
            }
        }
    }

    /** The login of Sentinels that have one of their own; empty if none was given. */
    public Optional<NodeSecret> sentinelSecret(ConnectionRequest request) throws IOException {
        return NodeSecret.ofSentinels(
                        settings(request).withSentinelUser(sentinelUser(request)),
                        givenPassword(request.sentinels().passwordFile(), false, SENTINEL_PASSWORD_VARIABLE)
                                .or(() -> request.saved()
                                        .flatMap(name -> Keychain.open().read(name, Secrets.Purpose.SENTINELS))))
                .map(login -> keep(login, request, Secrets.Purpose.SENTINELS));
    }

    /** Lets a saved connection follow a change of its password. */
    private static NodeSecret keep(NodeSecret login, ConnectionRequest request, Secrets.Purpose purpose) {
        return login.keptBy(
                (old, next) -> request.saved().ifPresent(name -> Keychain.open().replace(name, purpose, old, next)));
    }

    /** The user of Sentinels that the request names, or else that of its saved connection; empty for their default user. */
    public String sentinelUser(ConnectionRequest request) {
        return request.sentinels().user().isEmpty()
                ? settings(request).sentinelUser()
                : request.sentinels().user();
    }

    private Optional<char[]> password(ConnectionRequest request) throws IOException {
        return givenPassword(request.passwordFile(), request.ask(), PASSWORD_VARIABLE)
                .or(() -> keptPassword(request));
    }

    /** Whether the request names a saved connection that has a password command, or a password in the keychain. */
    public boolean hasKeptPassword(ConnectionRequest request) {
        return saved().stream()
                        .anyMatch(one -> request.saved().equals(Optional.of(one.name()))
                                && !one.login().command().isEmpty())
                || keptPassword(request).isPresent();
    }

    /** The password of a saved connection; empty if the request names none, or the keychain has none. */
    private static Optional<char[]> keptPassword(ConnectionRequest request) {
        return request.saved().flatMap(name -> Keychain.open().read(name, Secrets.Purpose.SERVERS));
    }

    /** The passwords from the environment variables. */
    public Secrets secrets() {
        return new Secrets(
                variable(PASSWORD_VARIABLE), variable(SSH_PASSWORD_VARIABLE), variable(SENTINEL_PASSWORD_VARIABLE));
    }

    private Optional<char[]> variable(String name) {
        return Optional.ofNullable(variables.get(name))
                .filter(value -> !value.isEmpty())
                .map(String::toCharArray);
    }

    private Optional<char[]> givenPassword(Optional<Path> file, boolean ask, String name) throws IOException {
        if (file.isPresent()) {
            return Optional.of(PasswordFile.read(file.get(), LoggerFactory.getLogger(Environment.class)::warn)
                    .toCharArray());
        }
        if (ask) {
            java.io.Console console = System.console();
            if (console == null) {
                throw new IOException("There is no terminal to ask for the password; use " + name + " or a file");
            }
            return Optional.ofNullable(console.readPassword("Please input password: "));
        }
        return variable(name);
    }

    public Tunnel tunnel(ConnectionSettings settings) {
        if (border.isPresent()) {
            return border.get().tunnel();
        }
        return tunnel(settings, () -> sshPassword(settings.name()));
    }

    /** @param sshPassword is asked for at each login at an SSH server */
    public Tunnel tunnel(ConnectionSettings settings, Supplier<Optional<char[]>> sshPassword) {
        return settings.kubernetes().isPresent()
                ? new KubeTunnel(
                        new KubeDeployment(kubeconfig(), settings.kubernetes().get()))
                : SshTunnel.of(settings.ssh(), sshPassword);
    }

    public UserKubeconfig kubeconfig() {
        return new UserKubeconfig(properties, variables);
    }

    /** @param name of the connection whose password may be in the keychain */
    public SshTunnel ssh(SshSettings server, String name) {
        return new SshTunnel(server, () -> sshPassword(name));
    }

    private Optional<char[]> sshPassword(String name) {
        return variable(SSH_PASSWORD_VARIABLE).or(() -> Keychain.open().read(name, Secrets.Purpose.SSH));
    }

    /** The path of {@code settings.json}; the file need not exist. */
    public Path settingsFile() {
        String folder = properties.getProperty("clusterarium.config.dir", variables.getOrDefault(CONFIG_VARIABLE, ""));
        return (folder.isBlank() ? UserFolders.of(properties, variables).config() : Path.of(folder))
                .resolve("settings.json");
    }

    public Path stateFolder() {
        String folder = properties.getProperty("clusterarium.state.dir", variables.getOrDefault(STATE_VARIABLE, ""));
        return folder.isBlank() ? UserFolders.of(properties, variables).state() : Path.of(folder);
    }

    public OperatingSystem system() {
        return OperatingSystem.of(properties);
    }

    private Path ownFolder(String name) {
        return stateFolder().resolve(name);
    }

    /** Where the journals of operations are; it need not exist. */
    public Path journals() {
        return ownFolder("operations");
    }

    /** @param warnings gets a line for each journal that cannot be read */
    public OperationJournals journals(Consumer<String> warnings) {
        return new OperationJournals(journals(), warnings);
    }

    /** Where operations save copies of data; it need not exist. */
    public Path backups() {
        return ownFolder("backups");
    }

    /** The folder for the records and in-transit data of migrations; it need not exist. */
    public Path migrations() {
        return ownFolder("migrations");
    }

    /** Whether the environment has a password for a server outside the deployment. */
    public boolean hasOtherPassword() {
        return variable(OTHER_PASSWORD_VARIABLE).isPresent();
    }

    /** Returns a copy for the source of a migration, whose password is in {@link #OTHER_PASSWORD_VARIABLE}. */
    public Environment forSource() {
        Map<String, String> changed = new HashMap<>(variables);
        changed.put(PASSWORD_VARIABLE, variables.getOrDefault(OTHER_PASSWORD_VARIABLE, ""));
        return new Environment(properties, changed, in, border);
    }

    /** Returns a copy that has these passwords, and takes none from the environment. */
    public Environment with(Secrets secrets) {
        Map<String, String> changed = new HashMap<>(variables);
        Map.of(
                        PASSWORD_VARIABLE,
                        secrets.servers(),
                        SSH_PASSWORD_VARIABLE,
                        secrets.ssh(),
                        SENTINEL_PASSWORD_VARIABLE,
                        secrets.sentinels())
                .forEach((name, secret) ->
                        changed.put(name, secret.map(String::new).orElse("")));
        return new Environment(properties, changed, in, border);
    }

    /** The stored record of which servers outside clusters belong together. */
    public KnownServers knownServers() {
        return KnownServers.in(stateFolder(), Time.REAL);
    }

    /** The folder with the server event history of each connection. */
    public Path events() {
        return ownFolder("events");
    }

    /** The file with the history of all deployments; it need not exist. */
    public Path history() {
        return ownFolder("history").resolve("history.sqlite");
    }

    public AuditLog audit(ConnectionSettings settings) {
        Path folder = ownFolder("audit");
        return new AuditLog(folder, settings, properties.getProperty("user.name", "?"), Clock.systemUTC());
    }
}
