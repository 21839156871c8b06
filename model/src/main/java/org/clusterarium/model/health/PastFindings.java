package org.clusterarium.model.health;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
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
    private final NavigableMap<Long, List<Finding>> risks = new TreeMap<>();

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
        if (!outages.equals(at(micros))) {
            put(changes, micros, outages);
        }
        List<Finding> now = findings.stream()
                .filter(finding -> finding.state() == HealthState.AT_RISK)
                .toList();
        Map.Entry<Long, List<Finding>> before = risks.floorEntry(micros);
        if (before == null || !kinds(before.getValue()).equals(kinds(now))) {
            put(risks, micros, now);
        }
    }

    private static void put(NavigableMap<Long, List<Finding>> log, long micros, List<Finding> findings) {
        log.put(micros, findings);
        if (log.size() > MAX_CHANGES) {
            log.pollFirstEntry();
        }
    }

    private static Set<Class<?>> kinds(List<Finding> findings) {
        return findings.stream().map(Finding::getClass).collect(Collectors.toSet());
    }

    /**
     * The last risks up to a moment that the polls did not show. Polls that show no risk do not prove that these had ended.
     *
     * @param polled gives the findings of the polls alone at a moment
     */
    List<Finding> unpolledRisks(long micros, LongFunction<List<Finding>> polled) {
        Map.Entry<Long, List<Finding>> last = risks.floorEntry(micros);
        if (last == null || last.getValue().isEmpty()) {
            return List.of();
        }
        Set<Class<?>> shown = kinds(polled.apply(last.getKey()));
        return last.getValue().stream()
                .filter(risk -> !shown.contains(risk.getClass()))
                .toList();
    }

    List<Finding> at(long micros) {
        return Optional.ofNullable(changes.floorEntry(micros))
                .map(Map.Entry::getValue)
                .orElse(List.of());
    }
}
