package org.clusterarium.screenshots.scene;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.lesson.FailoverScript.Moment;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Labs;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.model.watch.WhatIfQuestion;
import org.clusterarium.simulator.forecast.Forecaster;
import org.clusterarium.simulator.forecast.InjectedFault;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.WindowViewModel;

/** What would happen, and what a class is asked. */
public final class LearningScenes {
    private static final String NOTHING_GOES_ON = "In a picture nothing goes on";

    /** Shows how long writes would stop. */
    public static final Scene FORECAST = Scenes.lab(
            Moment.HEALTHY,
            (window, lab) -> window.simulations().set(Optional.of(new OfferedForecasts(lab.scenario()))),
            hands -> hands.run("show.whatif").press("#whatif-host02").press("#forecast-ask"));

    /** A question of a lesson with the answers of the class. */
    public static final Scene LESSON = Scenes.lab(Moment.HEALTHY, LearningScenes::give);

    /** What was done to a lab, as lines that can be done again. */
    public static final Scene EXPERIMENT = Scenes.lab(
            Moment.PROMOTED,
            (window, lab) -> window.files(FileAction.SAVE_EXPERIMENT).set(Optional.of(() -> {})),
            hands -> hands.run("show.experiment").press("#experiment-takeDown"));

    /** What happened, as a list to search. */
    public static final Scene EVENTS =
            Scenes.lab(Moment.HEALED, (window, lab) -> {}, hands -> hands.run("show.events"));

    /** Shows the question of a lesson as a class sees it. */
    public static final Scene PRESENTATION = Scenes.lab(Moment.HEALTHY, (window, lab) -> {
        give(window, lab);
        window.present();
    });

    private LearningScenes() {}

    private static void give(WindowViewModel window, VirtualLab lab) {
        Deployment shown = window.moment().deployment().get().orElse(lab);
        window.labs().set(Optional.of(new GivenLab(window, shown)));
        window.moment().deployment().set(Optional.empty());
        window.lesson()
                .open(LessonCatalog.lesson("a-host-dies", window.language().get()));
        window.lesson().turn(1);
        window.lesson().current().choices().forEach(choice -> window.lesson().vote(choice, choice.isRight() ? 9 : 4));
    }

    /** The lab is there already. */
    private record GivenLab(WindowViewModel window, Deployment played) implements Labs {
        @Override
        public void start(NewLab wanted) {
            window.watch(played);
        }

        @Override
        public boolean canEnd(Deployment deployment) {
            return true;
        }

        @Override
        public void end(Deployment deployment) {
            throw new UnsupportedOperationException(NOTHING_GOES_ON);
        }
    }

    /** Really simulated, with seeds that are always the same. */
    private record OfferedForecasts(Scenario lab) implements Simulations {
        @Override
        public CompletionStage<Forecast> forecast(WhatIfQuestion question, int runs, Consumer<Forecast> news) {
            InjectedFault blow = new InjectedFault(question.lost(), List.of());
            Scenario asked = lab.with(lab.stage().changed(question.variant()));
            try (Forecaster forecaster = new Forecaster(asked, blow, runs, unseen -> {})) {
                return CompletableFuture.completedFuture(forecaster.await());
            }
        }

        @Override
        public void cancel() {
            // it is over before a user could
        }

        @Override
        public CompletionStage<Deployment> copy(Deployment shown) {
            throw new UnsupportedOperationException(NOTHING_GOES_ON);
        }

        @Override
        public void fork(Deployment simulation, long atMicros) {
            throw new UnsupportedOperationException(NOTHING_GOES_ON);
        }

        @Override
        public void watch(WhatIfQuestion question) {
            throw new UnsupportedOperationException(NOTHING_GOES_ON);
        }

        @Override
        public void watch(WhatIfQuestion question, long seed) {
            throw new UnsupportedOperationException(NOTHING_GOES_ON);
        }

        @Override
        public CompletionStage<String> describe(Deployment simulation) {
            throw new UnsupportedOperationException(NOTHING_GOES_ON);
        }

        @Override
        public void expectFork(Deployment simulation, long atMicros) {
            // time stands in a picture
        }

        @Override
        public void open(String text) {
            throw new UnsupportedOperationException(NOTHING_GOES_ON);
        }
    }
}
