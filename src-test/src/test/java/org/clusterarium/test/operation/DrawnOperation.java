package org.clusterarium.test.operation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.topology.ClusterNode;

/**
 * The words of an operation that makes sense on a cluster as it is.
 *
 * @param backup the folder for backups
 */
record DrawnOperation(Membership now, Random random, Path backup) {
    private static final int MASTERS = 3;
    private static final int MAX_SLOTS = DisturbedCluster.IS_LIGHT ? 200 : 1_000;

    String[] words() {
        // nodes join and leave with thousands of slots, so a light run draws them a quarter as often
        int draw = DisturbedCluster.IS_LIGHT && random.nextInt(4) > 0 ? 6 + random.nextInt(14) : random.nextInt(20);
        List<String> words = new ArrayList<>(List.of("cluster"));
        if (draw < 6 || now.owners().size() < MASTERS) {
            words.addAll(now.spares().isEmpty() ? remove() : add());
        } else if (draw < 10 && !now.replicas().isEmpty()) {
            words.addAll(List.of("failover", seed(), address(oneOf(now.replicas()))));
        } else if (draw < 13) {
            List<String> weights = DisturbedCluster.IS_LIGHT ? List.of("0.9", "1.1") : List.of("0.5", "2");
            String weight = address(oneOf(now.owners())) + "=" + weights.get(random.nextBoolean() ? 0 : 1);
            words.addAll(List.of("rebalance", seed(), "--use-empty-masters", "--weight", weight));
        } else if (draw == 13) {
            words.addAll(List.of("backup", seed(), backup.toString()));
        } else {
            words.addAll(reshard(oneOf(now.owners())));
        }
        words.add("--yes");
        return words.toArray(String[]::new);
    }

    /** A move to a master that has a replica, if there is such a master. */
    String[] wordsOfMove() {
        List<ClusterNode> replicated = now.owners().stream()
                .filter(owner -> !now.replicasOf(owner.address().hostAndPort()).isEmpty())
                .toList();
        if (now.owners().size() < MASTERS) {
            return words();
        }
        List<String> move = reshard(oneOf(replicated.isEmpty() ? now.owners() : replicated));
        return Stream.of(List.of("cluster"), move, List.of("--yes"))
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    /** The value of an option among the words of a command; empty without the option. */
    static Optional<String> option(List<String> words, String name) {
        return words.contains(name) ? Optional.of(words.get(words.indexOf(name) + 1)) : Optional.empty();
    }

    /** A job of the layout planner, if the cluster is fit for one. */
    String[] wordsOfJob() {
        return now.owners().size() < MASTERS || now.replicas().isEmpty()
                ? words()
                : Stream.of(List.of("cluster"), job(), List.of("--yes"))
                        .flatMap(List::stream)
                        .toArray(String[]::new);
    }

    /** All servers have one address, so {@code --machine} makes up the host that the job is about. */
    private List<String> job() {
        ClusterNode replica = oneOf(now.replicas());
        String master =
                address(now.view().node(now.view().topMaster(replica.id())).orElseThrow());
        if (now.owners().size() > MASTERS) {
            return List.of("remove-shard", seed(), master);
        } else if (now.spares().isEmpty() || random.nextInt(3) == 0) {
            String others = now.view().nodes().stream()
                    .map(DrawnOperation::address)
                    .filter(node -> !node.equals(master) && !node.equals(address(replica)))
                    .map(node -> "--machine=host" + node.substring(node.indexOf(':') + 1) + "=" + node)
                    .collect(Collectors.joining(" "));
            return List.of(("spread " + seed() + " " + others).split(" "));
        }
        String spare = now.spares().getFirst().address();
        return random.nextBoolean()
                ? List.of("add-shard", seed(), "--with", spare)
                : List.of("replace-host", seed(), "--machine", "old=" + master, "--host", "old", "--with", spare);
    }

    /** A new master if some are missing. */
    private List<String> add() {
        boolean asMaster = now.owners().size() < MASTERS || random.nextBoolean();
        return List.of("add-node", now.spares().getFirst().address(), seed(), asMaster ? "--rebalance" : "--replica");
    }

    /** Enough masters stay. */
    private List<String> remove() {
        List<ClusterNode> candidates = now.view().nodes().stream()
                .filter(node -> now.owners().size() > MASTERS || node.slots().isEmpty())
                .toList();
        return List.of("remove-node", seed(), address(oneOf(candidates)));
    }

    private List<String> reshard(ClusterNode target) {
        ClusterNode source =
                oneOf(now.owners().stream().filter(node -> !node.equals(target)).toList());
        int all = source.slots().size();
        int slots = random.nextInt(DisturbedCluster.IS_LIGHT ? 50 : 10) == 0
                ? all
                : 1 + random.nextInt(Math.min(all, MAX_SLOTS));
        return List.of("reshard", seed(), "--from", address(source), "--to", address(target), "--slots", "" + slots);
    }

    private String seed() {
        return address(now.owners().getFirst());
    }

    private static String address(ClusterNode node) {
        return node.address().hostAndPort();
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
