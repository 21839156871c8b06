package org.clusterarium.views.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Why a master that runs refuses writes, reads, or all commands. The text of each is {@code refusal.<name>}. */
public enum Refusal {
    CLUSTER_DOWN,
    MEMORY,
    REPLICAS,
    DISK,
    PAUSED,
    COMMANDS,
    CONNECTIONS,
    READ_ONLY,
    ACL,
    ACL_READS,
    /** Only some slots are affected: those that migrate to a lost node. */
    MISDIRECTS,
    /** It serves its slots, but holds keys of unknown other slots that no client sees. */
    HIDES,
    /** The client of a lab is refused, and no node tells why. */
    UNEXPLAINED;

    /** The masters that refuse writes, each with one reason. Those of the ledger come first; findings add what concerns only some keys or clients. */
    public static Map<NodeId, Refusal> at(DeploymentSnapshot snapshot, List<Finding> findings) {
        Map<NodeId, Refusal> all = new HashMap<>();
        snapshot.refusingMasters().forEach((master, cause) -> all.put(master, of(cause)));
        for (ClusterNode master : snapshot.topology().masters()) {
            if (snapshot.answers(master.id()) && (snapshot.saysClusterDown(master.id()) || snapshot.isCutOff(master))) {
                // also a master whose slots its successor serves
                all.put(master.id(), CLUSTER_DOWN);
            } else if (snapshot.isStoppedByDisk(master.id())) {
                // also a master that Sentinels have replaced: it stays one until it can save
                all.putIfAbsent(master.id(), DISK);
            }
        }
        findings.forEach(finding -> add(finding, all));
        if (findings.stream().anyMatch(ServiceFinding.LabClientRefused.class::isInstance)) {
            snapshot.topology().masters().stream()
                    .filter(master -> refusesClient(master, snapshot))
                    .forEach(master -> all.putIfAbsent(master.id(), UNEXPLAINED));
        }
        return all;
    }

    /** The slots of broken moves, in which clients do not find some keys. The other slots of their masters are served. */
    static SlotSet slotsWithUnreadableKeys(Moment moment) {
        return SlotSet.union(moment.findings().stream().map(finding -> switch (finding) {
            case SlotFinding.MigrationTargetLost it -> it.slots();
            case SlotFinding.KeysStranded it -> it.slots();
            default -> SlotSet.EMPTY;
        }));
    }

    private static boolean refusesClient(ClusterNode master, DeploymentSnapshot snapshot) {
        return snapshot.topology().isServing(master)
                && snapshot.probe().outages().stream()
                        .anyMatch(outage -> outage.toMicros().isEmpty()
                                && (master.slots().isEmpty()
                                        || master.slots()
                                                .contains(outage.slots().first())));
    }

    static Refusal of(Cause proven) {
        return switch (proven) {
            case CLUSTER_DOWN -> CLUSTER_DOWN;
            case MEMORY -> MEMORY;
            case REPLICAS -> REPLICAS;
            case DISK -> DISK;
            case PAUSED -> PAUSED;
            case CONNECTIONS -> CONNECTIONS;
            case ACL -> ACL;
            case ACL_READS -> ACL_READS;
            case READ_ONLY -> READ_ONLY;
            case LOST, NO_MASTER, LOADING, BUSY -> COMMANDS;
        };
    }

    private static void add(Finding finding, Map<NodeId, Refusal> all) {
        switch (finding) {
            case SlotFinding.MigrationTargetLost it -> all.putIfAbsent(it.source(), MISDIRECTS);
            case SlotFinding.KeysHidden it -> all.putIfAbsent(it.node(), HIDES);
            case ServiceFinding.WritesDenied it -> it.masters().forEach(master -> all.putIfAbsent(master, READ_ONLY));
            default -> {}
        }
    }

    /** Whether it concerns all slots of the master. */
    public boolean hitsAllSlots() {
        return this != MISDIRECTS && this != HIDES;
    }

    String key() {
        return "refusal." + name();
    }
}
