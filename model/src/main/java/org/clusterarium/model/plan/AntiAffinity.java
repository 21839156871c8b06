package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;

/**
 * Swaps replicas between masters until as few as possible share a host or a zone with their master or with a sibling. The score of hosts is that of redis-cli ({@code redis-cli.c},
 * clusterManagerGetAntiAffinityScore); so is the search (swap two, keep unless worse). Unlike there, it is seeded and returns the best placement seen, never one
 * worse than the input.
 */
final class AntiAffinity {
    /** Cost of a replica on the host of its master. */
    static final int SAME_HOST_AS_MASTER = 10_000;

    /** Cost of a replica in the zone of its master. It grows with the square of their number, so that each master first gets one replica elsewhere. */
    private static final int SAME_ZONE_AS_MASTER = 100;

    private static final int ATTEMPTS_PER_NODE = 2_000;
    private static final int ATTEMPTS_BETWEEN_KICKS_PER_NODE = 20;

    /** A kick is a series of random swaps, with which the search escapes a local optimum. */
    private static final int SWAPS_OF_A_KICK = 3;

    private final List<Candidate> replicas = new ArrayList<>();
    private final int masterCount;
    private final int[] masterOfReplica;
    private final Level hosts;
    private final Level zones;

    AntiAffinity(List<Candidate> masters, List<List<Candidate>> assigned) {
        assigned.forEach(replicas::addAll);
        masterCount = masters.size();
        masterOfReplica = IntStream.range(0, assigned.size())
                .flatMap(master -> assigned.get(master).stream().mapToInt(_ -> master))
                .toArray();
        hosts = new Level(masters, node -> Optional.of(node.host()), count -> (long) SAME_HOST_AS_MASTER * count);
        zones = new Level(masters, Candidate::zone, count -> (long) SAME_ZONE_AS_MASTER * count * count);
    }

    /** The cost of the replicas beside their masters, and the size of each group of siblings that share another host or zone. */
    long score() {
        return hosts.score() + zones.score();
    }

    List<List<Candidate>> improve(long seed) {
        long score = score();
        long best = score;
        int[] bestMasters = masterOfReplica.clone();
        if (replicas.size() > 1) {
            SplittableRandom random = new SplittableRandom(seed);
            int attempts = ATTEMPTS_PER_NODE * (replicas.size() + masterCount);
            int attemptsBetweenKicks = ATTEMPTS_BETWEEN_KICKS_PER_NODE * replicas.size();
            for (int attempt = 1; attempt <= attempts && best > 0; attempt++) {
                score += attempt % attemptsBetweenKicks == 0
                        ? kick(random)
                        : trySwap(
                                nextMisplacedReplica(random.nextInt(replicas.size())), random.nextInt(replicas.size()));
                if (score < best) {
                    best = score;
                    System.arraycopy(masterOfReplica, 0, bestMasters, 0, bestMasters.length);
                }
            }
        }
        return byMaster(bestMasters);
    }

    /** The next replica, going round from the given one, that shares a host or a zone with its master or a sibling. */
    private int nextMisplacedReplica(int from) {
        for (int i = 0; i < replicas.size(); i++) {
            int replica = (from + i) % replicas.size();
            if (hosts.scoreAt(replica, replica) + zones.scoreAt(replica, replica) > 0) {
                return replica;
            }
        }
        return from;
    }

    /** Makes some random swaps to escape a local optimum; returns the change of the score. */
    private long kick(SplittableRandom random) {
        long before = score();
        for (int i = 0; i < SWAPS_OF_A_KICK; i++) {
            swap(random.nextInt(replicas.size()), random.nextInt(replicas.size()));
        }
        return score() - before;
    }

    /** Exchanges the masters of two replicas unless that is worse; returns by how much the score changed. */
    private long trySwap(int one, int other) {
        if (masterOfReplica[one] == masterOfReplica[other]
                || hosts.isShared(one, other) && zones.isShared(one, other)) {
            return 0;
        }
        long before = scoreAround(one, other);
        swap(one, other);
        long change = scoreAround(one, other) - before;
        if (change > 0) {
            swap(one, other);
            return 0;
        }
        return change;
    }

    private long scoreAround(int one, int other) {
        return hosts.scoreAround(one, other) + zones.scoreAround(one, other);
    }

    private void swap(int one, int other) {
        int master = masterOfReplica[one];
        move(one, masterOfReplica[other]);
        move(other, master);
    }

    private void move(int replica, int master) {
        hosts.count(replica, -1);
        zones.count(replica, -1);
        masterOfReplica[replica] = master;
        hosts.count(replica, 1);
        zones.count(replica, 1);
    }

    private List<List<Candidate>> byMaster(int[] masters) {
        List<List<Candidate>> assigned = new ArrayList<>();
        for (int i = 0; i < masterCount; i++) {
            assigned.add(new ArrayList<>());
        }
        for (int replica = 0; replica < masters.length; replica++) {
            assigned.get(masters[replica]).add(replicas.get(replica));
        }
        return assigned;
    }

    /** Counts the replicas of each master in each failure domain of one kind: hosts, or zones. */
    private final class Level {
        private static final int UNKNOWN = 0;

        private final int[] ofMaster;
        private final int[] ofReplica;
        private final int[][] replicasByMasterAndDomain;
        private final IntToLongFunction costBesideMaster;

        Level(
                List<Candidate> masters,
                Function<Candidate, Optional<String>> domainOf,
                IntToLongFunction costBesideMaster) {
            this.costBesideMaster = costBesideMaster;
            Map<String, Integer> numbers = new LinkedHashMap<>();
            Stream.concat(masters.stream(), replicas.stream())
                    .flatMap(node -> domainOf.apply(node).stream())
                    .forEach(name -> numbers.putIfAbsent(name, numbers.size() + 1));
            ToIntFunction<Candidate> number =
                    node -> domainOf.apply(node).map(numbers::get).orElse(UNKNOWN);
            ofMaster = masters.stream().mapToInt(number).toArray();
            ofReplica = replicas.stream().mapToInt(number).toArray();
            replicasByMasterAndDomain = new int[masters.size()][numbers.size() + 1];
            for (int replica = 0; replica < ofReplica.length; replica++) {
                count(replica, 1);
            }
        }

        void count(int replica, int change) {
            replicasByMasterAndDomain[masterOfReplica[replica]][ofReplica[replica]] += change;
        }

        boolean isShared(int one, int other) {
            return ofReplica[one] == ofReplica[other];
        }

        long score() {
            long score = 0;
            for (int master = 0; master < ofMaster.length; master++) {
                for (int domain = 0; domain < replicasByMasterAndDomain[master].length; domain++) {
                    score += score(master, domain);
                }
            }
            return score;
        }

        /** The part of the score that a swap of these two replicas can change. */
        long scoreAround(int one, int other) {
            return scoreAt(one, one) + scoreAt(one, other) + scoreAt(other, one) + scoreAt(other, other);
        }

        /** The score of the master of one replica in the domain of another. */
        long scoreAt(int follower, int resident) {
            return score(masterOfReplica[follower], ofReplica[resident]);
        }

        private long score(int master, int domain) {
            int count = domain == UNKNOWN ? 0 : replicasByMasterAndDomain[master][domain];
            if (ofMaster[master] == domain) {
                return costBesideMaster.applyAsLong(count);
            }
            return count > 1 ? count : 0;
        }
    }
}
