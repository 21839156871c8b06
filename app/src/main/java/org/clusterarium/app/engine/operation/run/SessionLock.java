package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.plan.Plan;

/** The locks of a session's operations. Only a running attempt has one: a paused or failed operation may wait for days, and must not keep others from a repair. */
final class SessionLock {
    private final SessionAccess session;
    private volatile ClusterLock ended = ClusterLock.NONE;

    /** Work that launches an attempt, which then releases the lock at its end. */
    interface Launch {
        OperationProgress with(ClusterLock lock) throws IOException;
    }

    SessionLock(SessionAccess session) {
        this.session = session;
    }

    /** Takes the lock if the plan needs it. Blocks. */
    ClusterLock take(Plan plan) {
        ended.close();
        return PlanLock.of(session).take(plan, false);
    }

    /** Takes the lock for a launch, and releases it if that fails. Blocks. */
    OperationProgress launch(Plan plan, Launch launch) throws IOException {
        ClusterLock lock = take(plan);
        try {
            return launch.with(lock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Notes a lock that its attempt is about to release, so that the next attempt waits for that. */
    void ending(ClusterLock lock) {
        ended = lock;
    }
}
