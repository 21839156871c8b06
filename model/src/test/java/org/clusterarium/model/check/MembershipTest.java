package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.clusterarium.model.Sample;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership.Gap;
import org.clusterarium.model.check.Membership.GapKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class MembershipTest {
    private static final NodeId NEW = Sample.id("c1");
    private static final List<ClusterNode> OLD = Sample.healthy().nodes();
    private static final List<NodeId> OLD_IDS =
            OLD.stream().map(ClusterNode::id).sorted().toList();
    private static final ClusterNode NEWCOMER = Sample.master(NEW, SlotSet.EMPTY);

    @Test
    void inAHealthyClusterAllAreMembers() {
        Membership membership = Membership.of(views(OLD));
        assertThat(membership.members()).isEqualTo(OLD_IDS);
        assertThat(membership.gaps()).isEmpty();
    }

    @Test
    void aNodeThatOthersStillBanIsNoMember() {
        // only M1 has taken it back after CLUSTER FORGET; the newcomer itself has heard of all
        Set<NodeId> refusing = new TreeSet<>(OLD_IDS);
        refusing.remove(Sample.M1);
        Membership membership = Membership.of(joining(NEWCOMER, refusing));
        assertThat(membership.members()).isEqualTo(OLD_IDS);
        assertThat(membership.gaps()).containsExactly(new Gap(NEW, GapKind.UNLISTED, List.copyOf(refusing)));
    }

    @Test
    void aHandshakeIsNoMembership() {
        ClusterNode met = with(NEWCOMER, NodeFlag.HANDSHAKE);
        Membership membership = Membership.of(joining(met, Set.of()));
        assertThat(membership.gaps(NEW)).containsExactly(new Gap(NEW, GapKind.UNLISTED, OLD_IDS));
    }

    @Test
    void aNodeWithoutAddressIsNoMemberThoughItOwnsSlots() {
        List<ClusterNode> nodes = replaced(
                node -> node.id().equals(Sample.M2) ? with(node.at(new NodeAddress("", 0, 0)), NodeFlag.NOADDR) : node);
        List<NodeView> views = new ArrayList<>(views(nodes));
        views.removeIf(view -> view.observer().equals(Sample.M2));
        Membership membership = Membership.of(views);
        assertThat(membership.isMember(Sample.M2)).isFalse();
        assertThat(membership.gaps(Sample.M2)).extracting(Gap::lack).containsExactly(GapKind.NO_ADDRESS);
    }

    @Test
    void aNodeThatIsLinkedInOneDirectionIsNoMember() {
        List<NodeView> views = new ArrayList<>(joining(NEWCOMER, Set.of()));
        views.replaceAll(view -> view.observer().equals(NEW)
                ? new NodeView(
                        NEW,
                        view.topology()
                                .with(view.topology().nodes().stream()
                                        .map(node -> node.id().equals(Sample.M3) ? unlinked(node) : node)
                                        .toList()))
                : view);
        assertThat(Membership.of(views).gaps()).containsExactly(new Gap(NEW, GapKind.UNLINKED, List.of(Sample.M3)));
    }

    @Test
    void aDeadReplicaIsNoMemberAndDoesNotAffectOtherNodes() {
        List<ClusterNode> nodes =
                replaced(node -> node.id().equals(Sample.R1) ? with(unlinked(node), NodeFlag.FAIL) : node);
        List<NodeView> views = new ArrayList<>(views(nodes));
        views.removeIf(view -> view.observer().equals(Sample.R1));
        Membership membership = Membership.of(views);
        assertThat(membership.members()).hasSize(OLD.size() - 1).doesNotContain(Sample.R1);
        assertThat(membership.gaps()).hasSize(1);
    }

    @Test
    void theNodeWithSlotsIsTheClusterIfTwoNodesHaveNotMet() {
        ClusterNode alone = Sample.master(Sample.M1, SlotSet.ALL);
        Membership membership = Membership.of(List.of(
                new NodeView(Sample.M1, new ClusterTopology(Shape.CLUSTER, List.of(alone))),
                new NodeView(NEW, new ClusterTopology(Shape.CLUSTER, List.of(NEWCOMER)))));
        assertThat(membership.members()).containsExactly(Sample.M1);
        assertThat(membership.gaps(NEW)).containsExactly(new Gap(NEW, GapKind.UNLISTED, List.of(Sample.M1)));
    }

    @Test
    void aNodeThatCouldNotBeAskedIsJudgedByTheOthers() {
        List<NodeView> views = new ArrayList<>(views(OLD));
        views.removeIf(view -> view.observer().equals(Sample.M2));
        assertThat(Membership.of(views).isMember(Sample.M2)).isTrue();
    }

    @Test
    void nodesOfTwoClustersThatOwnTheSameSlotsAreRivals() {
        ClusterTopology ours = Sample.healthy();
        ClusterTopology theirs = new ClusterTopology(Shape.CLUSTER, List.of(Sample.master(NEW, SlotSet.ALL)));
        assertThat(Membership.areRivals(ours, theirs)).isTrue();
        assertThat(Membership.areRivals(theirs, ours)).isTrue();
        assertThat(Membership.areRivals(ours, Sample.failedOver()))
                .as("after a failover")
                .isFalse();
        assertThat(Membership.areRivals(ours, new ClusterTopology(Shape.CLUSTER, List.of(NEWCOMER))))
                .as("a newcomer")
                .isFalse();
        assertThat(Membership.areRivals(
                        new ClusterTopology(Shape.CLUSTER, List.of(Sample.master(Sample.M1, Sample.SLOTS1))),
                        new ClusterTopology(Shape.CLUSTER, List.of(Sample.master(Sample.M2, Sample.SLOTS2)))))
                .as("nodes of a cluster to be, which have their slots before they meet")
                .isFalse();
    }

    /** The old nodes and the newcomer, which knows all; whoever refuses it does not list it. */
    private static List<NodeView> joining(ClusterNode newcomer, Set<NodeId> refusing) {
        List<ClusterNode> all = new ArrayList<>(OLD);
        all.add(NEWCOMER);
        List<NodeView> views = new ArrayList<>();
        for (ClusterNode observer : all) {
            views.add(new NodeView(
                    observer.id(),
                    new ClusterTopology(
                            Shape.CLUSTER,
                            all.stream()
                                    .filter(node -> !node.id().equals(NEW) || !refusing.contains(observer.id()))
                                    .map(node -> node.id().equals(NEW)
                                                    && !observer.id().equals(NEW)
                                            ? newcomer
                                            : node)
                                    .toList())));
        }
        return views;
    }

    private static List<NodeView> views(List<ClusterNode> nodes) {
        return nodes.stream()
                .map(node -> new NodeView(node.id(), new ClusterTopology(Shape.CLUSTER, nodes)))
                .toList();
    }

    private static List<ClusterNode> replaced(UnaryOperator<ClusterNode> change) {
        return OLD.stream().map(change).toList();
    }

    private static ClusterNode with(ClusterNode node, NodeFlag flag) {
        EnumSet<NodeFlag> flags = EnumSet.copyOf(node.flags());
        flags.add(flag);
        return node.withFlags(flags);
    }

    private static ClusterNode unlinked(ClusterNode node) {
        return new ClusterNode(
                node.id(),
                node.address(),
                node.hostname(),
                node.flags(),
                node.masterId(),
                0,
                0,
                node.configEpoch(),
                false,
                node.slots(),
                node.openSlots());
    }
}
