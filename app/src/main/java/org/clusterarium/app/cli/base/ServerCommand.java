package org.clusterarium.app.cli.base;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.operation.preflight.DamagedClusterException;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings.Verification;
import org.clusterarium.model.deployment.DomainLines;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.TroubleWords;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Base of the commands that connect to a deployment. The options have the names that redis-cli gives them. */
public abstract class ServerCommand extends BaseCommand {
    static final String NO_PASSWORDS =
            "Do not pass passwords as arguments, because process lists show them: use REDISCLI_AUTH, --askpass or --pass-file.";

    @Option(
            names = "-h",
            paramLabel = "HOST",
            description = "Host name or address of a server (default 127.0.0.1 if you give -p).")
    private @Nullable String host;

    @Option(names = "-p", paramLabel = "PORT", description = "Port of the server (default 6379 if you give -h).")
    private @Nullable Integer port;

    @Option(names = "--user", paramLabel = "NAME", defaultValue = "", description = "User name on the servers.")
    private String user = "";

    @Option(names = "--askpass", description = "Ask for the password at the terminal.")
    private boolean ask;

    @Option(names = "--pass-file", paramLabel = "FILE", description = "File with the password in its first line.")
    private Optional<Path> passwordFile = Optional.empty();

    @Option(
            names = "--pass-command",
            paramLabel = "COMMAND",
            defaultValue = "",
            description = "Shell command that prints the password or token. It runs again for a new login.")
    private String passwordCommand = "";

    @Option(
            names = "--sentinel-user",
            paramLabel = "NAME",
            defaultValue = "",
            description = "User name on the Sentinels.")
    private String sentinelUser = "";

    @Option(
            names = "--sentinel-pass-file",
            paramLabel = "FILE",
            description = "File with the password of the Sentinels. Or set CLUSTERARIUM_SENTINEL_AUTH.")
    private Optional<Path> sentinelPasswordFile = Optional.empty();

    @Option(
            names = {"-a", "--pass"},
            hidden = true,
            arity = "0..1",
            fallbackValue = "",
            description = "Refused: process lists show it.")
    private @Nullable String refused;

    @Option(names = "--tls", description = "Use TLS.")
    private boolean tls;

    @Option(names = "--cacert", paramLabel = "FILE", defaultValue = "", description = "Certificate authority to trust.")
    private String caFile = "";

    @Option(names = "--cert", paramLabel = "FILE", defaultValue = "", description = "Client certificate.")
    private String certificateFile = "";

    @Option(
            names = "--key",
            paramLabel = "FILE",
            defaultValue = "",
            description = "Private key of the client certificate.")
    private String keyFile = "";

    @Option(
            names = "--sni",
            paramLabel = "NAME",
            defaultValue = "",
            description =
                    "Server name (SNI). A certificate must have this name or the address. Needed if members announce IP addresses that are not in them.")
    private String serverName = "";

    @Option(
            names = "--tls-skip-name-check",
            description = "Accept every name in certificates that the authority of --cacert signed.")
    private boolean skipsNameCheck;

    @Option(names = "--insecure", description = "Trust any certificate.")
    private boolean insecure;

    @Option(
            names = "--ssh",
            paramLabel = "[USER@]HOST[:PORT]",
            defaultValue = "",
            description = "Connect through this SSH server, or alias of ~/.ssh/config. It must be in known_hosts.")
    private String ssh = "";

    @Option(names = "--ssh-key", paramLabel = "FILE", defaultValue = "", description = "Private key for --ssh.")
    private String sshKey = "";

    @Option(
            names = "--socks5",
            paramLabel = "HOST:PORT",
            defaultValue = "",
            description = "Connect through this SOCKS5 proxy.")
    private String proxy = "";

    @Option(
            names = "--address-map",
            paramLabel = "ANNOUNCED=REACHABLE",
            description = {
                "Use another address for a node (containers, NAT). Can be repeated.",
                "The program finds published ports by itself."
            })
    private List<String> addresses = new ArrayList<>();

    @Option(
            names = "--zone",
            paramLabel = "ZONE=ADDRESSES",
            description =
                    "Put these addresses or machines into a zone, as in a=10.0.0.1,10.0.0.2. Can be repeated. The default is the availability-zone of Valkey.")
    private List<String> zones = new ArrayList<>();

