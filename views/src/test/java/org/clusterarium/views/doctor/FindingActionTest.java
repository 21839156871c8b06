package org.clusterarium.views.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class FindingActionTest {
    private final ClusterTopology topology = new SampleDeployment(SampleDeployment.START)
            .timeline()
            .snapshotAt(SampleDeployment.START)
            .topology();
    private final NodeId master = topology.masters().getFirst().id();

    @Test
    void findingsOfSentinelsAndOfSlowOrFullNodesHaveAButton() {
        assertThat(Stream.of(
                                new SentinelFinding.MasterDown(
                                        "main", master, FailoverOutlook.Obstacle.NONE, List.of(), 5_000),
                                new SentinelFinding.NoFitReplica("main", List.of()),
                                new SentinelFinding.Dead(master, "main", 3, 2),
                                new MembershipFinding.SlowNode(master, 650),
                                new ServiceFinding.MemoryFull(master, 1))
                        .map(finding -> new FindingActions(topology, Optional.empty())
                                .of(finding)
                                .orElseThrow()
                                .key()))
                .containsExactly(
                        "action.FAILOVER",
                        "action.ADD_NODE",
                        "action.forget",
                        "action.slowlog",
                        "action.configuration");
    }

    @Test
    void aMasterThatSavesNothingLeadsToItsConfiguration() {
        Finding finding = new SentinelFinding.RestartsEmpty("shop", new NodeId("a".repeat(40)));

        assertThat(new FindingActions(ClusterTopology.EMPTY, Optional.empty()).of(finding))
                .contains(new FindingAction.Page("configuration", "appendonly"));
    }

    @Test
    void aFindingThatOneCommandRepairsHasThatCommand() {
        assertThat(Stream.of(
                                new ServiceFinding.ClientsPaused(master),
                                new ServiceFinding.AofRewriteFailed(master),
                                new ServiceFinding.RefusesCommands(master, "BUSY Redis is busy", true),
                                new SentinelFinding.RightsMissing("shop", master, "watcher", "+slaveof +multi"),
                                new SentinelFinding.WithoutData("shop", master))
                        .map(finding -> (FindingAction.Command) action(finding)))
                .allMatch(command -> command.server().equals(master))
                .extracting(FindingAction.Command::line)
                .containsExactly(
                        "CLIENT UNPAUSE",
                        "BGREWRITEAOF",
                        "SCRIPT KILL",
                        "ACL SETUSER watcher +slaveof +multi",
                        "CONFIG SET replica-priority 0");
    }

    @Test
    void sentinelsGetTheSettingOfTheirMajorityButATieIsLeftToTheUser() {
        List<NodeId> two = List.of(master, master);
        assertThat(action(new SentinelFinding.SettingsDiffer("shop", "quorum", Map.of("1", List.of(master), "2", two)))
                        .subject())
                .isEqualTo("quorum 2");
        assertThat(action(new SentinelFinding.SettingsDiffer("shop", "quorum", Map.of("1", two, "2", two))))
                .isEqualTo(new FindingAction.Page("sentinels", ""));
        assertThat(action(new SentinelFinding.QuorumTooHigh("shop", 6, 5)).subject())
                .isEqualTo("quorum 3");
    }

    private FindingAction action(Finding finding) {
        return new FindingActions(topology, Optional.empty()).of(finding).orElseThrow();
    }

    @Test
    void aDeadReplicaCanBeRemovedAndEachWizardOfAFindingHasALabel() {
        NodeId replica = topology.nodes().stream()
                .filter(ClusterNode::isReplica)
                .findFirst()
                .orElseThrow()
                .id();
        Messages texts = Messages.of(DoctorViewModel.class, "Doctor", Locale.ENGLISH);

        assertThat(Stream.of(
                                new MembershipFinding.NodeFailed(replica, List.of()),
                                new MembershipFinding.MasterSilent(master, List.of(), 0, 0),
                                new PlacementFinding.FewMasters(1))
                        .map(finding -> texts.get(new FindingActions(topology, Optional.empty())
                                .of(finding)
                                .orElseThrow()
                                .key())))
                .containsExactly("Remove this node…", "Promote a replica…", "Add a master…");
    }

    @Test
    void anEmptyMasterGetsSlotsIfTooFewMastersHaveAny() {
        ClusterTopology drained = topology.with(topology.nodes().stream()
                .map(node -> node.id().equals(master) ? node.asMaster(SlotSet.EMPTY) : node)
                .toList());

        assertThat(new FindingActions(drained, Optional.empty()).of(new PlacementFinding.FewMasters(2)))
                .contains(new FindingAction.Wizard(WizardKind.REBALANCE, Optional.empty()));
    }

    @Test
    void aShardWithoutAnyLivingServerCanBeGivenUp() {
        NodeId master = new NodeId("a".repeat(40));
        ClusterTopology cluster = ClusterNodesParser.parse(
                master.value() + " 10.0.0.1:7000@17000 master,fail - 0 0 1 disconnected 0-16383\n" + "b".repeat(40)
                        + " 10.0.0.2:7000@17000 slave,fail " + master.value() + " 0 0 1 disconnected\n");

        assertThat(new FindingActions(cluster, Optional.empty())
                        .of(new SlotFinding.SlotsOfFailedOwner(master, SlotSet.ALL)))
                .contains(FindingAction.Fix.GIVE_UP_SLOTS);
        assertThat(new FindingActions(cluster, Optional.empty()).of(new PlacementFinding.MasterWithoutReplica(master)))
                .isEmpty();
    }

    @Test
    void aMistypedReplicaofIsRepairedWithoutAFailover() {
        NodeId server = new NodeId("a".repeat(40));

        assertThat(new FindingActions(ClusterTopology.EMPTY, Optional.empty())
                        .of(new SentinelFinding.MasterIsReplica("shop", server, server)))
                .contains(new FindingAction.Command(server, "REPLICAOF NO ONE", ""));
    }

    private FindingAction action(Finding finding, NodeId node, String option, String value) {
        ClusterObservation seen = new ClusterObservation(
                List.of(new NodeView(master, topology)),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(node, Map.of(option, value)));
        return new FindingActions(topology, Optional.of(seen)).of(finding).orElseThrow();
    }

    @Test
    void theOnlyUserMayWriteAgainButAPersonChoosesAmongSeveral() {
        Finding finding = new ServiceFinding.AclRefusesWrites(master);

        assertThat(action(finding, master, ConfigurationCheck.USERS, "default"))
                .isEqualTo(new FindingAction.Draft(master, "ACL SETUSER", "default +@write ~*"));
        assertThat(action(finding, master, ConfigurationCheck.USERS, "default shop"))
                .isEqualTo(new FindingAction.Draft(master, "ACL SETUSER", ""));
    }

    @Test
    void aReplicaThatOnlyItsPriorityHoldsBackGetsTheDefault() {
        NodeId replica = topology.replicasOf(master).getFirst().id();
        Finding finding = new SentinelFinding.NoFitReplica("shop", List.of(replica));

        assertThat(action(finding, replica, ConfigurationCheck.PRIORITY, "0"))
                .isEqualTo(new FindingAction.Command(replica, "CONFIG SET replica-priority 100", ""));
        assertThat(action(finding, replica, ConfigurationCheck.PRIORITY, "100"))
                .isEqualTo(new FindingAction.Page("sentinels", ""));
    }

    @Test
    void aRepairThatNeedsAPasswordBeginsItsCommand() {
        assertThat(Stream.of(
                                new ReplicationFinding.ReplicaLoginRefused(master, List.of()),
                                new ReplicationFinding.ReplicaLacksUsers(master, master, "shop, queue"),
                                new SentinelFinding.Refuses("shop", master, List.of(master)))
                        .map(finding -> ((FindingAction.Draft) action(finding)).line()))
                .containsExactly("CONFIG SET masterauth ", "ACL SETUSER shop on ", "SENTINEL SET shop auth-pass ");
    }

    @Test
    void aReplicaWithoutDataIsHeldBackInsteadOfPromoted() {
        NodeId replica = topology.replicasOf(master).getFirst().id();

        assertThat(action(new SentinelFinding.MasterDown(
                        "shop", master, FailoverOutlook.Obstacle.NO_DATA, List.of(replica), 5_000)))
                .isEqualTo(new FindingAction.Command(replica, "CONFIG SET replica-priority 0", ""));
    }

    @Test
    void aSplitBrainIsNotRepairedByEmptyingTheMasterWithTheKeys() {
        ClusterNode full = topology.masters().getFirst().withSlots(SlotSet.EMPTY);
        ClusterNode empty = topology.masters().getLast().withSlots(SlotSet.EMPTY);
        ClusterNode follower = topology.replicasOf(empty.id()).getFirst();
        ClusterTopology split = new ClusterTopology(Shape.REPLICATION, List.of(full, empty, follower));
        Finding finding = new ReplicationFinding.SplitMasters(List.of(full.id(), empty.id()));
        LongFunction<Optional<FindingAction>> repair = keysOfSuccessor -> new FindingActions(
                        split,
                        Optional.of(new ClusterObservation(
                                List.of(new NodeView(full.id(), split)),
                                Map.of(),
                                Map.of(
                                        full.id(),
                                        holding(full.id(), 5_000),
                                        empty.id(),
                                        holding(empty.id(), keysOfSuccessor)),
                                Map.of(),
                                Map.of())))
                .of(finding);

        assertThat(repair.apply(0))
                .contains(new FindingAction.Wizard(WizardKind.REPLICATE, Optional.of(follower.id())));
        assertThat(repair.apply(4_990))
                .contains(new FindingAction.Wizard(WizardKind.REPLICATE, Optional.of(full.id()), "action.follow"));
    }

    private static ServerState holding(NodeId node, long keys) {
        return ServerState.of(new NodeStatus(
                node, ProcessState.UNKNOWN, true, 1, keys, 0, 0, 0, OptionalLong.empty(), true, "", false));
    }

    @Test
    void theKeysOfAMasterThatAnswersAgainAreNotOfferedToBeGivenUp() {
        ClusterTopology alone = new ClusterTopology(Shape.CLUSTER, topology.masters());
        Finding finding = new SlotFinding.SlotsOfFailedOwner(master, topology.slotsOf(master));
        Function<NodeId, Optional<FindingAction>> repair = answering -> new FindingActions(
                        alone,
                        Optional.of(new ClusterObservation(
                                List.of(new NodeView(answering, alone)), Map.of(), Map.of(), Map.of(), Map.of())))
                .of(finding);

        assertThat(repair.apply(topology.masters().getLast().id())).contains(FindingAction.Fix.GIVE_UP_SLOTS);
        assertThat(repair.apply(master)).isEmpty();
    }

    @Test
    void aReplicaBehindADeadReplicaIsOfferedTheMaster() {
        ClusterNode top = chained(1, Optional.empty());
        ClusterNode middle = chained(2, Optional.of(top.id())).with(NodeFlag.FAIL, true);
        ClusterNode last = chained(3, Optional.of(middle.id()));
        FindingActions actions = new FindingActions(
                new ClusterTopology(Shape.REPLICATION, List.of(top, middle, last)), Optional.empty());
        FindingAction move = new FindingAction.Wizard(WizardKind.REPLICATE, Optional.of(last.id()));

        assertThat(actions.of(new ReplicationFinding.ReplicaLinkDown(last.id(), middle.id())))
                .contains(move);
        assertThat(actions.of(new PlacementFinding.MasterWithoutReplica(top.id())))
                .contains(move);
    }

    private static ClusterNode chained(int port, Optional<NodeId> master) {
        NodeAddress address = new NodeAddress("10.0.0.1", port, 0);
        return ClusterNode.of(
                AddressId.of(address),
                address,
                master.isPresent() ? NodeFlag.REPLICA : NodeFlag.MASTER,
                master,
                SlotSet.EMPTY);
    }
}
