package org.clusterarium.views.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.WriteObstacle;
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

    /** The masters that refuse writes, each with one reason. The reasons that polls prove come first; findings add further masters. */
    public static Map<NodeId, Refusal> at(DeploymentSnapshot snapshot, List<Finding> findings) {
        Map<NodeId, Refusal> all = new HashMap<>();
        snapshot.refusals().forEach((master, obstacle) -> all.put(master, of(obstacle)));
        for (ClusterNode master : snapshot.topology().masters()) {
            if (snapshot.answers(master.id()) && (isUncovered(master, snapshot) || snapshot.isCutOff(master))) {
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

    private static boolean isUncovered(ClusterNode master, DeploymentSnapshot snapshot) {
        return !snapshot.health().equals(ClusterHealth.UNKNOWN)
                && !master.slots().isEmpty()
                && snapshot.health().coveredSlots().and(master.slots()).isEmpty();
    }

    static Refusal of(WriteObstacle proven) {
        return switch (proven) {
            case MEMORY -> MEMORY;
            case REPLICAS -> REPLICAS;
            case APPEND_ONLY_FILE, MISCONF -> DISK;
            case PAUSED -> PAUSED;
            case NO_CONNECTIONS -> CONNECTIONS;
            case ACL -> ACL;
            default -> COMMANDS;
        };
    }

    private static void add(Finding finding, Map<NodeId, Refusal> all) {
        switch (finding) {
            case ServiceFinding.MemoryFull it -> all.putIfAbsent(it.master(), MEMORY);
            case ServiceFinding.TooFewReplicas it -> all.putIfAbsent(it.master(), REPLICAS);
            case ServiceFinding.AclRefusesReads it -> all.putIfAbsent(it.master(), ACL_READS);
            case SlotFinding.MigrationTargetLost it -> all.putIfAbsent(it.source(), MISDIRECTS);
            case SlotFinding.KeysHidden it -> all.putIfAbsent(it.node(), HIDES);
            case ServiceFinding.ClientsPaused it -> all.putIfAbsent(it.master(), PAUSED);
            case ServiceFinding.DiskRefused it when it.refusesWrites() -> all.putIfAbsent(it.node(), DISK);
            case ServiceFinding.RefusesCommands it when it.isServing() -> all.putIfAbsent(it.node(), COMMANDS);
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
