package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.test.operation.Program.Outcome;
import org.clusterarium.test.server.CliNode.Kind;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.test.server.Tools;
import org.clusterarium.test.server.WatchedGroup;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the program lets real Sentinels do, while a client counts up at whomever they name as the master. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class SentinelOperationsTest {
    private static final Pattern MASTER = Pattern.compile("\\[([0-9.]+), ([0-9]+)]");

    @ParameterizedTest
    @EnumSource(names = {"VALKEY_9", "REDIS_8_6"})
    void aReplicaTakesOverAndNoWriteIsLost(Kind kind, @TempDir Path folder) throws InterruptedException, IOException {
        Tools.needThat(
                System.getProperty("os.name").startsWith("Linux"), "only Linux has all addresses of 127.0.0.0/8");
        try (WatchedGroup group = new WatchedGroup(kind, folder);
                WarmProgram program = new WarmProgram(new Program(folder));
                Counter counter = new Counter(group)) {
            String first = group.sentinelAddress(1);
            counter.awaitMore();
            failOver(program, group);
            assertThat(master(group)).isNotEqualTo(WatchedGroup.address(1));
            counter.awaitMore();

            succeed(program.run(
                    "sentinel", "failover", first, "--to", WatchedGroup.address(1) + ":" + group.port(), "--yes"));
            assertThat(master(group)).isEqualTo(WatchedGroup.address(1));
            counter.awaitMore();
            for (int host = 1; host <= 3; host++) {
                assertThat(group.server(host, "CONFIG", "GET", "replica-priority"))
                        .isEqualTo("[replica-priority, 100]");
            }
            counter.end();
            // a lost write would have been counted twice
            assertThat(counter.twice).isEmpty();

            requireNothingToBeLeft(program, group);
            requireRights(program, group);
            succeed(program.run("sentinel", "set", first, WatchedGroup.NAME, "quorum", "3", "--yes"));
            assertThat(group.sentinel(3, "INFO", "sentinel")).contains("status=ok");
            WatchedGroup.kill(group.sentinelProcess(3));
            Await.until(
                    "it is found dead",
                    60,
                    () -> group.sentinel(2, "SENTINEL", "CKQUORUM", WatchedGroup.NAME)
                            .contains("NOQUORUM"));
            Outcome partly = program.run("sentinel", "set", first, WatchedGroup.NAME, "quorum", "2", "--yes");
            assertThat(partly.code()).as(partly.output()).isEqualTo(5);
            assertThat(partly.output()).contains(group.sentinelAddress(3) + " does not answer and is not changed");
            succeed(program.run("sentinel", "reset", first, "--yes"));
            assertThat(group.sentinel(2, "INFO", "sentinel")).contains("slaves=2,sentinels=2");
            succeed(program.run("sentinel", "remove", first, WatchedGroup.NAME, "--yes"));
            assertThat(group.sentinel(1, "INFO", "sentinel")).contains("sentinel_masters:0");
        }
    }

    /** These are the rights that the documentation of Valkey recommends. */
    @Test
    @Tag("nightly")
    void sentinelsThatMayNotCoordinateUseAPlainFailover(@TempDir Path folder) {
        Tools.needThat(
                System.getProperty("os.name").startsWith("Linux"), "only Linux has all addresses of 127.0.0.0/8");
        try (WatchedGroup group = new WatchedGroup(Kind.VALKEY_9, folder);
                WarmProgram program = new WarmProgram(new Program(folder))) {
            String rights =
                    "ACL SETUSER watcher on >secret allchannels +multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info"
                            + " +client|setname +client|kill +script|kill";
            for (int host = 1; host <= 3; host++) {
                assertThat(group.server(host, rights.split(" "))).isEqualTo("OK");
            }
            group.sentinels("SENTINEL", "SET", WatchedGroup.NAME, "auth-user", "watcher", "auth-pass", "secret");
            Await.until(
                    "the Sentinels have logged in",
                    60,
                    () -> group.server(1, "CLIENT", "LIST", "TYPE", "pubsub").split("user=watcher").length > 3);

            succeed(program.run("sentinel", "failover", group.sentinelAddress(1), "--yes"));
            assertThat(master(group)).isNotEqualTo(WatchedGroup.address(1));
        }
    }

    @Test
    @Tag("nightly")
    void theHostOfAReplicaIsMaintainedWhileSentinelsWatch(@TempDir Path folder) {
        Tools.needThat(
                System.getProperty("os.name").startsWith("Linux"), "only Linux has all addresses of 127.0.0.0/8");
        try (WatchedGroup group = new WatchedGroup(Kind.REDIS_SERVER, folder);
                WarmProgram program = new WarmProgram(new Program(folder), question -> {
                    WatchedGroup.kill(group.process(1));
                    group.startServer(2, group.port(), "");
                })) {
            succeed(program.run(
                    "cluster", "maintenance", group.sentinelAddress(1), "--host", WatchedGroup.address(2), "--yes"));
            assertThat(group.server(2, "INFO", "replication")).contains("master_link_status:up");
        }
    }

    /** Applications look for the new master only when their connection to the old one ends. */
    private static void failOver(WarmProgram program, WatchedGroup group) throws IOException {
        try (RespClient application = RespClient.impatient(WatchedGroup.address(1), group.port(), "")) {
            assertThat(application.call("SET", "visitor", "1")).hasToString("OK");
            succeed(program.run("sentinel", "failover", group.sentinelAddress(1), "--yes"));
            assertThatThrownBy(() -> application.call("SET", "visitor", "2")).isInstanceOf(IOException.class);
        }
    }

    /** What is refused at once is in nobody's way afterwards. */
    private static void requireNothingToBeLeft(WarmProgram program, WatchedGroup group) {
        String first = group.sentinelAddress(1);
        Outcome refused =
                program.run("sentinel", "set", first, WatchedGroup.NAME, "down-after-milliseconds", "five", "--yes");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.output()).contains("Nothing was changed.");
        String replica = WatchedGroup.address(2) + ":" + group.port();
        Outcome monitor = program.run("sentinel", "monitor", first, "other", replica, "2", "--yes");
        assertThat(monitor.code()).isEqualTo(1);
        assertThat(monitor.output()).contains(replica + " is a replica of " + WatchedGroup.address(1));
    }

    /** The Sentinels would try in vain, and clients would wait meanwhile. */
    private static void requireRights(WarmProgram program, WatchedGroup group) {
        group.server(2, "ACL", "SETUSER", "default", "-slaveof");
        Outcome refused = program.run("sentinel", "failover", group.sentinelAddress(1), "--yes");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.output()).contains("nothing was changed", "+slaveof");
        group.server(2, "ACL", "SETUSER", "default", "+slaveof");
    }

    private static void succeed(Outcome outcome) {
        assertThat(outcome.code()).as(outcome.output()).isZero();
    }

    private static String master(WatchedGroup group) {
        Matcher master = MASTER.matcher(group.sentinel(2, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", WatchedGroup.NAME));
        return master.matches() ? master.group(1) : "";
    }

    /** Adds one again and again, and asks a Sentinel for the master when that fails. */
    private static final class Counter implements AutoCloseable {
        private final Set<Long> counted = new TreeSet<>();
        private final Set<Long> twice = new TreeSet<>();
        private final Thread thread;
        private volatile int writes;
        private volatile boolean ended;

        Counter(WatchedGroup group) {
            thread = Thread.ofPlatform().name("counter").start(() -> {
                String master = master(group);
                while (!ended) {
                    String reply = master.isEmpty()
                            ? ""
                            : group.server(Integer.parseInt(master.substring(master.length() - 1)), "INCR", "number");
                    if (reply.matches("[0-9]+")) {
                        if (!counted.add(Long.parseLong(reply))) {
                            twice.add(Long.parseLong(reply));
                        }
                        writes++;
                    } else {
                        master = master(group);
                    }
                }
            });
        }

        void awaitMore() {
            int before = writes;
            Await.until("writes go on", 60, () -> writes > before + 100);
        }

        void end() throws InterruptedException {
            ended = true;
            thread.join();
        }

        @Override
        public void close() throws InterruptedException {
            end();
        }
    }
}
