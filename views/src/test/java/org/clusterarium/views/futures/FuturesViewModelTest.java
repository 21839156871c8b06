package org.clusterarium.views.futures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleSimulation;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class FuturesViewModelTest {
    private static final long FORK = SampleDeployment.KILL - 1_000_000;

    private final SampleSimulation root = SampleSimulation.at(SampleDeployment.END);
    private final SampleSimulation calm = root.partingAt(FORK, "nothing dies");
    private final SampleSimulation late = root.partingAt(FORK, "host02 dies later");
    private final SampleSimulation alone = SampleSimulation.at(SampleDeployment.START);
    private final List<Deployment> deployments =
            new ArrayList<>(List.of(alone, late, root, new SampleDeployment(SampleDeployment.START), calm));
    private final ObjectProperty<Optional<Deployment>> compared = new SimpleObjectProperty<>(Optional.empty());
    private final MomentViewModel moment = new MomentViewModel();
    private final FuturesViewModel futures = new FuturesViewModel(
            moment, deployments, compared, Messages.of(FuturesView.class, "Futures", Locale.ENGLISH));

    FuturesViewModelTest() {
        moment.deployment().set(Optional.of(root));
        late.journal()
                .append(new TraceEvent.ProcessChanged(
                        SampleDeployment.KILL + 2_000_000,
                        SampleDeployment.HOST02_6381,
                        org.clusterarium.model.deployment.ProcessState.KILLED));
    }

    private FutureSummary of(Deployment simulation) {
        futures.refresh();
        return futures.futures().get().stream()
                .filter(future -> future.simulation().equals(simulation))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void eachSimulationIsFollowedByThoseThatTurnedOffFromIt() {
        futures.refresh();

        assertThat(futures.futures().get())
                .extracting(FutureSummary::simulation)
                .containsExactly(alone, root, late, calm);
        assertThat(futures.futures().get()).extracting(FutureSummary::depth).containsExactly(0, 0, 1, 1);
        deployments.remove(root);
        futures.refresh();
        assertThat(futures.futures().get()).extracting(FutureSummary::depth).containsExactly(0, 0, 0);
    }

    @Test
    void theFirstDifferenceIsTheEarlierOfTwoEvents() {
        assertThat(of(calm).difference()).contains("terminated");
        assertThat(of(root).difference()).isEmpty();
        assertThat(of(calm).difference()).isEqualTo(of(late).difference());
    }

    @Test
    void allThatPartedFromOneAreMeasuredFromTheSameMoment() {
        SampleSimulation same = root.partingAt(SampleDeployment.END, "nothing yet");
        deployments.add(same);

        assertThat(of(same).difference()).isEmpty();
        assertThat(of(same).outageMicros()).isEqualTo(of(root).outageMicros()).isPositive();
        assertThat(of(same).refused()).isEqualTo(of(root).refused());
        assertThat(of(calm).outageMicros()).isZero();
    }

    @Test
    void theMomentsAtWhichTwoPartAreNotedOnTheAxis() {
        futures.refresh();
        assertThat(futures.divergences()).isEmpty();

        futures.compareWith(calm);
        assertThat(compared.get()).contains(calm);
        assertThat(futures.divergences()).containsKeys(FORK, SampleDeployment.KILL);
        futures.compareWith(late);
        assertThat(of(late).isCompared()).isTrue();
        assertThat(of(calm).isCompared()).isFalse();
        futures.compareWith(late);
        assertThat(compared.get()).isEmpty();
        assertThat(futures.divergences()).isEmpty();
    }
}
