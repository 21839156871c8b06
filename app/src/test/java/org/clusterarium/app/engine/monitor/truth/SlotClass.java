package org.clusterarium.app.engine.monitor.truth;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.clusterarium.embeddednode.node.Inspection;
import org.clusterarium.model.topology.HashTags;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.jspecify.annotations.Nullable;

/** Slots that fare alike, with the record of what clients could do with them. Outside a cluster it is a whole shard. */
final class SlotClass {
    private static final String DOWN = "DOWN";
    private static final byte[] SET = bytes("SET");
    private static final byte[] GET = bytes("GET");

    /** The shard that had the slots at first. */
    final int shard;

    /** One of the slots. */
    final int slot;

    private final byte[][] write;
    private final byte[][] read;
    private final Map<SimulatedNode, Claim> claims = new LinkedHashMap<>();
    private final Map<SimulatedNode, NodeAddress> routes = new HashMap<>();
    private final List<Truth.Period> periods = new ArrayList<>();
    private int claimCount;

    /**
     * What a master that claims the slots would answer; null where it would serve.
     *
     * @param rank grows with the time at which the claim began
     * @param movesTo the target of an open slot, as {@code host:port}
     */
    private record Claim(
            int rank,
            @Nullable String write,
            @Nullable String read,
            @Nullable String movesTo) {}

    SlotClass(int shard, int slot) {
        this.shard = shard;
        this.slot = slot;
        byte[] key = bytes(key("oracle"));
        write = new byte[][] {SET, key, key};
        read = new byte[][] {GET, key};
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    String key(String name) {
        return name + ":" + HashTags.of(slot);
    }

    /** Asks a server again. One that cannot run keeps the claim that it had. */
    void ask(SimulatedNode server, @Nullable Inspection running, long nowMicros) {
        Claim before = claims.get(server);
        Claim claim = null;
        if (running == null) {
            claim = before == null ? null : new Claim(before.rank(), DOWN, DOWN, null);
        } else if (running.claims(slot)) {
            long clock = nowMicros + server.host().clockAheadMicros();
            String toWrite = running.refusal(write, clock);
            String toRead = running.refusal(read, clock);
            String ask = isAsk(toWrite) ? toWrite : isAsk(toRead) ? toRead : null;
            claim = new Claim(
                    before == null ? ++claimCount : before.rank(),
                    code(toWrite),
                    code(toRead),
                    ask == null ? null : ask.substring(ask.lastIndexOf(' ') + 1));
        }
        if (!Objects.equals(before, claim)) {
            if (claim == null) {
                claims.remove(server);
            } else {
                claims.put(server, claim);
            }
            record(nowMicros);
        }
    }

    private static boolean isAsk(@Nullable String answer) {
        return answer != null && answer.startsWith("ASK ");
    }

    private static @Nullable String code(@Nullable String answer) {
        if (answer == null || isAsk(answer)) {
            return null;
        }
        int blank = answer.indexOf(' ');
        return blank < 0 ? answer : answer.substring(0, blank);
    }

    /** Notes which master a Sentinel names; none while it cannot run. */
    void route(SimulatedNode sentinel, Optional<NodeAddress> master, long nowMicros) {
        NodeAddress before = master.isPresent() ? routes.put(sentinel, master.get()) : routes.remove(sentinel);
        if (!master.equals(Optional.ofNullable(before))) {
            record(nowMicros);
        }
    }

    private void record(long nowMicros) {
        Set<NodeAddress> writable = new TreeSet<>(NodeAddress.BY_HOST_AND_PORT);
        Set<NodeAddress> readable = new TreeSet<>(NodeAddress.BY_HOST_AND_PORT);
        Set<NodeAddress> routed = new TreeSet<>(NodeAddress.BY_HOST_AND_PORT);
        Set<String> refusals = new TreeSet<>();
        routed.addAll(routes.values());
        int newest = claims.values().stream().mapToInt(Claim::rank).max().orElse(0);
        claims.forEach((server, claim) -> {
            NodeAddress address = Site.address(server);
            boolean isReplaced = DOWN.equals(claim.write()) && claim.rank() < newest && !routed.contains(address);
            if (!isReplaced) {
                note(address, claim.write(), Claim::write, writable, refusals);
                note(address, claim.read(), Claim::read, readable, refusals);
            }
        });
        if (claims.isEmpty()) {
            refusals.add("NOOWNER");
        }
        append(new Truth.Period(
                nowMicros,
                nowMicros,
                Collections.unmodifiableSet(writable),
                Collections.unmodifiableSet(readable),
                Collections.unmodifiableSet(routed),
                Collections.unmodifiableSet(refusals)));
    }

    private void note(
            NodeAddress master,
            @Nullable String refusal,
            Function<Claim, @Nullable String> access,
            Set<NodeAddress> accepting,
            Set<String> refusals) {
        if (refusal != null) {
            refusals.add(refusal);
        } else if (claims.values().stream()
                .noneMatch(source ->
                        access.apply(source) == null && master.hostAndPort().equals(source.movesTo()))) {
            accepting.add(master);
        }
    }

    private void append(Truth.Period next) {
        if (periods.isEmpty()) {
            periods.add(next);
            return;
        }
        Truth.Period last = periods.getLast();
        if (!last.between(next.fromMicros(), next.toMicros()).equals(next)) {
            // A process that goes on works off its backlog in no time. A client may have met each of its states, so
            // each gets a microsecond.
            long border = Math.max(next.fromMicros(), last.fromMicros() + 1);
            periods.set(periods.size() - 1, last.between(last.fromMicros(), border));
            periods.add(next.between(border, border));
        }
    }

    /** Drops what was recorded while the nodes were asked for the first time. */
    void begin(long nowMicros) {
        periods.clear();
        record(nowMicros);
    }

    List<Truth.Period> periods(long nowMicros) {
        List<Truth.Period> all = new ArrayList<>(periods);
        Truth.Period last = all.removeLast();
        all.add(last.between(last.fromMicros(), Math.max(nowMicros, last.fromMicros() + 1)));
        return List.copyOf(all);
    }

    boolean isPausedAt(SimulatedNode server) {
        Claim claim = claims.get(server);
        return claim != null && (Inspection.PAUSED.equals(claim.write()) || Inspection.PAUSED.equals(claim.read()));
    }

    boolean isClaimedBy(SimulatedNode server) {
        return claims.containsKey(server);
    }

    /** Of the masters that claim the slots, running or not, the one that began last. */
    Optional<SimulatedNode> master() {
        return claims.entrySet().stream()
                .max(Comparator.comparingInt(entry -> entry.getValue().rank()))
                .map(Map.Entry::getKey);
    }

    /** The master that most of the running Sentinels name. */
    Optional<NodeAddress> route() {
        return routes.values().stream()
                .max(Comparator.<NodeAddress>comparingInt(master -> Collections.frequency(routes.values(), master))
                        .thenComparing(NodeAddress.BY_HOST_AND_PORT));
    }
}
