package org.clusterarium.views.wizard.connect;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.ConnectionSettings.HistorySource;
import org.clusterarium.model.deployment.ConnectionSettings.Listing;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.deployment.UnreadableSeedException;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.wizard.AddressInputParser;
import org.clusterarium.views.words.Messages;

/** The model of the connection dialog: the form's values, the result of the connection test, and whether it is open. Use on the window's thread. */
public final class ConnectViewModel {
    /** One line of the connection test's report. */
    public record Line(boolean good, String text) {}

    private final Connections connections;
    private final Messages texts;
    private final ReportWords words;
    private final StringProperty name = new SimpleStringProperty("");
    private final ObjectProperty<ConnectionLabel> label = new SimpleObjectProperty<>(ConnectionLabel.NONE);
    private final StringProperty group = new SimpleStringProperty("");
    private final StringProperty history = new SimpleStringProperty("");
    private final StringProperty seeds = new SimpleStringProperty("");
    private final StringProperty user = new SimpleStringProperty("");
    private final StringProperty password = new SimpleStringProperty("");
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
    private final StringProperty sshPassword = new SimpleStringProperty("");
    private final StringProperty addressMap = new SimpleStringProperty("");
    private final BooleanProperty save = new SimpleBooleanProperty(true);
    private final BooleanProperty unfolded = new SimpleBooleanProperty();
    private final ReadOnlyBooleanWrapper open = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<List<Line>> lines = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyBooleanWrapper creating = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper foundEmptyServers = new ReadOnlyBooleanWrapper();
    private Consumer<String> onCreate = name -> {};
    private AddressMap knownAddresses = AddressMap.EMPTY;
    private String editedName = "";
    private ConnectionSettings filled = ConnectionSettings.to("", List.of());
    private final LatestRequest connectionTest;

    /** Reads the saved passwords. It is cancelled when the form is refilled or closed, because a locked keychain answers late. */
    private final LatestRequest storedSecrets;

    private Runnable onPasswordNeeded = () -> {};

    /** @param windowThread runs a task later on the window's thread */
    public ConnectViewModel(Connections connections, Executor windowThread, Locale language) {
        this.connections = connections;
        connectionTest = new LatestRequest(windowThread);
        storedSecrets = new LatestRequest(windowThread);
        texts = Messages.of(ConnectViewModel.class, "Connect", language);
        words = new ReportWords(texts);
    }

    /** Opens the dialog for a new connection. */
    public void openNew() {
        fill(ConnectionSettings.to("", List.of()));
        open.set(true);
    }

    /** Opens the dialog to connect to the empty servers of a new cluster. */
    public void openToCreate() {
        openNew();
        creating.set(true);
    }

    /** Sets the callback that receives the name of a connection that was opened to create a cluster from its empty servers. */
    public void setOnCreate(Consumer<String> action) {
        onCreate = action;
    }

    /** Connects to the empty servers that the test found, to create a cluster from them. */
    public void create() {
        creating.set(true);
        connect();
    }

    /** Connects with the saved settings. The dialog stays open if that fails. */
    public void openSaved(ConnectionSettings settings) {
        openFilled(settings, settings.name(), this::connect);
    }

    /** Opens the dialog to change what is saved. The connection keeps its history under a new name. */
    public void edit(ConnectionSettings settings) {
        openFilled(settings, settings.name(), () -> editedName = settings.name());
    }

    /** Opens the dialog with the focus in the password field, for a connection whose servers reject the login. */
    public void askForPassword(ConnectionSettings settings) {
        openFilled(settings, settings.name(), () -> {
            editedName = settings.name();
            onPasswordNeeded.run();
        });
    }

    /** Opens the dialog for a new connection that begins as a copy. */
    public void copy(ConnectionSettings settings) {
        openFilled(settings.withName(texts.get("copy", settings.name())), settings.name(), () -> {});
    }

