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
import org.clusterarium.views.shell.WindowViewModel;

/** The scenes for what-if forecasts and lessons. */
public final class LearningScenes {
    private static final String NOT_IN_PICTURES = "In a picture nothing goes on";

    /** Shows how long writes would stop. */
    public static final Scene FORECAST = Scenes.lab(
            Moment.HEALTHY,
            (window, lab) -> window.simulations().set(Optional.of(new OfferedForecasts(lab.scenario()))),
            hands -> hands.run("show.whatif").press("#whatif-host02").press("#forecast-ask"));

    /** Shows the question of a lesson as a class sees it. */
    public static final Scene PRESENTATION = Scenes.lab(Moment.HEALTHY, (window, lab) -> {
        openLesson(window, lab);
        window.appearance().togglePresentation();
    });

    private LearningScenes() {}

    private static void openLesson(WindowViewModel window, VirtualLab lab) {
        Deployment shown = window.moment().deployment().get().orElse(lab);
        window.labs().set(Optional.of(new GivenLab(window, shown)));
        window.moment().deployment().set(Optional.empty());
        window.lesson()
                .open(LessonCatalog.lesson(
                        "a-host-dies", window.appearance().language().get()));
        window.lesson().turnPage(1);
        window.lesson().current().choices().forEach(choice -> window.lesson().vote(choice, choice.isRight() ? 9 : 4));
    }

    /** A {@link Labs} stub that shows an existing lab instead of starting one. */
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
            throw new UnsupportedOperationException(NOT_IN_PICTURES);
        }
    }

    /** A {@link Simulations} stub that runs real forecasts with fixed seeds. */
    private record OfferedForecasts(Scenario lab) implements Simulations {
        @Override
        public CompletionStage<Forecast> forecast(WhatIfQuestion question, int runs, Consumer<Forecast> news) {
            InjectedFault fault = new InjectedFault(question.lost(), List.of());
            Scenario asked = lab.with(lab.stage().changed(question.variant()));
            try (Forecaster forecaster = new Forecaster(asked, fault, runs, unseen -> {})) {
                return CompletableFuture.completedFuture(forecaster.await());
            }
        }

        @Override
        public void cancel() {
            // the forecast finishes before it could be cancelled
        }

        @Override
        public CompletionStage<Deployment> copy(Deployment shown) {
            throw new UnsupportedOperationException(NOT_IN_PICTURES);
        }

        @Override
        public void fork(Deployment simulation, long atMicros) {
            throw new UnsupportedOperationException(NOT_IN_PICTURES);
        }

        @Override
        public void watch(WhatIfQuestion question) {
            throw new UnsupportedOperationException(NOT_IN_PICTURES);
        }

        @Override
        public void watch(WhatIfQuestion question, long seed) {
            throw new UnsupportedOperationException(NOT_IN_PICTURES);
        }

        @Override
        public CompletionStage<String> describe(Deployment simulation) {
            throw new UnsupportedOperationException(NOT_IN_PICTURES);
        }

        @Override
        public void expectFork(Deployment simulation, long atMicros) {
            // time is frozen in a picture
        }

        @Override
        public void open(String text) {
            throw new UnsupportedOperationException(NOT_IN_PICTURES);
        }
    }
}
