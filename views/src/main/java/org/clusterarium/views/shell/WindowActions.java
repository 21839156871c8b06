package org.clusterarium.views.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.input.KeyCombination;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.chaos.ExplainedSteps;
import org.clusterarium.views.chaos.HostControl;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.TimelineSteps;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Shortcuts;

/** Fills the registry with everything the window can do. Each {@code needs…} check returns why an action is disabled, or empty if it can run. */
final class WindowActions {
    /** The parts of the view that actions need in addition to the window's view model. */
    interface ViewAccess {
        /** Shows a page by its name, e.g. {@code charts}, or colours the slot map, e.g. by {@code keys}. */
        void select(String name);

        void select(Place tab);

        void openPalette();

        /** Moves the focus: 1 to the next region of the window, -1 to the one before. */
        void toRegion(int step);

        /** Puts a picture of the window into the clipboard. */
        void copyPicture();

        ConnectionDialogs dialogs();

        void toPreviousEvent();

        void toNextEvent();
    }

    /** With more hosts than this, the detailed faults of each host are left out, because the list would be too long. */
    private static final int MAX_HOSTS_WITH_ALL_FAULTS = 10;

    private static final long MINUTE = 60_000_000;

    private final WindowViewModel window;
    private final LabControl lab;
    private final Messages messages;
    private final ActionRegistry registry;

    WindowActions(WindowViewModel window, LabControl lab, Messages messages) {
        this.window = window;
        this.lab = lab;
        this.messages = messages;
        registry = new ActionRegistry(messages);
    }

    ActionRegistry register(ViewAccess view) {
        addTime(view);
        addRecordings();
        registry.addAll(this::history);
        addConnections(view.dialogs());
        addSimulations();
        new OperationActions(window, messages).addTo(registry);
        registry.addAll(this::faults);
        addViews(view);
        addAppearance();
        registry.addAll(this::program);
        registry.addAll(this::deployments);
        registry.addAll(new LessonMenu(window, messages)::actions);
        return registry;
    }

    private void addTime(ViewAccess view) {
        MomentViewModel moment = window.moment();
        TimelineSteps steps = new TimelineSteps(moment);
        registry.add("pause", "Space", this::needsDeployment, moment::togglePlaying);
        registry.add("live", "Shortcut+L End", this::needsPresent, moment::goLive);
        registry.add("back", "Left", this::needsDeployment, steps::back);
        registry.add("forward", "Right", this::needsPast, steps::forward);
        registry.add("previousEvent", "Shift+Left", this::needsDeployment, view::toPreviousEvent);
        registry.add("nextEvent", "Shift+Right", this::needsPast, view::toNextEvent);
        registry.add("speed.explain", "", this::needsDeployment, () -> moment.explain(new ExplainedSteps()::since));
        registry.add("speed.quarter", "Alt+1", this::needsPast, () -> play(0.25));
        registry.add("speed.normal", "Alt+2", this::needsPast, () -> play(1));
        registry.add("speed.double", "Alt+3", this::needsPast, () -> play(2));
        registry.add(
                "refresh",
                "F5",
                () -> moment.deployment()
                        .get()
                        .ifPresent(shown -> shown.present().refresh()));
    }

    private void addRecordings() {
        registry.addAll(() -> Stream.of(
                        offered(
                                "openRecording",
                                "Shortcut+O",
                                window.files(FileAction.OPEN_RECORDING).get()),
                        offered(
                                "saveRecording",
                                "Shortcut+S",
                                window.files(FileAction.SAVE_RECORDING).get()),
                        offered(
                                "savePicture",
                                "Shortcut+Shift+P",
                                window.files(FileAction.SAVE_PICTURE).get()),
                        offered(
                                "savePage",
                                Shortcuts.choose("Shortcut+Shift+W", "Shortcut+Shift+E"),
                                window.files(FileAction.SAVE_PAGE).get()),
                        offered(
                                "saveFilm",
                                "Shortcut+Shift+G",
                                window.files(FileAction.SAVE_FILM).get()))
                .flatMap(action -> action)
                .toList());
    }

