package org.clusterarium.model.availability;

/** Something happened, or was true, at some moment between these two. Both are microseconds of this program's clock. */
public record Span(long earliestMicros, long latestMicros) {
    public Span {
        if (earliestMicros > latestMicros) {
            throw new IllegalArgumentException(earliestMicros + " is after " + latestMicros);
        }
    }

    public static Span at(long micros) {
        return new Span(micros, micros);
    }

    /** Whether its moment is certainly before that of the other span. */
    public boolean isBefore(Span other) {
        return latestMicros < other.earliestMicros;
    }

    /** The smallest span that contains both. */
    public Span with(Span other) {
        return new Span(Math.min(earliestMicros, other.earliestMicros), Math.max(latestMicros, other.latestMicros));
    }

    /** The part that also lies in the other span, or the nearest moment to it. */
    Span narrowedBy(Span other) {
        return new Span(
                Math.clamp(other.earliestMicros, earliestMicros, latestMicros),
                Math.clamp(other.latestMicros, earliestMicros, latestMicros));
    }

    public long micros() {
        return latestMicros - earliestMicros;
    }
}
