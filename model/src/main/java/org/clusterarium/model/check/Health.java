package org.clusterarium.model.check;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.text.WireNames;

/**
 * Answers two questions about a deployment: can clients read and write all keys now, and can they still do so after any one server, host or Sentinel has
 * failed? Every part of the program that shows or judges a state uses this answer.
 *
 * @param findings the worst first, otherwise in the order of the checks
 * @param accepted risks that the user has accepted; they do not count
 */
public record Health(HealthState state, List<Finding> findings, List<Finding> accepted) {
    public Health {
        findings = List.copyOf(findings);
        accepted = List.copyOf(accepted);
    }

    /**
     * The circumstances that affect how findings are judged.
     *
     * @param isUnsure whether a relevant server did not reply and no finding explains why
     * @param acceptedKinds names of kinds of findings ({@link WireNames}) whose risk the user has accepted; an outage cannot be accepted
     * @param inMaintenance whether a user announced maintenance, or an operation of this program is running
     */
    public record Circumstances(boolean isUnsure, Set<String> acceptedKinds, boolean inMaintenance) {
        public static final Circumstances DEFAULT = new Circumstances(false, Set.of(), false);

        public Circumstances {
            acceptedKinds = Set.copyOf(acceptedKinds);
        }

        /** The circumstances from the user's accepted risks and announced maintenance, at a time of the deployment's clock. */
        public static Circumstances of(AlarmSuppression suppression, long nowMicros, boolean isUnsure) {
            return new Circumstances(isUnsure, suppression.risks().keySet(), suppression.hasWorkAt(nowMicros));
        }

        private boolean accepts(Finding finding) {
            return finding.state() == HealthState.AT_RISK && acceptedKinds.contains(WireNames.of(finding));
        }
    }

    /** Whether a master has recently lost keys, and nothing worse is known. "At risk" would then sound as if nothing had happened yet. */
    public boolean hasLostKeys() {
        return state == HealthState.AT_RISK
                && findings.stream().anyMatch(ReplicationFinding.MasterLostKeys.class::isInstance);
    }

    /** Whether nothing is known against a failover, but the checks could not prove that it would work. */
    public boolean isFailoverUnproven() {
        return isProvided()
                || findings.stream()
                        .anyMatch(finding -> finding instanceof SentinelFinding.RightsHidden
                                || finding instanceof ReplicationFinding.RaftCluster);
    }

    /** Whether the servers belong to a managed service, so that this program cannot tell what follows a failure. */
    public boolean isProvided() {
        return findings.stream().anyMatch(ReplicationFinding.ProviderFailsOver.class::isInstance);
    }

    /** The name of the product if the servers only answer as Redis does, such as Kvrocks. */
    public Optional<String> otherProduct() {
        return findings.stream()
                .flatMap(finding -> finding instanceof ReplicationFinding.OtherProduct other
                        ? Stream.of(other.product())
                        : Stream.empty())
                .findFirst();
    }

    /** Whether only a provider or an outside controller can repair this finding: a node is down, or a replica is missing. */
    public boolean isLeftToProvider(Finding finding) {
        boolean isControlled = Stream.concat(findings.stream(), accepted.stream())
                .anyMatch(ReplicationFinding.NoElection.class::isInstance);
        return (isProvided() || isControlled)
                && (finding instanceof MembershipFinding.MasterSilent
                        || finding instanceof MembershipFinding.NotAsked
                        || finding instanceof MembershipFinding.NodeFailed
                        || finding instanceof MembershipFinding.NodeSuspected
                        || finding instanceof SlotFinding.SlotsOfFailedOwner
                        || finding instanceof PlacementFinding.MasterWithoutReplica);
    }

    public static Health of(Collection<Finding> findings, Circumstances circumstances) {
        List<Finding> sorted =
                findings.stream().sorted(Comparator.comparing(Finding::state)).toList();
        HealthState worst = Stream.concat(
                        sorted.stream()
                                .filter(finding -> !circumstances.accepts(finding))
                                .map(Finding::state),
                        Stream.of(circumstances.isUnsure() ? HealthState.UNKNOWN : HealthState.HEALTHY))
                .min(Comparator.naturalOrder())
                .orElse(HealthState.HEALTHY);
        boolean isOperationRunning = findings.stream()
                .anyMatch(finding -> finding instanceof ServiceFinding.OperationUnfinished open && open.isUnderWay());
        boolean isPlannedRisk = worst == HealthState.AT_RISK && (circumstances.inMaintenance() || isOperationRunning);
        return new Health(
                isPlannedRisk ? HealthState.MAINTENANCE : worst,
                sorted.stream()
                        .filter(finding -> !circumstances.accepts(finding))
                        .toList(),
                sorted.stream().filter(circumstances::accepts).toList());
    }

    /** The overall health of a deployment, the worst first. */
    public enum HealthState {
        /** Servers refuse reads or writes of some keys, or of all, or lose writes that they acknowledge. */
        OUTAGE,
        /** Relevant servers do not reply to this program. */
        UNKNOWN,
        /** Clients can read and write all keys, but one more failure, or a few hours, would end that or lose data. */
        AT_RISK,
        /** At risk for a while, because a user announced work, or because an operation of this program is under way. */
        MAINTENANCE,
        /** Clients can read and write all keys, also after any one server, host or Sentinel has failed. */
        HEALTHY;

        /** Whether nothing proves that clients can read and write all keys. */
        public boolean mayBeOutage() {
            return this == OUTAGE || this == UNKNOWN;
        }
    }
}
