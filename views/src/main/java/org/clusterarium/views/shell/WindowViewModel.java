package org.clusterarium.views.shell;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.setup.SetupWriter;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Labs;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.views.console.ConsoleViewModel;
import org.clusterarium.views.doctor.HealthViewModel;
import org.clusterarium.views.fleet.FleetViewModel;
import org.clusterarium.views.history.HistoryViewModel;
import org.clusterarium.views.investigate.InvestigationView;
import org.clusterarium.views.key.KeySearchViewModel;
import org.clusterarium.views.keyspace.KeySpaceViewModel;
import org.clusterarium.views.lesson.ExperimentViewModel;
import org.clusterarium.views.lesson.LessonPicture;
import org.clusterarium.views.lesson.LessonViewModel;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.ReplyLatencies;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.moment.ShownNames;
import org.clusterarium.views.operation.OperationsViewModel;
import org.clusterarium.views.operation.StagedPlanViewModel;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.timeline.MissedEvents;
import org.clusterarium.views.timeline.TimelineViewModel;

/**
 * State of the whole window: which deployments there are, which page is shown, and how it looks. Everything here belongs to the
 * window's thread; other threads come in through {@link #onWindowThread(Runnable)}.
 */
public final class WindowViewModel {

    private final MomentViewModel moment = new MomentViewModel();
    private final ShownNames names = new ShownNames(moment);
    private final SelectionViewModel selection = new SelectionViewModel();
    private final TimelineViewModel timeline = new TimelineViewModel(moment, selection);
    private final ReplyLatencies answers = new ReplyLatencies(moment);
    private final Navigation navigation = new Navigation(moment);
    private final ObservableList<Deployment> deployments = FXCollections.observableArrayList();
    private final ReadOnlyObjectWrapper<Page> page = new ReadOnlyObjectWrapper<>(new Page.Empty());
    private final ReadOnlyObjectWrapper<Optional<Notice>> notice = new ReadOnlyObjectWrapper<>(Optional.empty());

    private final ObjectProperty<Optional<Labs>> labs = new SimpleObjectProperty<>(Optional.empty());
    private final Map<FileAction, ObjectProperty<Optional<Runnable>>> files = new EnumMap<>(FileAction.class);
    private final LessonViewModel lesson;
    private final ExperimentViewModel experiment;
    private final MissedEvents missed = new MissedEvents(moment);
    private Page pageBeforeMigration = new Page.Empty();
    private final ObjectProperty<Optional<Deployment>> compared = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<Consumer<List<Path>>>> droppedFiles =
            new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Supplier<Optional<Path>>> keyFileChooser = new SimpleObjectProperty<>(Optional::empty);
    private final ObjectProperty<Optional<Consumer<Plan>>> savePlan = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<InvestigationView.Saver>> saveTable =
            new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<Connections>> connections = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<ProgramActions>> program = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<ConnectionSettings>> passwordWanted =
            new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<SetupWriter>> setupWriter = new SimpleObjectProperty<>(Optional.empty());
    private final FleetViewModel fleet = new FleetViewModel(deployments, connections::get);
    private final OperationsViewModel operations;
    private final HealthViewModel health;
    private final KeySearchViewModel keys;
    private final ConsoleViewModel console;
    private final SimulatingViewModel simulating;
    private final KeySpaceViewModel keySpace;
    private final HistoryViewModel history;
    private final TimeTravel travel = new TimeTravel(this);

    private final Executor windowThread;
    private final Appearance appearance;

    /** @param windowThread runs a task later on the thread of the window, e.g. {@code Platform::runLater} */
    public WindowViewModel(WindowSettings settings, Executor windowThread) {
        this.windowThread = windowThread;
        appearance = new Appearance(settings);
        operations = new OperationsViewModel(moment, selection, windowThread);
        health = new HealthViewModel(moment, answers, operations.running()::underWay, connections::get, windowThread);
        operations
                .staged()
                .keyScan()
                .setFindings(() -> health.verdict()
                        .get()
                        .map(verdict -> verdict.health().findings())
                        .orElse(List.of()));
        health.checkOn(task -> Thread.ofPlatform()
                .daemon()
                .name("health-check")
                .priority(Thread.MIN_PRIORITY)
                .start(task));
        keys = new KeySearchViewModel(moment, windowThread);
        console = new ConsoleViewModel(moment, windowThread);
        keySpace = new KeySpaceViewModel(moment, windowThread);
        history = new HistoryViewModel(moment, HistoryViewModel.BACKGROUND, windowThread);
        timeline.setOnBeyondRange(travel::jumpBeyondTimeline);
        simulating = new SimulatingViewModel(moment, operations.staged(), windowThread);
        moment.slowsElections().bind(appearance.reduceMotion().not());
        experiment = new ExperimentViewModel(moment, labs, windowThread);
        lesson = new LessonViewModel(moment, labs, windowThread);
        LessonPicture.bind(lesson, selection.picture());
        // a lesson takes the place of the column
        lesson.isBeside().subscribe(isBeside -> navigation.column().set(!isBeside));
        List.of(lesson.isBeside(), moment.deployment())
                .forEach(value -> value.subscribe((before, after) -> {
                    if (lesson.isBeside().get()) {
                        navigation.tab().set(Place.LIVE);
                    }
                }));
    }

