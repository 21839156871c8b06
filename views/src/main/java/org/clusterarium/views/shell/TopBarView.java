package org.clusterarium.views.shell;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.util.Subscription;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.control.DisabledHints;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.doctor.HealthMark;
import org.clusterarium.views.doctor.HealthWords;
import org.clusterarium.views.migration.MigrationButton;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.shell.TopBarViewModel.Pills;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The top bar: the deployment picker with its health icon, the tabs, the operations menu, the search, and the window's settings. */
final class TopBarView extends HBox {
    private static final double TERSE_BELOW_EM = 96;
    private static final double TERSE_TABS_BELOW_EM = 76;
    private static final PseudoClass SWITCH = PseudoClass.getPseudoClass("switch");

    private final WindowViewModel window;
    private final TopBarViewModel viewModel;
    private final Messages messages;
    private final HealthWords words;
    private final FleetButton fleet;
    private final MenuButton picker = new MenuButton();
    private final Pill simulated;
    private final Pill outage;
    private final MigrationButton migration;
    private final Button mode = new Button();
    private final Pill label = new Pill("", Tone.MUTED);
    private final ConnectionDialogs dialogs;
    private final TabBar tabs;
    private final ToggleButton console;
    private final Button palette = new Button();
    private final MenuButton operate = new MenuButton();
    private final MenuButton settings = new MenuButton("", new FontIcon("mdi2c-cog-outline"));
    private final HBox operateBox = new HBox(operate);
    private Optional<WizardDialogs> wizards = Optional.empty();
    private boolean isMenuBlocked;
    private final List<Subscription> subscriptions = new ArrayList<>();

    TopBarView(WindowViewModel window, Messages messages, ConnectionDialogs dialogs, Consumer<String> run) {
        this.window = window;
        this.dialogs = dialogs;
        this.messages = messages;
        words = new HealthWords(messages.locale(), ZoneId.systemDefault());
        viewModel = new TopBarViewModel(window.moment());
        simulated = new Pill(messages.get("moment.simulated"), Tone.MUTED);
        outage = new Pill(words.name(HealthState.OUTAGE), Tone.DANGER);
        outage.setId("outage-pill");
        getStyleClass().add("top-bar");
        fleet = new FleetButton(window, messages);
        picker.setId("deployment-picker");

        picker.getStyleClass().add("deployment-picker");
        picker.setOnShowing(event -> updatePicker());
        Hint.explain(picker, messages.get("picker.help"));
        mode.setId("mode-pill");
        mode.getStyleClass().addAll("pill", "pill-button");
        mode.setMinWidth(USE_PREF_SIZE);
        mode.setOnAction(event -> dialogs.toggleMode());
        label.setId("label-pill");
        tabs = new TabBar(window.navigation(), messages);
        console = console();
        migration = new MigrationButton(window.fleet().migration(), () -> run.accept("migrate"), messages.locale());
        subscriptions.add(migration::dispose);
        getChildren().addAll(fleet, picker, label, simulated, tabs, Parts.gap(), outage, migration, mode);
        operate.setId("operate-menu");
        operate.getStyleClass().add("operate-menu");
        operate.setGraphic(new FontIcon("mdi2w-wrench-outline"));
        operate.setMinWidth(USE_PREF_SIZE);
        operate.setOnShowing(event -> updateOperateMenu());
        operateBox.setAlignment(Pos.CENTER);
        getChildren().addAll(operateBox, console, search(() -> run.accept("palette")), settings(run));
        subscriptions.add(window.navigation().follow(this::fit));
        subscriptions.add(Changes.follow(
                this::fit,
                widthProperty(),
                outage.visibleProperty(),
                outage.widthProperty(),
                migration.visibleProperty(),
                migration.widthProperty()));
        subscriptions.add(window.appearance().zoomPercent().subscribe(percent -> fit()));
        subscriptions.add(viewModel.pills().subscribe(this::show));
        subscriptions.add(Changes.follow(
                this::showState,
                window.navigation().tab(),
                window.page(),
                window.health().verdict(),
                window.fleet().rows(),
                window.moment().live()));
        subscriptions.add(window.moment().deployment().subscribe(deployment -> updatePicker()));
        subscriptions.add(window.moment().snapshot().subscribe(this::updateTitle));
        subscriptions.add(window.deployments().subscribe(this::updatePicker));
        subscriptions.add(window.connections().subscribe(connections -> updatePicker()));
        subscriptions.add(window.page().subscribe(page -> show(viewModel.pills().get())));
    }

