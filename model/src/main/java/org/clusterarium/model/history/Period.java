package org.clusterarium.model.history;

/** A time range in the history, {@code from <= time < to}, in microseconds of Unix time. */
public record Period(long fromMicros, long toMicros) {
    public static final long MINUTE = 60_000_000L;
    public static final long HOUR = 60 * MINUTE;
    public static final long DAY = 24 * HOUR;
    /** The retention time of the history. */
    public static final long YEAR = 366 * DAY;
    /** Minimum length when zooming: a shorter period has too few points for a line. */
    private static final long MIN_SPAN = 10 * MINUTE;

    /** @throws IllegalArgumentException unless it begins before it ends */
    public Period {
        if (toMicros <= fromMicros) {
            throw new IllegalArgumentException("A period must begin before it ends: " + fromMicros + " … " + toMicros);
        }
    }

    /** The period of this length that ends at a moment. */
    public static Period before(long toMicros, long spanMicros) {
        return new Period(toMicros - spanMicros, toMicros);
    }

    public long spanMicros() {
        return toMicros - fromMicros;
    }

    public boolean contains(long micros) {
        return micros >= fromMicros && micros < toMicros;
    }

    /** Where a moment lies: 0 at the beginning, 1 at the end. */
    public double fraction(long micros) {
        return (double) (micros - fromMicros) / spanMicros();
    }

    /** The reverse of {@link #fraction}. */
    public long at(double fraction) {
        return fromMicros + Math.round(fraction * spanMicros());
    }

    /** Whether {@link #zoomed} can make it shorter. */
    public boolean canZoomIn() {
        return spanMicros() > MIN_SPAN;
    }

    /** Returns a longer (factor above 1) or shorter period, between ten minutes and a year. {@code aroundMicros} keeps its relative position. */
    public Period zoomed(double factor, long aroundMicros) {
        long span = Math.clamp(Math.round(spanMicros() * factor), MIN_SPAN, YEAR);
        long from = aroundMicros - Math.round(fraction(aroundMicros) * span);
        return new Period(from, from + span);
    }

    /** Returns this period moved later, or earlier for a negative value. */
    public Period shifted(long micros) {
        return new Period(fromMicros + micros, toMicros + micros);
    }

    /** Moved as little as necessary into the year that ends now. */
    public Period inYearBefore(long nowMicros) {
        Period late = shifted(Math.max(0, nowMicros - YEAR - fromMicros));
        return late.shifted(Math.min(0, nowMicros - late.toMicros));
    }
}
