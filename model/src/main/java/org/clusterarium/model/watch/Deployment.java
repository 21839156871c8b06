package org.clusterarium.model.watch;

import java.util.Optional;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.history.History;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.preview.MoveRates;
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

    /** Called on every frame with whether the user has been idle for a while. Metrics may then be some seconds old; events never are. */
    default void setUserIdle(boolean isUserIdle) {}

    /** Polls the servers now instead of at the next interval. Does nothing in a recording. Never blocks. */
    default void refresh() {}

    /** Everything that was recorded; grows while the deployment lives. */
    Timeline timeline();

    /** The faults port, for labs only. */
    default Optional<Lab> lab() {
        return Optional.empty();
    }

    /** The clock that controls a simulation's speed; empty for all other deployments. */
    default Optional<SimulationClock> clock() {
        return Optional.empty();
    }

    /** The simulation from which this one was forked; empty if it is not a fork. */
    default Optional<Origin> origin() {
        return Optional.empty();
    }

    /** The events from earlier sessions in which it was watched; none if they were not recorded. */
    default PastEvents past() {
        return PastEvents.NONE;
    }

    /** Returns the recorded history of the last year, stored under the deployment's {@link #name}. Only external servers have one. */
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

    /** The connection behind it, for external servers only. */
    default Optional<RemoteConnection> remote() {
        return Optional.empty();
    }

    /** Where the nodes are reached that announce another address. */
    default AddressMap routes() {
        return remote().map(RemoteConnection::routes).orElse(AddressMap.EMPTY);
    }

    /** The operations that can be run on it; absent if there are none, as in a recording. */
    default Optional<Operations> operations() {
        return Optional.empty();
    }

    /** Reads its servers on request; absent where there are none, as in a recording. */
    default Optional<Inspection> inspection() {
        return operations().map(Operations::inspection);
    }

    /** The surveys that its monitors share; absent if each monitor polls on its own. */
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

    /** Polls its nodes for extra metrics on demand; absent if no node can be queried. */
    default Optional<NodeGauge> nodeGauge() {
        return Optional.empty();
    }

    /** Measures what its slots hold; absent where no node can be asked, as in a recording. */
    default Optional<SlotGauge> slotGauge() {
        return Optional.empty();
    }

    /** Reads and changes single keys; absent where no server can be asked, as in a recording or a simulation. */
    default Optional<KeyService> keys() {
        return Optional.empty();
    }

    /** How fast slots migrate here, for estimates. The last operation at full speed corrects the usual rates. */
    default MoveRates moveRates() {
        MoveRates usual = MoveRates.of(kind());
        return operations()
                .flatMap(Operations::current)
                .filter(OperationProgress::showsFullSpeed)
                .map(last -> usual.after(last.doneSlots(), last.movedKeys(), last.elapsedMillis()))
                .orElse(usual);
    }
}
