package org.clusterarium.model.plan;

/** Why an operation must wait for another one, of this program or of another. */
public enum LockObstacle implements ReasonCode {
    UNDER_WAY("Another operation is running. Wait until it ends, or cancel it"),
    STOPPED_ON_ITS_WAY("The previous operation is unfinished. Continue it, or cancel it"),
    OTHER_PROCESS("{1} is running an operation on this cluster ({0}). Wait until it ends"),
    LEFT_UNFINISHED("An earlier operation on this cluster is unfinished ({0}). Resume it, roll it back or leave it"),
    LOCK_HOLDER("process {0} of user {1} on {2} ({3}, begun {4} s ago)"),
    LOCK_HELD("Another program is changing this cluster: {0}. Wait until it ends"),
    LOCK_SILENT(
            "Another program has the lock of this cluster, but has been silent for {1} s: {0}. End it, or take the lock with --take-lock, an option of cluster fix and other commands"),
    LOCK_KEPT("The lock could not be taken from {0}. A server refused to close its connection: {1}"),
    LOCK_UNREACHED("No server accepted a connection for the lock of this cluster: {0}"),
    LOCK_TAKEN("another program has taken the lock of this cluster: {0}"),
    LOCK_LAPSED(
            "this program has lost its lock: no server heard from it for {0} s. Another program may have changed the cluster");

    private final String sentence;

    LockObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
