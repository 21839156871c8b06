package org.clusterarium.views.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.lesson.ExperimentProblem;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.lesson.ExperimentText;
import org.clusterarium.model.lesson.LabActions;
import org.clusterarium.model.lesson.Mistake;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Labs;
import org.clusterarium.views.moment.MomentViewModel;

/** An experiment as text: written by hand, and carried out on the lab that is shown. Needs no toolkit. */
public final class ExperimentViewModel {
    private static final long REFRESH_MICROS = 100_000;

    private final MomentViewModel moment;
    private final ObservableValue<Optional<Labs>> labs;
    private final Executor windowThread;
    private final StringProperty text = new SimpleStringProperty("");
    private final ReadOnlyObjectWrapper<Optional<Throwable>> problem = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ObservableValue<List<String>> hosts;
    private final ReadOnlyIntegerWrapper line = new ReadOnlyIntegerWrapper();
    private Optional<ExperimentDriver> driver = Optional.empty();
    private long untilRefreshMicros;

    /** @param labs where labs are started, empty while none can be */
    public ExperimentViewModel(MomentViewModel moment, ObservableValue<Optional<Labs>> labs, Executor windowThread) {
        this.moment = moment;
        this.labs = labs;
        this.windowThread = windowThread;
        hosts = moment.snapshot()
                .map(now ->
                        now.hosts().stream().map(status -> status.host().name()).toList());
        hosts.subscribe(any -> check());
        text.subscribe(any -> check());
    }

    /** One line for each step, as {@link Experiment} reads them. */
    public StringProperty text() {
        return text;
    }

    /** What is wrong with the text, or why a step could not be done; empty if nothing is. */
    public ReadOnlyObjectProperty<Optional<Throwable>> problem() {
        return problem.getReadOnlyProperty();
    }

    /** The line that is carried out now, from 1; 0 while nothing is. */
    public ReadOnlyIntegerProperty line() {
        return line.getReadOnlyProperty();
    }

    private void check() {
        try {
            requireKnownHosts(Experiment.read(text.get(), 1).steps());
            problem.set(Optional.empty());
        } catch (ExperimentProblem wrong) {
            problem.set(Optional.of(wrong));
        }
    }

    /** An experiment that fails halfway would leave its earlier faults in the lab. */
    private void requireKnownHosts(List<Experiment.Step> steps) {
        List<String> known = new ArrayList<>(hosts.getValue());
        for (int step = 0; step < steps.size() && !known.isEmpty(); step++) {
            if (steps.get(step) instanceof Experiment.Start start && !known.contains(start.host())) {
                // a new server can bring a new host
                known.add(start.host());
            }
            for (String host : Experiment.hostsOf(steps.get(step))) {
                if (!known.contains(host)) {
                    throw new ExperimentProblem(lineOf(step), Mistake.UNKNOWN_HOST, host, String.join(", ", known));
                }
            }
        }
    }

    public boolean isRunning() {
        return line.get() > 0;
    }

    /** Whether there is something to do, and a lab to do it to. */
    public boolean canBegin() {
        return !isRunning()
                && problem.get().filter(ExperimentProblem.class::isInstance).isEmpty()
                && !Experiment.read(text.get(), 1).steps().isEmpty()
                && moment.deployment().get().flatMap(Deployment::lab).isPresent();
    }

    public void begin() {
        if (canBegin()) {
            problem.set(Optional.empty());
            moment.goLive();
            Deployment own = moment.deployment().get().orElseThrow();
            driver = Optional.of(new ExperimentDriver(
                    Experiment.read(text.get(), 1),
                    own,
                    labs.getValue().flatMap(port -> port.terminal(own)),
                    windowThread::execute,
                    this::fail));
            line.set(lineOf(0));
        }
    }

    /** Stops the experiment; completed steps are not undone. */
    public void stop() {
        driver = Optional.empty();
        line.set(0);
    }

    /** The experiment's result; empty until it has finished. */
    public Optional<ExperimentRun.Result> result() {
        return driver.filter(one -> one.run().isDone()).map(ExperimentDriver::result);
    }

    /** The commands that were typed, with what they printed. */
    List<ExperimentRun.Typed> typed() {
        return driver.map(one -> one.run().typed()).orElse(List.of());
    }

    /** The lesson that repeats what was done to the lab so far; empty if no lesson can begin with such a lab. */
    public Optional<String> asLesson(Locale language) {
        return moment.deployment().get().flatMap(LabActions::of).map(actions -> SavedLesson.of(actions, language));
    }

    /** Whether {@link #asLesson} has a lesson. */
    ObservableValue<Boolean> canBeLesson() {
        return moment.deployment().map(shown -> shown.flatMap(LabActions::of).isPresent());
    }

    /** Lines that begin with what is written already, to choose from. */
    public List<String> suggestions(String written) {
        String beginning = written.strip();
        DeploymentKind kind = moment.deployment().get().map(Deployment::kind).orElse(DeploymentKind.EMBEDDED_LAB);
        return ExperimentText.possible(moment.snapshot().get(), kind).stream()
                .filter(known -> known.startsWith(beginning))
                .toList();
    }

    /** Called once per frame, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        untilRefreshMicros -= elapsedWallMicros;
        if (untilRefreshMicros > 0 || !isRunning() || driver.isEmpty()) {
            return;
        }
        untilRefreshMicros = REFRESH_MICROS;
        ExperimentRun run = driver.get().run();
        if (driver.get().advance()) {
            line.set(driver.isEmpty() || run.isDone() ? 0 : lineOf(run.done()));
        }
    }

    private void fail(Throwable failure) {
        problem.set(Optional.of(failure));
        stop();
    }

    /** The line number of a step, from 1. */
    private int lineOf(int step) {
        List<String> lines = text.get().lines().toList();
        int steps = 0;
        for (int i = 0; i < lines.size(); i++) {
            String one = lines.get(i).strip();
            if (!one.isEmpty() && !one.startsWith("#")) {
                if (steps == step) {
                    return i + 1;
                }
                steps++;
            }
        }
        return lines.size();
    }
}
