package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.monitor.fleet.FleetWatch;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.window.RemoteConnections;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.kubernetes.PodAccess;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.KubeCluster;
import org.clusterarium.testservers.KubeCluster.Chart;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.wizard.connect.ConnectViewModel;
import org.clusterarium.views.words.IncidentWords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Maintenance and the chaos panel on a real Kubernetes cluster, as a user with rights in one namespace. */
@Tag("nightly")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EvictedPodsTest {
    private static final Chart SHOP = Chart.BITNAMI_CLUSTER;
    private static final Chart CACHE = Chart.BITNAMI_SENTINEL;

    private Optional<KubeCluster> started = Optional.empty();

    @BeforeAll
    void start(@TempDir Path logs) throws IOException {
        started = Optional.of(KubeCluster.start(logs));
        kube().deploy(SHOP, CACHE);
    }

    @AfterAll
    void stop() throws IOException {
        if (started.isPresent()) {
            kube().close();
        }
    }

    @Test
    void maintenanceWaitsForTheBudgetAndThenReplacesEachPodOnce(@TempDir Path folder) {
        kube().shell(SHOP, "shop-redis-cluster-0", "for key in a b c; do redis-cli -c set $key kept; done");
        List<String> before = uids(SHOP);
        setBudget(0);
        Commands commands = commands(folder);

        CompletableFuture<Integer> exit =
                CompletableFuture.supplyAsync(() -> maintain(commands, SHOP), Thread::startVirtualThread);
        Await.until(
                "the wait is explained",
                90,
                () -> exit.isDone() || commands.said().contains("kubectl get pdb"),
                commands::said);
        assertThat(exit).as(commands.said()).isNotDone();
        assertThat(uids(SHOP)).isEqualTo(before);
        setBudget(1);

        assertThat(exit.join()).as(commands.said()).isZero();
        assertThat(uids(SHOP)).hasSize(6).doesNotContainAnyElementsOf(before);
        assertThat(kube().shell(SHOP, "shop-redis-cluster-0", "for key in a b c; do redis-cli -c get $key; done")
                        .lines())
                .containsExactly("kept", "kept", "kept");
        String audit = contentOf(
                Objects.requireNonNull(
                        folder.resolve("state/audit").toFile().listFiles((_, name) -> name.startsWith("audit")))[0]);
        assertThat(audit).contains("EVICT dba bitnami-cluster shop-redis-cluster-5", "disruption budget");
    }

    @Test
    void sentinelsRestartWithTheirServers(@TempDir Path folder) {
        List<String> before = uids(CACHE);
        Commands commands = commands(folder);

        assertThat(maintain(commands, CACHE)).as(commands.said()).isZero();
        assertThat(uids(CACHE)).hasSize(3).doesNotContainAnyElementsOf(before);
    }

    @Test
    void withoutTheRightToEvictNothingBegins(@TempDir Path folder) {
        allowOnEvictions("get");
        try {
            Commands commands = commands(folder);
            assertThat(maintain(commands, SHOP)).isNotZero();
            assertThat(commands.said()).contains("this right: create pods/eviction --namespace bitnami-cluster");
        } finally {
            allowOnEvictions("create");
        }
    }

    @Test
    void theIncidentAfterAnEvictionNamesIt(@TempDir Path folder) {
        BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, tasks::add);
        Map<String, String> variables = Map.of(
                "CLUSTERARIUM_CONFIG_DIR",
                folder.toString(),
                "CLUSTERARIUM_STATE_DIR",
                folder.toString(),
                "KUBECONFIG",
                kube().kubeconfig().toString());
        try (RemoteConnections connections = new RemoteConnections(window, new Properties(), variables);
                FleetWatch fleet = new FleetWatch(_ -> AlarmSuppression.NONE)) {
            ConnectViewModel dialog = new ConnectViewModel(connections, tasks::add, Locale.ENGLISH);
            dialog.openNew();
            dialog.kubernetes().chooseContext(KubeCluster.DBA);
            dialog.kubernetes().chooseNamespace(SHOP.namespace());
            Await.until(
                    "the dialog lists it",
                    60,
                    () -> run(tasks) && !dialog.kubernetes().workloads().get().isEmpty(),
                    dialog.kubernetes().status()::get);
            dialog.kubernetes().choose(dialog.kubernetes().workloads().get().getFirst());
            dialog.kubernetes().answer(true);
            Await.until(
                    "it is shown",
                    60,
                    () -> run(tasks) && !window.deployments().isEmpty(),
                    () -> dialog.lines().get().toString());
            Deployment shop = window.deployments().getFirst();
            fleet.watch(List.of(shop));
            Await.until("it is judged", 60, () -> !fleet.now().isEmpty());

            RemoteConnection remote = shop.remote().orElseThrow();
            remote.switchMode(ConnectionMode.OPERATE, "");
            PodAccess pods = remote.podAccess().orElseThrow();
            Pod master = pods.podAt(shop.timeline()
                            .snapshotAt(shop.nowMicros())
                            .topology()
                            .owners()
                            .getFirst()
                            .address())
                    .orElseThrow();
            assertThat(pods.evict(master).toCompletableFuture().join()).isTrue();

            IncidentWords words = new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC);
            Supplier<String> told = () -> fleet.now().getFirst().incidents().stream()
                    .map(words::summary)
                    .collect(Collectors.joining());
            Await.until(
                    "the incident names the eviction",
                    60,
                    () -> told.get().contains("Pod " + master.name() + " was evicted."),
                    told);
            Await.until(
                    "it is over",
                    90,
                    () -> fleet.now().getFirst().incidents().stream().allMatch(Incident::isResolved),
                    told);
        }
    }

    private static boolean run(BlockingQueue<Runnable> tasks) {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        return true;
    }

    private KubeCluster kube() {
        return started.orElseThrow();
    }

    private Commands commands(Path folder) {
        Commands commands = new Commands(folder);
        commands.set("KUBECONFIG", kube().kubeconfig().toString());
        return commands;
    }

    private static int maintain(Commands commands, Chart chart) {
        return commands.execute(
                "cluster",
                "maintenance",
                "--context",
                KubeCluster.DBA,
                "--namespace",
                chart.namespace(),
                "--read-secrets",
                "--node-by-node",
                "--yes");
    }

    private void allowOnEvictions(String verb) {
        String patch = """
            [{"op": "test", "path": "/rules/2/resources", "value": ["pods/eviction"]},
             {"op": "replace", "path": "/rules/2/verbs", "value": ["%s"]}]""".formatted(verb);
        kube().kubectl(SHOP, "patch", "role", "dba", "--type=json", "--patch", patch);
    }

    private void setBudget(int unavailable) {
        kube().kubectl(
                        SHOP,
                        "patch",
                        "pdb",
                        "shop-redis-cluster",
                        "--type=merge",
                        "--patch",
                        "{\"spec\":{\"maxUnavailable\":" + unavailable + "}}");
    }

    private List<String> uids(Chart chart) {
        return List.of(kube().kubectl(chart, "get", "pods", "--output", "jsonpath={.items[*].metadata.uid}")
                .split(" "));
    }
}
