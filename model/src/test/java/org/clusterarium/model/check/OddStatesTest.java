package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.FixObstacle;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.FixPlanner.FixPlan;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** States of clusters that people ask for help with. Masters 0, 1, 2; replicas 3, 4, 5 of them. */
class OddStatesTest {
    private static final ClusterTopology HEALTHY = Clusters.fresh(3, 0, 1);
    private static final ClusterTopology WITHOUT_REPLICAS = Clusters.fresh(3, 0, 0);

    @Test
    void everyKindOfFindingIsJudged() {
        assertThat(WireNames.kinds(Finding.class).values()).allMatch(kind -> kind.isAnnotationPresent(Judgement.class));
    }

    @Test
    void slotsOfAMasterWithoutAddressAreNotServed() {
        ClusterTopology lost = Clusters.change(WITHOUT_REPLICAS, id(2), OddStatesTest::lost);
        assertThat(lost.coveredSlots()).isEqualTo(SlotSet.ALL.minus(slotsOf(2)));
        assertThat(check(views(lost, Set.of(id(2)))))
                .contains(
                        new SlotFinding.SlotsOfLostOwner(id(2), slotsOf(2)),
                        new MembershipFinding.Ghost(id(2), List.of(id(0), id(1))))
                .doesNotHaveAnyElementsOfTypes(
                        MembershipFinding.NoMajority.class, SlotFinding.SlotsOfFailedOwner.class);
    }

    @Test
    void aMemberWhoseAddressOnlySomeHaveLostIsNoGhost() {
        ClusterTopology seenBy2 = Clusters.change(WITHOUT_REPLICAS, id(1), OddStatesTest::lost);
        ClusterTopology seenBy1 = Clusters.change(WITHOUT_REPLICAS, id(2), OddStatesTest::lost);
        List<NodeView> views = List.of(
                new NodeView(id(0), WITHOUT_REPLICAS), new NodeView(id(1), seenBy1), new NodeView(id(2), seenBy2));
        assertThat(check(views))
                .contains(
                        new MembershipFinding.AddressLost(id(1), List.of(id(2)), true),
                        new MembershipFinding.AddressLost(id(2), List.of(id(1)), true))
                .doesNotHaveAnyElementsOfTypes(MembershipFinding.Ghost.class, SlotFinding.SlotsOfLostOwner.class);
        assertThat(MergedView.of(views.subList(1, 2)).node(id(2)).orElseThrow().isUsable())
                .describedAs("nobody who was asked has its address")
                .isFalse();
        assertThat(MergedView.of(views.subList(0, 2)).node(id(2)).orElseThrow().isUsable())
                .describedAs("one has it")
                .isTrue();
    }

    @Test
    void oneDeadReplicaIsNoErrorOfTheSlots() {
        ClusterTopology dead = Clusters.failed(HEALTHY, id(5));
        assertThat(check(views(dead, Set.of(id(5)))))
                .containsExactly(
                        new MembershipFinding.NodeFailed(id(5), List.of(id(0), id(1), id(2), id(3), id(4))),
                        new PlacementFinding.MasterWithoutReplica(id(2)));
    }

    @Test
    void aReplicaThatMayNotTakeOverIsNoCover() {
        ClusterTopology forbidden =
                Clusters.change(HEALTHY, id(5), node -> Clusters.flagged(node, NodeFlag.NOFAILOVER));
        assertThat(check(views(forbidden, Set.of()))).containsExactly(new PlacementFinding.MasterWithoutReplica(id(2)));
    }

    @Test
    void withoutAMajorityNoReplicaIsElected() {
        ClusterTopology two = Clusters.change(
                Clusters.change(HEALTHY, id(0), node -> Clusters.flagged(node, NodeFlag.PFAIL)),
                id(1),
                node -> Clusters.flagged(node, NodeFlag.PFAIL));
        assertThat(check(views(two, Set.of(id(0), id(1)))))
                .contains(new MembershipFinding.NoMajority(List.of(id(0), id(1)), 3));
        assertThat(check(views(Clusters.failed(HEALTHY, id(0)), Set.of(id(0)))))
                .doesNotHaveAnyElementsOfTypes(MembershipFinding.NoMajority.class);
    }

