package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.stream.IntStream;
import org.clusterarium.test.operation.Program.Outcome;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.Tools;
import org.clusterarium.test.server.WatchedGroup;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.Signals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The replica hangs just after the Sentinels were told to promote it. By themselves they would wait for three minutes. */
@Tag("nightly")
class HangingReplicaTest {
    private static final int HEIR = 2;

    @ParameterizedTest
    @EnumSource(names = {"VALKEY_9", "REDIS_8_6"})
    void theOldMasterTakesWritesAgainAndKeepsThem(Kind kind, @TempDir Path folder) {
        Tools.needThat(
                System.getProperty("os.name").startsWith("Linux"), "only Linux has all addresses of 127.0.0.0/8");
        try (WatchedGroup group = new WatchedGroup(kind, kind, folder, 180_000);
                WarmProgram program = new WarmProgram(new Program(folder))) {
            String successor = WatchedGroup.address(HEIR) + ":" + group.port();
            WarmProgram.Run run =
                    program.start("sentinel", "failover", group.sentinelAddress(1), "--to", successor, "--yes");
            Await.quickly("the failover begins", 60, () -> run.isOver() || isUnderWay(group));
            Signals.suspend(group.process(HEIR - 1));
            Outcome outcome = run.end();
            assumeTrue(
                    group.sentinel(1, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", WatchedGroup.NAME)
                            .contains(WatchedGroup.address(1)),
                    "the promotion was faster than the signal");

            assertThat(outcome.code()).as(outcome.output()).isEqualTo(1);
            assertThat(outcome.output()).contains("The failover is cancelled");
            assertThat(group.server(1, "SET", "order", "1")).isEqualTo("OK");
            assertThat(isUnderWay(group)).isFalse();

            Signals.proceed(group.process(HEIR - 1));
            Await.until(
                    "the replica follows the old master again",
                    90,
                    () -> group.server(HEIR, "GET", "order").equals("1"));
            assertThat(group.server(1, "INFO", "replication")).contains("role:master");
        }
    }

    private static boolean isUnderWay(WatchedGroup group) {
        return IntStream.rangeClosed(1, 3)
                .anyMatch(host -> group.sentinel(host, "SENTINEL", "MASTER", WatchedGroup.NAME)
                        .contains("failover_in_progress"));
    }
}
