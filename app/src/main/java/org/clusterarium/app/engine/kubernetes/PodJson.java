package org.clusterarium.app.engine.kubernetes;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.kubernetes.Pod;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Reads pods from the answers of Kubernetes. */
final class PodJson {
    /** The label of a node. Since Kubernetes 1.35, pods get a copy. */
    static final String ZONE = "topology.kubernetes.io/zone";

    private PodJson() {}

    /** The pods of a list that have a server or a Sentinel. */
    static List<Pod> withServers(JsonNode list) {
        return list.path("items")
                .valueStream()
                .flatMap(pod -> read(pod).stream())
                .toList();
    }

    /** Empty if it has no server and no Sentinel, or is made by a job. */
    static Optional<Pod> read(JsonNode pod) {
        JsonNode metadata = pod.path("metadata");
        JsonNode spec = pod.path("spec");
        List<Pod.Owner> owners = metadata.path("ownerReferences")
                .valueStream()
                .map(owner -> new Pod.Owner(text(owner, "apiVersion"), text(owner, "kind"), text(owner, "name")))
                .toList();
        Set<String> kinds = owners.stream().map(Pod.Owner::kind).collect(Collectors.toSet());
        List<ServerContainer> servers = ServerContainer.of(spec, kinds.contains("StatefulSet"));
        if (servers.isEmpty() || kinds.contains("Job")) {
            return Optional.empty();
        }
        JsonNode status = pod.path("status");
        // the address of a pod that has ended is given to others
        boolean hasEnded = Set.of("Succeeded", "Failed").contains(text(status, "phase"));
        return Optional.of(new Pod(
                name(pod),
                text(metadata, "uid"),
                hasEnded ? "" : text(status, "podIP"),
                new Pod.Node(text(spec, "nodeName"), text(metadata.path("labels"), ZONE), Optional.empty()),
                new Pod.Status(
                        condition(pod, "Ready").isPresent(),
                        metadata.has("deletionTimestamp"),
                        condition(pod, "DisruptionTarget")
                                .map(found -> text(found, "reason"))
                                .orElse(text(status, "reason")),
                        millis(metadata, "creationTimestamp")),
                servers.stream().map(server -> container(server, status)).toList(),
                texts(metadata.path("labels")),
                texts(metadata.path("annotations")),
                owners,
                SecretReferences.of(spec, servers)));
    }

    private static Pod.Container container(ServerContainer server, JsonNode podStatus) {
        JsonNode status = podStatus
                .path("containerStatuses")
                .valueStream()
                .filter(one -> text(one, "name").equals(server.name()))
                .findFirst()
                .orElse(MissingNode.getInstance());
        Optional<Pod.Termination> last = Stream.of("state", "lastState")
                .map(state -> status.path(state).path("terminated"))
                .filter(JsonNode::isObject)
                .findFirst()
                .map(end -> new Pod.Termination(
                        text(end, "reason"), end.path("exitCode").asInt(0), millis(end, "finishedAt")));
        return new Pod.Container(
                server.name(),
                server.port(),
                server.isSentinel(),
                status.path("restartCount").asInt(0),
                last);
    }

    static Pod.Node node(JsonNode node) {
        return new Pod.Node(
                name(node),
                text(node.path("metadata").path("labels"), ZONE),
                Optional.of(condition(node, "Ready").isPresent()));
    }

    /** The condition of this type, if it is true. */
    private static Optional<JsonNode> condition(JsonNode resource, String type) {
        return resource.path("status")
                .path("conditions")
                .valueStream()
                .filter(one ->
                        text(one, "type").equals(type) && text(one, "status").equals("True"))
                .findFirst();
    }

    static String name(JsonNode resource) {
        return text(resource.path("metadata"), "name");
    }

    static String text(JsonNode parent, String field) {
        return parent.path(field).asString("");
    }

    static Map<String, String> texts(JsonNode map) {
        return map.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().asString("")));
    }

    private static long millis(JsonNode parent, String field) {
        try {
            return Instant.parse(text(parent, field)).toEpochMilli();
        } catch (DateTimeParseException missing) {
            return 0;
        }
    }
}
