package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.Sample;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.FailoverOutlook.Obstacle;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.Sentinels;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** On real servers they are provoked by {@code SentinelFindingsTest}. */
class SentinelCheckTest {
    private static final String NAME = Sentinels.NAME;

    private static List<Finding> check(Sentinels sentinels) {
        return SentinelCheck.check(sentinels.reports(), Optional.empty());
    }

    @Test
    void nothingIsWrongWithAHealthyGroup() {
        assertThat(check(new Sentinels(3))).isEmpty();
        assertThat(check(new Sentinels(5).quorum(3))).isEmpty();
        assertThat(SentinelCheck.check(SentinelReports.EMPTY, Optional.empty())).isEmpty();
    }

    /** Redis 6.0 has no SENTINEL MYID. */
    @Test
    void sentinelsThatDoNotReportTheirIdsAreKnownByTheirAddresses() {
        List<SentinelReport> nameless = new Sentinels(3)
                .reports().all().stream()
                        .map(one -> new SentinelReport(
                                one.address(), Optional.empty(), one.runId(), true, 1, false, "", one.masters()))
                        .toList();

        assertThat(SentinelCheck.check(new SentinelReports(nameless), Optional.empty()))
                .isEmpty();
    }

    @Test
    void aHostWithTwoOfFourSentinelsIsARisk() {
        List<SentinelReport> all = new ArrayList<>(new Sentinels(4).reports().all());
        SentinelReport last = all.getLast();
        NodeAddress beside = new NodeAddress(Sentinels.sentinel(1).host(), 26380, 0);
        all.set(3, new SentinelReport(beside, last.id(), last.runId(), true, 1, false, "", last.masters()));

        assertThat(check(new Sentinels(4))).containsExactly(new SentinelFinding.Even(NAME, 4));
        assertThat(SentinelCheck.check(new SentinelReports(all), Optional.empty()))
                .hasAtLeastOneElementOfType(SentinelFinding.Few.class);
    }

    @Test
    void whileReplicasAreReconfiguredTheLeaderMayListTheOldMaster() {
        assertThat(check(new Sentinels(3).switched(2, 3).failingOver("reconf_slaves")))
                .isEmpty();
    }

    @Test
    void theOutageEndsWhenTheOnlySentinelHasPromotedAReplica() {
        Sentinels alone = new Sentinels(1).quorum(1).master("master,s_down,o_down,disconnected");

        assertThat(check(alone.failingOver("wait_promotion")))
                .hasAtLeastOneElementOfType(SentinelFinding.MasterDown.class);
        assertThat(check(alone.failingOver("reconf_slaves")))
                .doesNotHaveAnyElementsOfTypes(SentinelFinding.MasterDown.class);
    }

    @Test
    void deadSentinelsCountUntilNothingWorksAnyMore() {
        assertThat(check(new Sentinels(5).dead(5)))
                .containsExactly(new SentinelFinding.Dead(Sentinels.id(5), NAME, 5, 3));
        assertThat(check(new Sentinels(5).dead(3, 4, 5)))
                .contains(new SentinelFinding.MajorityLost(NAME, 2, 3, 5))
                .hasSize(4);
        assertThat(check(new Sentinels(3).quorum(3).dead(1))).contains(new SentinelFinding.QuorumLost(NAME, 2, 3));
    }

    /** The others reach it, and so take it for one that votes. */
    @Test
    void aSentinelThatLostItsFileIsNamedAndDoesNotVote() {
        List<SentinelReport> all = new ArrayList<>(new Sentinels(3).reports().all());
        NodeId fresh = Sentinels.id(9);
        all.set(2, new SentinelReport(all.get(2).address(), Optional.of(fresh), "new", true, 1, false, "", List.of()));
        SentinelReports reports = new SentinelReports(all);
        assertThat(SentinelCheck.check(reports, Optional.empty()))
                .containsExactly(new SentinelFinding.Idle(fresh, NAME));
        assertThat(FailoverOutlook.of(reports, NAME).spare()).isZero();
        assertThat(FailoverOutlook.of(new Sentinels(3).reports(), NAME).spare()).isEqualTo(1);
    }

    /** Their connections were seen at the master: it would be wrong to say that nobody watches it. */
    @Test
    void sentinelsOfWhichNoneAnswersAreNamed() {
        SentinelReport silent = SentinelReport.silent(Sentinels.sentinel(1), Optional.empty());
        assertThat(SentinelCheck.check(new SentinelReports(List.of(silent)), Optional.empty()))
                .containsExactly(new SentinelFinding.Silent(silent.key()));
    }

