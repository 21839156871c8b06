package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.RespClient;

/** What befalls an operation in its middle; servers are as before when it is over. A server is locked, because an upgrade may restart it. */
enum Disturbance {
    NONE,
    PROGRAM_KILLED {
        @Override
        String befall(Scene scene, Random random) {
            scene.run().kill();
            return "";
        }
    },
    /** Goes on after a while, or never. */
    PROGRAM_HANGS {
        @Override
        String befall(Scene scene, Random random) {
            scene.run().suspend();
            long millis = park(random, 2_500);
            boolean isForgotten = random.nextBoolean();
            if (isForgotten) {
                scene.run().kill();
            } else {
                scene.run().proceed();
            }
            return "for " + millis + " ms" + (isForgotten ? ", then killed" : "");
        }
    },
    SERVER_KILLED {
        @Override
        String befall(Scene scene, Random random) throws IOException {
            CliNode node = oneOf(scene.now().members(), random);
            synchronized (node) {
                node.kill();
                long millis = park(random, 1_000);
                node.restart();
                return node.address() + ", back after " + millis + " ms";
            }
        }
    },
    SERVER_HANGS {
        @Override
        String befall(Scene scene, Random random) {
            CliNode node = oneOf(scene.now().members(), random);
            synchronized (node) {
                node.suspend();
                long millis = park(random, 4_000);
                node.proceed();
                return node.address() + " for " + millis + " ms";
            }
        }
    },
    /** Every connection to a server breaks: those of the program and those of clients. */
    CONNECTIONS_CUT {
        @Override
        String befall(Scene scene, Random random) throws IOException {
            CliNode node = oneOf(scene.now().members(), random);
            synchronized (node) {
                try (RespClient client = new RespClient(node.port(), "")) {
                    client.call("CLIENT", "KILL", "TYPE", "normal");
                }
            }
            return node.address();
        }
    },
    /** A program with a state folder of its own moves the same slots, or repairs the cluster. */
    SECOND_PROGRAM {
        @Override
        String befall(Scene scene, Random random) {
            List<String> words = new ArrayList<>(scene.words());
            List<String> owners = scene.now().owners().stream()
                    .map(owner -> owner.address().hostAndPort())
                    .toList();
            if (!List.of("reshard", "rebalance").contains(words.get(1)) || random.nextInt(3) == 0) {
                words = List.of("cluster", "fix", owners.getFirst(), "--yes");
            } else if (words.contains("--to")) {
                List<String> targets = new ArrayList<>(owners);
                DrawnOperation.option(words, "--from").ifPresent(targets::remove);
                words.set(words.indexOf("--to") + 1, targets.get(random.nextInt(targets.size())));
            }
            Program.Outcome outcome = scene.second().run(words.toArray(String[]::new));
            return String.join(" ", words) + ", " + outcome.code() + ":\n"
                    + outcome.output().strip();
        }
    },
    /** The target of a move takes writes only while it has a replica, and loses it for a while. */
    REPLICA_LOST {
        @Override
        void prepare(Membership now, List<String> words) {
            DrawnOperation.option(words, "--to")
                    .filter(target -> !now.replicasOf(target).isEmpty())
                    .flatMap(target -> now.members().stream()
                            .filter(node -> node.address().equals(target))
                            .findFirst())
                    .ifPresent(target -> assertThat(target.ask("CONFIG", "SET", MIN_REPLICAS, "1"))
                            .isEqualTo("OK"));
        }

        @Override
        String befall(Scene scene, Random random) {
            List<CliNode> replicas = DrawnOperation.option(scene.words(), "--to")
                    .map(scene.now()::replicasOf)
                    .orElse(List.of());
            replicas.forEach(CliNode::kill);
            long millis = park(random, 1_500);
            replicas.forEach(CliNode::restart);
            return replicas.stream().map(CliNode::address).toList() + ", back after " + millis + " ms";
        }

        @Override
        void cleanUp(Membership now) {
            now.members().forEach(node -> node.ask("CONFIG", "SET", MIN_REPLICAS, "0"));
        }
    },
    /** Clients begin to use MSETEX, also where the server is known to lose it. */
    MSETEX_BEGINS {
        @Override
        String befall(Scene scene, Random random) {
            scene.writer().allow(template -> true);
            return "";
        }
    },
    /**
     * An operator promotes a replica. Only {@code -Ddisturb.how=} asks for it: servers take the third failover of a pair within 30 s back, and lose
     * writes (findings/failover-back-and-forth-loses-writes.sh).
     */
    FAILED_OVER {
        @Override
        String befall(Scene scene, Random random) {
            List<CliNode> replicas = scene.now().members().stream()
                    .filter(node -> node.field("role", "INFO", "replication").equals("slave"))
                    .toList();
            if (replicas.isEmpty()) {
                return "no replica";
            }
            CliNode replica = oneOf(replicas, random);
            return replica.address() + " " + replica.ask("CLUSTER", "FAILOVER");
        }
    };

    private static final String MIN_REPLICAS = "min-replicas-to-write";

    /**
     * An operation that is running, and what is around it.
     *
     * @param now the cluster before the operation
     * @param second another program
     */
    record Scene(WarmProgram.Run run, List<String> words, Membership now, WarmProgram second, MirroredWriter writer) {}

    /** Is called before the operation starts. */
    void prepare(Membership now, List<String> words) {}

    /** Is called when the operation has ended, and before it is resumed. */
    void cleanUp(Membership now) {}

    boolean needsMove() {
        return this == REPLICA_LOST || this == MSETEX_BEGINS;
    }

    /** Returns what exactly happened. */
    String befall(Scene scene, Random random) throws IOException {
        return "";
    }

    boolean befallsProgram() {
        return this == PROGRAM_KILLED || this == PROGRAM_HANGS;
    }

    private static CliNode oneOf(List<CliNode> nodes, Random random) {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private static long park(Random random, int maxMillis) {
        long millis = random.nextInt(maxMillis);
        LockSupport.parkNanos(millis * 1_000_000);
        return millis;
    }

    /**
     * In a light run, the program dies half as often. {@code -Ddisturb.how=} names one of these instead.
     *
     * @param isUpgrade an upgrade has no target, and restarts servers by itself
     */
    static Disturbance drawn(Random random, boolean isUpgrade) {
        int draw = random.nextInt(20);
        int rare = random.nextInt(25);
        String wanted = System.getProperty("disturb.how");
        if (wanted != null) {
            return valueOf(wanted);
        }
        if (!isUpgrade && rare < 8) {
            return rare < 4 ? SECOND_PROGRAM : rare < 7 ? REPLICA_LOST : MSETEX_BEGINS;
        }
        if (DisturbedCluster.IS_LIGHT) {
            return draw < 4
                    ? PROGRAM_KILLED
                    : draw < 5 ? PROGRAM_HANGS : draw < 11 ? SERVER_KILLED : draw < 14 ? SERVER_HANGS : CONNECTIONS_CUT;
        }
        return draw < 9
                ? PROGRAM_KILLED
                : draw < 11
                        ? PROGRAM_HANGS
                        : draw < 14 ? SERVER_KILLED : draw < 16 ? SERVER_HANGS : draw < 18 ? CONNECTIONS_CUT : NONE;
    }
}
