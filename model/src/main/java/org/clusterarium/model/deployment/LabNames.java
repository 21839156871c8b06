package org.clusterarium.model.deployment;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.clusterarium.model.topology.NodeId;

/**
 * The names of the nodes of a lab: A, B … Z, AA for masters, A2, A3 for their replicas, S1, S2 for Sentinels. A node gets its name with its first role, and
 * keeps it. Not thread-safe.
 */
public final class LabNames {
    private static final int LETTERS = 26;
    private static final String SENTINEL = "S";

    private final Map<NodeId, String> names = new LinkedHashMap<>();
    private final Set<String> taken = new HashSet<>();

    /** Begins with the names that the nodes on these hosts have; real servers have none. */
    public LabNames(List<HostStatus> hosts) {
        hosts.forEach(host -> host.names().ifPresent(names::putAll));
        taken.addAll(names.values());
    }

    /** The name of a node; empty if it has had no role yet. */
    public Optional<String> of(NodeId node) {
        return Optional.ofNullable(names.get(node));
    }

    /** All names that were given. */
    public Map<NodeId, String> all() {
        return new LinkedHashMap<>(names);
    }

    /** Whether the first role of the node was that of a master. */
    public boolean beganAsMaster(NodeId node) {
        return of(node).filter(name -> name.equals(shard(name))).isPresent();
    }

    /** Whether this is a name such as S1. */
    public static boolean isOfSentinel(String name) {
        return !name.equals(SENTINEL) && shard(name).equals(SENTINEL);
    }

    /** Whether both nodes got their names in the same shard, as A and A2 did. */
    public boolean beganInOneShard(NodeId one, NodeId other) {
        return of(one).isPresent()
                && of(one).map(LabNames::shard).equals(of(other).map(LabNames::shard));
    }

    /** Names a master, unless it has a name. */
    public void addMaster(NodeId node) {
        add(node, 0, LabNames::letters);
    }

    /** Names a replica after its master, unless it has a name or its master has none. */
    public void addReplica(NodeId node, NodeId master) {
        of(master).ifPresent(name -> add(node, 2, number -> shard(name) + number));
    }

    /** Names a Sentinel, unless it has a name. */
    public void addSentinel(NodeId node) {
        add(node, 1, number -> SENTINEL + number);
    }

    /** Gives a node the name that its original has, unless it has a name or that one is taken. */
    public void keep(NodeId node, String name) {
        if (!names.containsKey(node) && taken.add(name)) {
            names.put(node, name);
        }
    }

    /** Carries a name over to a node's new id. Outside a cluster the id is the address, so it changes when the server moves. */
    public void moved(NodeId former, NodeId now) {
        of(former).ifPresent(name -> names.putIfAbsent(now, name));
    }

    /** Gives a node without a name the first free candidate, counting up from {@code first}. */
    private void add(NodeId node, int first, IntFunction<String> candidates) {
        for (int number = first; !names.containsKey(node); number++) {
            String name = candidates.apply(number);
            if (taken.add(name)) {
                names.put(node, name);
            }
        }
    }

    private static String letters(int number) {
        return (number < LETTERS ? "" : letters(number / LETTERS - 1)) + (char) ('A' + number % LETTERS);
    }

    /** Returns the name without its trailing digits: A for A2. */
    private static String shard(String name) {
        int end = name.length();
        while (end > 0 && Character.isDigit(name.charAt(end - 1))) {
            end--;
        }
        return name.substring(0, end);
    }
}
