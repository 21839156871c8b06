package org.clusterarium.model.health;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.StoredFacts;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.Timeline;

/**
 * All that a verdict about a deployment may rest on. The command line, the window and the collector fill in what they have, and {@link HealthRules} judges
 * it. A part that is left out is not checked. Not thread-safe.
 */
public final class HealthEvidence {
    final Optional<ClusterObservation> servers;
    final SentinelReports sentinels;
    Optional<ClusterObservation> earlier = Optional.empty();
    StoredFacts stored = StoredFacts.NONE;
    List<Trouble> troubles = List.of();
    AddressMap routes = AddressMap.EMPTY;
    List<Finding> strayKeys = List.of();
    Map<NodeId, String> unwritableFiles = Map.of();
    Optional<Polled> polled = Optional.empty();

    /** The snapshot whose stretches say whether clients are served. Without it, the checks judge single answers. */
    Optional<DeploymentSnapshot> judged = Optional.empty();

    Map<NodeId, Latencies.Slowness> slowNodes = Map.of();
    /** The settings that each silent server had at its last survey. */
    Map<NodeId, Map<String, String>> lastSettings = Map.of();

    boolean wantsAdvice;

    /**
     * Evidence that only continuous polling provides.
     *
     * @param hasSingleView whether a recording has a single topology in place of the view of each node
     */
    record Polled(DeploymentSnapshot now, Timeline timeline, boolean hasSingleView) {}

    /**
     * @param servers what the servers report; empty if none answers
     * @param sentinels what the Sentinels report; empty if there are none
     */
    public HealthEvidence(Optional<ClusterObservation> servers, SentinelReports sentinels) {
        this.servers = servers;
        this.sentinels = sentinels;
    }

    /** Adds the evidence of a few seconds ago, which shows full syncs that start again. */
    public HealthEvidence after(HealthEvidence before) {
        earlier = before.servers;
        return this;
    }

    /** Adds the decision of a ledger about the same answers. */
    public HealthEvidence with(DeploymentSnapshot withStretches) {
        judged = Optional.of(withStretches);
        return this;
    }

    /** Adds unfinished operations and replicas that were seen earlier. */
    public HealthEvidence with(StoredFacts facts) {
        stored = facts;
        return this;
    }

    /**
     * Adds the reasons why servers could not be queried.
     *
     * @param reachedBy the addresses at which the servers are reached, as used in the troubles
     */
    public HealthEvidence withTroubles(List<Trouble> all, AddressMap reachedBy) {
        troubles = List.copyOf(all);
        routes = reachedBy;
        return this;
    }

    /** Adds the stray keys that a survey has counted, and asks for advice on settings. */
    public HealthEvidence withDeepCheck(ClusterSurvey counted) {
        strayKeys = SurveyResult.of(counted, true, List.of()).strayKeys();
        wantsAdvice = true;
        return this;
    }

    /** Adds the error with which each of these Sentinels has answered SENTINEL FLUSHCONFIG. */
    public HealthEvidence withUnwritableFiles(Map<NodeId, String> errors) {
        unwritableFiles = new LinkedHashMap<>(errors);
        return this;
    }

    /** The version of each server that has answered. */
    public Map<NodeId, String> versions() {
        Map<NodeId, String> versions = new LinkedHashMap<>();
        servers.ifPresent(known -> known.facts().forEach((node, server) -> versions.put(node, server.version())));
        return versions;
    }

    /** The servers as the polls or their own views show them; empty if none is known. */
    ClusterTopology topology() {
        return polled.map(known -> known.now().topology())
                .or(() -> servers.map(known -> MergedView.of(known.views())))
                .orElseGet(() -> {
                    List<NodeView> views = SentinelViews.of(sentinels);
                    return views.isEmpty() ? ClusterTopology.EMPTY : MergedView.of(views);
                });
    }
}
