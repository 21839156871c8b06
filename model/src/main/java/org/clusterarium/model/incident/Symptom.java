package org.clusterarium.model.incident;

import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;

/** A problem observed over a period, from its first to its last sighting. Incidents include it only once it is certain. */
final class Symptom {
    /** A symptom becomes certain after this time. One failed poll, or views that differ for a moment, are no incident. */
    static final long CERTAIN_MICROS = 2_000_000;

    private final HealthState impliedState;
    private final Function<OptionalLong, Stream<IncidentFact>> facts;
    private final long sinceMicros;
    private OptionalLong untilMicros = OptionalLong.empty();
    private boolean isCertain;

    /**
     * @param impliedState the incident's state is at least as bad as this
     * @param facts creates the facts for the incident, given the symptom's end
     */
    Symptom(long sinceMicros, HealthState impliedState, Function<OptionalLong, Stream<IncidentFact>> facts) {
        this.sinceMicros = sinceMicros;
        this.impliedState = impliedState;
        this.facts = facts;
    }

    /** Creates a symptom that is reported as a single fact. */
    static Symptom of(long sinceMicros, HealthState impliedState, Function<OptionalLong, IncidentFact> fact) {
        return new Symptom(sinceMicros, impliedState, until -> Stream.of(fact.apply(until)));
    }

    /** Creates a certain symptom that is over at once, such as a takeover. */
    static Symptom ofEvent(HealthState impliedState, IncidentFact event) {
        Symptom symptom = of(event.timeMicros(), impliedState, until -> event).confirm();
        symptom.end(event.timeMicros());
        return symptom;
    }

    /** Ends the symptoms that are over, and removes them from the map. */
    static <K> void endWhere(Map<K, Symptom> symptoms, Predicate<K> isOver, long micros) {
        symptoms.entrySet().removeIf(one -> {
            boolean ends = isOver.test(one.getKey());
            if (ends) {
                one.getValue().end(micros);
            }
            return ends;
        });
    }

    long sinceMicros() {
        return sinceMicros;
    }

    /** When the symptom ended; empty while it lasts. */
    OptionalLong untilMicros() {
        return untilMicros;
    }

    boolean lasts() {
        return untilMicros.isEmpty();
    }

    boolean isCertain() {
        return isCertain;
    }

    HealthState impliedState() {
        return impliedState;
    }

    Stream<IncidentFact> facts() {
        return facts.apply(untilMicros);
    }

    Symptom confirm() {
        isCertain = true;
        return this;
    }

    /** Records that the symptom is still present. It becomes certain once it has lasted long enough. */
    void seen(long nowMicros) {
        isCertain |= nowMicros - sinceMicros >= CERTAIN_MICROS;
    }

    void end(long micros) {
        untilMicros = OptionalLong.of(Math.max(sinceMicros, micros));
    }

    /** Takes back a symptom that has turned out to be another one. */
    void retract() {
        isCertain = false;
        end(sinceMicros);
    }

    /** Reopens a symptom that has come back so soon that it counts as the same one. */
    void resume() {
        untilMicros = OptionalLong.empty();
    }
}
