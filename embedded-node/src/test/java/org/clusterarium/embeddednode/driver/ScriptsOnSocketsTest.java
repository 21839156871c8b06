package org.clusterarium.embeddednode.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.embeddednode.driver.ReloadTest.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.data.rdb.RealServerClient;
import org.clusterarium.testservers.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slow scripts, and scripts and functions in files and replication. */
class ScriptsOnSocketsTest {
    private static final String LIBRARY =
            "#!lua name=shop\nredis.register_function{function_name='price', flags={'no-writes'}, callback=function() return 7 end}";

    @TempDir
    Path folder;

    private final int port = FreePorts.next(1);
    private EmbeddedNode node;

    private RespSocket start(Consumer<ConfigStore> settings) throws Exception {
        ConfigStore config = new ConfigStore();
        config.set(Directives.PORT, (long) port);
        config.set(Directives.DIR, folder.toString());
        config.set(Directives.SAVE, "");
        config.set(Directives.BUSY_REPLY_THRESHOLD, 10L);
        settings.accept(config);
        node = EmbeddedNode.start(config, NodeTap.NONE);
        return new RespSocket(port);
    }

    @AfterEach
    void stop() {
        if (node != null) {
            node.kill();
        }
    }

    private static String text(Object reply) {
        return reply instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : String.valueOf(reply);
    }

    private RespSocket whenBusy() throws IOException {
        try (RespSocket early = new RespSocket(port)) {
            await(() -> early.call("PING").startsWith("-BUSY"), "not busy");
        }
        return new RespSocket(port);
    }

    @Test
    void aNewClientKillsASlowScript() throws Exception {
        try (RespSocket caller = start(config -> {})) {
            caller.send("EVAL", "while true do pcall(function() while true do end end) end", "0");
            caller.send("ECHO", "after");
            try (RespSocket other = whenBusy()) {
                assertThat(other.call("SET", "k", "v"))
                        .isEqualTo(
                                "-BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.");
                assertThat(other.call("FUNCTION", "KILL")).startsWith("-BUSY");
                assertThat(other.call("SCRIPT", "KILL")).isEqualTo("OK");
                assertThat(caller.reply()).startsWith("-ERR Script killed by user");
                assertThat(caller.reply()).isEqualTo("after");
                assertThat(other.call("GET", "k")).isEqualTo("(nil)");
            }
        }
    }

    @Test
    void aScriptThatHasWrittenEndsOnlyWithTheNodeAndLeavesNoHalfInTheFile() throws Exception {
        try (RespSocket caller = start(config -> config.set(Directives.APPENDONLY, true))) {
            caller.call("SET", "k", "before");
            caller.send("EVAL", "redis.call('set', 'k', 'half') while true do end", "0");
            try (RespSocket other = whenBusy()) {
                assertThat(other.call("SCRIPT", "KILL")).startsWith("-UNKILLABLE");
                assertThat(other.call("SHUTDOWN")).startsWith("-BUSY");
                other.send("SHUTDOWN", "NOSAVE");
                assertThat(node.onExit().get(60, TimeUnit.SECONDS)).isZero();
            }
        }
        try (RespSocket client = start(config -> config.set(Directives.APPENDONLY, true))) {
            assertThat(client.call("GET", "k")).isEqualTo("before");
        }
    }

    @Test
    void aLabKillsABusyNode() throws Exception {
        try (RespSocket caller = start(config -> {})) {
            caller.send("EVAL", "while true do end", "0");
            whenBusy().close();
            node.kill();
            assertThat(node.onExit().get(60, TimeUnit.SECONDS)).isEqualTo(137);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, true, SAVE", "true, true, PING", "true, true, BGREWRITEAOF", "true, false, BGREWRITEAOF"})
    void librariesSurviveARestart(boolean appendOnly, boolean preamble, String command) throws Exception {
        Consumer<ConfigStore> settings = config -> {
            config.set(Directives.APPENDONLY, appendOnly);
            config.set(Directives.AOF_USE_RDB_PREAMBLE, preamble);
        };
        try (RespSocket client = start(settings)) {
            client.call("FUNCTION", "LOAD", LIBRARY);
            assertThat(client.call(command)).doesNotStartWith("-");
            await(() -> client.call("INFO", "persistence").contains("aof_rewrite_in_progress:0"), "still rewriting");
        }
        node.close();
        try (RespSocket client = start(settings)) {
            assertThat(client.call("FCALL", "price", "0")).isEqualTo("7");
        }
    }

    @Test
    void aRealReplicaGetsLibrariesAndEffectsAndGivesThemBack(@TempDir Path realFolder) throws Exception {
        assumeTrue(RealServerClient.isInstalled(), "redis-server is not installed");
        int realPort = FreePorts.next(1);
        try (RespSocket client = start(config -> {});
                RealServerClient real =
                        RealServerClient.start(realPort, realFolder, "--repl-diskless-sync-delay", "0")) {
            client.call("FUNCTION", "LOAD", LIBRARY);
            real.call("REPLICAOF", "127.0.0.1", Integer.toString(port));
            await(() -> text(real.call("INFO", "replication")).contains("master_link_status:up"), "no full sync");
            client.call("FUNCTION", "LOAD", LIBRARY.replace("shop", "more").replace("price", "tax"));
            client.call(
                    "EVAL",
                    "redis.call('set', 'a', 1) redis.set_repl(redis.REPL_AOF) redis.call('set', 'local', 1) "
                            + "redis.set_repl(redis.REPL_ALL) redis.call('set', 'b', 2) error('late')",
                    "0");
            await(() -> text(real.call("GET", "b")).equals("2"), "no effects");
            assertThat(Stream.of(
                                    real.call("DBSIZE"),
                                    real.call("FCALL_RO", "price", "0"),
                                    real.call("FCALL_RO", "tax", "0"))
                            .map(ScriptsOnSocketsTest::text))
                    .containsExactly("2", "7", "7");
            assertThat(text(real.call("INFO", "commandstats")))
                    .contains("cmdstat_exec:calls=1,")
                    .doesNotContain("cmdstat_eval");

            real.call("REPLICAOF", "NO", "ONE");
            client.call("FUNCTION", "DELETE", "shop");
            client.call("REPLICAOF", "127.0.0.1", Integer.toString(realPort));
            await(() -> client.call("FCALL_RO", "price", "0").equals("7"), "no libraries");
            assertThat(client.call("EVAL", "return redis.call('del', 'a')", "0"))
                    .startsWith("-READONLY");
        }
    }
}
