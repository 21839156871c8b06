package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.protocol.bus.BusCodec;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.KeyFollower;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.SimulationObserver;
import org.clusterarium.simulator.engine.VirtualClock;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.simulator.twin.Twin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same scenario is the same run, whoever looks at it and wherever it is simulated again. */
@Tag("slow")
class ScenarioRunTest {
    private static final long SECOND = 1_000_000;
    private static final LabOptions QUICK = new LabOptions(3, 3, 1, 7000, 2_000);

    /** Every message on the bus, with its time and content, and what the nodes tell of themselves. */
    private static final class Notes implements SimulationObserver {
        private final List<String> lines = new ArrayList<>();

        @Override
        public void effect(long nowMicros, SimulatedNode node, Effect effect) {
            if (effect instanceof Effect.SendBus send) {
                lines.add(nowMicros + " " + node + " " + java.util.Arrays.hashCode(BusCodec.encode(send.message())));
            } else if (effect instanceof Effect.Trace trace) {
                lines.add(trace.event().toString());
            }
        }
    }

    private static Scenario story(long seed) {
        return Scenario.of(QUICK, seed)
                .with(List.of(
                        new Scenario.Moment(6 * SECOND, new Happening.Injected(new Fault.KillHost("host02"))),
                        new Scenario.Moment(14 * SECOND, new Happening.Injected(new Fault.HealAll()))));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void observingChangesNothing(long seed) {
        VirtualRun alone = VirtualRun.of(story(seed));
        Notes unseen = new Notes();
        alone.simulation().observe(unseen);
        alone.form();
        alone.runFor(16 * SECOND);

        VirtualRun watched = VirtualRun.of(story(seed));
        Notes seen = new Notes();
        watched.simulation().observe(seen);
        VirtualGateway onlooker = VirtualGateway.observer(watched.simulation(), LabClock.MANUAL, 99);
        RecordedTimeline timeline = new RecordedTimeline();
        KeyFollower follower = new KeyFollower(timeline, watched.simulation()::nowMicros, watched.operator(), onlooker);
        VirtualWatch watch = new VirtualWatch(watched, onlooker, timeline, follower, _ -> FailureDomains.NONE);
        watched.form(watch::start, watch.readyMicros());
        for (int i = 0; i < 16; i++) {
            watch.latest()
                    .topology()
                    .nodes()
                    .forEach(node -> onlooker.send(node.address(), NodeCommand.of("INFO", "everything")));
            watched.runFor(SECOND);
        }
        assertThat(unseen.lines).hasSizeGreaterThan(500);
        assertThat(seen.lines).isEqualTo(unseen.lines);
    }

    @Test
    void theActionsOfAUserAreRepeatedFromTheText() {
        VirtualLab played = VirtualLab.form(new VirtualLab.Options("played", QUICK, 8));
        played.runFor(2 * SECOND);
        ClusterNode replica = played.latest().topology().nodes().stream()
                .filter(ClusterNode::isReplica)
                .findFirst()
                .orElseThrow();
        played.gateway().send(replica.address(), NodeCommand.of("CLUSTER", "FAILOVER"));
        played.runFor(3 * SECOND);
        assertThat(played.startNode("host01")).isNotDone();
        played.runFor(SECOND);
        assertThat(played.happen(new Happening.Configured("cluster-node-timeout", "3000")))
                .isCompleted();
        played.inject(new Fault.KillHost("host03"));
        played.runFor(8 * SECOND);
        assertThat(played.happened(TraceEvent.Promoted.class)).isTrue();

        Scenario read = ScenarioText.read(ScenarioText.line(played.scenario()));
        VirtualLab again = VirtualLab.form(new VirtualLab.Options("again", read));
        again.runFor(played.nowMicros() - again.nowMicros());
        assertThat(events(again)).isEqualTo(events(played)).isNotEmpty();
        assertThat(again.latest().probe()).isEqualTo(played.latest().probe());
        assertThat(again.latest().views()).isEqualTo(played.latest().views());
    }

    /** Observers see repeated faults at the same moments: also what Sentinels say, and which slots are covered. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void faultsOfOneMomentAreRepeatedFromTheText(int sentinels) {
        LabOptions lab = sentinels == 0 ? QUICK : LabOptions.SENTINELS;
        VirtualLab played = VirtualLab.form(new VirtualLab.Options("played", lab, 7));
        played.runFor(2 * SECOND + 1);
        played.inject(new Fault.KillHost("host01"));
        played.runFor(30 * SECOND);
        played.inject(new Fault.KillHost("host02"));
        played.inject(new Fault.BootHost("host01"));
        played.runFor(20 * SECOND);

        VirtualLab again = VirtualLab.form(
                new VirtualLab.Options("again", ScenarioText.read(ScenarioText.write(played.scenario()))));
        again.runFor(played.nowMicros() - again.nowMicros());
        assertThat(events(again)).isEqualTo(events(played)).isNotEmpty();
    }

    private static List<TraceEvent> events(VirtualLab lab) {
        return lab.timeline().events(0, Long.MAX_VALUE);
    }

    @Test
    void anotherFutureHasTheSamePast() {
        VirtualLab first = VirtualLab.form(new VirtualLab.Options("first", QUICK, 4));
        first.runFor(4 * SECOND);
        long fork = first.nowMicros();
        first.runFor(SECOND);
        first.inject(new Fault.KillHost("host01"));
        first.runUntil(at -> at.happened(TraceEvent.Promoted.class), 10 * SECOND);

        long since = fork - VirtualClock.START_MICROS;
        Scenario slower =
                first.scenario().fork(since, List.of(new Happening.Configured("cluster-node-timeout", "4000")), true);
        VirtualLab second =
                VirtualLab.form(new VirtualLab.Options("second", slower, Optional.of(new Origin(first, fork))));
        second.runFor(first.nowMicros() - second.nowMicros());
        assertThat(second.timeline().snapshotAt(fork))
                .isEqualTo(first.timeline().snapshotAt(fork));
        assertThat(first.happened(TraceEvent.Promoted.class)).isTrue();
        assertThat(second.happened(TraceEvent.Promoted.class)).isFalse();
        second.runUntil(at -> at.happened(TraceEvent.Promoted.class), 10 * SECOND);
    }

    @Test
    void aHostThatDiesBeforeTheFirstPollOfAForkKeepsItsServerAndSentinel() {
        VirtualLab first = VirtualLab.form(new VirtualLab.Options("first", LabOptions.SENTINELS, 42));
        first.runFor(SECOND);
        long fork = first.nowMicros();
        Scenario same = first.scenario().fork(fork - VirtualClock.START_MICROS, List.of(), false);
        VirtualLab second =
                VirtualLab.form(new VirtualLab.Options("second", same, Optional.of(new Origin(first, fork))));

        second.inject(new Fault.KillHost("host01"));
        second.runFor(12 * SECOND);

        assertThat(second.happened(TraceEvent.Promoted.class)).isTrue();
        assertThat(second.latest().topology().nodes()).hasSize(3);
        assertThat(second.latest().sentinels().all()).hasSize(3);
    }

    @Test
    void aRunThatWaitedForItBecomesTheSameFuture() {
        VirtualLab first = VirtualLab.form(new VirtualLab.Options("first", QUICK, 4));
        VirtualRun ready = VirtualRun.of(first.scenario());
        ready.form();
        first.runFor(4 * SECOND);
        first.inject(new Fault.KillHost("host01"));
        first.runFor(2 * SECOND);
        assertThat(ready.continueAs(first.scenario())).isTrue();
        ready.runFor(first.nowMicros() - ready.simulation().nowMicros() - SECOND);
        assertThat(ready.continueAs(Scenario.of(QUICK, 4)))
                .as("a host has died here, and not there")
                .isFalse();

        long fork = first.nowMicros();
        Scenario other = first.scenario()
                .fork(
                        fork - VirtualClock.START_MICROS,
                        List.of(new Happening.Injected(new Fault.KillHost("host02"))),
                        false);
        VirtualLab.Options options = new VirtualLab.Options("second", other, Optional.of(new Origin(first, fork)));
        assertThat(ready.continueAs(other)).isTrue();
        VirtualLab quick = VirtualLab.ahead(options, LabClock.MANUAL, ready);
        assertThat(ready.simulation().nowMicros())
                .as("it is shown before it has caught up")
                .isLessThan(fork);
        assertThat(quick.nowMicros()).isEqualTo(fork);
        assertThat(quick.latest()).isEqualTo(first.latest());
        quick.catchUp();
        VirtualLab slow = VirtualLab.form(options);
        quick.runFor(10 * SECOND);
        slow.runFor(10 * SECOND);
        assertThat(events(quick)).isEqualTo(events(slow)).isNotEmpty();
        assertThat(quick.latest()).isEqualTo(slow.latest());
    }

    @Test
    void aTwinHasTheNodesOfTheOriginalAndItsRoles() {
        VirtualLab original = VirtualLab.form(new VirtualLab.Options("original", QUICK, 12));
        original.inject(new Fault.KillHost("host02"));
        original.runUntil(at -> at.latest().health().ok() && at.happened(TraceEvent.Promoted.class), 20 * SECOND);
        Twin twin = Twin.of(original.latest(), Map.of("cluster-node-timeout", "2000"));
        VirtualLab copy = VirtualLab.form(new VirtualLab.Options("copy", Scenario.of(twin, 1)));
        copy.runFor(3 * SECOND);
        assertThat(copy.latest().health().ok()).isTrue();
        assertThat(copy.latest().topology().nodes())
                .extracting(ClusterNode::id, ClusterNode::address, ClusterNode::masterId, ClusterNode::slots)
                .containsExactlyElementsOf(original.latest().topology().nodes().stream()
                        .map(node -> tuple(node.id(), node.address(), node.masterId(), node.slots()))
                        .toList());
        assertThat(copy.latest().hosts())
                .extracting(host -> host.state())
                .isEqualTo(original.latest().hosts().stream()
                        .map(host -> host.state())
                        .toList());
    }
}
