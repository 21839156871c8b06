package org.clusterarium.app.engine.history;

import java.io.IOException;

/** Thrown when data in the history file cannot be decoded. */
final class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedException(Exception cause) {
        super("figures are damaged: " + cause.getMessage(), cause);
    }
}
