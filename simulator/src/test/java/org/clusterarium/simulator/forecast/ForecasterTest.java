package org.clusterarium.simulator.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.model.forecast.Forecast;
import org.clusterarium.model.forecast.ForecastRun;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.SimulationObserver;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.Twin;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.virtual.VirtualRun;
import org.junit.jupiter.api.Test;

class ForecasterTest {
    private static final long SECOND = 1_000_000;
    private static final LabOptions SIX = new LabOptions(3, 3, 1, 7000, 2_000);
    private static final Scenario TWIN = Scenario.of(
            Twin.of(
                    VirtualLab.form(new VirtualLab.Options("six", SIX, 1)).latest(),
                    Map.of("cluster-node-timeout", "2000")),
            1);

    @Test
    void aHostThatDiesCostsAboutTheTimeoutAndTheElection() {
        AtomicInteger news = new AtomicInteger();
        try (Forecaster forecaster = new Forecaster(
                TWIN, new InjectedFault(List.of("host02"), List.of()), 12, told -> news.incrementAndGet())) {
            Forecast forecast = forecaster.await();
            assertThat(news).hasValue(12);
            assertThat(forecast.isComplete()).isTrue();
            assertThat(forecast.notRecovered()).isZero();
            assertThat(forecast.outage().median()).isBetween(2 * SECOND, 5 * SECOND);
            assertThat(forecast.agreed().median()).isBetween(SECOND, 3 * SECOND);
            assertThat(forecast.promoted().median())
                    .isGreaterThan(forecast.agreed().median());
            assertThat(forecast.histogram(10).bars()).hasSizeBetween(1, 11);
            // the same question has the same answer
            ForecastRun first = forecast.runs().getFirst();
            assertThat(Trial.play(TWIN.withWrites(150).withSeed(1), new InjectedFault(List.of("host02"), List.of())))
                    .isEqualTo(first);
        }
    }

    @Test
    void sparedWritesLeaveTheOutagesAsExactAsTheyAre() {
        InjectedFault blow = new InjectedFault(List.of("host02"), List.of());
        for (int seed = 1; seed <= 2; seed++) {
            ForecastRun run = Trial.play(TWIN.withWrites(150).withSeed(seed), blow);
            Map<String, Long> down = clusterDownMicros(Forecaster.scenarioOf(TWIN, blow, seed));
            long promoted = run.promotedMicros().orElseThrow();
            assertThat(run.longestMicros()).isBetween(promoted, promoted + SECOND / 4);
            assertThat(run.outages())
                    .filteredOn(outage -> outage.micros() < run.longestMicros())
                    .hasSize(2)
                    .allSatisfy(outage -> assertThat(
                                    outage.micros() - down.get(outage.master().hostAndPort()))
                            .isBetween(0L, SECOND / 10));
        }
    }

    /** For how long each node has refused all writes, by its own log. */
    private static Map<String, Long> clusterDownMicros(Scenario scenario) {
        Map<String, Long> down = new HashMap<>();
        VirtualRun run = VirtualRun.of(scenario);
        run.form();
        run.simulation().observe(new SimulationObserver() {
            @Override
            public void effect(long nowMicros, SimulatedNode node, Effect effect) {
                if (effect instanceof Effect.Log log && log.text().startsWith("Cluster state changed")) {
                    down.merge(
                            node.address().hostAndPort(),
                            log.text().endsWith("ok") ? nowMicros : -nowMicros,
                            Long::sum);
                }
            }
        });
        run.runFor(8 * SECOND);
        return down;
    }

    @Test
    void scatteredSlotsCostNoLargerReplies() {
        Scenario scattered = scattered();
        VirtualRun run = VirtualRun.of(scattered);
        run.simulation().observe(new SimulationObserver() {
            @Override
            public void effect(long nowMicros, SimulatedNode node, Effect effect) {
                if (effect instanceof Effect.Reply reply) {
                    assertThat(reply.length()).isLessThan(10_000);
                }
            }
        });
        run.form();
        assertThat(run.slotsByNode().values())
                .hasSize(3)
                .allMatch(slots -> slots.ranges().size() > 5_000);

        ForecastRun result = Trial.play(scattered, new InjectedFault(List.of("host02"), List.of()));
        assertThat(result.isRecovered()).isTrue();
        assertThat(result.longestMicros()).isBetween(2 * SECOND, 5 * SECOND);
    }

    /** Each master owns every third slot. */
    private static Scenario scattered() {
        Twin twin = ((Scenario.ClusterCopy) TWIN.stage()).twin();
        List<Twin.Member> masters =
                twin.members().stream().filter(Twin.Member::isMaster).toList();
        List<Twin.Member> members = twin.members().stream()
                .map(one -> new Twin.Member(
                        one.id(),
                        one.master(),
                        one.host(),
                        one.address(),
                        one.configEpoch(),
                        false,
                        IntStream.range(0, HashSlot.COUNT)
                                .filter(slot -> masters.get(slot % 3).equals(one))
                                .mapToObj(slot -> new SlotRange(slot, slot))
                                .toList()))
                .toList();
        return Scenario.of(new Twin(twin.hosts(), members, twin.answerAs(), twin.settings()), 1)
                .withWrites(150);
    }

    @Test
    void aRunCanBeWatched() {
        InjectedFault blow = new InjectedFault(List.of("host02"), List.of());
        ForecastRun run = Trial.play(TWIN.withWrites(150).withSeed(5), blow);
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("run 5", Forecaster.scenarioOf(TWIN, blow, 5)));
        lab.runFor(12 * SECOND);
        long blowMicros = at(lab, TraceEvent.FaultInjected.class);
        assertThat(at(lab, TraceEvent.Promoted.class) - blowMicros)
                .isEqualTo(run.promotedMicros().orElseThrow());
    }

    private static long at(VirtualLab lab, Class<? extends TraceEvent> kind) {
        return lab.timeline().events(0, Long.MAX_VALUE).stream()
                .filter(kind::isInstance)
                .mapToLong(TraceEvent::timeMicros)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void withoutAMajorityNothingRecovers() {
        InjectedFault two = new InjectedFault(List.of("host01", "host02"), List.of());
        ForecastRun run = Trial.play(TWIN.withSeed(1), two);
        assertThat(run.isRecovered()).isFalse();
        assertThat(run.promotedMicros()).isEmpty();
        assertThat(run.longestMicros()).isGreaterThan(10 * SECOND);
    }

    @Test
    void aMasterThatIsCutOffIsReplacedToo() {
        ForecastRun run = Trial.play(TWIN.withSeed(2), new InjectedFault(List.of(), List.of("host03")));
        assertThat(run.isRecovered()).isTrue();
        assertThat(run.longestMicros()).isBetween(SECOND / 2, 4 * SECOND);
        assertThat(run.lostWrites().orElseThrow())
                .as("what it acknowledged alone")
                .isPositive();
    }

    @Test
    void anUnknownTargetIsNamed() {
        assertThatThrownBy(() -> new InjectedFault(List.of(), List.of())).hasMessageContaining("Say which");
        try (Forecaster forecaster =
                new Forecaster(TWIN, new InjectedFault(List.of("host09"), List.of()), 2, told -> {})) {
            assertThatThrownBy(forecaster::await)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("host09")
                    .hasMessageContaining("host01");
        }
    }
}
