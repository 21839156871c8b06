package org.clusterarium.views.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.lesson.Challenge;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.lesson.NodeReferences;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Labs;
import org.clusterarium.views.chaos.MomentSentence;
import org.clusterarium.views.lesson.Lesson.Choice;
import org.clusterarium.views.lesson.Lesson.Page;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;

/** A lesson that is being given: its page, the answers of the class, and the experiments on a lab of its own. Needs no toolkit. */
public final class LessonViewModel {
    private static final long REFRESH_MICROS = 100_000;

    private final MomentViewModel moment;
    private final LessonLab lab;
    private final Executor windowThread;
    private final ReadOnlyObjectWrapper<Optional<Lesson>> lesson = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyBooleanWrapper beside = new ReadOnlyBooleanWrapper();
    private final ReadOnlyIntegerWrapper page = new ReadOnlyIntegerWrapper();
    private final ReadOnlyStringWrapper problem = new ReadOnlyStringWrapper("");
    /** Incremented whenever the view must be updated. */
    private final IntegerProperty revision = new SimpleIntegerProperty();

    private final IntegerProperty waited = new SimpleIntegerProperty();
    private final Votes votes = new Votes();
    private final ExperimentRuns runs = new ExperimentRuns();
    private IntPredicate scroll = direction -> false;
    private List<String> shownCommands = List.of();
    private Optional<Challenge.Judge> judge = Optional.empty();
    private Optional<ChallengeViewModel> attempt = Optional.empty();
    private boolean wasRunning;
    private long untilRefreshMicros;

    /** @param labs where labs are started, empty while none can be */
    public LessonViewModel(MomentViewModel moment, ObservableValue<Optional<Labs>> labs, Executor windowThread) {
        this.moment = moment;
        this.lab = new LessonLab(labs);
        this.windowThread = windowThread;
        moment.deployment().subscribe(this::adoptLabIfOurs);
    }

    /** Sets the judge of challenges. */
    public void setJudge(Challenge.Judge simulator) {
        judge = Optional.of(simulator);
    }

    /** The open lesson; empty while there is none. */
    public ReadOnlyObjectProperty<Optional<Lesson>> lesson() {
        return lesson.getReadOnlyProperty();
    }

    /** Whether the lesson is shown beside the current deployment; false while a deployment other than its lab is shown. */
    public ReadOnlyBooleanProperty isBeside() {
        return beside.getReadOnlyProperty();
    }

    /** The index of the current page, from 0. */
    public ReadOnlyIntegerProperty page() {
        return page.getReadOnlyProperty();
    }

    /** Why a lesson cannot be read; empty if it can. */
    public ReadOnlyStringProperty problem() {
        return problem.getReadOnlyProperty();
    }

    ReadOnlyIntegerProperty revision() {
        return revision;
    }

    /** How many seconds of the lab's time the experiment of the page has been at its step. */
    ReadOnlyIntegerProperty waited() {
        return waited;
    }

    /** The page that is shown; only while a lesson is given. */
    public Page current() {
        return lesson.get().orElseThrow().pages().get(page.get());
    }

    /** Gives a lesson from its first page on, and starts the lab that it needs. */
    public void open(Lesson next) {
        endLab();
        votes.clear();
        runs.clear();
        show(next, 0);
        startLab();
    }

    /** Shows what a teacher has changed in the lesson; page and lab stay, unless it asks for another lab. */
    public void revise(Lesson changed) {
        if (lesson.get().filter(old -> old.lab().equals(changed.lab())).isEmpty()) {
            open(changed);
        } else {
            Lesson earlier = lesson.get().orElseThrow();
            int moved = changed.originsIn(earlier).indexOf(page.get());
            show(
                    changed.keepingBlocksOf(earlier),
                    moved >= 0 ? moved : Math.min(page.get(), changed.pages().size() - 1));
        }
    }

