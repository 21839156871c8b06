package org.clusterarium.embeddednode.protocol.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.clusterarium.embeddednode.config.Directive;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.core.NodeNumbers;
import org.clusterarium.embeddednode.core.SlotUsage;
import org.clusterarium.embeddednode.protocol.bus.BusFlags;
import org.clusterarium.embeddednode.protocol.bus.GossipSubject;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.TraceEvent;
import org.jspecify.annotations.Nullable;

/** This node's view of the cluster ({@code clusterState}): nodes, slots, epochs. It only stores and updates data; the protocol rules are elsewhere. */
final class ClusterState {
    final NodeEnvironment env;
    final Todo todo = new Todo();
    final BeliefReports beliefs = new BeliefReports(this);
    final MessageCounters counters = new MessageCounters();
    final ElectionState election = new ElectionState();
    final ManualFailoverState manualFailover = new ManualFailoverState();
    /** The usage counters of each slot; null for a server without CLUSTER SLOT-STATS. */
    final @Nullable SlotUsage usage;

    KnownNode myself;
    long currentEpoch;
    long lastVoteEpoch;
    /** {@code cluster_state} is ok. */
    boolean ok;
    /** Masters with at least one slot; 1 until first evaluated. */
    int size = 1;

    /** This process gave the node its id, and the cluster was never ok since: no replica can have taken over meanwhile. */
    boolean newborn;

    /** A message to log in the first step. */
    String startupNote = "";

    private final NodeNumbers numbers;
    private final NodeIndex index;
    private final QuietNodes quiet;
    private final List<KnownNode> nodes = new ArrayList<>();
    private final List<KnownNode> readOnlyNodes = Collections.unmodifiableList(nodes);
    /** Cache for {@link #suspected()}; null after a change. */
    private @Nullable List<KnownNode> suspected;

    private final Tally tally = new Tally();
    private final @Nullable KnownNode[] owners = new @Nullable KnownNode[HashSlot.COUNT];
    private final BitSet unclaimed = new BitSet();

    /** Number of nodes that have replicas. */
    private int mastersWithReplicas;

    /** Slots we give away, with their destination. */
    final Map<Integer, KnownNode> migrating = new TreeMap<>();
    /** Slots we receive, with their source. */
    final Map<Integer, KnownNode> importing = new TreeMap<>();

    ClusterState(NodeEnvironment env, KnownNode myself) {
        this.env = env;
        this.usage = env.config().get(Directives.ANSWER_AS).isValkey() ? new SlotUsage(env.config()) : null;
        this.myself = myself;
        this.numbers = env.nodeNumbers();
        this.index = new NodeIndex(numbers);
        this.quiet = new QuietNodes(env, numbers);
        add(myself);
    }

    /** Whether we emulate Valkey where it differs from redis-server. */
    boolean isValkey() {
        return usage != null;
    }

    long now() {
        return env.nowMillis();
    }

    <T> T config(Directive<T> directive) {
        return env.config().get(directive);
    }

    long nodeTimeoutMillis() {
        return env.config().get(Directives.CLUSTER_NODE_TIMEOUT);
    }

    void log(LogLevel level, String text) {
        env.log(level, text);
    }

    /** Logs at the verbose level. The text is built only if that level is enabled, because these events are frequent. */
    void logVerbose(Supplier<String> text) {
        if (LogLevel.VERBOSE.isWanted(env.config())) {
            log(LogLevel.VERBOSE, text.get());
        }
    }

    void trace(TraceEvent event) {
        env.emit(new Effect.Trace(event));
    }

    /** Majority of the masters with slots. */
    int neededQuorum() {
        return size / 2 + 1;
    }

    // ---- nodes

    /** All nodes, ourselves and those in handshake included, in the order in which we met them. */
    List<KnownNode> nodes() {
        return readOnlyNodes;
    }

    /** The nodes that we flag PFAIL, in the order of {@link #nodes()}. */
    List<KnownNode> suspected() {
        if (suspected == null) {
            suspected = nodes.stream().filter(KnownNode::isSuspected).toList();
        }
        return suspected;
    }

    /** A copy of the node list, for loops that add or remove nodes. */
    List<KnownNode> copyOfNodes() {
        return List.copyOf(nodes);
    }

    KnownNode randomNode() {
        return nodes.get(env.random().nextInt(nodes.size()));
    }

    /** The number of a random node; {@link KnownNode#NO_NUMBER} if it is in handshake. */
    int randomNumber() {
        int number = env.random().nextInt(index.size());
        return quiet.isQuiet(number) || index.member(number) != null ? number : randomNode().number;
    }

    /** The exclusive upper bound of member numbers. Each member has a unique number. */
    int numbers() {
        return index.size();
    }

    /** The member with that number, null if there is none. */
    @Nullable
    KnownNode member(int number) {
        return index.member(number);
    }

    /** Nodes in handshake; a copy. */
    List<KnownNode> nodesInHandshake() {
        return index.nodesInHandshake();
    }

    @Nullable
    KnownNode node(NodeId id) {
        return index.get(id);
    }

    /** The number of the node in all tables by number, -1 if it has none. */
    int number(GossipSubject gossiped) {
        return numbers.find(gossiped);
    }

    /** See {@link NodeNumbers#reporter}. */
    int reporter(KnownNode node) {
        return numbers.reporter(node.number);
    }

    /** See {@link NodeNumbers#scratch()}. */
    BitSet scratch() {
        return numbers.scratch();
    }

