package org.clusterarium.app.engine.monitor.fleet;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.health.DayLog;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Diagnosis;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.health.Latencies;
import org.clusterarium.model.health.Monitor;
import org.clusterarium.model.health.RecordedDay;
import org.clusterarium.model.health.StatusLog;
import org.clusterarium.model.health.SurveyResult;
import org.clusterarium.model.history.History;
import org.clusterarium.model.incident.IncidentTracker;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.watch.Deployment;
import org.slf4j.LoggerFactory;

/** The health evaluation and incident tracking of one deployment. Only the thread of {@link FleetWatch} calls {@link #evaluate}; any thread may read the status. */
final class WatchedDeployment {
    /** Interval at which the metrics are evaluated again while nothing else has changed. */
    private static final long FIGURES_MICROS = 5_000_000;
    /** How long a connection without any known server counts as connecting, even if one of its addresses fails. */
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A longer pause between two evaluations means that the program did not run. */
    private static final long MIN_SLEEP_MICROS = 5_000_000;

    private final long openedNanos;
    private final Time time;
    private final Deployment deployment;
    private final Monitor monitor;
    private final Latencies latencies = new Latencies();
    private final StatusLog log = new StatusLog();
    private final IncidentTracker tracker = new IncidentTracker();
    private Optional<CompletableFuture<RecordedDay>> historyRead = Optional.empty();
    private final CompletableFuture<RecordedDay> recordedAtStart;
    private Optional<ClusterObservation> servers = Optional.empty();
    private DeploymentSnapshot lastTracked = DeploymentSnapshot.EMPTY;
    private DeploymentSnapshot lastJudged = DeploymentSnapshot.EMPTY;
    private long judgedMicros;
    private long pulsedMicros;
    private OptionalLong evaluatedMicros = OptionalLong.empty();
    private boolean isOperating;

    /** When the last incident had ended at the last reading of the history. */
    private OptionalLong incidentEndMicros = OptionalLong.empty();

    private boolean mayAwaitPassword;
    private volatile Optional<DeploymentStatus> status = Optional.empty();

    /** @param asksForPasswords whether the time until the first login is no incident */
    WatchedDeployment(Deployment deployment, boolean asksForPasswords, Time time) {
        this.deployment = deployment;
        this.time = time;
        openedNanos = time.nanoTime();
        pulsedMicros = TimeUnit.NANOSECONDS.toMicros(openedNanos);
        mayAwaitPassword = asksForPasswords;
        monitor = new Monitor(deployment, analysis -> time.start("survey-analysis", analysis));
        recordedAtStart = read(history -> RecordedDay.read(history, name(), deployment.nowMicros()));
    }

    /** Returns the recorded day that was read from the history at the start; empty until it is read. */
    Optional<RecordedDay> recorded() {
        return Optional.ofNullable(recordedAtStart.getNow(null));
    }

    String name() {
        return deployment.name();
    }

    /** Returns the latest status; empty before the first evaluation. */
    Optional<DeploymentStatus> status() {
        return status;
    }

    /** Whether the program has just slept, so that the incidents in the status are out of date. */
    boolean isWaking() {
        return tracker.isWaking();
    }

    /** Evaluates the newest snapshot if that is due, and returns the new status; otherwise empty. */
    Optional<DeploymentStatus> evaluate(Function<String, AlarmSuppression> suppressions) {
        long clockMicros = deployment.nowMicros();
        noticeSleep(clockMicros);
        deployment
                .remote()
                .flatMap(RemoteConnection::podAccess)
                .ifPresent(access -> tracker.notePods(access.pods(), access.disrupted(), clockMicros));
        DeploymentSnapshot now = deployment.timeline().snapshotAt(clockMicros);
        if (now == DeploymentSnapshot.EMPTY) {
            return Optional.empty();
        }
        long micros = TimeUnit.NANOSECONDS.toMicros(time.nanoTime());
        // a lab has another name after a change of its nodes, or of the language
        boolean hasChanged =
                status.filter(before -> !before.name().equals(name())).isPresent();
        Optional<OperationState> underWay = underWay();
        boolean hasOperationEnded = isOperating && underWay.isEmpty();
        if (isOperating != underWay.isPresent()) {
            isOperating = underWay.isPresent();
            tracker.setOperating(isOperating);
            monitor.forgetSurvey(underWay);
            hasChanged = true;
        }
        HealthState state = status.map(DeploymentStatus::state).orElse(HealthState.HEALTHY);
        hasChanged |= monitor.pulse(micros - pulsedMicros, now, state, false);
        pulsedMicros = micros;
        if (awaitsFirstSurvey(now)) {
            // give no status yet: without the settings of the servers, it would often be wrong
            lastTracked = now;
            return Optional.empty();
        }
        hasChanged |= takeRecorded(now, hasOperationEnded);
        AlarmSuppression suppression = suppressions.apply(deployment.name());
        hasChanged |= status.filter(before -> !before.verdict().suppression().equals(suppression))
                .isPresent();
        if (!hasChanged && now == lastTracked) {
            return Optional.empty();
        }
        status.ifPresent(before -> trackBefore(now, before.verdict().health()));
        if (!hasChanged
                && micros - judgedMicros < FIGURES_MICROS
                && SurveyResult.isAlike(lastJudged, now)
                && lastJudged.stretches().equals(now.stretches())
                && lastJudged.sentinels().isAlike(now.sentinels())) {
            return status.flatMap(before -> track(now, before));
        }
        lastJudged = now;
        judgedMicros = micros;
        latencies.update(deployment.commandLog(), deployment.routes().reachable(now.topology()), now.timeMicros());
        Diagnosis made = monitor.judge().diagnose(now, deployment, true, latencies.slow());
        HealthVerdict verdict = HealthJudge.verdict(made, now, underWay, suppression);
        lastTracked = now;
        trackIncidents(now, verdict.health());
        servers = made.observation();
        status = Optional.of(log.note(name(), now, servers, verdict, tracker.incidents()));
        return status;
    }