    /** Switches the lesson to another language. Answers, experiments and the lab stay. */
    public void setLanguage(Locale language) {
        lesson.get()
                .ifPresent(given -> LessonCatalog.translated(given, language)
                        .filter(other -> other != given)
                        .ifPresent(other -> {
                            for (int i = 0; i < given.pages().size(); i++) {
                                carryOver(given.pages().get(i), other.pages().get(i));
                            }
                            lesson.set(Optional.of(other));
                            changed();
                        }));
    }

    private void carryOver(Page from, Page to) {
        votes.copy(from.choices(), to.choices());
        from.experiment().ifPresent(own -> to.experiment().ifPresent(same -> runs.copy(own, same)));
    }

    /** Shows an error, such as a mistake in the lesson's file; the current page stays. */
    public void showProblem(String text) {
        problem.set(text);
        changed();
    }

    private void show(Lesson next, int at) {
        problem.set("");
        attempt = Optional.empty();
        runs.keepThoseOf(next);
        page.set(0);
        lesson.set(Optional.of(next));
        page.set(at);
        updateBeside();
        changed();
    }

    /** Ends the lesson and its lab. */
    public void close() {
        endLab();
        lesson.set(Optional.empty());
        updateBeside();
        problem.set("");
    }

    /** Restarts the lesson with a new lab; the answers stay. */
    public void startAgain() {
        endLab();
        runs.clear();
        problem.set("");
        page.set(0);
        startLab();
        changed();
    }

    /** Whether an experiment is under way. The page cannot be turned meanwhile, because later experiments build on it. */
    public boolean isRunning() {
        return runs.all().stream().anyMatch(driver -> !isOver(driver.run()));
    }

    /** Whether the class has seen the end of a run. The picture of an election is some seconds behind the lab. */
    boolean isOver(ExperimentRun run) {
        return run.isDone()
                && !(beside.get() && moment.hasYetToShow(run.endMicros().orElse(0)));
    }

    /** @param pages 1 for the next page, -1 for the one before. Does nothing while an experiment runs, or if there is no such page */
    public void turnPage(int pages) {
        int last = lesson.get().map(given -> given.pages().size() - 1).orElse(0);
        int next = Math.clamp(page.get() + pages, 0, last);
        if (isRunning() || next == page.get()) {
            return;
        }
        problem.set("");
        attempt = Optional.empty();
        page.set(next);
        changed();
    }

    /** Starts the lab in a later task. When a lab ends, the window first switches to another open one, which the lesson must not mistake for its own. */
    private void startLab() {
        windowThread.execute(() ->
                lesson.get().ifPresent(given -> lab.start(given.lab().withTitle(given.title()), this::changed)));
    }

    private void endLab() {
        attempt = Optional.empty();
        lab.end();
    }

    private void adoptLabIfOurs(Optional<Deployment> deployment) {
        if (deployment.isPresent() && lab.adopt(deployment.get())) {
            changed();
        }
        updateBeside();
    }

    private void updateBeside() {
        Optional<Deployment> shown = moment.deployment().get();
        boolean isAway = isReady() && shown.isPresent() && !shown.equals(lab.get());
        beside.set(lesson.get().isPresent() && !isAway);
    }

    /**
     * The present problem, or else a warning that holds for all later pages too; empty if there is neither.
     *
     * @param texts of the bundle {@code Lesson}
     */
    String warning(Messages texts) {
        if (!problem.get().isEmpty()) {
            return problem.get();
        } else if (!lab.failure().isEmpty()) {
            return lab.failure();
        } else if (lesson.get()
                .filter(given -> runs.hasSkipped(given.pages().subList(0, page.get())))
                .isPresent()) {
            return texts.get("skipped");
        }
        return runs.hasSkippedCondition() ? texts.get("skipped.wait") : "";
    }

    /** Turns to the next page, and remembers an experiment that was not run. */
    void leavePage() {
        pendingExperiment().ifPresent(runs::noteSkipped);
        turnPage(1);
    }

    /** Whether the lesson's lab has started, so that experiments can run. */
    public boolean isReady() {
        return lab.get().isPresent();
    }

    /** Changes made here do not rebuild the page, so that a field keeps the focus while the teacher types. */
    Votes votes() {
        return votes;
    }

