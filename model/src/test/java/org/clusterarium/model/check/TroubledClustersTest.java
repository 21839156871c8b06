package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.plan.Clusters;
import org.clusterarium.model.plan.FixPlanner;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.FixPlanner.FixRequest;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** States that used to be called well, or left to pass, and the plans that end them. Masters 0, 1, 2; replicas 3, 4, 5 of them. */
class TroubledClustersTest {
    private static final ClusterTopology HEALTHY = Clusters.fresh(3, 0, 1);
    private static final Map<String, String> TIMEOUT = Map.of("cluster-node-timeout", "15000");

    @Test
    void nodesWithOneAddressAreAnOutage() {
        assertThat(shared(Map.of(1, "10.0.0.9:7000", 4, "10.0.0.9:7000")))
                .containsExactly(new MembershipFinding.AddressShared("10.0.0.9:7000", List.of(id(1), id(4))));
        assertThat(shared(Map.of(0, "10.0.0.9:7000", 1, "10.0.0.9:7000", 2, "10.0.0.9:7000")))
                .containsExactly(new MembershipFinding.AddressShared("10.0.0.9:7000", List.of(id(0), id(1), id(2))));
        assertThat(shared(Map.of(1, "10.0.0.9:7000", 4, "10.0.0.9:7001"))).isEmpty();
        assertThat(new MembershipFinding.AddressShared("10.0.0.9:7000", List.of()).state())
                .isEqualTo(HealthState.OUTAGE);
    }

    @Test
    void hostNamesCountIfClientsAreRedirectedToThem() {
        ClusterTopology named = HEALTHY.with(HEALTHY.nodes().stream()
                .map(node -> named(node, "cache.example"))
                .map(node -> node.at(new NodeAddress(node.address().host(), 6379, 0)))
                .toList());
        assertThat(check(views(named, Set.of()), Map.of(), Map.of("cluster-preferred-endpoint-type", "hostname")))
                .hasAtLeastOneElementOfType(MembershipFinding.AddressShared.class);
        assertThat(ofKind(
                        MembershipFinding.AddressShared.class,
                        check(views(named, Set.of()), Map.of(), Map.of("cluster-preferred-endpoint-type", "ip"))))
                .allMatch(finding ->
                        !((MembershipFinding.AddressShared) finding).address().startsWith("cache"));
    }

    @Test
    void anAddressThatAFailedNodeHadBeforeIsFree() {
        ClusterTopology replaced = Clusters.failed(at(HEALTHY, Map.of(1, "10.0.0.9:7000", 4, "10.0.0.9:7000")), id(4));
        assertThat(check(views(replaced, Set.of(id(4))), Map.of(), Map.of()))
                .doesNotHaveAnyElementsOfTypes(MembershipFinding.AddressShared.class);
    }

    /** A second after its death the others still call it connected, or suspect it one after the other. */
    @Test
    void aMasterThatHasJustDiedIsAnOutageAndItsReplicaIsNamed() {
        ServerState lost = info("role:slave\r\nmaster_link_status:down\r\nmaster_link_down_since_seconds:2\r\n");
        List<Finding> findings = check(views(HEALTHY, Set.of(id(0))), Map.of(id(3), lost), TIMEOUT);
        assertThat(findings).containsExactly(new MembershipFinding.MasterSilent(id(0), List.of(id(3)), 2, 24));
        assertThat(findings.getFirst().state()).isEqualTo(HealthState.OUTAGE);
    }

    @Test
    void withoutAMajorityNoReplicaIsPromised() {
        ClusterTopology suspected = HEALTHY;
        for (int dead = 0; dead < 2; dead++) {
            suspected = Clusters.change(suspected, id(dead), node -> Clusters.flagged(node, NodeFlag.PFAIL));
        }
        ServerState lost = info("role:slave\r\nmaster_link_status:down\r\nmaster_link_down_since_seconds:2\r\n");
        assertThat(check(views(suspected, Set.of(id(0), id(1))), Map.of(id(3), lost, id(4), lost), TIMEOUT))
                .contains(
                        new MembershipFinding.MasterSilent(id(0), List.of(), 2, 0),
                        new MembershipFinding.MasterSilent(id(1), List.of(), 2, 0));
    }

