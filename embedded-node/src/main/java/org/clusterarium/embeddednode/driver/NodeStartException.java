package org.clusterarium.embeddednode.driver;

/** Thrown if a node cannot start. The message is the one in its log, in redis-server's wording. */
public final class NodeStartException extends Exception {
    private static final long serialVersionUID = 1L;

    public NodeStartException(String message) {
        super(message);
    }

    public NodeStartException(String message, Throwable cause) {
        super(message, cause);
    }
}
