package org.clusterarium.model.watch;

import java.util.Optional;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.history.History;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.trace.PastEvents;
import org.clusterarium.model.trace.Timeline;

/**
 * Something that can be watched: an embedded lab, a simulation, a remote cluster or a recording. It publishes immutable snapshots and
 * trace events into its {@link Timeline}; views read that and nothing else.
 */
public interface Deployment {
    /** Shown in the deployment picker. */
    String name();

    DeploymentKind kind();

    ConnectionMode mode();

    /** The present of the deployment's clock in microseconds: wall time for live ones, virtual time for simulations. */
    long nowMicros();

    /**
     * With every picture, the window tells whether it has been untouched for a while. Figures may then be some seconds old; events never are.
     */
    default void untouched(boolean isUntouched) {}

    /** Everything that was recorded; grows while the deployment lives. */
    Timeline timeline();

    /** The faults port, for labs only. */
    default Optional<Lab> lab() {
        return Optional.empty();
    }

    /** How fast its time goes by, for simulations only: all others live in ours. */
    default Optional<SimulationClock> clock() {
        return Optional.empty();
    }

    /** The simulation whose past it shares, for another future of one. */
    default Optional<Origin> origin() {
        return Optional.empty();
    }

    /** What happened while it was watched before; nothing where it was not recorded. */
    default PastEvents past() {
        return PastEvents.NONE;
    }

    /** What was recorded of it for a year, under its {@link #name}; for servers of others only. */
    default Optional<History> history() {
        return Optional.empty();
    }

    /** The deployment whose {@link #history} this one replays; itself for all others. */
    default Deployment present() {
        return this;
    }

    /** The commands that were sent to its servers lately. */
    default CommandLog commandLog() {
        return CommandLog.NONE;
    }

    /** The connection behind it, for servers of others only. */
    default Optional<RemoteConnection> remote() {
        return Optional.empty();
    }

    /** The work that can be done on it; absent where there is none to do, as in a recording. */
    default Optional<Operations> operations() {
        return Optional.empty();
    }

    /** Reads its servers on request; absent where there are none, as in a recording. */
    default Optional<Inspection> inspection() {
        return operations().map(Operations::inspection);
    }

    /** The surveys that its monitors share; absent where each monitor asks by itself. */
    default Optional<SharedSurveys> surveys() {
        return Optional.empty();
    }

    /** Sends what a person types to its servers; absent where there are none, as in a recording. */
    default Optional<ServerConsole> console() {
        return Optional.empty();
    }

    /** Follows one key through its nodes, for labs only. */
    default Optional<KeyFollower> follower() {
        return Optional.empty();
    }

    /** Asks its nodes for more figures than all need all the time; absent where no node can be asked. */
    default Optional<NodeGauge> nodeGauge() {
        return Optional.empty();
    }

    /** Measures what its slots hold; absent where no node can be asked, as in a recording. */
    default Optional<SlotGauge> slotGauge() {
        return Optional.empty();
    }

    /** Looks at single keys, and changes them; absent where no server can be asked, as in a recording or a simulation. */
    default Optional<KeyService> keys() {
        return Optional.empty();
    }
}
