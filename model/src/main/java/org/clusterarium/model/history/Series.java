package org.clusterarium.model.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A time series of one server, downsampled for a chart. Peaks survive in {@link Point#maximum}.
 *
 * @param stretches in order of time; between two of them nothing was recorded
 */
public record Series(List<Stretch> stretches) {
    /**
     * Points without a gap between them.
     *
     * @param points at least one, in order of time
     * @param endMicros end of the minute or hour of the last point
     */
    public record Stretch(List<Point> points, long endMicros) {
        public Stretch {
            points = List.copyOf(points);
        }

        public long startMicros() {
            return points.getFirst().timeMicros();
        }
    }

    public Series {
        stretches = List.copyOf(stretches);
    }

    /**
     * @param points as {@link History#points} returns them
     * @param columnMicros points that are closer together become one; at least 1
     */
    public static Series of(List<Point> points, long columnMicros) {
        List<Stretch> stretches = new ArrayList<>();
        int first = 0;
        for (int at = 0; at < points.size(); at++) {
            long time = points.get(at).timeMicros();
            boolean isHour = isHour(points, at);
            boolean goesOn = at + 1 < points.size()
                    && points.get(at + 1).timeMicros() - time < 2 * (isHour ? Period.HOUR : Period.MINUTE);
            if (!goesOn) {
                stretches.add(new Stretch(
                        downsampled(points.subList(first, at + 1), columnMicros),
                        time + (isHour ? Period.HOUR : Period.MINUTE)));
                first = at + 1;
            }
        }
        return new Series(stretches);
    }

    /** Whether a point stands for an hour rather than a minute, judged by the distance to its neighbours. */
    private static boolean isHour(List<Point> points, int at) {
        long time = points.get(at).timeMicros();
        return time % Period.HOUR == 0
                && (at == 0 || time - points.get(at - 1).timeMicros() >= Period.HOUR)
                && (at + 1 == points.size() ? at > 0 : points.get(at + 1).timeMicros() - time >= Period.HOUR);
    }

    private static List<Point> downsampled(List<Point> points, long columnMicros) {
        List<Point> downsampled = new ArrayList<>();
        int at = 0;
        while (at < points.size()) {
            int first = at;
            long column = points.get(first).timeMicros() / columnMicros;
            double sum = 0;
            long maximum = Long.MIN_VALUE;
            for (; at < points.size() && points.get(at).timeMicros() / columnMicros == column; at++) {
                sum += points.get(at).average();
                maximum = Math.max(maximum, points.get(at).maximum());
            }
            downsampled.add(new Point(points.get(first).timeMicros(), Math.round(sum / (at - first)), maximum));
        }
        return downsampled;
    }

    /** The point in force at a moment; empty in a gap. */
    public Optional<Point> at(long micros) {
        return stretches.stream()
                .filter(stretch -> stretch.startMicros() <= micros && micros < stretch.endMicros())
                .flatMap(stretch -> stretch.points().reversed().stream())
                .filter(point -> point.timeMicros() <= micros)
                .findFirst();
    }

    /** The newest point. */
    public Optional<Point> last() {
        return stretches.isEmpty()
                ? Optional.empty()
                : Optional.of(stretches.getLast().points().getLast());
    }

    /** The highest value, at least 0. */
    public long maximum() {
        return stretches.stream()
                .flatMap(stretch -> stretch.points().stream())
                .mapToLong(Point::maximum)
                .reduce(0, Math::max);
    }

    /** How many microseconds of a period have points of at least one of the servers. */
    public static long recordedMicros(Collection<Series> servers, Period period) {
        List<Stretch> all = servers.stream()
                .flatMap(server -> server.stretches.stream())
                .sorted(Comparator.comparingLong(Stretch::startMicros))
                .toList();
        long sum = 0;
        long reached = period.fromMicros();
        for (Stretch stretch : all) {
            long end = Math.min(period.toMicros(), stretch.endMicros());
            sum += Math.max(0, end - Math.max(reached, stretch.startMicros()));
            reached = Math.max(reached, end);
        }
        return sum;
    }
}