    @Test
    void mastersThatHaveJustDiedDoNotCountAsVoters() {
        ServerState lost = info("role:slave\r\nmaster_link_status:down\r\nmaster_link_down_since_seconds:2\r\n");

        assertThat(check(views(HEALTHY, Set.of(id(0), id(1))), Map.of(id(3), lost, id(4), lost), TIMEOUT))
                .contains(new MembershipFinding.MasterSilent(id(0), List.of(), 2, 0));
    }

    @Test
    void aDeadMasterWithoutReplicaIsReportedAsSuch() {
        ClusterTopology suspected =
                Clusters.change(Clusters.fresh(3, 0, 0), id(0), node -> Clusters.flagged(node, NodeFlag.PFAIL));
        assertThat(check(views(suspected, Set.of(id(0))), Map.of(), Map.of()))
                .contains(new MembershipFinding.MasterSilent(id(0), List.of(), 0, 0));
    }

    @Test
    void aDeadMasterWithoutReplicaIsAnOutageBeforeItIsSuspected() {
        ClusterTopology three = Clusters.fresh(3, 0, 0);
        assertThat(check(views(three, Set.of(id(0))), Map.of(), Map.of()))
                .doesNotHaveAnyElementsOfTypes(MembershipFinding.MasterSilent.class);
        ClusterTopology lost = Clusters.change(
                three,
                id(0),
                node -> new ClusterNode(
                        node.id(),
                        node.address(),
                        "",
                        node.flags(),
                        node.masterId(),
                        0,
                        0,
                        node.configEpoch(),
                        false,
                        node.slots(),
                        List.of()));
        assertThat(check(views(lost, Set.of(id(0))), Map.of(), Map.of()))
                .contains(new MembershipFinding.MasterSilent(id(0), List.of(), 0, 0));
    }

    @Test
    void aMasterThatOnlyThisComputerCannotReachIsNotCalledDead() {
        assertThat(check(
                        views(HEALTHY, Set.of(id(0))),
                        Map.of(id(3), info("role:slave\r\nmaster_link_status:up\r\n")),
                        TIMEOUT))
                .containsExactly(new MembershipFinding.NotAsked(id(0)));
    }

    @Test
    void aReplicaThatCouldNotHoldTheDataOfItsMasterIsARisk() {
        Map<NodeId, ServerState> facts = Map.of(
                id(0), ServerStates.state(9, 2_000, 0, 0, true),
                id(3), ServerStates.state(9, 900, 1_000, 0, true),
                id(1), ServerStates.state(9, 2_000, 0, 0, true),
                id(4), ServerStates.state(9, 900, 3_000, 0, true));
        assertThat(check(views(HEALTHY, Set.of()), facts, Map.of()))
                .containsExactly(new ReplicationFinding.ReplicaTooSmall(id(3), id(0), 1_000, 2_000));
    }

    @Test
    void aFullCacheWhoseReplicaHasTheSameLimitIsWell() {
        Map<NodeId, ServerState> facts = Map.of(
                id(0),
                ServerStates.state(9, 1_010, 1_000, 0, true),
                id(3),
                ServerStates.state(9, 1_005, 1_000, 0, true));
        assertThat(check(views(HEALTHY, Set.of()), facts, Map.of())).isEmpty();
    }

    /** It says so for about five seconds. */
    @Test
    void aNewMasterWithoutSlotsThatHoldsTheClusterForDownIsNoOutage() {
        ClusterTopology grown = Clusters.fresh(3, 1, 1);
        ServerState refusing = ServerState.of(NodeInfo.parse("role:master\r\n"), true);
        assertThat(check(views(grown, Set.of()), Map.of(id(3), refusing), Map.of()))
                .noneMatch(SlotFinding.ClusterDown.class::isInstance);
        assertThat(check(views(grown, Set.of()), Map.of(id(0), refusing), Map.of()))
                .contains(new SlotFinding.ClusterDown(List.of(id(0))));
    }