    @Test
    void twoMastersAfterAPartitionAreNamed() {
        assertThat(check(new Sentinels(3).switched(3)))
                .containsExactly(new SentinelFinding.Disagree(
                        NAME, List.of(AddressId.of(Sentinels.server(1)), AddressId.of(Sentinels.server(2)))));
    }

    /** A failover under one name goes past the other. */
    @Test
    void twoNamesForTheSameServersAreFound() {
        NodeId first = AddressId.of(Sentinels.server(1));
        assertThat(check(new Sentinels(3).alsoAs("cache", new Sentinels(3))))
                .containsExactly(new SentinelFinding.WatchedTwice("cache", NAME, first));
        NodeId second = AddressId.of(Sentinels.server(2));
        assertThat(check(new Sentinels(3).alsoAs("cache", new Sentinels(3).switched(1, 2, 3))))
                .as("after a failover under one of them")
                .containsExactly(new SentinelFinding.WatchedTwice("cache", NAME, second));
    }

    @Test
    void deadSentinelsThatOnlyTheOldestListsAreNamed() {
        assertThat(check(new Sentinels(3).knowingDead(1, 2)))
                .containsExactly(
                        new SentinelFinding.Dead(Sentinels.id(10), NAME, 5, 3),
                        new SentinelFinding.Dead(Sentinels.id(20), NAME, 5, 3));
    }

    @Test
    void aSentinelWithAnotherPasswordIsNotCalledDead() {
        assertThat(check(new Sentinels(3).refusing(3)))
                .containsExactly(
                        new SentinelFinding.RefusesOthers(Sentinels.id(3), List.of(Sentinels.id(1), Sentinels.id(2))));
    }

    @Test
    void twoGroupsWithOneNameAreDistinguishedFromAFreshFailover() {
        List<SentinelReport> all = new ArrayList<>(new Sentinels(3).reports().all());
        SentinelReport odd = all.get(2);
        MasterReport theirs = odd.masters().getFirst();
        NodeAddress elsewhere = new NodeAddress("10.9.9.9", 6379, 0);
        InstanceReport other = new InstanceReport(elsewhere, "other", Set.of("master"), 200, 200, 0);
        all.set(
                2,
                odd.with(List.of(new MasterReport(
                        NAME, other, theirs.settings(), 0, "", 100, false, List.of(), theirs.sentinels()))));

        assertThat(SentinelCheck.check(new SentinelReports(all), Optional.empty()))
                .contains(new SentinelFinding.NameUsedTwice(
                        NAME,
                        Map.of(
                                "10.0.0.1:6379",
                                List.of(Sentinels.id(1), Sentinels.id(2)),
                                "10.9.9.9:6379",
                                List.of(Sentinels.id(3)))))
                .noneMatch(SentinelFinding.Disagree.class::isInstance);
    }

    /** What a replica calls its master is what was written into its configuration. */
    @Test
    void aReplicaThatFollowsItsMasterByNameFollowsNoOutsider() {
        assertThat(whenReplicasFollow("redis-master")).noneMatch(SentinelFinding.FollowsOutsider.class::isInstance);
        assertThat(whenReplicasFollow("10.9.9.9")).anyMatch(SentinelFinding.FollowsOutsider.class::isInstance);
    }

    private static List<Finding> whenReplicasFollow(String host) {
        Optional<NodeAddress> followed = Optional.of(new NodeAddress(host, 6379, 0));
        List<SentinelReport> all = new ArrayList<>();
        for (SentinelReport one : new Sentinels(3).reports().all()) {
            MasterReport master = one.masters().getFirst();
            List<ReplicaReport> replicas = master.replicas().stream()
                    .map(replica -> new ReplicaReport(replica.instance(), followed, 0, 100, 9, 100, false))
                    .toList();
            all.add(one.with(List.of(master.withPeers(replicas, master.sentinels()))));
        }
        return SentinelCheck.check(new SentinelReports(all), Optional.empty());
    }

