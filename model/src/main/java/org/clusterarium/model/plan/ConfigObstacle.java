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
    PASSWORD_NEEDS_ALL("{0} does not answer, and would be locked out when it returns. Start it or remove it first"),
    PASSWORD_NEEDS_SENTINEL(
            "Sentinel {0} does not answer, and would keep the old password. If it needs a login, connect with its address"),
    NO_PASSWORD_TO_CHANGE(
            "{0} has no enabled user {1} with a password. A change without an outage needs one, and version 6.0 or newer"),
    PASSWORD_UNCHANGED("no password was changed: {0}"),
    NEW_PASSWORD_MISSING(
            "the new password is in no plan or journal. Give it with --new-pass-file, or in the wizard that changes a password"),
    OTHER_NEW_PASSWORD("no server accepts this new password. Give the one with which the change began"),
    OLD_PASSWORD_MISSING("the way back needs the old password of {0}. Give it to cluster resume with --old-pass-file"),
    ONLY_PASSWORD("the new password is the only one at {0}, so it stays"),
    PASSWORD_MISQUOTED(
            "{0} runs {1}, which saves a quotation mark or a backslash wrongly. Choose a password without them"),
    PASSWORD_NOT_TAKEN("{0} does not show the changed password"),
    PASSWORD_UNSAVED("{0} could not save the change of the password. Write it into its files before it restarts"),
    SENTINEL_LOGINS_UNCLEAR("the servers do not show that all their Sentinels are known and log in as the same user"),
    APPLICATIONS_TO_NEW("Both passwords of {0} work now. Give the new one to all applications and password files"),
    APPLICATIONS_TO_OLD("The new password of {0} is removed next. Give the old one back to all applications"),
    NO_CERTIFICATE("the connection to node {0} shows no certificate. Connect with TLS"),
    CERTIFICATE_REFUSED(
            "node {0} has reloaded its files, and a new TLS connection to it fails. Correct the files, then resume"),
    CERTIFICATE_NOT_RENEWED("node {0} presents the same certificate as before, valid until {1}. Renew {2} on its host"),
    NO_SUCH_OPTION("No server has an option {0}"),
    ONLY_UNREACHED(
            "Nothing was changed. These nodes do not answer or lack the option, and no other node needs the change: {0}"),
    SECRET_SETTING(
            "{0} is a secret and would appear in plans and journals. Set it on each server with redis-cli and {1}. For the password of a user, use cluster change-password");

    private final String sentence;

    ConfigObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }

    /** Whether a reason asks a person to give applications another password. */
    public static boolean isAboutApplications(Reason reason) {
        return reason.what() == APPLICATIONS_TO_NEW || reason.what() == APPLICATIONS_TO_OLD;
    }
}
