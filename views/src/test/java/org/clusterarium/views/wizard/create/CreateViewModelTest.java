package org.clusterarium.views.wizard.create;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.plan.PlanStory;
import org.clusterarium.views.plan.PlanStory.NodeLine;
import org.clusterarium.views.wizard.WizardBench;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CreateViewModelTest {
    private final WizardBench bench = new WizardBench();

    /** Two servers on each of three hosts, of which the first was connected to. */
    @BeforeEach
    void sixEmptyServers() {
        IntStream.range(0, 6).mapToObj(CreateViewModelTest::server).forEach(bench.operations()::offering);
        EmptyNode first = server(0);
        ClusterNode alone = new ClusterNode(
                first.id(),
                first.address(),
                "",
                Set.of(NodeFlag.MASTER, NodeFlag.MYSELF),
                Optional.empty(),
                0,
                0,
                0,
                true,
                SlotSet.EMPTY,
                List.of());
        bench.operations()
                .showing(SampleOperations.survey(
                        DeploymentSnapshot.EMPTY, new ClusterTopology(Shape.CLUSTER, List.of(alone))));
    }

    private static EmptyNode server(int index) {
        String host = "10.0.0." + (1 + index % 3);
        return new EmptyNode(new NodeId("%040x".formatted(index + 1)), new NodeAddress(host, 7000 + index, 0), host);
    }

    @Test
    void sixServersBecomeThreeMastersWithTheirReplicasOnOtherHosts() {
        CreateViewModel request =
                bench.open(new CreateViewModel(List.of(server(0).address()), Locale.ENGLISH));
        assertThat(request.addresses().get())
                .as("where the person is connected")
                .isEqualTo("10.0.0.1:7000");
        request.addresses()
                .set(IntStream.range(0, 6)
                        .mapToObj(index -> server(index).address().hostAndPort())
                        .collect(Collectors.joining("\n")));
        bench.frame().next();
        assertThat(bench.frame().page().get()).isEqualTo(1);
        assertThat(request.possibleReplicas()).containsExactly(0, 1);

        PlanStory story = bench.frame().currentPreview().get().story().orElseThrow();
        assertThat(story.nodes()).extracting(NodeLine::after).containsOnly(0, 5461, 5462);
        for (NodeLine master : story.nodes().stream().filter(NodeLine::master).toList()) {
            assertThat(story.nodes().stream()
                            .filter(node -> node.shard() == master.shard())
                            .map(node -> story.hosts().get(node.id())))
                    .as("hosts of shard %s", master.shard())
                    .doesNotHaveDuplicates()
                    .hasSize(2);
        }
        request.replicas().set(0);
        assertThat(bench.frame().currentPreview().get().story().orElseThrow().nodes())
                .hasSize(6)
                .allMatch(NodeLine::master);
        bench.frame().next();
        assertThat(bench.staged())
                .singleElement()
                .satisfies(plan -> assertThat(plan.kind()).isEqualTo(PlanKind.CREATE));
    }

    @Test
    void tooFewServersAndThoseThatAreNotEmptyAreReportedBesideTheField() {
        CreateViewModel request =
                bench.open(new CreateViewModel(List.of(server(0).address()), Locale.ENGLISH));
        bench.frame().next();
        assertThat(bench.problem())
                .isEqualTo("addresses: A cluster needs at least 3 masters, but you entered only 1 server.");
        request.addresses().set("10.0.0.1:7000 10.0.0.2:7001 10.0.0.9:7009");
        bench.frame().next();
        assertThat(bench.problem()).isEqualTo("addresses: Nobody answers at 10.0.0.9:7009");
        assertThat(bench.frame().page().get()).isZero();
    }
}
