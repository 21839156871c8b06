package org.clusterarium.app.engine.monitor.truth;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.node.Inspection;
import org.clusterarium.embeddednode.node.SentinelNode;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.engine.SimulationObserver;

/**
 * What clients could really do in a {@link World}. It inspects a node after each of its steps, so a change is dated to the microsecond; only what ends by the
 * clock alone may be dated {@link #CLOCK_MICROS} late. It shares no code with the monitor, and no client can notice it.
 *
 * <p>Times are those of the simulation. Addresses that it returns have no bus port.
 */
final class Truth {
    static final long CLOCK_MICROS = 20_000;

    private static final byte[][] PING = {SlotClass.bytes("PING")};
    private static final byte[][] HELLO = {SlotClass.bytes("PUBLISH"), SlotClass.bytes("__sentinel__:hello"), {}};
    private static final Pattern SENTINEL_ID = Pattern.compile("(?m)^sentinel myid ([0-9a-f]{40})$");

    /**
     * A time in which nothing changed for a slot or shard; the end is not part of it.
     *
     * @param writable the masters that would accept a write. Of an open slot's source and target, only the source counts while it accepts
     * @param routed the masters that running Sentinels name
     * @param refusals what the masters that claim it would answer instead, to a read or a write: DOWN (killed, stopped or waiting for its disk), CLUSTERDOWN, OOM,
     *     NOREPLICAS, MISCONF, LOADING, PAUSED or NOPERM; NOOWNER if there is none. A master that is down counts until another has taken over and no Sentinel names it
     */
    record Period(
            long fromMicros,
            long toMicros,
            Set<NodeAddress> writable,
            Set<NodeAddress> readable,
            Set<NodeAddress> routed,
            Set<String> refusals) {
        Period between(long from, long to) {
            return new Period(from, to, writable, readable, routed, refusals);
        }

        /** Both ends of the span count. */
        boolean overlaps(long from, long to) {
            return fromMicros <= to && from < toMicros;
        }
    }

    /**
     * A write of the writer.
     *
     * @param shard the one whose master the server was at that time, or else the one that had the slot at first
     * @param answer OK or the code of the error; empty if none came
     * @param isGone whether the key was missing at the end, whatever the answer
     */
    record Write(
            int shard,
            int slot,
            NodeAddress server,
            long sentMicros,
            long answeredMicros,
            String answer,
            boolean isGone) {
        boolean isAcknowledged() {
            return answer.equals("OK");
        }

        boolean isLost() {
            return isAcknowledged() && isGone;
        }
    }

    private final Site site;
    private final Simulation simulation;

    /** One for each shard, then one for each slot that the script moves. */
    private final List<SlotClass> classes = new ArrayList<>();

    private final List<Integer> firstSlots = new ArrayList<>();
    private final int[] movableSlots;
    private final Map<SimulatedNode, Losses> losses = new HashMap<>();
    private final Set<SimulatedNode> timed = new LinkedHashSet<>();
    private final Set<SimulatedNode> paused = new LinkedHashSet<>();
    private Set<SimulatedNode> outOfReach = Set.of();
    private List<Write> writes = List.of();

    /** The times at which a server was lost and found again, in turns. */
    private static final class Losses {
        private final List<Long> borders = new ArrayList<>();

        void note(boolean isLost, long nowMicros) {
            if (isLost != (borders.size() % 2 == 1)) {
                borders.add(nowMicros);
            }
        }

        boolean overlap(long from, long to) {
            return IntStream.iterate(0, i -> i < borders.size(), i -> i + 2)
                    .anyMatch(i -> borders.get(i) <= to && (i + 1 == borders.size() || borders.get(i + 1) >= from));
        }
    }

    Truth(Site site) {
        this.site = site;
        this.simulation = site.simulation;
        int shards = site.shape.masters();
        movableSlots = new int[shards];
        for (int shard = 0, slot = 0; shard < shards; shard++) {
            firstSlots.add(slot);
            classes.add(new SlotClass(shard, slot));
            if (site.shape.isCluster()) {
                slot = endOfRange(slot);
                movableSlots[shard] = slot - 1;
            }
        }
    }

    private int endOfRange(int first) {
        Inspection owner = site.servers().stream()
                .flatMap(server -> Site.inspect(server).stream())
                .filter(server -> server.claims(first))
                .findFirst()
                .orElseThrow();
        return IntStream.range(first, HashSlot.COUNT)
                .filter(slot -> !owner.claims(slot))
                .findFirst()
                .orElse(HashSlot.COUNT);
    }

    /** Gives the last slot of a shard that has none yet a record of its own. Only before {@link #begin}. */
    SlotClass setApart(int shard) {
        SlotClass single = new SlotClass(shard, movableSlots[shard]--);
        classes.add(single);
        return single;
    }

    void begin() {
        simulation.nodes().forEach(this::ask);
        classes.forEach(slots -> slots.begin(simulation.nowMicros()));
        simulation.observe(new SimulationObserver() {
            @Override
            public void stepped(long nowMicros, SimulatedNode node) {
                ask(node);
            }

            @Override
            public void processChanged(long nowMicros, SimulatedNode node) {
                ask(node);
            }
        });
        askByTheClock();
    }

    private void askByTheClock() {
        if (!timed.isEmpty() || !paused.isEmpty()) {
            Stream.concat(timed.stream(), paused.stream()).distinct().toList().forEach(this::ask);
        }
        simulation.after(CLOCK_MICROS, this::askByTheClock);
    }

    /** From now on the answers of this server may change between its steps, as when the lag of its replicas counts. */
    void watchClockOf(SimulatedNode server) {
        timed.add(server);
    }

