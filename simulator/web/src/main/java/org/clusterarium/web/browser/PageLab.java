package org.clusterarium.web.browser;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.simulator.engine.VirtualClock;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.MomentSentence;
import org.clusterarium.views.chaos.MomentWriter;

/** The lab of a page. Times are microseconds since it was opened. */
final class PageLab {
    private static final String NAME = "page";

    private final long startMicros;
    private final long timeoutMillis;
    private VirtualLab lab;
    private ShardHistory shards;
    private Optional<PageExperiment> experiment = Optional.empty();

    PageLab(String scenario) {
        lab = VirtualLab.form(new VirtualLab.Options(NAME, ScenarioText.read(scenario)));
        shards = new ShardHistory(lab.timeline());
        startMicros = lab.nowMicros();
        timeoutMillis = lab.scenario().stage().timeoutMillis();
    }

    long now() {
        return lab.nowMicros() - startMicros;
    }

    long timeoutMicros() {
        return timeoutMillis * 1_000;
    }

    /** When the last thing happens that the scenario has in store. */
    long plannedMicros() {
        List<Scenario.Moment> moments = lab.scenario().moments();
        return moments.isEmpty()
                ? 0
                : VirtualClock.START_MICROS + moments.getLast().atMicros() - startMicros;
    }

    /** Lets time go by, at most until something happens that is no message. */
    void run(long micros) {
        long turns = lab.timeline().turns();
        DeploymentSnapshot seen = lab.latest();
        Optional<PageExperiment> running = experiment.filter(PageExperiment::isRunning);
        lab.runTowards(watched -> watched.timeline().turns() != turns || running.isPresent() && isNewer(seen), micros);
        if (isNewer(seen)) {
            running.ifPresent(PageExperiment::advance);
        }
    }

    private boolean isNewer(DeploymentSnapshot seen) {
        return lab.latest().timeMicros() > seen.timeMicros();
    }

    /** Begins an experiment of a lesson now; time must go by for it to go on. */
    PageExperiment begin(String text) {
        PageExperiment begun = new PageExperiment(text, lab);
        experiment = Optional.of(begun);
        begun.advance();
        return begun;
    }

    String commands(String text) {
        return PageExperiment.commands(text, lab);
    }

    /** The sentence that the window shows under its picture. */
    String sentence(long at, Locale language) {
        MomentSentence sentence = new MomentWriter(language).write(lab.timeline(), startMicros + at);
        return new JsonText()
                .begin('{')
                .put("text", sentence.now())
                .put("why", sentence.next())
                .end('}')
                .toString();
    }

    /** How often something happened: while it is the same, the story is the same. */
    long turns() {
        return lab.timeline().turns();
    }

    /** Does something to a host at a moment. If that is in the past, all that came later is forgotten. */
    void act(String what, String host, long at) {
        long moment = startMicros + at;
        Fault fault = switch (what) {
            case "kill" -> new Fault.KillHost(host);
            case "boot" -> new Fault.BootHost(host);
            default -> LastingFaults.at(lab.timeline(), moment).turning(host);
        };
        if (moment < lab.nowMicros()) {
            Scenario other = lab.scenario()
                    .fork(moment - VirtualClock.START_MICROS, List.of(new Happening.Injected(fault)), false);
            lab = VirtualLab.form(new VirtualLab.Options(NAME, other, Optional.of(new Origin(lab, moment))));
            shards = new ShardHistory(lab.timeline());
            lab.runFor(1);
        } else {
            // other events of this microsecond come first, as they will when the scenario is repeated
            lab.runFor(1);
            lab.inject(fault);
        }
    }

    private PageMoment moment(long micros) {
        return new PageMoment(lab.timeline(), shards.at(micros), micros);
    }

    String picture(long at) {
        return moment(startMicros + at).json();
    }

    String story(Locale language) {
        JsonText json = new JsonText().begin('[');
        new PageStory(lab.timeline(), this::moment, timeoutMillis, language)
                .steps()
                .forEach(step -> step.write(json, startMicros));
        return json.end(']').toString();
    }

    /** Messages that were sent in a time, each as sender and receiver. */
    String messages(long from, long to) {
        JsonText json = new JsonText().begin('[');
        for (TraceEvent.BusTraffic message : lab.timeline().traffic(startMicros + from, startMicros + to)) {
            json.value(message.from().toString()).value(message.to().toString());
        }
        return json.end(']').toString();
    }

    /** All events but messages, as text, to compare two runs. */
    String events() {
        StringBuilder text = new StringBuilder();
        for (TraceEvent event : lab.timeline().events(startMicros, Long.MAX_VALUE)) {
            text.append(event).append('\n');
        }
        return text.toString();
    }

    String scenario() {
        return ScenarioText.write(lab.scenario());
    }
}
