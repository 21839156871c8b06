package org.clusterarium.views.wizard.connect;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.ConnectionSettings.Listing;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.DomainLines;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.HistorySource;
import org.clusterarium.model.deployment.Login;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.Messages;

/** The fields of the connection dialog, and their conversion from and to settings. Use on the window's thread. */
public final class ConnectForm {
    private final Messages texts;
    private final StringProperty name = new SimpleStringProperty("");
    private final ObjectProperty<ConnectionLabel> label = new SimpleObjectProperty<>(ConnectionLabel.NONE);
    private final StringProperty group = new SimpleStringProperty("");
    private final StringProperty history = new SimpleStringProperty("");
    private final StringProperty seeds = new SimpleStringProperty("");
    private final StringProperty user = new SimpleStringProperty("");
    private final StringProperty password = new SimpleStringProperty("");
    private final StringProperty passwordCommand = new SimpleStringProperty("");
    private final StringProperty sentinelUser = new SimpleStringProperty("");
    private final StringProperty sentinelPassword = new SimpleStringProperty("");
    private final BooleanProperty tls = new SimpleBooleanProperty();
    private final StringProperty caFile = new SimpleStringProperty("");
    private final StringProperty certificateFile = new SimpleStringProperty("");
    private final StringProperty keyFile = new SimpleStringProperty("");
    private final StringProperty serverName = new SimpleStringProperty("");
    private final ObjectProperty<TlsSettings.Verification> verification =
            new SimpleObjectProperty<>(TlsSettings.Verification.FULL);
    private final BooleanProperty ssh = new SimpleBooleanProperty();
    private final StringProperty sshServer = new SimpleStringProperty("");
    private final StringProperty sshKeyFile = new SimpleStringProperty("");
    private final StringProperty knownHostsFile = new SimpleStringProperty("");
    private final StringProperty sshPassword = new SimpleStringProperty("");
    private final StringProperty proxy = new SimpleStringProperty("");
    private final StringProperty addressMap = new SimpleStringProperty("");
    private final StringProperty zones = new SimpleStringProperty("");
    private final StringProperty machines = new SimpleStringProperty("");
    private AddressMap knownAddresses = AddressMap.EMPTY;
    /** The deployment on Kubernetes that the user has chosen, with the name of its connection unless the user types one. */
    private Optional<KubernetesViewModel.Choice> choice = Optional.empty();

    private String proposedName = "";
    private ConnectionSettings filled = ConnectionSettings.to("", List.of());

    ConnectForm(Messages texts) {
        this.texts = texts;
        seeds.subscribe(this::followScheme);
    }

    /** Ticks TLS as soon as a URI asks for it, so that its fields can be filled before the first attempt. */
    private void followScheme(String typed) {
        try {
            tls.set(tls.get() || SeedText.parse(typed).encrypted());
        } catch (IllegalArgumentException unfinished) {
            // the user is still typing; settings() reports what stays wrong
        }
    }