    /** Without a keychain, each start of the program begins without the password. That says nothing about the servers. */
    private void trackIncidents(DeploymentSnapshot poll, Health health) {
        mayAwaitPassword &= !Monitor.isAnswering(poll);
        if (!mayAwaitPassword
                || deployment.remote().flatMap(RemoteConnection::loginTrouble).isEmpty()) {
            tracker.note(poll, health);
        }
    }

    private void noticeSleep(long clockMicros) {
        long before = evaluatedMicros.orElse(clockMicros);
        // the clock of a simulation jumps, but its polls go on
        if (clockMicros - before > MIN_SLEEP_MICROS && deployment.clock().isEmpty()) {
            tracker.noteSleep(before, clockMicros);
        }
        evaluatedMicros = OptionalLong.of(clockMicros);
    }

    /** Passes the snapshots since the last evaluation to the incident tracker, which needs every poll. */
    private void trackBefore(DeploymentSnapshot now, Health health) {
        if (now.timeMicros() > lastTracked.timeMicros()) {
            deployment
                    .timeline()
                    .snapshots(lastTracked.timeMicros() + 1, now.timeMicros())
                    .forEach(missed -> trackIncidents(missed, health));
        }
    }

    /** Tracks a poll that does not change the health state. Returns a new status only if the incidents have changed. */
    private Optional<DeploymentStatus> track(DeploymentSnapshot now, DeploymentStatus before) {
        lastTracked = now;
        trackIncidents(now, before.verdict().health());
        if (tracker.incidents().equals(before.incidents())) {
            return Optional.empty();
        }
        status = Optional.of(log.note(name(), now, servers, before.verdict(), tracker.incidents()));
        return status;
    }

    /**
     * Reads the history in the background, at the start and after the computer has slept, because a collector may have recorded meanwhile. Also reads it when an
     * incident or an operation ends, because one may explain the other. Returns whether a read has finished since the last call.
     */
    private boolean takeRecorded(DeploymentSnapshot now, boolean hasOperationEnded) {
        OptionalLong lastEnd = tracker.incidents().stream()
                .flatMapToLong(one -> one.endMicros().stream())
                .max();
        boolean hasSlept = now.timeMicros() - lastTracked.timeMicros() > DayLog.SLICE_MICROS;
        if (status.isEmpty() || hasSlept || hasOperationEnded || !lastEnd.equals(incidentEndMicros)) {
            incidentEndMicros = lastEnd;
            historyRead = Optional.of(read(history -> RecordedDay.read(history, name(), now)));
        }
        Optional<RecordedDay> read =
                historyRead.filter(CompletableFuture::isDone).map(CompletableFuture::resultNow);
        read.ifPresent(recorded -> {
            historyRead = Optional.empty();
            log.remember(recorded);
        });
        return read.isPresent();
    }

    private interface Question {
        RecordedDay ask(History history) throws IOException;
    }

    /** A history that cannot be read counts as empty: the page that shows it says why. */
    private CompletableFuture<RecordedDay> read(Question question) {
        Optional<History> history = deployment.history();
        if (history.isEmpty()) {
            return CompletableFuture.completedFuture(RecordedDay.NONE);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return question.ask(history.get());
                    } catch (IOException | RuntimeException e) {
                        LoggerFactory.getLogger(WatchedDeployment.class)
                                .debug("The history of {} was not read", name(), e);
                        return RecordedDay.NONE;
                    }
                },
                time::startNative);
    }

    /** Whether the first survey is still pending. Servers behind Sentinels are found a few polls later, and servers that were down may answer much later. */
    private boolean awaitsFirstSurvey(DeploymentSnapshot now) {
        if (now.nodes().isEmpty()) {
            return status.isEmpty()
                    && deployment
                            .remote()
                            .filter(remote ->
                                    remote.troubles().isEmpty() || time.nanoTime() - openedNanos < SEARCH_NANOS)
                            .isPresent();
        }
        return !monitor.hasSeenServers() && monitor.isSurveying() && Monitor.isAnswering(now);
    }

    private Optional<OperationState> underWay() {
        return deployment
                .operations()
                .flatMap(Operations::current)
                .map(OperationProgress::state)
                .filter(OperationState::isUnderWay);
    }
}
