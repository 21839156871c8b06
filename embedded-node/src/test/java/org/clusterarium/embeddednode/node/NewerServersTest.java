package org.clusterarium.embeddednode.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What servers after redis 7.0 brought is answered here as the server does that the node answers as. */
class NewerServersTest {
    private static final String MISSING = "0123456789012345678901234567890123456789";

    private static final Pattern DESCRIPTION =
            Pattern.compile("^(.*?~\\[.*?], .*?~\\[.*?]).*?(?:\\$flags, (~\\[.*?]).*)?$");

    private static final List<String> CALLS = List.of(
            "CLUSTER SLOT-STATS SLOTSRANGE 99 101",
            "CLUSTER SLOT-STATS SLOTSRANGE 0 x",
            "CLUSTER SLOT-STATS SLOTSRANGE 5 2",
            "CLUSTER SLOT-STATS SLOTSRANGE 0 1 2",
            "CLUSTER SLOT-STATS ORDERBY key-count LIMIT 2",
            "CLUSTER SLOT-STATS ORDERBY key-count LIMIT 2 ASC",
            "CLUSTER SLOT-STATS ORDERBY key-count LIMIT 0",
            "CLUSTER SLOT-STATS ORDERBY key-count DESC ASC",
            "CLUSTER SLOT-STATS ORDERBY key-count x",
            "CLUSTER SLOT-STATS ORDERBY cpu-usec",
            "CLUSTER SLOT-STATS foo bar",
            "CLUSTER GETSLOTMIGRATIONS",
            "CLUSTER CANCELSLOTMIGRATIONS",
            "CLUSTER CANCELSLOTMIGRATIONS ALL",
            "CLUSTER MIGRATESLOTS",
            "CLUSTER MIGRATESLOTS SLOTSRANGE 1 NODE " + MISSING,
            "CLUSTER MIGRATESLOTS SLOTSRANGE 2 1 NODE " + MISSING,
            "CLUSTER MIGRATESLOTS SLOTSRANGE 1 5 5 6 NODE " + MISSING,
            "CLUSTER MIGRATESLOTS SLOTSRANGE 1 16384 NODE " + MISSING,
            "CLUSTER MIGRATESLOTS SLOTSRANGE NODE " + MISSING,
            "CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE abc",
            "CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE " + MISSING,
            "CLUSTER MIGRATESLOTS SLOTSRANGE 900 901 NODE " + MISSING,
            "CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 FOO " + MISSING,
            "CLUSTER MIGRATESLOTS RANGE 1 2 NODE " + MISSING,
            "CLUSTER SYNCSLOTS ACK",
            "CLUSTER SYNCSLOTS PAUSED",
            "CLUSTER SYNCSLOTS nosuch",
            "CLUSTER SYNCSLOTS ESTABLISH",
            "CLUSTER SYNCSLOTS ESTABLISH SOURCE " + MISSING + " NAME " + MISSING + " SLOTSRANGE 1 2",
            "CLUSTER SYNCSLOTS FINISH STATE success NAME " + MISSING,
            "CLUSTER SYNCSLOTS FINISH STATE success",
            "CLIENT SETINFO lib-name x",
            "CLIENT SETINFO lib-ver ''",
            "CLIENT SETINFO nosuch x",
            "CLIENT NO-TOUCH on",
            "CLIENT NO-TOUCH x",
            "CLIENT CAPA redirect x");

    private static TestNode node(ServerVersion version) {
        TestNode node = new TestNode();
        node.complete = true;
        node.config.set(Directives.CLUSTER_ENABLED, true);
        node.config.set(Directives.ANSWER_AS, version);
        node.connect();
        return node;
    }

