package org.clusterarium.views.timeline;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Ticks of the time axis, at round distances from a reference time. */
final class Axis {
    private static final long MINUTE = 60_000_000;

    private static final long[] STEPS = {
        10_000, 20_000, 50_000, 100_000, 200_000, 500_000,
        1_000_000, 2_000_000, 5_000_000, 10_000_000, 15_000_000, 30_000_000,
        60_000_000, 120_000_000, 300_000_000, 600_000_000, 1_800_000_000
    };

    private static final DateTimeFormatter CLOCK = new DateTimeFormatterBuilder()
            .appendPattern("HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 6, true)
            .toFormatter(Locale.ROOT);

    private Axis() {}

    /** @param offsetMicros distance from the reference */
    record Tick(long timeMicros, long offsetMicros) {}

    /**
     * @param beginMicros no tick is earlier than this time
     * @param maxTicks the maximum number of ticks that fit
     */
    static List<Tick> ticks(TimeWindow window, long beginMicros, long referenceMicros, int maxTicks) {
        long step = STEPS[STEPS.length - 1];
        for (int i = STEPS.length - 1; i >= 0 && window.spanMicros() / STEPS[i] <= Math.max(1, maxTicks); i--) {
            step = STEPS[i];
        }
        List<Tick> ticks = new ArrayList<>();
        long first = Math.floorDiv(window.fromMicros() - referenceMicros, step) + 1;
        for (long n = first; referenceMicros + n * step <= window.toMicros(); n++) {
            if (referenceMicros + n * step >= beginMicros) {
                ticks.add(new Tick(referenceMicros + n * step, n * step));
            }
        }
        return ticks;
    }

    /** Formats a Unix time as the time of day in a zone, with as many decimals as it needs: {@code 14:05:09.25}. */
    static String clock(long timeMicros, ZoneId zone) {
        LocalTime time = LocalTime.ofInstant(
                Instant.ofEpochSecond(
                        Math.floorDiv(timeMicros, 1_000_000L), Math.floorMod(timeMicros, 1_000_000L) * 1_000),
                zone);
        return CLOCK.format(time);
    }

    /** An offset as people read it, with its sign: {@code +1.5 s}, {@code −2:05 min}. */
    static String label(long offsetMicros) {
        long distance = Math.abs(offsetMicros);
        long minutes = distance / MINUTE;
        String seconds =
                BigDecimal.valueOf(distance % MINUTE, 6).stripTrailingZeros().toPlainString();
        String sign = offsetMicros > 0 ? "+" : "−";
        return minutes == 0
                ? sign + seconds + " s"
                : sign + minutes + (distance % MINUTE < 10_000_000 ? ":0" : ":") + seconds + " min";
    }
}