    @Test
    void aMasterThatIsDownIsAnOutageWithWhatHappensNext() {
        NodeId master = AddressId.of(Sentinels.server(1));
        List<NodeId> successors = List.of(AddressId.of(Sentinels.server(2)), AddressId.of(Sentinels.server(3)));
        assertThat(check(new Sentinels(3).master("s_down,o_down,master")))
                .containsExactly(new SentinelFinding.MasterDown(NAME, master, Obstacle.NONE, successors, 5_000));
        assertThat(check(new Sentinels(3).master("s_down,master").priority(0)))
                .contains(new SentinelFinding.MasterDown(NAME, master, Obstacle.NO_FIT_REPLICA, List.of(), 5_000));
        assertThat(SentinelCheck.check(
                        new Sentinels(3).master("s_down,master").reports(),
                        Optional.of(servers(Sentinels.server(1), NodeFlag.MASTER))))
                .as("clients reach it as we do")
                .noneMatch(SentinelFinding.MasterDown.class::isInstance);
    }

    @Test
    void aReplicaThatSentinelsCallTheMasterIsAnOutage() {
        assertThat(SentinelCheck.check(
                        new Sentinels(3).reports(), Optional.of(servers(Sentinels.server(1), NodeFlag.REPLICA))))
                .containsExactly(new SentinelFinding.MasterIsReplica(
                        NAME, AddressId.of(Sentinels.server(1)), AddressId.of(Sentinels.server(1))));
    }

    private static ClusterObservation servers(NodeAddress address, NodeFlag role) {
        NodeId id = AddressId.of(address);
        ClusterNode node = new ClusterNode(
                id, address, "", Set.of(role), Optional.empty(), 0, 0, 0, true, SlotSet.EMPTY, List.of());
        return new ClusterObservation(
                List.of(new NodeView(id, new ClusterTopology(Shape.REPLICATION, List.of(node)))),
                Map.of(),
                Map.of(id, ServerState.UNKNOWN),
                Map.of(),
                Map.of());
    }

    @Test
    void replicasThatAreDownOrHoldNothingAreNamed() {
        assertThat(check(new Sentinels(3).replicas("s_down,slave,disconnected")))
                .contains(
                        new SentinelFinding.ReplicaDown(NAME, AddressId.of(Sentinels.server(2))),
                        new SentinelFinding.ReplicaDown(NAME, AddressId.of(Sentinels.server(3))));
        assertThat(check(new Sentinels(3).linkDown(-1_000)))
                .containsExactly(
                        new SentinelFinding.WithoutData(NAME, AddressId.of(Sentinels.server(2))),
                        new SentinelFinding.WithoutData(NAME, AddressId.of(Sentinels.server(3))));
        assertThat(check(new Sentinels(3).linkDown(-1_000).priority(0)))
                .as("this is the way out")
                .noneMatch(SentinelFinding.WithoutData.class::isInstance);
    }

    @Test
    void serversThatWouldNotObeyAreNamed() {
        NodeId first = AddressId.of(Sentinels.server(1));
        NodeId second = AddressId.of(Sentinels.server(2));
        PromotionCheck renamed = new PromotionCheck("", Set.of(), Set.of("SLAVEOF", "CONFIG"), false);
        PromotionCheck denied = new PromotionCheck("watcher", Set.of("slaveof", "config|rewrite"), Set.of(), false);
        SentinelReports reports = new Sentinels(3).reports();
        assertThat(SentinelCheck.check(reports.with(Map.of(first, renamed, second, renamed)), Optional.empty()))
                .singleElement()
                .isInstanceOfSatisfying(SentinelFinding.CommandsRenamed.class, found -> {
                    assertThat(found.servers()).containsExactlyInAnyOrder(first, second);
                    assertThat(found.commands()).isEqualTo("CONFIG, SLAVEOF");
                });
        assertThat(SentinelCheck.check(reports.with(Map.of(second, denied)), Optional.empty()))
                .containsExactly(
                        new SentinelFinding.RightsMissing(NAME, second, "watcher", "+config|rewrite +slaveof"));
    }

    @Test
    void sentinelsThatWatchNothingAreNoHealthyDeployment() {
        SentinelReport idle = new Sentinels(1).reports().all().getFirst().with(List.of());
        assertThat(SentinelCheck.check(new SentinelReports(List.of(idle)), Optional.empty()))
                .containsExactly(new SentinelFinding.NothingWatched(List.of(Sentinels.id(1))));
    }