    private List<WindowAction> history() {
        Optional<String> obstacle =
                window.moment().deployment().get().flatMap(Deployment::history).isPresent()
                        ? Optional.empty()
                        : Optional.of(messages.get("obstacle.noHistory"));
        return Stream.of(
                        offered("saveReport", FileAction.SAVE_REPORT, obstacle),
                        offered("saveMarkdown", FileAction.SAVE_MARKDOWN, obstacle),
                        offered("openLogs", FileAction.OPEN_LOGS, Optional.empty()))
                .flatMap(action -> action)
                .toList();
    }

    private Stream<WindowAction> offered(String id, FileAction file, Optional<String> obstacle) {
        return window.files(file).get().stream()
                .map(run -> new WindowAction(id, messages.get("action." + id), List.of(), obstacle, run));
    }

    /** The action, or an empty stream if the application does not provide it. */
    private Stream<WindowAction> offered(String id, String key, Optional<Runnable> action) {
        Optional<String> obstacle = id.startsWith("save") ? needsDeployment() : Optional.empty();
        return action.stream()
                .map(run -> new WindowAction(
                        id, messages.get("action." + id), List.of(KeyCombination.valueOf(key)), obstacle, run));
    }

    private void addConnections(ConnectionDialogs dialogs) {
        Supplier<Optional<String>> needsLabs =
                () -> window.labs().get().isPresent() ? Optional.empty() : Optional.of(messages.get("obstacle.noLabs"));
        Supplier<Optional<String>> needsEndableLab = () ->
                window.endable().isPresent() ? Optional.empty() : Optional.of(messages.get("obstacle.notEndable"));
        registry.add(
                "startLab",
                "",
                needsLabs,
                () -> window.program()
                        .get()
                        .ifPresent(program -> program.startLab().run()));
        registry.add("newLab", "Shortcut+Shift+N", needsLabs, dialogs::openNewLab);
        registry.add(
                "simulate",
                "",
                needsLabs,
                () -> window.start(NewLab.Kind.CLUSTER.defaults().simulated()));
        registry.add("endLab", "", needsEndableLab, window::endLab);
        Supplier<Optional<String>> needsConnections =
                () -> dialogs.isOffered() ? Optional.empty() : Optional.of(messages.get("obstacle.noConnections"));
        Supplier<Optional<String>> needsOpenConnection = () ->
                dialogs.current().isPresent() ? Optional.empty() : Optional.of(messages.get("obstacle.notConnected"));
        registry.add("connect", "Shortcut+N", needsConnections, dialogs::openNew);
        registry.add("notifications", "", needsConnections, dialogs::openNotifications);
        registry.add("setUpServers", "", needsConnections, dialogs::openSetup);
        registry.add("createCluster", "", needsConnections, dialogs::openToCreate);
        registry.add(
                "migrate",
                "",
                () -> window.fleet().migration().get().isPresent()
                        ? Optional.empty()
                        : Optional.of(messages.get("obstacle.noConnections")),
                () -> window.show(new Page.Migration()));
        registry.add("switchMode", "", needsOpenConnection, dialogs::toggleMode);
        registry.add("disconnect", "", needsOpenConnection, dialogs::disconnect);
    }

    private void addSimulations() {
        Supplier<Optional<String>> needsCopySource =
                () -> window.simulations().get().isPresent()
                        ? needsDeployment()
                        : Optional.of(messages.get("obstacle.noLabs"));
        Supplier<Optional<String>> needsSimulation =
                () -> window.simulating().shown().isPresent()
                        ? Optional.empty()
                        : Optional.of(messages.get("obstacle.notSimulated"));
        registry.add("copyIntoSimulation", "Shortcut+Shift+S", needsCopySource, window.simulating()::copy);
        registry.add("fork", "Shortcut+Shift+F", needsSimulation, window.simulating()::fork);
        registry.add(
                "skip",
                "",
                needsSimulation,
                () -> window.moment()
                        .advance(clock ->
                                clock.runTo(window.moment().timeMicros().get() + MINUTE)));
        registry.add("speed.fastest", "", needsSimulation, () -> play(SimulationClock.AS_FAST_AS_POSSIBLE));
        registry.add(
                "copySimulationText",
                "",
                needsSimulation,
                () -> window.simulating().describe(Clip::copy));
        registry.add(
                "pasteSimulation",
                "",
                () -> window.simulations().get().isPresent()
                        ? Optional.empty()
                        : Optional.of(messages.get("obstacle.noLabs")),
                () -> window.simulating().open(Clip.text()));
        registry.addAll(() -> Stream.concat(
                        window.files(FileAction.OPEN_SIMULATION).get().stream()
                                .map(run -> new WindowAction(
                                        "openSimulation",
                                        messages.get("action.openSimulation"),
                                        List.of(),
                                        Optional.empty(),
                                        run)),
                        window.files(FileAction.SAVE_SIMULATION).get().stream()
                                .map(run -> new WindowAction(
                                        "saveSimulation",
                                        messages.get("action.saveSimulation"),
                                        List.of(),
                                        needsSimulation.get(),
                                        run)))
                .toList());
    }

