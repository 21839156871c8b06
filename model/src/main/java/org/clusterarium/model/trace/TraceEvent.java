package org.clusterarium.model.trace;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Something that happened in a deployment, at a moment of the deployment's clock (microseconds of Unix time; in a simulation, of
 * virtual time). Views draw pictures from these and from snapshots, never from live objects.
 */
public sealed interface TraceEvent {
    /** When it happened, in microseconds; for a message, when it was sent. */
    long timeMicros();

    /**
     * A cluster bus message.
     *
     * @param receivedMicros empty while in flight, or if it was lost
     * @param lost whether it is known to be lost (a fault, a killed receiver)
     * @param sizeBytes length of the whole message
     * @param content empty if the message was not read
     */
    @WireName("Bus")
    record BusTraffic(
            long timeMicros,
            BusMessageType type,
            NodeId from,
            NodeId to,
            OptionalLong receivedMicros,
            boolean lost,
            int sizeBytes,
            Evidence evidence,
            @RecordCodec.Added Optional<BusContent> content)
            implements TraceEvent {
        /** The traffic of a message whose fields were not read. */
        public BusTraffic(
                long timeMicros,
                BusMessageType type,
                NodeId from,
                NodeId to,
                OptionalLong receivedMicros,
                boolean lost,
                int sizeBytes,
                Evidence evidence) {
            this(timeMicros, type, from, to, receivedMicros, lost, sizeBytes, evidence, Optional.empty());
        }
    }

    /** How we know of a message: measured on a tap, or inferred from polling. */
    enum Evidence {
        EXACT,
        INFERRED
    }

    /** A fault was injected or healed through the {@link org.clusterarium.model.deployment.Lab}. */
    @WireName("Fault")
    record FaultInjected(long timeMicros, Fault fault) implements TraceEvent {}

    /** A node's process was killed, booted, paused or resumed. */
    @WireName("Process")
    record ProcessChanged(long timeMicros, NodeId node, ProcessState state) implements TraceEvent {}

    /** {@code by} set or cleared PFAIL on {@code subject}: no answer for longer than the node timeout. */
    @WireName("Suspected")
    record Suspected(long timeMicros, NodeId subject, NodeId by, boolean suspected) implements TraceEvent {}

    /**
     * {@code by} counted enough failure reports (or was told) and set FAIL, or cleared it.
     *
     * @param reports failure reports counted, itself included; 0 when it was told by a FAIL message
     * @param needed majority of the masters with slots
     */
    @WireName("Failed")
    record Failed(long timeMicros, NodeId subject, NodeId by, boolean failed, int reports, int needed)
            implements TraceEvent {}

    /** A replica scheduled its election. */
    @WireName("ElectionScheduled")
    record ElectionScheduled(long timeMicros, NodeId candidate, int rank, long delayMillis) implements TraceEvent {}

    /** A replica asked for votes in an epoch. */
    @WireName("ElectionStarted")
    record ElectionStarted(long timeMicros, NodeId candidate, long epoch) implements TraceEvent {}

    /** A master voted for a candidate. */
    @WireName("VoteGranted")
    record VoteGranted(long timeMicros, NodeId voter, NodeId candidate, long epoch) implements TraceEvent {}

    /**
     * A candidate counted a vote.
     *
     * @param votes counted so far
     * @param needed majority of the masters with slots
     */
    @WireName("VoteCounted")
    record VoteCounted(long timeMicros, NodeId candidate, NodeId voter, int votes, int needed, long epoch)
            implements TraceEvent {}

    /** A replica became master in the place of another; the epoch is its new configEpoch. */
    @WireName("Promoted")
    record Promoted(long timeMicros, NodeId node, NodeId formerMaster, long epoch) implements TraceEvent {}

    /** A node became replica of a master. */
    @WireName("BecameReplica")
    record BecameReplica(long timeMicros, NodeId node, NodeId master) implements TraceEvent {}

    /** A replica finished a synchronisation with its master. */
    @WireName("Synchronised")
    record Synchronised(long timeMicros, NodeId replica, NodeId master, boolean full, long durationMicros)
            implements TraceEvent {}

    /** A node changed its opinion of the whole cluster ({@code cluster_state}). */
    @WireName("ClusterState")
    record ClusterStateChanged(long timeMicros, NodeId observer, boolean ok) implements TraceEvent {}

