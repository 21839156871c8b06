package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.junit.jupiter.api.Test;

/** Hosts that come and go with their nodes. */
class VirtualHostsTest {
    private static final long SECOND = 1_000_000;

    private final VirtualLab lab = VirtualLab.form(new VirtualLab.Options("test", LabOptions.SENTINELS, 1));

    @Test
    void aHostWithNothingButASentinelCanBeKilled() {
        await(lab.startSentinel("host04"));
        assertThat(lab.latest().hosts().getLast().state()).isEqualTo(ProcessState.RUNNING);

        await(lab.inject(new Fault.KillHost("host04")));

        assertThat(lab.latest().hosts().getLast().state()).isEqualTo(ProcessState.KILLED);
    }

    @Test
    void aRemovedServerTakesItsHostAlongAndNoRepairBringsItBack() {
        int servers = lab.nodes().size();
        NodeAddress added = await(lab.startNode("host04"));
        assertThat(added.hostAndPort()).isEqualTo("127.0.0.14:6379");

        await(lab.removeNode(added));
        await(lab.inject(new Fault.HealAll()));

        assertThat(lab.latest().hosts()).hasSize(3);
        assertThat(lab.latest().topology().nodes()).hasSize(servers);
        Scenario scenario = lab.scenario();
        assertThat(ScenarioText.read(ScenarioText.write(scenario))).isEqualTo(scenario);
    }

    private <T> T await(CompletionStage<T> work) {
        lab.runFor(SECOND);
        return work.toCompletableFuture().getNow(null);
    }
}
