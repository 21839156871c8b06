package org.clusterarium.views;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.kubernetes.KubeTarget;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.kubernetes.PodAccess;
import org.clusterarium.model.kubernetes.SecretKey;
import org.clusterarium.model.topology.NodeAddress;

/** A pod for each of some servers. It records evictions instead of making them. */
public final class SamplePods implements PodAccess {
    public final List<String> evicted = new ArrayList<>();
    public CompletableFuture<Boolean> answer = CompletableFuture.completedFuture(true);
    private final Map<String, Pod> pods = new LinkedHashMap<>();

    public SamplePods(List<NodeAddress> servers) {
        servers.forEach(server -> pods.put(server.hostAndPort(), pod("shop-redis-cluster-" + pods.size(), Map.of())));
    }

    public static Pod pod(String name, Map<SecretKey.Use, SecretKey> secrets) {
        return new Pod(
                name,
                name,
                "10.1.0.1",
                new Pod.Node("ip-10-0-141-27.eu-central-1.compute.internal", "", Optional.empty()),
                new Pod.Status(true, false, "", 0),
                List.of(new Pod.Container("redis", 6379, false, 0, Optional.empty())),
                Map.of(),
                Map.of(),
                List.of(new Pod.Owner("apps/v1", "StatefulSet", "shop")),
                secrets);
    }

    @Override
    public KubeTarget target() {
        return new KubeTarget("prod", "store", "shop", Map.of());
    }

    @Override
    public List<Pod> pods() {
        return List.copyOf(pods.values());
    }

    @Override
    public List<Pod> disrupted() {
        return pods().stream().filter(pod -> evicted.contains(pod.name())).toList();
    }

    @Override
    public Optional<Pod> podAt(NodeAddress address) {
        return Optional.ofNullable(pods.get(address.hostAndPort()));
    }

    @Override
    public CompletionStage<Boolean> evict(Pod pod) {
        evicted.add(pod.name());
        return answer;
    }

    @Override
    public CompletionStage<Boolean> mayEvict(String pod) {
        return CompletableFuture.completedFuture(true);
    }
}
