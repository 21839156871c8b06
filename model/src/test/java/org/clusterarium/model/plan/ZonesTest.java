package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.model.Sample;
import org.clusterarium.model.check.PlacementCheck;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.DomainLines;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.observe.HostGrouping;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.PlannedShard;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.recording.RecordingCodec;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class ZonesTest {
    private static FailureDomains given(String machines, String zones) {
        return new FailureDomains(lines(machines), lines(zones));
    }

    private static Map<String, String> lines(String text) {
        return DomainLines.parse(text.lines().toList(), number -> "line " + number, address -> "twice " + address);
    }

    private static NodeAddress at(int host) {
        return NodeAddress.of("10.0.0." + host, 6379);
    }

    private static NodeId id(int host) {
        return AddressId.of(at(host));
    }

    /** Masters on the hosts 1 to 3, and their replicas on 4 to 6. */
    private static ClusterTopology cluster() {
        List<ClusterNode> nodes = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            nodes.add(ClusterNode.of(
                    id(i),
                    at(i),
                    NodeFlag.MASTER,
                    Optional.empty(),
                    SlotSet.of(ReplicaPlacementPlanner.allocate(3).get(i - 1))));
            nodes.add(ClusterNode.of(id(i + 3), at(i + 3), NodeFlag.REPLICA, Optional.of(id(i)), SlotSet.EMPTY));
        }
        return new ClusterTopology(Shape.CLUSTER, nodes);
    }

    /** @param letters the zone of each host */
    private static FailureDomains reported(String letters) {
        Map<NodeId, String> zones = new TreeMap<>();
        IntStream.range(0, letters.length()).forEach(i -> zones.put(id(i + 1), letters.substring(i, i + 1)));
        return FailureDomains.NONE.withReported(cluster(), zones);
    }

    private static ClusterPicture picture(String letters) {
        return new ClusterPicture(cluster(), reported(letters), Map.of(), ClusterPicture.SlotFigures.UNKNOWN);
    }

    @Test
    void eachRiskOfAZoneIsOneFinding() {
        assertThat(PlacementCheck.check(cluster(), reported("abcbca"))).isEmpty();
        assertThat(PlacementCheck.check(cluster(), reported("abcacb")))
                .containsExactly(new PlacementFinding.ReplicasInZoneOfMaster(id(1), "a"));
        assertThat(PlacementCheck.check(cluster(), reported("aabbba")))
                .containsExactly(new PlacementFinding.MajorityInOneZone("a", 2, 3));
        assertThat(PlacementCheck.check(cluster(), reported("aaaaaa")))
                .containsExactly(new PlacementFinding.OneZone("a"));
        assertThat(PlacementCheck.check(cluster(), reported("abcbc")))
                .containsExactly(new PlacementFinding.ZoneUnknown(List.of(id(6))));
        assertThat(reported("abcbc").spansZones(cluster())).isFalse();
    }

    @Test
    void containersShareTheirMachineAndItsZoneWhateverTheyReport() {
        FailureDomains domains = given("vm1 = 10.0.0.1, 10.0.0.4:6379", "x = vm1")
                .withReported(cluster(), Map.of(id(1), "a", id(2), "b", id(3), "c", id(5), "c", id(6), "b"));

        assertThat(domains.zoneOf(at(1))).contains("x");
        assertThat(PlacementCheck.check(cluster(), domains))
                .containsExactly(new PlacementFinding.ReplicasOnHostOfMaster(id(1), "vm1"));
    }

    @Test
    void aRecordingKeepsMachinesAndZones() throws IOException {
        FailureDomains domains = given("vm1 = 10.0.0.1 10.0.0.4", "a = vm1\nb = 10.0.0.2 10.0.0.4:6379");
        DeploymentSnapshot polled = Sample.snapshot(0, cluster())
                .withHosts(IntStream.rangeClosed(1, 6)
                        .mapToObj(i -> new HostStatus(
                                new Host(at(i).host(), at(i).host()), ProcessState.UNKNOWN, 0, List.of(id(i))))
                        .toList());
        StringBuilder text = new StringBuilder();
        RecordingCodec.write(
                new Recording("one", 0, 1, List.of(HostGrouping.apply(polled, domains)), List.of(), List.of()), text);

        FailureDomains read = FailureDomains.of(RecordingCodec.read(new StringReader(text.toString()))
                .snapshots()
                .getFirst());

        assertThat(cluster().nodes()).allSatisfy(node -> {
            assertThat(read.machineOf(node)).isEqualTo(domains.machineOf(node));
            assertThat(read.zoneOf(node)).isEqualTo(domains.zoneOf(node));
        });
    }

    @Test
    void aNewClusterSurvivesAnyZoneInWhateverOrderItsNodesAreNamed() {
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            int replicas = 1 + random.nextInt(2);
            int count = 3 * (1 + random.nextInt(3)) * (replicas + 1);
            List<Candidate> nodes = new ArrayList<>(IntStream.range(0, count)
                    .mapToObj(i -> new Candidate(at(i + 1), "h" + i % 6, Optional.of("z" + i % 3)))
                    .toList());
            Collections.shuffle(nodes, random);

            List<PlannedShard> shards = ReplicaPlacementPlanner.place(nodes, replicas, seed);

            assertThat(shards)
                    .as("seed " + seed)
                    .allSatisfy(shard -> assertThat(shard.replicas())
                            .map(Candidate::zone)
                            .doesNotContain(shard.master().zone()));
            assertThat(shards.stream()
                            .collect(Collectors.groupingBy(
                                    shard -> shard.master().zone(), Collectors.counting()))
                            .values())
                    .containsOnly(shards.size() / 3L);
        }
    }

    @Test
    void aNewReplicaGoesToTheMasterThatLacksOneInAnotherZone() {
        EmptyNode newcomer = new EmptyNode(id(7), at(7), "10.0.0.7", Optional.of("a"));

        assertThat(AddNodePlanner.asReplica(picture("abcbba"), newcomer, Optional.empty())
                        .steps())
                .contains(new PlanStep.Replicate(id(7), id(2)));
        assertThat(AddNodePlanner.asReplica(picture("abcbac"), newcomer, Optional.empty())
                        .steps())
                .contains(new PlanStep.Replicate(id(7), id(3)));
    }

    @Test
    void maintenanceHandsOverWholeZones() {
        Plan plan = MaintenancePlanner.zoneByZone(picture("abcbca"), List.of("b"), false, "");

        assertThat(plan.steps())
                .filteredOn(PlanStep.HandOver.class::isInstance)
                .containsExactly(new PlanStep.HandOver("b", List.of(id(2), id(4))));
        assertThatThrownBy(() -> MaintenancePlanner.zoneByZone(picture("abcacb"), List.of(), false, ""))
                .hasMessageContaining("no replica outside a");
        assertThatThrownBy(() -> MaintenancePlanner.zoneByZone(picture("abcbc"), List.of(), false, ""))
                .hasMessageContaining("zone of 10.0.0.6 is unknown");
    }

    @Test
    void linesAreReadAsTheyAreWrittenAndMistakesAreNamed() {
        Map<String, String> names = lines("a=localhost,[::1]:7000\n\nb = db-1  ::2");

        assertThat(names).isEqualTo(Map.of("127.0.0.1", "a", "[::1]:7000", "a", "db-1", "b", "::2", "b"));
        assertThat(lines(DomainLines.text(names))).isEqualTo(names);
        for (String wrong : List.of("a", "a=", "=db", "a b=db", "a=db:99999", "a=redis://u:secret@db:1")) {
            assertThatThrownBy(() -> lines("x=y\n" + wrong)).as(wrong).hasMessage("line 2");
        }
        assertThatThrownBy(() -> lines("a=db\nb=db")).hasMessage("twice db");
    }
}
