package org.clusterarium.test.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.testservers.KubeCluster.ADMIN;
import static org.clusterarium.testservers.KubeCluster.DBA;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.test.kubernetes.ClusterInPods.Pod;
import org.clusterarium.test.operation.Program;
import org.clusterarium.test.operation.Program.Outcome;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.KubeCluster;
import org.clusterarium.testservers.KubeCluster.Chart;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The program on a real Kubernetes cluster. The tests share one, because it is slow to start. They have an order, because a killed node does not come back. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesTest {
    private static final int AT_RISK = 4;
    private static final int KEYS = 2000;
    private static final List<String> ALL_KEYS =
            IntStream.rangeClosed(1, KEYS).mapToObj(Integer::toString).toList();
    private static final Chart SHOP = Chart.BITNAMI_CLUSTER;

    @TempDir
    private static Path folder;

    private static KubeCluster kube;
    private static ClusterInPods shop;
    private static Program program;

    @BeforeAll
    static void start() throws IOException {
        kube = KubeCluster.start(folder.resolve("cluster"));
        kube.deploy(SHOP, Chart.BITNAMI_SENTINEL, Chart.SPOTAHOME_SENTINEL);
        shop = new ClusterInPods(kube, SHOP);
        shop.fill(KEYS);
        program = new Program(Files.createDirectory(folder.resolve("program")));
        program.environment().put("KUBECONFIG", kube.kubeconfig().toString());
    }

    @AfterAll
    static void stop() throws IOException {
        if (kube != null) {
            kube.close();
        }
    }

    @Test
    @Order(1)
    void theCheckSeesEachReplicaOnTheNodeOfItsMaster() {
        Outcome check = program.run(words(DBA, SHOP, "cluster check --json"));

        assertThat(check.code()).as(check.output()).isEqualTo(AT_RISK);
        assertThat(findings(check, "ReplicasOnHostOfMaster"))
                .hasSize(3)
                .allMatch(text -> text.contains("redis-cluster-"))
                .anyMatch(text -> text.contains("node1"))
                .anyMatch(text -> text.contains("node2"))
                .anyMatch(text -> text.contains("node3"));
    }

    @Test
    @Order(1)
    void aSecretIsNotReadWithoutConsent() {
        Outcome check = program.run("cluster", "check", "--context", DBA, "--namespace", SHOP.namespace());

        assertThat(check.code()).as(check.output()).isNotIn(0, AT_RISK);
        assertThat(check.output()).contains("--read-secrets");
    }

    @Test
    @Order(1)
    void theInstalledPackageLogsInWithAnExecPlugin() {
        Outcome check = program.runInstalled(words(DBA, SHOP, "cluster check"));

        assertThat(check.code()).as(check.output()).isEqualTo(AT_RISK);
        assertThat(check.output()).contains("keys in 3 masters");
    }

    @ParameterizedTest
    @Order(1)
    @EnumSource(names = {"BITNAMI_SENTINEL", "SPOTAHOME_SENTINEL"})
    void sentinelsAndTheirServersAreFound(Chart chart) {
        Outcome check = program.run(words(DBA, chart, "sentinel check --json"));

        assertThat(check.code()).as(check.output()).isZero();
        assertThat(document(check).get("troubles")).as(check.output()).isEmpty();
    }

    @Test
    @Order(2)
    @Tag("nightly")
    void fixReunitesPodsThatAllHaveNewAddresses() {
        kube.deploy(Chart.OPSTREE_CLUSTER);
        ClusterInPods orders = new ClusterInPods(kube, Chart.OPSTREE_CLUSTER);
        orders.fill(KEYS);
        orders.replaceAllPods();
        Pod client = orders.pods().getFirst();
        Await.until(
                "the cluster is down",
                30,
                () -> orders.shell(client, "redis-cli cluster info").contains("cluster_state:fail"));

        succeed(DBA, Chart.OPSTREE_CLUSTER, "cluster fix --yes");

        orders.requireKeys(client, ALL_KEYS);
        for (Pod pod : orders.pods()) {
            Await.until(
                    pod + " has no broken link",
                    20,
                    () -> !orders.shell(pod, "redis-cli info replication").contains("master_link_status:down"));
        }
    }

    @Test
    @Order(3)
    void aReshardSurvivesTheEvictionOfItsTargetAndLosesNoWrite() throws IOException {
        List<ClusterNode> masters = shop.viewOf(shop.pods().getFirst()).masters();
        ClusterNode source = masters.get(0);
        ClusterNode target = masters.get(1);
        Pod evicted = shop.podOf(target);
        Pod client = shop.podOf(masters.get(2));
        shop.startWriter(client, KEYS + 1);
        String move = "cluster reshard --yes --slots 2000 --throttle 30 --from " + source.id() + " --to " + target.id();

        Outcome outcome;
        try (Program.Run reshard = program.start(words(DBA, SHOP, move))) {
            Await.until(
                    "the first slots have moved",
                    60,
                    () -> !reshard.isAlive()
                            || !shop.viewOf(client).slotsOf(target.id()).equals(target.slots()));
            shop.evict(evicted, folder);
            assertThat(reshard.isAlive()).as(reshard.output()).isTrue();
            outcome = reshard.end();
        }

        List<String> acknowledged = shop.stopWriter(client);
        // 5: done, but the keys could not be counted across the restart
        assertThat(outcome.code()).as(outcome.output()).isIn(0, 5);
        assertThat(shop.pods()).noneMatch(pod -> pod.uid().equals(evicted.uid()));
        assertThat(shop.viewOf(client).slotsOf(source.id()).size())
                .isEqualTo(source.slots().size() - 2000);
        shop.requireKeys(client, ALL_KEYS);
        shop.requireKeys(client, acknowledged);
    }

    @ParameterizedTest
    @Order(4)
    @Tag("nightly")
    @EnumSource(names = {"BITNAMI_CLUSTER", "BITNAMI_SENTINEL"})
    void maintenanceEvictsEachPod(Chart chart) {
        ClusterInPods deployment = new ClusterInPods(kube, chart);
        List<String> before = deployment.pods().stream().map(Pod::uid).toList();

        succeed(DBA, chart, "cluster maintenance --node-by-node --yes");

        assertThat(deployment.pods()).hasSameSizeAs(before).noneMatch(pod -> before.contains(pod.uid()));
        shop.requireKeys(shop.pods().getFirst(), ALL_KEYS);
    }

    @Test
    @Order(5)
    void afterOnePlanTheClusterSurvivesTheDeathOfANode() throws IOException {
        succeed(ADMIN, SHOP, "cluster spread --yes");
        succeed(ADMIN, SHOP, "cluster check");
        Pod client = shop.pods().stream()
                .filter(pod -> !pod.node().equals("node1"))
                .findFirst()
                .orElseThrow();
        List<String> dead = shop.pods().stream()
                .filter(pod -> pod.node().equals("node1"))
                .map(Pod::ip)
                .toList();
        assertThat(hasMasterAt(shop.viewOf(client), dead)).isTrue();

        kube.killNode("node1");

        Await.until("a replica takes over", 40, () -> !hasMasterAt(shop.viewOf(client), dead));
        for (Pod pod : shop.pods()) {
            if (!dead.contains(pod.ip())) {
                Await.until(
                        pod + " knows the new master",
                        20,
                        () -> !hasMasterAt(shop.viewOf(pod), dead)
                                && shop.shell(pod, "redis-cli cluster info").contains("cluster_state:ok"));
            }
        }
        shop.requireKeys(client, ALL_KEYS);
        Outcome check = program.run(words(ADMIN, SHOP, "cluster check --json"));
        assertThat(check.code()).as(check.output()).isEqualTo(AT_RISK);
        assertThat(findings(check, "MasterWithoutReplica")).hasSize(2);
    }

    private static boolean hasMasterAt(ClusterTopology view, List<String> ips) {
        return view.owners().stream()
                .anyMatch(owner -> ips.contains(owner.address().host()));
    }

    private static void succeed(String context, Chart chart, String command) {
        Outcome outcome = program.run(words(context, chart, command));
        assertThat(outcome.code()).as(outcome.output()).isZero();
        assertThat(outcome.output()).doesNotContain(chart.password());
    }

    private static String[] words(String context, Chart chart, String command) {
        return Stream.concat(
                        Stream.of(command.split(" ")),
                        Stream.of("--context", context, "--namespace", chart.namespace(), "--read-secrets"))
                .toArray(String[]::new);
    }

    /** Notes on the error stream can come before the document. */
    private static JsonNode document(Outcome outcome) {
        return JsonMapper.shared()
                .readTree(outcome.output().substring(outcome.output().indexOf('{')));
    }

    private static List<String> findings(Outcome check, String kind) {
        return document(check)
                .get("findings")
                .valueStream()
                .filter(finding -> finding.get("kind").asString().equals(kind))
                .map(finding -> finding.get("text").asString())
                .toList();
    }
}