    /** A replica was promoted on the one side of a split, while the old master goes on serving on the other. */
    @Test
    void twoOwnersAfterASplitAreAnError() {
        ClusterTopology majority = Clusters.change(
                Clusters.failed(Clusters.change(HEALTHY, id(5), node -> node.asMaster(slotsOf(2))), id(2)),
                id(2),
                node -> node.withSlots(SlotSet.EMPTY));
        List<NodeView> views = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            views.add(new NodeView(id(i), i == 2 ? HEALTHY : majority));
        }
        assertThat(check(views)).contains(new SlotFinding.SlotsClaimedTwice(List.of(id(2), id(5)), slotsOf(2)));
        views.remove(2);
        assertThat(check(views))
                .describedAs("the old master cannot be asked")
                .doesNotHaveAnyElementsOfTypes(SlotFinding.SlotsClaimedTwice.class);
    }

    @Test
    void aReplicaCoversItsMasterOnlyWhileItFollowsIt() {
        assertThat(check(HEALTHY, Map.of(id(3), ServerStates.state(0, 0, 0, 0, false))))
                .contains(
                        new PlacementFinding.MasterWithoutReplica(id(0)),
                        new ReplicationFinding.ReplicaLinkDown(id(3), id(0)));
        assertThat(check(HEALTHY, Map.of(id(3), replica("redis 7.0.15"))))
                .describedAs("its link is up, but it does not understand its master")
                .containsExactly(new ReplicationFinding.ReplicaRefusesWrites(id(3), id(0), 7));
        assertThat(errorsOfAReplica("valkey 8.1.1", "valkey 9.1.2")).isNotEmpty();
        assertThat(errorsOfAReplica("valkey 9.0.0", "valkey 9.1.2")).isNotEmpty();
        assertThat(errorsOfAReplica("redis 8.0.6", "redis 8.0.6")).isNotEmpty();
        assertThat(errorsOfAReplica("valkey 9.1.2", "valkey 9.1.2"))
                .describedAs("it counts what it read from its own file at its start")
                .isEmpty();
        assertThat(check(HEALTHY, Map.of(id(3), ServerState.of(NodeInfo.parse(""), true))))
                .containsExactly(
                        new SlotFinding.ClusterDown(List.of(id(3))), new ServiceFinding.FiguresHidden(List.of(id(3))));
    }

    @Test
    void serversThatRefuseWritesAreFound() {
        String fine = "role:master\r\nrdb_last_bgsave_status:ok\r\naof_last_write_status:ok\r\n";
        assertThat(ofFirstMaster(fine)).isEmpty();
        assertThat(ofFirstMaster(fine + "min_slaves_good_slaves:1\r\n")).isEmpty();
        assertThat(ofFirstMaster(fine + "min_slaves_good_slaves:0\r\n"))
                .containsExactly(new ServiceFinding.TooFewReplicas(id(0)));
        assertThat(ofFirstMaster("role:master\r\nrdb_last_bgsave_status:err\r\n"))
                .containsExactly(new ServiceFinding.DiskRefused(id(0), true));
        assertThat(ofFirstMaster("role:master\r\naof_last_write_status:err\r\n"))
                .containsExactly(new ServiceFinding.DiskRefused(id(0), true));
        assertThat(ofFirstMaster(fine + "paused_reason:client_pause\r\npaused_actions:write\r\n"))
                .containsExactly(new ServiceFinding.ClientsPaused(id(0)));
        assertThat(ofFirstMaster(fine + "paused_actions:none\r\n")).isEmpty();
        assertThat(ofFirstMaster(fine + "paused_reason:slot_migration_in_progress\r\npaused_actions:write\r\n"))
                .isEmpty();
    }

    @Test
    void aMasterIsFullIfItsPolicyFindsNothingToEvict() {
        Finding full = new ServiceFinding.MemoryFull(id(0), 1_100);
        String used = "role:master\r\nused_memory:1100\r\nmaxmemory:1000\r\n";
        assertThat(ofFirstMaster(used + "maxmemory_policy:noeviction\r\n")).containsExactly(full);
        assertThat(ofFirstMaster(used + "maxmemory_policy:volatile-lru\r\ndb0:keys=9,expires=0\r\n"))
                .describedAs("no key has a time to live")
                .containsExactly(full);
        assertThat(ofFirstMaster(used + "maxmemory_policy:volatile-lru\r\ndb0:keys=9,expires=1\r\n"))
                .isEmpty();
        assertThat(ofFirstMaster(used + "maxmemory_policy:allkeys-lru\r\n")).isEmpty();
        assertThat(ofFirstMaster(used + "maxmemory_policy:noeviction\r\nmem_not_counted_for_evict:200\r\n"))
                .describedAs("buffers for replicas do not count")
                .isEmpty();
    }

    @Test
    void aServerThatSaysWhyItRefusesThisProgramRefusesAllClients() {
        assertThat(ofFirstMaster("role:master\r\nloading:1\r\n"))
                .containsExactly(new ServiceFinding.RefusesCommands(id(0), "LOADING", true));
        List<Finding> silent = List.of(new MembershipFinding.NotAsked(id(0)), new MembershipFinding.NotAsked(id(3)));
        List<Finding> told = WriteCheck.withRefusals(
                silent,
                HEALTHY,
                List.of(
                        trouble(id(0), TroubleKind.LOADING, "LOADING Redis is loading"),
                        trouble(id(3), TroubleKind.PASSWORD_NEEDED, "NOAUTH")),
                AddressMap.EMPTY);
        assertThat(told)
                .containsExactly(
                        new MembershipFinding.NotAsked(id(3)),
                        new ServiceFinding.RefusesCommands(id(0), "LOADING Redis is loading", true));
        assertThat(new ServiceFinding.RefusesCommands(id(3), "", false).state()).isEqualTo(HealthState.AT_RISK);
    }

    @Test
    void aReplacedMasterThatLoadsItsDataIsNoOutage() {
        // as Valkey 9.1 does: the old master still claims its slots
        List<ClusterNode> nodes = HEALTHY.nodes().stream()
                .map(node -> node.id().equals(id(3)) ? Clusters.node(3, 1, Optional.empty(), slotsOf(0)) : node)
                .toList();

        assertThat(WriteCheck.withRefusals(
                        List.of(),
                        new ClusterTopology(HEALTHY.shape(), nodes),
                        List.of(trouble(id(0), TroubleKind.LOADING, "LOADING")),
                        AddressMap.EMPTY))
                .containsExactly(new ServiceFinding.RefusesCommands(id(0), "LOADING", false));
    }

    @Test
    void behindAnAddressMapAServerIsKnownByWhereItIsReached() {
        NodeAddress reached = NodeAddress.of("127.0.0.1", 7_001);
        NodeAddress announced = HEALTHY.node(id(0)).orElseThrow().address();
        assertThat(WriteCheck.withRefusals(
                        List.of(new MembershipFinding.NotAsked(id(0))),
                        HEALTHY,
                        List.of(new Trouble(reached, TroubleKind.BUSY, "BUSY Redis is busy", 0)),
                        new AddressMap(List.of(new AddressMap.Entry(Optional.empty(), announced, reached)))))
                .containsExactly(new ServiceFinding.RefusesCommands(id(0), "BUSY Redis is busy", true));
    }

    private static Trouble trouble(NodeId node, TroubleKind kind, String detail) {
        return new Trouble(HEALTHY.node(node).orElseThrow().address(), kind, detail, 0);
    }

    @Test
    void twoMastersAreTooFew() {
        assertThat(check(Clusters.fresh(2, 0, 1), Map.of())).containsExactly(new PlacementFinding.FewMasters(2));
        assertThat(check(Clusters.fresh(1, 0, 2), Map.of())).contains(new PlacementFinding.FewMasters(1));
    }

    @Test
    void noClientIsSentToANewcomerWithoutAName() {
        ClusterTopology grown = Clusters.fresh(3, 1, 0);
        NodeId newcomer = grown.masters().stream()
                .filter(master -> master.slots().isEmpty())
                .findFirst()
                .orElseThrow()
                .id();
        ClusterTopology nameless =
                Clusters.change(grown, newcomer, node -> node.at(new NodeAddress("", 7_003, 17_003)));
        List<NodeView> views = new ArrayList<>(views(grown, Set.of()));
        views.set(0, new NodeView(id(0), nameless));
        ClusterObservation observation = new ClusterObservation(
                views,
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(id(0), Map.of("cluster-preferred-endpoint-type", "hostname")));

        assertThat(check(views)).noneMatch(finding -> finding.state() == Health.HealthState.OUTAGE);
        assertThat(MembershipCheck.addresses(observation, grown))
                .containsExactly(new MembershipFinding.HostnamesMissing(
                        grown.owners().stream().map(ClusterNode::id).toList()));
    }

    @Test
    void clientsThatAreSentToHostNamesNeedThem() {
        assertThat(ofFirstMaster("role:master\r\n", Map.of("cluster-preferred-endpoint-type", "hostname")))
                .containsExactly(new MembershipFinding.HostnamesMissing(
                        HEALTHY.nodes().stream().map(ClusterNode::id).toList()));
        assertThat(ofFirstMaster("role:master\r\n", Map.of("cluster-preferred-endpoint-type", "ip")))
                .isEmpty();
    }

    @Test
    void aServerThatHasFewConnectionsLeftIsFound() {
        String taken = "role:master\r\nmaxclients:100\r\nconnected_clients:70\r\n";
        assertThat(ofFirstMaster(taken + "cluster_connections:10\r\n")).isEmpty();
        assertThat(ofFirstMaster(taken + "cluster_connections:20\r\n"))
                .containsExactly(new ServiceFinding.ClientsAlmostFull(id(0)));
        assertThat(ofFirstMaster(taken + "cluster_connections:30\r\n"))
                .containsExactly(new ServiceFinding.ClientsRefused(id(0), true));
    }

    @Test
    void settingsDecideWhetherWritesAreRefused() {
        String snapshotFailed = "role:master\r\nrdb_last_bgsave_status:err\r\n";
        assertThat(ofFirstMaster(snapshotFailed, Map.of("stop-writes-on-bgsave-error", "no")))
                .containsExactly(new ServiceFinding.DiskRefused(id(0), false));
        String oneReplica = "role:master\r\nmin_slaves_good_slaves:1\r\n";
        assertThat(ofFirstMaster(oneReplica, Map.of("min-replicas-to-write", "1")))
                .describedAs("its only replica must not fail")
                .containsExactly(new ServiceFinding.NoSpareReplica(id(0), 1));
        assertThat(ofFirstMaster("role:master\r\nmin_slaves_good_slaves:2\r\n", Map.of("min-replicas-to-write", "1")))
                .isEmpty();
        assertThat(ofFirstMaster(oneReplica, Map.of("min-replicas-to-write", "2")))
                .containsExactly(new ServiceFinding.TooFewReplicas(id(0)));
        assertThat(ofFirstMaster(
                        "role:master\r\nused_memory:950\r\nmaxmemory:1000\r\n",
                        Map.of("maxmemory-policy", "noeviction")))
                .containsExactly(new ServiceFinding.MemoryAlmostFull(id(0), 950, 1_000));
    }

    private static List<Finding> ofFirstMaster(String info, Map<String, String> settings) {
        Map<NodeId, ServerState> facts = Map.of(id(0), ServerState.of(NodeInfo.parse(info), false));
        return HealthCheck.check(new ClusterObservation(
                HEALTHY.nodes().stream()
                        .map(node -> new NodeView(node.id(), HEALTHY))
                        .toList(),
                Map.of(),
                facts,
                Map.of(),
                Map.of(id(0), settings)));
    }

    private static List<Finding> ofFirstMaster(String info) {
        return check(HEALTHY, Map.of(id(0), ServerState.of(NodeInfo.parse(info), false)));
    }

    private static List<Finding> errorsOfAReplica(String version, String ofMaster) {
        return check(
                HEALTHY,
                Map.of(
                        id(3), replica(version),
                        id(0), ServerState.of(NodeInfo.parse(versionLine(ofMaster)), false)));
    }

    private static String versionLine(String version) {
        return version.replace(" ", "_version:") + "\r\n";
    }

    /** One that refused seven writes of its master. */
    private static ServerState replica(String version) {
        return ServerState.of(
                NodeInfo.parse(
                        versionLine(version) + "role:slave\r\nmaster_link_status:up\r\nunexpected_error_replies:7\r\n"),
                false);
    }

    @Test
    void membersWithoutANameMakeUselessRedirects() {
        ClusterTopology mixed = Clusters.change(HEALTHY, id(1), node -> node.at(new NodeAddress("", 7_001, 17_001)));
        List<NodeView> views = new ArrayList<>(views(HEALTHY, Set.of()));
        views.set(0, new NodeView(id(0), mixed));
        views.set(2, new NodeView(id(2), mixed));
        assertThat(check(views)).containsExactly(new MembershipFinding.NoRedirects(id(1), List.of(id(0), id(2))));
        assertThat(MergedView.of(views).node(id(1)).orElseThrow().address())
                .isEqualTo(NodeAddress.of("10.0.0.1", 7_001));
    }

    @Test
    void chainsOfReplicasAreWrongInsideAClusterOnly() {
        ClusterTopology chained = Clusters.change(HEALTHY, id(3), node -> node.asReplicaOf(id(5)));
        assertThat(check(views(chained, Set.of()))).contains(new PlacementFinding.ReplicaOfNoMaster(id(3), id(5)));
        ClusterTopology outside = new ClusterTopology(
                Shape.REPLICATION,
                List.of(server(0, Optional.empty()), server(1, Optional.of(id(0))), server(2, Optional.of(id(1)))));
        assertThat(check(views(outside, Set.of()))).isEmpty();
        ClusterTopology orphan = new ClusterTopology(
                Shape.REPLICATION, List.of(server(0, Optional.empty()), server(1, Optional.of(id(9)))));
        assertThat(check(views(orphan, Set.of()))).contains(new PlacementFinding.ReplicaOfNoMaster(id(1), id(9)));
    }

    @Test
    void aReplicaThatCopiedAnEmptyServerIsPromotedOnlyOnRequest() {
        ClusterTopology replaced = Clusters.change(HEALTHY, id(0), OddStatesTest::lost);
        ClusterObservation emptied = withKeys(replaced, 0);
        assertThat(HealthCheck.check(emptied)).contains(new ReplicationFinding.ReplicaEmptied(id(3), id(0)));
        assertThat(fix(emptied).plan().steps()).isEmpty();
        assertThat(fix(emptied).left()).extracting(Reason::what).contains(FixObstacle.HEIR_EMPTIED);
        assertThat(fix(emptied, FixOption.TAKE_OVER).plan().steps())
                .hasAtLeastOneElementOfType(PlanStep.Failover.class);
        assertThat(fix(withKeys(replaced, 100)).plan().steps()).hasAtLeastOneElementOfType(PlanStep.Failover.class);
    }

    @Test
    void aReplicaWithAnOldEpochOfItsMasterGetsNoVotes() {
        ClusterTopology dead = Clusters.failed(HEALTHY, id(0));
        long epoch = dead.node(id(0)).orElseThrow().configEpoch();
        List<NodeView> views = new ArrayList<>(views(dead, Set.of(id(0))));
        assertThat(check(views)).doesNotHaveAnyElementsOfTypes(SlotFinding.ReplicaEpochOld.class);
        views.set(0, new NodeView(id(1), Clusters.change(dead, id(0), node -> with(node, 99, false))));
        assertThat(check(views)).contains(new SlotFinding.ReplicaEpochOld(id(3), id(0), epoch, 99));
    }

    @Test
    void aBusPortThatNoNodeReachesIsNamedByCheckAndFix() {
        ClusterTopology seen = Clusters.change(
                HEALTHY,
                id(4),
                node -> with(node, node.configEpoch(), false)
                        .at(new NodeAddress(
                                node.address().host(), node.address().port(), 1234)));
        List<NodeView> views = new ArrayList<>(views(seen, Set.of(id(4))));
        views.add(new NodeView(id(4), HEALTHY));
        assertThat(check(views)).containsExactly(new MembershipFinding.BusPortClosed(id(4), 1234));
        assertThat(fix(ClusterObservation.of(views)).left())
                .containsExactly(Reason.of(FixObstacle.BUS_PORT_CLOSED, id(4), "1234"));

        views = new ArrayList<>(views(HEALTHY, Set.of(id(0))));
        views.add(new NodeView(id(0), seen));
        assertThat(check(views)).as("one link").containsExactly(new MembershipFinding.LinkDown(id(0), List.of(id(4))));
    }

    private static ClusterNode with(ClusterNode node, long epoch, boolean isLinked) {
        return new ClusterNode(
                node.id(),
                node.address(),
                "",
                node.flags(),
                node.masterId(),
                0,
                0,
                epoch,
                isLinked,
                node.slots(),
                List.of());
    }

    private static ClusterObservation withKeys(ClusterTopology topology, long keysOfReplica) {
        return new ClusterObservation(
                views(topology, Set.of(id(0))),
                Map.of(),
                Map.of(id(3), ServerStates.state(keysOfReplica, 0, 0, 0, true)),
                Map.of(),
                Map.of());
    }

    private static FixPlan fix(ClusterObservation observation, FixOption... options) {
        return FixPlanner.plan(new FixRequest(observation, SlotHoldings.NONE, Set.of(options)));
    }

    private static ClusterNode server(int number, Optional<NodeId> master) {
        return Clusters.node(number, number, master, SlotSet.EMPTY).at(new NodeAddress("10.0.0." + number, 6_379, 0));
    }

    private static ClusterNode lost(ClusterNode node) {
        return Clusters.flagged(node, NodeFlag.NOADDR).at(new NodeAddress("", 0, 0));
    }

    private static SlotSet slotsOf(int number) {
        return HEALTHY.node(id(number)).orElseThrow().slots();
    }

    private static List<Finding> check(List<NodeView> views) {
        return HealthCheck.check(ClusterObservation.of(views));
    }

    private static List<Finding> check(ClusterTopology topology, Map<NodeId, ServerState> facts) {
        return HealthCheck.check(
                new ClusterObservation(views(topology, Set.of()), Map.of(), new TreeMap<>(facts), Map.of(), Map.of()));
    }

    private static List<NodeView> views(ClusterTopology topology, Set<NodeId> silent) {
        return topology.nodes().stream()
                .map(ClusterNode::id)
                .filter(node -> !silent.contains(node))
                .sorted()
                .map(node -> new NodeView(node, topology))
                .toList();
    }

    @Test
    void redis4NamesTheWantedReplicasByTheirOldName() {
        assertThat(WriteCheck.wantedReplicas(Map.of("min-slaves-to-write", "2")))
                .isEqualTo(2);
        assertThat(WriteCheck.wantedReplicas(Map.of("min-slaves-to-write", "2", "min-slaves-max-lag", "0")))
                .isZero();
    }
}
