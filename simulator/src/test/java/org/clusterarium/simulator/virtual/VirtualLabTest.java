package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.BusContent;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.junit.jupiter.api.Test;

class VirtualLabTest {
    private static final long SECOND = 1_000_000;

    @Test
    void theTimelineKeepsWhatMessagesSay() {
        VirtualLab lab = VirtualLab.form(options(42));
        lab.inject(new Fault.KillHost("host02"));
        lab.runUntil(at -> at.happened(TraceEvent.Promoted.class), 60 * SECOND);
        TraceEvent.Promoted promotion = lab.timeline().events(0, Long.MAX_VALUE).stream()
                .filter(TraceEvent.Promoted.class::isInstance)
                .map(TraceEvent.Promoted.class::cast)
                .findFirst()
                .orElseThrow();
        NodeId dead = promotion.formerMaster();

        assertThat(contents(lab, BusMessageType.PING))
                .allMatch(ping -> ping.gossip() >= ping.named().size())
                .anyMatch(ping -> ping.named().size() == 3)
                .anyMatch(ping -> ping.suspected().contains(dead));
        assertThat(contents(lab, BusMessageType.FAIL))
                .anyMatch(fail -> fail.failed().equals(List.of(dead)));
        assertThat(contents(lab, BusMessageType.FAILOVER_AUTH_REQUEST).getLast())
                .returns(promotion.epoch(), BusContent::currentEpoch)
                .returns(Optional.of(dead), BusContent::master)
                .returns(5_462, BusContent::slots);
    }

    private static List<BusContent> contents(VirtualLab lab, BusMessageType type) {
        return lab.timeline().traffic(0, Long.MAX_VALUE).stream()
                .filter(message -> message.type() == type)
                .map(message -> message.content().orElseThrow())
                .toList();
    }

    @Test
    void aFaultThatDoesNotApplyIsRefusedAndNotRecorded() {
        VirtualLab lab = VirtualLab.form(options(1));
        NodeId node = lab.latest().topology().nodes().getFirst().id();
        assertThat(lab.inject(new Fault.KillHost("host09")).toCompletableFuture())
                .isCompletedExceptionally();
        assertThat(lab.inject(new Fault.BootNode(node)).toCompletableFuture()).isCompletedExceptionally();
        assertThat(lab.happened(TraceEvent.FaultInjected.class)).isFalse();

        assertThat(lab.inject(new Fault.PauseNode(node))).isCompleted();
        assertThat(lab.inject(new Fault.PauseNode(node)).toCompletableFuture()).isCompletedExceptionally();
        assertThat(lab.inject(new Fault.ResumeNode(node))).isCompleted();
    }

    @Test
    void equalSeedsGiveEqualTimelines() {
        assertThat(eventsAfterAKill(7)).isEqualTo(eventsAfterAKill(7)).isNotEqualTo(eventsAfterAKill(8));
    }

    private static List<TraceEvent> eventsAfterAKill(long seed) {
        VirtualLab lab = VirtualLab.form(options(seed));
        lab.inject(new Fault.KillHost("host01"));
        lab.runFor(10 * SECOND);
        return lab.timeline().events(0, Long.MAX_VALUE);
    }

    @Test
    void requestsOfOtherThreadsWaitForTheClock() {
        Queue<Runnable> waiting = new ArrayDeque<>();
        boolean[] isFormed = {false};
        VirtualLab lab = VirtualLab.form(options(3), work -> {
            if (isFormed[0]) {
                waiting.add(work);
            } else {
                work.run();
            }
        });
        isFormed[0] = true;
        ClusterNode node = lab.latest().topology().nodes().getFirst();
        CompletionStage<NodeReply> answer = lab.gateway().send(node.address(), NodeCommand.of("PING"));
        lab.runFor(SECOND);
        assertThat(answer.toCompletableFuture()).isNotDone();
        while (!waiting.isEmpty()) {
            waiting.remove().run();
        }
        lab.runFor(SECOND);
        assertThat(answer.toCompletableFuture().join().text()).isEqualTo(Optional.of("PONG"));
    }

    private static VirtualLab.Options options(long seed) {
        return new VirtualLab.Options("test", new LabOptions(3, 3, 1, 7000, 2_000), seed);
    }
}
