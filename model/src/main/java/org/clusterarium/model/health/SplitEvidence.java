package org.clusterarium.model.health;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.ReplicationCheck;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.SplitBrain;
import org.clusterarium.model.trace.TraceEvent;

/**
 * Tests the claim of a split brain among real servers. It needs two masters that take writes, and a sign that they belong together.
 *
 * @param survey the latest one, which has the replication ids
 */
record SplitEvidence(HealthEvidence.Polled polled, Optional<ClusterObservation> survey) {
    /** Returns a split brain without such evidence as the finding of several masters, and any other finding unchanged. */
    Finding corrected(Finding finding) {
        return finding instanceof ReplicationFinding.SplitMasters(var masters)
                        && !(takeWrites(masters) && belongTogether(masters))
                ? new ReplicationFinding.SeveralMasters(masters)
                : finding;
    }

    /** A planned failover pauses the old master, and the probe for that needs a moment. */
    private boolean takeWrites(List<NodeId> masters) {
        DeploymentSnapshot now = polled.now();
        return masters.stream().filter(master -> !now.isPaused(master)).count() >= 2
                && !SplitBrain.mayBeHandover(masters, now, polled.timeline());
    }

    /** Under Sentinels, polls only count the masters. One of them may be that of a name which the Sentinels have removed. */
    private boolean belongTogether(List<NodeId> masters) {
        return polled.now().sentinels().isEmpty()
                || haveOneName(masters)
                || wasPromotedAmong(masters)
                || survey.filter(known ->
                                !ReplicationCheck.split(masters, known.facts()).isEmpty())
                        .isPresent();
    }

    private boolean haveOneName(List<NodeId> masters) {
        return polled.now().sentinels().all().stream()
                .flatMap(sentinel -> sentinel.masters().stream())
                .anyMatch(name -> name.servers().stream()
                                .map(AddressId::of)
                                .filter(masters::contains)
                                .count()
                        >= 2);
    }

    /** Whether two of them were seen in failovers, as the old master or as the new one. */
    private boolean wasPromotedAmong(List<NodeId> masters) {
        return polled.timeline().events(0, polled.now().timeMicros() + 1).stream()
                        .flatMap(event -> event instanceof TraceEvent.Promoted promoted
                                ? Stream.of(promoted.node(), promoted.formerMaster())
                                : Stream.empty())
                        .filter(masters::contains)
                        .distinct()
                        .count()
                >= 2;
    }
}