    private void play(double speed) {
        window.moment().stopExplaining();
        window.moment().play(speed);
    }

    /** A presentation has room only for the picture, so it ends. */
    private void showAllDeployments() {
        if (window.appearance().presenting().get()) {
            window.appearance().togglePresentation();
        }
        window.show(new Page.All());
    }

    private void addViews(ViewAccess view) {
        registry.add("palette", "Shortcut+K F1", view::openPalette);
        registry.add("fleet", "Shortcut+0", this::showAllDeployments);
        registry.add("nextRegion", "F6", () -> view.toRegion(1));
        registry.add("previousRegion", "Shift+F6", () -> view.toRegion(-1));
        registry.add(
                "present",
                Shortcuts.choose("F11", "Shortcut+Shift+Enter F11"),
                window.appearance()::togglePresentation);
        registry.add("copyPicture", "Shortcut+Shift+C", view::copyPicture);
        registry.add(
                "sidePanel",
                "Shortcut+B",
                () -> window.navigation()
                        .column()
                        .set(!window.navigation().column().get()));
        registry.add(
                "console",
                "Shortcut+J",
                this::needsServers,
                () -> window.navigation()
                        .console()
                        .set(!window.navigation().console().get()));
        Stream.of("topology", "slotmap", "slots", "keys", "bytes", "traffic")
                .forEach(name -> registry.add("show." + name, "", this::needsDeployment, () -> view.select(name)));
        registry.addAll(() -> pages(view));
    }

    /** The tabs and pages that the deployment has now. A tab has the same key in every deployment. */
    private List<WindowAction> pages(ViewAccess view) {
        List<WindowAction> actions = new ArrayList<>();
        for (Place tab : Place.TABS) {
            if (!window.navigation().pages(tab).isEmpty()) {
                actions.add(new WindowAction(
                        "tab." + tab.id(),
                        messages.get("action.tab", messages.get("place." + tab.id())),
                        List.of(KeyCombination.valueOf("Shortcut+" + (Place.TABS.indexOf(tab) + 1))),
                        needsDeployment(),
                        () -> view.select(tab)));
            }
        }
        for (DeploymentPage page : DeploymentPages.of(window.moment())) {
            actions.add(new WindowAction(
                    "show." + page.id(),
                    messages.get("action.show." + page.id()),
                    List.of(),
                    needsDeployment(),
                    () -> view.select(page.id())));
        }
        return actions;
    }

    private Optional<String> needsServers() {
        return window.navigation().pages(Place.DRAWER).isEmpty()
                ? Optional.of(messages.get("obstacle.noServers"))
                : Optional.empty();
    }

    /** The About and Quit actions. There is no Help action: the palette lists all actions with their keys. */
    private List<WindowAction> program() {
        return window.program().get().stream()
                .flatMap(program -> Stream.of(
                        programAction(
                                "about",
                                "",
                                () -> window.showNotice(
                                        new Notice(Notice.Severity.INFO, String.join(", ", program.version())))),
                        programAction("quit", "Shortcut+Q", program.quit())))
                .toList();
    }

    private WindowAction programAction(String id, String key, Runnable run) {
        List<KeyCombination> keys = key.isEmpty() ? List.of() : List.of(KeyCombination.valueOf(key));
        return new WindowAction(id, messages.get("action." + id), keys, Optional.empty(), run);
    }

