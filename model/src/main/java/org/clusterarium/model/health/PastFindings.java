package org.clusterarium.model.health;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;

/** Remembers the outages and risks that only surveys find. No snapshot shows them, so the past would look well without this record. Not thread-safe. */
public final class PastFindings {
    private static final int MAX_CHANGES = 1_000;

    /** The findings from each moment of change on, in microseconds of the deployment's clock. */
    private final NavigableMap<Long, List<Finding>> changes = new TreeMap<>();

    /** All risks that the present had, from each moment at which their kinds changed. */
    private final NavigableMap<Long, Period> risks = new TreeMap<>();

    /** A time in which the present had the same kinds of risks. */
    private static final class Period {
        final List<Finding> risks;
        long lastSeenMicros;
        /** Computed at the first look back, because it takes a check of the polls. */
        Optional<List<Finding>> unpolled = Optional.empty();

        Period(List<Finding> risks, long micros) {
            this.risks = risks;
            lastSeenMicros = micros;
        }
    }

    /** Whether a finding is an outage that snapshots and events may not show. */
    public static boolean needsSurvey(Finding finding) {
        return finding instanceof ServiceFinding.WritesDenied
                || finding instanceof SlotFinding.KeysHidden
                || finding instanceof SlotFinding.KeysStranded
                || finding instanceof SlotFinding.MigrationTargetLost;
    }

    private static boolean isRiskOfSettings(Finding finding) {
        return finding.state() == HealthState.AT_RISK
                && (finding instanceof ConfigurationFinding
                        || finding instanceof ReplicationFinding.NoAutomaticFailover
                        || finding instanceof SentinelFinding.RestartsEmpty);
    }

    /** Records the findings of the present. */
    void note(long micros, List<Finding> findings) {
        List<Finding> outages = findings.stream()
                .filter(finding -> needsSurvey(finding) || isRiskOfSettings(finding))
                .toList();
        if (changes.isEmpty() || !outages.equals(at(micros))) {
            put(changes, micros, outages);
        }
        List<Finding> now = findings.stream()
                .filter(finding -> finding.state() == HealthState.AT_RISK)
                .toList();
        Map.Entry<Long, Period> before = risks.floorEntry(micros);
        if (before != null && kinds(before.getValue().risks).equals(kinds(now))) {
            before.getValue().lastSeenMicros = micros;
        } else {
            put(risks, micros, new Period(now, micros));
        }
    }

    private static <T> void put(NavigableMap<Long, T> log, long micros, T entry) {
        log.put(micros, entry);
        if (log.size() > MAX_CHANGES) {
            log.pollFirstEntry();
        }
    }

    private static List<Class<?>> kinds(List<Finding> findings) {
        return findings.stream().<Class<?>>map(Finding::getClass).toList();
    }

    /** Returns the findings whose kinds the others lack. */
    static List<Finding> otherKinds(List<Finding> findings, List<Finding> others) {
        List<Class<?>> known = kinds(others);
        return findings.stream()
                .filter(finding -> !known.contains(finding.getClass()))
                .toList();
    }

    /**
     * The risks of a moment that the polls did not show. No survey runs while the view is paused, so the last risks count until the servers change.
     *
     * @param polled gives the findings of the polls alone at a moment
     * @param isUnchangedSince whether the servers are as they were at an earlier moment
     */
    List<Finding> unpolledRisks(long micros, LongFunction<List<Finding>> polled, LongPredicate isUnchangedSince) {
        Map.Entry<Long, Period> last = risks.floorEntry(micros);
        if (last == null || last.getValue().risks.isEmpty()) {
            return List.of();
        }
        Period period = last.getValue();
        if (micros > period.lastSeenMicros && !isUnchangedSince.test(period.lastSeenMicros)) {
            return List.of();
        }
        period.unpolled = period.unpolled.or(() -> Optional.of(otherKinds(period.risks, polled.apply(last.getKey()))));
        return period.unpolled.orElseThrow();
    }

    /** The outages and risks of settings at a moment. The first survey stands for the settings before it. */
    List<Finding> at(long micros) {
        return Optional.ofNullable(changes.floorEntry(micros))
                .map(Map.Entry::getValue)
                .orElseGet(() -> changes.values().stream()
                        .limit(1)
                        .flatMap(List::stream)
                        .filter(PastFindings::isRiskOfSettings)
                        .toList());
    }
}
