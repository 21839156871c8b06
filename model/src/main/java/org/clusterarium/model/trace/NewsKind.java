package org.clusterarium.model.trace;

/** What a piece of news says about its subject. */
public enum NewsKind {
    /** The subject is a node of the cluster. */
    NODE,
    /** The subject does not answer: PFAIL, or a master's failure report. */
    SUSPICION,
    /** A majority of the masters agrees that the subject has failed: FAIL. */
    FAILURE,
    /** The subject has replaced its master. */
    MASTER,
    /** The subject owns slots that had another owner, or none. */
    SLOTS,
    /** The subject is a Sentinel of the same master. */
    SENTINEL,
    /** The subject is a replica of the master that Sentinels monitor. */
    REPLICA
}