    /** @param more votes to add; negative to take some back */
    public void vote(Choice choice, int more) {
        votes.set(choice, votes.of(choice) + more);
        changed();
    }

    /** Shows the right answer of a question without an experiment. */
    void reveal(List<Choice> question) {
        votes.reveal(question);
        changed();
    }

    /** Whether the right answer may be shown: after the experiment, or on request where there is none or it has failed. */
    boolean isRevealed() {
        Optional<Experiment> experiment = current().experiment().filter(runs::isPossible);
        return experiment.isPresent()
                ? run(experiment.get()).filter(this::isOver).isPresent()
                : votes.isRevealed(current().choices());
    }

    /** Whether a question is open, so that nothing may reveal its answer yet. */
    public boolean isAsking() {
        return beside.get() && !current().choices().isEmpty() && !isRevealed();
    }

    /** Turns the sentence of a moment into the large sentence beside the lesson. */
    public UnaryOperator<MomentSentence> sentences(Locale language) {
        ExperimentWords words = new ExperimentWords(language);
        return usual -> beside.get() ? words.sentence(usual, isAsking() || asksNext(), latestResult()) : usual;
    }

    private boolean asksNext() {
        return lesson.get().filter(given -> given.asksOn(page.get() + 1)).isPresent();
    }

    private Optional<ExperimentRun.Result> latestResult() {
        return current()
                .experiment()
                .filter(Experiment::disturbs)
                .flatMap(runs::of)
                .flatMap(driver -> driver.resultAt(moment.timeMicros().get()));
    }

    /** The attempt at the challenge of the page. It begins when the lab is there, and the experiment of the page is over. */
    public Optional<ChallengeViewModel> attempt() {
        if (attempt.isEmpty() && lesson.get().isPresent() && pendingExperiment().isEmpty() && !isRunning()) {
            long since = runs.lastEndMicros();
            attempt = lab.get()
                    .flatMap(own ->
                            current().challenge().map(goal -> new ChallengeViewModel(goal, own, since, this::changed)));
        }
        return attempt;
    }

    /** Lets the simulator judge the attempt. */
    public void check() {
        attempt()
                .ifPresent(made -> judge.ifPresent(simulator ->
                        made.check(simulator, windowThread, failure -> showProblem(Failures.message(failure)))));
    }

    /** Types a command for the lab; the picture shows its effect. */
    void type(String line) {
        moment.goLive();
        lab.terminal().ifPresent(terminal -> terminal.type(line));
    }

    /** One more vote for an answer, counted from 1; does nothing if there is none of this number. */
    public void vote(int number) {
        if (beside.get() && number >= 1 && number <= current().choices().size()) {
            vote(current().choices().get(number - 1), 1);
        }
    }

    /** The run of an experiment; empty if it has not begun. */
    public Optional<ExperimentRun> run(Experiment experiment) {
        return runs.of(experiment).map(ExperimentDriver::run);
    }

    /** The commands of an experiment, with the addresses of the lab; none before it is there. */
    List<String> commands(Experiment experiment) {
        Optional<NodeAddress> started = run(experiment).flatMap(ExperimentRun::started);
        return lab.get().stream()
                .flatMap(own -> experiment.steps().stream()
                        .filter(Experiment.Type.class::isInstance)
                        .map(step -> NodeReferences.preview(((Experiment.Type) step).line(), own, started)))
                .toList();
    }

    LessonLab lab() {
        return lab;
    }

    /** What an experiment has led to so far; empty before it begins. */
    public Optional<ExperimentRun.Result> result(Experiment experiment) {
        return runs.of(experiment).map(ExperimentDriver::result);
    }

    /**
     * The lesson as one HTML file, with what its experiments have led to so far; empty while none is given.
     *
     * @param texts of the bundle {@code Lesson}
     * @param picture of the lab, as PNG
     */
    public Optional<String> handout(Messages texts, byte[] picture) {
        Handout handout = new Handout(texts, lab::withAddresses);
        return lesson.get().map(given -> handout.write(given, Handout.outcomes(given, runs.byExperiment()), picture));
    }