    @Test
    void aReplicaThatIsOlderThanItsMasterIsARisk() {
        Map<NodeId, ServerState> facts = Map.of(
                id(0), info("redis_version:8.6.3\r\nrole:master\r\n"),
                id(3), info("redis_version:7.0.15\r\nrole:slave\r\nmaster_link_status:up\r\n"),
                id(1), info("redis_version:7.0.15\r\nrole:master\r\n"),
                id(4), info("redis_version:8.6.3\r\nrole:slave\r\nmaster_link_status:up\r\n"));
        assertThat(check(views(HEALTHY, Set.of()), facts, Map.of()))
                .containsExactly(
                        new ReplicationFinding.ReplicaTooOld(id(3), "Redis 7.0.15", id(0), "Redis 8.6.3"),
                        new ConfigurationFinding.ConfigurationDiffers(
                                "version",
                                Map.of("Redis 7.0.15", List.of(id(1), id(3)), "Redis 8.6.3", List.of(id(0), id(4)))));
    }

    @Test
    void aMasterThatHangsUpOnItsReplicaGetsALargerBuffer() {
        String limits = "normal 0 0 0 slave 1048576 1048576 1 pubsub 33554432 8388608 60";
        ClusterObservation observation = observation(
                views(HEALTHY, Set.of()),
                Map.of(
                        id(0), info("role:master\r\nsync_full:8\r\nclient_output_buffer_limit_disconnections:7\r\n"),
                        id(3), info("role:slave\r\nmaster_link_status:down\r\n")),
                Map.of("client-output-buffer-limit", limits));
        assertThat(HealthCheck.check(observation))
                .contains(new ReplicationFinding.CopyRepeats(id(3), id(0), 8, 7, 1 << 20));
        ClusterObservation older = observation(
                views(HEALTHY, Set.of()),
                Map.of(
                        id(0),
                        info("role:master\r\nsync_full:8\r\n"),
                        id(3),
                        info("role:slave\r\nmaster_link_status:down\r\n")),
                Map.of("client-output-buffer-limit", limits));
        assertThat(HealthCheck.check(older))
                .describedAs("redis 7.0 does not count how often it hung up")
                .contains(new ReplicationFinding.CopyRepeats(id(3), id(0), 8, 0, 1 << 20));
        String more = "replica 268435456 268435456 60";
        assertThat(fix(observation).steps())
                .contains(
                        new PlanStep.Configure(id(0), "client-output-buffer-limit", more, "slave 1048576 1048576 1"),
                        new PlanStep.Configure(id(3), "client-output-buffer-limit", more, "slave 1048576 1048576 1"));
    }

    /** Whatever ends the copies: a short repl-timeout, a backlog that is too small. */
    @Test
    void aFullSyncThatRestartsBetweenTwoSurveysIsReported() {
        ClusterObservation first = copying(5, 1_000);
        List<Finding> copies = HealthCheck.check(first);
        assertThat(copies).contains(new ReplicationFinding.ReplicaCopies(id(3), id(0), 5, 1_000));

        ClusterObservation goesOn = copying(5, 2_000);
        List<Finding> better = Progress.judge(HealthCheck.check(goesOn), first, goesOn);
        assertThat(better).contains(new ReplicationFinding.ReplicaCopies(id(3), id(0), 5, 2_000));
        assertThat(better)
                .filteredOn(ReplicationFinding.ReplicaCopies.class::isInstance)
                .allMatch(finding -> Progress.isImproving(finding, copies));
        assertThat(copies).noneMatch(finding -> Progress.isImproving(finding, copies));

        ClusterObservation anew = copying(6, 500);
        assertThat(Progress.judge(HealthCheck.check(anew), first, anew))
                .contains(new ReplicationFinding.CopyRepeats(id(3), id(0), 6, 0, 0));
    }