    /** @param secretsOf name of the connection whose passwords are filled in */
    private void openFilled(ConnectionSettings settings, String secretsOf, Runnable then) {
        fill(settings);
        open.set(true);
        storedSecrets.await(connections.secretsOf(secretsOf), secrets -> {
            secrets.servers().ifPresent(secret -> password.set(new String(secret)));
            secrets.ssh().ifPresent(secret -> sshPassword.set(new String(secret)));
            secrets.sentinels().ifPresent(secret -> sentinelPassword.set(new String(secret)));
            then.run();
        });
    }

    /** Called when the servers have asked for a password, or have refused it. */
    void setOnPasswordNeeded(Runnable action) {
        onPasswordNeeded = action;
    }

    public void cancel() {
        storedSecrets.cancel();
        connectionTest.cancel();
        busy.set(false);
        open.set(false);
        password.set("");
        sentinelPassword.set("");
        sshPassword.set("");
    }

    /** Tests the entered settings and shows the report. Adds the addresses that were found by node id to the address map. */
    public void test() {
        attempt(report -> {});
    }

    /** Tests the settings, and opens the connection if a server gives a usable reply. */
    public void connect() {
        attempt(report -> {
            boolean creates = creating.get();
            if (creates && report.usable() && !report.uncreated()) {
                lines.set(List.of(new Line(false, texts.get("create.notEmpty"))));
            } else if (report.usable() && (connections.isBusy(settings().name()) || connections.isBusy(editedName))) {
                lines.set(List.of(new Line(false, texts.get("problem.busy"))));
            } else if (report.usable()) {
                ConnectionSettings settings = settings();
                if (isRenamed(settings.name())) {
                    connections.rename(editedName, settings.name());
                }
                connections.open(settings, secrets(), save.get());
                cancel();
                if (creates) {
                    onCreate.accept(settings.name());
                }
            }
        });
    }

    private boolean isRenamed(String title) {
        return !editedName.isEmpty() && !editedName.equals(title);
    }

    private void attempt(Consumer<ConnectReport> then) {
        ConnectionSettings settings;
        try {
            settings = settings();
        } catch (UnreadableSeedException e) {
            lines.set(List.of(new Line(false, new AddressInputParser(texts.locale()).explain(e))));
            return;
        } catch (IllegalArgumentException e) {
            lines.set(List.of(new Line(false, String.valueOf(e.getMessage()))));
            return;
        }
        busy.set(true);
        lines.set(List.of());
        foundEmptyServers.set(false);
        connectionTest.await(
                connections.test(settings, secrets()),
                report -> {
                    busy.set(false);
                    show(report);
                    then.accept(report);
                },
                failure -> {
                    busy.set(false);
                    lines.set(List.of(new Line(false, Failures.message(failure))));
                });
    }

    private void show(ConnectReport report) {
        knownAddresses = knownAddresses.with(report.proposal().entries());
        if (!report.proposal().entries().isEmpty()) {
            addressMap.set(AddressMapText.of(knownAddresses));
        }
        lines.set(words.lines(report));
        List<TroubleKind> troubles = report.seeds().stream()
                .flatMap(seed -> seed.trouble().stream())
                .map(Trouble::kind)
                .toList();
        boolean lacksPassword = troubles.contains(TroubleKind.PASSWORD_NEEDED);
        unfolded.set(unfolded.get() || !report.usable() && !lacksPassword);
        if (!report.usable() && (lacksPassword || troubles.contains(TroubleKind.WRONG_PASSWORD))) {
            onPasswordNeeded.run();
        }
        foundEmptyServers.set(report.usable() && report.uncreated());
    }

