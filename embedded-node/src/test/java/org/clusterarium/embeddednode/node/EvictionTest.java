package org.clusterarium.embeddednode.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node has 100 hot and 100 cold keys of 1 kB, and room for about 160. */
class EvictionTest {
    private static final String VALUE = "x".repeat(1000);

    private final TestNode node = new TestNode();

    @BeforeEach
    void connect() {
        node.connect();
    }

    private void fill(String policy) {
        node.reply("CONFIG", "SET", "maxmemory-policy", policy);
        IntStream.range(0, 100).forEach(i -> node.reply("SET", "hot:" + i, VALUE, "EX", "9000"));
        IntStream.range(0, 100).forEach(i -> node.reply("SET", "cold:" + i, VALUE, "EX", "1000"));
        node.tickAfterMillis(5_000);
        IntStream.range(0, 100).forEach(i -> node.reply("GET", "hot:" + i));
        node.reply("CONFIG", "SET", "maxmemory", "" + figure("used_memory_dataset") * 8 / 10);
    }

    private long figure(String name) {
        return Long.parseLong(node.reply("INFO").replaceAll("(?s).*\n" + name + ":(\\d+).*", "$1"));
    }

    private long left(String prefix) {
        return IntStream.range(0, 100)
                .filter(i -> node.reply("EXISTS", prefix + i).equals(":1"))
                .count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"allkeys-lru", "allkeys-lfu", "volatile-lru", "volatile-lfu", "volatile-ttl"})
    void coldKeysGoFirst(String policy) {
        fill(policy);

        assertThat(left("hot:")).isGreaterThan(95);
        assertThat(left("cold:")).isBetween(55L, 65L);
        assertThat(figure("evicted_keys")).isEqualTo(200 - left("hot:") - left("cold:"));
        assertThat(node.reply("SET", "new", VALUE)).isEqualTo("+OK");
    }

    @Test
    void aVolatilePolicyKeepsOtherKeysAndThenRefusesWrites() {
        node.reply("SET", "kept", VALUE);
        fill("volatile-random");
        node.reply("CONFIG", "SET", "maxmemory", "500");

        assertThat(node.reply("SET", "new", VALUE)).startsWith("-OOM");
        assertThat(node.reply("KEYS", "*")).isEqualTo("*[$kept]");
    }

    @Test
    void noevictionKeepsAll() {
        fill("noeviction");

        assertThat(node.reply("SET", "new", VALUE)).startsWith("-OOM");
        assertThat(node.reply("DBSIZE")).isEqualTo(":200");
    }
}
