package org.clusterarium.model.health;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.SharedSurveys;

/**
 * Decides when the servers of one deployment are surveyed, and hands each result to its {@link HealthJudge}. The window and the collector follow this one
 * schedule. A survey that another monitor of the deployment has begun counts as its own. It has no clock and no thread, and no method blocks. Not thread-safe.
 */
public final class Monitor {
    /** The pause between two surveys while the servers change, in microseconds of wall time. */
    public static final long MIN_PAUSE_MICROS = 3_000_000;

    /** The pause while something is wrong, in microseconds. It doubles while a risk stays as it is. */
    public static final long TROUBLE_PAUSE_MICROS = 5_000_000;

    /** The pause while all is well, in microseconds. Surveys continue because settings can change unnoticed. */
    public static final long CALM_PAUSE_MICROS = 60_000_000;

    /** A user who has repaired a setting waits no longer than this for the finding to go. */
    private static final long MAX_ATTENDED_PAUSE_MICROS = 15_000_000;

    private final Deployment deployment;
    private final SharedSurveys shared;
    private final Consumer<Runnable> analysis;
    private final BrokenMoves brokenMoves = new BrokenMoves();
    private final HealthJudge judge;

    /** The last shared survey that this monitor has awaited or skipped. */
    private Optional<SharedSurveys.Run> followedRun;

    private Optional<CompletableFuture<SurveyResult>> pending = Optional.empty();
    private Optional<Reason> failure = Optional.empty();

    private long sinceSurveyMicros;
    private long riskPauseMicros = TROUBLE_PAUSE_MICROS;
    private boolean hasSeenServers;
    private boolean isOperating;

    /** The last end of an operation that this monitor has noted, or that was there before it. */
    private Optional<OperationEnd> notedEnd;

    /** An operation that is resumed ends again, in another phase. */
    private record OperationEnd(String id, OperationPhase phase) {}

    /** @param analysis runs the task that plans the repairs of a survey, which takes a while for hundreds of nodes */
    public Monitor(Deployment deployment, Consumer<Runnable> analysis) {
        this(deployment, analysis, new PastFindings());
    }

    /** Creates a monitor that continues the record of an earlier one, on the same thread. */
    public Monitor(Deployment deployment, Consumer<Runnable> analysis, PastFindings past) {
        judge = new HealthJudge(brokenMoves, past);
        this.deployment = deployment;
        this.analysis = analysis;
        shared = deployment.surveys().orElseGet(SharedSurveys::new);
        // skip a finished survey: it may be a minute old
        followedRun = shared.latest().filter(run -> run.result().isDone());
        notedEnd = latestEnd();
    }

    /** Returns the judge, which evaluates snapshots together with the latest survey. */
    public HealthJudge judge() {
        return judge;
    }

    /** Whether the result of a survey is awaited. */
    public boolean isSurveying() {
        return pending.isPresent();
    }

    /** Why the last survey has failed; empty if it has not, and while the next one runs. */
    public Optional<Reason> failure() {
        return failure;
    }

    /** Whether a survey has ended that began while servers answered. */
    public boolean hasSeenServers() {
        return hasSeenServers;
    }

    /**
     * Forgets the latest survey, because an operation begins or ends. The next one is due at once.
     *
     * @param begun empty at the end of an operation
     */
    public void forgetSurvey(Optional<OperationState> begun) {
        judge.forgetSurvey();
        // a survey that is under way may have seen a slot that was open only for a moment
        pending = Optional.empty();
        followedRun = shared.latest();
        brokenMoves.noteOperation(begun);
        isOperating = begun.isPresent();
        notedEnd = latestEnd();
        latestOperation()
                .filter(state -> begun.isEmpty())
                .ifPresent(state -> brokenMoves.noteEnd(
                        state,
                        deployment.timeline().snapshotAt(deployment.nowMicros()).topology()));
        failure = Optional.empty();
    }

    /**
     * Begins a survey if one is due, and takes the result of one that has ended.
     *
     * @param elapsedMicros wall time since the last call
     * @param now the latest snapshot
     * @param state the latest verdict
     * @param isAttended whether a user sees the findings. Simulated clusters and Sentinels are surveyed only then
     * @return whether a survey has ended, so that a new verdict is due
     */
    public boolean pulse(long elapsedMicros, DeploymentSnapshot now, HealthState state, boolean isAttended) {
        sinceSurveyMicros += elapsedMicros;
        if (!isOperating && latestEnd().isPresent() && !latestEnd().equals(notedEnd)) {
            // a short operation can begin and end between two pulses
            forgetSurvey(latestOperation());
            forgetSurvey(Optional.empty());
        }
        brokenMoves.note(now, state);
        if (takeResult()) {
            return true;
        }
        if (brokenMoves.isSurveyUrgent()) {
            start(now, brokenMoves.isCountDue(now));
        } else if (pending.isEmpty()
                && shared.latest().isPresent()
                && !shared.latest().equals(followedRun)) {
            follow(shared.latest().orElseThrow());
        } else if (pending.isEmpty() && isDue(now, state, isAttended)) {
            start(now, brokenMoves.isCountDue(now));
        }
        return takeResult();
    }

    private Optional<OperationState> latestOperation() {
        return deployment.operations().flatMap(Operations::current).map(OperationProgress::state);
    }

