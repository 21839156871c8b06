package org.clusterarium.model.plan;

import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Lowers the cost of a {@link Seating} by iterated local search: it takes the best single change as long as one helps, then disturbs the result at random and
 * tries again. The seed is fixed, so the same deployment always gets the same plan.
 */
final class SeatingSearch {
    /** No new round begins after this many trials. Small clusters get dozens of rounds, and large ones need few. */
    private static final int TRIALS = 12_000;

    private static final int MAX_CHANGES_OF_A_KICK = 4;

    private final Seating seating;
    private final SplittableRandom random = new SplittableRandom(1);
    private int trials;

    private SeatingSearch(Seating seating) {
        this.seating = seating;
    }

    static void improve(Seating seating) {
        if (seating.servers() > 0) {
            new SeatingSearch(seating).run();
        }
    }

    private void run() {
        for (int server = 0; server < seating.servers(); server++) {
            if (seating.shardOf(server) == Seating.NONE) {
                seating.move(server, server % seating.shards());
            }
        }
        descend();
        while (trials < TRIALS) {
            long best = seating.cost();
            int[] shards =
                    IntStream.range(0, seating.servers()).map(seating::shardOf).toArray();
            int[] masters =
                    IntStream.range(0, seating.shards()).map(seating::masterOf).toArray();
            kick();
            descend();
            if (seating.cost() >= best) {
                IntStream.range(0, shards.length).forEach(server -> seating.move(server, shards[server]));
                IntStream.of(masters).forEach(seating::promote);
            }
        }
    }

    private void kick() {
        for (int left = random.nextInt(MAX_CHANGES_OF_A_KICK); left >= 0; left--) {
            int server = random.nextInt(seating.servers());
            int other = random.nextInt(seating.servers());
            if (random.nextInt(3) > 0 && seating.mayMove(server) && seating.mayMove(other)) {
                change(server, seating.shardOf(other), other);
            }
            if (random.nextBoolean()) {
                seating.promote(server);
            }
        }
    }

    private void descend() {
        long before;
        do {
            before = seating.cost();
            // a fixed order would always take a kick back before it tries what the kick has made possible
            int first = random.nextInt(seating.servers());
            for (int i = 0; i < seating.servers(); i++) {
                int server = (first + i) % seating.servers();
                promoteIfBetter(server);
                if (seating.mayMove(server) && seating.isCostly(seating.shardOf(server))) {
                    moveIfBetter(server);
                }
            }
        } while (seating.cost() < before);
    }

    private void promoteIfBetter(int server) {
        trials++;
        long before = seating.cost();
        int master = seating.masterOf(seating.shardOf(server));
        seating.promote(server);
        if (seating.cost() >= before) {
            seating.promote(master);
        }
    }

    /** Tries each other shard, alone and in exchange for each of its servers. */
    private void moveIfBetter(int server) {
        long best = seating.cost();
        int bestShard = Seating.NONE;
        int bestPartner = Seating.NONE;
        for (int option = 0; option < seating.shards() + seating.servers(); option++) {
            int partner = option < seating.shards() ? Seating.NONE : option - seating.shards();
            int shard = partner == Seating.NONE ? option : seating.shardOf(partner);
            if (shard != seating.shardOf(server) && (partner == Seating.NONE || seating.mayMove(partner))) {
                long cost = costOf(server, shard, partner);
                if (cost < best) {
                    best = cost;
                    bestShard = shard;
                    bestPartner = partner;
                }
            }
        }
        if (bestShard != Seating.NONE) {
            change(server, bestShard, bestPartner);
        }
    }

    private long costOf(int server, int shard, int partner) {
        trials++;
        int home = seating.shardOf(server);
        int ownMaster = seating.masterOf(home);
        int otherMaster = seating.masterOf(shard);
        change(server, shard, partner);
        long cost = seating.cost();
        change(server, home, partner);
        seating.promote(ownMaster);
        seating.promote(otherMaster);
        return cost;
    }

    /** @param partner takes the place of the server; {@link Seating#NONE} for none */
    private void change(int server, int shard, int partner) {
        int home = seating.shardOf(server);
        seating.move(server, shard);
        if (partner != Seating.NONE) {
            seating.move(partner, home);
        }
    }
}
