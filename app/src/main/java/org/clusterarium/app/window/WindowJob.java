package org.clusterarium.app.window;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.application.ColorScheme;
import javafx.application.Platform;
import org.clusterarium.app.engine.monitor.fleet.FleetWatch;
import org.clusterarium.app.engine.monitor.lab.LabSession;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.FreePorts;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.app.engine.storage.ChannelsFile;
import org.clusterarium.app.engine.storage.Settings;
import org.clusterarium.app.engine.storage.SettingsFile;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.app.launch.Console;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.app.launch.ProductVersion;
import org.clusterarium.app.launch.TrainingCommands;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.Page;
import org.clusterarium.views.shell.ProgramActions;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import tools.jackson.databind.JsonNode;

/** Opens the window with its labs, connections and settings, and runs until it is closed. */
final class WindowJob {
    private final CompletableFuture<SettingsFile> file;
    private final Environment environment;
    private final Optional<StartReport> report;
    private final Console console;

    WindowJob(Environment environment, Console console) {
        // in parallel with the start of the toolkit
        file = CompletableFuture.supplyAsync(() -> new SettingsFile(environment.settingsFile()));

        this.environment = environment;
        this.console = console;
        report = StartReport.asked(environment.properties());
    }

    /**
     * Returns 0 when the window was closed, also with a busy lab, and 1 if there was no window.
     *
     * @param options of the lab that is started if nothing else is opened
     * @param choice what the window shows first, given the settings
     */
    int run(LabOptions options, Function<Settings, Opening> choice) {
        CompletableFuture<SettingsFile.Loaded> loading = file.thenApply(SettingsFile::load);
        // always open a lab for a start report, because the report measures the start of a lab
        CompletableFuture<Opening> opening =
                loading.thenApply(known -> report.isPresent() ? new Opening.Lab() : choice.apply(known.settings()));
        WindowHost host;
        try {
            host = WindowHost.open(
                    () -> withSystemAppearance(loading.join().settings().window()),
                    window -> showFirstPage(window, opening.join()),
                    () -> report.ifPresent(StartReport::painted));
        } catch (WindowException e) {
            return console.failed(e.getMessage() + System.lineSeparator()
                    + "Without a display, CLUSTERARIUM_HEADLESS=1 runs the demo instead.");
        }
        SettingsFile.Loaded loaded = loading.join();
        WindowViewModel window = host.window();
        Openers openers = offerFiles(host);
        loaded.problem().ifPresent(problem -> warn(window, problem));
        SettingsKeeper keeper = new SettingsKeeper(window, this::save);
        try (OwnLabs labs = new OwnLabs(window);
                LabLifecycle lifecycle =
                        new LabLifecycle(window, labs.running(), () -> measured(startLab(window, options), host));
                RemoteConnections connections =
                        new RemoteConnections(window, environment.properties(), environment.variables());
                WindowNotifications notifications = new WindowNotifications(
                        window, new ChannelsFile(environment.settingsFile()), connections::isOpen);
                FleetWatch fleet = new FleetWatch(connections::suppression, true)) {
            fleet.onStatus(connections::record);
            fleet.onStatus(notifications::note);
            ProgramActions program =
                    new ProgramActions(ProductVersion.lines(), lifecycle::start, new Showcase(), host::close);
            window.onWindowThread(labs::install);
            window.onWindowThread(() -> judgeAll(window, fleet));
            window.onWindowThread(() -> window.program().set(Optional.of(program)));
            window.onWindowThread(() -> window.connections().set(Optional.of(connections)));
            host.openFilesWith(path -> openers.open(path, window, lifecycle::start));
            switch (opening.join()) {
                case Opening.Choice all -> {}
                case Opening.All all -> connections.reconnect(host::awaitPaint);
                case Opening.Lab lab -> lifecycle.start();
                case Opening.Simulation simulation -> labs.simulations().open(simulation.scenario());
                case Opening.Connection server -> connections.open(server, environment);
                case Opening.OfFile(Path path) -> openers.open(path, window, lifecycle::start);
            }
            host.awaitClosed();
            connections.close();
            keeper.close();
            Optional<String> last = window.moment().deployment().get().map(Deployment::name);
            save(before -> new Settings(
                    WindowSettingsJson.write(window.appearance().settings()),
                    last.or(before::lastDeployment),
                    connections.saved()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            host.close();
        }
        return 0;
    }

    /** The saved settings; until a theme is saved, with the system's colour scheme, contrast and reduced motion. On the window's thread. */
    private static WindowSettings withSystemAppearance(JsonNode json) {
        WindowSettings saved = WindowSettingsJson.read(json);
        if (WindowSettingsJson.hasTheme(json)) {
            return saved;
        }
        Platform.Preferences system = Platform.getPreferences();
        boolean hasHighContrast = system.getBoolean("Windows.SPI.HighContrast").orElse(false)
                || system.getString("GTK.theme_name").orElse("").contains("HighContrast");
        return saved.withAppearance(
                Theme.of(system.getColorScheme() == ColorScheme.DARK, hasHighContrast), system.isReducedMotion());
    }

    private static void judgeAll(WindowViewModel window, FleetWatch fleet) {
        window.fleet().fleet().set(fleet);
        window.deployments().subscribe(() -> fleet.watch(List.copyOf(window.deployments())));
    }

    private static Openers offerFiles(WindowHost host) {
        WindowViewModel window = host.window();
        FileDialogs dialogs = host.fileDialogs();
        Openers openers = new Openers(
                new RecordingFiles(window, dialogs),
                new PlanFiles(window, dialogs),
                new SimulationFiles(window, dialogs),
                new LessonFiles(window, dialogs, () -> FramePng.bytes(host.pictureOfTopology())));
        // the last one installed gets dropped files first
        List<WindowFiles> files = openers.and(
                new WebPageFiles(window, dialogs, host.namesQuestion()),
                new ReportFiles(window, dialogs, host.namesQuestion()),
                new ServerLogFiles(window, dialogs),
                new ExperimentFiles(window, dialogs),
                new TableFiles(window, dialogs),
                new KeyFiles(window, dialogs),
                new PictureFiles(window, dialogs, host::picture),
                new FilmFiles(window, dialogs, host::slides));
        window.onWindowThread(() -> files.forEach(WindowFiles::install));
        window.onWindowThread(() -> window.keyFileChooser().set(() -> dialogs.toOpen(FileKind.CREDENTIAL)));
        return openers;
    }

    /** Opens the kinds of files that can be named on the command line. */
    private record Openers(
            RecordingFiles recordings, PlanFiles plans, SimulationFiles simulations, LessonFiles lessons) {
        List<WindowFiles> and(WindowFiles... others) {
            return Stream.concat(Stream.of(recordings, plans, simulations, lessons), Stream.of(others))
                    .toList();
        }

        /**
         * Opens a file according to its suffix.
         *
         * @param startLab called for a plan, which needs a cluster to be staged on
         */
        void open(Path file, WindowViewModel window, Runnable startLab) {
            if (FileKind.LESSON.isNameOf(file)) {
                lessons.open(file);
            } else if (FileKind.SIMULATION.isNameOf(file)) {
                window.onWindowThread(() -> simulations.open(file));
            } else if (FileKind.PLAN.isNameOf(file)) {
                plans.openWhenShown(file);
                startLab.run();
            } else {
                recordings.open(file);
            }
        }
    }

    /** Shows the first page before the window appears. Otherwise the start page would flash before the lab is ready. */
    private static void showFirstPage(WindowViewModel window, Opening opening) {
        if (opening instanceof Opening.All) {
            window.show(new Page.All());
        } else if (opening instanceof Opening.Lab) {
            window.show(new Page.Loading(texts(window).get("loading.title"), "", -1, () -> {}));
        }
    }

    private LabSession measured(LabSession lab, WindowHost host) {
        report.ifPresent(start -> start.formed(() -> {
            TrainingCommands.run(environment, lab.addresses().getFirst());
            host.close();
        }));
        return lab;
    }

    private static LabSession startLab(WindowViewModel window, LabOptions options) throws LabStartException {
        Messages texts = texts(window);
        LabSession lab = FreePorts.start(
                texts.get("lab.name"),
                options,
                port -> warn(window, texts.get("ports.other", "" + options.basePort(), "" + port)));
        Timeline timeline = lab.cluster().timeline();
        lab.cluster().setNameSupplier(() -> {
            DeploymentSnapshot now = timeline.snapshotAt(Long.MAX_VALUE);
            boolean isAsStarted = now.nodes().isEmpty() || OwnLabs.hostsInUse(now) == options.hosts();
            return isAsStarted ? texts(window).get("lab.name") : OwnLabs.name(options, now, texts(window));
        });
        return lab;
    }

    private static Messages texts(WindowViewModel window) {
        return Messages.of(
                WindowJob.class, "Launch", window.appearance().language().get());
    }

    private void save(UnaryOperator<Settings> change) {
        try {
            file.join().update(change);
        } catch (IOException e) {
            console.warn("The settings could not be saved: " + e.getMessage());
        }
    }

    private static void warn(WindowViewModel window, String text) {
        window.onWindowThread(() -> window.showNotice(new Notice(Notice.Severity.WARNING, text)));
    }

    /** Files with experiments. */
    static final class ExperimentFiles extends WindowFiles {
        ExperimentFiles(WindowViewModel window, FileDialogs dialogs) {
            super(window, dialogs);
        }

        @Override
        void install() {
            offerToOpen(FileKind.EXPERIMENT, FileAction.OPEN_EXPERIMENT, this::open);
            window.files(FileAction.SAVE_EXPERIMENT).set(Optional.of(this::save));
            window.files(FileAction.SAVE_LESSON).set(Optional.of(this::saveLesson));
        }

        private void saveLesson() {
            window.experiment()
                    .asLesson(window.appearance().language().get())
                    .ifPresent(text -> save(
                            FileKind.LESSON,
                            "lesson",
                            file -> AtomicFile.publish(file, text.getBytes(StandardCharsets.UTF_8))));
        }

        private void save() {
            byte[] text = window.experiment().text().get().getBytes(StandardCharsets.UTF_8);
            save(FileKind.EXPERIMENT, "experiment", file -> AtomicFile.write(file, text));
        }

        private void open(Path chosen) {
            load(FileKind.EXPERIMENT, chosen, file -> {
                String text = TextFiles.read(file, InputLimit.LESSON_SIZE);
                window.onWindowThread(() -> window.experiment().text().set(text));
            });
        }
    }

    /** Files with simulations. */
    static final class SimulationFiles extends WindowFiles {
        SimulationFiles(WindowViewModel window, FileDialogs dialogs) {
            super(window, dialogs);
        }

        @Override
        void install() {
            window.files(FileAction.SAVE_SIMULATION).set(Optional.of(this::save));
            offerToOpen(FileKind.SIMULATION, FileAction.OPEN_SIMULATION, this::open);
            takeDropped(FileKind.SIMULATION, simulations -> simulations.forEach(this::open));
        }

        private void save() {
            Optional<Deployment> shown = window.moment()
                    .deployment()
                    .get()
                    .filter(deployment -> deployment.kind() == DeploymentKind.SIMULATED_LAB);
            Optional<Simulations> port = window.simulations().get();
            if (shown.isPresent() && port.isPresent()) {
                String name = fileName(shown.get().name());
                save(FileKind.SIMULATION, name, file -> {
                    String line = port.get()
                            .describe(shown.get())
                            .toCompletableFuture()
                            .join();
                    AtomicFile.write(file, (line.replace(';', '\n') + "\n").getBytes(StandardCharsets.UTF_8));
                });
            }
        }

        /** Starts the simulation in a file, or shows why it cannot. On the window's thread. */
        void open(Path chosen) {
            window.simulations()
                    .get()
                    .ifPresent(port -> load(
                            FileKind.SIMULATION,
                            chosen,
                            file -> port.open(TextFiles.read(file, InputLimit.SIMULATION_SIZE))));
        }
    }

    /** Saves the window's settings soon after each change, because a signal may end the program without closing the window. */
    private static final class SettingsKeeper implements AutoCloseable {
        /** Delay before saving, so that dragging a divider causes one write, not one per pixel. */
        private static final long PAUSE_MILLIS = 300;

        private final WindowViewModel window;
        private final Consumer<UnaryOperator<Settings>> save;
        private final ExecutorService writing =
                Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
        private boolean isSaveScheduled;

        /** @param save applies a change to the settings file; called on a thread that may block */
        SettingsKeeper(WindowViewModel window, Consumer<UnaryOperator<Settings>> save) {
            this.window = window;
            this.save = save;
            window.onWindowThread(() -> window.appearance().onSettingsChanged().set(this::changed));
        }

        private synchronized void changed() {
            if (!isSaveScheduled) {
                isSaveScheduled = true;
                CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, writing)
                        .execute(() -> window.onWindowThread(this::write));
            }
        }

        private synchronized void write() {
            isSaveScheduled = false;
            JsonNode now = WindowSettingsJson.write(window.appearance().settings());
            if (!writing.isShutdown()) {
                writing.execute(
                        () -> save.accept(before -> new Settings(now, before.lastDeployment(), before.connections())));
            }
        }

        /** Returns when nothing is being written any more. */
        @Override
        public void close() {
            writing.close();
        }
    }
}
