package org.clusterarium.model.operation;

/** What a command that changes servers has achieved, from best to worst. The exit code and the last line of the command follow from it. */
public enum ResultVerdict {
    /** All steps are done, and the servers show their result. */
    VERIFIED,
    /** The servers show the result, but a restart would undo it on some of them. */
    NOT_SAVED,
    /** All steps are done, but a check was not possible, or found a difference that clients may have caused. */
    NOT_VERIFIED,
    /** All steps are done, but a check found a loss or a difference that clients and expiry cannot explain. */
    CHECK_FAILED,
    /** Steps are left, or were left out. */
    UNFINISHED;

    /** Whether the work is done, and no check has found a fault. */
    public boolean isOk() {
        return compareTo(CHECK_FAILED) < 0;
    }
}