    /** Starts an experiment. */
    public void begin(Experiment experiment) {
        lab.get().ifPresent(own -> {
            if (moment.deployment().get().filter(own::equals).isPresent()) {
                moment.goLive();
            }
            problem.set("");
            runs.put(
                    experiment,
                    new ExperimentDriver(
                            experiment,
                            own,
                            lab.terminal(),
                            windowThread::execute,
                            failure -> giveUp(experiment, failure)));
            changed();
        });
    }

    /** Goes on with an experiment that waits for something. */
    void skip(Experiment experiment) {
        // a finished run waits only for the picture
        run(experiment).filter(ExperimentRun::isDone).ifPresent(done -> moment.showAt(Long.MAX_VALUE));
        runs.of(experiment).ifPresent(ExperimentDriver::skip);
        changed();
    }

    /** @param scroll shows more of a long page, 1 below and -1 above; false if that end was visible already */
    void setScroll(IntPredicate scroll) {
        this.scroll = scroll;
    }

    /** The step back of a presentation: the beginning of a long page, then the page before. */
    public void goBack() {
        if (!scroll.test(-1)) {
            turnPage(-1);
        }
    }

    /**
     * The next step of a presentation: the rest of a long page, its experiment, answer or check, then the next page, and after the last page the next lesson. It skips only a
     * failed experiment, or a condition after two minutes. Otherwise, while one runs, or waits for its lab, it only scrolls and ends a pause.
     */
    public void goForward() {
        lab.get().ifPresent(own -> runs.skipHopeless(own.nowMicros()));
        if (isRunning() && !moment.playing().get()) {
            moment.togglePlaying();
        }
        if (scroll.test(1)
                || isRunning()
                || attempt.filter(ChallengeViewModel::isChecking).isPresent()) {
            return;
        }
        if (attempt.filter(ChallengeViewModel::hasUncheckedMoves).isPresent() && judge.isPresent()) {
            check();
            return;
        }
        Optional<Lesson> following = lesson.get()
                .filter(given -> page.get() == given.pages().size() - 1)
                .flatMap(LessonCatalog::after);
        Runnable moveOn = () -> following.ifPresentOrElse(this::open, () -> turnPage(1));
        pendingExperiment()
                .filter(runs::isPossible)
                .ifPresentOrElse(
                        this::begin, isAsking() ? () -> reveal(current().choices()) : moveOn);
    }

    Optional<Experiment> pendingExperiment() {
        return lesson.get()
                .flatMap(given -> current().experiment())
                .filter(experiment -> run(experiment).isEmpty());
    }

    /** Abandons a failed experiment. Completed steps stay, and it can be started again. */
    private void giveUp(Experiment experiment, Throwable failure) {
        if (runs.abandon(experiment)) {
            showProblem(Failures.message(failure));
        }
    }

    /** Called once per frame, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        untilRefreshMicros -= elapsedWallMicros;
        if (untilRefreshMicros > 0 || !isReady()) {
            return;
        }
        untilRefreshMicros = REFRESH_MICROS;
        if (lab.isGone()) {
            // the user has ended the lab, without which no experiment can run
            close();
            return;
        }
        // rebuild the page when an address becomes known; {s1} detects Sentinels, which appear after the lab
        List<String> commands = new ArrayList<>(List.of(lab.withAddresses("{s1}")));
        lesson.get()
                .flatMap(given -> current().experiment())
                .map(this::commands)
                .ifPresent(commands::addAll);
        if (!commands.equals(shownCommands)) {
            shownCommands = commands;
            changed();
        }
        if (runs.advance(moment)) {
            changed();
        }
        if (wasRunning != isRunning()) {
            wasRunning = !wasRunning;
            changed();
        }
        attempt.ifPresent(ChallengeViewModel::refresh);
        long now = lab.get().orElseThrow().nowMicros();
        waited.set(lesson.get()
                .flatMap(given -> current().experiment())
                .flatMap(this::run)
                .map(run -> run.waitedSeconds(now))
                .orElse(0));
    }

    private void changed() {
        revision.set(revision.get() + 1);
    }
}
