package org.clusterarium.model.investigate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.investigate.SlowCommand.Arguments;
import org.clusterarium.model.parse.Captured;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What three kinds of servers answered after a slow script. */
class RecordedAnswersTest {
    private static final NodeAddress NODE = NodeAddress.of("10.0.0.2", 7001);

    private static NodeReply reply(String server, String command) {
        return Captured.of("investigation-" + server).in("slow", command);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.0", "redis-8.6", "valkey-9.1"})
    void argumentsOfSlowCommandsAreHiddenUntilTheyAreWanted(String server) {
        SlowLog log = new SlowLog(SlowCommand.parse(NODE, reply(server, "SLOWLOG GET")));
        KeyPositions keys =
                KeyPositions.parse(reply(server, "COMMAND INFO eval hgetall xread mset object|encoding ping"));
        SlowCommand newest = log.entries().getFirst();

        assertThat(newest.text(Arguments.NONE, keys)).isEqualTo("EVAL •••");
        assertThat(newest.text(Arguments.KEYS, keys)).isEqualTo("EVAL ••• cart:3 •••");
        assertThat(newest.text(Arguments.VALUES, keys)).contains("sha1hex", "1 cart:3 me@example.org");
        assertThat(log.culprit(KeyPositions.NONE)).get().satisfies(culprit -> {
            assertThat(culprit.worst().node()).isEqualTo(NODE);
            assertThat(culprit.percent()).isEqualTo(100);
            assertThat(culprit.worst().command()).isEqualTo("EVAL");
        });
        assertThat(new SlowLog(List.of(newest)).culprit(keys).map(SlowLog.Culprit::name))
                .contains("cart:3");
        assertThat(log.byCommand().rows())
                .singleElement()
                .satisfies(row ->
                        assertThat(row).startsWith("EVAL", (long) log.entries().size(), log.micros()));
        assertThat(log.byKey(keys).rows())
                .first()
                .satisfies(row -> assertThat(row)
                        .hasSameSizeAs(SlowLog.BY_KEY)
                        .startsWith("cart:3")
                        .endsWith("EVAL", NODE.hostAndPort()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.0", "redis-8.6", "valkey-9.1"})
    void serversReportWhichArgumentsAreKeys(String server) {
        KeyPositions keys =
                KeyPositions.parse(reply(server, "COMMAND INFO eval hgetall xread mset object|encoding ping"));

        assertThat(keys.in("EVAL", List.of("eval", "return 1", "2", "a", "b", "c")))
                .isEqualTo(Set.of(3, 4));
        assertThat(keys.in("HGETALL", List.of("hgetall", "a"))).isEqualTo(Set.of(1));
        assertThat(keys.in("XREAD", List.of("xread", "COUNT", "9", "streams", "a", "b", "0", "0")))
                .isEqualTo(Set.of(4, 5));
        assertThat(keys.in("MSET", List.of("mset", "a", "1", "b", "2"))).isEqualTo(Set.of(1, 3));
        assertThat(keys.in("OBJECT ENCODING", List.of("object", "encoding", "a")))
                .isEqualTo(Set.of(2));
        assertThat(keys.in("PING", List.of("ping", "a"))).isEmpty();
        assertThat(keys.in("GET", List.of("get", "a"))).as("was not asked for").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.0", "redis-8.6", "valkey-9.1"})
    void aSlowScriptIsTheSlowestCommand(String server) {
        LatencyComparison comparison = new LatencyComparison(
                CommandStatistics.parse(NODE, reply(server, "INFO commandstats"), reply(server, "INFO latencystats")),
                LatencyComparison.Event.parse(NODE, reply(server, "LATENCY LATEST")));

        assertThat(comparison.slowest()).get().satisfies(slowest -> {
            assertThat(slowest.command()).isEqualTo("eval");
            assertThat(slowest.percentiles()).containsOnlyKeys("p50", "p99", "p99.9");
            assertThat(slowest.percentiles().get("p99")).isGreaterThan(100_000);
        });
        assertThat(comparison.table().columns())
                .extracting(Table.Column::name)
                .endsWith("meanMicros", "p50", "p99", "p99.9");
        assertThat(comparison.events()).singleElement().satisfies(event -> {
            assertThat(event.name()).isEqualTo("command");
            assertThat(event.worstMillis()).isGreaterThan(20);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.0", "redis-8.6", "valkey-9.1"})
    void aClientReportsItsNameAndItsBuffers(String server) {
        assertThat(new ClientList(ClientConnection.parse(NODE, reply(server, "CLIENT LIST"))).matching("web"))
                .singleElement()
                .satisfies(client -> {
                    assertThat(client.host()).isEqualTo("127.0.0.1");
                    assertThat(client.text("user")).isEqualTo("default");
                    assertThat(client.number("tot-mem")).isPositive();
                });
    }

    @Test
    void malformedAnswersAreLeftOut() {
        for (NodeReply odd : List.of(
                new NodeReply.Nil(),
                new NodeReply.Error("NOPERM"),
                NodeReply.Text.of("id=1\ncmdstat_:x=\n=,"),
                new NodeReply.Array(List.of(new NodeReply.Array(List.of(new NodeReply.Int(1))))))) {
            assertThat(SlowCommand.parse(NODE, odd)).isEmpty();
            assertThat(ClientConnection.parse(NODE, odd)).isEmpty();
            assertThat(LatencyComparison.Event.parse(NODE, odd)).isEmpty();
            assertThat(KeyPositions.parse(odd).in("GET", List.of("get", "a"))).isEmpty();
        }
    }
}
