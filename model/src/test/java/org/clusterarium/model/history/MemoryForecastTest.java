package org.clusterarium.model.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class MemoryForecastTest {
    private static final long NOW = 20_000 * Period.DAY;
    private static final long MB = 1_000_000;
    private static final NodeId ONE = new NodeId("1".repeat(NodeId.LENGTH));
    private static final NodeId TWO = new NodeId("2".repeat(NodeId.LENGTH));

    /** @param megabytes by days from now, which are negative */
    private static MemoryForecast.Master master(
            NodeId id, int days, long limitMegabytes, DoubleUnaryOperator megabytes) {
        List<Point> points = new ArrayList<>();
        for (long hour = -24L * days; hour < 0; hour++) {
            long bytes = Math.round(MB * megabytes.applyAsDouble(hour / 24.0));
            points.add(new Point(NOW + hour * Period.HOUR, bytes, bytes));
        }
        return new MemoryForecast.Master(id, points, limitMegabytes * MB);
    }

    private static double dayAndNight(double day) {
        return 100 * Math.cos(2 * Math.PI * day);
    }

    private static MemoryForecast of(MemoryForecast.Master... masters) {
        return MemoryForecast.of(List.of(masters), true, NOW);
    }

    @Test
    void theFirstMasterToFillDecidesAndAnotherMasterHelps() {
        MemoryForecast.Filling filling = (MemoryForecast.Filling) of(
                master(ONE, 14, 1_000, day -> 900 + day),
                master(TWO, 14, 1_000, day -> 700 + 10 * day + dayAndNight(day)));

        assertThat(filling.master()).isEqualTo(TWO);
        assertThat(filling.bytesPerDay()).isEqualTo(10 * MB);
        // its peak is 800 MB; with two thirds of the slots it reaches the limit when it would have had 1,500 MB
        assertThat(filling.left().likely()).isCloseTo(20, within(0.5));
        assertThat(filling.withAnotherMaster().orElseThrow().likely()).isCloseTo(70, within(0.5));
    }

    @Test
    void dayAndNightOneImportAndNoiseAreNoTrend() {
        assertThat(of(master(ONE, 14, 1_000, day -> 500 + dayAndNight(day)))).isEqualTo(new MemoryForecast.Steady(14));
        for (int importDay = 1; importDay < 14; importDay++) {
            int ago = importDay;
            assertThat(of(master(ONE, 14, 1_000, day -> day < -ago ? 300 : 800)))
                    .isEqualTo(new MemoryForecast.Steady(14));
        }
        Random noise = new Random(1);
        assertThat(of(master(ONE, 14, 1_000, day -> 500 + 50 * noise.nextDouble())))
                .isEqualTo(new MemoryForecast.Steady(14));
    }

    @Test
    void memoryThatWasFreedAnHourAgoCounts() {
        MemoryForecast.Filling filling =
                (MemoryForecast.Filling) of(master(ONE, 14, 1_000, day -> (day < -0.05 ? 950 : 450) + 10 * day));

        assertThat(filling.left().likely()).isCloseTo(55, within(3.0));
    }

    @Test
    void unevenGrowthGivesARange() {
        MemoryForecast.DaysLeft left =
                ((MemoryForecast.Filling) of(master(ONE, 14, 1_000, day -> 700 + 10 * day + 8 * Math.sin(day)))).left();

        assertThat(left.earliest()).isLessThan(left.likely() - 1);
        assertThat(left.latest()).isGreaterThan(left.likely() + 1);
    }

    @Test
    void itSaysOnlyWhatTheFiguresSupport() {
        assertThat(of(master(ONE, 3, 1_000, day -> 700 + 50 * day))).isEqualTo(new MemoryForecast.TooEarly(3));
        assertThat(of(master(ONE, 0, 1_000, day -> 0))).isEqualTo(new MemoryForecast.TooEarly(0));
        assertThat(of(master(ONE, 1, 1_000, day -> 999)))
                .isEqualTo(new MemoryForecast.Full(ONE, 1_000 * MB, NOW - Period.HOUR));
        assertThat(of(master(ONE, 5, 0, day -> 700 + 10 * day)))
                .isEqualTo(new MemoryForecast.Unlimited(ONE, 10 * MB, 5));
        assertThat(((MemoryForecast.Filling) MemoryForecast.of(
                                List.of(master(ONE, 5, 1_000, day -> 700 + 10 * day)), false, NOW))
                        .withAnotherMaster())
                .as("Sentinels cannot share keys between masters")
                .isEmpty();
    }
}
