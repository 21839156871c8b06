package org.clusterarium.model.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.topology.FailoverOutlook.Obstacle;
import org.junit.jupiter.api.Test;

class FailoverOutlookTest {
    private static FailoverOutlook outlook(Sentinels sentinels) {
        return FailoverOutlook.of(sentinels.reports(), Sentinels.NAME);
    }

    @Test
    void threeSentinelsSurviveTheLossOfOne() {
        FailoverOutlook all = outlook(new Sentinels(3));
        FailoverOutlook oneLost = outlook(new Sentinels(3).dead(2));
        FailoverOutlook twoLost = outlook(new Sentinels(3).dead(2, 3));

        assertThat(all.hindrance()).isEqualTo(Obstacle.NONE);
        assertThat(all.spare()).isEqualTo(1);
        assertThat(oneLost.hindrance()).isEqualTo(Obstacle.NONE);
        assertThat(oneLost.spare()).isZero();
        assertThat(twoLost.hindrance()).isEqualTo(Obstacle.NO_QUORUM);
    }

    @Test
    void aSentinelThatFindsNoReplicaToPromoteIsNoSpareLeader() {
        assertThat(outlook(new Sentinels(3).lockedOut(1)).spare()).isEqualTo(1);

        FailoverOutlook oneLeader = outlook(new Sentinels(3).lockedOut(1, 2));
        assertThat(oneLeader.hindrance()).isEqualTo(Obstacle.NONE);
        assertThat(oneLeader.spare()).isZero();
    }

    /** Sentinels were replaced: the oldest lists four dead ones and is never elected, the next one just so. */
    @Test
    void eachSentinelElectsByItsOwnList() {
        FailoverOutlook onlyTheYoungest =
                outlook(new Sentinels(3).knowingDead(1, 4).knowingDead(2, 3));
        assertThat(onlyTheYoungest.hindrance()).isEqualTo(Obstacle.NONE);
        assertThat(onlyTheYoungest.spare()).as("nobody is elected without it").isZero();
        assertThat(outlook(new Sentinels(3).knowingDead(1, 4)).spare())
                .as("one of two is left")
                .isEqualTo(1);
        assertThat(outlook(new Sentinels(5)).spare()).isEqualTo(2);
        assertThat(outlook(new Sentinels(5).knowingDead(1, 9).knowingDead(2, 9)).spare())
                .isEqualTo(2);
        assertThat(outlook(new Sentinels(5).knowingDead(1, 9).knowingDead(2, 9).knowingDead(3, 9))
                        .spare())
                .isEqualTo(1);
    }

    @Test
    void replicasWhoseLinksTheLeaderHasJustClosedAreNoObstacle() {
        Sentinels sentinels = new Sentinels(3).master("master,s_down,o_down");

        assertThat(outlook(sentinels.replicas("slave,disconnected")).hindrance())
                .isEqualTo(Obstacle.UNDER_WAY);
        assertThat(outlook(sentinels.replicas("slave,s_down,disconnected")).hindrance())
                .isNotIn(Obstacle.UNDER_WAY, Obstacle.NONE);
    }

    /** The replicas of a hanging master keep their link, so Sentinels read them only every ten seconds until ODOWN. */
    @Test
    void anOldInfoIsNoObstacleBeforeTheSentinelsHadTimeToAskAgain() {
        assertThat(outlook(new Sentinels(3).master("master,s_down").ages(5_500, 9_000))
                        .hindrance())
                .isEqualTo(Obstacle.NONE);
        assertThat(outlook(new Sentinels(3).master("master,s_down,o_down").ages(5_500, 9_000))
                        .hindrance())
                .isEqualTo(Obstacle.NONE);
        assertThat(outlook(new Sentinels(3).master("master,s_down,o_down").ages(20_000, 9_000))
                        .unfit()
                        .values())
                .containsOnly(ReplicaFitness.UNREAD);
    }

    @Test
    void aFailoverIsPromisedOnlyIfTheServersObey() {
        SentinelReports reports = new Sentinels(3).reports();
        NodeId successor = AddressId.of(Sentinels.server(3));
        NodeId master = AddressId.of(Sentinels.server(1));
        PromotionCheck denied = new PromotionCheck("watcher", Set.of("slaveof"), Set.of(), false);
        PromotionCheck renamed = new PromotionCheck("", Set.of(), Set.of("CONFIG"), false);
        PromotionCheck empty = new PromotionCheck("default", Set.of(), Set.of(), true);

        assertThat(with(reports, successor, denied)).isEqualTo(Obstacle.NO_RIGHTS);
        assertThat(FailoverOutlook.of(reports.with(Map.of(successor, denied)), Sentinels.NAME)
                        .successors())
                .containsExactly(Sentinels.server(3));
        assertThat(with(reports, successor, new PromotionCheck("watcher", Set.of("multi"), Set.of(), false)))
                .isEqualTo(Obstacle.NONE);
        assertThat(with(reports, successor, new PromotionCheck("watcher", Set.of("multi", "slaveof"), Set.of(), false)))
                .isEqualTo(Obstacle.NO_RIGHTS);
        assertThat(with(reports, successor, renamed)).isEqualTo(Obstacle.RENAMED_COMMANDS);
        assertThat(with(reports, successor, empty)).isEqualTo(Obstacle.NO_DATA);
        assertThat(with(reports, master, denied)).as("it is dead then").isEqualTo(Obstacle.NONE);
        assertThat(outlook(new Sentinels(3).linkDown(-1_000)).hindrance())
                .as("never linked")
                .isEqualTo(Obstacle.NO_DATA);
    }