    void fill(ConnectionSettings settings) {
        filled = settings;
        choice = Optional.empty();
        proposedName = "";
        group.set(settings.listing().group());
        history.set(settings.listing().history().text());
        name.set(settings.name());
        label.set(settings.label());
        seeds.set(settings.seeds().stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(" ")));
        user.set(settings.user());
        sentinelUser.set(settings.sentinelUser());
        password.set("");
        sentinelPassword.set("");
        tls.set(settings.tls().enabled());
        caFile.set(settings.tls().caFile());
        certificateFile.set(settings.tls().certificateFile());
        keyFile.set(settings.tls().keyFile());
        serverName.set(settings.tls().serverName());
        verification.set(settings.tls().verification());
        SshSettings server = settings.ssh();
        ssh.set(server.enabled() && !server.isProxy());
        sshServer.set(ssh.get() ? server.server() : "");
        proxy.set(server.isProxy() ? server.server() : "");
        passwordCommand.set(settings.login().command());
        sshKeyFile.set(server.keyFile());
        knownHostsFile.set(server.knownHostsFile());
        sshPassword.set("");
        zones.set(DomainLines.text(settings.domains().zones()));
        machines.set(DomainLines.text(settings.domains().machines()));
        knownAddresses = settings.addressMap();
        addressMap.set(AddressMapText.of(knownAddresses));
    }

    /** Leads the connection to a deployment on Kubernetes. */
    void choose(KubernetesViewModel.Choice chosen, String title) {
        choice = Optional.of(chosen);
        proposedName = title;
        seeds.set(filled.at(chosen.workload()).seeds().stream()
                .map(NodeAddress::hostAndPort)
                .collect(Collectors.joining(" ")));
    }

    /** Forgets the deployment on Kubernetes. The addresses of its pods mean other machines in the user's network, which must get no password. */
    void leaveKubernetes() {
        if (usesKubernetes()) {
            seeds.set("");
            filled = ConnectionSettings.to("", List.of());
            choice = Optional.empty();
            proposedName = "";
        }
    }

    boolean usesKubernetes() {
        return choice.isPresent() || filled.kubernetes().isPresent();
    }

    void fillSecrets(Secrets secrets) {
        secrets.servers().ifPresent(secret -> password.set(new String(secret)));
        secrets.ssh().ifPresent(secret -> sshPassword.set(new String(secret)));
        secrets.sentinels().ifPresent(secret -> sentinelPassword.set(new String(secret)));
    }

    void clearSecrets() {
        password.set("");
        sentinelPassword.set("");
        sshPassword.set("");
    }

    void addProposedAddresses(ConnectReport report) {
        knownAddresses = knownAddresses.with(report.proposal().entries());
        if (!report.proposal().entries().isEmpty()) {
            addressMap.set(AddressMapText.of(knownAddresses));
        }
    }

    /**
     * The settings entered in the form.
     *
     * @param isTaken whether a name belongs to another connection
     * @throws IllegalArgumentException with a message for the user, if a value is missing or cannot be parsed
     */
    ConnectionSettings settings(Predicate<String> isTaken) {
        SeedText.Parsed parsed = SeedText.parse(seeds.get());
        if (parsed.seeds().isEmpty()) {
            throw new IllegalArgumentException(texts.get("problem.seeds"));
        }
        tls.set(tls.get() || parsed.encrypted());
        parsed.password().ifPresent(secret -> {
            // move a URI's password to its own field, where it is neither shown nor saved with the addresses
            password.set(secret);
            user.set(parsed.user());

            seeds.set(parsed.seeds().stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(" ")));
        });
        String unnamed =
                choice.isPresent() ? proposedName : parsed.seeds().getFirst().hostAndPort();
        String title = name.get().isBlank() ? unnamed : name.get().strip();
        if (isTaken.test(title)) {
            throw new IllegalArgumentException(texts.get("problem.name", title));
        }
        ConnectionSettings typed = new ConnectionSettings(
                        title,
                        label.get(),
                        parsed.seeds(),
                        user.get().isBlank() ? parsed.user() : user.get().strip(),
                        new TlsSettings(
                                tls.get(),
                                fileName(caFile),
                                fileName(certificateFile),
                                fileName(keyFile),
                                serverName.get().strip(),
                                verification.get()),
                        sshSettings(),
                        AddressMapText.parse(addressMap.get(), knownAddresses, texts),
                        lastKnown(parsed.seeds()))
                .with(new FailureDomains(names("machines", machines), names("zones", zones)))
                .withSentinelUser(sentinelUser.get().strip())
                .with(Login.NONE.withCommand(passwordCommand.get().strip()))
                .with(new Listing(group.get().strip(), true, historySource()));
        return choice.map(chosen ->
                        typed.through(chosen.context(), chosen.namespace(), chosen.workload(), chosen.readsSecrets()))
                .orElseGet(() -> typed.through(filled.kubernetes()));
    }

    /** The other nodes of the saved connection. They must not get the password once the form names other servers. */
    private List<NodeAddress> lastKnown(List<NodeAddress> typed) {
        boolean isSame = filled.ssh().equals(sshSettings())
                && filled.seeds().stream()
                        .map(NodeAddress::hostAndPort)
                        .toList()
                        .equals(typed.stream().map(NodeAddress::hostAndPort).toList());
        return isSame ? filled.lastKnown() : List.of();
    }

    private Map<String, String> names(String field, StringProperty lines) {
        return DomainLines.parse(
                lines.get().lines().toList(),
                number -> texts.get("problem." + field, number),
                address -> texts.get("problem." + field + ".twice", address));
    }

    private HistorySource historySource() {
        HistorySource source = new HistorySource(history.get().strip());
        if (!source.isValid()) {
            throw new IllegalArgumentException(texts.get("problem.history"));
        }
        return source;
    }

    Secrets secrets() {
        return Secrets.typed(password.get(), ssh.get() ? sshPassword.get() : "", sentinelPassword.get());
    }

    /** No shell reads these fields, so the form itself takes a leading {@code ~} for the home folder. */
    public static String fileName(StringProperty field) {
        String typed = field.get().strip();
        return typed.startsWith("~/") || typed.startsWith("~\\")
                ? System.getProperty("user.home") + typed.substring(1)
                : typed;
    }

    private SshSettings sshSettings() {
        if (ssh.get()) {
            return SshSettings.parse(sshServer.get().strip(), fileName(sshKeyFile))
                    .map(server -> server.withKnownHosts(fileName(knownHostsFile)))
                    .orElseThrow(() -> new IllegalArgumentException(texts.get("problem.ssh")));
        }
        return proxy.get().isBlank()
                ? SshSettings.NONE
                : SshSettings.parseProxy(proxy.get().strip())
                        .orElseThrow(() -> new IllegalArgumentException(texts.get("problem.proxy")));
    }

    public StringProperty name() {
        return name;
    }

    public ObjectProperty<ConnectionLabel> label() {
        return label;
    }

    /** The group by which the list of all deployments is filtered; may be empty. */
    public StringProperty group() {
        return group;
    }

    /** The history source, in the format of {@link HistorySource}. */
    public StringProperty history() {
        return history;
    }

    /** Addresses and URIs, separated by spaces or lines. */
    public StringProperty seeds() {
        return seeds;
    }

    public StringProperty user() {
        return user;
    }

    public StringProperty sentinelUser() {
        return sentinelUser;
    }

    public StringProperty password() {
        return password;
    }

    /** A shell command that prints the password. */
    public StringProperty passwordCommand() {
        return passwordCommand;
    }

    /** The password of Sentinels that have one of their own. */
    public StringProperty sentinelPassword() {
        return sentinelPassword;
    }

    public BooleanProperty tls() {
        return tls;
    }

    public StringProperty caFile() {
        return caFile;
    }

    public StringProperty certificateFile() {
        return certificateFile;
    }

    public StringProperty keyFile() {
        return keyFile;
    }

    public StringProperty serverName() {
        return serverName;
    }

    public ObjectProperty<TlsSettings.Verification> verification() {
        return verification;
    }

    public BooleanProperty ssh() {
        return ssh;
    }

    /** The SSH server, as {@code [user@]host[:port]}. */
    public StringProperty sshServer() {
        return sshServer;
    }

    public StringProperty knownHostsFile() {
        return knownHostsFile;
    }

    public StringProperty sshKeyFile() {
        return sshKeyFile;
    }

    public StringProperty sshPassword() {
        return sshPassword;
    }

    /** The SOCKS5 proxy, as {@code host:port}. It counts only without SSH. */
    public StringProperty proxy() {
        return proxy;
    }

    /** The address map, as lines of {@code announced = reachable}. */
    public StringProperty addressMap() {
        return addressMap;
    }

    /** Lines of {@code zone = addresses}. */
    public StringProperty zones() {
        return zones;
    }

    /** Lines of {@code machine = addresses}. */
    public StringProperty machines() {
        return machines;
    }
}