    @Option(
            names = "--machine",
            paramLabel = "NAME=ADDRESSES",
            description = "Say that these addresses share a machine, as containers do. Can be repeated.")
    private List<String> machines = new ArrayList<>();

    /** Only {@code --help} shows the help, because {@code -h} is the host here. */
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
    private boolean help;

    @Option(names = "--connection", paramLabel = "NAME", description = "Use a connection that was saved in the window.")
    private @Nullable String saved;

    @Mixin
    private final KubeOptions kube = new KubeOptions();

    private final List<Session> open = new ArrayList<>();

    /** Connects read-only to one deployment. */
    protected final Session observe(List<String> seeds) throws IOException {
        return connect(request(seeds), ConnectionMode.OBSERVE, "");
    }

    /**
     * Connects to one deployment.
     *
     * @param confirmation typed name of the connection, empty for none
     */
    protected final Session connect(ConnectionRequest request, ConnectionMode mode, String confirmation)
            throws IOException {
        GatewayLimits limits = mode == ConnectionMode.OPERATE ? GatewayLimits.OPERATION : GatewayLimits.REMOTE;
        Session session = connect(request, new Sessions.Options(mode, limits, confirmation, true));
        session.requireOneCluster();
        return session;
    }

    /** Connects to servers that may belong to several clusters. All connections end with the command. */
    public final Session connect(ConnectionRequest request, Sessions.Options options) throws IOException {
        return keep(sessions(environment).open(request, options));
    }

    /** Opens sessions with these logins. Warnings go to the console. */
    protected final Sessions sessions(Environment logins) {
        return new Sessions(logins, console::warn, TroubleWords::inEnglish);
    }

    protected final Session keep(Session session) {
        open.add(session);
        return session;
    }

    @Override
    protected int fail(Throwable failure) {
        String why = Console.explain(failure);
        if (failure instanceof DamagedClusterException damaged
                && !damaged.findings().isEmpty()) {
            FindingWords words = FindingWords.forTerminal(damaged.topology(), Locale.ENGLISH);
            why += (why.endsWith(" ") ? "" : "; ")
                    + String.join(
                            "; ", words.describeGrouped(damaged.findings()).values());
        }
        for (Session session : open) {
            why = session.withAddresses(why);
        }
        return console.failed(why);
    }

    @Override
    protected final void close() {
        while (!open.isEmpty()) {
            open.removeLast().close();
        }
    }

    /** Whether the option is a connection option declared in this class. */
    public static boolean isConnectionOption(OptionSpec option) {
        return option.userObject() instanceof Field field
                && (field.getDeclaringClass() == ServerCommand.class || field.getDeclaringClass() == KubeOptions.class)
                && !option.usageHelp();
    }

    /** Returns the connection request, or empty if the user named neither a node nor a saved connection. */
    protected final Optional<ConnectionRequest> requestIfNamed(List<String> texts) {
        return texts.isEmpty() && !isServerNamed() && !kube.areGiven() ? Optional.empty() : Optional.of(request(texts));
    }

    /**
     * The connection that the options describe.
     *
     * @param texts further addresses or URIs
     * @throws ParameterException if no node is named, or one cannot be read
     */
    protected final ConnectionRequest request(List<String> texts) {
        if (kube.readsSecrets() && !kube.areGiven()) {
            throw usageError("--read-secrets needs --context or --namespace.");
        }
        return checked(() -> kube.areGiven() ? onKubernetes(texts) : parse(texts));
    }

    /** Returns the request for a saved connection, with the password options of this command. */
    protected final ConnectionRequest withPasswordOptions(ConnectionRequest saved) {
        return saved.as(saved.settings().user(), passwordFile, ask).withPasswordCommand(passwordCommand());
    }

    private String passwordCommand() {
        if (!passwordCommand.isEmpty() && (ask || passwordFile.isPresent())) {
            throw usageError("Use only one of --pass-command, --pass-file and --askpass.");
        }
        return passwordCommand;
    }