    @Test
    void onlyWhatGetsBetterIsLeftToItself() {
        Finding far = new ReplicationFinding.ReplicaLags(id(3), id(0), 900);
        Finding near = new ReplicationFinding.ReplicaLags(id(3), id(0), 100);
        assertThat(Progress.isImproving(near, List.of(far))).isTrue();
        assertThat(Progress.isImproving(far, List.of(near))).isFalse();
        assertThat(Progress.isImproving(far, List.of(far))).isFalse();
        assertThat(Progress.isImproving(near, List.of(new ReplicationFinding.ReplicaLags(id(4), id(1), 900))))
                .describedAs("another replica")
                .isFalse();
        assertThat(Progress.isImproving(near, List.of())).isFalse();
    }

    @Test
    void nodesThatAllHaveNewAddressesMeetAgain() {
        List<NodeView> moved = moved(Set.of(0, 1, 2, 3, 4, 5));
        assertThat(check(moved, Map.of(), Map.of())).hasAtLeastOneElementOfType(MembershipFinding.AddressLost.class);
        assertThat(meetings(moved))
                .containsExactly(
                        new PlanStep.Meet(id(3), id(0)),
                        new PlanStep.Meet(id(4), id(1)),
                        new PlanStep.Meet(id(5), id(2)),
                        new PlanStep.Meet(id(0), id(1)),
                        new PlanStep.Meet(id(0), id(2)));
    }

    @Test
    void onlyUnreachedNodesAreIntroduced() {
        assertThat(meetings(moved(Set.of(3, 4, 5))))
                .containsExactly(
                        new PlanStep.Meet(id(0), id(3)),
                        new PlanStep.Meet(id(0), id(4)),
                        new PlanStep.Meet(id(0), id(5)));
        assertThat(meetings(moved(Set.of()))).isEmpty();
    }

    /** Redis 8.6: the target of a half-done move failed over, and its successor shows none of the keys that had arrived. */
    @Test
    void hiddenKeysAreShownAndBroughtTogether() {
        SlotSet slot = SlotSet.of(new SlotRange(9, 9));
        ClusterTopology failedOver = Clusters.change(
                Clusters.change(HEALTHY, id(4), node -> node.asMaster(slotsOf(1))),
                id(1),
                node -> node.asReplicaOf(id(4)));
        ClusterTopology open = Clusters.change(
                failedOver,
                id(0),
                node -> node.withOpenSlots(List.of(new OpenSlot(9, OpenSlot.Direction.MIGRATING, id(1)))));
        ServerState hiding = ServerStates.state(500, 0, 0, 0, true)
                .with(new ServerState.Probes(
                        0,
                        false,
                        Set.of(),
                        0,
                        500,
                        Optional.empty(),
                        ServerState.ConfigAccess.NOT_FORBIDDEN,
                        UserLogins.UNKNOWN,
                        ReplicaLogin.UNKNOWN,
                        Optional.empty(),
                        ClusterSettings.UNKNOWN,
                        Optional.empty()));
        ClusterObservation half = observation(views(open, Set.of()), Map.of(id(4), hiding), Map.of());
        assertThat(HealthCheck.check(half)).contains(new SlotFinding.KeysHidden(id(4), 500));
        assertThat(fix(half).steps()).startsWith(new PlanStep.MoveSlots(new SlotMove(id(0), id(4), slot)));
        ClusterObservation closed = observation(views(failedOver, Set.of()), Map.of(id(4), hiding), Map.of());
        assertThat(fix(closed).steps())
                .contains(
                        new PlanStep.MoveKeys(id(4), id(0), slotsOf(0)),
                        new PlanStep.MoveKeys(id(4), id(2), slotsOf(2)))
                .noneMatch(PlanStep.DeleteCopies.class::isInstance);
        assertThat(PlanPreview.of(fix(closed), ClusterPicture.of(failedOver), MoveRates.DEFAULT)
                        .risks())
                .containsOnlyOnce(new Risk.DeletedKeysReturn(id(4)));
        assertThat(FixPlanner.plan(new FixRequest(closed, SlotHoldings.NONE, Set.of(FixOption.DELETE_DIFFERING_COPIES)))
                        .plan()
                        .steps())
                .containsSubsequence(
                        new PlanStep.MoveKeys(id(4), id(0), slotsOf(0)),
                        new PlanStep.DeleteCopies(id(4), id(0), slotsOf(0), true));
    }

