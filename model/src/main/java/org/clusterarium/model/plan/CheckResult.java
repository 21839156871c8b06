package org.clusterarium.model.plan;

/** What the checks after an operation have proven, or have left in doubt. */
public enum CheckResult implements ReasonCode {
    WRITES_NOT_PAUSED("{0} may have accepted writes during the failover. Acknowledged writes can be lost"),
    FORMER_MASTER_DOWN("{0} has taken over, but the former master {1} is down and does not follow it"),
    FAILED_IN_HANDOVER("{0} failed during the failover. If its replica had not received all writes, those are lost"),
    MASTER_MAY_WAKE(
            "{0} does not answer. If its replica had not received all writes, those are lost. If {0} hangs, kill it: when it wakes, it accepts writes that are then lost"),
    CHECK_FOUND_DONE("slots had moved before an interruption, so their keys were not compared"),
    CHECK_WRITES_IN_PAUSE("node {0} accepted writes although it should have paused them. The new master may lack them"),
    CHECK_EARLIER_LOSS("a roll-back does not bring lost keys back. Before it, {0}"),
    CHECK_TWO_VALUES("keys ({0}) stay on {1}, because {2} has other values for them. cluster check --deep names them"),
    CHECK_SENTINELS_UNREACHED("{0} of the Sentinels did not answer, and did not get this change"),
    CHECK_UNREACHED("these nodes did not report the option, and have not got the new value: {0}"),
    TARGET_EVICTED(
            "{0} has evicted keys (at least {1}) while it got new ones. They are gone from the cluster. Give it more memory"),
    CHECKED_REWRITE("CONFIG REWRITE has saved the value (nodes: {0})"),
    CHECKED_NO_REWRITE("CONFIG REWRITE has failed on {0}. Edit the file, or a restart undoes the change: {1}"),
    CHECKED_NO_FILE(
            "CONFIG REWRITE needs a configuration file, and these nodes have none: {0}. A restart brings the old value back there"),
    CHECKED_REWRITE_SKIPPED(
            "CONFIG REWRITE was skipped on {0}, because the append-only file has failed or is not written yet. A restart brings the old value back there"),
    CHECKED_KEYS(
            "the new masters have as many keys as the old ones had ({0}), and all keys that were looked up by name ({1})"),
    CHECKED_REPLICAS("the receiving masters and their replicas have refused no key"),
    CHECKED_AGAIN("a check was repeated, because {0}"),
    CHECKED_VIEWS("the nodes show the planned members and slots"),
    CHECKED_ROLES("the servers report the planned roles"),
    CHECKED_MIGRATED("the cluster has then moved {0} to a master that had no replica"),
    CHECKED_SETTINGS("the new values were read back"),
    CHECKED_PASSWORDS("the passwords were read back"),
    CHECKED_CERTIFICATES("each node has presented its certificate in a new handshake"),
    CHECKED_SENTINELS("the Sentinels report the planned state"),
    CHECKED_FUNCTIONS("the functions were read back"),
    CHECKED_NO_FUNCTIONS("the cluster lists no functions to copy"),
    CHECKED_GONE("the server no longer accepts connections"),
    CHECKED_CLEAN("the keys were listed again after the repair"),
    CHECKED_IMPORT("the masters have all imported keys that were looked up by name ({0})"),
    CHECKED_KEPT("keys that differ ({0}) keep the value of the cluster. The source still has its own"),
    CHECKED_RESTORE("the masters have at least as many keys as were sent ({0})"),
    CHECKED_SAVED_FIRST("the replaced data were saved first, in the folder {0}"),
    CHECKED_SIMULATED("a simulated node has no data to save"),
    CHECKED_BACKUP("the files of the backup were read back"),
    NOT_CHECKED("the result of step {0} was not checked"),
    CHECK_INTERRUPTED("the program ended while slots moved, so their keys were not compared"),
    CHECK_NOT_FORGOTTEN(
            "{0} did not answer when the other nodes forgot {1}. If the gossip of {0} brings {1} back, remove {1} again"),
    CHECK_TARGET_RESTARTED("{0} has restarted or was replaced in this time, so some of its keys may be lost"),
    CHECK_UNANSWERED("{0} did not answer the check: {1}"),
    CHECK_REPLICA_BEHIND("replica {0} was behind at the check, so it is not known whether it has the moved keys"),
    FEWER_AFTER_WORK("{0} has only {2} of the {1} keys that it had before its restart. The others may be lost"),
    CHECK_FEWER_KEYS("{0} keys were expected, and {1} were found. Some may be lost, expired, or deleted by clients"),
    CHECK_UNEXPLAINED(
            "keys are lost: at least {0} are missing, and the servers have counted too few deletes and expired keys to explain that"),
    CHECKED_REMOVALS(
            "in slots whose keys changed, the new masters have {0} keys. Deletes, expiry and evictions explain the {1} that are gone"),
    CHECK_NAMES_MISSING(
            "{0} of {1} keys that were looked up by name are missing, such as {2}. They are lost, unless clients deleted them"),
    CHECK_OTHER_VALUE("{0} does not report the value that was set for {1}"),
    KEYS_LOST(
            "keys of type {0} were lost on their way: all {1} that were looked up by name are missing, such as {2}. Do not move more keys before you know why"),
    COMMANDS_REFUSED(
            "node {0} has refused {1} commands that brought keys (unexpected_error_replies). It lacks these keys. Read the CRITICAL lines in its log"),
    NOT_CHANGED("{0} has answered OK, but does not show the change"),
    SERVED_HALF_MOVED("{0} took over half-moved slots. Writes to them may be lost, and deleted keys may be back"),
    FOREIGN_SUCCESSOR("{0} came from another shard, and has replaced {1}. If it had not synced, keys are lost"),
    SOURCE_REPLACED("{0} has replaced the source {1}. If it had not received all writes, those are lost");

    private final String sentence;

    CheckResult(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
