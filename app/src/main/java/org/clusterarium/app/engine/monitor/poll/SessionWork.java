package org.clusterarium.app.engine.monitor.poll;

import org.clusterarium.model.operation.Operations;

/** The service that runs operations on the servers of a session. It is closed together with the session. */
public interface SessionWork extends Operations, AutoCloseable {
    /** Creates this service for a session. */
    interface Maker {
        SessionWork on(SessionAccess place);
    }

    /** Whether commands of an operation may be in flight. */
    boolean isRunning();

    /** Stops a running operation at a safe point, waiting for a limited time. The next session finds an operation that is left unfinished. */
    @Override
    void close();
}
