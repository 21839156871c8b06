package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.clusterarium.app.support.BusyClient;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Commands that ask all nodes at once what is slow, busy or different. */
@Tag("slow")
class AllNodesTest {
    @AutoClose
    private static TestDeployment cluster;

    private static String seed;
    private static String other;

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeAll
    static void start() {
        cluster = TestDeployment.cluster(3, 0, "--masterauth", "hunter2");
        seed = cluster.server(0).address().hostAndPort();
        other = cluster.server(1).address().hostAndPort();
    }

    @BeforeEach
    void useOwnFolders() {
        commands = new Commands(folder);
    }

    private void run(String line) {
        assertThat(commands.execute(line.split(" "))).as(commands.said()).isZero();
    }

    @Test
    void aSlowScriptIsFoundAndItsArgumentsAreHidden() {
        cluster.everywhere("CONFIG", "SET", "slowlog-log-slower-than", "5000");
        // the test uses a connection of the program, which has its name
        cluster.send(1, "CLIENT", "SETNAME", "");
        cluster.send(1, "EVAL", "for i=1,100000 do redis.sha1hex('') end", "0", "me@example.org");

        run("cluster slowlog " + seed);
        assertThat(commands.out())
                .startsWith("Client 127.0.0.1 causes 100 % of the slow time.")
                .contains("Most of it is EVAL: up to ", " on " + other + ".")
                .contains("EVAL •••")
                .doesNotContain("example");
        run("cluster slowlog --show values --csv " + seed);
        assertThat(commands.out())
                .startsWith("time,micros,command,node,client,name\n")
                .contains("me@example.org");
        run("cluster latency " + seed);
        assertThat(commands.out()).startsWith("eval on " + other + " is the slowest command: ");
    }

    @Test
    void aDifferentValueIsFoundAndSetBackAndPasswordsAreHidden() throws IOException {
        run("cluster set-config --yes --on " + other + " " + seed + " timeout=77");

        run("cluster config " + seed + " --json");
        JsonNode json = new ObjectMapper().readTree(commands.out());
        assertThat(json.path("answer").asString()).isEqualTo("One option differs: timeout is 77 on " + other + ".");
        assertThat(json.path("rows").path(1).path("value").asString()).isEqualTo("77");
        assertThat(commands.out()).contains("masterauth").doesNotContain("hunter2");
        run("cluster call " + seed + " CONFIG GET m*");
        assertThat(commands.out()).contains("masterauth").doesNotContain("hunter2");

        run("cluster set-config --yes " + seed + " timeout=0");
        run("cluster config --filter time* " + seed);
        assertThat(commands.out())
                .startsWith("All nodes that answered have the same")
                .contains("\ntimeout ");
        assertThat(commands.execute("cluster", "set-config", "--yes", seed, "masterauth=x"))
                .isEqualTo(1);
        assertThat(commands.err()).contains("is a secret");
        assertThat(commands.execute("cluster", "set-config", "--yes", seed, "no-such=x"))
                .isEqualTo(1);
        assertThat(commands.err()).contains("No server has an option no-such");
    }

    @Test
    void aClientThatFloodsIsFoundAndDisconnected() throws IOException {
        try (BusyClient flood = new BusyClient(cluster.server(2).address(), "importer", "PING")) {
            run("cluster clients " + seed);
            assertThat(commands.out()).startsWith("importer (" + flood.address() + ") sends ");

            assertThat(commands.execute("cluster", "clients", seed, "--kill", "importer"))
                    .isEqualTo(1);
            assertThat(commands.err()).contains("--yes closes them without asking");
            assertThat(flood.isRunning()).isTrue();
            run("cluster clients --kill importer --yes " + seed);
            assertThat(commands.out()).contains("Closed 1 of 1 connection of importer.");
            flood.await();
        }
    }

    @Test
    void aDeniedCommandIsReportedWithTheAclRuleThatGrantsIt() {
        cluster.everywhere("ACL", "SETUSER", "eve", "reset", "on", ">pw", "+cluster|nodes", "+cluster|info", "+info");
        cluster.send(0, "ACL", "SETUSER", "eve", "+slowlog|get");
        commands.set("REDISCLI_AUTH", "pw");

        assertThat(commands.execute("cluster", "slowlog", seed, "--user", "eve"))
                .isEqualTo(1);
        assertThat(commands.err())
                .contains(other, "ACL SETUSER eve +slowlog|get")
                .doesNotContain(seed);
        assertThat(commands.out()).startsWith("Only 1 of 3 nodes answered. ");
    }

    @Test
    void aSingleServerAnswersToo() {
        try (RedisProcess alone = RedisProcess.start()) {
            for (String command : new String[] {"slowlog --by-command", "clients --by-address", "config", "latency"}) {
                run("cluster " + command + " " + alone.address().hostAndPort());
            }
            assertThat(commands.out()).contains(alone.address().hostAndPort());
        }
    }
}
