package org.clusterarium.views.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.ReplyLatencies;
import org.junit.jupiter.api.Test;

class NodesViewModelTest {
    private final SampleRemote remote = new SampleRemote(ConnectionLabel.NONE);
    private final MomentViewModel moment = new MomentViewModel();
    private final ReplyLatencies answers = new ReplyLatencies(moment);
    private final NodesViewModel nodes = new NodesViewModel(moment, answers);

    private NodeRow row(org.clusterarium.model.topology.NodeId id) {
        answers.pulse(1_000_000);
        nodes.pulse(1_000_000);
        return nodes.rows().get().stream()
                .filter(row -> row.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private void answered(ClusterNode node, long number, long micros) {
        answered(node, number, 1, micros);
    }

    private void answered(ClusterNode node, long number, long secondsAgo, long micros) {
        remote.sent(new CommandLog.Entry(
                number,
                remote.nowMicros() - secondsAgo * 1_000_000,
                node.address(),
                "INFO",
                true,
                false,
                Optional.of(new CommandLog.Outcome(true, "", micros))));
    }

    @Test
    void aNodeThatIsSlowOneTimeInThreeStandsOut() {
        moment.deployment().set(Optional.of(remote));
        long number = 0;
        for (ClusterNode node : moment.snapshot().get().topology().nodes()) {
            boolean isSlow = node.id().equals(SampleDeployment.HOST03_6381);
            for (int i = 0; i < 9; i++) {
                answered(node, number++, 1 + i, isSlow && i % 3 == 0 ? 400_000 : 700 + i);
            }
        }

        NodeRow slow = row(SampleDeployment.HOST03_6381);
        assertThat(slow.isSlow()).isTrue();
        assertThat(slow.p95Latency()).as("what the slower answers take").hasValue(400_000);
        assertThat(slow.maxLatency()).hasValue(400_000);
        assertThat(nodes.rows().get()).filteredOn(NodeRow::isSlow).containsExactly(slow);
    }

    @Test
    void commandsThatWaitForEachOtherDoNotRaiseTheResponseTime() {
        moment.deployment().set(Optional.of(remote));
        ClusterNode idle = moment.snapshot().get().topology().nodes().getFirst();
        for (int i = 0; i < 40; i++) {
            answered(idle, i, 700 + 1_000 * i);
        }

        assertThat(row(idle.id()).p95Latency()).hasValue(700);
    }

    @Test
    void aNodeThatHangsShowsForHowLongItsQuestionIsOpen() {
        moment.deployment().set(Optional.of(remote));
        ClusterNode hung = moment.snapshot()
                .get()
                .topology()
                .node(SampleDeployment.HOST03_6381)
                .orElseThrow();
        answered(hung, 0, 8, 80_000);
        remote.sent(new CommandLog.Entry(
                1, remote.nowMicros() - 7_000_000, hung.address(), "INFO", true, false, Optional.empty()));

        assertThat(row(hung.id()).p95Latency()).hasValue(7_000_000);
    }

    /** As right after the start, when this program is still slow itself. */
    @Test
    void noNodeStandsOutWhenAllAreSlow() {
        moment.deployment().set(Optional.of(remote));
        long number = 0;
        for (ClusterNode node : moment.snapshot().get().topology().nodes()) {
            for (int i = 0; i < 9; i++) {
                answered(node, number++, i % 3 == 0 ? 400_000 : 700);
            }
        }
        assertThat(row(SampleDeployment.HOST03_6381).isSlow()).isFalse();
    }

    /** As while this program starts: what it asks then takes long everywhere, and longest at one of them. */
    @Test
    void aNodeIsComparedWithWhatTheOthersTookInTheSameSecond() {
        moment.deployment().set(Optional.of(remote));
        long number = 0;
        for (ClusterNode node : moment.snapshot().get().topology().nodes()) {
            boolean isSlowest = node.id().equals(SampleDeployment.HOST03_6381);
            for (int i = 0; i < 9; i++) {
                answered(node, number++, i < 3 ? 9 : 1, i >= 3 ? 700 : isSlowest ? 400_000 : 90_000);
            }
        }
        assertThat(row(SampleDeployment.HOST03_6381).isSlow()).isFalse();
    }

    /** As the first one that is asked, before this program is ready. */
    @Test
    void aNodeThatWasSlowInOneSecondIsNotCalledSlow() {
        moment.deployment().set(Optional.of(remote));
        long number = 0;
        for (ClusterNode node : moment.snapshot().get().topology().nodes()) {
            boolean isFirst = node.id().equals(SampleDeployment.HOST03_6381);
            for (int i = 0; i < 9; i++) {
                answered(node, number++, isFirst && i < 4 ? 400_000 : 700);
            }
        }
        assertThat(row(SampleDeployment.HOST03_6381).isSlow()).isFalse();
    }

    @Test
    void unmeasuredLatenciesAreUnknown() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));

        assertThat(row(SampleDeployment.HOST01_6381).p95Latency()).isEmpty();
        assertThat(row(SampleDeployment.HOST01_6381).slots()).isEqualTo(5_461);
    }
}