    /** Notes the servers that the network now keeps from a peer. */
    void outOfReach(Set<SimulatedNode> servers) {
        outOfReach = servers;
        site.servers().forEach(this::ask);
    }

    private void ask(SimulatedNode node) {
        long now = simulation.nowMicros();
        if (Site.isSentinel(node)) {
            for (SlotClass shard : classes) {
                shard.route(
                        node,
                        node.core()
                                .filter(core -> node.canRun())
                                .flatMap(core -> ((SentinelNode) core).masterAddress(Site.masterName(shard.shard))),
                        now);
            }
            losses.computeIfAbsent(node, any -> new Losses()).note(!node.canRun() || outOfReach.contains(node), now);
            return;
        }
        Inspection running = node.canRun() ? Site.inspect(node).orElseThrow() : null;
        boolean isPaused = false;
        for (SlotClass slots : site.shape.isCluster() ? classes : List.of(classes.get(site.shardOf(node)))) {
            slots.ask(node, running, now);
            isPaused |= slots.isPausedAt(node);
        }
        if (isPaused) {
            paused.add(node);
        } else {
            paused.remove(node);
        }
        boolean isLost = running == null
                || outOfReach.contains(node)
                || (!site.shape.isCluster()
                        && failsPing(running, now + node.host().clockAheadMicros()));
        losses.computeIfAbsent(node, any -> new Losses()).note(isLost, now);
    }

    /** Outside a cluster, peers are clients. A Sentinel's PING also waits behind its hello message, which a pause of writes holds back. */
    private boolean failsPing(Inspection server, long clockMicros) {
        return server.refusal(PING, clockMicros) != null
                || (site.shape.kind() == Shape.Kind.SENTINELS && server.refusal(HELLO, clockMicros) != null);
    }

    List<SlotClass> classes() {
        return List.copyOf(classes);
    }

    SlotClass shard(int shard) {
        return classes.get(shard);
    }

    private SlotClass classOf(int slot) {
        if (!site.shape.isCluster()) {
            throw new IllegalStateException("Only a cluster has slots");
        }
        return classes.stream()
                .filter(slots -> slots.slot == slot)
                .findFirst()
                .orElseGet(() -> classes.get(
                        (int) firstSlots.stream().filter(first -> first <= slot).count() - 1));
    }

    private SlotClass classOf(NodeAddress server) {
        return classes.get(site.shardOf(site.nodeAt(server)));
    }

    /** In a cluster: from the forming of the world until now, without gaps. Neighbours differ. */
    List<Period> periods(int slot) {
        return classOf(slot).periods(simulation.nowMicros());
    }

    /** Outside a cluster: from the forming of the world until now, without gaps. Neighbours differ. */
    List<Period> periods(NodeAddress anyServerOfTheShard) {
        return classOf(anyServerOfTheShard).periods(simulation.nowMicros());
    }

    /** The first slot of each shard, and every slot that the script moves; none outside a cluster. */
    List<Integer> sampleSlots() {
        return site.shape.isCluster()
                ? classes.stream().map(slots -> slots.slot).toList()
                : List.of();
    }

    /** Finds a node by its id in the cluster, its id as a Sentinel, or the id that stands for its address. */
    Optional<NodeAddress> addressOf(NodeId id) {
        return simulation.nodes().stream()
                .filter(node -> node.id().or(() -> sentinelId(node)).equals(Optional.of(id))
                        || AddressId.of(node.address()).equals(id))
                .map(Site::address)
                .findFirst();
    }

    private static Optional<NodeId> sentinelId(SimulatedNode node) {
        return Optional.ofNullable(node.disk().configFile())
                .map(SENTINEL_ID::matcher)
                .filter(Matcher::find)
                .map(found -> new NodeId(found.group(1)));
    }

    /** Outside a cluster: all servers that ever were in the shard of this one. */
    Set<NodeAddress> shardOf(NodeAddress server) {
        int shard = classOf(server).shard;
        return site.servers().stream()
                .filter(other -> site.shardOf(other) == shard)
                .map(Site::address)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Whether at some time in the span the node was down or stopped, or some peer or Sentinel may not have reached it in time. A witness can
     * also be wrong by a fault of its own, such as a clock that jumps; that does not count. */
    boolean wasLostToAPeer(NodeAddress server, long fromMicros, long toMicros) {
        Losses of = losses.get(site.nodeAt(server));
        return of != null && of.overlap(fromMicros, toMicros);
    }

    void wrote(List<Write> all) {
        writes = List.copyOf(all);
    }

    /** All writes in the order of their answers, once the play is over; none without a writer. */
    List<Write> writes() {
        return writes;
    }

    /** In a cluster: the writes of the shard that has this slot, or of the slot alone if the script moves it. */
    List<Write> writes(int slot) {
        SlotClass slots = classOf(slot);
        boolean isWholeShard = classes.indexOf(slots) == slots.shard;
        return writes.stream()
                .filter(write -> isWholeShard ? write.shard() == slots.shard : write.slot() == slot)
                .toList();
    }

    /** Outside a cluster. */
    List<Write> writes(NodeAddress anyServerOfTheShard) {
        int shard = classOf(anyServerOfTheShard).shard;
        return writes.stream().filter(write -> write.shard() == shard).toList();
    }

    /** How many of {@link #writes(int)} were acknowledged, and are gone at the end. */
    long lostWrites(int slot) {
        return writes(slot).stream().filter(Write::isLost).count();
    }

    /** How many of {@link #writes(NodeAddress)} were acknowledged, and are gone at the end. */
    long lostWrites(NodeAddress anyServerOfTheShard) {
        return writes(anyServerOfTheShard).stream().filter(Write::isLost).count();
    }
}
