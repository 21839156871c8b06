package org.clusterarium.embeddednode.data.keyspace;

/** Thrown for bytes that are not a valid listpack or stream node. Has no stack trace. */
public final class MalformedListpackException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MalformedListpackException(String message) {
        super(message, null, false, false);
    }
}
