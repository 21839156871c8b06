package org.clusterarium.model.investigate;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.Captured;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class HotKeysTest {
    private static final NodeAddress NODE = NodeAddress.of("10.0.0.2", 7001);
    private static final KeyPositions PLACES = KeyPositions.parse(Captured.of("investigation-redis-7.0")
            .in("slow", "COMMAND INFO eval hgetall xread mset object|encoding ping"));

    /** As Redis 8.6.3 showed it. */
    private static final String SHOWN = """
            +OK
            +1797948272.000000 [0 10.0.0.7:57812] "HGETALL" "caf\\xc3\\xa9:\\"1"
            +1797948272.500000 [0 10.0.0.7:57812] "XREAD" "COUNT" "1" "STREAMS" "orders" "returns" "0" "0"
            +1797948273.000000 [0 [::1]:5] "MSET" "cart:1" "me@example.org\\r\\n" "cart:2" "secret"
            +1797948273.100000 [0 10.0.0.1:6379] "MSET" "cart:1" "from my master"
            +1797948273.500000 [0 10.0.0.8:1] "EVAL" "return redis.call(\\"hgetall\\",KEYS[1])" "1" "cart:1"
            +1797948273.600000 [0 lua] "hgetall" "cart:1"
            +1797948274.000000 [3 10.0.0.8:1] "PING"
            +1797948275.000000 [0 10.0.0.8:1] "HGETALL" "late"
            """;

    private static RequestSample sample(int enough, int pieces) {
        RequestSample sample = new RequestSample(PLACES, enough);
        byte[] bytes = SHOWN.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8);
        for (int from = 0; from < bytes.length; from += pieces) {
            int length = Math.min(pieces, bytes.length - from);
            byte[] piece = new byte[length];
            System.arraycopy(bytes, from, piece, 0, length);
            if (!sample.feed(piece, length)) {
                break;
            }
        }
        return sample;
    }

    @Test
    void onlyKeysAndClientsOfMonitoredCommandsAreKept() {
        for (int pieces : new int[] {1, 7, 10_000}) {
            RequestSample sample = sample(6, pieces);

            assertThat(sample.keys()).containsOnlyKeys("café:\"1", "orders", "returns", "cart:1", "cart:2");
            assertThat(sample.keys().get("cart:1")).containsOnlyKeys("[::1]:5", "10.0.0.1:6379", "10.0.0.8:1");
            assertThat(sample.commands()).isEqualTo(6);
        }
    }

    @Test
    void aSampleEndsWhenItIsEnough() {
        RequestSample sample = sample(2, 10_000);

        assertThat(sample.keys()).containsOnlyKeys("café:\"1", "orders", "returns");
        assertThat(sample.seconds(9)).isEqualTo(0.5);
        assertThat(sample(100, 10_000).seconds(9)).isEqualTo(9);
    }

    @Test
    void requestsOfServersDoNotCount() {
        List<ClientConnection> clients = ClientConnection.parse(NODE, NodeReply.Text.of("""
                        id=1 addr=10.0.0.1:6379 name= flags=M
                        id=2 addr=10.0.0.8:1 name=shop flags=N
                        """));

        HotKeys keys = new HotKeys(
                HotKeys.Method.MONITOR, HotKey.of(NODE, sample(100, 10_000), Duration.ofSeconds(1), clients));

        assertThat(keys.hottest()).get().satisfies(key -> {
            assertThat(key.name()).isEqualTo("cart:1");
            assertThat(key.load()).isEqualTo(2);
        });
        assertThat(keys.table().matching("late").rows())
                .containsExactly(List.of("late", 100.0 / 7, 1L, "shop (10.0.0.8:1)", 100L, "549", NODE.hostAndPort()));
    }

    @Test
    void whatAJavaReplicaGetsFromItsMasterDoesNotCount() {
        RequestSample sample = new RequestSample(PLACES, 100);
        byte[] shown = "+OK\r\n+1797948272.000000 [0 ] \"HGETALL\" \"cart\"\r\n".getBytes(StandardCharsets.UTF_8);
        sample.feed(shown, shown.length);

        assertThat(sample.keys()).containsOnlyKeys("cart");
        assertThat(HotKey.of(NODE, sample, Duration.ofSeconds(1), List.of())).isEmpty();
    }

    @Test
    void theCommandOfValkeyIsNoMeasurement() {
        Captured valkey = Captured.of("settings-valkey-9.2");

        assertThat(List.of(
                        valkey.in("off", "HOTKEYS GET"), valkey.in("on", "HOTKEYS GET"), new NodeReply.Error("NOPERM")))
                .noneMatch(HotKey::canBeMeasured);
        assertThat(List.of(
                        new NodeReply.Nil(),
                        Captured.of("investigation-redis-8.6").in("hot", "HOTKEYS GET")))
                .allMatch(HotKey::canBeMeasured);
    }

    @Test
    void aSecondWithoutRequestsHalvesTheTrackedRates() {
        Captured valkey = Captured.of("settings-valkey-9.2");

        List<HotKey> keys =
                HotKey.ofRates(NODE, List.of(valkey.in("on", "HOTKEYS GET"), valkey.in("off", "HOTKEYS GET")));

        assertThat(keys).containsExactly(HotKey.of(NODE, "bestseller", 94), HotKey.of(NODE, "lamp", 47));
    }

    @Test
    void serversMeasureTheirKeys() {
        NodeReply reply = Captured.of("investigation-redis-8.6").in("hot", "HOTKEYS GET");

        HotKeys keys = new HotKeys(HotKeys.Method.HOTKEYS, HotKey.parse(NODE, reply));

        assertThat(keys.hottest()).get().satisfies(key -> {
            assertThat(key.name()).isEqualTo("cart:17");
            assertThat(key.percent()).isBetween(50.0, 100.0);
        });
        assertThat(keys.table().sortedBy("networkBytes").rows().getFirst()).startsWith("user:1");
        assertThat(HotKey.parse(NODE, new NodeReply.Nil())).isEmpty();
    }
}
