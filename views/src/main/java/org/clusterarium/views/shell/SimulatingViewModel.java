package org.clusterarium.views.shell;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.operation.StagedPlan;
import org.clusterarium.views.operation.StagedPlanViewModel;
import org.clusterarium.views.whatif.ForecastViewModel;
import org.clusterarium.views.whatif.WhatIfView;
import org.clusterarium.views.whatif.WhatIfViewModel;
import org.clusterarium.views.words.Messages;

/** The simulation actions: copy the shown deployment, forecast failures, rehearse a plan, and fork or open a simulation. Use on the window's thread. */
final class SimulatingViewModel {
    private final ObjectProperty<Optional<Simulations>> simulations = new SimpleObjectProperty<>(Optional.empty());
    private final MomentViewModel moment;
    private final StagedPlanViewModel staged;
    private final Executor windowThread;
    private Optional<WhatIf> whatIf = Optional.empty();

    /** The two models of the <i>What if</i> page: the effect of a failure, and how long it would last. */
    record WhatIf(WhatIfViewModel losses, ForecastViewModel durations) {}

    SimulatingViewModel(MomentViewModel moment, StagedPlanViewModel staged, Executor windowThread) {
        this.moment = moment;
        this.staged = staged;
        this.windowThread = windowThread;
    }

    /** The simulation service; empty while the application offers none. */
    ObjectProperty<Optional<Simulations>> simulations() {
        return simulations;
    }

    /** The <i>What if</i> models, created on first use. They survive a change of language, with the user's selections and questions. */
    WhatIf whatIf(Locale language) {
        Messages texts = Messages.of(WhatIfView.class, "WhatIf", language);
        Messages ofDurations = Messages.of(WhatIfView.class, "Forecast", language);
        whatIf.ifPresent(known -> {
            known.losses().setTexts(texts);
            known.durations().setTexts(ofDurations);
        });
        WhatIf made = whatIf.orElseGet(() -> {
            WhatIfViewModel losses = new WhatIfViewModel(moment, texts, windowThread);
            return new WhatIf(
                    losses,
                    new ForecastViewModel(
                            moment,
                            simulations,
                            losses::lost,
                            () -> staged.staged().get().map(StagedPlan::plan),
                            losses.timeoutMillis(),
                            ofDurations,
                            windowThread));
        });
        if (whatIf.isEmpty()) {
            made.losses()
                    .outlook()
                    .map(Optional::isPresent)
                    .subscribe(any -> made.durations().noteChoice());
        }
        whatIf = Optional.of(made);
        return made;
    }

    /** The shown deployment, if it is a simulation and the simulation service is available. */
    Optional<Deployment> shown() {
        return simulations
                .get()
                .flatMap(port -> moment.deployment().get())
                .filter(shown -> shown.clock().isPresent());
    }

    /** Starts a simulated copy of the shown deployment. */
    void copy() {
        simulations.get().ifPresent(port -> moment.deployment().get().ifPresent(port::copy));
    }

    /** An action that stages a plan on a simulated copy of the shown cluster. Empty if there is no cluster to copy, or if the plan uses new nodes. */
    Optional<Runnable> rehearsal(Plan plan) {
        DeploymentSnapshot now = moment.snapshot().get();
        boolean isPossible = moment.clock().isEmpty()
                && now.topology().has(Capability.SLOTS)
                && plan.nodes().stream()
                        .allMatch(node -> now.topology().node(node.id()).isPresent());
        return simulations
                .get()
                .filter(port -> isPossible)
                .flatMap(port -> moment.deployment()
                        .get()
                        .map(shown -> () ->
                                port.copy(shown).thenAccept(copy -> windowThread.execute(() -> staged.stage(plan)))));
    }

    /** Forks the simulation at the displayed moment, and shows the fork. */
    void fork() {
        withSimulation((port, shown) -> port.fork(shown, moment.timeMicros().get()));
    }

    /** Notifies the simulation service that the user may soon fork at the displayed moment. */
    void expectFork() {
        withSimulation(
                (port, shown) -> port.expectFork(shown, moment.timeMicros().get()));
    }

    /** Passes the simulation's description, with all inputs that determine its run, to the reader on the window's thread. */
    void describe(Consumer<String> reader) {
        withSimulation((port, shown) ->
                port.describe(shown).thenAccept(text -> windowThread.execute(() -> reader.accept(text))));
    }

    /** Shows the simulation that a text describes. */
    void open(String text) {
        simulations.get().ifPresent(port -> port.open(text));
    }

    private void withSimulation(BiConsumer<Simulations, Deployment> action) {
        shown().ifPresent(shown -> simulations.get().ifPresent(port -> action.accept(port, shown)));
    }
}
