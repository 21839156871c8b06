package org.clusterarium.views.wizard.connect;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.NodeTestResult;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.deployment.UnreadableSeedException;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.wizard.AddressInputParser;
import org.clusterarium.views.words.Messages;

/** The model of the connection dialog: its form, the result of the connection test, and whether it is open. Use on the window's thread. */
public final class ConnectViewModel {
    /** One line of the connection test's report. */
    public record Line(boolean good, String text, List<StageMark> stages) {
        public Line {
            stages = List.copyOf(stages);
        }

        Line(boolean good, String text) {
            this(good, text, List.of());
        }
    }

    /**
     * A stage of the connection to a node.
     *
     * @param description the name and the outcome in words, for screen readers
     */
    public record StageMark(String name, NodeTestResult.Outcome outcome, String description) {}

    private final Connections connections;
    private final Messages texts;
    private final ReportWords words;
    private final ConnectForm form;
    private final BooleanProperty save = new SimpleBooleanProperty(true);
    private final BooleanProperty unfolded = new SimpleBooleanProperty();
    private final ReadOnlyBooleanWrapper open = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<List<Line>> lines = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyBooleanWrapper creating = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper foundEmptyServers = new ReadOnlyBooleanWrapper();
    private Consumer<String> onCreate = name -> {};
    private String editedName = "";
    private final KubernetesViewModel kubernetes;

    /** Whether the form shows a saved connection because the user has chosen its deployment on Kubernetes. */
    private boolean showsSavedChoice;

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
        form = new ConnectForm(texts);
        kubernetes = new KubernetesViewModel(connections, windowThread, texts, this::choose);
    }

    private void choose(Optional<KubernetesViewModel.Choice> choice) {
        connectionTest.cancel();
        busy.set(false);
        lines.set(List.of());
        if (showsSavedChoice) {
            form.fill(ConnectionSettings.to("", List.of()));
            showsSavedChoice = false;
        }
        choice.ifPresentOrElse(this::connectTo, form::leaveKubernetes);
    }

    /** A deployment that is saved already keeps its name and its label, which may protect it as production. */
    private void connectTo(KubernetesViewModel.Choice choice) {
        List<ConnectionSettings> saved = connections.saved();
        saved.stream()
                .filter(one -> choice.isOf(one) && form.name().get().isBlank())
                .findFirst()
                .ifPresent(same -> {
                    Secrets typed = form.secrets();
                    form.fill(same);
                    form.fillSecrets(typed);
                    showsSavedChoice = true;
                });
        String name = choice.workload().name();
        form.choose(
                choice,
                saved.stream().anyMatch(one -> one.name().equals(name))
                        ? choice.target().text()
                        : name);
        connect();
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

    /** Connects with the saved settings. The dialog stays open if that fails, or if a password must be typed first. */
    public void openSaved(ConnectionSettings settings) {
        openFilled(settings, settings.name(), () -> {
            List<Secrets.Purpose> missing = settings.login().missing(form.secrets());
            if (missing.isEmpty()) {
                connect();
                return;
            }
            editedName = settings.name();
            lines.set(missing.stream()
                    .map(purpose -> new Line(false, texts.get("problem.password." + purpose.name(), settings.name())))
                    .toList());
            if (missing.contains(Secrets.Purpose.SERVERS)) {
                onPasswordNeeded.run();
            }
        });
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
            form.fillSecrets(secrets);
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
        kubernetes.close();
        busy.set(false);
        open.set(false);
        form.clearSecrets();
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
                connections.open(settings, form.secrets(), save.get());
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
                connections.test(settings, form.secrets()),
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
        form.addProposedAddresses(report);
        lines.set(words.lines(report, form.tls().get()));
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
        if (!kubernetes.context().get().isEmpty() && !form.usesKubernetes()) {
            throw new IllegalArgumentException(texts.get("problem.workload"));
        }
        return form.settings(title -> isRenamed(title)
                && connections.saved().stream().anyMatch(other -> other.name().equals(title)));
    }

    private void fill(ConnectionSettings settings) {
        storedSecrets.cancel();
        connectionTest.cancel();
        editedName = "";
        unfolded.set(!settings.name().isEmpty());
        busy.set(false);
        form.fill(settings);
        showsSavedChoice = false;
        kubernetes.open(settings.kubernetes());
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

    public KubernetesViewModel kubernetes() {
        return kubernetes;
    }

    public ConnectForm form() {
        return form;
    }

    /** Whether the form shows more than addresses and password. It does for a saved connection, and after a failed test. */
    public BooleanProperty unfolded() {
        return unfolded;
    }

    public BooleanProperty save() {
        return save;
    }
}
