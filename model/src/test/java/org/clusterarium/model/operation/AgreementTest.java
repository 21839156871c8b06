package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.UnaryOperator;
import org.clusterarium.model.Sample;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Membership.GapKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class AgreementTest {
    private static final NodeId NEW = Sample.id("c1");
    private static final List<ClusterNode> OLD = Sample.healthy().nodes();
    private static final List<NodeId> EVERYBODY =
            OLD.stream().map(ClusterNode::id).toList();

    @Test
    void aHealthyClusterAgrees() {
        assertThat(Agreement.of(views(OLD, List.of()), EVERYBODY, List.of())
                        .missing()
                        .isEmpty())
                .isTrue();
    }

    @Test
    void aNewcomerThatSomeRefuseIsWaitedForWithTheTimeThatIsLeft() {
        List<NodeView> views = new ArrayList<>(views(OLD, List.of()));
        views.add(new NodeView(NEW, new ClusterTopology(Shape.CLUSTER, List.of(Sample.master(NEW, SlotSet.EMPTY)))));
        List<NodeId> all = new ArrayList<>(EVERYBODY);
        all.add(NEW);
        Agreement agreement = Agreement.of(views, all, List.of());
        Reason why = agreement.missing().orElseThrow();
        assertThat(why.what()).isEqualTo(StepObstacle.NOT_ACCEPTED);
        assertThat(why.facts().get(0)).isEqualTo(NEW);
        assertThat(agreement.isHopeless()).isFalse();
        assertThat(agreement.strangers()).singleElement().satisfies(gap -> {
            assertThat(gap.lack()).isEqualTo(GapKind.UNLISTED);
            assertThat(gap.with()).hasSameSizeAs(OLD);
        });
        assertThat(Agreement.withTimeLeft(why, 48).text()).endsWith("up to 48 s more");
        assertThat(Agreement.withTimeLeft(why, 0)).isEqualTo(why);
    }

    @Test
    void aDeadReplicaIsNotWaitedFor() {
        assertThat(Agreement.of(silent(Sample.R1, NodeFlag.FAIL), EVERYBODY, List.of())
                        .missing()
                        .isEmpty())
                .isTrue();
    }

    @Test
    void aSuspectedNodeIsNamed() {
        assertThat(Agreement.of(silent(Sample.M1, NodeFlag.PFAIL), EVERYBODY, List.of())
                        .missing())
                .contains(Reason.of(PlanObstacle.UNREACHABLE, Sample.M1));
    }

    @Test
    void aDeadOwnerIsWaitedForOnlyWhileAReplicaCanTakeItsPlace() {
        Agreement withHeir = Agreement.of(silent(Sample.M1, NodeFlag.FAIL), EVERYBODY, List.of());
        assertThat(withHeir.missing()).contains(Reason.of(StepObstacle.OWNER_DEAD, Sample.M1));
        assertThat(withHeir.isHopeless()).isFalse();
        List<NodeView> alone = silent(Sample.M1, NodeFlag.FAIL).stream()
                .filter(view -> !view.observer().equals(Sample.R1))
                .map(view -> new NodeView(
                        view.observer(),
                        view.topology()
                                .with(view.topology().nodes().stream()
                                        .filter(node -> !node.id().equals(Sample.R1))
                                        .toList())))
                .toList();
        List<NodeId> left =
                EVERYBODY.stream().filter(node -> !node.equals(Sample.R1)).toList();
        assertThat(Agreement.of(alone, left, List.of()).isHopeless()).isTrue();
    }

    /** Its slots are unknown to the newcomer, whose view may be the first, and nobody expects an answer of it. */
    @Test
    void anOwnerThatWasDeadBeforeANewcomerJoinedIsNamed() {
        List<ClusterNode> dead = changed(Sample.M1, known -> with(known, NodeFlag.FAIL));
        List<ClusterNode> ofNewcomer = new ArrayList<>(dead.stream()
                .map(node -> node.id().equals(Sample.M1) ? node.withSlots(SlotSet.EMPTY) : node)
                .toList());
        ClusterNode newcomer = Sample.master(NEW, SlotSet.EMPTY);
        ofNewcomer.add(newcomer);
        List<ClusterNode> ofOthers = new ArrayList<>(dead);
        ofOthers.add(newcomer);
        List<NodeView> views =
                new ArrayList<>(List.of(new NodeView(NEW, new ClusterTopology(Shape.CLUSTER, ofNewcomer))));
        views.addAll(views(ofOthers, List.of(Sample.M1, NEW)));
        List<NodeId> living = new ArrayList<>(EVERYBODY);
        living.remove(Sample.M1);
        living.add(NEW);
        assertThat(Agreement.of(views, living, List.of()).missing())
                .contains(Reason.of(StepObstacle.OWNER_DEAD, Sample.M1));
    }

    @Test
    void aRemovedNodeMayNotBeListedAnyMore() {
        List<NodeId> others =
                EVERYBODY.stream().filter(node -> !node.equals(Sample.R3)).toList();
        assertThat(Agreement.of(views(OLD, List.of(Sample.R3)), others, List.of(Sample.R3))
                        .missing()
                        .map(Reason::what))
                .contains(StepObstacle.LEARNT_AGAIN);
    }

    @Test
    void allNameTheSameOwners() {
        List<NodeView> views = new ArrayList<>(views(OLD, List.of(Sample.M1)));
        views.add(new NodeView(
                Sample.M1,
                new ClusterTopology(
                        Shape.CLUSTER,
                        OLD.stream()
                                .map(node -> node.id().equals(Sample.M1)
                                        ? node.withSlots(SlotSet.ofSlots(List.of(1)))
                                        : node)
                                .toList())));
        assertThat(Agreement.of(views, EVERYBODY, List.of()).missing()).contains(Reason.of(StepObstacle.OWNERS_DIFFER));
    }

    private static List<NodeView> silent(NodeId node, NodeFlag flag) {
        return views(changed(node, known -> with(known, flag)), List.of(node));
    }

    private static List<ClusterNode> changed(NodeId id, UnaryOperator<ClusterNode> change) {
        return OLD.stream()
                .map(node -> node.id().equals(id) ? change.apply(node) : node)
                .toList();
    }

    private static ClusterNode with(ClusterNode node, NodeFlag flag) {
        EnumSet<NodeFlag> flags = EnumSet.copyOf(node.flags());
        flags.add(flag);
        return node.withFlags(flags);
    }

    private static List<NodeView> views(List<ClusterNode> nodes, List<NodeId> silent) {
        return nodes.stream()
                .filter(node -> !silent.contains(node.id()))
                .map(node -> new NodeView(node.id(), new ClusterTopology(Shape.CLUSTER, nodes)))
                .toList();
    }
}
