package org.clusterarium.simulator.virtual;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.clusterarium.embeddednode.node.Inspection;
import org.clusterarium.embeddednode.node.RedisNodeCore;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.workload.ProbeKeys;
import org.clusterarium.simulator.workload.ProbeLedger;
import org.clusterarium.simulator.workload.ProbeOptions;
import org.jspecify.annotations.Nullable;

/**
 * The probe workload in virtual time, with the same keys, timeout and ledger as in real labs. Like a client, it learns slot owners from redirects, and by asking
 * when writes fail.
 */
final class VirtualProbe {
    private static final int MAX_REDIRECTS = 3;
    private static final long REFRESH_MICROS = 100_000;
    private static final long TIMEOUT_MICROS = ProbeOptions.DEFAULT.commandTimeoutMillis() * 1_000;
    /** All replies of a verification arrive within this time. */
    private static final long VERIFY_MICROS = 1_000_000;

    private static final byte[] SET = "SET".getBytes(StandardCharsets.UTF_8);

    /** Stands in for CLUSTER SLOTS on the way to a node and back. With scattered slots, each reply to that would have megabytes. */
    private static final NodeCommand SLOT_LOOKUP = NodeCommand.of("CLUSTER", "MYID");

    /** How many nodes of a large cluster are asked at a time, in turns. */
    private static final int ASKED_AT_ONCE = 12;

    private final Simulation simulation;
    private final VirtualSetup setup;
    private final ClusterGateway gateway;
    private final ProbeLedger ledger = new ProbeLedger();
    private final @Nullable NodeAddress[] owners = new @Nullable NodeAddress[HashSlot.COUNT];
    private final long[] acknowledgedMicros = new long[HashSlot.COUNT];
    private final Deque<Write> inFlight = new ArrayDeque<>();
    private Map<NodeAddress, SlotSet> lastSlotMap = Map.of();

    /** The {@link #owners} by node; null after a change. */
    private @Nullable Map<NodeAddress, SlotSet> routes;

    private long everyMicros;
    private long lastWriteNumber;
    private long refreshedMicros;
    private int nextAsked;
    private boolean hasSentinelAnswered;
    /** Whether the slot map needs a refresh, because a write was redirected or refused. */
    private boolean isOutdated;

    private boolean isPaused;
    private boolean isSparing;

    /** A write that is not answered yet. */
    private static final class Write {
        final int slot;
        final long number;
        final long sentMicros;
        NodeAddress owner;
        boolean isSettled;

        Write(int slot, long number, long sentMicros, NodeAddress owner) {
            this.slot = slot;
            this.number = number;
            this.sentMicros = sentMicros;
            this.owner = owner;
        }
    }

    VirtualProbe(Simulation simulation, VirtualSetup setup, ClusterGateway gateway) {
        this.simulation = simulation;
        this.setup = setup;
        this.gateway = gateway;
    }

    ProbeReport report() {
        return ledger.report();
    }

    /** Marks the lost writes as unknown until the next {@link #verify}. Call it after a fault. */
    void forgetCheck() {
        ledger.forgetCheck();
    }

    /** Whether some slots take no writes now. */
    boolean hasOutage() {
        return ledger.hasOutage();
    }

    /** Writes from now on, once per interval. */
    void start(long interval) {
        everyMicros = interval;
        refreshOwners();
        tick();
    }

    private void tick() {
        simulation.after(everyMicros, this::tick);
        long now = simulation.nowMicros();
        giveUpBefore(now - TIMEOUT_MICROS);
        if (now - refreshedMicros >= REFRESH_MICROS && needsRefresh()) {
            refreshOwners();
        }
        if (!isPaused) {
            int slot = ProbeKeys.slotOf(++lastWriteNumber);
            NodeAddress owner = owners[slot];
            if (owner != null && !(isSparing && settleWithoutWrite(slot, owner))) {
                Write write = new Write(slot, lastWriteNumber, now, owner);
                inFlight.add(write);
                send(write, 0);
            }
        }
    }

