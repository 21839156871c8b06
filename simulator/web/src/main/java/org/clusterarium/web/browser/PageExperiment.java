package org.clusterarium.web.browser;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.lesson.NodeReferences;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.virtual.VirtualTerminal;
import org.clusterarium.simulator.workload.WriteCheck;
import org.clusterarium.views.lesson.ExperimentWords;

/** An experiment of a lesson, carried out by the same driver as in the window. */
final class PageExperiment {
    private final VirtualLab lab;
    private final Experiment experiment;
    private final ExperimentDriver driver;
    private final WriteCheck writes;
    /** Kept when it is over: later experiments are not part of this one. */
    private Optional<ExperimentRun.Result> result = Optional.empty();

    private String problem = "";

    PageExperiment(String text, VirtualLab lab) {
        this.lab = lab;
        experiment = Experiment.read(text, 1);
        writes = new WriteCheck(lab::verifyWrites);
        driver = new ExperimentDriver(
                experiment, lab, Optional.of(new VirtualTerminal(lab)), Runnable::run, this::giveUp);
    }

    private void giveUp(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        problem = String.valueOf(cause.getMessage());
    }

    boolean isRunning() {
        return result.isEmpty() && problem.isEmpty();
    }

    /** Does what is due. Called with each new snapshot, so that the run does not depend on the frames of the browser. */
    void advance() {
        writes.consider(lab.latest(), lab.timeline());
        do {
            // other events of this microsecond come first, as they will when the scenario is repeated
            lab.runFor(1);
        } while (isRunning() && driver.advance());
        if (isRunning() && driver.run().isDone()) {
            result = Optional.of(driver.result());
        }
    }

    void skip() {
        driver.skip();
        advance();
    }

    String json(Locale language, boolean isAsking) {
        ExperimentWords words = new ExperimentWords(language);
        JsonText json =
                new JsonText().begin('{').put("done", result.isPresent()).put("problem", problem);
        json.put("waiting", isRunning() ? words.waiting(experiment, driver.run(), isAsking) : "");
        json.name("outcome").begin('[');
        result.filter(any -> experiment.disturbs())
                .map(words::outcome)
                .orElse(List.of())
                .forEach(json::value);
        json.end(']').name("typed").begin('[');
        for (ExperimentRun.Typed typed : driver.run().typed()) {
            json.begin('{')
                    .put("line", typed.line())
                    .put("output", typed.output())
                    .end('}');
        }
        return json.end(']').end('}').toString();
    }

    /** The commands of an experiment with the addresses of a lab, as JSON. */
    static String commands(String text, VirtualLab lab) {
        JsonText json = new JsonText().begin('[');
        for (Experiment.Step step : Experiment.read(text, 1).steps()) {
            if (step instanceof Experiment.Type typed) {
                json.value(NodeReferences.preview(typed.line(), lab, Optional.empty()));
            }
        }
        return json.end(']').toString();
    }
}
