package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.SampleSimulation;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.operation.StagedPlanViewModel;
import org.junit.jupiter.api.Test;

class SimulatingViewModelTest {
    private static final PlanStep MOVE = new PlanStep.MoveSlots(
            new SlotMove(SampleDeployment.HOST01_6381, SampleDeployment.HOST03_6381, SlotSet.of(new SlotRange(1, 5))));
    private static final Plan PLAN =
            new Plan(PlanKind.RESHARD, DeploymentIdentity.of(ClusterTopology.EMPTY), List.of(), List.of(MOVE));

    private final List<String> asked = new ArrayList<>();
    private final MomentViewModel moment = new MomentViewModel();
    private final StagedPlanViewModel staged = new StagedPlanViewModel(moment, Runnable::run);
    private final SimulatingViewModel simulating = new SimulatingViewModel(moment, staged, Runnable::run);

    /** Notes what it is asked for. */
    private void offerSimulations() {
        Class<?>[] port = {Simulations.class};
        simulating.simulations().set(Optional.of((Simulations) Proxy.newProxyInstance(
                getClass().getClassLoader(), port, (proxy, method, arguments) -> {
                    asked.add(method.getName());
                    return switch (method.getName()) {
                        case "copy" -> CompletableFuture.completedFuture(new SampleDeployment(SampleDeployment.START));
                        case "describe" -> CompletableFuture.completedFuture("seed 42");
                        default -> null;
                    };
                })));
    }

    @Test
    void aClusterCanBeCopiedAndAPlanTriedOnTheCopy() {
        moment.deployment()
                .set(Optional.of(new SampleDeployment(SampleDeployment.START).offering(new SampleOperations())));
        simulating.copy();
        assertThat(simulating.rehearsal(PLAN)).isEmpty();
        offerSimulations();
        simulating.copy();
        simulating.rehearsal(PLAN).orElseThrow().run();
        simulating.fork();
        simulating.describe(asked::add);

        assertThat(asked).as("a lab has no other future").containsExactly("copy", "copy");
        assertThat(staged.staged().get().orElseThrow().plan().moves()).isEqualTo(PLAN.moves());
    }

    @Test
    void aSimulationCanBeTakenUpAtAnyMoment() {
        moment.deployment().set(Optional.of(SampleSimulation.at(SampleDeployment.END)));
        offerSimulations();
        simulating.fork();
        simulating.describe(asked::add);
        simulating.open("seed 42");

        assertThat(asked).containsExactly("fork", "describe", "seed 42", "open");
        assertThat(simulating.rehearsal(PLAN)).as("it is a copy already").isEmpty();
    }

    @Test
    void theChoiceSurvivesAChangeOfLanguage() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));
        SimulatingViewModel.WhatIf english = simulating.whatIf(Locale.ENGLISH);
        english.losses().toggleHost("host02");
        english.losses().chooseFullCoverage(false);
        english.losses().showsHostDamage().set(true);
        english.durations().timeoutMillis().set(2_000);
        english.durations().cut().set(true);

        SimulatingViewModel.WhatIf chinese = simulating.whatIf(Locale.SIMPLIFIED_CHINESE);
        assertThat(chinese.losses().lost()).containsExactly("host02");
        assertThat(chinese.losses().outlook().get().orElseThrow().headline()).contains("个哈希槽");
        assertThat(chinese.losses().requiresFullCoverage()).isFalse();
        assertThat(chinese.losses().showsHostDamage().get()).isTrue();
        assertThat(chinese.durations().timeoutMillis().get()).isEqualTo(2_000);
        assertThat(chinese.durations().cut().get()).isTrue();
    }
}
