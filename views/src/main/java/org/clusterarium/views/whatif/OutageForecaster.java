package org.clusterarium.views.whatif;

import java.util.Set;
import org.clusterarium.model.topology.NodeId;

/** Says what would happen if nodes died. */
interface OutageForecaster {
    /**
     * Describes the effect of a failure.
     *
     * @param dying the nodes that fail, including those on the failing hosts
     * @param hosts the names of the failing hosts; their Sentinels fail too
     */
    Outlook predict(Set<NodeId> dying, Set<String> hosts);

    /** The severity of a failure, without the description. */
    default Outlook.Damage damage(Set<NodeId> dying, Set<String> hosts) {
        return predict(dying, hosts).damage();
    }
}
