package org.clusterarium.model.topology;

import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;

/** The kind of deployment that the servers form. Only the code that parses their replies names a shape; all other code asks what it {@link #has}. */
public enum Shape {
    /** Valkey with {@code cluster-protocol raft}. It comes first, because a node that hides CLUSTER INFO looks like one of an ordinary cluster. */
    RAFT(Capability.SLOTS, Capability.SHARDS, Capability.BUS, Capability.CONSENSUS),
    CLUSTER(Capability.SLOTS, Capability.SHARDS, Capability.BUS, Capability.ELECTION, Capability.EPOCHS),
    /** A cluster whose slots and roles an outside controller sets, as with Kvrocks. Its epochs decide nothing. */
    CONTROLLED(Capability.SLOTS, Capability.SHARDS, Capability.BUS),
    /** A cluster of which only logs are known: they do not say who owns which slots. */
    LOGGED(Capability.SHARDS, Capability.BUS, Capability.ELECTION, Capability.EPOCHS),
    /** A master and its replicas, without cluster support. */
    REPLICATION,
    STANDALONE,
    /** Several masters with replicas of their own, which share nothing but the Sentinels that watch them. */
    GROUPS(Capability.SHARDS),
    /** No server has answered yet. Until then it is shown as a cluster, which is the usual case. */
    UNKNOWN(Capability.SLOTS, Capability.SHARDS, Capability.BUS, Capability.ELECTION, Capability.EPOCHS);

    private final Set<Capability> capabilities;

    Shape(Capability... capabilities) {
        this.capabilities = Set.of(capabilities);
    }

    public boolean has(Capability capability) {
        return capabilities.contains(capability);
    }

    public boolean hasAll(Collection<Capability> needed) {
        return capabilities.containsAll(needed);
    }

    /** Combines the shapes that single servers report: a cluster wins over replication, and replication over standalone. */
    public static Shape together(Stream<Shape> shapes) {
        return shapes.min(Comparator.naturalOrder()).orElse(UNKNOWN);
    }
}