    @Test
    void theNumberOfSentinelsIsJudged() {
        assertThat(check(new Sentinels(3).quorum(3))).containsExactly(new SentinelFinding.QuorumTooHigh(NAME, 3, 3));
        assertThat(check(new Sentinels(3).quorum(4))).containsExactly(new SentinelFinding.QuorumTooHigh(NAME, 4, 3));
        assertThat(check(new Sentinels(2))).containsExactly(new SentinelFinding.Few(NAME, 2, 2));
        assertThat(check(new Sentinels(4).quorum(3))).containsExactly(new SentinelFinding.Even(NAME, 4));
    }

    @Test
    void replicasThatMayNeverTakeOverAreFound() {
        assertThat(check(new Sentinels(3).priority(0)))
                .containsExactly(new SentinelFinding.NoFitReplica(
                        NAME, List.of(AddressId.of(Sentinels.server(2)), AddressId.of(Sentinels.server(3)))));
    }

    @Test
    void aCopiedFileGivesTwoSentinelsOneId() {
        List<SentinelReport> all = new ArrayList<>(new Sentinels(3).reports().all());
        SentinelReport first = all.getFirst();
        NodeAddress copy = new NodeAddress("10.0.0.9", 26379, 0);
        all.add(new SentinelReport(copy, first.id(), "another", true, 1, false, "", first.masters()));

        assertThat(SentinelCheck.check(new SentinelReports(all), Optional.empty()))
                .contains(new SentinelFinding.IdTwice(Sentinels.id(1), "10.0.0.1:26379, 10.0.0.9:26379"));
    }

    @Test
    void clonesGetNoAdviceToLowerTheQuorum() {
        SentinelReport first = new Sentinels(1).reports().all().getFirst();
        SentinelReport clone =
                new SentinelReport(Sentinels.sentinel(2), first.id(), "another", true, 1, false, "", first.masters());
        assertThat(HealthCheck.check(Optional.empty(), new SentinelReports(List.of(first, clone))))
                .containsExactly(new SentinelFinding.IdTwice(Sentinels.id(1), "10.0.0.1:26379, 10.0.0.2:26379"));
    }

    /** Its epoch is not older, so the others never correct it. Host 2 is a replica, and host 9 a stranger. */
    @Test
    void aSentinelThatWatchesAnotherServerUnderTheSameNameDoesNotVote() {
        for (int host : List.of(2, 9)) {
            List<SentinelReport> all =
                    new ArrayList<>(new Sentinels(3).reports().all());
            MasterReport right = all.get(2).masters().getFirst();
            InstanceReport wrong =
                    new InstanceReport(Sentinels.server(host), "run" + host, Set.of("master"), 200, 200, 0);
            all.set(
                    2,
                    all.get(2)
                            .with(List.of(new MasterReport(
                                    NAME, wrong, right.settings(), 0, "", 100, false, List.of(), List.of()))));
            SentinelReports reports = new SentinelReports(all);
            assertThat(FailoverOutlook.of(reports, NAME))
                    .extracting(FailoverOutlook::usable, FailoverOutlook::spare)
                    .containsExactly(2, 0);
            assertThat(SentinelCheck.check(reports, Optional.empty()))
                    .hasAtLeastOneElementOfType(
                            host == 2 ? SentinelFinding.Disagree.class : SentinelFinding.NameUsedTwice.class)
                    .doesNotHaveAnyElementsOfTypes(SentinelFinding.Idle.class);
        }
    }

    @Test
    void anOldMasterAtANewAddressIsWatchedByNoSentinel() {
        NodeId old = AddressId.of(Sentinels.server(9));
        ClusterNode node = ClusterNode.of(old, Sentinels.server(9), NodeFlag.MASTER, Optional.empty(), SlotSet.EMPTY);
        Optional<ClusterObservation> servers = Optional.of(ClusterObservation.of(
                List.of(new NodeView(old, new ClusterTopology(Shape.REPLICATION, List.of(node))))));
        SentinelReports reports = new Sentinels(3).reports();
        assertThat(HealthCheck.check(servers, reports.with(Map.of(old, PromotionCheck.FINE))))
                .containsExactly(new SentinelFinding.MasterUnwatched(old));
        PromotionCheck connected = new PromotionCheck("default", Set.of(), Set.of(), false);
        assertThat(SentinelCheck.check(reports.with(Map.of(old, connected)), servers))
                .as("Sentinels know it by another address")
                .isEmpty();
    }

