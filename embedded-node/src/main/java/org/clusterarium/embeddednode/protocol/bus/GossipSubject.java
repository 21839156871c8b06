package org.clusterarium.embeddednode.protocol.bus;

import java.util.Objects;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** The id, address and flags of a gossip entry, without its timestamps. In a simulation, equal subjects share one object, which stays in the CPU cache. */
public final class GossipSubject {
    private final NodeId id;
    private final BusAddress address;
    private final int flags;
    private final int number;
    private final @Nullable Object numbering;
    /** Cached hash; 0 until first requested. */
    private int fingerprint;

    /** @param flags node flags in the sender's opinion ({@link BusFlags}) */
    public GossipSubject(NodeId id, BusAddress address, int flags) {
        this(id, address, flags, -1, null);
    }

    /**
     * Creates a subject that carries the number of its node.
     *
     * @param numbering the object that assigned the number; the number is valid only for it
     */
    public GossipSubject(NodeId id, BusAddress address, int flags, int number, @Nullable Object numbering) {
        this.id = id;
        this.address = address;
        this.flags = flags;
        this.number = number;
        this.numbering = numbering;
    }

    public NodeId id() {
        return id;
    }

    public BusAddress address() {
        return address;
    }

    public int flags() {
        return flags;
    }

    /** A hash of id, address and flags. It is cached, because simulation traces request it for every gossip entry. */
    public int fingerprint() {
        if (fingerprint == 0) {
            fingerprint = Objects.hash(id, address, flags);
        }
        return fingerprint;
    }

    /** Whether a node flag of {@link BusFlags} is set. */
    public boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** The number of the node; valid only for the object that {@linkplain #isNumberedBy assigned} it. */
    public int number() {
        return number;
    }

    public boolean isNumberedBy(Object assigner) {
        return numbering == assigner;
    }

    /** Whether this subject has exactly this id, address and flags. */
    public boolean matches(NodeId node, BusAddress where, int nodeFlags) {
        return flags == nodeFlags && id.equals(node) && address.equals(where);
    }
}
