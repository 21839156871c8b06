package org.clusterarium.model.incident;

import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;

/** Something that is wrong for a while, from its first to its last sighting. Reports only tell it once it is certain. */
final class Symptom {
    /** One failed poll, or views that differ for a moment, are no incident. */
    static final long CERTAIN_MICROS = 2_000_000;

    private final long sinceMicros;
    private final HealthState least;
    private final Function<OptionalLong, Stream<IncidentFact>> facts;
    private OptionalLong untilMicros = OptionalLong.empty();
    private boolean isCertain;

    /**
     * @param least the state that it causes at least
     * @param facts what a report tells, given when it ended
     */
    Symptom(long sinceMicros, HealthState least, Function<OptionalLong, Stream<IncidentFact>> facts) {
        this.sinceMicros = sinceMicros;
        this.least = least;
        this.facts = facts;
    }

    /** A symptom that one fact tells. */
    static Symptom of(long sinceMicros, HealthState least, Function<OptionalLong, IncidentFact> fact) {
        return new Symptom(sinceMicros, least, until -> Stream.of(fact.apply(until)));
    }

    long sinceMicros() {
        return sinceMicros;
    }

    /** Empty while it lasts. */
    OptionalLong untilMicros() {
        return untilMicros;
    }

    boolean lasts() {
        return untilMicros.isEmpty();
    }

    boolean isCertain() {
        return isCertain;
    }

    HealthState least() {
        return least;
    }

    Stream<IncidentFact> facts() {
        return facts.apply(untilMicros);
    }

    Symptom confirm() {
        isCertain = true;
        return this;
    }

    /** It is still there at this moment. */
    void seen(long nowMicros) {
        isCertain |= nowMicros - sinceMicros >= CERTAIN_MICROS;
    }

    void end(long micros) {
        untilMicros = OptionalLong.of(Math.max(sinceMicros, micros));
    }

    /** It has come back so soon that it counts as the same. */
    void resume() {
        untilMicros = OptionalLong.empty();
    }
}
