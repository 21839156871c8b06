package org.clusterarium.app.engine.operation.preflight;

import java.util.List;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterTopology;

/** Refuses to move slots in a cluster that needs a fix first. The message names the silent masters; the caller puts the findings into words. */
public final class DamagedClusterException extends RefusedException {

    private static final long serialVersionUID = 1L;

    private final transient List<Finding> findings;
    private final transient ClusterTopology topology;

    /** @param silent one sentence for each master with slots that does not answer */
    DamagedClusterException(List<String> silent, List<Finding> findings, ClusterTopology topology) {
        super(
                "The cluster must be whole before slots are moved; plan a fix first. " + String.join("; ", silent),
                Reason.of(PlanObstacle.NOT_WHOLE, silent.size() + findings.size()));
        this.findings = List.copyOf(findings);
        this.topology = topology;
    }

    /** The findings that block a move; can be empty. */
    public List<Finding> findings() {
        return findings;
    }

    /** The cluster that the findings are about. */
    public ClusterTopology topology() {
        return topology;
    }
}
