package org.clusterarium.views.shell;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;

/** The state of the top bar's pills (status badges) for the displayed moment. */
public final class TopBarViewModel {
    /** The playback state. */
    public enum MomentKind {
        LIVE,
        /** Live, but no node replies. */
        SILENT,
        /** Live, but even the newest answer is old, as on an overloaded computer. */
        DELAYED,
        /** Time waits for the messages of an election, or while a step is explained. */
        SLOWED,
        REPLAY,
        PAUSED
    }

    /**
     * The values of the pills.
     *
     * @param simulated whether time is virtual
     * @param label the connection's label; NONE for all other deployments
     * @param replaySpeed deployment time per wall time; only shown during replay
     */
    public record Pills(
            MomentKind moment,
            boolean simulated,
            Optional<ConnectionMode> mode,
            ConnectionLabel label,
            double replaySpeed) {}

    private final MomentViewModel moment;
    private final ReadOnlyObjectWrapper<Pills> pills = new ReadOnlyObjectWrapper<>();
    private final Subscription updates;

    public TopBarViewModel(MomentViewModel moment) {
        this.moment = moment;
        pills.set(current());
        updates = Subscription.combine(
                moment.snapshot().subscribe(value -> update()),
                moment.timeMicros()
                        .map(micros -> TimeUnit.MICROSECONDS.toSeconds(micros.longValue()))
                        .subscribe(second -> update()),
                moment.live().subscribe(value -> update()),
                moment.playing().subscribe(value -> update()),
                moment.waiting().subscribe(value -> update()),
                moment.speed().subscribe(value -> update()),
                moment.deployment().subscribe(value -> update()));
    }

    /** Changes only when a pill does. */
    public ReadOnlyObjectProperty<Pills> pills() {
        return pills.getReadOnlyProperty();
    }

    public void dispose() {
        updates.unsubscribe();
    }

    /** Reads all values again. The mode changes without an event, also while time is paused. */
    void update() {
        pills.set(current());
    }

    private Pills current() {
        Optional<Deployment> deployment = moment.deployment().get();
        Optional<RemoteConnection> remote = deployment.map(Deployment::present).flatMap(Deployment::remote);
        return new Pills(
                momentKind(),
                deployment
                        .filter(known -> known.kind() == DeploymentKind.SIMULATED_LAB)
                        .isPresent(),
                deployment.map(Deployment::mode),
                remote.map(connection -> connection.settings().label()).orElse(ConnectionLabel.NONE),
                moment.speed().get());
    }

    private MomentKind momentKind() {
        if (!moment.playing().get()) {
            return MomentKind.PAUSED;
        }
        if (moment.waiting().get()
                || moment.live().get() && moment.explainedStep().isPresent()) {
            return MomentKind.SLOWED;
        }
        if (!moment.live().get()) {
            return MomentKind.REPLAY;
        }
        if (SnapshotCheck.isSilent(moment.snapshot().get())) {
            return MomentKind.SILENT;
        }
        return moment.snapshot().get().staleSince(moment.timeMicros().get()).isPresent()
                ? MomentKind.DELAYED
                : MomentKind.LIVE;
    }
}
