package org.clusterarium.app.engine.connect;

/** A command was not sent, because the connection to its deployment was ended on purpose. Background work that gets it has nothing to report. */
public final class GatewayClosedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public GatewayClosedException() {
        super("The gateway was closed");
    }
}