    /**
     * The settings entered in the form.
     *
     * @throws IllegalArgumentException with a message for the user, if a value is missing or cannot be parsed
     */
    public ConnectionSettings settings() {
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
        String title = name.get().isBlank()
                ? parsed.seeds().get(0).hostAndPort()
                : name.get().strip();
        if (isRenamed(title)
                && connections.saved().stream().anyMatch(other -> other.name().equals(title))) {
            throw new IllegalArgumentException(texts.get("problem.name", title));
        }
        return new ConnectionSettings(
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
                .withSentinelUser(sentinelUser.get().strip())
                .with(new Listing(group.get().strip(), true, historySource()));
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

    private HistorySource historySource() {
        HistorySource source = new HistorySource(history.get().strip());
        if (!source.isValid()) {
            throw new IllegalArgumentException(texts.get("problem.history"));
        }
        return source;
    }

    private Secrets secrets() {
        return Secrets.typed(password.get(), sshPassword.get(), sentinelPassword.get());
    }

    /** No shell reads these fields, so the form itself takes a leading {@code ~} for the home folder. */
    private static String fileName(StringProperty field) {
        String typed = field.get().strip();
        return typed.startsWith("~/") || typed.startsWith("~\\")
                ? System.getProperty("user.home") + typed.substring(1)
                : typed;
    }

    private SshSettings sshSettings() {
        if (!ssh.get()) {
            return SshSettings.NONE;
        }
        String typed = sshServer.get().strip();
        int at = typed.lastIndexOf('@');
        if (at < 1) {
            throw new IllegalArgumentException(texts.get("problem.ssh"));
        }
        boolean hasPort = typed.indexOf(':', at) >= 0;
        NodeAddress server = SeedText.parse(typed.substring(at + 1) + (hasPort ? "" : ":" + SshSettings.DEFAULT_PORT))
                .seeds()
                .get(0);
        return new SshSettings(server.host(), server.port(), typed.substring(0, at), fileName(sshKeyFile), "");
    }

    private void fill(ConnectionSettings settings) {
        storedSecrets.cancel();
        connectionTest.cancel();
        editedName = "";
        filled = settings;
        unfolded.set(!settings.name().isEmpty());
        group.set(settings.listing().group());
        history.set(settings.listing().history().text());
        busy.set(false);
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
        ssh.set(settings.ssh().enabled());
        SshSettings server = settings.ssh();
        sshServer.set(server.enabled() ? server.user() + "@" + server.host() + ":" + server.port() : "");
        sshKeyFile.set(server.keyFile());
        sshPassword.set("");
        knownAddresses = settings.addressMap();
        addressMap.set(AddressMapText.of(knownAddresses));
        lines.set(List.of());
        creating.set(false);
        foundEmptyServers.set(false);
    }

    public boolean keepsSecrets() {
        return connections.keepsSecrets();
    }

    public ReadOnlyBooleanProperty open() {
        return open.getReadOnlyProperty();
    }

    /** Whether a connection test is running. */
    public ReadOnlyBooleanProperty busy() {
        return busy.getReadOnlyProperty();
    }

    /** Whether the dialog is being used to create a cluster. */
    public ReadOnlyBooleanProperty creating() {
        return creating.getReadOnlyProperty();
    }

    /** Whether the last test found empty servers that could form a cluster. */
    public ReadOnlyBooleanProperty foundEmptyServers() {
        return foundEmptyServers.getReadOnlyProperty();
    }

    /** The report of the last test, or the validation error of the form. */
    public ReadOnlyObjectProperty<List<Line>> lines() {
        return lines.getReadOnlyProperty();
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

    /** The SSH server, as {@code user@host[:port]}. */
    public StringProperty sshServer() {
        return sshServer;
    }

    public StringProperty sshKeyFile() {
        return sshKeyFile;
    }

    public StringProperty sshPassword() {
        return sshPassword;
    }

    /** The address map, as lines of {@code announced = reachable}. */
    public StringProperty addressMap() {
        return addressMap;
    }

    /** Whether the form shows more than addresses and password. It does for a saved connection, and after a failed test. */
    public BooleanProperty unfolded() {
        return unfolded;
    }

    public BooleanProperty save() {
        return save;
    }
}