    private void addAppearance() {
        registry.add("theme", "", window.appearance()::switchTheme);
        registry.add(
                "highContrast",
                "",
                () -> window.appearance()
                        .theme()
                        .set(window.appearance().theme().get().withOtherContrast()));
        registry.add("language", "", window::switchLanguage);
        registry.add(
                "reduceMotion",
                "",
                () -> window.appearance()
                        .reduceMotion()
                        .set(!window.appearance().reduceMotion().get()));
        registry.add(
                "zoomIn",
                "Shortcut+Plus Shortcut+Equals Shortcut+Shift+Equals Shortcut+Add",
                window.appearance()::zoomIn);
        registry.add("zoomOut", "Shortcut+Minus Shortcut+Subtract", window.appearance()::zoomOut);
        registry.add("zoomReset", "Shortcut+Shift+0", window.appearance()::resetZoom);
    }

    private List<WindowAction> faults() {
        Optional<String> obstacle = lab.obstacle().map(this::text);
        Supplier<Optional<String>> same = () -> obstacle;
        List<WindowAction> actions = new ArrayList<>();
        List<HostControl> hosts = HostControl.of(window.moment());
        for (HostControl host : hosts) {
            String name = host.name();
            if (host.state() == ProcessState.KILLED) {
                actions.add(fault("bootHost", name, same, new Fault.BootHost(name)));
            } else if (host.state() != ProcessState.UNKNOWN) {
                actions.add(fault("killHost", name, same, new Fault.KillHost(name)));
            }
            if (hosts.size() <= MAX_HOSTS_WITH_ALL_FAULTS && obstacle.isEmpty()) {
                furtherFaults(host).forEach(actions::add);
            }
        }
        if (!actions.isEmpty()) {
            actions.add(fault("healAll", "", same, new Fault.HealAll()));
            actions.add(
                    new WindowAction("failBack", messages.get("action.failBack"), List.of(), obstacle, lab::failBack));
        }
        return actions;
    }

    /** The additional faults of a host and its nodes, for the command palette. */
    private Stream<WindowAction> furtherFaults(HostControl host) {
        NodeNames names = NodeNames.of(window.moment().snapshot().get());
        FaultWords words = new FaultWords(messages.locale());
        Stream<Fault> ofNodes = host.nodes().stream()
                .map(HostControl.NodeControl::id)
                .flatMap(node -> host.state() == ProcessState.KILLED
                        ? Stream.of(new Fault.BootNode(node))
                        : Stream.of(new Fault.KillNode(node), new Fault.PauseNode(node)));
        Stream<Fault> power = host.power().stream()
                .filter(fault -> !(fault instanceof Fault.KillHost || fault instanceof Fault.BootHost));
        return Stream.concat(ofNodes, Stream.concat(power, host.otherFaults().stream()))
                .filter(lab::isPossible)
                .map(fault -> new WindowAction(
                        "fault " + words.of(fault),
                        words.of(fault, names::of),
                        List.of(),
                        Optional.empty(),
                        () -> lab.inject(fault)));
    }

    private WindowAction fault(String id, String target, Supplier<Optional<String>> obstacle, Fault fault) {
        return new WindowAction(
                id + target, messages.get("action." + id, target), List.of(), obstacle.get(), () -> lab.inject(fault));
    }

    private List<WindowAction> deployments() {
        return window.deployments().stream()
                .filter(deployment -> window.moment()
                        .deployment()
                        .get()
                        .filter(deployment::equals)
                        .isEmpty())
                .map(this::watch)
                .toList();
    }

    private WindowAction watch(Deployment deployment) {
        return new WindowAction(
                "watch" + deployment.name(),
                messages.get("action.watch", TopBarView.title(deployment, messages)),
                List.of(),
                Optional.empty(),
                () -> window.watch(deployment));
    }

    private Optional<String> needsDeployment() {
        return window.moment().deployment().get().isPresent()
                ? Optional.empty()
                : Optional.of(text(LabControl.Obstacle.NO_DEPLOYMENT));
    }

    private Optional<String> needsPresent() {
        return needsDeployment()
                .or(() -> window.moment().isRecording() && !window.moment().isPast()
                        ? Optional.of(messages.get("obstacle.recording"))
                        : Optional.empty());
    }

    private Optional<String> needsPast() {
        return needsDeployment()
                .or(() -> window.moment().hasFuture() ? Optional.empty() : Optional.of(messages.get("obstacle.live")));
    }

    private String text(LabControl.Obstacle obstacle) {
        return messages.get("obstacle." + obstacle.name().toLowerCase(Locale.ROOT));
    }
}