    /** Puts the wizards into the bar. */
    void offer(WizardDialogs offered) {
        wizards = Optional.of(offered);
        updateOperateMenu();
    }

    /** Rebuilds the operations menu, which happens each time it opens. The whole menu is disabled if the deployment cannot be changed. */
    private void updateOperateMenu() {
        wizards.ifPresent(known -> {
            operate.setText(known.gate().menuName());
            operate.setDisable(known.gate().commonObstacle().isPresent());
            operate.getItems().setAll(known.menu());
            isMenuBlocked = known.gate().running().isPresent();
            DisabledHints.explain(operateBox, operate, known.gate().menuHelp());
        });
        fit();
    }

    /** In a narrow or zoomed window the buttons, and then the tabs, keep their icons only. */
    private void fit() {
        // a pill that comes and goes must not cut the name of the deployment
        double room = getWidth()
                - Stream.of(outage, migration)
                        .filter(Region::isVisible)
                        .mapToDouble(Region::getWidth)
                        .sum();
        ContentDisplay parts =
                room < TERSE_BELOW_EM * window.appearance().em() ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.LEFT;
        operate.setContentDisplay(parts);
        palette.setContentDisplay(parts);
        console.setContentDisplay(parts);
        tabs.setTerse(getWidth() < TERSE_TABS_BELOW_EM * window.appearance().em());
        boolean isWatching = window.page().get() instanceof Page.Watching;
        showIfNeeded(tabs, isWatching);
        showIfNeeded(
                console, isWatching && !window.navigation().pages(Place.DRAWER).isEmpty());
        showIfNeeded(operateBox, wizards.isPresent());
    }

    /** Shows the health state as an icon in the picker. For real servers it is always the present one. */
    private void showState() {
        Optional<HealthState> state = window.fleet()
                .presentBehind(window.moment())
                .or(() -> window.health()
                        .verdict()
                        .get()
                        .map(known -> known.health().state()))
                .filter(any -> !window.page().get().isAboutSeveral());
        // only Live has a headline that says it
        showIfNeeded(
                outage,
                state.equals(Optional.of(HealthState.OUTAGE))
                        && window.navigation().tab().get() != Place.LIVE);
        picker.setAccessibleHelp(state.map(known -> words.name(known) + ". ").orElse("") + messages.get("picker.help"));
        picker.setGraphic(state.map(known -> {
                    HealthMark mark = HealthMark.of(known);
                    FontIcon icon = mark.icon();
                    Pill.setTone(icon, mark.tone());
                    return icon;
                })
                .orElse(null));
    }

    void refresh() {
        viewModel.update();
        if (operate.isShowing()
                && wizards.filter(known -> known.gate().running().isPresent() != isMenuBlocked)
                        .isPresent()) {
            updateOperateMenu();
        }
    }

    void dispose() {
        subscriptions.forEach(Subscription::unsubscribe);
        fleet.dispose();
        tabs.dispose();
        viewModel.dispose();
    }

    private ToggleButton console() {
        ToggleButton button = Parts.toggle("console-toggle", messages.get("tab.console"));
        button.setGraphic(new FontIcon("mdi2c-console-line"));
        Hint.explain(button, messages.get("console.help"));
        button.selectedProperty().bindBidirectional(window.navigation().console());
        return button;
    }

    private Button search(Runnable open) {
        palette.setText(messages.get("palette.button"));
        palette.setMinWidth(USE_PREF_SIZE);
        Hint.explain(palette, messages.get("palette.help"));
        palette.setId("palette-button");
        palette.getStyleClass().add("palette-button");
        palette.setGraphic(new FontIcon("mdi2m-magnify"));
        palette.setOnAction(event -> open.run());
        return palette;
    }

    void showSettings() {
        settings.show();
    }

