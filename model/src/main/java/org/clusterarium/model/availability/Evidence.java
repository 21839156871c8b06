package org.clusterarium.model.availability;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** One observation, with the span in which it was true. For a reply, that is the time from the question to the answer. */
public sealed interface Evidence {
    Span at();

    /** The server or Sentinel that was asked. */
    NodeId node();

    /**
     * What a server says about itself.
     *
     * @param master that it follows; empty for a master
     * @param refusals the causes that its replies and the probes show
     * @param awaitsProbe whether there are signs of a pause or an ACL that no probe has looked into yet
     */
    record Role(
            Span at,
            NodeId node,
            Process process,
            Optional<NodeId> master,
            Claim claim,
            Set<Cause> refusals,
            boolean awaitsProbe)
            implements Evidence {}

    /** @param histories its replication ids. Masters that share one have had the same data */
    record Process(String runId, Set<String> histories) {}

    /**
     * The slots that a server calls its own. A master outside a cluster claims all.
     *
     * @param at can be older than its other replies, because the nodes of a large cluster list their slots in turns
     * @param marked the slots that it imports or migrates
     */
    record Claim(Span at, SlotSet slots, SlotSet marked, long epoch) {}

    /**
     * What a server or Sentinel says about others. It replaces its previous report.
     *
     * @param routes where it sends clients. A cluster node need only name the masters that do not answer this program
     */
    record Report(Span at, NodeId node, Reporter kind, List<Route> routes, Map<NodeId, Sight> sights)
            implements Evidence {}

    /** Who makes a {@link Report}. */
    enum Reporter {
        CLUSTER_NODE,
        REPLICA,
        /** Clients go only where Sentinels send them. */
        SENTINEL,
        /** Knows the last claim of each master that it has halted. */
        LAB,
        /** The lines that servers and Sentinels have logged about a master. */
        LOGS
    }

    /**
     * @param name under which a Sentinel monitors the master; empty from servers and from logs
     * @param replicas that a Sentinel knows of this master
     */
    record Route(String name, NodeId master, SlotSet slots, List<NodeId> replicas) {}

    /**
     * What a witness knows of a master.
     *
     * @param aliveMicros the master has lived at this moment or later
     * @param missedMicros it has not replied to a question that was sent at this moment or earlier
     */
    record Sight(Contact contact, OptionalLong aliveMicros, OptionalLong missedMicros) {
        /** A sight without any date. */
        public static Sight of(Contact contact) {
            return new Sight(contact, OptionalLong.empty(), OptionalLong.empty());
        }
    }

    enum Contact {
        REACHES,
        /** A question is open, and may yet be answered. */
        WAITS,
        LOST
    }

    /** A question got no usable answer. */
    record NoAnswer(Span at, NodeId node, Silence kind) implements Evidence {}

    /** What is known about a server that gives no usable answer. */
    enum Silence {
        /** The fault can lie anywhere between this program and the server. */
        UNREACHED,
        /** It runs, and does not let this program in. */
        LOGIN,
        /** A lab knows that its process is off or stopped. */
        HALTED,
        LOADING,
        BUSY,
        TOO_MANY_CLIENTS
    }
}
