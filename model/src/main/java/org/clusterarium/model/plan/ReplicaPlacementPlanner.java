package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotRange;

/**
 * Chooses masters and gives each its replicas, on other hosts and in other zones where possible: the first placement of {@code redis-cli --cluster create} ({@code redis-cli.c},
 * clusterManagerCommandCreate), then {@link AntiAffinity} in the place of its randomised optimiser. All left-over nodes become extra replicas, whereas redis-cli
 * assigns one per master and leaves the rest empty.
 */
public final class ReplicaPlacementPlanner {
    /** The minimum number of masters. With two, the survivor of a failure would not be a majority. */
    public static final int MIN_MASTERS = 3;

    /** Maximum nodes in one plan; the cluster specification recommends at most 1000. */
    public static final int MAX_NODES = 4_096;

    private ReplicaPlacementPlanner() {}

    /**
     * @param nodes in the order in which a person named them
     * @param replicas wanted per master; nodes left over become extra replicas
     * @param seed of the optimiser; the same seed gives the same placement
     * @throws RefusedException for too few, too many or repeated nodes
     */
    public static List<PlannedShard> place(List<Candidate> nodes, int replicas, long seed) {
        check(nodes, replicas);
        int masters = nodes.size() / (replicas + 1);
        List<Candidate> interleaved = interleave(nodes);
        List<List<Candidate>> assigned =
                assign(interleaved.subList(0, masters), rotated(interleaved.subList(masters, nodes.size())), replicas);
        List<List<Candidate>> improved = new AntiAffinity(interleaved.subList(0, masters), assigned).improve(seed);
        List<SlotRange> ranges = allocate(masters);
        List<PlannedShard> shards = new ArrayList<>(masters);
        for (int i = 0; i < masters; i++) {
            shards.add(new PlannedShard(interleaved.get(i), ranges.get(i), improved.get(i)));
        }
        return List.copyOf(shards);
    }

    private static void check(List<Candidate> nodes, int replicas) {
        if (replicas < 0) {
            throw new RefusedException(PlanObstacle.NEGATIVE_REPLICAS, replicas);
        }
        long needed = MIN_MASTERS * (replicas + 1L);
        if (nodes.size() < needed) {
            throw new RefusedException(PlanObstacle.TOO_FEW_NODES, MIN_MASTERS, replicas, needed, nodes.size());
        }
        if (nodes.size() > MAX_NODES) {
            throw new RefusedException(PlanObstacle.TOO_MANY_NODES, MAX_NODES, nodes.size());
        }
        if (nodes.stream().map(node -> node.address().hostAndPort()).distinct().count() < nodes.size()) {
            throw new RefusedException(PlanObstacle.NAMED_TWICE);
        }
    }

    /** One node of each zone in turn, and within a zone one of each host in turn. */
    private static List<Candidate> interleave(List<Candidate> nodes) {
        return inTurns(inTurns(nodes, Candidate::host), Candidate::zone);
    }

    /** One node of each group in turn, groups in the order in which they first appear. */
    private static List<Candidate> inTurns(List<Candidate> nodes, Function<Candidate, Object> groupOf) {
        Map<Object, LinkedList<Candidate>> groups = new LinkedHashMap<>();
        nodes.forEach(node -> groups.computeIfAbsent(groupOf.apply(node), _ -> new LinkedList<>())
                .add(node));
        List<Candidate> interleaved = new ArrayList<>(nodes.size());
        while (interleaved.size() < nodes.size()) {
            for (LinkedList<Candidate> group : groups.values()) {
                if (!group.isEmpty()) {
                    interleaved.add(group.removeFirst());
                }
            }
        }
        return interleaved;
    }

    /** Moves the first node to the end. That often puts replicas on other hosts than their masters, even before the optimiser runs. */
    private static LinkedList<Candidate> rotated(List<Candidate> nodes) {
        LinkedList<Candidate> rotated = new LinkedList<>(nodes);
        if (!rotated.isEmpty()) {
            rotated.addLast(rotated.removeFirst());
        }
        return rotated;
    }

    private static List<List<Candidate>> assign(
            List<Candidate> masters, LinkedList<Candidate> available, int replicas) {
        List<List<Candidate>> assigned = new ArrayList<>();
        for (Candidate master : masters) {
            List<Candidate> own = new ArrayList<>();
            while (own.size() < replicas) {
                takeReplicaFor(master, available).ifPresent(own::add);
            }
            assigned.add(own);
        }
        for (int i = 0; !available.isEmpty(); i = (i + 1) % masters.size()) {
            takeReplicaFor(masters.get(i), available).ifPresent(assigned.get(i)::add);
        }
        return assigned;
    }

    /** Removes and returns the first available node on another host than the master, or else the first available node. */
    private static Optional<Candidate> takeReplicaFor(Candidate master, LinkedList<Candidate> available) {
        Optional<Candidate> chosen = available.stream()
                .filter(node -> !node.host().equals(master.host()))
                .findFirst()
                .or(() -> Optional.ofNullable(available.peekFirst()));
        chosen.ifPresent(available::remove);
        return chosen;
    }

    /**
     * An empty node that may become part of a cluster.
     *
     * @param host the failure domain: candidates with the same text fail together. redis-cli compares IP texts; labs whose hosts share one address compare host
     *     names.
     */
    public record Candidate(NodeAddress address, String host, Optional<String> zone) {
        /** Creates a candidate whose zone is unknown. */
        public Candidate(NodeAddress address, String host) {
            this(address, host, Optional.empty());
        }

        /** A candidate whose IP text stands for its host, as redis-cli takes it. */
        public static Candidate of(NodeAddress address) {
            return new Candidate(address, address.host());
        }
    }

    /** A master to be, its slots and its replicas in the order in which they were assigned. */
    public record PlannedShard(Candidate master, SlotRange slots, List<Candidate> replicas) {
        public PlannedShard {
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * One range per master, ascending, as redis-cli allocates them: each ends at a rounded single-precision running sum.
     *
     * @throws RefusedException unless {@code 1 <= masters <= 16384}
     */
    public static List<SlotRange> allocate(int masters) {
        if (masters < 1 || masters > HashSlot.COUNT) {
            throw new RefusedException(PlanObstacle.BAD_MASTERS, HashSlot.COUNT, masters);
        }
        List<SlotRange> ranges = new ArrayList<>(masters);
        float slotsPerNode = HashSlot.COUNT / (float) masters;
        float cursor = 0;
        int first = 0;
        for (int i = 0; i < masters; i++) {
            int last = i == masters - 1 ? HashSlot.COUNT - 1 : (int) Math.round((double) (cursor + slotsPerNode - 1));
            ranges.add(new SlotRange(first, Math.max(first, last)));
            first = Math.max(first, last) + 1;
            cursor += slotsPerNode;
        }
        return ranges;
    }
}
