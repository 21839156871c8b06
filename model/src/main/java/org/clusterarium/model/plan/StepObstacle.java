package org.clusterarium.model.plan;

/** Why a running step waits or has failed. */
public enum StepObstacle implements ReasonCode {
    HEIR_MISSING("node {0} does not answer, and no replica has replaced it"),
    HEIR_NOT_READY("a replica has taken over, but the other nodes are not ready yet"),
    NOTHING_MOVES("no key has moved for several seconds"),
    FAILOVER_GOES_ON(
            "{0} still runs FAILOVER, and holds back writes. Wake its replica. Or kill that, and send FAILOVER ABORT to {0}"),
    FAILOVER_CALLED_OFF(
            "no replica took over within {1} s, and clients had to wait. The failover is cancelled, and {0} takes writes again"),
    NOT_CAUGHT_UP(
            "replica {0} does not catch up with its master. Clients of the master had to wait for it. If its offset never changes in INFO of the master, remove it, and add it again with the rights to PSYNC and REPLCONF"),
    STEPPED_DOWN("{0} has stepped down, so no server takes writes. REPLICAOF NO ONE makes it the master again"),
    UNREADABLE("{0} sent an answer that cannot be read: {1}"),
    /** A verbatim message from a server or the operating system. */
    SAID("{0}"),
    /** The local error message for a node that gave no answer. */
    NO_REPLY("{0}"),
    AFTER("{0} (after {1} s)"),
    ATTEMPTS("{0} ({1} attempts)"),
    SOURCE_SAYS("source: {0}"),
    TARGET_SAYS("target: {0}"),
    KEYS_IN_THE_WAY(
            "BUSYKEY: {0} already has {1} keys of slots {2}, which it does not own{3}. These slots were not opened"),
    NO_MASTER_ANY_MORE("node {0} is no longer a master"),
    ANOTHER_ANSWERS("another node is at the address of {0}"),
    HIDES_ITS_VIEW("node {0} does not tell how it sees the cluster: {1}"),
    REFUSES("node {0} refuses {1}: {2}"),
    PROBE_REFUSED("node {0} does not take a test key in the format of node {1}, so no key was moved: {2}"),
    PROBE_DROPPED("it has answered OK, but does not have the key"),
    SEES_OTHERWISE("it changed its view of the slots again"),
    NOT_ACCEPTED(
            "node {0} is not known to {1} yet. If that lasts, it was removed less than a minute ago, or its cluster bus does not answer"),
    WITHOUT_ADDRESS("the address of node {0} is not known to {1}"),
    NO_BUS_LINK(
            "the cluster bus does not connect node {0} with {1}: each must reach the bus port of the other. A node that was just removed must also wait a minute"),
    OWNER_DEAD("node {0} does not answer, and the others hold it for dead; it owns slots"),
    SERVES_NOT_YET("node {0} does not serve yet: it still considers the cluster down"),
    UP_TO("{0}; up to {1} s more"),
    OWNERS_DIFFER("the nodes name different owners of slots"),
    FUNCTIONS_UNKNOWN("node {0} does not tell which function libraries it has: {1}"),
    FUNCTIONS_DIFFER(
            "node {0} has function libraries of the same names with other code: {1}; FUNCTION DELETE removes them there"),
    FUNCTION_NOT_TAKEN("node {0} does not load the function library {1}: {2}"),
    TWO_CLUSTERS(
            "nodes {0} and {1} belong to different clusters; if they met, both clusters would become one, and keys would be lost"),
    NOT_HEARD_OF("node {0} has not heard of {1}"),
    NOT_FOLLOWING("node {0} does not follow {1}: {2}"),
    FOLLOWS_NOT("node {0} does not follow its new master"),
    STILL_COPIES("replica {0} is still copying the data of {1}"),
    NO_LINK(
            "replica {0} has no link to {1} or does not catch up. If that lasts, its log says why: often masterauth is wrong, PSYNC is forbidden, or the master is newer than it can read"),
    NO_TAKEOVER("replica {0} does not take over: {1}"),
    OTHER_NAME("master {0} lists its replica {1} as {2}, but it is not there. Set replica-announce-ip on the replica"),
    NOT_DETACHED("node {0} still follows its master: {1}"),
    NOT_PROMOTED("not all nodes that answer have seen the promotion of replica {0}"),
    NOT_FORGOTTEN("some nodes still know node {0}, so it may return; {1}"),
    FORGET_UNCONFIRMED("some nodes do not tell whether they have forgotten node {0}"),
    LEARNT_AGAIN("nodes {0} have learnt of {1} again"),
    NOT_MET(
            "node {0} and {1} do not find each other. Every node must reach the port and the bus port of every other node, at the address that it announces"),
    BUS_PORT_SILENT(
            "node {0} gets no answer from the cluster bus port {1} of {2}. Open that port in the firewall, or correct cluster-announce-bus-port"),
    STILL_ANSWERS("node {0} still answers"),
    NOT_BACK_IN_SYNC("node {0} is not in sync with its master"),
    NOT_BACK("not all other nodes see node {0} again"),
    NEW_ID(
            "the server at {0} came back with a new id and without a cluster. Add it as a replica (cluster add-node --replica), then continue"),
    CLIENTS_ASK("clients still ask node {0} for keys that have moved. It tells them the new owner, for {1} s at most"),
    NOT_RESTARTED("node {0} was not restarted. It still runs {1}"),
    NEEDED_NOW(
            "do not restart node {0}: it is a master now, or its master is down. Cancel this operation, and plan it again later"),
    OWN_WRITES(
            "node {0} came back as a master, and may have writes that its master {1} lacks. The next step deletes them"),
    OTHER_VERSION("node {0} runs {1}, expected {2}"),
    OTHER_SETTINGS("node {0} came back with other settings: {1}"),
    SETTING_DIFFERS("{0} is {1}, expected {2}"),
    STARTED_EMPTY("node {0} came back without its {1} keys. A sync can bring them back, but it loaded none"),
    GIVES_NO_ANSWER("node {0} does not answer: {1}"),
    KEYS_WITHOUT_OWNER("node {0} does not answer, or has keys in slots that will have no owner"),
    NOT_COMPARABLE("they cannot be compared with those of the owner"),
    KEYS_STAY("keys of slot {0} did not move: {1}"),
    NODE_SAYS("node {0} says: {1}"),
    SETS_NO_EPOCH("node {0} does not accept a later epoch: {1}"),
    TAKES_IT_NOT("node {0} refuses it: {1}"),
    NOT_RESET("node {0} was not reset: {1}"),
    ENDS_NOT("node {0} does not stop: {1}"),
    KEYS_ONLY_THERE(
            "node {0} has {1} keys that the cluster lacks, such as {2}; nothing was deleted. Clients may have deleted them in the cluster, or written them to this node last"),
    HOLDS_MEANWHILE("node {0} has joined a cluster by now"),
    NOT_EMPTIED("node {0} is not emptied: {1}"),
    MARKS_NOT("node {0} refuses to mark the slots: {1}"),
    LISTS_NO_KEYS("node {0} does not list its keys: {1}"),
    ONE_IS(" (one is {0})");

    private final String sentence;

    StepObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
