package org.clusterarium.model.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.clusterarium.model.forecast.ForecastRun.Outage;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class ForecastTest {
    private static final NodeAddress MASTER = NodeAddress.of("10.0.0.1", 6379);
    private static final NodeAddress OTHER = NodeAddress.of("10.0.0.2", 6379);

    private static ForecastRun run(long seed, long lost, Outage... outages) {
        return new ForecastRun(
                seed, List.of(outages), OptionalLong.of(5), OptionalLong.of(6), OptionalLong.of(lost), true);
    }

    @Test
    void aSpreadNamesValuesThatWereMeasured() {
        assertThat(Spread.of(LongStream.rangeClosed(1, 200))).isEqualTo(new Spread(100, 190, 200));
        assertThat(Spread.of(LongStream.of(3, 1, 2))).isEqualTo(new Spread(2, 3, 3));
        assertThat(Spread.of(LongStream.of(7))).isEqualTo(new Spread(7, 7, 7));
        assertThat(Spread.of(LongStream.empty())).isEqualTo(Spread.NONE);
    }

    @Test
    void aHistogramHasRoundStretchesAndEveryRun() {
        Histogram histogram = Histogram.of(new long[] {0, 900_000, 5_100_000, 5_150_000, 9_999_999}, 20);

        assertThat(histogram.barWidthMicros()).isEqualTo(500_000);
        assertThat(histogram.bars()).hasSize(20).startsWith(1, 1).endsWith(1);
        assertThat(histogram.bars()[10]).isEqualTo(2);
        assertThat(IntStream.of(histogram.bars()).sum()).isEqualTo(5);
        assertThat(Histogram.of(new long[] {0, 0}, 20).bars()).containsExactly(2);
    }

    @Test
    void theWorstShardCountsAndEachHasItsOwnFigures() {
        Forecast forecast = new Forecast(
                3,
                1_000,
                10,
                List.of(
                        run(1, 0, new Outage(MASTER, 2_000_000), new Outage(OTHER, 3_000_000)),
                        run(2, 3, new Outage(MASTER, 4_000_000)),
                        run(3, 0)));

        assertThat(forecast.isComplete()).isTrue();
        assertThat(forecast.outage()).isEqualTo(new Spread(3_000_000, 4_000_000, 4_000_000));
        assertThat(forecast.shards())
                .containsEntry(MASTER.hostAndPort(), new Spread(2_000_000, 4_000_000, 4_000_000))
                .containsEntry(OTHER.hostAndPort(), new Spread(3_000_000, 3_000_000, 3_000_000));
        assertThat(forecast.lostWrites()).isEqualTo(10);
    }

    @Test
    void everyBarLeadsToARunThatIsInIt() {
        Forecast forecast = new Forecast(
                2,
                1_000,
                1,
                List.of(run(7, 0, new Outage(MASTER, 1_000_000)), run(8, 0, new Outage(MASTER, 9_000_000))));
        Histogram histogram = forecast.histogram(10);
        int[] bars = histogram.bars();

        assertThat(forecast.seedIn(histogram, 1_000_000 / (int) histogram.barWidthMicros()))
                .isEqualTo(7);
        assertThat(forecast.seedIn(histogram, bars.length - 1)).isEqualTo(8);
        assertThat(forecast.seedIn(histogram, bars.length - 2)).isEqualTo(-1);
    }
}