    @Test
    void everyPlanThatLeavesAMasterWithoutTheReplicasThatItAsksForSaysSo() {
        Map<NodeId, ServerState> facts = new TreeMap<>();
        HEALTHY.nodes()
                .forEach(node -> facts.put(
                        node.id(),
                        ServerState.UNKNOWN.with(new ServerState.Probes(
                                0,
                                false,
                                Set.of(),
                                1,
                                0,
                                Optional.empty(),
                                ServerState.ConfigAccess.NOT_FORBIDDEN,
                                UserLogins.UNKNOWN,
                                ReplicaLogin.UNKNOWN,
                                Optional.empty(),
                                ClusterSettings.UNKNOWN,
                                Optional.empty()))));
        ClusterPicture picture = new ClusterPicture(HEALTHY, Map.of(), facts, SlotFigures.UNKNOWN);
        assertThat(stops(
                        picture,
                        RemoveNodePlanner.plan(picture, new RemoveNodeRequest(id(3), Measure.SLOTS, false, false))))
                .containsExactly(new Risk.WritesStop(id(0), 1, false));
        assertThat(stops(picture, ReplicatePlanner.plan(picture, id(3), java.util.Optional.of(id(1)))))
                .containsExactly(new Risk.WritesStop(id(0), 1, false));
        assertThat(stops(picture, MaintenancePlanner.plan(picture, List.of("10.0.0.0"), true)))
                .isNotEmpty()
                .allMatch(risk -> ((Risk.WritesStop) risk).passes());
        ClusterPicture careless = ClusterPicture.of(HEALTHY);
        assertThat(stops(careless, ReplicatePlanner.plan(careless, id(3), java.util.Optional.of(id(1)))))
                .isEmpty();
    }

    @Test
    void checksAndPlansKnowTheSameReasonsForRefusedWrites() {
        assertThat(refusals("rdb_last_bgsave_status:err", Map.of())).containsExactly(WriteObstacle.SNAPSHOT);
        assertThat(refusals("rdb_last_bgsave_status:err", Map.of("save", ""))).isEmpty();
        assertThat(refusals("rdb_last_bgsave_status:err", Map.of("stop-writes-on-bgsave-error", "no")))
                .isEmpty();
        assertThat(refusals("aof_last_write_status:err", Map.of("save", "")))
                .containsExactly(WriteObstacle.APPEND_ONLY_FILE);
        assertThat(refusals("min_slaves_good_slaves:1", Map.of("min-replicas-to-write", "2")))
                .containsExactly(WriteObstacle.REPLICAS);
        assertThat(refusals("maxmemory:10\r\nused_memory:20", Map.of())).containsExactly(WriteObstacle.MEMORY);
        assertThat(refusals("blocked_clients:1", Map.of())).isEmpty();
    }

    private static Set<WriteObstacle> refusals(String line, Map<String, String> settings) {
        return WriteCheck.refusals(info("role:master\r\n" + line + "\r\n"), settings);
    }

    private static List<Risk> stops(ClusterPicture picture, Plan plan) {
        return PlanPreview.of(plan, picture, MoveRates.DEFAULT).risks().stream()
                .filter(Risk.WritesStop.class::isInstance)
                .toList();
    }

    private static ClusterObservation copying(int copies, int received) {
        return observation(
                views(HEALTHY, Set.of()),
                Map.of(
                        id(0),
                                info("role:master\r\nsync_full:" + copies
                                        + "\r\nslave0:ip=10.0.0.1,port=7003,state=send_bulk,offset=0,lag=0\r\n"),
                        id(3),
                                info(
                                        "role:slave\r\nmaster_link_status:down\r\nmaster_sync_in_progress:1\r\nmaster_sync_read_bytes:"
                                                + received + "\r\n")),
                Map.of());
    }