    /** See {@link org.clusterarium.simulator.twin.Happening.WritesSpared}. */
    void setSparing(boolean wanted) {
        isSparing = wanted;
    }

    /**
     * Looks into the node at the moment of a write during an outage, so that outages are measured as exactly as by the write.
     *
     * @return false if the write must be sent, because it may begin or end an outage, or be redirected
     */
    private boolean settleWithoutWrite(int slot, NodeAddress owner) {
        SimulatedNode node = ledger.hasOutage() ? simulation.nodeAt(owner).orElse(null) : null;
        if (node == null) {
            return false;
        }
        long now = simulation.nowMicros();
        Inspection server = inspect(node);
        if (server == null) {
            return node.state() == ProcessState.KILLED && ledger.refusedAgain(slot);
        }
        byte[] key = ProbeKeys.key(slot).getBytes(StandardCharsets.UTF_8);
        String refusal =
                server.refusal(new byte[][] {SET, key, key}, now + node.host().clockAheadMicros());
        return refusal == null
                ? ledger.stillAccepted(slot, node.toString(), now)
                : refusal.startsWith("CLUSTERDOWN") && ledger.refusedAgain(slot);
    }

    /** Null unless the node is a server that would answer now. */
    private static @Nullable Inspection inspect(SimulatedNode node) {
        return node.canRun() && node.core().orElse(null) instanceof RedisNodeCore server ? server.inspection() : null;
    }

    private boolean needsRefresh() {
        return owners[0] == null || isOutdated || ledger.hasOutage();
    }

    /** Pauses or resumes writing. */
    void setPaused(boolean wanted) {
        isPaused = wanted;
    }

    private void refreshOwners() {
        refreshedMicros = simulation.nowMicros();
        isOutdated = false;
        List<NodeAddress> all =
                setup.nodes().stream().map(candidate -> candidate.address()).toList();
        if (setup.hasSlots()) {
            for (int i = 0; i < Math.min(ASKED_AT_ONCE, all.size()); i++) {
                askSlots(all.get(nextAsked++ % all.size()));
            }
        } else if (setup.masterNames().isEmpty()) {
            askPlainReplication(all.stream().map(NodeAddress::hostAndPort).toList());
        } else {
            all.stream().filter(setup::isSentinel).forEach(sentinel -> askSentinel(sentinel, setup.masterNames()));
        }
    }

    /** Prefers Sentinels that were added later, because a master that they have replaced may still claim its role. */
    private void askPlainReplication(List<String> first) {
        boolean asksRoles = !hasSentinelAnswered;
        hasSentinelAnswered = false;
        for (SimulatedNode node : simulation.nodes()) {
            if (setup.isSentinel(node.address())) {
                askSentinel(node.address(), List.of(SentinelPlanner.FIRST_NAME));
            } else if (asksRoles) {
                askRole(node.address(), first.contains(node.address().hostAndPort()));
            }
        }
    }

    /**
     * Asks a server whether it is the master. Without Sentinels, there is no other way to find the master.
     *
     * @param isFirst whether the lab began with it. A later server is a master before it joins, so it also needs a replication offset
     */
    private void askRole(NodeAddress server, boolean isFirst) {
        gateway.send(server, NodeCommand.of("ROLE")).thenAccept(reply -> {
            if (reply instanceof NodeReply.Array role
                    && role.items().getFirst().text().orElse("").equals("master")
                    && (isFirst || role.items().get(1) instanceof NodeReply.Int offset && offset.value() > 0)) {
                route(0, HashSlot.COUNT - 1, server);
            }
        });
    }

    private void askSlots(NodeAddress node) {
        if (!isSparing || newSlotMap(node).isPresent()) {
            gateway.send(node, SLOT_LOOKUP).thenAccept(reply -> {
                if (reply instanceof NodeReply.Text) {
                    newSlotMap(node).ifPresent(this::learnSlots);
                }
            });
        }
    }

