package org.clusterarium.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.KubeCluster;
import org.clusterarium.testservers.KubeCluster.Chart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cluster check --context} on six pods, beside the way by hand: {@code kubectl get pods}, six forwards started at once, and a check with an address map. */
class KubernetesCheckBenchmark {
    private static final int RUNS = 5;
    private static final Chart CHART = Chart.BITNAMI_CLUSTER;

    @TempDir
    private Path folder;

    @Test
    void aCheckByContextBesideKubectl() throws Exception {
        try (KubeCluster kube = KubeCluster.start(folder.resolve("cluster"))) {
            kube.deploy(CHART);
            double[] byContext = new double[RUNS];
            double[] byHand = new double[RUNS];
            for (int run = 0; run < RUNS; run++) {
                long began = System.nanoTime();
                check(
                        kube,
                        List.of("--context", KubeCluster.ADMIN, "--namespace", CHART.namespace(), "--read-secrets"),
                        false);
                byContext[run] = (System.nanoTime() - began) / 1e9;
                byHand[run] = secondsByHand(kube);
            }
            BenchReport report = new BenchReport("check-by-context");
            report.put("seconds", BenchReport.median(byContext));
            report.put("baseSeconds", BenchReport.median(byHand));
            report.put("ratio", BenchReport.median(byContext) / BenchReport.median(byHand));
            report.write();
        }
    }

    private double secondsByHand(KubeCluster kube) throws IOException, InterruptedException {
        int port = FreePorts.next(6);
        List<String> options = new ArrayList<>(List.of("127.0.0.1:" + port));
        List<Process> forwards = new ArrayList<>();
        long began = System.nanoTime();
        try {
            String pods = kube.kubectl(
                    CHART,
                    "get",
                    "pods",
                    "-o",
                    "jsonpath={range .items[*]}{.metadata.name} {.status.podIP}{'\\n'}{end}");
            for (String pod : pods.lines().toList()) {
                String[] nameAndIp = pod.split(" ", -1);
                forwards.add(
                        new ProcessBuilder(kube.kubectlCommand(CHART, "port-forward", nameAndIp[0], port + ":6379"))
                                .start());
                options.add("--address-map=" + nameAndIp[1] + ":6379=127.0.0.1:" + port++);
            }
            for (Process forward : forwards) {
                assertThat(forward.inputReader().readLine()).startsWith("Forwarding from");
            }
            check(kube, options, true);
            return (System.nanoTime() - began) / 1e9;
        } finally {
            forwards.forEach(forward -> forward.destroyForcibly().onExit().join());
        }
    }

    private void check(KubeCluster kube, List<String> options, boolean withPassword)
            throws IOException, InterruptedException {
        ProcessBuilder check =
                new ProcessBuilder(BuiltProgram.path().toString(), "cluster", "check").redirectErrorStream(true);
        check.command().addAll(options);
        check.environment().put("KUBECONFIG", kube.kubeconfig().toString());
        check.environment().put("CLUSTERARIUM_CONFIG_DIR", folder.toString());
        check.environment().put("CLUSTERARIUM_STATE_DIR", folder.toString());
        if (withPassword) {
            check.environment().put("REDISCLI_AUTH", CHART.password());
        }
        Process process = check.start();
        String said = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(said).isIn(0, 4);
        assertThat(said).contains("keys in 3 masters");
    }
}
