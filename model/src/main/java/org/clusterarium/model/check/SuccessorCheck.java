package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;

/** Replicas that could take over, but would then refuse clients. Servers replicate neither their settings nor their users. */
public final class SuccessorCheck {
    /** Among the settings of a node: the names from ACL USERS, with spaces between them. Absent if the node did not tell them. */
    public static final String USERS = "acl-users";

    private SuccessorCheck() {}

    static List<Finding> check(ClusterObservation observation, ClusterTopology merged) {
        List<Finding> findings = new ArrayList<>();
        for (ClusterNode master : merged.masters()) {
            Map<String, String> masters = observation.configuration().getOrDefault(master.id(), Map.of());
            List<ClusterNode> replicas = merged.replicasOf(master.id());
            for (ClusterNode replica : replicas) {
                Map<String, String> own = observation.configuration().getOrDefault(replica.id(), Map.of());
                int wanted = WriteCheck.wantedReplicas(own);
                // if the master asks for as many, the finding is about the master
                if (wanted >= replicas.size() && wanted > WriteCheck.wantedReplicas(masters)) {
                    findings.add(new ReplicaFinding.ReplicaNeedsReplicas(replica.id(), wanted, replicas.size() - 1));
                }
                List<String> missing = missingUsers(masters, own);
                if (!missing.isEmpty()) {
                    findings.add(new ReplicaFinding.ReplicaLacksUsers(
                            replica.id(), master.id(), String.join(", ", missing)));
                }
            }
        }
        return findings;
    }

    private static List<String> missingUsers(Map<String, String> master, Map<String, String> replica) {
        return users(replica)
                .flatMap(known -> users(master)
                        .map(needed -> needed.stream()
                                .filter(user -> !known.contains(user))
                                .toList()))
                .orElse(List.of());
    }

    private static Optional<List<String>> users(Map<String, String> settings) {
        return Optional.ofNullable(settings.get(USERS)).map(names -> List.of(names.split(" ")));
    }
}
