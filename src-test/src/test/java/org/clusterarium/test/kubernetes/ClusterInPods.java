package org.clusterarium.test.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.KubeCluster;
import org.clusterarium.testservers.KubeCluster.Chart;

/** The pods of a chart as kubectl and redis-cli show them, without the program. The key {@code key:N} has the value N. */
record ClusterInPods(KubeCluster kube, Chart chart) {
    /** @param ip empty until it has started */
    record Pod(String name, String uid, String node, String ip) {}

    List<Pod> pods() {
        String fields =
                "jsonpath={range .items[*]}{.metadata.name},{.metadata.uid},{.spec.nodeName},{.status.podIP}{'\\n'}{end}";
        return kube.kubectl(chart, "get", "pods", "-o", fields)
                .lines()
                .map(line -> line.split(",", -1))
                .map(words -> new Pod(words[0], words[1], words[2], words[3]))
                .toList();
    }

    Pod podOf(ClusterNode node) {
        return pods().stream()
                .filter(pod -> pod.ip().equals(node.address().host()))
                .findFirst()
                .orElseThrow();
    }

    String shell(Pod pod, String script) {
        return kube.shell(chart, pod.name(), script);
    }

    ClusterTopology viewOf(Pod pod) {
        return ClusterNodesParser.parse(shell(pod, "redis-cli cluster nodes") + "\n");
    }

    /** Writes the keys from 1 on, and waits until the replicas have them. */
    void fill(int keys) {
        String servers = String.join(" ", pods().stream().map(Pod::ip).toList());
        shell(pods().getFirst(), """
                for n in $(seq %d); do echo set key:$n $n; done | redis-cli -c >/dev/null
                for server in %s; do printf 'publish filled 1\\nwait 1 10000\\n' | redis-cli -h $server; done
                """.formatted(keys, servers));
    }

    /** Reads these keys as a client in this pod does. */
    void requireKeys(Pod client, List<String> numbers) {
        List<String> values = shell(
                        client, "for n in " + String.join(" ", numbers) + "; do echo get key:$n; done | redis-cli -c")
                .lines()
                .filter(line -> !line.startsWith("-> Redirected"))
                .toList();
        assertThat(values).isNotEmpty().containsExactlyElementsOf(numbers);
    }

    /** Starts a client in this pod that writes one new key after the other, from this number on. */
    void startWriter(Pod client, int first) {
        shell(client, """
                (n=%d; until [ -e /tmp/stop ]; do
                  [ "$(redis-cli -t 1 -c set key:$n $n)" = OK ] && echo $n; n=$((n + 1)); sleep 0.02
                done >/tmp/acknowledged; >/tmp/stopped) >/dev/null 2>&1 &
                """.formatted(first));
    }

    /** Returns the numbers of the keys whose writes were acknowledged. */
    List<String> stopWriter(Pod client) {
        return shell(client, ">/tmp/stop; until [ -e /tmp/stopped ]; do sleep 0.05; done; cat /tmp/acknowledged")
                .lines()
                .toList();
    }

    /** Evicts a pod as {@code kubectl drain} does. */
    void evict(Pod pod, Path folder) throws IOException {
        Path request = Files.writeString(folder.resolve("eviction.json"), """
                {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s"}}""".formatted(pod.name()));
        String path = "/api/v1/namespaces/" + chart.namespace() + "/pods/" + pod.name() + "/eviction";
        kube.kubectl(chart, "create", "--raw", path, "-f", request.toString());
    }

    /** Deletes all pods at once, and waits until their successors run. */
    void replaceAllPods() {
        List<Pod> before = pods();
        kube.kubectl(chart, "delete", "pods", "--all");
        Await.until(
                "all pods have started again",
                60,
                () -> pods().stream()
                                .filter(pod -> !pod.ip().isEmpty() && !before.contains(pod))
                                .count()
                        == before.size());
        kube.kubectl(chart, "wait", "pods", "--all", "--for=condition=Ready", "--timeout=120s");
    }
}