    @Test
    void aMasterWithoutPersistenceWipesItsReplicas() {
        NodeId master = AddressId.of(Sentinels.server(1));
        ClusterObservation servers = new ClusterObservation(
                List.of(new NodeView(master, ClusterTopology.EMPTY)),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(master, Map.of("save", "", "appendonly", "no")));

        assertThat(SentinelCheck.check(new Sentinels(3).reports(), Optional.of(servers)))
                .containsExactly(new SentinelFinding.RestartsEmpty(NAME, master));
    }

    @Test
    void aServerWithTwoAddressesIsFound() {
        assertThat(check(new Sentinels(3).withAlias()))
                .containsExactly(new SentinelFinding.ListedTwice(
                        NAME,
                        Sentinels.server(2).hostAndPort(),
                        Sentinels.server(3).hostAndPort()));
    }

    @Test
    void aMasterThatHasJustHandedOverIsNoOutage() {
        ClusterTopology swapped = SentinelViews.of(
                        new Sentinels(1).switched(1).following(2).reports())
                .getFirst()
                .topology();
        NodeId old = AddressId.of(Sentinels.server(1));
        NodeId promoted = AddressId.of(Sentinels.server(2));
        Optional<ClusterObservation> seen = Optional.of(new ClusterObservation(
                List.of(new NodeView(old, swapped)),
                Map.of(),
                Map.of(old, ServerState.UNKNOWN, promoted, ServerState.UNKNOWN),
                Map.of(),
                Map.of()));
        Finding outage = new SentinelFinding.MasterIsReplica(NAME, old, promoted);
        Sentinels sentinels = new Sentinels(3);

        assertThat(SentinelCheck.check(sentinels.reports(), seen)).contains(outage);
        assertThat(SentinelCheck.check(sentinels.failingOver("wait_promotion").reports(), seen))
                .doesNotContain(outage);
        assertThat(SentinelCheck.check(sentinels.replicas("slave,s_down").reports(), seen))
                .as("they cannot see the promotion")
                .contains(outage);
    }

    @Test
    void aSentinelThatAnnouncesANameSharesTheHostOfThatName() {
        List<SentinelReport> all = new ArrayList<>(new Sentinels(4).reports().all());
        SentinelReport last = all.getLast();
        NodeAddress named = new NodeAddress("db1", 26380, 0);
        all.set(3, new SentinelReport(named, last.id(), last.runId(), true, 1, false, "", last.masters()));
        ClusterObservation seen = new ClusterObservation(
                List.of(new NodeView(Sample.M1, Sample.healthy())),
                Map.of(AddressId.of(named), Sentinels.sentinel(1).host()),
                Map.of(),
                Map.of(),
                Map.of());

        assertThat(SentinelCheck.check(new SentinelReports(all), Optional.of(seen)))
                .hasAtLeastOneElementOfType(SentinelFinding.Few.class);
    }

    @Test
    void sentinelsThatHaveNotMetLackAQuorumThatIsNotTooHigh() {
        List<MasterReport> alone = new Sentinels(1).reports().all().getFirst().masters();
        SentinelReports reports = new SentinelReports(new Sentinels(3)
                .reports().all().stream()
                        .map(one -> new SentinelReport(
                                one.address(), Optional.of(one.key()), one.key().value(), true, 1, false, "", alone))
                        .toList());

        assertThat(SentinelCheck.check(reports, Optional.empty()))
                .hasAtLeastOneElementOfType(SentinelFinding.QuorumLost.class)
                .doesNotHaveAnyElementsOfTypes(SentinelFinding.QuorumTooHigh.class);
    }

    @Test
    void aDeadMasterIsDownAtOnceAfterASwitchOrAReset() {
        SentinelReport one = new Sentinels(1).quorum(1).reports().all().getFirst();
        InstanceReport fresh =
                new InstanceReport(Sentinels.server(1), "", Set.of("master", "disconnected"), 200, 200, 200);
        MasterReport master = new MasterReport(
                NAME, fresh, one.masters().getFirst().settings(), 1, "", 0, false, List.of(), List.of());
        SentinelReports reports = new SentinelReports(List.of(one.with(List.of(master))));

        assertThat(SentinelCheck.check(reports, Optional.of(servers(Sentinels.server(2), NodeFlag.MASTER))))
                .hasAtLeastOneElementOfType(SentinelFinding.MasterDown.class);
        assertThat(SentinelCheck.check(reports, Optional.of(servers(Sentinels.server(1), NodeFlag.MASTER))))
                .doesNotHaveAnyElementsOfTypes(SentinelFinding.MasterDown.class);
    }
}