    /** The gossip subject that describes a member in our heartbeats. */
    GossipSubject subject(KnownNode node) {
        GossipSubject subject =
                numbers.subject(node.number, node.id, node.address, node.flags() & BusFlags.ON_THE_WIRE);
        // share the instance, so that equals() succeeds without reading its fields
        node.address = subject.address();
        return subject;
    }

    void add(KnownNode node) {
        node.setQuietCache(quiet);
        index.put(node);
        nodes.add(node);
        suspected = null;
        tally.count(node);
    }

    /** Changes a node's role or our opinion of it: {@link BusFlags#MASTER}, REPLICA, PFAIL or FAIL. */
    void mark(KnownNode node, int flag, boolean on) {
        node.set(flag, on);
        suspected = null;
        tally.count(node);
    }

    /** Caches a healthy node in {@link QuietNodes}, so that gossip need not read its entry in the node table. */
    void keepIfQuiet(KnownNode node) {
        if (QuietNodes.isQuiet(node)) {
            quiet.keep(node, subject(node));
        }
    }

    /** The cache of members that no node reports as down. */
    QuietNodes quiet() {
        return quiet;
    }

    /** Counts of slots and nodes by state. */
    Tally tally() {
        return tally;
    }

    void rename(KnownNode node, NodeId id) {
        index.remove(node);
        node.id = id;
        index.put(node);
    }

    /** Takes a node out of all tables ({@code clusterDelNode}); its links must have been closed. */
    void remove(KnownNode node) {
        migrating.values().removeIf(peer -> peer.equals(node));
        importing.values().removeIf(peer -> peer.equals(node));
        clearSlots(node);
        nodes.remove(node);
        suspected = null;
        tally.forget(node);
        int reporter = reporter(node);
        for (KnownNode other : nodes) {
            if (other.removeFailReport(reporter)) {
                beliefs.suspicion(other, false);
            }
        }
        beliefs.forgotten(node);
        node.evictFromQuietCache();
        index.remove(node);
        if (node.master != null) {
            detachReplica(node);
        }
        List.copyOf(node.replicas).forEach(this::detachReplica);
    }

    /** Attaches a replica to a master; the master may receive migrating replicas from now on. */
    void attachReplica(KnownNode master, KnownNode replica) {
        if (!master.replicas.contains(replica)) {
            if (master.replicas.isEmpty()) {
                master.replicas = new ArrayList<>(1);
                mastersWithReplicas++;
            }
            master.replicas.add(replica);
            master.set(BusFlags.MIGRATE_TO, true);
        }
        replica.master = master;
    }

    void detachReplica(KnownNode replica) {
        KnownNode master = replica.master;
        if (master != null && master.replicas.remove(replica) && master.replicas.isEmpty()) {
            mastersWithReplicas--;
            master.set(BusFlags.MIGRATE_TO, false);
        }
        replica.master = null;
    }

    long maxEpoch() {
        long max = currentEpoch;
        for (KnownNode node : nodes) {
            max = Math.max(max, node.configEpoch);
        }
        return max;
    }

    // ---- slots

    @Nullable
    KnownNode owner(int slot) {
        return owners[slot];
    }

    /** No node claims the slot: it has no owner, or its owner stopped claiming it. */
    boolean isUnclaimed(int slot) {
        return owners[slot] == null || unclaimed.get(slot);
    }

    void ownerStoppedClaiming(int slot) {
        unclaimed.set(slot);
    }

    /** Slots that are bound to an owner that no longer claims them. */
    BitSet unclaimedSlots() {
        return (BitSet) unclaimed.clone();
    }

    /** Binds a slot, also if it had an owner ({@code clusterDelSlot}, {@code clusterAddSlot}). */
    void assign(int slot, KnownNode owner) {
        BitSet one = new BitSet();
        one.set(slot);
        assign(one, owner);
    }

    /** Binds slots at once: a cluster that forms or fails over hands out thousands with every message. */
    void assign(BitSet slots, KnownNode owner) {
        assign(slots, owner, NewsKind.SLOTS);
    }

    /** @param news what observers are told */
    void assign(BitSet slots, KnownNode owner, NewsKind news) {
        if (slots.isEmpty()) {
            return;
        }
        beliefs.assigning(slots, owner, news);
        bind(slots, owner);
        boolean isFirst = owner.slotCount() == 0;
        owner.setOwned(slots, true);
        tally.count(owner);

        if (isFirst && mastersWithReplicas > 0) {
            owner.set(BusFlags.MIGRATE_TO, true);
        }
    }

    /** Unbinds slots. */
    void clear(BitSet slots) {
        bind(slots, null);
        beliefs.unassigned(slots);
    }

    /** Takes slots from their owners, and enters the next one into the table. */
    private void bind(BitSet slots, @Nullable KnownNode next) {
        int slot = slots.nextSetBit(0);
        while (slot >= 0) {
            for (int end = slots.nextClearBit(slot); slot < end; slot++) {
                KnownNode owner = owners[slot];
                if (owner != null && owner.ownsSlot(slot)) {
                    owner.setOwned(slots, false);
                    tally.count(owner);
                }
                owners[slot] = next;
                if (usage != null) {
                    usage.reset(slot);
                }
            }
            slot = slots.nextSetBit(slot);
        }
        unclaimed.andNot(slots);
    }

    /** Replaces the sets of slots by those that other nodes of the same process have, where they are equal. */
    void shareSlots() {
        for (KnownNode node : nodes) {
            if (node.slotCount() > 0 && node.number >= 0) {
                node.share(numbers.slots(node.number, node.slots()));
            }
        }
    }

    /** Unbinds all slots of a node. */
    void clearSlots(KnownNode node) {
        if (node.slotCount() > 0) {
            clear(node.slots().toBits());
        }
    }
}
