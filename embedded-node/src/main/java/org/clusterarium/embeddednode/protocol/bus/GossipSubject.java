package org.clusterarium.embeddednode.protocol.bus;

import java.util.Objects;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A node in the gossip of a heartbeat, and what the sender thinks of it; the times are told beside it. In a simulation all who say the same share one object, which so
 * stays in fast memory.
 */
public final class GossipSubject {
    private final NodeId id;
    private final BusAddress address;
    private final int flags;
    private final int number;
    private final @Nullable Object numbering;
    /** 0 until it is asked for. */
    private int fingerprint;

    /** @param flags node flags in the sender's opinion ({@link BusFlags}) */
    public GossipSubject(NodeId id, BusAddress address, int flags) {
        this(id, address, flags, -1, null);
    }

    /**
     * Makes a subject that knows the number of its node.
     *
     * @param numbering who gave that number; it means nothing to others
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

    /** A hash that is equal for all subjects that say the same. It is kept, because traces of simulations ask for it with every word of gossip. */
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

    /** The number of the node; only for who {@linkplain #isNumberedBy gave} it. */
    public int number() {
        return number;
    }

    public boolean isNumberedBy(Object who) {
        return numbering == who;
    }

    /** Whether it says just this. */
    public boolean says(NodeId node, BusAddress where, int opinion) {
        return flags == opinion && id.equals(node) && address.equals(where);
    }
}
