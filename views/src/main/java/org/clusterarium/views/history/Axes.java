package org.clusterarium.views.history;

import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.views.theme.Token;

/** The marks and colours of a chart of the history, for the window and for reports. */
public final class Axes {
    private static final int STEPS = 4;
    private static final List<Long> STEP_MINUTES = List.of(1L, 2L, 5L, 10L, 15L, 30L, 60L, 120L, 180L, 360L, 720L);
    private static final List<Integer> STEP_DAYS = List.of(1, 2, 7, 14);

    private Axes() {}

    /** @param part of the axis, 0 at its beginning and 1 at its end */
    public record Tick(double part, String label) {}

    /** The colour of a line, which is that of its shard. */
    public static Token colour(Chart.Line line) {
        return line.shard() == ShardNumbering.NONE ? Token.MUTED : Token.shard(line.shard());
    }

    /** The colour of an incident's worst state. */
    public static Token colour(Incident incident) {
        return switch (incident.worst()) {
            case OUTAGE -> Token.DANGER;
            case AT_RISK -> Token.WARN;
            case UNKNOWN, MAINTENANCE, HEALTHY -> Token.MUTED;
        };
    }

    /**
     * The colour of the band that spans an incident. It is only a warning if writes were refused for less than half of the incident. Otherwise an outage of
     * seconds would look like one of hours, because a replica was missing afterwards.
     */
    public static Token bandColour(Incident incident) {
        long refused = incident.refusalMicros().orElse(Long.MAX_VALUE);
        return refused < (incident.endMicros().orElse(Long.MAX_VALUE) - incident.startMicros()) / 2
                ? Token.WARN
                : colour(incident);
    }

    /** The end of the axis of values: a round figure that is at least the highest one. */
    public static long top(Chart chart) {
        return stepSize(chart) * stepCount(chart);
    }

    /** Round values from 0 to {@link #top}. */
    public static List<Tick> values(Chart chart, HistoryWords words) {
        long step = stepSize(chart);
        long steps = stepCount(chart);
        return LongStream.rangeClosed(0, steps)
                .mapToObj(n -> new Tick((double) n / steps, words.value(chart.metric(), n * step)))
                .toList();
    }

    private static long stepCount(Chart chart) {
        return Math.max(1, Math.ceilDiv(chart.maximum(), stepSize(chart)));
    }

    /** The distance between two ticks of the value axis: a round number in the unit that the labels show, such as 200 MiB. */
    private static long stepSize(Chart chart) {
        long minStep = Math.max(1, chart.maximum() / (STEPS + 1) + 1);
        Metric.Unit unit = chart.metric().unit();
        long thousand = unit == Metric.Unit.BYTES || unit == Metric.Unit.BYTES_PER_SECOND ? 1_024 : 1_000;
        long scale = unit == Metric.Unit.MICROS_PER_SECOND ? 1_000 : 1;
        while (minStep / 500 > scale) {
            scale *= thousand;
        }
        for (long round : new long[] {1, 2, 5, 10, 20, 50, 100, 200, 500}) {
            if (round * scale >= minStep) {
                return round * scale;
            }
        }
        return thousand * scale;
    }

    /**
     * The ticks of the time axis, at round calendar times.
     *
     * @param maxTicks how many ticks there is room for, at least 1
     */
    public static List<Tick> times(Period period, int maxTicks, HistoryWords words) {
        long minStep = period.spanMicros() / maxTicks;
        ZonedDateTime midnight = Times.at(period.fromMicros(), words.zone()).truncatedTo(ChronoUnit.DAYS);
        Optional<Long> minutes =
                STEP_MINUTES.stream().filter(n -> n * Period.MINUTE >= minStep).findFirst();
        Optional<Integer> days =
                STEP_DAYS.stream().filter(n -> n * Period.DAY >= minStep).findFirst();
        long months = Math.ceilDiv(minStep, 31 * Period.DAY);
        // step in local time, so that the ticks stay round when daylight saving time begins
        Stream<LocalDateTime> marks = minutes.isPresent()
                ? Stream.iterate(midnight.toLocalDateTime(), time -> time.plusMinutes(minutes.get()))
                : days.isPresent()
                        ? Stream.iterate(midnight.toLocalDateTime(), time -> time.plusDays(days.get()))
                        : Stream.iterate(midnight.toLocalDateTime().withDayOfMonth(1), time -> time.plusMonths(months));
        return marks.map(time -> Times.micros(time.atZone(words.zone())))
                .takeWhile(micros -> micros <= period.toMicros())
                .filter(micros -> micros >= period.fromMicros())
                .distinct()
                .map(micros -> new Tick(period.fraction(micros), words.tick(micros, days.isEmpty())))
                .toList();
    }
}