    public MomentViewModel moment() {
        return moment;
    }

    public SelectionViewModel selection() {
        return selection;
    }

    /** The timeline's model. It survives a change of language, with the user's zoom and folding. */
    TimelineViewModel timeline() {
        return timeline;
    }

    ReplyLatencies answers() {
        return answers;
    }

    Navigation navigation() {
        return navigation;
    }

    /** The deployment's health; the single source of it for the whole window. */
    public HealthViewModel health() {
        return health;
    }

    /** All deployments, whether one of them is shown or not. */
    public FleetViewModel fleet() {
        return fleet;
    }

    /** The key search, and the key that is open. */
    public KeySearchViewModel keys() {
        return keys;
    }

    /** The console: typed commands and the servers' replies. */
    ConsoleViewModel console() {
        return console;
    }

    /** The analysis of which keys use the deployment's memory. */
    public KeySpaceViewModel keySpace() {
        return keySpace;
    }

    /** The deployment's recorded history. */
    public HistoryViewModel history() {
        return history;
    }

    TimeTravel travel() {
        return travel;
    }

    /** Everything about changing the deployment. */
    public OperationsViewModel operations() {
        return operations;
    }

    /** The plan that drags, wizards and repairs add to. */
    public StagedPlanViewModel staged() {
        return operations.staged();
    }

    /** Everything the deployment picker offers; the application adds and removes. */
    public ObservableList<Deployment> deployments() {
        return deployments;
    }

    public ReadOnlyObjectProperty<Page> page() {
        return page.getReadOnlyProperty();
    }

    /** Shows a page that is not a deployment: empty, loading, failure. */
    public void show(Page next) {
        if (!(page.get() instanceof Page.Migration)) {
            pageBeforeMigration = page.get();
        }
        page.set(next);
    }

    /** Returns from the page of the migration to the page from which the user opened it. */
    void leaveMigration() {
        boolean isStillThere = pageBeforeMigration instanceof Page.All
                || pageBeforeMigration instanceof Page.Watching
                        && moment.deployment().get().isPresent();
        show(isStillThere ? pageBeforeMigration : home());
    }

    /** Adds a deployment to the picker without showing it. */
    public void add(Deployment deployment) {
        if (!deployments.contains(deployment)) {
            deployments.add(deployment);
        }
    }

    /** The page for a window that shows no deployment. */
    private Page home() {
        return connections.get().filter(known -> !known.saved().isEmpty()).isPresent()
                ? new Page.All()
                : new Page.Empty();
    }

    /** Watches a deployment, live; adds it to the picker if it is new. */
    public void watch(Deployment deployment) {
        boolean isNew = !deployments.contains(deployment);
        if (isNew) {
            deployments.add(deployment);
        }
        Optional<Deployment> before = moment.deployment().get();
        if (before.filter(deployment::equals).isEmpty()) {
            // keep the comparison only for a known simulation or a fork: a new run is unrelated, and real servers have
            // another clock
            boolean isComparable = deployment.clock().isPresent()
                    && (!isNew || deployment.origin().isPresent());
            // if the user switches to the compared simulation, the two swap places
            compared.set(compared.get()
                    .filter(other -> isComparable)
                    .flatMap(other -> other.equals(deployment) ? before : Optional.of(other)));
            selection.node().set(Optional.empty());
            selection.host().set(Optional.empty());
            selection.slot().set(SelectionViewModel.NO_SLOT);
            selection.slots().set(SlotSet.EMPTY);
            moment.deployment().set(Optional.of(deployment));
        }
        page.set(new Page.Watching());
    }

