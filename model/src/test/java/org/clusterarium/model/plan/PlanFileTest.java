package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.clusterarium.model.plan.Clusters.id;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.clusterarium.model.EachKind;
import org.clusterarium.model.Sample;
import org.clusterarium.model.Seeds;
import org.clusterarium.model.plan.Balance.MoveReason;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanFileTest {
    private static final EmptyNode NEWCOMER =
            new EmptyNode(id(50), NodeAddress.of("fe80::1%eth0", 7_050), "host with spaces");

    @Test
    void everyPlanComesBackAsItWas() {
        Seeds.each(60, random -> {
            long seed = random.nextLong();
            int masters = random.nextInt(2, 21);
            ClusterTopology topology = Clusters.random(new SplittableRandom(seed), masters, false);
            Plan plan = RebalancePlanner.plan(ClusterPicture.of(topology), RebalanceRequest.bySlots());
            assertThat(read(text(plan))).isEqualTo(plan);
        });
    }

    @Test
    void everyKindOfStepComesBackAsItWas() throws IOException {
        assertThat(read(text(everyStep()))).isEqualTo(everyStep());
    }

    @Test
    void anEarlierRemovalAtASentinelIsReadWithoutSettings() throws IOException {
        String earlier = Files.readString(Path.of("src/test/resources/earlier/ffe57a52/every-step.clusterarium-plan"));

        assertThat(read(earlier).steps())
                .anyMatch(step -> step instanceof SentinelStep.Remove remove
                        && remove.settings().isEmpty());
    }

    @Test
    void everyTextThatIsCutOffIsRefused() throws IOException {
        String text = text(everyStep());
        for (int length = 0; length < text.length(); length++) {
            String cut = text.substring(0, length);
            assertThatExceptionOfType(MalformedTextException.class).isThrownBy(() -> read(cut));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clusterarium-plan 2      | clusterarium-plan 3       | a later release of Clusterarium wrote this plan
            clusterarium-plan 2      | something else            | this is no plan
            kind UNDO                | kind WISH                 | no such PlanKind: 'WISH'
            move-slots               | teleport-slots            | no such planstep: 'teleport-slots'
            3-5,16383                | 3-5,16384                 | not a slot range: '16384'
            3-5,16383                | -                         | needs slots
            agreement nodes: 7       | agreement nodes: 7 8      | more words than expected
            agreement nodes: 7       | agreement members: 7      | expected 'nodes:'
            ORDERLY                  | POLITELY                  | no such FailoverMode
            7050 17050               | 70500 17050               | not a port
            balance 1                | balance 2                 | neither 0 nor 1
            """)
    void anErrorIsReportedWithItsLine(String right, String wrong, String complaint) throws IOException {
        String text = text(everyStep());
        assertThat(text).contains(right);
        String changed = text.replace(right, wrong);
        assertThatExceptionOfType(MalformedTextException.class)
                .isThrownBy(() -> read(changed))
                .withMessageContaining("Plan, line ")
                .withMessageContaining(complaint);
    }

    @Test
    void aPlanFitsTheClusterItWasMadeForAndSaysWhatChanged() {
        ClusterTopology topology = Clusters.fresh(3, 1, 1);
        Plan plan = RebalancePlanner.plan(ClusterPicture.of(topology), RebalanceRequest.bySlots());
        assertThat(PlanStaleness.of(plan, topology, any -> true).differences()).isEmpty();

        SlotMove first = plan.moves().get(0);
        ClusterTopology applied = Projection.after(topology, plan, plan.steps().subList(0, 1));
        assertThat(PlanStaleness.of(plan, applied, any -> true).isBlocking())
                .describedAs("what is done already does not hinder")
                .isFalse();
        assertThat(PlanStaleness.of(plan, applied, any -> true).differences())
                .extracting(difference -> difference.reason().text())
                .containsExactly("slots have new owners since the plan was made");

        ClusterTopology stolen = Clusters.change(topology, first.source(), node -> node.withSlots(SlotSet.EMPTY));
        assertBlocked(plan, stolen, first.source() + " no longer owns these slots");
        assertBlocked(plan, Clusters.failed(topology, first.target()), "is no longer a reachable master");
        ClusterTopology smaller = topology.with(topology.nodes().stream()
                .filter(node -> !node.id().equals(id(6)))
                .toList());
        assertBlocked(plan, smaller, "has left the deployment");
        ClusterTopology other =
                new ClusterTopology(Shape.CLUSTER, List.of(Clusters.node(70, 1, Optional.empty(), SlotSet.ALL)));
        assertBlocked(plan, other, "another cluster");
        Plan failover =
                FailoverPlanner.plan(ClusterPicture.of(topology), new FailoverRequest(id(0), Optional.empty(), false));
        assertBlocked(failover, Projection.after(topology, failover), "is no longer a replica of");
    }

    @Test
    void anUndoPlanRestoresTheFirstState() {
        Seeds.each(60, random -> {
            int done = random.nextInt(0, 10);
            ClusterTopology topology = Clusters.random(random, 4, false);
            ClusterPicture picture = ClusterPicture.of(topology);
            Plan plan = random.nextBoolean()
                    ? RebalancePlanner.plan(picture, RebalanceRequest.bySlots())
                    : AddNodePlanner.asMaster(picture, NEWCOMER, Optional.of(RebalanceRequest.bySlots()));
            List<PlanStep> steps =
                    plan.steps().subList(0, Math.min(done, plan.steps().size()));
            UndoPlanner.Undo undo = UndoPlanner.undo(plan, topology, steps);
            ClusterTopology there = Projection.after(topology, plan, steps);
            assertThat(Projection.after(there, undo.plan())).isEqualTo(topology);
            assertThat(PlanStaleness.of(undo.plan(), there, any -> true).differences())
                    .isEmpty();
            assertThat(undo.irreversible()).isEmpty();
        });
    }

    @Test
    void stepsThatCannotBeUndoneAreNamed() {
        ClusterTopology topology = Clusters.fresh(3, 0, 1);
        Plan plan = RemoveNodePlanner.plan(
                ClusterPicture.of(topology), new RemoveNodeRequest(id(0), Measure.SLOTS, false, true));
        UndoPlanner.Undo undo = UndoPlanner.undo(plan, topology);
        assertThat(undo.irreversible()).hasSize(3);
        Plan failover =
                FailoverPlanner.plan(ClusterPicture.of(topology), new FailoverRequest(id(0), Optional.empty(), false));
        assertThat(Projection.after(
                                Projection.after(topology, failover),
                                UndoPlanner.undo(failover, topology).plan())
                        .masters())
                .extracting(ClusterNode::id)
                .containsExactly(id(0), id(1), id(2));
    }

    private static void assertBlocked(Plan plan, ClusterTopology now, String reason) {
        PlanStaleness staleness = PlanStaleness.of(plan, now, any -> true);
        assertThat(staleness.isBlocking()).isTrue();
        assertThat(staleness.differences())
                .anyMatch(difference ->
                        difference.blocking() && difference.reason().text().contains(reason));
    }

    private static Plan everyStep() {
        List<PlanStep> steps = new ArrayList<>(EachKind.of(PlanStep.class));
        steps.add(new PlanStep.ImportKeys(NodeAddress.of("10.0.0.9", 6_379), true, false, 0, 0));
        steps.add(new PlanStep.DeleteCopies(id(1), id(50), SlotSet.ALL, false));
        steps.add(new PlanStep.DeleteCopies(id(1), id(50), SlotSet.ALL, true));
        List<PlannedNode> nodes = List.of(
                new PlannedNode(id(1), NodeAddress.of("10.0.0.1", 7_001), "h1"),
                new PlannedNode(id(50), NEWCOMER.address(), NEWCOMER.host()));
        Balance balance = new Balance(
                Measure.TRAFFIC,
                List.of(new Balance.Load(id(1), 9, 4, 5)),
                List.of(new MoveReason(id(1), id(50), MoveReason.Cause.HOT_SLOT, 866, 31)));
        return new Plan(
                PlanKind.UNDO,
                new DeploymentIdentity(List.of(id(1)), 9, -5),
                nodes,
                steps,
                Optional.of(balance),
                List.of(id(2)),
                List.of());
    }

    private static String text(Plan plan) throws IOException {
        StringBuilder out = new StringBuilder();
        Plan.file().write(plan, out);
        return out.toString();
    }

    private static Plan read(String text) throws IOException {
        return Plan.file().read(new StringReader(text));
    }

    @Test
    void aDeadReplicaThatOnlyTheMonitorRemembersHasNotJoined() {
        ClusterNode master = Sample.master(Sample.M1, SlotSet.EMPTY);
        ClusterTopology surveyed = new ClusterTopology(Shape.REPLICATION, List.of(master));
        ClusterTopology polled = surveyed.with(List.of(master, Sample.replica(Sample.R1, Sample.M1)));
        Plan plan = new Plan(PlanKind.CONFIGURE, DeploymentIdentity.of(surveyed), List.of(), List.of());

        assertThat(PlanStaleness.withoutSilentStrangers(plan, polled, Sample.M1::equals))
                .isEqualTo(surveyed);
        assertThat(PlanStaleness.withoutSilentStrangers(plan, polled, any -> true))
                .isEqualTo(polled);
    }
}
