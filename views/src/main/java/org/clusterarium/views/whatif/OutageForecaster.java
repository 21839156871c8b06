package org.clusterarium.views.whatif;

import java.util.Set;
import org.clusterarium.model.topology.NodeId;

/** Says what would happen if nodes died. */
interface OutageForecaster {
    /**
     * @param dying nodes, those of the hosts among them
     * @param hosts by name; their Sentinels die too
     */
    Outlook tell(Set<NodeId> dying, Set<String> hosts);

    /** How bad it would be. */
    default Outlook.Damage damage(Set<NodeId> dying, Set<String> hosts) {
        return tell(dying, hosts).damage();
    }
}