    private ConnectionRequest onKubernetes(List<String> texts) {
        if (saved != null || !ssh.isEmpty() || !proxy.isEmpty()) {
            throw usageError("--context and --namespace cannot be used with --connection, --ssh or --socks5.");
        }
        Map<Boolean, List<String>> isName = texts.stream()
                .distinct()
                .collect(Collectors.partitioningBy(text -> !SeedText.hasColon(text) && !text.contains("@")));
        List<String> names = isName.getOrDefault(true, List.of());
        if (names.size() > 1) {
            throw usageError("Surplus argument: '" + names.getLast() + "'. This command takes one deployment.");
        }
        ConnectionRequest given = parse(isName.getOrDefault(false, List.of()));
        boolean hasPassword = ask
                || passwordFile.isPresent()
                || !passwordCommand.isEmpty()
                || environment.secrets().servers().isPresent();
        return given.with(kube.locate(given.settings(), names.stream().findFirst(), hasPassword, environment));
    }

    /** Whether the options name a context or a namespace of Kubernetes. */
    protected final boolean isOnKubernetes() {
        return kube.areGiven();
    }

    /** Whether a word names the servers: it is an address, or a deployment on Kubernetes. */
    protected final boolean namesServers(String word) {
        return SeedText.hasColon(word) || kube.isDeployment(word, environment);
    }

    private ConnectionRequest parse(List<String> texts) {
        // name:password@host, without the redis:// that would make it an address
        boolean hasLogin =
                texts.stream().map(SeedText::plain).anyMatch(text -> text.contains("@") && !text.contains("://"));
        if (refused != null || hasLogin) {
            throw usageError(NO_PASSWORDS);
        }
        SeedText.Parsed parsed = SeedText.parse(String.join(" ", texts));
        if (parsed.password().isPresent()) {
            throw usageError(NO_PASSWORDS);
        }
        requireNoStrayWord(texts);
        warnOfIgnoredDatabase(texts);
        List<NodeAddress> seeds = new ArrayList<>(parsed.seeds());
        if (host != null || port != null) {
            seeds.addAll(SeedText.parse(
                            (host == null ? "127.0.0.1" : host) + ":" + (port == null ? SeedText.DEFAULT_PORT : port))
                    .seeds());
        }
        if (seeds.isEmpty() && saved == null && !kube.areGiven()) {
            throw usageError("Name a node of the deployment (host:port, a redis:// URI, -h and -p) or --connection.");
        }
        ConnectionSettings settings = new ConnectionSettings(
                        saved != null
                                ? saved
                                : seeds.isEmpty() ? "" : seeds.get(0).hostAndPort(),
                        ConnectionLabel.NONE,
                        seeds,
                        user.isEmpty() ? parsed.user() : user,
                        tls(parsed.encrypted()),
                        tunnel(),
                        map(),
                        List.of())
                .with(new FailureDomains(names("--machine", machines), names("--zone", zones)));
        return new ConnectionRequest(
                        Optional.ofNullable(saved),
                        settings,
                        seeds,
                        passwordFile,
                        ask,
                        Optional.empty(),
                        new ConnectionRequest.SentinelLogin(sentinelUser, sentinelPasswordFile))
                .withPasswordCommand(passwordCommand());
    }

    private SshSettings tunnel() {
        if (proxy.isEmpty()) {
            return ssh.isEmpty() ? SshSettings.NONE : ssh("--ssh", ssh);
        } else if (!ssh.isEmpty()) {
            throw usageError(
                    "Use either --ssh or --socks5. To reach the SSH server through a proxy, set its ProxyCommand in ~/.ssh/config.");
        }
        return SshSettings.parseProxy(proxy)
                .orElseThrow(() -> usageError("--socks5 needs HOST:PORT, without a user or password."));
    }

    /** Any word could be a host name. Beside a full address, one without a port is a surplus argument, and must not get the password. */
    private void requireNoStrayWord(List<String> texts) {
        if (isServerNamed() || texts.stream().anyMatch(SeedText::hasColon)) {
            texts.stream().filter(text -> !SeedText.hasColon(text)).findFirst().ifPresent(word -> {
                throw usageError("Surplus argument: '" + word + "'. If it is a server, write it as HOST:PORT.");
            });
        }
    }

    /**
     * For commands whose last word may look like an address: a word between the node and that word would be ignored without notice.
     *
     * @throws ParameterException if more than one word or option names the server
     */
    protected final List<String> requireOneSeed(List<String> seeds) {
        if (seeds.size() > (isServerNamed() ? 0 : 1)) {
            // parse them first, so that a password is refused and not printed
            request(seeds);
            throw usageError("Surplus argument: '" + seeds.getLast()
                    + "'. This command takes one address, and works on one key or node.");
        }
        return seeds;
    }

