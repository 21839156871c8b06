package org.clusterarium.test.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.clusterarium.test.server.CliNode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * 1,000 slots with 60,000 keys are moved by us and by the command-line client that comes with the servers, in turns, on each of the servers of today;
 * after every move all nodes agree, no slot is open and no key is lost.
 */
class ReshardServersBenchmark {
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 3);
    private static final int SLOTS = 1_000;
    private static final int KEYS = 60_000 / SLOTS * 16_384;

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = {"REDIS_SERVER", "REDIS_8", "REDIS_8_6", "VALKEY_9"})
    void moving1000Slots(CliNode.Kind kind) throws IOException {
        double[][] seconds = new double[4][ROUNDS];
        try (ReshardCluster cluster = new ReshardCluster(kind, folder, 0, KEYS, 0);
                Movers movers = new Movers(cluster, folder)) {
            for (int round = 0; round < ROUNDS; round++) {
                movers.renewRunner();
                seconds[0][round] = movers.runner(0, 1, SLOTS);
                cluster.assertWhole();
                movers.runner(1, 0, SLOTS);
                cluster.assertWhole();
                seconds[1][round] = movers.runner(0, 1, SLOTS);
                cluster.assertWhole();
                seconds[2][round] = movers.program(1, 0, SLOTS);
                cluster.assertWhole();
                seconds[3][round] = movers.redisCli(0, 1, SLOTS);
                cluster.assertWhole();
                movers.runner(1, 0, SLOTS);
                cluster.assertWhole();
            }
        }
        BenchReport report = new BenchReport("reshard-" + kind.name().toLowerCase(Locale.ROOT));
        report.put("slots", SLOTS);
        report.put("keys on their way", KEYS / 16_384 * SLOTS);
        report.put("its own client, s", seconds[3]);
        String[] ours = {"first move of a process", "third move of a process", "program from start to end"};
        for (int i = 0; i < ours.length; i++) {
            report.put(ours[i] + ", s", seconds[i]);
            report.put("its own client / " + ours[i], BenchReport.median(seconds[3]) / BenchReport.median(seconds[i]));
        }
        report.write();
    }
}
