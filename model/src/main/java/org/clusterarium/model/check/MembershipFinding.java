package org.clusterarium.model.check;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Findings about the members of a deployment: nodes that have failed, are slow, or cannot reach each other. */
public sealed interface MembershipFinding extends Finding {
    /** So many masters with slots are lost that the others cannot elect a replica: a majority of all has to vote. */
    @Judgement(area = Area.MEMBERS, state = HealthState.OUTAGE, remedy = Remedy.DECIDE)
    @WireName("NoMajority")
    record NoMajority(List<NodeId> lost, int masters) implements MembershipFinding {
        public NoMajority {
            lost = List.copyOf(lost);
        }
    }

    /** A node is agreed to have failed. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.DECIDE)
    @WireName("NodeFailed")
    record NodeFailed(NodeId node, List<NodeId> seenBy) implements MembershipFinding {
        public NodeFailed {
            seenBy = List.copyOf(seenBy);
        }

        @Override
        public Optional<NodeId> down() {
            return Optional.of(node);
        }
    }

    /** Some nodes get no answer from a node, but it is not agreed to have failed. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("NodeSuspected")
    record NodeSuspected(NodeId node, List<NodeId> seenBy) implements MembershipFinding {
        public NodeSuspected {
            seenBy = List.copyOf(seenBy);
        }
    }

    /** A node answers again, but others still flag it FAIL. For a master with slots they keep the flag for twice the node timeout. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.WAIT)
    @WireName("StillFlagged")
    record StillFlagged(NodeId node) implements MembershipFinding {}

    /** A member that could not be polled. Its own view is missing, so all information about it comes from other nodes. */
    @Judgement(area = Area.MEMBERS, state = HealthState.UNKNOWN, remedy = Remedy.REPAIR)
    @WireName("NotAsked")
    record NotAsked(NodeId node) implements MembershipFinding {}

    /** Some nodes know a node that others do not; it may be joining, or it was not forgotten everywhere. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("NotKnownToAll")
    record NotKnownToAll(NodeId node, List<NodeId> knownBy, List<NodeId> unknownTo) implements MembershipFinding {
        public NotKnownToAll {
            knownBy = List.copyOf(knownBy);
            unknownTo = List.copyOf(unknownTo);
        }
    }

    /**
     * These nodes list a living member without the address at which it answers, and cannot connect to it: two nodes came back with each other's address.
     *
     * @param isServing whether clients depend on it: these nodes send them to no address, or to the old one
     */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("AddressLost")
    record AddressLost(NodeId node, List<NodeId> lostBy, boolean isServing) implements MembershipFinding {
        public AddressLost {
            lostBy = List.copyOf(lostBy);
        }

        @Override
        public HealthState state() {
            return isServing ? HealthState.OUTAGE : HealthState.AT_RISK;
        }
    }

    /** A node without an address, as it remains when a node came back with another id. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.FIX)
    @WireName("Ghost")
    record Ghost(NodeId node, List<NodeId> knownBy) implements MembershipFinding {
        public Ghost {
            knownBy = List.copyOf(knownBy);
        }
    }

    /** A member was told to meet a node at this address and has had no answer from it yet; normal for a moment, and given up after the node timeout. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("InHandshake")
    record InHandshake(NodeAddress address, List<NodeId> seenBy) implements MembershipFinding {
        public InHandshake {
            seenBy = List.copyOf(seenBy);
        }
    }

    /** These nodes are linked to the node, but cannot redirect clients to it: Valkey does not understand how Redis 8 announces itself. */
    @Judgement(area = Area.MEMBERS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("NoRedirects")
    record NoRedirects(NodeId node, List<NodeId> from) implements MembershipFinding {
        public NoRedirects {
            from = List.copyOf(from);
        }
    }

    /** These nodes announce the same client address, so clients are redirected to the wrong node in an endless loop. */
    @Judgement(area = Area.MEMBERS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("AddressShared")
    record AddressShared(String address, List<NodeId> nodes) implements MembershipFinding {
        public AddressShared {
            nodes = List.copyOf(nodes);
        }
    }

    /** The node has no bus link to these nodes, though it does not flag them as failing. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("LinkDown")
    record LinkDown(NodeId from, List<NodeId> to) implements MembershipFinding {
        public LinkDown {
            to = List.copyOf(to);
        }
    }

    /** At least one in ten replies of this node takes this long, unlike those of the other nodes. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("SlowNode")
    record SlowNode(NodeId node, long millis) implements MembershipFinding {}

    /**
     * A master with slots has stopped replying, but is not flagged FAIL yet.
     *
     * @param replicas the replicas that can take over
     * @param seconds how long its replicas report their link to it as down
     * @param withinSeconds the usual time from the master's death to the end of the failover; 0 if unknown
     */
    @Judgement(area = Area.MEMBERS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("MasterSilent")
    record MasterSilent(NodeId master, List<NodeId> replicas, long seconds, long withinSeconds)
            implements MembershipFinding {
        public MasterSilent {
            replicas = List.copyOf(replicas);
        }
    }

    /** The node reaches the others, but most of them cannot connect to the bus port that it announces. They never suspect it, because they hear from it. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("BusPortClosed")
    record BusPortClosed(NodeId node, int busPort) implements MembershipFinding {}

    /** These hosts answer this program, but are cut off from the others. They are listed as text. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("NetworkCut")
    record NetworkCut(String hosts) implements MembershipFinding {}

    /** Clients are sent to a host name that does not lead to the node from this computer. Clients may use another name server, so this proves no outage. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("EndpointFails")
    record EndpointFails(NodeId node, String endpoint, String reason) implements MembershipFinding {}

    /** This computer reaches none of the host names to which clients are sent. The endpoint is one of them. */
    @Judgement(area = Area.MEMBERS, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("EndpointsUnchecked")
    record EndpointsUnchecked(String endpoint, String reason) implements MembershipFinding {}

    /** These nodes run on another computer, and announce a loopback address. Only clients on their own computer can follow a redirect. */
    @Judgement(area = Area.MEMBERS, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("LoopbackAnnounced")
    record LoopbackAnnounced(List<NodeId> nodes) implements MembershipFinding {
        public LoopbackAnnounced {
            nodes = List.copyOf(nodes);
        }
    }

    /** Clients of a cluster are sent to host names, and these nodes have none: their clients get a question mark as the address. */
    @Judgement(area = Area.MEMBERS, state = HealthState.OUTAGE, remedy = Remedy.REPAIR)
    @WireName("HostnamesMissing")
    record HostnamesMissing(List<NodeId> nodes) implements MembershipFinding {
        public HostnamesMissing {
            nodes = List.copyOf(nodes);
        }
    }
}
