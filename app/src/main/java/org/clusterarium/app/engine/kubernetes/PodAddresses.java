package org.clusterarium.app.engine.kubernetes;

import static org.clusterarium.app.engine.kubernetes.PodJson.text;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.topology.NodeAddress;
import tools.jackson.databind.JsonNode;

/** Finds the pod behind an address that a server announces. */
final class PodAddresses {
    private PodAddresses() {}

    /** A port of the pod with this name. */
    record Place(String pod, int port) {}

    /** By the IP address of a pod, or its name in the DNS. Pods in the network of their node share an IP address. */
    static Optional<Place> direct(NodeAddress address, String namespace, List<Pod> pods) {
        return pods.stream()
                .filter(pod -> !pod.ip().isEmpty() && pod.ip().equals(address.host())
                        || isName(address.host(), pod.name(), 2, namespace))
                .max(Comparator.comparing(pod -> pod.serves(address.port())))
                .map(pod -> new Place(pod.name(), address.port()));
    }

    /** By a Service that leads to exactly one of the pods: its name, one of its IP addresses, or its port on the nodes. */
    static Optional<Place> throughService(NodeAddress address, String namespace, List<Pod> pods, JsonNode services) {
        for (JsonNode service : services.path("items")) {
            JsonNode spec = service.path("spec");
            Map<String, String> selector = PodJson.texts(spec.path("selector"));
            List<Pod> selected = pods.stream()
                    .filter(pod ->
                            !selector.isEmpty() && pod.labels().entrySet().containsAll(selector.entrySet()))
                    .toList();
            boolean isItsHost = isName(address.host(), PodJson.name(service), 1, namespace)
                    || hosts(service).anyMatch(address.host()::equals);
            for (JsonNode port : spec.path("ports")) {
                if (selected.size() == 1
                        && port.path(isItsHost ? "port" : "nodePort").asInt(-1) == address.port()) {
                    return Optional.of(new Place(selected.getFirst().name(), target(port, selected.getFirst())));
                }
            }
        }
        return Optional.empty();
    }

    private static Stream<String> hosts(JsonNode service) {
        Stream<JsonNode> balancers = service.path("status")
                .path("loadBalancer")
                .path("ingress")
                .valueStream()
                .flatMap(one -> Stream.of(one.path("ip"), one.path("hostname")));
        return Stream.concat(
                        balancers,
                        Stream.of("clusterIPs", "externalIPs")
                                .flatMap(field ->
                                        service.path("spec").path(field).valueStream()))
                .filter(JsonNode::isString)
                .map(JsonNode::asString);
    }

    /** A target can be the name of a port, which says whether it is that of the Sentinel. */
    private static int target(JsonNode port, Pod pod) {
        boolean isOfSentinel = text(port, "targetPort").contains("sentinel");
        return port.path("targetPort")
                .asInt(pod.containers().stream()
                        .max(Comparator.comparing(container -> container.isSentinel() == isOfSentinel))
                        .orElseThrow()
                        .port());
    }

    /** @param namespaceLabel where a full name has its namespace. Another namespace can have a pod of the same name */
    private static boolean isName(String host, String name, int namespaceLabel, String namespace) {
        List<String> labels = List.of(host.split("\\.", -1));
        return labels.getFirst().equals(name)
                && (labels.size() <= namespaceLabel
                        || labels.get(namespaceLabel).equals(namespace));
    }
}
