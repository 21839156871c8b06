package org.clusterarium.test.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.WatchedGroup;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the death of a master until clients can write again, and until all Sentinels name the new one: Java Sentinels beside redis-sentinel over redis-server. */
class SentinelBenchmark {
    private static final int ROUNDS = 10;
    private static final String DOWN_AFTER_MILLIS = "1000";
    private static final int FAILOVER_TIMEOUT_MILLIS = 1_000;
    /** Sentinels begin no failover for twice the timeout after the last one. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(4);

    private static final Pattern MASTER = Pattern.compile("\\[127\\.0\\.0\\.3([0-9]), [0-9]+]");

    @TempDir
    Path folder;

    /** In milliseconds, by round. */
    private record Times(double[] outage, double[] agreement) {}

    @Test
    void fromKillToTheNextMaster() throws IOException {
        Times redis = measure(Kind.REDIS_SERVER);
        Times ours = measure(Kind.JAVA_NODE);
        BenchReport report = new BenchReport("sentinel");
        report.put("downAfterMillis", DOWN_AFTER_MILLIS);
        report.put("redis-sentinel, outage, ms", redis.outage());
        report.put("Java Sentinels, outage, ms", ours.outage());
        report.put("redis-sentinel, agreement, ms", redis.agreement());
        report.put("Java Sentinels, agreement, ms", ours.agreement());
        report.put("outage ratio", BenchReport.median(ours.outage()) / BenchReport.median(redis.outage()));
        report.put("agreement ratio", BenchReport.median(ours.agreement()) / BenchReport.median(redis.agreement()));
        report.write();
    }

    private Times measure(Kind sentinels) {
        Times times = new Times(new double[ROUNDS], new double[ROUNDS]);
        try (WatchedGroup group = new WatchedGroup(
                Kind.REDIS_SERVER, sentinels, folder.resolve(sentinels.name()), FAILOVER_TIMEOUT_MILLIS)) {
            group.sentinels("SENTINEL", "SET", WatchedGroup.NAME, "down-after-milliseconds", DOWN_AFTER_MILLIS);
            Process[] servers = {group.process(0), group.process(1), group.process(2)};
            for (int round = 0; round < ROUNDS; round++) {
                LockSupport.parkNanos(PAUSE_NANOS);
                int victim = master(group, 1);
                long start = System.nanoTime();
                WatchedGroup.kill(servers[victim - 1]);
                Await.quickly("clients write again", 60, () -> canWrite(group, victim));
                times.outage()[round] = (System.nanoTime() - start) / 1e6;
                Await.quickly(
                        "all name another master",
                        60,
                        () -> master(group, 1) != victim && master(group, 2) != victim && master(group, 3) != victim);
                times.agreement()[round] = (System.nanoTime() - start) / 1e6;
                servers[victim - 1] = group.startServer(
                        victim,
                        group.port(),
                        "replicaof " + WatchedGroup.address(master(group, 1)) + " " + group.port() + "\n");
                Await.until(
                        "it follows",
                        60,
                        () -> group.server(victim, "INFO", "replication").contains("master_link_status:up"));
            }
        }
        return times;
    }

    /** As a client that asks each Sentinel in turn. */
    private static boolean canWrite(WatchedGroup group, int dead) {
        for (int sentinel = 1; sentinel <= 3; sentinel++) {
            int master = master(group, sentinel);
            if (master != dead
                    && master != 0
                    && group.server(master, "SET", "key", "value").equals("OK")) {
                return true;
            }
        }
        return false;
    }

    /** The number of the master's host. */
    private static int master(WatchedGroup group, int sentinel) {
        Matcher named =
                MASTER.matcher(group.sentinel(sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", WatchedGroup.NAME));
        return named.matches() ? Integer.parseInt(named.group(1)) : 0;
    }
}
