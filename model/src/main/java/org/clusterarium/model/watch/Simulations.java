package org.clusterarium.model.watch;

import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.clusterarium.model.forecast.Forecast;

/** Creates, forks and forecasts simulations. Nothing blocks; errors are shown in the window unless a result reports them. */
public interface Simulations {
    /**
     * Copies a cluster into a simulation, and shows that.
     *
     * @return the copy when it is shown; never completes if no copy is made
     */
    CompletionStage<Deployment> copy(Deployment shown);

    /**
     * Forks a simulation at a moment and shows the fork. The original continues unchanged.
     *
     * @param atMicros on its clock, not later than its present
     */
    void fork(Deployment simulation, long atMicros);

    /** Hints that the user is viewing this moment of a simulation and may fork it there. Called with every frame. */
    void expectFork(Deployment simulation, long atMicros);

    /**
     * Plays a what-if question live. A simulation is forked at the question's moment, and its later faults recur if the question loses nothing. Any other cluster is
     * copied.
     */
    void watch(WhatIfQuestion question);

    /** Shows one of the runs of a forecast. */
    void watch(WhatIfQuestion question, long seed);

    /**
     * Simulates the question with many seeds, on all processors.
     *
     * @param runs at least 1
     * @param onProgress gets all runs so far, several times per second and at the end, on any thread
     * @return ends early when it is cancelled; fails if the cluster cannot be simulated, with a message for people
     */
    CompletionStage<Forecast> forecast(WhatIfQuestion question, int runs, Consumer<Forecast> onProgress);

    /** Ends the forecast that is being made, if there is one. */
    void cancel();

    /**
     * Describes a simulation in one line, from which {@link #open} reproduces it anywhere. Any other deployment is copied; a lab as it was before its first fault,
     * with all faults since.
     *
     * @return fails if it cannot be simulated, with a message for people
     */
    CompletionStage<String> describe(Deployment shown);

    /** Shows the simulation that a text describes. */
    void open(String text);
}
