package org.clusterarium.web.browser;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.simulator.engine.VirtualClock;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.workload.WriteCheck;
import org.clusterarium.views.scene.Moment;

/** The simulated deployment behind one web page, and the reader's actions on it. Times are microseconds of the simulation's clock. */
final class PageLab {
    private static final String NAME = "page";

    private final long startMicros;
    private VirtualLab lab;
    private ShardHistory shards;
    private WriteCheck writes;
    private Optional<VirtualExperiment> experiment = Optional.empty();

    PageLab(String scenario) {
        lab = VirtualLab.form(new VirtualLab.Options(NAME, ScenarioText.read(scenario)));
        shards = new ShardHistory(lab.timeline());
        writes = new WriteCheck(lab::verifyWrites);
        startMicros = lab.nowMicros();
    }

    /** The current lab; {@link #forkAt} may replace it. */
    VirtualLab deployment() {
        return lab;
    }

    RecordedTimeline timeline() {
        return lab.timeline();
    }

    /** When the page was opened. */
    long startMicros() {
        return startMicros;
    }

    long nowMicros() {
        return lab.nowMicros();
    }

    Moment moment(long micros) {
        return Moment.of(
                lab, micros, shards.at(lab.timeline().snapshotAt(micros).timeMicros()));
    }

    /** The time of the scenario's last scheduled event. */
    private long lastScheduledMicros() {
        List<Scenario.Moment> moments = lab.scenario().moments();
        return moments.isEmpty()
                ? startMicros
                : VirtualClock.START_MICROS + moments.getLast().atMicros();
    }

    /** The time until which past or scheduled events may still have effects. */
    long timeoutMicros() {
        List<TraceEvent> events = lab.timeline().events(startMicros, Long.MAX_VALUE);
        long last = experiment.filter(VirtualExperiment::isRunning).isPresent()
                ? lab.nowMicros()
                : Math.max(
                        lastScheduledMicros(),
                        events.isEmpty() ? startMicros : events.getLast().timeMicros());
        return last + lab.scenario().stage().recoveryMillis() * 1_000;
    }

    /** Simulates up to the given time. Experiments advance with each snapshot, so the run does not depend on the frames of the browser. */
    void runTo(long micros) {
        while (lab.nowMicros() < micros) {
            long seenMicros = lab.latest().timeMicros();
            if (lab.tryRunUntil(watched -> watched.latest().timeMicros() > seenMicros, micros - lab.nowMicros())) {
                writes.startIfDue(lab.latest(), lab.timeline());
                experiment.filter(VirtualExperiment::isRunning).ifPresent(VirtualExperiment::advance);
            }
        }
    }

    /** Forks the run at a moment, which becomes the present. Later events, past or scheduled, are discarded. */
    void forkAt(long micros) {
        if (micros < lab.nowMicros() || lastScheduledMicros() > micros) {
            Scenario other = lab.scenario().fork(micros - VirtualClock.START_MICROS, List.of(), false);
            lab = VirtualLab.form(new VirtualLab.Options(NAME, other, Optional.of(new Origin(lab, micros))));
            shards = new ShardHistory(lab.timeline());
            writes = new WriteCheck(lab::verifyWrites);
            experiment = Optional.empty();
        }
        // advance by a microsecond, so that the events of this one come first, as they will in a replay
        lab.runFor(1);
    }

    /** Begins a lesson's experiment now; it advances only as simulated time does. */
    VirtualExperiment begin(String text) {
        VirtualExperiment begun = new VirtualExperiment(Experiment.read(text, 1), lab);
        experiment = Optional.of(begun);
        return begun;
    }

    /** The result of the latest experiment; empty if it had not finished at that time, or if something else has happened since. */
    Optional<ExperimentRun.Result> resultAt(long micros) {
        return experiment.flatMap(latest -> latest.resultAt(micros));
    }

    /** All events but messages, as text, to compare two runs. */
    String events() {
        StringBuilder text = new StringBuilder();
        for (TraceEvent event : lab.timeline().events(startMicros, Long.MAX_VALUE)) {
            text.append(event).append('\n');
        }
        return text.toString();
    }
}
