package org.clusterarium.model.plan;

/** Why a repair leaves some slots or a node as they are. */
public enum FixObstacle implements ReasonCode {
    TARGET_SILENT("{0}: these slots are moving to {1}, which does not answer and may have keys"),
    AFTER_OUTAGE("{0}: {1} cannot move their keys while the cluster is down. Repair the lost slots first"),
    OWNER_REPLACEABLE("{0}: their owner {1} does not answer. One of its replicas can take over"),
    OWNER_SILENT("{0}: their owner {1} does not answer. It may come back with the keys"),
    HEIR_EMPTIED(
            "{0}: their owner {1} is gone, and its replica is empty. It has copied the server that now runs at that address"),
    COPY_NOT_TOLD(
            "{0}: it copies all data of its master again and again, because the output buffer there is too small; this user may need +config|get to read client-output-buffer-limit"),
    SILENT_HERE_ONLY(
            "{0}: {1} may have their keys. It does not answer here, but all other nodes reach it. Try again in a moment. Then check its password and the address that it announces"),
    KEYS_UNCOUNTED(
            "{0}: {1} does not say whether it has keys of these slots. This user may need +cluster|countkeysinslot there"),
    MEMBER_SILENT("{0}: some nodes reach it, but it does not answer here"),
    EMPTY_AND_ALONE("{0}: it does not belong to a cluster yet. Create a cluster with it, or add it to one"),
    MEMBER_FAILED(
            "{0}: it has failed and owns no slots. If slots were moving to it, first delete each [slot-<-id] from its nodes.conf. Start it again. If it is gone for good, remove it from the cluster"),
    MEMBER_DOWN(
            "{0}: it has failed and owns no slots. Start it again. If it is gone for good, remove it from the cluster"),
    BUS_PORT_CLOSED(
            "{0}: other nodes cannot connect to its bus port {1}. Check its port, its cluster-announce-bus-port and the firewall"),
    IN_ANOTHER_CLUSTER(
            "{0}: it belongs to another cluster now. CLUSTER MEET would merge both clusters. Send CLUSTER FORGET to the nodes that still list it"),
    GHOST_OWNS("{0}: it owns slots. Give them to other masters first"),
    GHOST_FOLLOWED("{0}: it still has replicas. Let them follow another master"),
    MASTER_SILENT("{0}: its master does not answer");

    private final String sentence;

    FixObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
