package org.clusterarium.views.shell;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.setup.Setup;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.wizard.connect.ConnectView;
import org.clusterarium.views.wizard.connect.ConnectViewModel;
import org.clusterarium.views.wizard.connect.ModeSwitchView;
import org.clusterarium.views.wizard.connect.ModeSwitchViewModel;
import org.clusterarium.views.wizard.connect.NotificationsView;
import org.clusterarium.views.wizard.connect.NotificationsViewModel;
import org.clusterarium.views.wizard.newlab.NewLabView;
import org.clusterarium.views.wizard.newlab.NewLabViewModel;
import org.clusterarium.views.wizard.setup.SetupView;
import org.clusterarium.views.wizard.setup.SetupViewModel;
import org.clusterarium.views.words.Messages;

/** The overlay that holds the dialogs for connections and new labs. It stays empty while the application offers none. */
final class ConnectionDialogs extends StackPane {
    private final WindowViewModel window;
    private final Messages texts;
    private final ModeSwitchViewModel modeSwitch;
    private Optional<ModeSwitchView> modeView = Optional.empty();
    private final Subscription subscription;
    private ObjIntConsumer<String> onCreate = (name, replicas) -> {};
    private Optional<SetupView> setup = Optional.empty();
    private Optional<ConnectView> connectView = Optional.empty();
    private Optional<ConnectViewModel> connect = Optional.empty();
    private final NewLabViewModel newLab;
    private Optional<NewLabView> labView = Optional.empty();
    private Optional<NotificationsView> notifications = Optional.empty();

    ConnectionDialogs(WindowViewModel window, Locale language) {
        this.window = window;
        texts = Messages.of(ConnectView.class, "Connect", language);
        modeSwitch = new ModeSwitchViewModel(language);
        modeSwitch.setOnTyped(window.operations()::nameWasTyped);
        newLab = new NewLabViewModel(lab -> {
            // a new lab has nothing to show on the other pages yet
            window.navigation().tab().set(Place.LIVE);
            window.start(lab);
        });
        setPickOnBounds(false);
        Subscription problems = modeSwitch
                .problem()
                .subscribe(this::showProblem)
                .and(modeSwitch.asking().subscribe(asked -> asked.ifPresent(any -> askForName())));
        subscription = problems.and(window.connections().subscribe(this::offer))
                .and(window.passwordWanted().subscribe(wanted -> wanted.ifPresent(this::askUnlessOpen)));
    }

    /** Other connections that lack a password stay in the list of all deployments, and ask when the user opens them. */
    private void askUnlessOpen(ConnectionSettings settings) {
        window.passwordWanted().set(Optional.empty());
        if (!isOpen()) {
            openSaved(settings);
        }
    }

    void dispose() {
        subscription.unsubscribe();
        modeView.ifPresent(ModeSwitchView::dispose);
        connectView.ifPresent(ConnectView::dispose);
        labView.ifPresent(NewLabView::dispose);
        setup.ifPresent(SetupView::dispose);
    }

    private void offer(Optional<Connections> connections) {
        connectView.ifPresent(ConnectView::dispose);
        connectView = Optional.empty();
        connect = connections.map(known -> new ConnectViewModel(known, window.windowThread(), texts.locale()));
        connect.ifPresent(model -> model.setOnCreate(name -> onCreate.accept(name, Setup.Layout.CLUSTER.replicas())));
        getChildren().clear();
        modeView.ifPresent(getChildren()::add);
        labView.ifPresent(getChildren()::add);
    }

    /** Creates the dialog that asks for the connection's name, on first use. */
    private void askForName() {
        if (modeView.isEmpty()) {
            ModeSwitchView made = new ModeSwitchView(modeSwitch, texts);
            getChildren().add(made);
            made.takeFocus();
            modeView = Optional.of(made);
        }
    }

    /** Returns the connect dialog's model, and creates its view on first use so that the window starts faster. */
    private Optional<ConnectViewModel> withView() {
        if (connectView.isEmpty()) {
            connectView = connect.map(model -> new ConnectView(
                    model, texts, () -> window.keyFileChooser().get().get()));
            connectView.ifPresent(made -> getChildren().add(0, made));
        }
        return connect;
    }

