package org.clusterarium.embeddednode.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.stream.IntStream;
import org.clusterarium.embeddednode.core.HostFacts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** LATENCY, MEMORY STATS, OBJECT FREQ and the rates of INFO tell what happened. */
class MeasurementsTest {
    private final TestNode node = new TestNode();
    private long nanos;
    private long nanosPerCommand = 100_000;

    @BeforeEach
    void connect() {
        node.host = new HostFacts() {
            @Override
            public long nanoTime() {
                return nanos += nanosPerCommand;
            }
        };
        node.connect();
    }

    @Test
    void slowCommandsAreEventsAndPercentiles() {
        node.reply("CONFIG", "SET", "latency-monitor-threshold", "10");
        IntStream.range(0, 98).forEach(i -> node.reply("KEYS", "*"));
        assertThat(node.reply("LATENCY", "LATEST")).isEqualTo("*[]");
        nanosPerCommand = 30_000_000;
        node.reply("KEYS", "*");
        node.tickAfterMillis(1000);
        nanosPerCommand = 20_000_000;
        node.reply("KEYS", "*");
        nanosPerCommand = 1;
        assertThat(node.reply("LATENCY", "LATEST")).isEqualTo("*[*[$command, :1700000001, :20, :30]]");
        assertThat(node.reply("LATENCY", "HISTORY", "command"))
                .isEqualTo("*[*[:1700000000, :30], *[:1700000001, :20]]");
        assertThat(node.reply("INFO", "latencystats"))
                .contains("latency_percentiles_usec_keys:p50=106.495,p99=20971.519,p99.9=31457.279\r\n");
        assertThat(node.reply("LATENCY", "HISTOGRAM", "keys"))
                .isEqualTo("*[$keys, *[$calls, :100, $histogram_usec, *[:131, :98, :33554, :100]]]");
        assertThat(node.reply("LATENCY", "RESET")).isEqualTo(":1");
        assertThat(node.reply("INFO")).doesNotContain("Latencystats");
    }

    @Test
    void frequenciesAreCountedUnderAnLfuPolicyAndDecay() {
        assertThat(node.reply("SET", "old", "1") + node.reply("OBJECT", "FREQ", "old"))
                .contains("An LFU maxmemory policy is not selected");
        node.reply("CONFIG", "SET", "maxmemory-policy", "allkeys-lfu", "lfu-log-factor", "0");
        node.reply("SET", "k", "1");
        IntStream.range(0, 20).forEach(i -> node.reply("GET", "k"));
        assertThat(node.reply("OBJECT", "FREQ", "k")).isEqualTo(":25");
        assertThat(node.reply("OBJECT", "FREQ", "old")).isEqualTo(":0");
        assertThat(node.reply("OBJECT", "IDLETIME", "k")).contains("An LFU maxmemory policy is selected");
        node.tickAfterMillis(180_000);
        assertThat(node.reply("OBJECT", "FREQ", "k")).isEqualTo(":22");
    }

    @Test
    void memoryStatsAgreeWithInfo() {
        node.reply("MSET", "a", "x".repeat(5000), "b", "1");
        long dataset = datasetBytes();
        assertThat(dataset).isBetween(5000L, 6000L);
        assertThat(node.reply("MEMORY", "STATS")).contains("$keys.count, :2,", "$dataset.bytes, :" + dataset + ",");
    }

    @Test
    void theMemoryOfManyKeysFollowsTheirNumberAtOnceAndTheirSizeWithinASecond() {
        fill(1_000, 1_000);
        long first = datasetBytes();
        fill(1_050, 1_000);
        assertThat(datasetBytes()).isCloseTo(first * 105 / 100, withinPercentage(1));

        fill(1_050, 3_000);
        node.tickAfterMillis(1_000);
        assertThat(datasetBytes()).isGreaterThan(1_050 * 3_000);

        node.reply("FLUSHALL");
        fill(1, 10);
        assertThat(datasetBytes()).isLessThan(200);
    }

    private void fill(int keys, int bytes) {
        IntStream.range(0, keys).forEach(i -> node.reply("SET", "key" + i, "x".repeat(bytes)));
    }

    private long datasetBytes() {
        return Long.parseLong(node.reply("INFO", "memory").replaceAll("(?s).*used_memory_dataset:(\\d+).*", "$1"));
    }

    @Test
    void ratesAreThoseOfTheLastTicks() {
        for (int tick = 0; tick < 20; tick++) {
            node.reply("SET", "k", "x".repeat(1020));
            node.tickAfterMillis(100);
        }
        assertThat(node.reply("INFO", "stats"))
                .contains(
                        "instantaneous_input_kbps:10.00\r\n",
                        "instantaneous_ops_per_sec:10\r\n",
                        "total_reads_processed:21\r\n");
    }
}