    /** Whether this command works on the one database that an address names. */
    protected boolean selectsDatabase() {
        return false;
    }

    private void warnOfIgnoredDatabase(List<String> addresses) {
        int database = SeedText.database(addresses);
        if (database != 0 && !selectsDatabase()) {
            console.warn(
                    "this command works on whole servers, so it ignores the database " + database + " in the address.");
        }
    }

    /** Whether a node or a saved connection is named by an option. */
    protected final boolean isServerNamed() {
        return host != null || port != null || saved != null;
    }

    /** @throws ParameterException unless the text is one address */
    protected final NodeAddress address(String text) {
        SeedText.Parsed parsed = checked(() -> SeedText.parse(text));
        if (parsed.password().isPresent()) {
            throw usageError(NO_PASSWORDS);
        }
        List<NodeAddress> addresses = parsed.seeds();
        if (addresses.size() != 1) {
            throw usageError("One address is needed, as HOST:PORT: " + text);
        }
        return addresses.get(0);
    }

    /** Returns the seed addresses of a command whose last word names a node: the words before it, or that node's address if no other is given. */
    protected final List<String> seedsBeforeNode(List<String> words) {
        boolean isAlone = words.size() == 1 && !isServerNamed() && SeedText.hasColon(words.get(0));
        return isAlone ? words : beforeLast(words);
    }

    /**
     * The addresses before the last word.
     *
     * @throws ParameterException if there are several, and none has a port
     */
    protected final List<String> beforeLast(List<String> words) {
        List<String> seeds = words.subList(0, words.size() - 1);
        if (seeds.size() > 1 && seeds.stream().noneMatch(SeedText::hasColon)) {
            throw usageError("Too many arguments. To name several servers, write each as HOST:PORT.");
        }
        return seeds;
    }

    private TlsSettings tls(boolean encrypted) {
        if (skipsNameCheck && caFile.isEmpty()) {
            throw usageError(
                    "--tls-skip-name-check needs --cacert: public authorities sign certificates for every web site.");
        }
        Verification verification =
                insecure ? Verification.NOTHING : skipsNameCheck ? Verification.CHAIN : Verification.FULL;
        return new TlsSettings(tls || encrypted, caFile, certificateFile, keyFile, serverName, verification);
    }

    /**
     * Parses the address of an SSH server.
     *
     * @param where the place where it was typed, for the error message
     * @param login [USER@]HOST[:PORT]
     */
    protected final SshSettings ssh(String where, String login) {
        return SshSettings.parse(login, sshKey)
                .orElseThrow(() -> usageError(where + " needs [USER@]HOST[:PORT], without a password."));
    }

    private static Map<String, String> names(String option, List<String> values) {
        return DomainLines.parse(
                values,
                _ -> option + " needs NAME=ADDRESS,ADDRESS. A name has letters, digits, dots and hyphens.",
                address -> option + " gives " + address + " two names.");
    }

    private AddressMap map() {
        List<AddressMap.Entry> entries = new ArrayList<>();
        for (String pair : addresses) {
            List<NodeAddress> both =
                    SeedText.parse(SeedText.plain(pair).replace('=', ' ')).seeds();
            if (both.size() != 2) {
                throw usageError("--address-map needs ANNOUNCED=REACHABLE: " + pair);
            }
            entries.add(new AddressMap.Entry(Optional.empty(), both.get(0), both.get(1)));
        }
        return new AddressMap(entries);
    }

    /** Nodes of the deployment, for commands that take no other words. */
    public static final class Seeds {
        @Parameters(
                paramLabel = "HOST:PORT",
                arity = "0..*",
                description = "Nodes of the deployment, or redis:// URIs. One is enough.")
        public List<String> all = new ArrayList<>();
    }

    /** The {@code --confirm} option: the user must type the connection's name to change a production deployment. */
    public static final class Confirmation {
        @Option(
                names = "--confirm",
                paramLabel = "NAME",
                defaultValue = "",
                description = "Name of the saved connection. Needed for changes if it is labelled PROD.")
        public String name = "";
    }
}
