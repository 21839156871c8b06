package org.clusterarium.model.serverlog;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Disruption;

/** Finds the outage that the ledger has made of some lines. These are the periods that the replay shows, so a story names the same times. */
final class LoggedOutages {

    private final Map<NodeId, Map<Long, Disruption>> byMaster = new HashMap<>();

    LoggedOutages(Recording recording) {
        for (Disruption one : Disruption.upTo(recording.timeline(), Long.MAX_VALUE)) {
            if (one.cause().isPresent()) {
                one.masters()
                        .forEach(master -> byMaster.computeIfAbsent(master, _ -> new HashMap<>())
                                .put(one.fromMicros(), one));
            }
        }
    }

    /** The period in which clients were sent to this server in vain. Empty if the ledger has found none, for example because it was a replica. */
    Optional<Disruption> of(Absence absence) {
        return beginning(absence.server, absence.stopMicros()).filter(one -> one.has(Cause.LOST));
    }

    /** Until when the slots of a master were refused after it had called the cluster down; the largest value if they stay so. Empty if that stopped no slots. */
    Optional<Long> endOf(ClusterOutages.Period period) {
        Identity master = period.start().by();
        return beginning(master, period.start().micros())
                .filter(one -> one.has(Cause.CLUSTER_DOWN))
                // the others lose a master that is cut off while it refuses commands
                .map(one -> beginning(master, one.toMicros()).orElse(one).toMicros())
                .filter(micros -> period.end() == null || micros <= period.end().micros());
    }

    private Optional<Disruption> beginning(Identity master, long micros) {
        return Optional.ofNullable(byMaster.get(master.nodeId())).map(own -> own.get(micros));
    }
}
