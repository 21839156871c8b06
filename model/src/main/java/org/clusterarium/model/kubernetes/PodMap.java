package org.clusterarium.model.kubernetes;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The pods in which the servers and Sentinels ran at a survey.
 *
 * @param byAddress by the announced {@code host:port}
 */
public record PodMap(String context, String namespace, Map<String, Pod> byAddress) {
    /** For servers outside Kubernetes. */
    public static final PodMap NONE = new PodMap("", "", Map.of());

    public PodMap {
        byAddress = Collections.unmodifiableMap(new TreeMap<>(byAddress));
    }

    public static PodMap of(PodAccess access, Stream<NodeAddress> addresses) {
        Map<String, Pod> found = new TreeMap<>();
        addresses.forEach(address -> access.podAt(address).ifPresent(pod -> found.put(address.hostAndPort(), pod)));
        return new PodMap(access.target().context(), access.target().namespace(), found);
    }

    public Optional<Pod> at(NodeAddress address) {
        return Optional.ofNullable(byAddress.get(address.hostAndPort()));
    }

    /** Whether the server or Sentinel at this address runs in the pod with this name. */
    public boolean isIn(NodeAddress address, String pod) {
        return at(address).filter(found -> found.name().equals(pod)).isPresent();
    }
}
