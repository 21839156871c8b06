package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.clusterarium.app.engine.monitor.lab.SimulatedSession;
import org.clusterarium.model.news.NewsHistory;
import org.clusterarium.model.news.NewsSpread;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.trace.Carrier;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.wizard.addnode.QuickAdd;
import org.junit.jupiter.api.Test;

class QuickAddTest {
    @Test
    void oneMeetStartsTheNewsAndGossipSpreadsIt() {
        Scenario scenario = Scenario.of(new LabOptions(3, 3, 1, 7000, 3_000), 42);
        try (SimulatedSession session =
                SimulatedSession.start(new VirtualLab.Options("lab", scenario), OperationService::onLab)) {
            VirtualLab lab = session.lab().toCompletableFuture().join();
            lab.clock().orElseThrow().run(4);
            Operations operations = lab.operations().orElseThrow();

            QuickAdd.start(lab, operations, lab.latest(), Optional.of("host03"))
                    .toCompletableFuture()
                    .join();
            Await.until(
                    "the node has joined",
                    () -> operations
                            .current()
                            .filter(run -> !run.state().isUnderWay())
                            .isPresent());

            NewsHistory history = new NewsHistory(lab.timeline());
            NewsSpread join = history.spread(history.until(lab.nowMicros()).getFirst(), lab.nowMicros());
            assertThat(join.unaware()).isEmpty();
            assertThat(join.arrows())
                    .hasSize(6)
                    .filteredOn(arrow -> arrow.carrier().orElseThrow() instanceof Carrier.Bus bus
                            && bus.type() == BusMessageType.MEET)
                    .hasSize(1);
        }
    }
}
