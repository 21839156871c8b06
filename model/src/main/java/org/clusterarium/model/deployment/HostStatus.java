package org.clusterarium.model.deployment;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * A host and the nodes on it at a moment.
 *
 * @param state KILLED when all its nodes are killed, PAUSED when all are paused, RUNNING otherwise (UNKNOWN for remote hosts)
 * @param sinceMicros when that state began
 * @param nodes in port order
 * @param listeners addresses of its servers and Sentinels, if other hosts have the same IP address; otherwise empty
 * @param names of its servers and Sentinels, as {@link LabNames} gives them, and outside a cluster of its removed servers; empty for real servers and the simulated copies of those
 * @param aliases host names and IP addresses that some of its servers or Sentinels announce in place of its own address; empty if there are none
 * @param zone the availability zone in which it stands; empty if that is unknown
 * @param otherZones of those of its nodes that have another zone, as behind one forwarded address; empty if there are none
 */
public record HostStatus(
        Host host,
        ProcessState state,
        long sinceMicros,
        List<NodeId> nodes,
        @RecordCodec.Added Optional<List<NodeAddress>> listeners,
        @RecordCodec.Added Optional<Map<NodeId, String>> names,
        @RecordCodec.Added Optional<List<String>> aliases,
        @RecordCodec.Added Optional<String> zone,
        @RecordCodec.Added Optional<Map<NodeId, String>> otherZones) {
    public HostStatus {
        aliases = aliases.map(List::copyOf);
        otherZones = otherZones.map(given -> Collections.unmodifiableMap(new TreeMap<>(given)));
        nodes = List.copyOf(nodes);
        listeners = listeners.map(List::copyOf);
        names = names.map(given -> Collections.unmodifiableMap(new LinkedHashMap<>(given)));
    }

    /** Creates the status of a host whose zone is unknown. */
    public HostStatus(
            Host host,
            ProcessState state,
            long sinceMicros,
            List<NodeId> nodes,
            Optional<List<NodeAddress>> listeners,
            Optional<Map<NodeId, String>> names,
            Optional<List<String>> aliases) {
        this(host, state, sinceMicros, nodes, listeners, names, aliases, Optional.empty(), Optional.empty());
    }

    /** Creates the status of a host that does not share its IP address. */
    public HostStatus(Host host, ProcessState state, long sinceMicros, List<NodeId> nodes) {
        this(host, state, sinceMicros, nodes, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns a copy in another state. */
    HostStatus with(ProcessState other) {
        return new HostStatus(host, other, sinceMicros, nodes, listeners, names, aliases, zone, otherZones);
    }

    /** Returns a copy in this zone. */
    public HostStatus inZone(Optional<String> other) {
        return new HostStatus(host, state, sinceMicros, nodes, listeners, names, aliases, other, otherZones);
    }

    /** Returns a copy in which these nodes have zones of their own. */
    public HostStatus withOtherZones(Map<NodeId, String> own) {
        return new HostStatus(
                host,
                state,
                sinceMicros,
                nodes,
                listeners,
                names,
                aliases,
                zone,
                Optional.of(own).filter(any -> !any.isEmpty()));
    }

    /** Whether this server of a lab is no member any more, and only its name is left. */
    public boolean hasRemoved(NodeId server) {
        return !nodes.contains(server)
                && names.map(all -> all.get(server))
                        .filter(name -> !LabNames.isOfSentinel(name))
                        .isPresent();
    }

    /** Whether the server or Sentinel at this address runs on this host. */
    public boolean has(NodeAddress address) {
        return (host.address().equals(address.machine())
                        || aliases.orElse(List.of()).contains(address.host()))
                && listeners
                        .map(own -> own.stream()
                                .anyMatch(one -> one.port() == address.port()
                                        && (aliases.isEmpty() || one.machine().equals(address.machine()))))
                        .orElse(true);
    }
}