    private MenuButton settings(Consumer<String> run) {
        settings.setId("settings-menu");
        settings.getStyleClass().addAll("flat", "icon-button");
        settings.setMinWidth(USE_PREF_SIZE);
        Hint.explain(settings, messages.get("settings.help"));
        settings.setAccessibleText(messages.get("settings.help"));
        CheckMenuItem motion = check("motion.name", window.appearance().reduceMotion());
        CheckMenuItem contrast = new CheckMenuItem(messages.get("contrast.name"));
        contrast.setOnAction(event -> run.accept("highContrast"));
        subscriptions.add(
                window.appearance().theme().subscribe(theme -> contrast.setSelected(theme.hasHighContrast())));
        CheckMenuItem side = check("panel.name", window.navigation().column());
        settings.getItems()
                .setAll(
                        item(messages.get("action.theme"), window.appearance()::switchTheme),
                        item(messages.get("language.other"), window::switchLanguage),
                        contrast,
                        motion,
                        side,
                        new SeparatorMenuItem(),
                        item(messages.get("action.zoomIn"), window.appearance()::zoomIn),
                        item(messages.get("action.zoomOut"), window.appearance()::zoomOut),
                        item(messages.get("action.zoomReset"), window.appearance()::resetZoom));
        return settings;
    }

    private CheckMenuItem check(String name, BooleanProperty choice) {
        CheckMenuItem item = new CheckMenuItem(messages.get(name));
        item.selectedProperty().bindBidirectional(choice);
        subscriptions.add(() -> item.selectedProperty().unbindBidirectional(choice));
        return item;
    }

    private void show(Pills pills) {
        updateOperateMenu();

        updateTitle();
        showIfNeeded(mode, pills.mode().isPresent());
        showIfNeeded(simulated, pills.simulated());
        fit();
        showIfNeeded(label, pills.label() != ConnectionLabel.NONE);
        label.setText(pills.label().name());
        label.setTone(
                pills.label() == ConnectionLabel.PROD && pills.mode().equals(Optional.of(ConnectionMode.OPERATE))
                        ? Tone.DANGER
                        : Tone.MUTED);
        pills.mode().ifPresent(known -> {
            Pill.setTone(mode, known == ConnectionMode.OPERATE ? Tone.INFO : Tone.MUTED);
            boolean isSwitch = dialogs.current().isPresent();
            mode.setFocusTraversable(isSwitch);
            mode.pseudoClassStateChanged(SWITCH, isSwitch);
            mode.setGraphic(
                    isSwitch
                            ? new FontIcon(
                                    known == ConnectionMode.OPERATE
                                            ? "mdi2l-lock-open-variant-outline"
                                            : "mdi2l-lock-outline")
                            : null);
            String key = "mode." + known.name().toLowerCase(Locale.ROOT);
            mode.setText(messages.get(key));
            Hint.explain(mode, messages.get(key + ".help"));
        });
    }

    /** Shows a part if it is needed, except on the pages about several deployments. */
    private void showIfNeeded(Region part, boolean isNeeded) {
        Parts.show(part, isNeeded && !window.page().get().isAboutSeveral());
    }

    /** The name of a lab counts its nodes, so it can change with every snapshot. */
    private void updateTitle() {
        if (window.page().get().isAboutSeveral()) {
            picker.setText(messages.get("picker.open"));
            return;
        }

        picker.setText(current()
                // omit the kind of a simulation, because a pill already shows it
                .map(shown -> shown.kind() == DeploymentKind.SIMULATED_LAB ? shown.name() : title(shown, messages))
                .orElse(messages.get("picker.none")));
    }

    private void updatePicker() {
        updateTitle();
        List<List<MenuItem>> groups = new ArrayList<>();
        groups.add(window.deployments().stream().map(this::item).toList());
        window.connections()
                .get()
                .ifPresent(known ->
                        groups.addAll(List.of(serverItems(known), labItems(), fileItems(), manageItems(known))));
        picker.getItems().setAll(Parts.separated(groups));
        picker.setDisable(picker.getItems().isEmpty());
    }

    private List<ConnectionSettings> savedButNotOpen(Connections connections) {
        List<String> open = window.deployments().stream()
                .filter(deployment -> deployment.remote().isPresent())
                .map(Deployment::name)
                .toList();
        return connections.saved().stream()
                .filter(saved -> !open.contains(saved.name()))
                .toList();
    }