    /** Removes a deployment that is gone, e.g. a closed lab. */
    public void remove(Deployment deployment) {
        deployments.remove(deployment);
        if (compared.get().filter(deployment::equals).isPresent()) {
            compared.set(Optional.empty());
        }
        if (moment.deployment()
                .get()
                .map(Deployment::present)
                .filter(deployment::equals)
                .isPresent()) {
            moment.deployment().set(Optional.empty());
            page.set(home());
            if (page.get() instanceof Page.Empty) {
                deployments.reversed().stream().findFirst().ifPresent(this::watch);
            }
        }
    }

    /** The newest notice; empty once it was dismissed. */
    public ReadOnlyObjectProperty<Optional<Notice>> notice() {
        return notice.getReadOnlyProperty();
    }

    public void showNotice(Notice newNotice) {
        notice.set(Optional.of(newNotice));
    }

    public void dismissNotice() {
        notice.set(Optional.empty());
    }

    public Appearance appearance() {
        return appearance;
    }

    public void switchLanguage() {
        // dismiss the notice, because its text is in the old language
        dismissNotice();
        ObjectProperty<Locale> language = appearance.language();
        language.set(Locale.ENGLISH.equals(language.get()) ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH);
    }

    /** The handler of a file action, which lets the user choose the file; set by the application, empty while unavailable. Must not block. */
    public ObjectProperty<Optional<Runnable>> files(FileAction action) {
        return files.computeIfAbsent(action, first -> new SimpleObjectProperty<>(Optional.empty()));
    }

    /** How labs and simulations are started and ended; set by the application, empty while it offers none. */
    public ObjectProperty<Optional<Labs>> labs() {
        return labs;
    }

    /** The lesson that is being given beside the deployment. */
    public LessonViewModel lesson() {
        return lesson;
    }

    /** The experiment: a script that runs against a lab line by line. */
    public ExperimentViewModel experiment() {
        return experiment;
    }

    /** The failures that occurred while the window was not in use. */
    public MissedEvents missed() {
        return missed;
    }

    /** How clusters are simulated; set by the application, empty while it offers no simulations. */
    public ObjectProperty<Optional<Simulations>> simulations() {
        return simulating.simulations();
    }

    /** The simulation that is shown beside the deployment at the same moment, for comparison; empty if there is none. */
    public ObjectProperty<Optional<Deployment>> compared() {
        return compared;
    }

    /** What can be done with simulations. */
    SimulatingViewModel simulating() {
        return simulating;
    }

    /** Starts a lab; does nothing where the application offers none. */
    void start(NewLab wanted) {
        navigation().leaveForecast();
        labs.get().ifPresent(known -> known.start(wanted));
    }

    /** The lab that is shown, if it can be ended. */
    Optional<Deployment> endable() {
        return moment.deployment()
                .get()
                .filter(shown -> labs.get().filter(known -> known.canEnd(shown)).isPresent());
    }

    /** Ends the lab that is shown. */
    void endLab() {
        endable().ifPresent(shown -> labs.get().ifPresent(known -> known.end(shown)));
    }

    /** The handler of files dropped onto the window; set by the application, empty while it accepts none. Must not block. */
    public ObjectProperty<Optional<Consumer<List<Path>>>> droppedFiles() {
        return droppedFiles;
    }

    /** Asks the user for a certificate or key file; set by the application. */
    public ObjectProperty<Supplier<Optional<Path>>> keyFileChooser() {
        return keyFileChooser;
    }

    /** Saves a plan as a file; set by the application, empty while unavailable. Must not block. */
    public ObjectProperty<Optional<Consumer<Plan>>> savePlan() {
        return savePlan;
    }

    /** Saves the files of new servers; set by the application, empty while unavailable. */
    public ObjectProperty<Optional<SetupWriter>> setupWriter() {
        return setupWriter;
    }

    /** Saves a table as CSV; set by the application, empty while unavailable. Must not block. */
    public ObjectProperty<Optional<InvestigationView.Saver>> saveTable() {
        return saveTable;
    }

    /** What can be done with the program itself; set by the application, empty while it offers nothing. */
    public ObjectProperty<Optional<ProgramActions>> program() {
        return program;
    }

    /** A saved connection that cannot open without its password; set by the application, and emptied when the dialog asks. */
    public ObjectProperty<Optional<ConnectionSettings>> passwordWanted() {
        return passwordWanted;
    }

    /** The service that connects to the user's own servers; set by the application, empty while unavailable. */
    public ObjectProperty<Optional<Connections>> connections() {
        return connections;
    }

    /** Runs a task later on the window's thread. */
    public void onWindowThread(Runnable task) {
        windowThread.execute(task);
    }

    Executor windowThread() {
        return windowThread;
    }

    ShownNames names() {
        return names;
    }
}
