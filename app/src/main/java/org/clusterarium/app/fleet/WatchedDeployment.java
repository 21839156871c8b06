package org.clusterarium.app.fleet;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.clusterarium.model.check.HealthState;
import org.clusterarium.model.deployment.Allowance;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.DayLog;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Diagnosis;
import org.clusterarium.model.health.Examination;
import org.clusterarium.model.health.Figures;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.health.Standing;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentTracker;
import org.clusterarium.model.operation.OperationPhase;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.watch.Deployment;

/** One deployment with its judge. Only the thread of {@link FleetWatch} calls {@link #look}; any thread may ask for the status. */
final class WatchedDeployment {
    /** So often figures are judged again while nothing else has changed, in microseconds. */
    private static final long FIGURES_MICROS = 5_000_000;

    private final Deployment deployment;
    private final HealthJudge judge = new HealthJudge();
    private final DayLog day = new DayLog();
    private final IncidentTracker tracker = new IncidentTracker();
    private Optional<CompletableFuture<RecordedDay>> reading = Optional.empty();
    private Optional<Incident> recordedIncident = Optional.empty();
    private DeploymentSnapshot tracked = DeploymentSnapshot.EMPTY;
    private DeploymentSnapshot judged = DeploymentSnapshot.EMPTY;
    private long judgedMicros;
    private long lookedMicros = Long.MIN_VALUE / 2;
    private boolean isOperating;
    private CompletableFuture<Examination> looking = CompletableFuture.completedFuture(null);
    private DeploymentSnapshot lookedAt = DeploymentSnapshot.EMPTY;
    private volatile Optional<DeploymentStatus> status = Optional.empty();

    WatchedDeployment(Deployment deployment) {
        this.deployment = deployment;
    }

    String name() {
        return deployment.name();
    }

    /** Empty before anything was seen. */
    Optional<DeploymentStatus> status() {
        return status;
    }

    /** Judges the newest snapshot if that is due; empty if it is not. */
    Optional<DeploymentStatus> look(Function<String, Allowance> allowances) {
        DeploymentSnapshot now = deployment.timeline().snapshotAt(deployment.nowMicros());
        if (now == DeploymentSnapshot.EMPTY) {
            return Optional.empty();
        }
        long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime());
        boolean hasNews = takeLook();
        Optional<OperationState> underWay = underWay();
        if (isOperating != underWay.isPresent()) {
            isOperating = underWay.isPresent();
            judge.forgetLook();
            hasNews = true;
        }
        lookCloser(now, micros);
        if (isFirstLook()) {
            // without the settings of the servers, the first answer would often be wrong
            return Optional.empty();
        }
        hasNews |= takeRecorded(now);
        if (!hasNews && micros - judgedMicros < FIGURES_MICROS && Examination.isAlike(judged, now)) {
            return status.flatMap(before -> track(now, before));
        }
        judged = now;
        judgedMicros = micros;
        Diagnosis made = judge.diagnose(now, deployment, true, Map.of());
        Standing standing = HealthJudge.stand(made, now, underWay, allowances.apply(deployment.name()));
        tracked = now;
        tracker.note(now, standing.health());
        status = Optional.of(describe(now, Figures.of(now, made.observation()), standing));
        return status;
    }

    /** The tracker needs every poll, also one that leaves the state as it is. Empty if the incidents stay the same. */
    private Optional<DeploymentStatus> track(DeploymentSnapshot now, DeploymentStatus before) {
        if (now != tracked) {
            tracked = now;
            tracker.note(now, before.standing().health());
            if (!tracker.incidents().equals(before.incidents())) {
                status = Optional.of(describe(now, before.figures(), before.standing()));
                return status;
            }
        }
        return Optional.empty();
    }

    /** Reads the history once, on another thread. Returns whether that has ended since the last call. */
    private boolean takeRecorded(DeploymentSnapshot now) {
        if (status.isEmpty()) {
            reading = deployment
                    .history()
                    .map(history -> CompletableFuture.supplyAsync(
                            () -> RecordedDay.read(history, name(), now), Thread::startVirtualThread));
        }
        Optional<RecordedDay> read = reading.filter(CompletableFuture::isDone)
                .map(done -> done.exceptionally(failure -> RecordedDay.NONE).join());
        read.ifPresent(recorded -> {
            reading = Optional.empty();
            day.remember(recorded.slices());
            recordedIncident = recorded.lastIncident();
        });
        return read.isPresent();
    }

    private boolean isFirstLook() {
        return status.isEmpty() && lookedAt != DeploymentSnapshot.EMPTY;
    }

    private DeploymentStatus describe(DeploymentSnapshot now, Figures figures, Standing standing) {
        HealthState state = standing.health().state();
        day.note(now.timeMicros(), state, figures.commandsPerSecond());
        long since = status.filter(before -> before.state() == state)
                .map(DeploymentStatus::sinceMicros)
                .orElse(now.timeMicros());
        List<Incident> incidents = tracker.incidents();
        Optional<Incident> last = incidents.isEmpty() ? recordedIncident : Optional.of(incidents.getLast());
        return new DeploymentStatus(name(), standing, since, now, figures, day.slices(), incidents, last);
    }

    private Optional<OperationState> underWay() {
        return deployment
                .operations()
                .flatMap(Operations::current)
                .map(OperationProgress::state)
                .filter(state -> state.phase() != OperationPhase.DONE && state.phase() != OperationPhase.CANCELLED);
    }

    /** Whether a close look has ended since the last call. */
    private boolean takeLook() {
        if (!looking.isDone() || lookedAt == DeploymentSnapshot.EMPTY) {
            return false;
        }
        DeploymentSnapshot then = lookedAt;
        lookedAt = DeploymentSnapshot.EMPTY;
        if (looking.isCompletedExceptionally()) {
            return status.isEmpty();
        }
        judge.looked(then, looking.join());
        return true;
    }

    private void lookCloser(DeploymentSnapshot now, long micros) {
        HealthState state = status.map(DeploymentStatus::state).orElse(HealthState.HEALTHY);
        boolean isDue = looking.isDone()
                && lookedAt == DeploymentSnapshot.EMPTY
                && deployment.clock().isEmpty()
                && micros - lookedMicros >= judge.pauseMicros(now, state);
        if (isDue) {
            deployment.operations().ifPresent(work -> {
                lookedMicros = micros;
                lookedAt = now;
                looking = work.survey(Set.of()).thenApply(Examination::brief).toCompletableFuture();
            });
        }
    }
}
