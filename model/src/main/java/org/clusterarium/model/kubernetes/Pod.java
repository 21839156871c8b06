package org.clusterarium.model.kubernetes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A pod with a server or a Sentinel, as Kubernetes has described it last. Empty texts mean unknown, or none.
 *
 * @param uid differs from that of an earlier pod with the same name
 * @param ip empty before it has started, and after it has ended
 * @param containers only those with a server or a Sentinel
 * @param secrets the Secrets to which these containers refer
 */
public record Pod(
        String name,
        String uid,
        String ip,
        Node node,
        Status status,
        List<Container> containers,
        Map<String, String> labels,
        Map<String, String> annotations,
        List<Owner> owners,
        Map<SecretKey.Use, SecretKey> secrets) {
    public Pod {
        containers = List.copyOf(containers);
        labels = Map.copyOf(labels);
        annotations = Map.copyOf(annotations);
        owners = List.copyOf(owners);
        secrets = Map.copyOf(secrets);
    }

    /**
     * The Kubernetes node of a pod.
     *
     * @param name empty while the pod is not scheduled
     * @param isReady empty if the user may not read nodes
     */
    public record Node(String name, String zone, Optional<Boolean> isReady) {}

    /**
     * How a pod is.
     *
     * @param isEnding whether its deletion has begun
     * @param disruption why Kubernetes ends it, such as {@code EvictionByEvictionAPI}, {@code DeletionByTaintManager} or {@code Evicted}
     * @param createdMillis Unix time, by the clock of Kubernetes
     */
    public record Status(boolean isReady, boolean isEnding, String disruption, long createdMillis) {}

    /** A container with a server or a Sentinel, and the port for its clients. */
    public record Container(
            String name, int port, boolean isSentinel, int restarts, Optional<Termination> lastTermination) {}

    /**
     * The end of a container's process.
     *
     * @param reason such as {@code OOMKilled}, {@code Error} or {@code Completed}
     * @param timeMillis Unix time, by the clock of its node
     */
    public record Termination(String reason, int exitCode, long timeMillis) {}

    /** What has made the pod, such as a StatefulSet. */
    public record Owner(String apiVersion, String kind, String name) {}

    /** The address of one of its containers. The pod's name stands in while it has no IP address. */
    public NodeAddress address(Container container) {
        return new NodeAddress(ip.isEmpty() ? name : ip, container.port(), 0);
    }

    /** Whether one of its containers has this port. */
    public boolean serves(int port) {
        return containers.stream().anyMatch(container -> container.port() == port);
    }

    /** Whether its owner makes a pod with the same name after an eviction. The owners of Deployments, DaemonSets and Jobs choose new names. */
    public boolean keepsItsName() {
        return owners.stream()
                .anyMatch(owner -> !List.of("ReplicaSet", "ReplicationController", "DaemonSet", "Job", "Node")
                        .contains(owner.kind()));
    }

    public Pod on(Node known) {
        return new Pod(name, uid, ip, known, status, containers, labels, annotations, owners, secrets);
    }
}