    private Optional<OperationEnd> latestEnd() {
        return latestOperation()
                .filter(state -> !state.isUnderWay())
                .map(state -> new OperationEnd(state.operation().id(), state.phase()));
    }

    /** Begins a survey that also counts the keys of all slots. That takes one command for each slot, so it needs a user or a broken move. */
    public void countKeys(DeploymentSnapshot now) {
        start(now, true);
    }

    private void start(DeploymentSnapshot now, boolean countsKeys) {
        brokenMoves.noteOwnSurvey();
        deployment
                .inspection()
                .ifPresentOrElse(servers -> follow(shared.start(servers, now, countsKeys)), brokenMoves::noteSurveyEnd);
    }

    private void follow(SharedSurveys.Run run) {
        boolean isUnchanged = judge.isUpToDate(run.startSnapshot());
        riskPauseMicros = isUnchanged ? Math.min(CALM_PAUSE_MICROS, 2 * riskPauseMicros) : TROUBLE_PAUSE_MICROS;
        List<Finding> known = brokenMoves.strayKeys();
        followedRun = Optional.of(run);
        pending = Optional.of(run.result()
                .thenApplyAsync(survey -> SurveyResult.of(survey, run.countsKeys(), known), analysis::accept));
        failure = Optional.empty();
        sinceSurveyMicros = 0;
    }

    private boolean takeResult() {
        CompletableFuture<SurveyResult> ended =
                pending.filter(CompletableFuture::isDone).orElse(null);
        if (ended == null) {
            return false;
        }
        pending = Optional.empty();
        DeploymentSnapshot then = followedRun.orElseThrow().startSnapshot();
        hasSeenServers |= isAnswering(then);
        brokenMoves.noteSurveyEnd();
        try {
            judge.acceptSurvey(then, brokenMoves.noteResult(ended.join(), then));
        } catch (CompletionException | CancellationException failed) {
            failure = Optional.of(Reason.of(failed));
        }
        return true;
    }

    private boolean isDue(DeploymentSnapshot now, HealthState state, boolean isAttended) {
        // only a survey finds that nothing would replace the master of plain replication
        boolean isWatched =
                now.topology().has(Capability.BUS) || !now.sentinels().isEmpty();
        if (deployment.clock().isPresent() && !isAttended && isWatched) {
            return false;
        }
        if (!hasSeenServers && !isAnswering(now) && sinceSurveyMicros < MIN_PAUSE_MICROS) {
            // the first answers take longer than a poll on a busy computer, and a survey without them would report that
            // no server answers
            return false;
        }
        boolean isFirst = judge.latest().isEmpty() && failure.isEmpty() || !hasSeenServers && isAnswering(now);
        return isFirst
                || sinceSurveyMicros >= MIN_PAUSE_MICROS && sinceSurveyMicros >= pauseMicros(now, state, isAttended);
    }

    private long pauseMicros(DeploymentSnapshot now, HealthState state, boolean isAttended) {
        if (!judge.isUpToDate(now)) {
            return MIN_PAUSE_MICROS;
        } else if (failure.isPresent() || isMigrating()) {
            return TROUBLE_PAUSE_MICROS;
        } else if (state != HealthState.OUTAGE
                && anyServer(facts -> facts.logins().isReadOnly())) {
            // no poll shows that the end of a migration has made its source writable again
            return MAX_ATTENDED_PAUSE_MICROS;
        }
        boolean hasStrayKeys = !brokenMoves.strayKeys().isEmpty();
        return switch (state) {
            case HEALTHY -> hasHiddenReplicas(now) ? MAX_ATTENDED_PAUSE_MICROS : CALM_PAUSE_MICROS;
            // survey rarely while stray keys are known, because each survey counts them again
            case AT_RISK ->
                hasStrayKeys
                        ? CALM_PAUSE_MICROS
                        : isAttended ? Math.min(MAX_ATTENDED_PAUSE_MICROS, riskPauseMicros) : riskPauseMicros;
            case OUTAGE -> hasStrayKeys ? MAX_ATTENDED_PAUSE_MICROS : TROUBLE_PAUSE_MICROS;
            case UNKNOWN, MAINTENANCE -> TROUBLE_PAUSE_MICROS;
        };
    }

    /** Whether masters report replicas that polls do not show. Only a survey notices that such a replica is gone. */
    private boolean hasHiddenReplicas(DeploymentSnapshot now) {
        return now.topology().nodes().stream().noneMatch(ClusterNode::isReplica)
                && anyServer(facts -> facts.platform().onlineReplicas() > 0);
    }

    /** Whether a migration runs, in this or another process. It can make its source read-only at any time, and only a survey shows that. */
    private boolean isMigrating() {
        return deployment.remote().filter(RemoteConnection::isMigrating).isPresent()
                || anyServer(facts -> facts.syncStatistics().hasReader());
    }

    /** Whether the latest survey has found such a server. */
    private boolean anyServer(Predicate<ServerState> wanted) {
        return judge.latest().stream()
                .flatMap(last -> last.survey().observation().facts().values().stream())
                .anyMatch(wanted);
    }

    /** Whether any server answers. */
    public static boolean isAnswering(DeploymentSnapshot now) {
        return !now.nodes().isEmpty() && !SnapshotCheck.isSilent(now);
    }
}
