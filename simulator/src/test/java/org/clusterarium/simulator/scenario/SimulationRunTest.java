package org.clusterarium.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.NodeCore;
import org.clusterarium.embeddednode.protocol.bus.BusClaim;
import org.clusterarium.embeddednode.protocol.bus.BusCodec;
import org.clusterarium.embeddednode.protocol.bus.BusDecoding;
import org.clusterarium.embeddednode.protocol.bus.BusHeader;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.SimulationObserver;
import org.clusterarium.simulator.fault.ChaosPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SimulationRunTest {
    private static final long SECOND = 1_000_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void aClusterSurvivesWhatTheSeedDoesToIt(long seed) {
        List<String> progress = new ArrayList<>();
        SimulationVerdict verdict = SimulationRun.run(SimulationOptions.DEFAULT.withSeed(seed), progress::add)
                .orThrow();
        assertThat(progress).last().asString().contains("whole again");
        assertThat(verdict.work().messages()).isPositive();
    }

    @Test
    void theReplicaOfAKilledMasterIsPromotedWithinNodeTimeoutAndElectionDelay() {
        SimulationOptions options = new SimulationOptions(6, 1, 7, 3, 20, 0.34, 5_000);
        SimulationVerdict verdict = runWith(options, "host02");
        assertThat(verdict.failovers()).hasSize(1);
        assertThat(verdict.failovers().getFirst().microsSinceFault()).isBetween(5 * SECOND, 10 * SECOND);
    }

    @Test
    void aHundredNodesWithAThirdOfTheHostsKilledRecover() {
        SimulationOptions options = new SimulationOptions(100, 1, 11, 12, 30, 0.34, 5_000);
        SimulationVerdict verdict = runWith(options, "host02", "host05", "host07", "host10");
        assertThat(verdict.failovers()).isNotEmpty();
    }

    @Test
    void withoutAMajorityNoReplicaIsPromotedAndTheClusterReturnsWhenItsHostsDo() {
        SimulationOptions options = new SimulationOptions(6, 1, 8, 3, 30, 0.67, 2_000);
        SimulationVerdict verdict = runWith(options, "host01", "host03");
        assertThat(verdict.failovers()).isEmpty();
    }

    @Test
    void aBrokenCoreIsReportedWithItsSeedAndTheCommandThatReplaysIt() {
        SimulationOptions options = SimulationOptions.DEFAULT.withSeed(4711);
        RedisCores sound = new RedisCores(options.nodeTimeoutMillis());
        SimulationVerdict verdict =
                new SimulationRun(options, request -> forgetful(sound.boot(request)), List.of(), line -> {}).run();
        assertThat(verdict.ok()).isFalse();
        assertThat(verdict.violatedInvariant()).hasValue("CurrentEpochNeverDecreases");
        assertThatThrownBy(verdict::orThrow)
                .isInstanceOf(SimulationException.class)
                .hasMessageContaining("seed 4711")
                .hasMessageContaining("clusterarium sim run --nodes 6 --replicas 1 --seed 4711 --hosts 3");
    }

    /** Simulated nodes hand each other messages as they are; on a wire they would arrive the same. */
    @Test
    void everyMessageIsTheSameAfterEncodingAndDecoding() {
        long[] messages = {0};
        SimulationObserver wire = new SimulationObserver() {
            @Override
            public void effect(long nowMicros, SimulatedNode node, Effect effect) {
                if (effect instanceof Effect.SendBus send) {
                    messages[0]++;
                    assertThat(BusCodec.decode(BusCodec.encode(send.message())))
                            .isEqualTo(new BusDecoding.Decoded(send.message()));
                }
            }
        };
        SimulationRun.run(SimulationOptions.DEFAULT.withSeed(3), line -> {}, List.of(wire))
                .orThrow();
        assertThat(messages[0]).isGreaterThan(1_000);
    }

    @Test
    void optionsOutOfRangeAreNamed() {
        assertThatThrownBy(() -> new SimulationOptions(7, 1, 1, 3, 60, 0.3, 5_000))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("7 nodes with 1 replicas each");
        assertThatThrownBy(() -> new SimulationOptions(6, 1, 1, 3, 60, 1.5, 5_000))
                .hasMessageContaining("kill fraction must be 0 to 1");
    }

    private static SimulationVerdict runWith(SimulationOptions options, String... killed) {
        List<Fault> faults = Stream.of(killed).<Fault>map(Fault.KillHost::new).toList();
        return new SimulationRun(options, new RedisCores(options.nodeTimeoutMillis()), List.of(), line -> {})
                .run(() -> new ChaosPlan(List.of(new ChaosPlan.Step(SECOND, faults))))
                .orThrow();
    }

    /** A core that now and then tells an epoch of the past. */
    private static NodeCore forgetful(NodeCore sound) {
        return (input, nowMicros) -> sound.step(input, nowMicros).stream()
                .map(effect -> effect instanceof Effect.SendBus send
                                && send.message() instanceof BusMessage.Ping ping
                                && nowMicros / SECOND % 5 == 0
                        ? new Effect.SendBus(send.link(), withEpochZero(ping))
                        : effect)
                .toList();
    }

    private static BusMessage withEpochZero(BusMessage.Ping ping) {
        BusHeader header = ping.header();
        BusClaim claim = new BusClaim(0, header.configEpoch(), header.slots());
        return new BusMessage.Ping(
                new BusHeader(
                        header.sender(), header.master(), header.address(), claim, header.offset(), header.status()),
                ping.gossip(),
                ping.extensions());
    }
}