    /**
     * An event that a Sentinel published.
     *
     * @param event its channel, such as {@code +sdown}
     * @param text as the Sentinel wrote it
     */
    @WireName("Sentinel")
    record SentinelPublished(long timeMicros, NodeId sentinel, String event, String text) implements TraceEvent {}

    /** An external server stopped replying to us, or replies again. */
    @WireName("Answering")
    record Answering(long timeMicros, NodeId node, boolean answers) implements TraceEvent {}

    /** An external master has restarted between two polls, both of which it answered. */
    @WireName("Restarted")
    record Restarted(long timeMicros, NodeId node) implements TraceEvent {}

    /**
     * A master began to refuse writes, or ended that.
     *
     * @param reason one of {@link WriteObstacle#PROVEN}; empty at the end
     */
    @WireName("Refusing")
    record Refusing(long timeMicros, NodeId master, Optional<WriteObstacle> reason) implements TraceEvent {}

    /**
     * A client sent SET, GET or DEL to a node of a lab, or got the answer. The picture follows the key of the latest such command.
     *
     * @param words name in upper case, key, and for SET the value
     * @param text the value for {@link KeyReply#VALUE}, the error for a redirection or a refusal, otherwise empty
     */
    @WireName("KeyCommand")
    record KeyCommand(
            long timeMicros, NodeId node, @RecordCodec.Exact List<String> words, KeyReply reply, String text)
            implements TraceEvent {
        public KeyCommand {
            words = List.copyOf(words);
        }

        public String key() {
            return words.get(1);
        }
    }

    /** What has become of a {@link KeyCommand}. */
    enum KeyReply {
        /** The message was sent, and has no answer yet. */
        PENDING,
        /** The node has acknowledged a write. */
        DONE,
        VALUE,
        NIL,
        MOVED,
        ASK,
        /** Any other error. */
        REFUSED,
        /** The connection failed or ended. */
        UNANSWERED
    }

    /** The nodes' replies to a poll for the key that the picture follows. Nodes without a usable reply are left out. */
    @WireName("KeyCopies")
    record KeyCopies(long timeMicros, String key, List<KeyCopy> copies) implements TraceEvent {
        public KeyCopies {
            copies = List.copyOf(copies);
        }
    }

    /**
     * What one node has of a key.
     *
     * @param master empty if the node is a master
     * @param value empty if it does not have the key
     */
    record KeyCopy(NodeId node, Optional<NodeId> master, Optional<String> value) {}

    /**
     * A node or Sentinel of a lab has changed its table. Its core reports every such change, so the latest one tells what the process believes.
     *
     * @param holds whether the node believes it now. A suspicion holds while the subject is PFAIL or FAIL, or the node has a failure report about it
     * @param bound the slots that have got the subject as their owner, or have lost their owner; empty for other kinds and for Sentinels
     * @param reporters of a suspicion or a failure: the masters whose reports count, and the node itself if its own timeout has passed
     * @param waitedMillis of a suspicion: how much of the node timeout has passed; 0 if the node waits for no reply
     * @param carrier empty if no message has told the node anything new
     */
    @WireName("Belief")
    record BeliefChanged(
            long timeMicros,
            NodeId node,
            NewsKind kind,
            NodeId subject,
            boolean holds,
            Optional<SlotSet> bound,
            List<NodeId> reporters,
            long waitedMillis,
            Optional<Carrier> carrier)
            implements TraceEvent {
        /** Nodes of a larger cluster report no beliefs: one failure changes a belief of each node for each master. */
        public static final int MAX_NODES = 128;

        public BeliefChanged {
            reporters = List.copyOf(reporters);
        }

        /** A change that concerns neither slots nor failure reports. */
        public BeliefChanged(
                long timeMicros, NodeId node, NewsKind kind, NodeId subject, boolean holds, Optional<Carrier> carrier) {
            this(timeMicros, node, kind, subject, holds, Optional.empty(), List.of(), 0, carrier);
        }

        public SlotSet slots() {
            return bound.orElse(SlotSet.EMPTY);
        }
    }

    /** Only recordings of format 1 have it. The stretches of the snapshots tell which slots are served. */
    @WireName("Coverage")
    record CoverageChanged(long timeMicros, int coveredSlots) implements TraceEvent {}
}
