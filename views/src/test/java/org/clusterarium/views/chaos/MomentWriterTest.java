package org.clusterarium.views.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.check.Situation;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MomentWriterTest {
    private final MomentWriter writer = new MomentWriter(Locale.ENGLISH);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
             -1      | All slots are served.
              1000   | host02:6381 does not answer. The other masters wait for the node timeout.
              5100   | host01:6381 gets no answer from host02:6381 (PFAIL). 2 of 3 masters must agree that it has failed.
              5440   | 2 of 3 masters agree that host02:6381 has failed. host01:6382 requests votes in 0.4 s.
              5845   | host01:6382 requests votes. It needs 2. It waits for the votes of host01:6381 and host03:6381.
              5860   | host01:6382 has 1 vote. It needs 2. It waits for the vote of host03:6381.
              9000   | host01:6382 is the master in place of host02:6381. All slots are served. When host02:6381 returns, it becomes a replica.
             14400   | host02:6381 is not in sync with host01:6382.
             19000   | All slots are served.
            """)
    void theSentenceFollowsTheFailover(long millisAfterTheFault, String sentence) {
        assertThat(writer.write(
                                new SampleDeployment(SampleDeployment.END).timeline(),
                                SampleDeployment.KILL + millisAfterTheFault * 1_000)
                        .whole())
                .isEqualTo(sentence);
    }

    @Test
    void twoMastersThatAcceptWritesAreASplitBrain() {
        Situation split = new Situation.Split(
                SampleDeployment.HOST01_6381,
                SampleDeployment.HOST02_6381,
                SlotSet.of(new SlotRange(0, 9)),
                Situation.Split.Writes.ACCEPTED);

        assertThat(write(split, Locale.ENGLISH)).startsWith("Split brain: a1a1a1a1 and a3a3a3a3 both accept writes.");
    }

    @Test
    void theSentenceExplainsWhyNothingHappens() {
        assertThat(write(new Situation.NoMajority(new Voters(3, 1)), Locale.ENGLISH))
                .isEqualTo("1 of 3 masters is left to vote. 2 masters must agree, so no replica can be promoted.");
        assertThat(write(new Situation.NoMajority(new Voters(3, 1)), Locale.SIMPLIFIED_CHINESE))
                .isEqualTo("3 个主节点中有 1 个能参与投票。需要 2 个达成一致，因此无法提升从节点。");
    }

    @Test
    void everySituationIsASentenceInBothLanguages() {
        var one = SampleDeployment.HOST01_6381;
        var other = SampleDeployment.HOST02_6381;
        SlotSet slots = SlotSet.of(new SlotRange(0, 5460));
        Voters voters = new Voters(3, 2);
        for (Locale language : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            for (var some : List.of(List.of(one), List.of(one, other))) {
                for (Situation situation : List.of(
                        new Situation.Split(one, other, slots, Situation.Split.Writes.ACCEPTED),
                        new Situation.Split(one, other, slots, Situation.Split.Writes.UNKNOWN),
                        new Situation.Split(one, other, slots, Situation.Split.Writes.REFUSED),
                        new Situation.NoMajority(new Voters(3, 0)),
                        new Situation.Silent(some, voters),
                        new Situation.Suspected(some, Optional.empty(), voters),
                        new Situation.Agreed(some, 0, voters),
                        new Situation.Scheduled(some, 2, voters, one, 1),
                        new Situation.Voting(one, 2, 3, some),
                        new Situation.Returned(some),
                        new Situation.Abandoned(some, slots),
                        new Situation.Unassigned(slots),
                        new Situation.Met(6),
                        new Situation.Unassigned(SlotSet.ALL),
                        new Situation.Refused(some.size()),
                        new Situation.Misdirected(new SlotFinding.MigrationTargetLost(one, other, slots)),
                        new Situation.Replaced(one, other),
                        new Situation.Away(some),
                        new Situation.CutOff(List.of("host01")),
                        new Situation.Copying(one, other),
                        new Situation.Served())) {
                    assertThat(write(situation, language))
                            .as(situation.toString())
                            .endsWith(language == Locale.ENGLISH ? "." : "。")
                            .doesNotContain("{", "choice", "moment.");
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1500,host01:6382", "100,host03:6382"})
    void ofTwoWaitingReplicasTheOneWithTheEarlierTimerIsNamed(long delayMillis, String first) {
        Timeline failover = new SampleDeployment(SampleDeployment.END).timeline();
        long now = SampleDeployment.KILL + 5_440_000;
        RecordedTimeline two = new RecordedTimeline();
        for (DeploymentSnapshot poll : failover.snapshots(0, now)) {
            two.append(poll.with(poll.topology()
                    .with(poll.topology().nodes().stream()
                            .map(node -> node.id().equals(SampleDeployment.HOST03_6382)
                                    ? node.asReplicaOf(SampleDeployment.HOST02_6381)
                                    : node)
                            .toList())));
        }
        failover.events(0, now).forEach(two::append);
        two.append(new TraceEvent.ElectionScheduled(now - 1, SampleDeployment.HOST03_6382, 0, delayMillis));

        assertThat(writer.write(two, now).next()).startsWith(first + " requests votes in");
    }

    @Test
    void aCandidateDoesNotWaitForAVoteThatAnotherOneHas() {
        Timeline failover = new SampleDeployment(SampleDeployment.END).timeline();
        long now = SampleDeployment.KILL + 5_860_000;
        RecordedTimeline split = new RecordedTimeline();
        failover.snapshots(0, now).forEach(split::append);
        failover.events(0, now).forEach(split::append);
        long epoch = failover.events(0, now).stream()
                .filter(TraceEvent.VoteGranted.class::isInstance)
                .mapToLong(vote -> ((TraceEvent.VoteGranted) vote).epoch())
                .max()
                .orElseThrow();
        split.append(
                new TraceEvent.VoteGranted(now, SampleDeployment.HOST03_6381, SampleDeployment.HOST03_6382, epoch));

        assertThat(writer.write(split, now).next()).endsWith("it must wait for a new election.");
    }

    @ParameterizedTest
    @CsvSource({
        "valkey 8.1.1,importing,UNKNOWN,true",
        "valkey 9.1.2,migrating,UNKNOWN,true",
        "valkey 9.1.2,migrating,KILLED,false",
        "valkey 8.1.1,growing,UNKNOWN,true",
        "valkey 8.1.1,none,UNKNOWN,false",
        "redis 8.0.6,importing,UNKNOWN,false"
    })
    void aLostTargetOfAMoveGetsAWarningInPlaceOfThePromise(
            String version, String sign, ProcessState process, boolean warns) {
        Timeline failover = new SampleDeployment(SampleDeployment.END).timeline();
        long now = SampleDeployment.KILL + 9_000_000;
        RecordedTimeline past = new RecordedTimeline();
        for (DeploymentSnapshot poll : failover.snapshots(0, now + 1)) {
            var nodes = new LinkedHashMap<>(poll.nodes());
            nodes.computeIfPresent(
                    SampleDeployment.HOST02_6381,
                    (id, it) -> new NodeStatus(
                            id,
                            process,
                            it.reachable(),
                            Math.min(poll.timeMicros(), SampleDeployment.KILL),
                            it.keys(),
                            0,
                            0,
                            0,
                            it.lagBytes(),
                            false,
                            version,
                            false));
            String shown = poll.timeMicros() < SampleDeployment.KILL ? sign : "none";
            past.append(poll.withNodes(nodes)
                    .with(poll.topology()
                            .with(poll.topology().nodes().stream()
                                    .map(node -> withSignOfMove(node, shown))
                                    .toList())));
        }
        failover.events(0, now).forEach(past::append);

        assertThat(writer.write(past, now).next())
                .startsWith(warns ? "Before you start host02:6381" : "When host02:6381 returns");
    }

    private static ClusterNode withSignOfMove(ClusterNode node, String sign) {
        var source = SampleDeployment.HOST01_6381;
        var target = SampleDeployment.HOST02_6381;
        if (!node.id().equals(sign.equals("migrating") ? source : target)) {
            return node;
        }
        return switch (sign) {
            case "importing" -> node.withOpenSlots(List.of(new OpenSlot(0, OpenSlot.Direction.IMPORTING, source)));
            case "migrating" -> node.withOpenSlots(List.of(new OpenSlot(0, OpenSlot.Direction.MIGRATING, target)));
            case "growing" -> node.withSlots(node.slots().minus(SlotSet.of(new SlotRange(6000, 6009))));
            default -> node;
        };
    }

    private static String write(Situation situation, Locale language) {
        return new MomentWriter(language)
                .write(situation, NodeNames.of(DeploymentSnapshot.EMPTY))
                .whole();
    }
}
