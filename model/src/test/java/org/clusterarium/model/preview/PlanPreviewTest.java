package org.clusterarium.model.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.Seeds;
import org.clusterarium.model.check.ClusterSettings;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicaLogin;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.ServerStates;
import org.clusterarium.model.check.UserLogins;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.RebalancePlanner;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.preview.MoveRates.Estimate;
import org.clusterarium.model.preview.PlanPreview.MovePreview;
import org.clusterarium.model.preview.PlanPreview.NodeChange;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotLoad;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlanPreviewTest {
    @Test
    void everyKindOfRiskHasALevel() {
        assertThat(WireNames.kinds(Risk.class).values())
                .allMatch(kind -> kind.isAnnotationPresent(Risk.Rated.class)
                        || Stream.of(kind.getDeclaredMethods())
                                .anyMatch(own -> own.getName().equals("level")));
    }

    @Test
    void lossesAndGainsOfTheMastersAddUp() {
        Seeds.each(60, random -> {
            int masters = random.nextInt(2, 11);
            ClusterTopology topology = Clusters.random(random, masters, false);
            SlotLoad load = Clusters.load(random);
            Map<NodeId, ServerState> facts = topology.masters().stream()
                    .collect(Collectors.toMap(
                            ClusterNode::id, master -> ServerStates.state(load.sum(master.slots()), 0, 0, 0, true)));
            ClusterPicture picture = picture(topology, load, facts);
            Plan plan = RebalancePlanner.plan(picture, RebalanceRequest.bySlots());
            PlanPreview preview = PlanPreview.of(plan, picture, MoveRates.DEFAULT);
            assertThat(sum(preview, true)).isEqualTo(sum(preview, false));
            long moved = preview.moves().stream()
                    .mapToLong(move -> move.keys().orElseThrow())
                    .sum();
            assertThat(preview.movedKeys()).hasValue(moved);
            long longest = preview.moves().stream()
                    .mapToLong(MovePreview::millis)
                    .max()
                    .orElse(0);
            long all = preview.moves().stream().mapToLong(MovePreview::millis).sum();
            assertThat(preview.millis()).isBetween(longest, all);
            assertThat(preview.nodes()).hasSize(masters);
        });
    }

    private static long sum(PlanPreview preview, boolean before) {
        return preview.nodes().stream()
                .mapToLong(node -> (before ? node.before() : node.after())
                        .map(shape -> shape.keys().orElseThrow())
                        .orElse(0L))
                .sum();
    }

    @Test
    void unknownFiguresAreNotInvented() {
        ClusterPicture picture = ClusterPicture.of(Clusters.fresh(3, 1, 1));
        PlanPreview preview =
                PlanPreview.of(RebalancePlanner.plan(picture, RebalanceRequest.bySlots()), picture, MoveRates.DEFAULT);
        assertThat(preview.movedKeys()).isEqualTo(OptionalLong.empty());
        assertThat(preview.movedBytes()).isEqualTo(OptionalLong.empty());
        assertThat(preview.nodes().stream().filter(NodeChange::isChanged)).hasSize(4);
        assertThat(preview.risks())
                .containsExactly(new Risk.Placement(new PlacementFinding.MasterWithoutReplica(id(3))));
    }

    @Test
    void slotsThatLoseTheirReplicaByAMoveAreAtRisk() {
        ClusterTopology whole = Clusters.fresh(3, 0, 1);
        ClusterPicture picture = ClusterPicture.of(whole.with(whole.nodes().stream()
                .filter(node -> node.isMaster() || whole.follows(node.id(), id(0)))
                .toList()));
        Plan fromProtected = ReshardPlanner.plan(picture, new ReshardRequest.Number(id(1), 10, List.of(id(0))));
        Plan fromUnprotected = ReshardPlanner.plan(picture, new ReshardRequest.Number(id(1), 10, List.of(id(2))));

        assertThat(PlanPreview.of(fromProtected, picture, MoveRates.DEFAULT).risks())
                .containsExactly(new Risk.Placement(new PlacementFinding.MasterWithoutReplica(id(1))));
        assertThat(PlanPreview.of(fromUnprotected, picture, MoveRates.DEFAULT).risks())
                .isEmpty();
    }

    @Test
    void withoutFiguresOfSlotsTheTimeFollowsWhatTheSourceHas() {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        ClusterPicture picture = new ClusterPicture(
                topology, Map.of(), Map.of(id(0), ServerStates.state(6_000_000, 0, 0, 0, true)), SlotFigures.UNKNOWN);
        int half = topology.node(id(0)).orElseThrow().slots().size() / 2;
        Plan plan = ReshardPlanner.plan(picture, new ReshardRequest.Number(id(1), half, List.of(id(0))));
        PlanPreview preview =
                PlanPreview.of(plan, picture, new MoveRates(60_000, 1e9, 0, Double.POSITIVE_INFINITY, true));
        assertThat(preview.millis()).isCloseTo(50_000, within(50L));
        assertThat(PlanPreview.of(plan, picture, MoveRates.DEFAULT.limitedTo(1_000))
                        .millis())
                .as("at the pace that a person has chosen")
                .isCloseTo(3_000_000, within(1_000L));
        assertThat(PlanPreview.of(plan, picture, MoveRates.DEFAULT.limitedTo(1_000), plan.movedSlots())
                        .millis())
                .as("servers that move slots by themselves keep no pace")
                .isCloseTo(40_000, within(1_000L));
        assertThat(preview.movedKeys()).as("a guess is not told as a count").isEmpty();
    }

    @Test
    void aBigKeyCountsThoughItWasNotAmongThoseThatWereWeighed() {
        long[] bytes = new long[16_384];
        java.util.Arrays.fill(bytes, 100);
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        ClusterPicture picture = picture(topology, SlotLoad.of(bytes), Map.of());
        Plan plan = ReshardPlanner.plan(picture, new ReshardRequest.Number(id(1), 10, List.of(id(0))));
        PlanPreview weighed = PlanPreview.of(plan, picture, MoveRates.DEFAULT);
        PlanPreview looked = weighed.with(
                MoveContents.ofRisks(List.of(new Risk.BigKey(id(0), 5, "big:hash", 23_000_000, 400, false))));
        assertThat(weighed.movedBytes()).hasValue(1_000);
        assertThat(looked.movedBytes()).hasValue(23_001_000);
        assertThat(looked.millis()).isEqualTo(weighed.millis() + 400);
    }

    @Test
    void aTargetWithoutRoomAndSlotsWithBigKeysAreNamed() {
        long[] bytes = new long[16_384];
        java.util.Arrays.fill(bytes, 10_000);
        bytes[5] = 500_000_000;
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        Map<NodeId, ServerState> facts = Map.of(id(1), ServerStates.state(1, 900_000_000, 1_000_000_000, 0, true));
        ClusterPicture picture = picture(topology, SlotLoad.of(bytes), facts);
        SlotSet slots = SlotSet.of(new SlotRange(0, 9));
        Plan plan = ReshardPlanner.plan(picture, new ReshardRequest.Chosen(id(1), slots));
        List<Risk> risks = PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks();
        assertThat(risks)
                .containsExactly(
                        new Risk.Memory(id(1), 1_400_090_000, 1_000_000_000, false),
                        new Risk.HeavySlot(plan.moves().get(0), 5, 500_000_000));
        assertThat(risks.get(0).level()).isEqualTo(Risk.Level.HIGH);
        assertThat(Harm.of(risks.get(0), plan, topology)).contains(Harm.EVICT);
    }

    @Test
    void aTargetWithoutRoomIsNamedAlsoWhereTheMemoryOfSlotsWasNotMeasured() {
        ClusterTopology topology = Clusters.fresh(2, 0, 1);
        Map<NodeId, ServerState> facts = Map.of(
                id(0), ServerStates.state(100, 800_000_000, 0, 0, true),
                id(1), ServerStates.state(1, 600_000_000, 1_000_000_000, 0, true));
        Plan half = ReshardPlanner.plan(
                ClusterPicture.of(topology),
                new ReshardRequest.Chosen(id(1), SlotSet.of(new SlotRange(0, HashSlot.COUNT / 4 - 1))));
        assertThat(memoryRisks(half, new ClusterPicture(topology, Map.of(), facts, SlotFigures.UNKNOWN)))
                .containsExactly(new Risk.Memory(id(1), 1_000_000_000, 1_000_000_000, true));

        long[] keys = new long[HashSlot.COUNT];
        keys[HashSlot.COUNT / 4] = 99;
        keys[0] = 1;
        SlotFigures counted = new SlotFigures(Optional.of(SlotLoad.of(keys)), Optional.empty(), Optional.empty());
        assertThat(memoryRisks(half, new ClusterPicture(topology, Map.of(), facts, counted)))
                .as("nearly all keys stay")
                .isEmpty();
    }

    private static List<Risk> memoryRisks(Plan plan, ClusterPicture picture) {
        return PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks().stream()
                .filter(Risk.Memory.class::isInstance)
                .toList();
    }

    @Test
    void failoversReportWhatIsLost() {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        Map<NodeId, ServerState> facts =
                Map.of(id(0), ServerStates.state(0, 0, 0, 900, true), id(3), ServerStates.state(0, 0, 0, 700, true));
        assertThat(failoverRisks(topology, facts)).contains(new Risk.Lag(id(3), id(0), 200, true));
        ClusterTopology dead = Clusters.failed(Clusters.failed(topology, id(0)), id(1));
        assertThat(failoverRisks(dead, facts))
                .contains(new Risk.NoVotes(id(3)), new Risk.Lag(id(3), id(0), 200, false))
                .anyMatch(risk -> risk instanceof Risk.Irreversible);
    }

    @ParameterizedTest
    @ValueSource(longs = {900, 1_000, 1_100})
    void aSuccessorThatLacksKeysIsNamedEvenIfItAnsweredLaterThanItsMaster(long offset) {
        Map<NodeId, ServerState> facts = Map.of(
                id(0),
                holding(1_001, "role:master\r\nmaster_repl_offset:1000"),
                id(3),
                holding(1, "role:slave\r\nmaster_link_status:up\r\nslave_repl_offset:" + offset));
        assertThat(failoverRisks(Clusters.fresh(3, 0, 1), facts))
                .contains(new Risk.KeysMissing(id(3), id(0), 1, 1_001));
    }

    @Test
    void aSuccessorThatIsTooSmallForItsMastersDataIsNamed() {
        Map<NodeId, ServerState> facts = Map.of(
                id(0),
                ServerStates.state(9, 50 << 20, 0, 0, true),
                id(3),
                ServerStates.state(9, 50 << 20, 10 << 20, 0, true));
        assertThat(failoverRisks(Clusters.fresh(3, 0, 1), facts))
                .contains(new Risk.Memory(id(3), 50 << 20, 10 << 20, false));
    }

    @Test
    void aFailoverToANewerVersionNamesTheReplicasThatCannotFollow() {
        ClusterTopology topology = Clusters.fresh(3, 0, 2);
        NodeId sibling = topology.replicasOf(id(0)).get(1).id();
        Map<NodeId, ServerState> facts = Map.of(
                id(0), running("redis 7.0.15"), id(3), running("valkey 9.1.2"), sibling, running("valkey 9.1.2"));
        assertThat(failoverRisks(topology, facts))
                .filteredOn(Risk.CannotFollow.class::isInstance)
                .containsExactly(new Risk.CannotFollow(id(0), "Redis 7.0.15", id(3), "Valkey 9.1.2"));
        assertThat(failoverRisks(topology, Map.of(id(0), running("valkey 9.1.2"), id(3), running("redis 7.0.15"))))
                .noneMatch(Risk.CannotFollow.class::isInstance);

        ClusterPicture mixed = picture(
                Clusters.fresh(3, 0, 1),
                SlotLoad.UNIFORM,
                Map.of(id(0), running("valkey 8.1.1"), id(1), running("valkey 9.1.2"), id(3), running("valkey 8.1.1")));
        Plan away = ReplicatePlanner.plan(mixed, id(3), Optional.of(id(1)));
        assertThat(PlanPreview.of(away, mixed, MoveRates.DEFAULT).risks())
                .contains(new Risk.CannotFollow(id(3), "Valkey 8.1.1", id(1), "Valkey 9.1.2"));
    }

    @ParameterizedTest
    @CsvSource({
        "redis 8.8.0,8.6,1",
        "redis 8.8.0,6.2,1",
        "redis 7.4.7,valkey 8.1,1",
        "redis 7.0.15,8.0,0",
        "redis 7.0.15,7.0.14,0",
        "redis 7.2.11,valkey 9.1,0",
        "redis 8.6.3,8,0",
        "redis 8.8.0,9.1,1",
        "redis 8.8.0,9.4,0"
    })
    void aVersionThatCannotReadTheDataIsARisk(String now, String wanted, int risks) {
        ClusterPicture picture =
                picture(Clusters.fresh(3, 0, 1), SlotLoad.UNIFORM, Map.of(id(0), running(now), id(3), running(now)));
        Plan plan = MaintenancePlanner.nodeByNode(ClusterPicture.of(picture.topology()), List.of(), false, wanted);

        assertThat(PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks())
                .filteredOn(Risk.Downgrade.class::isInstance)
                .hasSize(risks);
    }

    @ParameterizedTest
    @CsvSource({
        "redis 8.8.0,8.12,no,1",
        "redis 8.10.5,redis 8.12.2,no,1",
        "redis 6.2.6,8.14,'',1",
        "redis 8.8.0,8.12,yes,0",
        "redis 8.8.0,8.10,no,0",
        "redis 8.12.0,8.12.2,no,0",
        "valkey 9.1.2,9.2,no,0"
    })
    void aVersionThatNeedsAProtectedBusIsARisk(String now, String wanted, String tls, int risks) {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        ServerState server = withSettings(now, Map.of("tls-cluster", tls));
        Map<NodeId, ServerState> facts =
                topology.nodes().stream().collect(Collectors.toMap(ClusterNode::id, _ -> server));
        Plan plan = MaintenancePlanner.nodeByNode(ClusterPicture.of(topology), List.of(), false, wanted);

        assertThat(PlanPreview.of(plan, picture(topology, SlotLoad.UNIFORM, facts), MoveRates.DEFAULT)
                        .risks())
                .filteredOn(risk ->
                        risk instanceof Risk.BusUnprotected bus && bus.nodes().size() == 6)
                .hasSize(risks);
    }

    @Test
    void aClusterIsNotUpgradedToAProductWithAnotherBus() {
        ClusterPicture picture =
                picture(Clusters.fresh(3, 0, 1), SlotLoad.UNIFORM, Map.of(id(0), running("valkey 8.1.1")));

        assertThatThrownBy(() -> MaintenancePlanner.nodeByNode(picture, List.of(), false, "8.6"))
                .hasMessageContaining("Valkey 8.1.1 and Redis 8.6");
    }

    @Test
    void aHostWithOneServerDoesNotMakeWorkOnHostsAnUpgradeWithALateWayBack() {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        Map<NodeId, String> hosts = Map.of(id(0), "a", id(4), "a", id(1), "b", id(3), "b", id(2), "c", id(5), "d");
        Map<NodeId, ServerState> facts =
                hosts.keySet().stream().collect(Collectors.toMap(node -> node, node -> running("redis 7.0.15")));
        ClusterPicture bare = new ClusterPicture(topology, hosts, Map.of(), SlotFigures.UNKNOWN);
        ClusterPicture picture = new ClusterPicture(topology, hosts, facts, SlotFigures.UNKNOWN);

        assertThat(PlanPreview.of(MaintenancePlanner.plan(bare, List.of(), true), picture, MoveRates.DEFAULT)
                        .risks())
                .noneMatch(Risk.RollbackEnds.class::isInstance);
        assertThat(PlanPreview.of(MaintenancePlanner.nodeByNode(bare, List.of(), true), picture, MoveRates.DEFAULT)
                        .risks())
                .anyMatch(Risk.RollbackEnds.class::isInstance);
    }

    @Test
    void noWayBackIsPromisedOnceAMasterHasTheNewVersion() {
        assertThat(risksOfUpgradeAfter(id(3))).anyMatch(Risk.RollbackEnds.class::isInstance);
        assertThat(risksOfUpgradeAfter(id(0), id(3))).noneMatch(Risk.RollbackEnds.class::isInstance);
    }

    private static List<Risk> risksOfUpgradeAfter(NodeId... upgraded) {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        Map<NodeId, ServerState> facts = topology.nodes().stream()
                .map(ClusterNode::id)
                .collect(Collectors.toMap(
                        node -> node,
                        node -> running(List.of(upgraded).contains(node) ? "redis 7.4.7" : "redis 6.2.6")));
        Plan plan =
                MaintenancePlanner.nodeByNode(picture(topology, SlotLoad.UNIFORM, Map.of()), List.of(), false, "7.4");
        return PlanPreview.of(plan, picture(topology, SlotLoad.UNIFORM, facts), MoveRates.DEFAULT)
                .risks();
    }

    @Test
    void aSuccessorThatAMigrationHasLeftReadOnlyIsARisk() {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        ServerState writable = withSettings(Map.of(ConfigurationCheck.USERS, "default"));
        ServerState readOnly =
                withSettings(Map.of(ConfigurationCheck.USERS, "default", WriteCheck.READ_ONLY_AND_WRITTEN, "false"));
        Risk refuses = new Risk.SuccessorRefuses(id(3), true);

        assertThat(failoverRisks(topology, Map.of(id(0), writable, id(3), readOnly)))
                .contains(refuses);
        assertThat(failoverRisks(topology, Map.of(id(0), readOnly, id(3), readOnly)))
                .doesNotContain(refuses);
        Plan failover =
                FailoverPlanner.plan(ClusterPicture.of(topology), new FailoverRequest(id(0), Optional.empty(), false));
        assertThat(Harm.of(refuses, failover, topology)).contains(Harm.STOP_WRITES);
    }

    private static ServerState withSettings(Map<String, String> settings) {
        return withSettings("redis 7.0.15", settings);
    }

    private static ServerState withSettings(String version, Map<String, String> settings) {
        return running(version)
                .with(new ServerState.Probes(
                        0,
                        false,
                        Set.of(),
                        0,
                        0,
                        Optional.empty(),
                        ServerState.ConfigAccess.NOT_FORBIDDEN,
                        UserLogins.of(settings),
                        ReplicaLogin.of(settings),
                        Optional.empty(),
                        ClusterSettings.of(settings),
                        Optional.empty()));
    }

    private static ServerState holding(long keys, String replication) {
        String info = "redis_version:4.0.7\r\n" + replication + "\r\ndb0:keys=" + keys + ",expires=0\r\n";
        return ServerState.of(NodeInfo.of(InfoReply.parse(info)), false);
    }

    private static ServerState running(String version) {
        InfoReply info = InfoReply.parse("role:master\r\n" + version.replace(" ", "_version:") + "\r\n");
        return ServerState.of(NodeInfo.of(info), false);
    }

    @Test
    void aMasterThatComesBackLaterIsNotReportedAsLagging() {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        Map<NodeId, ServerState> facts =
                Map.of(id(0), ServerStates.state(0, 0, 0, 700, true), id(3), ServerStates.state(0, 0, 0, 763, true));
        ClusterPicture picture = new ClusterPicture(topology, Map.of(), facts, SlotFigures.UNKNOWN);
        Plan there = FailoverPlanner.plan(picture, new FailoverRequest(id(0), Optional.empty(), false));
        List<PlanStep> steps = new ArrayList<>(there.steps());
        steps.add(new PlanStep.Failover(id(0), id(3), FailoverMode.ORDERLY));
        Plan andBack = new Plan(PlanKind.MAINTENANCE, there.madeFor(), there.nodes(), steps);
        assertThat(PlanPreview.of(andBack, picture, MoveRates.DEFAULT).risks()).noneMatch(Risk.Lag.class::isInstance);
    }

    @Test
    void failuresThatTheClusterWouldNotSurviveWhileAHostIsAwayAreNamed() {
        ClusterPicture picture = ClusterPicture.of(Clusters.fresh(3, 0, 1));
        Plan oneHost = MaintenancePlanner.plan(picture, List.of("10.0.0.2"), true);
        assertThat(PlanPreview.of(oneHost, picture, MoveRates.DEFAULT).risks())
                .containsExactly(new Risk.DuringMaintenance(
                        "10.0.0.2",
                        List.of(id(2), id(4)),
                        List.of(
                                new PlacementFinding.MajorityOnOneHost("10.0.0.0", 2, 3),
                                new PlacementFinding.MasterWithoutReplica(id(5)),
                                new PlacementFinding.MasterWithoutReplica(id(1)))));

        ClusterPicture spare = ClusterPicture.of(Clusters.fresh(5, 0, 2));
        Plan nodes = MaintenancePlanner.nodeByNode(spare, List.of("10.0.0.2"), true);
        assertThat(PlanPreview.of(nodes, spare, MoveRates.DEFAULT).risks())
                .as("another replica is left to each, and three masters on other hosts")
                .isEmpty();
    }

    @Test
    void aFailoverIsNotBlamedForWhatWasSoBefore() {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        Map<NodeId, String> oneHost =
                topology.nodes().stream().collect(Collectors.toMap(ClusterNode::id, node -> "same"));
        ClusterPicture picture = new ClusterPicture(topology, oneHost, Map.of(), SlotFigures.UNKNOWN);
        Plan plan = FailoverPlanner.plan(picture, new FailoverRequest(id(0), Optional.empty(), false));
        assertThat(PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks())
                .noneMatch(Risk.Placement.class::isInstance);
    }

    private static List<Risk> failoverRisks(ClusterTopology topology, Map<NodeId, ServerState> facts) {
        ClusterPicture picture = picture(topology, SlotLoad.UNIFORM, facts);
        Plan plan = FailoverPlanner.plan(picture, new FailoverRequest(id(0), Optional.empty(), true));
        return PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks();
    }

    @Test
    void aDrainedShardKeepsItsRolesOnlyIfAllItsServersHaveTheSetting() {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        SlotSet all = topology.node(id(0)).orElseThrow().slots();
        Plan reshard = ReshardPlanner.plan(ClusterPicture.of(topology), new ReshardRequest.Chosen(id(1), all));
        assertThat(PlanPreview.of(reshard, ClusterPicture.of(topology), MoveRates.DEFAULT)
                        .risks())
                .contains(new Risk.EmptiedUnpinned(id(0)));
        Map.of("redis 6.2.0", new Risk.Emptied(id(0)), "redis 6.0.20", new Risk.EmptiedUnpinned(id(0)))
                .forEach((replica, risk) -> {
                    ClusterPicture picture = picture(
                            topology,
                            SlotLoad.UNIFORM,
                            Map.of(id(0), running("redis 7.0.15"), id(3), running(replica)));
                    assertThat(PlanPreview.of(reshard, picture, MoveRates.DEFAULT)
                                    .risks())
                            .contains(risk);
                });
    }

    @Test
    void aNewOwnerWithoutAReplicaMayGetASpareOne() {
        for (int replicas = 1; replicas <= 2; replicas++) {
            ClusterTopology topology = Clusters.fresh(3, 1, replicas);
            NodeId empty = topology.masters().stream()
                    .filter(master -> master.slots().isEmpty())
                    .findFirst()
                    .orElseThrow()
                    .id();
            ClusterPicture picture = ClusterPicture.of(topology);
            Plan plan = ReshardPlanner.plan(picture, new ReshardRequest.Chosen(empty, SlotSet.of(new SlotRange(7, 7))));

            assertThat(PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks())
                    .filteredOn(new Risk.SpareMigrates(empty)::equals)
                    .hasSize(replicas - 1);
        }
    }

    @Test
    void aMasterThatLosesItsOnlyReplicaToAnotherMayGetOneBack() {
        for (int replicas = 1; replicas <= 2; replicas++) {
            ClusterTopology topology = Clusters.fresh(3, 0, replicas);
            ClusterPicture picture = ClusterPicture.of(topology);
            NodeId moved = topology.replicasOf(id(0)).getFirst().id();
            Plan plan = ReplicatePlanner.plan(picture, moved, Optional.of(id(1)));

            assertThat(PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks())
                    .filteredOn(new Risk.SpareMigrates(id(0))::equals)
                    .hasSize(2 - replicas);
        }
    }

    @Test
    void noSettingProtectsAShardWhoseOnlySlotGoesToAnEmptyMaster() {
        SlotSet slot = SlotSet.of(new SlotRange(7, 7));
        ClusterTopology fresh = Clusters.fresh(3, 2, 0);
        ClusterPicture picture = ClusterPicture.of(Projection.after(
                fresh, ReshardPlanner.plan(ClusterPicture.of(fresh), new ReshardRequest.Chosen(id(3), slot))));

        assertThat(List.of(id(4), id(0)))
                .map(target -> ReshardPlanner.plan(picture, new ReshardRequest.Chosen(target, slot)))
                .map(plan -> PlanPreview.of(plan, picture, MoveRates.DEFAULT)
                        .risks()
                        .contains(new Risk.OnlySlotLeaves(id(3))))
                .containsExactly(true, false);
    }

    @Test
    void aPlanThatWeakensTheClusterSaysSo() {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        ClusterPicture picture = ClusterPicture.of(topology);
        Plan leave = RemoveNodePlanner.plan(picture, new RemoveNodeRequest(id(0), Measure.SLOTS, false, false));
        List<Risk> risks = PlanPreview.of(leave, picture, MoveRates.DEFAULT).risks();
        assertThat(risks).contains(new Risk.FewMasters(2), new Risk.EmptiedUnpinned(id(0)));
        assertThat(PlanPreview.of(leave, picture, MoveRates.DEFAULT)
                        .nodes()
                        .get(0)
                        .after())
                .isEmpty();
        Plan away = ReplicatePlanner.plan(picture, id(3), Optional.of(id(1)));
        assertThat(PlanPreview.of(away, picture, MoveRates.DEFAULT).risks())
                .contains(
                        new Risk.Placement(new PlacementFinding.MasterWithoutReplica(id(0))),
                        new Risk.FullSync(id(3), id(1), 0));
    }

    private static ClusterPicture picture(ClusterTopology topology, SlotLoad load, Map<NodeId, ServerState> facts) {
        return new ClusterPicture(
                topology, Map.of(), facts, new SlotFigures(Optional.of(load), Optional.of(load), Optional.empty()));
    }

    @Test
    void theDistanceToTheServersCountsInTheDuration() {
        ClusterPicture picture = ClusterPicture.of(Clusters.fresh(3, 0, 1));
        Plan plan = ReshardPlanner.plan(picture, new ReshardRequest.Number(id(1), 1_500, List.of(id(0))));
        PlanPreview near = PlanPreview.of(plan, picture, MoveRates.DEFAULT);
        PlanPreview far = near.with(new MoveContents(SlotFigures.UNKNOWN, List.of(), false, 20_000));
        assertThat(far.millis() - near.millis()).isEqualTo(180 * 20);
    }

    @Test
    void estimatesFollowWhatWasSeen() {
        MoveRates usual = MoveRates.DEFAULT;
        long expected = usual.millis(1_000, 60_000, 0);
        assertThat(usual.after(1_000, 60_000, 10 * expected + 300).millis(1_000, 60_000, 0))
                .isBetween(9 * expected, 11 * expected);
        assertThat(usual.after(10, 100, 60_000)).isEqualTo(usual);
        assertThat(MoveRates.estimate(200, usual.isMeasured()))
                .as("before the first move")
                .isEqualTo(new Estimate(166, 3_000));
        assertThat(MoveRates.estimate(200, usual.after(1_000, 60_000, 2_000).isMeasured()))
                .isEqualTo(new Estimate(133, 300));
        assertThat(usual.after(5_000, 0, 400)).isEqualTo(usual);
    }
}
