package org.clusterarium.model.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Shard;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.check.StatusLight.Answer;
import org.clusterarium.model.check.StatusLight.Question;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProbeReport.Outage;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Sentinels;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class StatusLightTest {
    private static final SlotRange ALL = new SlotRange(0, 16_383);
    private static final NodeId ONE = new NodeId("1".repeat(40));
    private static final NodeId TWO = new NodeId("2".repeat(40));

    /** Each node holds itself for the master of some slots. */
    private static DeploymentSnapshot claims(SlotRange one, SlotRange two, ProbeReport probe) {
        ClusterTopology view = topology(ONE, one);
        return new DeploymentSnapshot(
                1_000_000,
                view,
                List.of(),
                Map.of(),
                new ClusterHealth(true, SlotSet.of(one), 2),
                probe,
                Map.of(ONE, view, TWO, topology(TWO, two)));
    }

    private static DeploymentSnapshot whole(ProbeReport probe) {
        ClusterTopology view = topology(ONE, ALL);
        return new DeploymentSnapshot(
                1_000_000,
                view,
                List.of(),
                Map.of(),
                new ClusterHealth(true, SlotSet.ALL, 2),
                probe,
                Map.of(ONE, view));
    }

    private static ClusterTopology topology(NodeId owner, SlotRange slots) {
        return org.clusterarium.model.parse.ClusterNodesParser.parse(
                owner.value() + " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected " + slots + "\n");
    }

    @Test
    void twoMastersOfTheSameSlotsAreReported() {
        List<StatusLight> lights = StatusLight.of(claims(ALL, new SlotRange(0, 99), ProbeReport.NONE));

        assertThat(lights)
                .extracting(StatusLight::question, StatusLight::answer, StatusLight::figure)
                .containsExactly(
                        tuple(Question.SERVED, Answer.YES, 0L),
                        tuple(Question.ONE_MASTER, Answer.NO, 100L),
                        tuple(Question.AGREED, Answer.NO, 0L));
    }

    @Test
    void missingEvidenceIsNotHealthy() {
        DeploymentSnapshot silent = new DeploymentSnapshot(
                1_000_000, topology(ONE, ALL), List.of(), Map.of(), ClusterHealth.UNKNOWN, ProbeReport.NONE);

        assertThat(StatusLight.of(silent))
                .extracting(StatusLight::question, StatusLight::answer)
                .containsExactly(
                        tuple(Question.SERVED, Answer.NO),
                        tuple(Question.ONE_MASTER, Answer.UNKNOWN),
                        tuple(Question.AGREED, Answer.UNKNOWN));
    }

    @Test
    void lostWritesAreUnknownWhileThereAreTwoMasters() {
        ProbeReport before = new ProbeReport(10, 0, OptionalLong.of(0), List.of());

        assertThat(StatusLight.of(claims(ALL, ALL, before)))
                .contains(new StatusLight(Question.WRITES_KEPT, Answer.UNKNOWN, 0));
        assertThat(StatusLight.of(whole(before))).contains(new StatusLight(Question.WRITES_KEPT, Answer.YES, 0));
    }

    /** As where Sentinels have replaced a master that was cut off, and clients still reach it. */
    @Test
    void lostWritesAreUnknownWhileThereAreTwoMastersOutsideACluster() {
        ProbeReport before = new ProbeReport(10, 0, OptionalLong.of(0), List.of());

        assertThat(StatusLight.of(servers(before, ONE, TWO)))
                .contains(new StatusLight(Question.WRITES_KEPT, Answer.UNKNOWN, 0));
        assertThat(StatusLight.of(servers(before, ONE))).contains(new StatusLight(Question.WRITES_KEPT, Answer.YES, 0));
    }

    private static DeploymentSnapshot judged(DeploymentSnapshot poll, Service service) {
        return poll.with(new Sentinels(3).reports())
                .withStretches(List.of(
                        new Stretch(new Shard(1, "shop", List.of(ONE, TWO)), SlotSet.ALL, service, Span.at(0))));
    }

    @Test
    void aMasterThatSentinelsHaveReplacedAndThatStillTakesWritesIsReported() {
        DeploymentSnapshot two = judged(servers(ProbeReport.NONE, ONE, TWO), new Service.Contested(ONE, TWO));
        DeploymentSnapshot one = judged(servers(ProbeReport.NONE, ONE, TWO), Service.SERVED);

        assertThat(StatusLight.of(two)).contains(new StatusLight(Question.SOLE_MASTER, Answer.NO, 2));
        assertThat(StatusLight.of(one)).contains(new StatusLight(Question.SOLE_MASTER, Answer.YES, 0));
    }

    private static DeploymentSnapshot servers(ProbeReport probe, NodeId... masters) {
        ClusterTopology all = new ClusterTopology(
                Shape.REPLICATION,
                Stream.of(masters)
                        .flatMap(master -> topology(master, ALL).nodes().stream())
                        .map(node -> node.withSlots(SlotSet.EMPTY))
                        .toList());
        Map<NodeId, NodeStatus> nodes = Stream.of(masters)
                .collect(Collectors.toMap(
                        Function.identity(),
                        id -> new NodeStatus(
                                id, ProcessState.RUNNING, true, 0, 0, 0, 0, 0, OptionalLong.empty(), true, "", false)));
        return new DeploymentSnapshot(
                1_000_000, all, List.of(), nodes, new ClusterHealth(true, SlotSet.EMPTY, 0), probe);
    }

    @Test
    void lostWritesAreKnownOnlyWhenNoOutageLasts() {
        Outage over = new Outage(ALL, 100, OptionalLong.of(200));
        Outage running = new Outage(ALL, 400_000, OptionalLong.empty());
        ProbeReport healed = new ProbeReport(10, 2, OptionalLong.of(3), List.of(over));
        ProbeReport again = new ProbeReport(10, 2, OptionalLong.of(3), List.of(over, running));

        assertThat(StatusLight.of(whole(healed)))
                .contains(
                        new StatusLight(Question.WRITES_KEPT, Answer.NO, 3),
                        new StatusLight(Question.TAKES_WRITES, Answer.YES, 0));
        assertThat(StatusLight.of(whole(again)))
                .contains(
                        new StatusLight(Question.WRITES_KEPT, Answer.UNKNOWN, 0),
                        new StatusLight(Question.TAKES_WRITES, Answer.NO, 0));
    }
}
