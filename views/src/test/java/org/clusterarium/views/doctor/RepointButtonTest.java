package org.clusterarium.views.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.junit.jupiter.api.Test;

/** The buttons for Sentinels that name the wrong server. */
class RepointButtonTest {
    private static final ClusterNode LONE = server(1, Optional.empty());
    private static final ClusterNode MASTER = server(2, Optional.empty());
    private static final ClusterNode REPLICA = server(3, Optional.of(MASTER.id()));

    private static final Finding SPLIT = new ReplicationFinding.SplitMasters(List.of(LONE.id(), MASTER.id()));

    @Test
    void aNamedReplicaLeadsToItsMaster() {
        assertThat(offered(
                        new SentinelFinding.MasterIsReplica("shop", REPLICA.id(), MASTER.id()),
                        naming(REPLICA),
                        MASTER,
                        REPLICA))
                .containsExactly("watch 10.0.0.2:6379");
    }

    @Test
    void eachRunningMasterHasAButtonAndTheOneWithReplicasComesFirst() {
        Finding disagree = new SentinelFinding.Disagree("shop", List.of(LONE.id(), MASTER.id()));

        assertThat(offered(disagree, naming(LONE, MASTER), LONE, MASTER, REPLICA))
                .containsExactly("watch 10.0.0.2:6379", "watch 10.0.0.1:6379");
        assertThat(offered(disagree, naming(LONE, MASTER), LONE.with(NodeFlag.FAIL, true), MASTER, REPLICA))
                .containsExactly("watch 10.0.0.2:6379");
    }

    @Test
    void aMasterThatWasPromotedByHandIsOfferedOnlyIfTheSentinelsAreStuck() {
        SentinelReports reset = naming(LONE, LONE, LONE);

        assertThat(offered(down(FailoverOutlook.of(reset, "shop").hindrance()), reset, LONE, MASTER))
                .containsExactly("watch 10.0.0.2:6379");
        assertThat(offered(down(FailoverOutlook.Obstacle.UNDER_WAY), reset, LONE, MASTER))
                .isEmpty();
    }

    @Test
    void aSplitBrainNeverProposesToDemoteTheWatchedMaster() {
        assertThat(offered(SPLIT, naming(LONE), LONE, MASTER, REPLICA))
                .containsExactly("move " + REPLICA.id(), "watch 10.0.0.2:6379");
        assertThat(offered(SPLIT, naming(MASTER), LONE, MASTER, REPLICA))
                .containsExactly("move " + LONE.id(), "watch 10.0.0.1:6379");
    }

    @Test
    void aSplitBrainKeepsTheMasterThatSentinelsNameUnlessItIsEmpty() {
        assertThat(repair(naming(LONE), withKeys(LONE, 10), withKeys(MASTER, 5_000)))
                .isEqualTo(follows(MASTER));
        assertThat(repair(naming(LONE), withKeys(LONE, 0), withKeys(MASTER, 5_000))
                        .subject())
                .isEqualTo("10.0.0.2:6379");
    }

    @Test
    void withoutSentinelsASplitBrainKeepsTheMasterThatClientsUse() {
        SentinelReports none = SentinelReports.EMPTY;

        assertThat(repair(none, used(LONE, 10, 200), used(MASTER, 5_000, 0))).isEqualTo(follows(MASTER));
        assertThat(repair(none, used(LONE, 5_000, Double.NaN), used(MASTER, 10, 200)))
                .isEqualTo(follows(LONE));
        assertThat(repair(none, used(LONE, 0, 200), used(MASTER, 10, 0))).isEqualTo(follows(LONE));
        assertThat(repair(none, connected(10, 40), connected(5_000, 1))).isEqualTo(follows(MASTER));
    }

    private static FindingAction follows(ClusterNode master) {
        return new FindingAction.Wizard(WizardKind.REPLICATE, Optional.of(master.id()), "action.follow");
    }