    /** The owners that a node knows now; empty if it is dead, or if they are the ones that were learned last, as they mostly are. */
    private Optional<Map<NodeAddress, SlotSet>> newSlotMap(NodeAddress node) {
        return simulation
                .nodeAt(node)
                .flatMap(SimulatedNode::core)
                .filter(core -> core instanceof RedisNodeCore)
                .map(core -> ((RedisNodeCore) core).inspection().slotOwners())
                .filter(known -> !known.equals(lastSlotMap));
    }

    private void learnSlots(Map<NodeAddress, SlotSet> reported) {
        lastSlotMap = reported;
        reported.forEach((master, slots) -> slots.ranges().forEach(run -> route(run.first(), run.last(), master)));
    }

    /** Asks a Sentinel for the masters' addresses, as clients do. Sentinels that cannot be reached from outside do not reply. */
    private void askSentinel(NodeAddress sentinel, List<String> names) {
        for (int i = 0; i < names.size(); i++) {
            SlotRange share = ProbeKeys.share(i, names.size());
            gateway.send(sentinel, NodeCommand.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", names.get(i)))
                    .thenAccept(reply -> {
                        if (reply instanceof NodeReply.Array answer
                                && answer.items().size() == 2) {
                            NodeAddress address = NodeAddress.of(
                                    answer.items().getFirst().text().orElseThrow(),
                                    Integer.parseInt(
                                            answer.items().getLast().text().orElseThrow()));
                            route(share.first(), share.last(), address);
                            hasSentinelAnswered = true;
                        }
                    });
        }
    }

    private void send(Write write, int redirects) {
        gateway.send(write.owner, NodeCommand.of("SET", ProbeKeys.key(write.slot), Long.toString(write.number), "GET"))
                .thenAccept(reply -> handleReply(write, reply, redirects));
    }

    private void handleReply(Write write, NodeReply reply, int redirects) {
        if (write.isSettled) {
            return;
        }
        long now = simulation.nowMicros();
        if (isValue(reply)) {
            write.isSettled = true;
            acknowledgedMicros[write.slot] = now;
            String node = write.owner.hostAndPort();
            ledger.acknowledged(write.slot, write.number, parseNumber(reply), node, now);
            ledger.endOutagesAt(node, other -> write.owner.equals(owners[other]), now);
        } else if (redirects < MAX_REDIRECTS && reply instanceof NodeReply.Error failure && isRedirection(failure)) {
            write.owner = redirectTarget(failure.message());
            if (failure.code().equals("MOVED")) {
                route(write.slot, write.slot, write.owner);
                isOutdated = true;
                lastSlotMap = Map.of();
            } else {
                gateway.send(write.owner, NodeCommand.of("ASKING"));
            }
            send(write, redirects + 1);
        } else {
            recordRefusal(write);
        }
    }

    /** Counts the pending writes sent before this time as refused, even if they succeed later: a client would have timed out. */
    private void giveUpBefore(long micros) {
        for (Write oldest = inFlight.peek();
                oldest != null && (oldest.isSettled || oldest.sentMicros < micros);
                oldest = inFlight.peek()) {
            inFlight.remove();
            if (!oldest.isSettled) {
                recordRefusal(oldest);
            }
        }
    }

    private void recordRefusal(Write write) {
        write.isSettled = true;
        isOutdated = true;
        NodeAddress owner = write.owner;
        ledger.refused(
                write.slot, owner.hostAndPort(), write.sentMicros, () -> routedTo(owner), simulation.nowMicros());
    }

    /**
     * Checks that the acknowledged writes still exist. Fails if a slot could not be read, because the result is then unknown.
     *
     * @param reader a gateway whose reads do not change the run
     * @param sinceMicros only slots that were written since are read
     */
    CompletableFuture<ProbeReport> verify(ClusterGateway reader, long sinceMicros) {
        BitSet unread = new BitSet();
        long askedMicros = simulation.nowMicros();
        Set<NodeAddress> masters = setup.hasSlots() ? slotsByNode().keySet() : Set.of();
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            int asked = slot;
            NodeAddress owner = owners[slot];
            if (owner == null) {
                unread.set(slot);
            } else if (acknowledgedMicros[slot] >= sinceMicros) {
                unread.set(slot);
                read(reader, slot, owner, masters, reply -> {
                    if (isValue(reply)) {
                        unread.clear(asked);
                        // ignore the read if a write was acknowledged meanwhile:
                        // that write has already reported the value it replaced
                        if (acknowledgedMicros[asked] <= askedMicros) {
                            ledger.found(asked, parseNumber(reply));
                        }
                    }
                });
            }
        }
        CompletableFuture<ProbeReport> done = new CompletableFuture<>();
        simulation.after(VERIFY_MICROS, () -> {
            if (unread.isEmpty()) {
                ledger.checkFinished();
                done.complete(ledger.report());
            } else {
                done.completeExceptionally(new IllegalStateException("Some slots could not be read"));
            }
        });
        return done;
    }

