package org.clusterarium.model.health;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;

/** Remembers the outages and lasting risks that only surveys find. No snapshot shows them, so the past would look well without this record. Not thread-safe. */
public final class PastOutages {
    private static final int MAX_CHANGES = 1_000;

    /** The findings from each moment of change on, in microseconds of the deployment's clock. */
    private final NavigableMap<Long, List<Finding>> changes = new TreeMap<>();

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
            changes.put(micros, outages);
        }
        if (changes.size() > MAX_CHANGES) {
            changes.pollFirstEntry();
        }
    }

    List<Finding> at(long micros) {
        return Optional.ofNullable(changes.floorEntry(micros))
                .map(Map.Entry::getValue)
                .orElse(List.of());
    }
}