    /** Each node knows its own new address, and the old ones of all others; links to those that moved are down, and theirs to all. */
    private static List<NodeView> moved(Set<Integer> numbers) {
        List<NodeView> views = new ArrayList<>();
        for (int observer = 0; observer < 6; observer++) {
            NodeId self = id(observer);
            boolean hasMoved = numbers.contains(observer);
            views.add(new NodeView(
                    self,
                    HEALTHY.with(HEALTHY.nodes().stream()
                            .map(node -> {
                                boolean isLost = !node.id().equals(self)
                                        && (hasMoved || numbers.stream().anyMatch(one -> id(one).equals(node.id())));
                                return node.id().equals(self) && hasMoved
                                        ? node.at(NodeAddress.of(
                                                "10.1.0.9", node.address().port()))
                                        : isLost ? unlinked(node) : node;
                            })
                            .toList())));
        }
        return views;
    }

    private static List<PlanStep> meetings(List<NodeView> views) {
        return fix(observation(views, Map.of(), Map.of())).steps().stream()
                .filter(PlanStep.Meet.class::isInstance)
                .toList();
    }

    private static Plan fix(ClusterObservation observation) {
        return FixPlanner.plan(new FixRequest(observation, SlotHoldings.NONE, Set.of()))
                .plan();
    }

    private static List<Finding> shared(Map<Integer, String> addresses) {
        return ofKind(
                MembershipFinding.AddressShared.class,
                check(views(at(HEALTHY, addresses), Set.of()), Map.of(), Map.of()));
    }

    private static List<Finding> ofKind(Class<?> kind, List<Finding> findings) {
        return findings.stream().filter(kind::isInstance).toList();
    }

    private static ClusterTopology at(ClusterTopology topology, Map<Integer, String> addresses) {
        ClusterTopology changed = topology;
        for (Map.Entry<Integer, String> address : addresses.entrySet()) {
            String[] parts = address.getValue().split(":");
            UnaryOperator<ClusterNode> move = node -> node.at(NodeAddress.of(parts[0], Integer.parseInt(parts[1])));
            changed = Clusters.change(changed, id(address.getKey()), move);
        }
        return changed;
    }

    private static ClusterNode unlinked(ClusterNode node) {
        return copy(node, node.hostname(), false);
    }

    private static ClusterNode named(ClusterNode node, String hostname) {
        return copy(node, hostname, node.linkConnected());
    }

    private static ClusterNode copy(ClusterNode node, String hostname, boolean isLinked) {
        return new ClusterNode(
                node.id(),
                node.address(),
                hostname,
                EnumSet.copyOf(node.flags()),
                node.masterId(),
                0,
                0,
                node.configEpoch(),
                isLinked,
                node.slots(),
                node.openSlots());
    }

    private static SlotSet slotsOf(int number) {
        return HEALTHY.slotsOf(id(number));
    }

    private static ServerState info(String lines) {
        return ServerState.of(NodeInfo.parse(lines), false);
    }

    private static List<NodeView> views(ClusterTopology topology, Set<NodeId> silent) {
        return topology.nodes().stream()
                .filter(node -> !silent.contains(node.id()))
                .map(node -> new NodeView(node.id(), topology))
                .toList();
    }

    private static ClusterObservation observation(
            List<NodeView> views, Map<NodeId, ServerState> facts, Map<String, String> settings) {
        Map<NodeId, Map<String, String>> configuration = new TreeMap<>();
        if (!settings.isEmpty()) {
            views.forEach(view -> configuration.put(view.observer(), settings));
        }
        return new ClusterObservation(views, Map.of(), facts, Map.of(), configuration);
    }

    private static List<Finding> check(
            List<NodeView> views, Map<NodeId, ServerState> facts, Map<String, String> settings) {
        return HealthCheck.check(observation(views, facts, settings));
    }
}