    @Test
    void clusterCommandsOfValkeyAnswerTheSame() throws IOException {
        TestNode node = node(ServerVersion.VALKEY_9_1);
        SoftAssertions all = new SoftAssertions();
        try (RedisProcess server = RedisProcess.startWithDefaults(TestServer.VALKEY_9, "--cluster-enabled", "yes");
                ReferenceConnection real = new ReferenceConnection(server)) {
            real.ask("CLUSTER", "ADDSLOTSRANGE", "0", "100");
            node.reply("CLUSTER", "ADDSLOTSRANGE", "0", "100");
            for (String call : CALLS) {
                String[] words = call.replace("''", "").split(" ");
                all.assertThat(node.reply(words)).as(call).isEqualTo(real.ask(words));
            }
        }
        all.assertAll();
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_8, REDIS_8_0, client|setinfo client|no-touch cluster|myshardid",
        "VALKEY_9, VALKEY_9_1, cluster|slot-stats cluster|migrateslots cluster|getslotmigrations "
                + "cluster|cancelslotmigrations cluster|syncslots"
    })
    void newCommandsAreDescribedTheSame(TestServer program, ServerVersion version, String more) throws IOException {
        String names =
                "hexpire hpexpire hexpireat hpexpireat httl hpttl hexpiretime hpexpiretime hpersist hgetex hsetex "
                        + "hgetdel " + more;
        TestNode node = node(version);
        node.reply("HELLO", "3");
        SoftAssertions all = new SoftAssertions();
        try (RedisProcess server = RedisProcess.startWithDefaults(program);
                ReferenceConnection real = new ReferenceConnection(server)) {
            real.ask("HELLO", "3");
            for (String name : names.split(" ")) {
                all.assertThat(described(node.reply("COMMAND", "INFO", name)))
                        .isEqualTo(described(real.ask("COMMAND", "INFO", name)));
                all.assertThat(node.reply("COMMAND", "DOCS", name).split(", \\$group")[0])
                        .isEqualTo(real.ask("COMMAND", "DOCS", name).split(", \\$group")[0]);
            }
        }
        all.assertAll();
    }

    /** Name, arity, flags, keys, categories, and what it does to its key; hints for proxies are left out. */
    private static String described(String reply) {
        Matcher parts = DESCRIPTION.matcher(reply);
        assertThat(parts.find()).as(reply).isTrue();
        String access = parts.group(2) == null ? "" : parts.group(2);
        return parts.group(1) + access.replace("insert", "update");
    }

    @Test
    void withoutClusterItsCommandsAreRefusedAsThere() {
        TestNode node = new TestNode();
        node.config.set(Directives.ANSWER_AS, ServerVersion.VALKEY_9_1);
        assertThat(node.ask("CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE " + MISSING))
                .isEqualTo("-ERR This instance has cluster support disabled\r\n");
        assertThat(node.ask("MSETEX 1 a b")).contains("'msetex' of redis-server is not offered by this node");
    }

    @Test
    void scoresAreWrittenAsShortAsThere() {
        TestNode node = new TestNode();
        node.config.set(Directives.ANSWER_AS, ServerVersion.REDIS_8_0);
        assertThat(node.ask("ZADD scores 0.1 a")).isEqualTo(":1\r\n");
        assertThat(node.ask("ZSCORE scores a")).isEqualTo("$3\r\n0.1\r\n");
        assertThat(node.ask("ZSCAN scores 0")).endsWith("$3\r\n0.1\r\n");
    }

    @Test
    void aNodeAnsweringAsRedis7HasNoneOfIt() {
        TestNode node = node(ServerVersion.REDIS_7_0);
        assertThat(node.reply("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "1", "2", "NODE", MISSING))
                .startsWith("-ERR unknown subcommand 'MIGRATESLOTS'");
        assertThat(node.reply("CLUSTER", "MYSHARDID")).startsWith("-ERR unknown subcommand");
        assertThat(node.reply("CLIENT", "SETINFO", "lib-name", "x")).startsWith("-ERR unknown subcommand");
        assertThat(node.reply("INFO", "server"))
                .contains("redis_version:7.0.15")
                .doesNotContain("valkey");
    }
}