    /** Reads the key of a slot. Gives no reply if it is missing while another master has keys of the slot: a broken move may hide it there. */
    private static void read(
            ClusterGateway reader,
            int slot,
            NodeAddress owner,
            Set<NodeAddress> masters,
            Consumer<NodeReply> listener) {
        NodeCommand get = NodeCommand.of("GET", ProbeKeys.key(slot));
        reader.send(owner, get).thenAccept(reply -> {
            if (reply instanceof NodeReply.Nil && masters.size() > 1) {
                List<NodeAddress> others =
                        masters.stream().filter(master -> !master.equals(owner)).toList();
                // a repair may have brought the key back meanwhile
                ifEmptyAt(reader, slot, others, () -> reader.send(owner, get).thenAccept(listener));
            } else {
                listener.accept(reply);
            }
        });
    }

    /** Runs the action when all these masters have answered that they have no key of the slot. */
    private static void ifEmptyAt(ClusterGateway reader, int slot, List<NodeAddress> masters, Runnable action) {
        NodeCommand count = NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot));
        Set<NodeAddress> awaited = new HashSet<>(masters);
        masters.forEach(master -> reader.send(master, count).thenAccept(keys -> {
            if (keys.equals(new NodeReply.Int(0)) && awaited.remove(master) && awaited.isEmpty()) {
                action.run();
            }
        }));
    }

    private static boolean isValue(NodeReply reply) {
        return reply instanceof NodeReply.Text || reply instanceof NodeReply.Nil;
    }

    private static boolean isRedirection(NodeReply.Error failure) {
        return failure.code().equals("MOVED") || failure.code().equals("ASK");
    }

    /** The address in {@code MOVED slot host:port}, or in ASK. */
    private static NodeAddress redirectTarget(String moved) {
        String address = moved.substring(moved.lastIndexOf(' ') + 1);
        int colon = address.lastIndexOf(':');
        return NodeAddress.of(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    private SlotSet routedTo(NodeAddress node) {
        return slotsByNode().getOrDefault(node, SlotSet.EMPTY);
    }

    /** The slots that are written at each node now. */
    Map<NodeAddress, SlotSet> slotsByNode() {
        Map<NodeAddress, SlotSet> known = routes;
        if (known == null) {
            known = Collections.unmodifiableMap(groupByOwner());
            routes = known;
        }
        return known;
    }

    private void route(int first, int last, NodeAddress owner) {
        Arrays.fill(owners, first, last + 1, owner);
        routes = null;
    }

    private Map<NodeAddress, SlotSet> groupByOwner() {
        Map<NodeAddress, BitSet> slots = new LinkedHashMap<>();
        int first = 0;
        for (int end = 1; end <= HashSlot.COUNT; end++) {
            NodeAddress owner = owners[first];
            if (end == HashSlot.COUNT || !Objects.equals(owner, owners[end])) {
                if (owner != null) {
                    slots.computeIfAbsent(owner, unseen -> new BitSet(HashSlot.COUNT))
                            .set(first, end);
                }
                first = end;
            }
        }
        Map<NodeAddress, SlotSet> sets = new LinkedHashMap<>();
        slots.forEach((owner, bits) -> sets.put(owner, SlotSet.ofBits(bits)));
        return sets;
    }

    private static long parseNumber(NodeReply reply) {
        return reply.text().map(Long::parseLong).orElse(0L);
    }
}
