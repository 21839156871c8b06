package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.kubernetes.PodMap;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.plan.ClusterPicture.Watching;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.preview.KubernetesRisk;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.OperatorHabit;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.Sentinels;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class KubernetesPlansTest {
    private static final Pod.Container SERVER = new Pod.Container("redis", 6379, false, 0, Optional.empty());
    private static final Pod.Container SENTINEL = new Pod.Container("sentinel", 26379, true, 0, Optional.empty());

    private Map<String, String> labels = Map.of();
    private List<Pod.Owner> owners = List.of(new Pod.Owner("apps/v1", "StatefulSet", "shop"));

    @Test
    void podsAreEvictedOneAtATimeAndNeverWithAMaster() {
        ClusterPicture picture = cluster();
        for (Plan plan : List.of(
                MaintenancePlanner.plan(picture, List.of(), true),
                MaintenancePlanner.nodeByNode(picture, List.of(), false))) {
            assertThat(evicted(plan)).hasSize(6).doesNotHaveDuplicates();
            assertThat(plan.steps()).noneMatch(PlanStep.HandOver.class::isInstance);
            for (int i = 0; i < plan.steps().size(); i++) {
                if (plan.steps().get(i) instanceof PlanStep.Evict evict) {
                    ClusterTopology then = Projection.after(
                            picture.topology(), plan, plan.steps().subList(0, i));
                    assertThat(then.slotsOf(evict.nodes().getFirst()).isEmpty()).isTrue();
                    assertThat(plan.steps().get(i + 2)).isEqualTo(new PlanStep.AwaitReturn(evict.nodes()));
                }
            }
        }
    }

    @Test
    void aPodThatWouldNotComeBackIsNotEvicted() {
        for (List<Pod.Owner> makers :
                List.of(List.<Pod.Owner>of(), List.of(new Pod.Owner("apps/v1", "ReplicaSet", "shop-5d8")))) {
            owners = makers;
            assertThatExceptionOfType(RefusedException.class)
                    .isThrownBy(() -> MaintenancePlanner.plan(cluster(), List.of(), false))
                    .withMessageContaining("belongs to no StatefulSet");
        }
    }

    @Test
    void aSentinelRestartsWithItsServerOrInItsOwnPod() {
        for (boolean isBeside : List.of(true, false)) {
            ClusterPicture picture = watched(isBeside, "192.0.2.1");
            for (Plan plan : List.of(
                    MaintenancePlanner.plan(picture, List.of(), false),
                    MaintenancePlanner.nodeByNode(picture, List.of(), false))) {
                assertThat(evicted(plan)).hasSize(isBeside ? 3 : 6).doesNotHaveDuplicates();
                assertThat(plan.steps())
                        .filteredOn(SentinelStep.Restart.class::isInstance)
                        .hasSize(3)
                        .allMatch(step -> ((SentinelStep.Restart) step).withHost());
            }
        }
    }

    @Test
    void serversThatKnowEachOtherByTheAddressesOfTheirPodsAreNotEvicted() {
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> MaintenancePlanner.nodeByNode(
                        watched(true, Sentinels.server(2).host()), List.of(), false))
                .withMessageContaining("replica-announce-ip");
    }

    @Test
    void anOperatorIsNamedOnlyForChangesThatItUndoes() {
        PlanStep uneven = move(SlotSet.of(new SlotRange(0, 99)));
        PlanStep drain = move(cluster().topology().slotsOf(id(1)));
        assertThat(undone(cluster(), PlanKind.RESHARD, uneven)).isEmpty();

        labels = Map.of("valkey.io/cluster", "shop");
        assertThat(undone(cluster(), PlanKind.RESHARD, uneven))
                .containsExactly(
                        new KubernetesRisk.OperatorUndoes(
                                "valkey-operator",
                                OperatorHabit.EVENS_SLOTS,
                                "kubectl --context 'my lab' --namespace store annotate --overwrite valkeyclusters.valkey.io/shop valkey.io/pause-reconciliation=true"));
        assertThat(undone(cluster(), PlanKind.FAILOVER, new PlanStep.Failover(id(4), id(1), FailoverMode.ORDERLY)))
                .isEmpty();

        labels = Map.of("redis_setup_type", "cluster", "app", "orders-follower");
        assertThat(undone(cluster(), PlanKind.RESHARD, uneven)).isEmpty();
        assertThat(undone(cluster(), PlanKind.RESHARD, drain))
                .singleElement()
                .asString()
                .contains("FILLS_EMPTY_MASTERS", "/orders rediscluster.opstreelabs.in/skip-reconcile=true");
    }

    @Test
    void rolesThatBypassTheSentinelsAreUndoneButMaintenanceIsNot() {
        labels = Map.of("app", "redis-ha");
        ClusterPicture picture = watched(true, "192.0.2.1");
        PlanStep detach = new PlanStep.Detach(AddressId.of(Sentinels.server(2)), AddressId.of(Sentinels.server(1)));

        assertThat(undone(picture, PlanKind.REMOVE_NODE, detach))
                .containsExactly(new KubernetesRisk.OperatorUndoes("redis-ha", OperatorHabit.STOPS_OTHER_ROLES, ""));
        assertThat(undone(
                        picture,
                        PlanKind.MAINTENANCE,
                        MaintenancePlanner.nodeByNode(picture, List.of(), false)
                                .steps()
                                .toArray(PlanStep[]::new)))
                .isEmpty();
    }

    @Test
    void aRestartUndoesAnOptionOnlyOnKubernetes() {
        PlanStep option = new PlanStep.Configure(id(1), "timeout", "60", "0");

        assertThat(undone(cluster(), PlanKind.CONFIGURE, option)).containsExactly(new KubernetesRisk.RestartUndoes());
        assertThat(undone(cluster().with(PodMap.NONE), PlanKind.CONFIGURE, option))
                .isEmpty();
    }

    private static List<Risk> undone(ClusterPicture picture, PlanKind kind, PlanStep... steps) {
        Plan.PlanBuilder plan = Plan.PlanBuilder.of(kind, picture);
        List.of(steps).forEach(plan::add);
        return PlanPreview.of(plan.build(), picture, MoveRates.DEFAULT).risks().stream()
                .filter(risk ->
                        risk instanceof KubernetesRisk.OperatorUndoes || risk instanceof KubernetesRisk.RestartUndoes)
                .toList();
    }

    private static PlanStep move(SlotSet slots) {
        return new PlanStep.MoveSlots(new SlotMove(id(1), id(2), slots));
    }

    private static List<String> evicted(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step instanceof PlanStep.Evict evict ? Stream.of(evict.pod()) : Stream.empty())
                .toList();
    }

    private static NodeAddress at(int pod) {
        return NodeAddress.of("10.0.0." + pod, 6379);
    }

    private static NodeId id(int pod) {
        return AddressId.of(at(pod));
    }

    /** Masters in the pods 1 to 3, and their replicas in 4 to 6. Each Kubernetes node has a master, and a replica of another one. */
    private ClusterPicture cluster() {
        List<ClusterNode> nodes = new ArrayList<>();
        Map<NodeId, String> hosts = new HashMap<>();
        Map<String, Pod> pods = new HashMap<>();
        for (int i = 1; i <= 6; i++) {
            nodes.add(
                    i <= 3
                            ? ClusterNode.of(
                                    id(i),
                                    at(i),
                                    NodeFlag.MASTER,
                                    Optional.empty(),
                                    SlotSet.of(
                                            ReplicaPlacementPlanner.allocate(3).get(i - 1)))
                            : ClusterNode.of(id(i), at(i), NodeFlag.REPLICA, Optional.of(id(i - 3)), SlotSet.EMPTY));
            String host = "node" + (i <= 3 ? i : i + 1) % 3;
            hosts.put(id(i), host);
            pods.put(at(i).hostAndPort(), pod("shop-" + i, at(i).host(), host, SERVER));
        }
        return new ClusterPicture(
                        new ClusterTopology(Shape.CLUSTER, nodes), hosts, Map.of(), ClusterPicture.SlotFigures.UNKNOWN)
                .with(new PodMap("my lab", "store", pods));
    }

    private ClusterPicture watched(boolean isBeside, String podIp) {
        SentinelReports reports = new Sentinels(3).reports();
        Map<String, Pod> pods = new HashMap<>();
        for (int i = 1; i <= 3; i++) {
            String host = Sentinels.server(i).host();
            Pod both = pod("cache-" + i, podIp, host, SERVER, SENTINEL);
            pods.put(Sentinels.server(i).hostAndPort(), isBeside ? both : pod("cache-" + i, podIp, host, SERVER));
            pods.put(
                    Sentinels.sentinel(i).hostAndPort(), isBeside ? both : pod("sentinel-" + i, podIp, host, SENTINEL));
        }
        return ClusterPicture.of(MergedView.of(SentinelViews.of(reports)))
                .with(new PodMap("my lab", "store", pods))
                .with(Watching.by(reports));
    }

    private Pod pod(String name, String ip, String node, Pod.Container... containers) {
        return new Pod(
                name,
                name,
                ip,
                new Pod.Node(node, "", Optional.empty()),
                new Pod.Status(true, false, "", 0),
                List.of(containers),
                labels,
                Map.of(),
                owners,
                Map.of());
    }
}
