package org.clusterarium.test.operation;

import java.io.IOException;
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
        String befall(WarmProgram.Run run, List<CliNode> nodes, Random random) {
            run.kill();
            return "";
        }
    },
    /** Goes on after a while, or never. */
    PROGRAM_HANGS {
        @Override
        String befall(WarmProgram.Run run, List<CliNode> nodes, Random random) {
            run.suspend();
            long millis = park(random, 2_500);
            boolean isForgotten = random.nextBoolean();
            if (isForgotten) {
                run.kill();
            } else {
                run.proceed();
            }
            return "for " + millis + " ms" + (isForgotten ? ", then killed" : "");
        }
    },
    SERVER_KILLED {
        @Override
        String befall(WarmProgram.Run run, List<CliNode> nodes, Random random) throws IOException {
            CliNode node = oneOf(nodes, random);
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
        String befall(WarmProgram.Run run, List<CliNode> nodes, Random random) {
            CliNode node = oneOf(nodes, random);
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
        String befall(WarmProgram.Run run, List<CliNode> nodes, Random random) throws IOException {
            CliNode node = oneOf(nodes, random);
            synchronized (node) {
                try (RespClient client = new RespClient(node.port(), "")) {
                    client.call("CLIENT", "KILL", "TYPE", "normal");
                }
            }
            return node.address();
        }
    },
    /**
     * An operator promotes a replica. Only {@code -Ddisturb.how=} asks for it: servers take the third failover of a pair within 30 s back, and lose
     * writes (findings/failover-back-and-forth-loses-writes.sh).
     */
    FAILED_OVER {
        @Override
        String befall(WarmProgram.Run run, List<CliNode> nodes, Random random) {
            List<CliNode> replicas = nodes.stream()
                    .filter(node -> node.field("role", "INFO", "replication").equals("slave"))
                    .toList();
            if (replicas.isEmpty()) {
                return "no replica";
            }
            CliNode replica = oneOf(replicas, random);
            return replica.address() + " " + replica.ask("CLUSTER", "FAILOVER");
        }
    };

    /** Returns what exactly happened. */
    String befall(WarmProgram.Run run, List<CliNode> nodes, Random random) throws IOException {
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

    /** Half of all times it is the program that dies, in a light run a fifth. {@code -Ddisturb.how=} names one of these instead. */
    static Disturbance drawn(Random random) {
        int draw = random.nextInt(20);
        String wanted = System.getProperty("disturb.how");
        if (wanted != null) {
            return valueOf(wanted);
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
