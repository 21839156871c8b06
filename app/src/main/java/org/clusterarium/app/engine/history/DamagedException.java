package org.clusterarium.app.engine.history;

import java.io.IOException;

/** What the file holds was not written by this program. */
final class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedException(Exception cause) {
        super("figures are damaged: " + cause.getMessage(), cause);
    }
}