    private static Obstacle with(SentinelReports reports, NodeId server, PromotionCheck trial) {
        return FailoverOutlook.of(reports.with(Map.of(server, trial)), Sentinels.NAME)
                .hindrance();
    }

    @Test
    void aLowQuorumDoesNotReplaceAMajority() {
        FailoverOutlook twoOfFive = outlook(new Sentinels(5).quorum(2).dead(1, 2, 3));
        FailoverOutlook highQuorum = outlook(new Sentinels(5).quorum(5).dead(1));

        assertThat(twoOfFive.hindrance()).isEqualTo(Obstacle.NO_MAJORITY);
        assertThat(twoOfFive.needed()).isEqualTo(3);
        assertThat(highQuorum.hindrance()).isEqualTo(Obstacle.NO_QUORUM);
    }

    @Test
    void theReplicaWithMostDataTakesOverUnlessPrioritiesSayOtherwise() {
        assertThat(outlook(new Sentinels(3)).successors())
                .as("either, for each was read at another moment")
                .containsExactly(Sentinels.server(2), Sentinels.server(3));
        assertThat(outlook(new Sentinels(3).linkDown(1_000)).successors())
                .as("nobody gets more data")
                .containsExactly(Sentinels.server(3));
        FailoverOutlook never = outlook(new Sentinels(3).priority(0));
        assertThat(never.hindrance()).isEqualTo(Obstacle.NO_FIT_REPLICA);
        assertThat(never.unfit())
                .isEqualTo(
                        Map.of(Sentinels.server(2), ReplicaFitness.NEVER, Sentinels.server(3), ReplicaFitness.NEVER));
        assertThat(outlook(new Sentinels(3).replicas("s_down,slave")).unfit().values())
                .containsOnly(ReplicaFitness.DOWN);
    }

    @Test
    void aRunningOrStalledFailoverIsReported() {
        assertThat(outlook(new Sentinels(3).failingOver("wait_start")).hindrance())
                .isEqualTo(Obstacle.UNDER_WAY);
        assertThat(outlook(new Sentinels(3).failingOver("wait_start").replicas("s_down,slave"))
                        .hindrance())
                .as("it will end without a new master")
                .isEqualTo(Obstacle.NO_FIT_REPLICA);
        assertThat(outlook(new Sentinels(3).inTilt(1, 2, 3)).hindrance()).isEqualTo(Obstacle.TILT);
        assertThat(outlook(new Sentinels(3).inTilt(1)).hindrance()).isEqualTo(Obstacle.NONE);
        assertThat(outlook(new Sentinels(3).dead(1, 2, 3)).hindrance()).isEqualTo(Obstacle.UNKNOWN);
    }

    @Test
    void theOutlookAfterALossIsKnownBefore() {
        SentinelReports all = new Sentinels(3).reports();
        SentinelReports without = all.after(address -> address.host().equals("10.0.0.2"));
        FailoverOutlook one = FailoverOutlook.of(without, Sentinels.NAME);
        assertThat(one.hindrance()).isEqualTo(Obstacle.NONE);
        assertThat(one.spare()).isZero();
        assertThat(one.unfit()).isEqualTo(Map.of(Sentinels.server(2), ReplicaFitness.DOWN));
        assertThat(without.answering()).hasSize(2);
        SentinelReports alone = without.after(address -> address.host().equals("10.0.0.3"));
        assertThat(FailoverOutlook.of(alone, Sentinels.NAME).hindrance()).isEqualTo(Obstacle.NO_QUORUM);
    }

    @Test
    void sentinelsInTiltModeDoNotCountForTheQuorum() {
        assertThat(outlook(new Sentinels(3).inTilt(3)).hindrance()).isEqualTo(Obstacle.NONE);
        assertThat(outlook(new Sentinels(3).inTilt(2, 3)).hindrance()).isEqualTo(Obstacle.TILT);
    }

    @Test
    void oneSentinelThatWasResetDoesNotSpeakForAll() {
        List<SentinelReports.SentinelReport> all =
                new ArrayList<>(new Sentinels(3).reports().all());
        SentinelReports.SentinelReport first = all.getFirst();
        MasterReport known = first.masters().getFirst();
        MasterReport reset = new MasterReport(
                known.name(),
                known.instance(),
                known.settings(),
                known.configEpoch(),
                "",
                known.infoMillis(),
                false,
                List.of(),
                known.sentinels());
        all.set(
                0,
                new SentinelReports.SentinelReport(
                        first.address(), Optional.of(first.key()), "run1", true, 1, false, "", List.of(reset)));
        SentinelReports reports = new SentinelReports(all);

        assertThat(FailoverOutlook.of(reports, Sentinels.NAME).hindrance()).isEqualTo(FailoverOutlook.Obstacle.NONE);
        assertThat(reports.servers()).contains(Sentinels.server(2));
    }
}