    /** The first button for two masters without replicas. */
    private static FindingAction repair(SentinelReports sentinels, ServerState lone, ServerState master) {
        ClusterTopology split = new ClusterTopology(Shape.REPLICATION, List.of(LONE, MASTER));
        Optional<ClusterObservation> seen = Optional.of(new ClusterObservation(
                List.of(new NodeView(LONE.id(), split)),
                Map.of(),
                Map.of(LONE.id(), lone, MASTER.id(), master),
                Map.of(),
                Map.of()));
        FindingAction first = new RepointActions(split, seen, sentinels)
                .of(SPLIT)
                .or(() -> new FindingActions(split, seen).of(SPLIT))
                .orElseThrow();
        return first instanceof FindingAction.Wizard wizard
                ? follows(split.node(wizard.node().orElseThrow()).orElseThrow())
                : first;
    }

    private static ServerState connected(long keys, int clients) {
        String info = "role:master\r\nconnected_clients:" + clients + "\r\ndb0:keys=" + keys + ",expires=0\r\n";
        return ServerState.of(NodeInfo.parse(info), false);
    }

    private static Finding down(FailoverOutlook.Obstacle obstacle) {
        return new SentinelFinding.MasterDown("shop", LONE.id(), obstacle, List.of(), 5_000);
    }

    private static List<String> offered(Finding finding, SentinelReports sentinels, ClusterNode... servers) {
        return new RepointActions(new ClusterTopology(Shape.REPLICATION, List.of(servers)), Optional.empty(), sentinels)
                .of(finding).stream()
                        .flatMap(first -> Stream.concat(Stream.of(first), first.alternative().stream()))
                        .map(action -> action instanceof FindingAction.Wizard wizard
                                ? "move " + wizard.node().orElseThrow()
                                : "watch " + action.subject())
                        .toList();
    }

    /** One Sentinel for each server. As after a reset, each knows only that server. */
    private static SentinelReports naming(ClusterNode... servers) {
        return new SentinelReports(IntStream.range(0, servers.length)
                .mapToObj(i -> {
                    InstanceReport server = new InstanceReport(servers[i].address(), "", Set.of("master"), 0, 0, 0);
                    MasterReport master = new MasterReport(
                            "shop",
                            server,
                            new MasterReport.MonitorSettings(2, 5_000, 10_000, 1),
                            0,
                            "",
                            0,
                            false,
                            List.of(),
                            List.of());
                    return new SentinelReports.SentinelReport(
                            new NodeAddress("10.0.1." + i, 26_379, 0),
                            Optional.empty(),
                            "",
                            true,
                            1,
                            false,
                            "",
                            List.of(master));
                })
                .toList());
    }

    private static ClusterNode server(int host, Optional<NodeId> master) {
        NodeAddress address = new NodeAddress("10.0.0." + host, 6_379, 0);
        return ClusterNode.of(
                AddressId.of(address),
                address,
                master.isEmpty() ? NodeFlag.MASTER : NodeFlag.REPLICA,
                master,
                SlotSet.EMPTY);
    }

    @Test
    void aNamedReplicaThatHasRestartedWithOlderDataIsNotPromoted() {
        ClusterNode named = server(2, Optional.of(REPLICA.id()));
        ClusterTopology loop = new ClusterTopology(Shape.REPLICATION, List.of(named, REPLICA));
        Map<NodeId, ServerState> facts = Map.of(named.id(), withKeys(named, 200), REPLICA.id(), withKeys(REPLICA, 270));
        ClusterObservation seen =
                new ClusterObservation(List.of(new NodeView(named.id(), loop)), Map.of(), facts, Map.of(), Map.of());

        assertThat(new FindingActions(loop, Optional.of(seen))
                        .of(new SentinelFinding.MasterIsReplica("shop", named.id(), named.id())))
                .contains(new FindingAction.Command(REPLICA.id(), "REPLICAOF NO ONE", ""));
    }

    private static ServerState withKeys(ClusterNode server, long keys) {
        return used(server, keys, 0);
    }

    private static ServerState used(ClusterNode server, long keys, double commandsPerSecond) {
        NodeStatus status = new NodeStatus(
                server.id(),
                ProcessState.UNKNOWN,
                true,
                1,
                keys,
                0,
                commandsPerSecond,
                0,
                OptionalLong.empty(),
                true,
                "",
                false);
        return new ServerState(Optional.empty(), Optional.empty(), Optional.of(status), false);
    }
}
