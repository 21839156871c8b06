package org.clusterarium.embeddednode.data.acl;

/** Thrown if the users in the configuration are invalid; the node does not start. The message contains no password. */
public final class AclException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    AclException(String message) {
        super(message, null, false, false);
    }
}
