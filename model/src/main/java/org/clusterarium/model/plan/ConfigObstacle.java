package org.clusterarium.model.plan;

/** Refusals and failures of a change to the configuration of servers. */
public enum ConfigObstacle implements ReasonCode {
    SETTING_FILLS("These nodes use too much memory for this {0}, and would delete keys or refuse writes: {1}"),
    SETTING_STOPS_CLIENTS("With this {0}, clients could no longer write to these nodes: {1}"),
    AOF_UNWRITTEN(
            "node {0} could not write its append-only file, so its configuration file was not changed. Make room on its disk, or leave appendonly off"),
    TRIAL_UNDONE("node {0} got worse with the new value of {1}: {2}. It has its old value again"),
    TRIAL_NOT_UNDONE(
            "node {0} got worse with the new value of {1}: {2}. It does not report its old value, so set that by hand"),
    TRIAL_EVICTS("it has evicted keys ({0})"),
    TRIAL_NO_CONNECTIONS("it has almost no free connections"),
    TRIAL_NO_WRITES("it refuses writes"),
    TRIAL_LOSES_REPLICA("it has lost a replica"),
    AOF_PENDING("node {0} is still writing its append-only file"),
    NO_SUCH_OPTION("No server has an option {0}"),
    ONLY_UNREACHED(
            "Nothing was changed. These nodes do not answer or lack the option, and no other node needs the change: {0}"),
    SECRET_SETTING(
            "{0} is a secret and would appear in plans and journals. Set it on each server with redis-cli and {1}");

    private final String sentence;

    ConfigObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
