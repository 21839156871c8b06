package org.clusterarium.web.browser;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.news.NewsHistory;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.engine.VirtualClock;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.scene.Moment;

/** The simulated deployment behind one web page: a function of a scenario, the reader's moves and the time. Times are microseconds of the simulation's clock. */
final class PageLab {
    private final long startMicros;
    private final Map<Integer, Experiment> experiments = new HashMap<>();
    private final List<PageMove> moves = new ArrayList<>();
    /** Moves that are repeated when their time comes. */
    private final Deque<PageMove> pending = new ArrayDeque<>();

    private Scenario scenario;
    private PageRun run;
    private VirtualLab lab;
    private ShardHistory shards;
    private NewsHistory news;

    PageLab(String text) {
        scenario = ScenarioText.read(text);
        restart();
        startMicros = lab.nowMicros();
    }

    private void restart() {
        run = new PageRun(scenario, this::experimentOf);
        lab = run.lab();
        shards = new ShardHistory(lab.timeline());
        news = new NewsHistory(lab.timeline());
    }

    /** Sets the experiment of a lesson's page, to which moves can then refer. */
    void define(int page, String text) {
        experiments.put(page, Experiment.read(text, 1));
    }

    /** @throws IllegalArgumentException if that page has none */
    Experiment experimentOf(int page) {
        return Optional.ofNullable(experiments.get(page))
                .orElseThrow(() -> new IllegalArgumentException("There is no experiment on page " + page));
    }

    /** The scenario without the reader's moves. */
    Scenario scenario() {
        return scenario;
    }

    /** The moves so far, in their order. */
    List<PageMove> moves() {
        return moves;
    }

    /** The current run; {@link #forkAt} may replace it. */
    PageRun run() {
        return run;
    }

    /** The current lab; {@link #forkAt} may replace it. */
    VirtualLab deployment() {
        return lab;
    }

    RecordedTimeline timeline() {
        return lab.timeline();
    }

    NewsHistory news() {
        return news;
    }

    /** When the page was opened. */
    long startMicros() {
        return startMicros;
    }

    long nowMicros() {
        return lab.nowMicros();
    }

    Moment moment(long micros) {
        Moment plain = Moment.of(
                lab, micros, shards.at(lab.timeline().snapshotAt(micros).timeMicros()));
        return run.transferAt(micros)
                .map(one -> plain.with(
                        plain.memoryLimits(),
                        plain.findings(),
                        plain.nodeTimeoutMillis(),
                        one.remaining(plain.snapshot())))
                .orElse(plain);
    }

    /** The time of the scenario's last scheduled event. */
    private long lastScheduledMicros() {
        List<Scenario.Moment> moments = scenario.moments();
        return moments.isEmpty()
                ? startMicros
                : VirtualClock.START_MICROS + moments.getLast().atMicros();
    }

    /** The time until which past or scheduled events may still have effects. */
    long timeoutMicros() {
        List<TraceEvent> events = lab.timeline().events(startMicros, Long.MAX_VALUE);
        long last = run.isExperimenting() || run.transferAt(lab.nowMicros()).isPresent()
                ? lab.nowMicros()
                : LongStream.of(
                                lastScheduledMicros(),
                                startMicros
                                        + (moves.isEmpty() ? 0 : moves.getLast().atMicros()),
                                events.isEmpty()
                                        ? startMicros
                                        : events.getLast().timeMicros())
                        .reduce(startMicros, Math::max);
        return last + scenario.stage().recoveryMillis() * 1_000;
    }

    /** When the scenario's first event happens; the start if it has none. */
    long firstScheduledMicros() {
        return scenario.moments().isEmpty()
                ? startMicros
                : VirtualClock.START_MICROS + scenario.moments().getFirst().atMicros();
    }

    /** Lets {@link #runTo} repeat the moves of an address. */
    void repeat(List<PageMove> earlier) {
        earlier.forEach(pending::addLast);
    }

    /** Simulates up to the given time. */
    void runTo(long micros) {
        while (!pending.isEmpty() && startMicros + pending.getFirst().atMicros() <= micros) {
            PageMove move = pending.removeFirst();
            run.runTo(startMicros + move.atMicros());
            act(move.kind(), move.details());
        }
        run.runTo(micros);
    }

    /** Makes a move now. */
    void act(PageMove.Kind kind, String details) {
        PageMove move = new PageMove(lab.nowMicros() - startMicros, kind, details);
        run.carryOut(move);
        moves.add(move);
    }

    /**
     * Makes a moment the present. Later events, past or scheduled, are discarded, and so is an experiment that was running then. The past is simulated again
     * from its moves, so that the address gives exactly this run.
     */
    void forkAt(long micros) {
        pending.clear();
        if (micros < lab.nowMicros() || lastScheduledMicros() > micros) {
            scenario = scenario.fork(micros - VirtualClock.START_MICROS, List.of(), false);
            repeat(moves.stream()
                    .filter(move -> startMicros + move.atMicros() < micros)
                    .toList());
            moves.clear();
            restart();
            runTo(micros);
            if (run.isExperimenting()) {
                act(PageMove.Kind.STOP, "");
            }
        }
    }

    /** The result of the latest experiment; empty if it had not finished at that time, or if something else has happened since. */
    Optional<ExperimentRun.Result> resultAt(long micros) {
        return run.experiment(run.latestPage()).flatMap(latest -> latest.resultAt(micros));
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