    private void showProblem(String problem) {
        if (!problem.isEmpty() && modeSwitch.asking().get().isEmpty()) {
            window.showNotice(new Notice(Notice.Severity.WARNING, problem));
        }
    }

    boolean isOpen() {
        return modeSwitch.asking().get().isPresent()
                || newLab.isOpen().get()
                || setup.filter(SetupView::isVisible).isPresent()
                || notifications.filter(NotificationsView::isVisible).isPresent()
                || connect.filter(model -> model.open().get()).isPresent();
    }

    /** Opens the dialog for a new lab, and creates it on first use. */
    void openNewLab() {
        if (labView.isEmpty()) {
            labView = Optional.of(new NewLabView(newLab, Messages.of(NewLabView.class, "NewLab", texts.locale())));
            labView.ifPresent(getChildren()::add);
        }
        newLab.open();
    }

    /** Opens the dialog that writes the files of new servers, with the layout of the lab that is shown. */
    void openSetup() {
        setup.ifPresent(SetupView::dispose);
        setup.ifPresent(getChildren()::remove);
        setup = window.setupWriter().get().map(writer -> {
            SetupViewModel model = new SetupViewModel(
                    writer,
                    window.connections().get().orElseThrow(),
                    window.windowThread(),
                    CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS),
                    onCreate,
                    texts.locale());
            window.moment()
                    .deployment()
                    .get()
                    .flatMap(Deployment::lab)
                    .ifPresent(lab -> model.startFrom(window.moment().snapshot().get()));
            return new SetupView(model);
        });
        setup.ifPresent(getChildren()::add);
        setup.ifPresent(SetupView::takeFocus);
    }

    void openNotifications() {
        notifications.ifPresent(getChildren()::remove);
        notifications = window.fleet()
                .notifications()
                .get()
                .map(port ->
                        new NotificationsView(new NotificationsViewModel(port, window.windowThread(), texts.locale())));
        notifications.ifPresent(getChildren()::add);
        notifications.ifPresent(NotificationsView::show);
    }

    boolean isOffered() {
        return connect.isPresent();
    }

    void openNew() {
        withView().ifPresent(ConnectViewModel::openNew);
    }

    /** Opens the dialog that connects to the empty servers of a new cluster. */
    void openToCreate() {
        withView().ifPresent(ConnectViewModel::openToCreate);
    }

    /** Sets the callback that receives the name of a connection whose empty servers are to form a new cluster, and the replicas to propose. */
    void setOnCreate(ObjIntConsumer<String> action) {
        onCreate = action;
    }

    void edit(ConnectionSettings settings) {
        withView().ifPresent(model -> model.edit(settings));
    }

    void copy(ConnectionSettings settings) {
        withView().ifPresent(model -> model.copy(settings));
    }

    void openSaved(ConnectionSettings settings) {
        withView().ifPresent(model -> model.openSaved(settings));
    }

    void askForPassword(ConnectionSettings settings) {
        withView().ifPresent(model -> model.askForPassword(settings));
    }

    /** The connection of the shown deployment; empty if that is not a remote one. */
    Optional<RemoteConnection> current() {
        return window.moment().deployment().get().flatMap(Deployment::remote);
    }

    /** Switches the current connection between OBSERVE and OPERATE. */
    void toggleMode() {
        window.moment()
                .deployment()
                .get()
                .ifPresent(deployment -> deployment
                        .remote()
                        .ifPresent(connection -> modeSwitch.request(
                                connection,
                                deployment.mode() == ConnectionMode.OPERATE
                                        ? ConnectionMode.OBSERVE
                                        : ConnectionMode.OPERATE)));
    }

    void disconnect() {
        current().ifPresent(connection -> unlessBusy(connection.settings().name(), Connections::close));
    }

    /** Runs an action that ends a connection. Tells the user instead if that would interrupt an operation. */
    void unlessBusy(String name, BiConsumer<Connections, String> action) {
        window.connections().get().ifPresent(known -> {
            if (known.isBusy(name)) {
                window.showNotice(new Notice(Notice.Severity.WARNING, texts.get("problem.busy")));
            } else {
                action.accept(known, name);
            }
        });
    }
}
