package org.clusterarium.model.key;

/** Why an operation on a key was refused or has failed. */
public enum KeyProblem {
    /** No master serves its slot. */
    NO_MASTER,
    /** Sentinels watch several masters, and any of them can have a key of this name. */
    SEVERAL_MASTERS,
    /** The server replied with an error, which is in the exception's details. */
    REFUSED,
    /** No reply came, so it is unknown whether the command ran. The reason is in the exception's details. */
    NO_ANSWER,
    READ_ONLY,
    NO_SUCH_KEY,
    NO_SUCH_ELEMENT,
    /** The new name is in another slot. Both slots are in the exception's details. */
    OTHER_SLOT,
    NAME_IS_TAKEN,
    /** A client has changed it since the user saw it. */
    CHANGED_MEANWHILE,
    /** The key's type does not support this change. */
    OTHER_TYPE,
    /** Copying the value for undo would block the server. */
    TOO_LARGE_TO_UNDO,
    /** Reading the value would block the server. */
    TOO_LARGE_TO_READ,
    /** The requested expiry time has already passed. */
    EXPIRED
}