    private List<MenuItem> serverItems(Connections connections) {
        List<MenuItem> items = new ArrayList<>();
        savedButNotOpen(connections)
                .forEach(saved -> items.add(item(
                        messages.get("picker.connect", saved.name(), labelOf(saved)), () -> dialogs.openSaved(saved))));
        items.add(item(messages.get("picker.new"), dialogs::openNew));
        items.add(item(messages.get("action.setUpServers"), dialogs::openSetup));
        items.add(item(messages.get("picker.create"), dialogs::openToCreate));
        window.fleet()
                .migration()
                .get()
                .ifPresent(any ->
                        items.add(item(messages.get("action.migrate"), () -> window.show(new Page.Migration()))));
        return items;
    }

    private List<MenuItem> labItems() {
        List<MenuItem> items = new ArrayList<>();
        if (window.labs().get().isPresent()) {
            items.add(item(messages.get("action.newLab"), dialogs::openNewLab));
        }
        if (window.simulations().get().isPresent() && current().isPresent()) {
            items.add(item(messages.get("action.copyIntoSimulation"), window.simulating()::copy));
        }
        submenu("lessons", new LessonMenu(window, messages).items(), item -> item)
                .ifPresent(items::add);
        return items;
    }

    private List<MenuItem> fileItems() {
        List<MenuItem> items = new ArrayList<>();
        window.files(FileAction.OPEN_RECORDING)
                .get()
                .ifPresent(choose -> items.add(item(messages.get("action.openRecording"), choose)));
        window.files(FileAction.OPEN_LOGS)
                .get()
                .ifPresent(choose -> items.add(item(messages.get("action.openLogs"), choose)));
        return items;
    }

    private List<MenuItem> manageItems(Connections connections) {
        List<MenuItem> items = new ArrayList<>();
        window.endable().ifPresent(lab -> items.add(item(messages.get("picker.end", lab.name()), window::endLab)));
        dialogs.current()
                .ifPresent(connection -> items.add(item(
                        messages.get("picker.disconnect", connection.settings().name()), dialogs::disconnect)));
        submenu("edit", connections.saved(), saved -> item(saved.name(), () -> dialogs.edit(saved)))
                .ifPresent(items::add);
        submenu("copy", connections.saved(), saved -> item(saved.name(), () -> dialogs.copy(saved)))
                .ifPresent(items::add);
        submenu(
                        "forget",
                        savedButNotOpen(connections),
                        saved -> item(saved.name(), () -> {
                            connections.forget(saved.name());
                            updatePicker();
                        }))
                .ifPresent(items::add);
        return items;
    }

    /** A submenu with one item for each entry; empty if there are no entries. */
    private <T> Optional<MenuItem> submenu(String name, List<T> entries, Function<T, MenuItem> item) {
        Menu menu = new Menu(messages.get("picker." + name));
        menu.setId("picker-" + name);
        menu.getItems().setAll(entries.stream().map(item).toList());
        return Optional.<MenuItem>of(menu).filter(any -> !entries.isEmpty());
    }

    private Optional<Deployment> current() {
        return window.moment().deployment().get();
    }

    private static String labelOf(ConnectionSettings saved) {
        return saved.label() == ConnectionLabel.NONE ? "" : " · " + saved.label();
    }

    private static MenuItem item(String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(event -> action.run());
        return item;
    }

    private MenuItem item(Deployment deployment) {
        // name the state beside its icon, for screen readers and for users who do not know the icons yet
        Optional<HealthState> state = window.fleet().state(deployment);
        String label =
                deployment.remote().map(remote -> labelOf(remote.settings())).orElse("");
        MenuItem item = new MenuItem(title(deployment, messages)
                + label
                + state.map(known -> " · " + words.name(known)).orElse(""));
        item.setMnemonicParsing(false);
        state.map(HealthMark::of).ifPresent(mark -> {
            FontIcon icon = mark.icon();
            Pill.setTone(icon, mark.tone());
            item.setGraphic(icon);
        });
        item.setOnAction(event -> window.watch(deployment));
        return item;
    }

    /** A deployment's display title: its name and its kind. */
    static String title(Deployment deployment, Messages messages) {
        String kind = deployment.present().equals(deployment)
                ? deployment.kind().name().toLowerCase(Locale.ROOT)
                : "past";
        return messages.get("kind." + kind, deployment.name());
    }
}
