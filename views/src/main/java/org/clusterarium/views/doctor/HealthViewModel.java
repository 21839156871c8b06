package org.clusterarium.views.doctor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.OutageCheck;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.Diagnosis;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.health.Latencies.Slowness;
import org.clusterarium.model.health.Monitor;
import org.clusterarium.model.health.PastFindings;
import org.clusterarium.model.health.SurveyResult;
import org.clusterarium.model.observe.Testimony;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.ReplyLatencies;

/**
 * The window's single source for the health of the deployment shown. It judges each snapshot together with the latest survey, which supplies the servers' settings.
 * While live, it surveys again when the servers change, and while a finding may be temporary.
 */
public final class HealthViewModel {
    /** The interval at which metrics are judged again while nothing else has changed. */
    private static final long METRICS_INTERVAL_MICROS = 1_000_000;
    /** Checks compare every node's view of every other node. Above this size they run in the background, and less often. */
    private static final int MANY_NODES = 50;
    /** A deployment that was hidden has old answers until its next poll, which comes within this time. */
    private static final long NEXT_POLL_MICROS = 1_500_000;

    /**
     * The input of the doctor page.
     *
     * @param diagnosis empty before the first snapshot
     * @param isExamining whether the servers are being surveyed
     * @param failure why the last survey failed
     */
    record State(Optional<Diagnosis> diagnosis, boolean isExamining, Optional<Reason> failure) {
        static final State NOTHING = new State(Optional.empty(), false, Optional.empty());
    }

    private final MomentViewModel moment;
    private final ReplyLatencies answers;
    private final BlockedNodes blocked;
    private final Supplier<Optional<OperationState>> operation;
    private final Supplier<Optional<Connections>> connections;
    private final ReadOnlyObjectWrapper<Optional<HealthVerdict>> verdict =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<State> diagnosisState = new ReadOnlyObjectWrapper<>(State.NOTHING);
    private final Map<String, AlarmSuppression> suppressions = new HashMap<>();
    /** Kept while another deployment is shown, and as long as the timeline exists. */
    private final Map<Timeline, PastFindings> pasts = new WeakHashMap<>();

    private Optional<Monitor> monitor = Optional.empty();
    /** The snapshot of the latest verdict; empty if a new verdict is due at once. */
    private Optional<DeploymentSnapshot> judgedSnapshot = Optional.empty();

    /** The latest snapshot that was compared with the verdict. */
    private DeploymentSnapshot comparedSnapshot = DeploymentSnapshot.EMPTY;

    private Executor background = Runnable::run;
    private Optional<Consumer<FindingAction>> opener = Optional.empty();
    private Predicate<FindingAction> isOffered = any -> true;
    private boolean isChecking;
    private final LatestRequest backgroundCheck;
    private boolean isOperating;

    /** Whether an operation has ended, and the survey of its result has not. Polls alone miss most risks, so they do not prove "Healthy". */
    private boolean awaitsSurvey;

    /** Whether the last verdict about the present was a risk or an outage. */
    private boolean hadTrouble;

    private long recoveredMicros = Long.MIN_VALUE;

    private boolean isVisible;
    private long sinceJudgedMicros;

    /** For how much wall time the present has been drawn from old answers. */
    private long staleForMicros;

    /**
     * @param operation supplies the state of the running operation, empty while there is none
     * @param connections where decisions about saved connections are kept; empty if there are none
     * @param windowThread runs a task later on the thread of the window
     */
    public HealthViewModel(
            MomentViewModel moment,
            ReplyLatencies answers,
            Supplier<Optional<OperationState>> operation,
            Supplier<Optional<Connections>> connections,
            Executor windowThread) {
        this.moment = moment;
        this.answers = answers;
        blocked = new BlockedNodes(moment, windowThread);
        this.operation = operation;
        this.connections = connections;
        backgroundCheck = new LatestRequest(windowThread);
        moment.deployment().subscribe(this::resetFor);
    }

    /** Sets the handler that repairs a finding; without it no such button is offered. */
    public void setOnAction(Consumer<FindingAction> action) {
        opener = Optional.of(action);
    }

    /** Leaves out the buttons of findings for which the test fails, because the servers do not offer their action. */
    public void offerOnly(Predicate<FindingAction> offered) {
        isOffered = offered;
    }

    boolean isOffered(FindingAction action) {
        return isOffered.test(action);
    }

    Optional<Consumer<FindingAction>> opener() {
        return opener;
    }

    /** Sets the executor that checks large clusters, which would otherwise block the window for several frames. */
    public void checkOn(Executor thread) {
        background = thread;
    }

    /** The current health verdict; empty while no deployment is shown, or before its first snapshot. */
    public ReadOnlyObjectProperty<Optional<HealthVerdict>> verdict() {
        return verdict.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<State> diagnosisState() {
        return diagnosisState.getReadOnlyProperty();
    }

    /** The findings of the moment, also those that the user has accepted. */
    public List<Finding> findings() {
        return diagnosisState.get().diagnosis().map(Diagnosis::findings).orElse(List.of());
    }

    /** Whether a finding of the present has this command as its repair. */
    public boolean proposes(FindingAction.Command command) {
        return moment.live().get()
                && diagnosisState
                        .get()
                        .diagnosis()
                        .filter(known -> {
                            FindingActions actions = new FindingActions(known.merged(), known.observation());
                            return known.findings().stream()
                                    .flatMap(finding -> actions.of(finding).stream())
                                    .anyMatch(command::equals);
                        })
                        .isPresent();
    }

    /** The shortest {@code cluster-node-timeout} that the latest survey found, in milliseconds; empty before the first one. */
    public OptionalLong nodeTimeoutMillis() {
        return monitor.flatMap(known -> known.judge().latest()).stream()
                .flatMap(result -> result.survey().observation().configuration().values().stream())
                .map(settings -> settings.getOrDefault("cluster-node-timeout", ""))
                .filter(value -> value.matches("[0-9]{1,9}"))
                .mapToLong(Long::parseLong)
                .min();
    }

    /** A node's {@code maxmemory} by the latest survey; 0 if it has no limit, if that is unknown, and in the past. */
    public long maxMemoryBytes(NodeId node) {
        return liveMonitor()
                .flatMap(known -> known.judge().latest())
                .map(result -> result.survey().observation().factsOf(node).maxMemoryBytes())
                .orElse(0L);
    }

    /** The repair of the latest survey. The servers may have changed since its button was drawn, which the staged plan then reports. */
    Optional<SurveyResult.Repair> latestRepair() {
        return liveMonitor().flatMap(known -> known.judge().latest()).flatMap(SurveyResult::repair);
    }

    /** Whether no server answers. */
    public boolean isSilent() {
        return verdict().get().filter(known -> known.silentSince().isPresent()).isPresent();
    }

    /** Called once per frame, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        sinceJudgedMicros += elapsedWallMicros;
        DeploymentSnapshot now = shownSnapshot();
        if (now == DeploymentSnapshot.EMPTY) {
            return;
        }
        blocked.pulse(elapsedWallMicros, answers.wasLate());
        watchAge(now, elapsedWallMicros);
        if (isOperating != operation.get().isPresent()) {
            isOperating = !isOperating;
            awaitsSurvey = !isOperating;
            judgedSnapshot = Optional.empty();
            monitor.ifPresent(known -> known.forgetSurvey(operation.get()));
        }
        if (now != comparedSnapshot && size(now) > MANY_NODES) {
            comparedSnapshot = now;
            showNewFailure(now);
        }
        if (!isChecking && isJudgementDue(now)) {
            judge(now);
        }
        // a survey sees the present: it must not tell the result of an election that the picture is still playing
        if (!moment.waiting().get() || !moment.playing().get()) {
            advanceSurvey(elapsedWallMicros, now);
        }
        isVisible = false;
    }

    /** The story tells of a kill before the next poll does, and the verdict must not contradict it. */
    private DeploymentSnapshot shownSnapshot() {
        DeploymentSnapshot poll = moment.snapshot().get();
        return moment.timeline()
                .filter(any -> poll != DeploymentSnapshot.EMPTY)
                .map(past ->
                        ShownMoments.withStops(poll, past, moment.timeMicros().get()))
                // the ledger has not seen that kill yet, so the judge gives it this snapshot alone
                .map(shown -> shown.nodes().equals(poll.nodes()) ? shown : shown.withStretches(List.of()))
                .orElse(poll);
    }

    /** Asks for a new verdict when the polls fall behind, and when they are back. The polls of a simulation cannot: its clock waits for them. */
    private void watchAge(DeploymentSnapshot now, long elapsedWallMicros) {
        boolean wasStale = isStale();
        boolean isOld = moment.live().get()
                && moment.clock().isEmpty()
                && now.staleSince(moment.timeMicros().get()).isPresent();
        staleForMicros = isOld ? staleForMicros + elapsedWallMicros : 0;
        if (wasStale != isStale()) {
            judgedSnapshot = Optional.empty();
        }
    }

    private boolean isStale() {
        return staleForMicros > NEXT_POLL_MICROS;
    }

    /** Worsens the verdict at once by what the poll alone shows. The full checks of a large cluster can take a second. */
    private void showNewFailure(DeploymentSnapshot now) {
        HealthState shown = verdict.get().map(one -> one.health().state()).orElse(HealthState.OUTAGE);
        if (shown == HealthState.OUTAGE
                || judgedSnapshot.filter(before -> hasNewFailure(before, now)).isEmpty()) {
            return;
        }
        diagnosisState
                .get()
                .diagnosis()
                .map(known -> HealthJudge.verdict(
                        known.plus(
                                new OutageCheck(Testimony.judgeAlone(now), SnapshotCheck.check(now, Optional.empty()))
                                        .findings()),
                        now,
                        underWay(),
                        verdict.get().orElseThrow().suppression()))
                .filter(early -> early.health().state().compareTo(shown) < 0)
                .ifPresent(early -> {
                    verdict.set(Optional.of(early));
                    // this drops a running check, whose older result would take the verdict back
                    judge(now);
                });
    }

    private static boolean hasNewFailure(DeploymentSnapshot before, DeploymentSnapshot now) {
        return !now.stretches().equals(before.stretches())
                || now.nodes().keySet().stream().anyMatch(node -> before.answers(node) && !now.answers(node));
    }

    private Optional<OperationState> underWay() {
        return operation.get().filter(any -> moment.live().get());
    }

    private void advanceSurvey(long elapsedWallMicros, DeploymentSnapshot now) {
        liveMonitor().ifPresent(known -> {
            HealthState state = verdict.get().map(one -> one.health().state()).orElse(HealthState.HEALTHY);
            // a survey sees the present, also while the picture waits for the messages of an election
            DeploymentSnapshot present = moment.timeline()
                    .filter(any -> moment.waiting().get())
                    .map(past -> past.snapshotAt(past.endMicros()))
                    .orElse(now);
            boolean hasEnded = known.pulse(elapsedWallMicros, present, state, isVisible);
            if (hasEnded || known.isSurveying() != diagnosisState.get().isExamining()) {
                diagnosisState.set(new State(diagnosisState.get().diagnosis(), known.isSurveying(), known.failure()));
            }
            if (hasEnded || awaitsSurvey && !known.isSurveying()) {
                awaitsSurvey = false;
                judge(now);
            }
        });
    }

    /** Marks the findings as visible to the user until the next pulse. */
    void markVisible() {
        isVisible = true;
    }

    /** Surveys the servers now, and counts their keys. In the past, and where no server can be asked, it only judges the moment again. */
    void examine() {
        DeploymentSnapshot now = moment.snapshot().get();
        liveMonitor().ifPresentOrElse(known -> known.countKeys(now), () -> judge(now));
        advanceSurvey(0, now);
    }

    /** Changes the deployment's accepted risks or announced maintenance. For a saved connection the change is stored. */
    public void updateSuppression(UnaryOperator<AlarmSuppression> change) {
        moment.deployment().get().ifPresent(shown -> {
            AlarmSuppression changed = change.apply(suppression(shown));
            suppressions.put(shown.name(), changed);
            if (shown.remote().isPresent()) {
                connections.get().ifPresent(known -> known.allow(shown.name(), changed));
            }
            judge(moment.snapshot().get());
        });
    }

    private AlarmSuppression suppression(Deployment shown) {
        return suppressions.computeIfAbsent(
                shown.name(),
                name -> connections.get().filter(known -> shown.remote().isPresent()).stream()
                        .flatMap(known -> known.saved().stream())
                        .filter(saved -> saved.name().equals(name))
                        .map(ConnectionSettings::suppression)
                        .findFirst()
                        .orElse(AlarmSuppression.NONE));
    }

    private void resetFor(Optional<Deployment> shown) {
        backgroundCheck.cancel();
        isChecking = false;
        judgedSnapshot = Optional.empty();
        monitor = shown.map(one -> new Monitor(
                one,
                task -> background.execute(task),
                pasts.computeIfAbsent(one.timeline(), first -> new PastFindings())));
        awaitsSurvey = false;
        hadTrouble = false;
        recoveredMicros = Long.MIN_VALUE;
        diagnosisState.set(State.NOTHING);
        verdict.set(Optional.empty());
    }

    /** The monitor; empty while the past is shown, or if no server can be surveyed. */
    private Optional<Monitor> liveMonitor() {
        return monitor.filter(any -> moment.live().get() && moment.operations().isPresent());
    }

    private boolean isJudgementDue(DeploymentSnapshot now) {
        int nodes = size(now);
        long minIntervalMicros = nodes > MANY_NODES ? (long) nodes * nodes : 0;
        if (judgedSnapshot.isEmpty()) {
            return true;
        }
        DeploymentSnapshot before = judgedSnapshot.get();
        if (before == now && nodes > MANY_NODES) {
            return sinceJudgedMicros >= Monitor.TROUBLE_PAUSE_MICROS;
        }
        boolean isSame = before == now
                || SurveyResult.isAlike(before, now)
                        && before.sentinels().isAlike(now.sentinels())
                        && before.stretches().equals(now.stretches())
                        && !hasEvents(before, now);
        return sinceJudgedMicros >= (isSame ? Math.max(METRICS_INTERVAL_MICROS, minIntervalMicros) : minIntervalMicros);
    }

    /** The number of members. Those that do not answer count too, because the checks look at each of them. */
    private static int size(DeploymentSnapshot now) {
        return Math.max(now.views().size(), now.topology().nodes().size());
    }

    /** Whether events lie between two snapshots. Faults and Sentinel events change the verdict even if the servers' replies do not change. */
    private boolean hasEvents(DeploymentSnapshot before, DeploymentSnapshot now) {
        return moment.timeline()
                .filter(past -> before.timeMicros() < now.timeMicros()
                        && !past.events(before.timeMicros() + 1, now.timeMicros() + 1)
                                .isEmpty())
                .isPresent();
    }

    private void judge(DeploymentSnapshot now) {
        judgedSnapshot = Optional.of(now);
        sinceJudgedMicros = 0;
        moment.deployment().get().ifPresent(shown -> {
            Supplier<HealthJudge.Checked> checks = monitor.orElseThrow()
                    .judge()
                    .checks(now, shown, moment.live().get(), slowNodes());
            backgroundCheck.cancel();
            isChecking = size(now) > MANY_NODES;
            if (isChecking) {
                // on failure the checks run again on the window's thread, which reports the error
                backgroundCheck.await(
                        CompletableFuture.supplyAsync(checks, background),
                        checked -> publish(() -> checked, now, shown),
                        failure -> publish(checks, now, shown));
            } else {
                publish(checks, now, shown);
            }
        });
    }

    /** The slow nodes. A server's own slow log takes precedence over the latency that this computer has measured. */
    private Map<NodeId, Slowness> slowNodes() {
        Map<NodeId, Slowness> slow = new TreeMap<>(answers.slowness());
        slow.putAll(blocked.found());
        return slow;
    }

    private void publish(Supplier<HealthJudge.Checked> checks, DeploymentSnapshot now, Deployment shown) {
        isChecking = false;
        comparedSnapshot = now;
        HealthJudge.Checked checked = checks.get();
        Diagnosis made = checked.diagnose();
        Optional<OperationState> underWay = underWay();
        diagnosisState.set(new State(
                Optional.of(underWay.map(made::during).orElse(made)),
                diagnosisState.get().isExamining(),
                diagnosisState.get().failure()));
        HealthVerdict polled = HealthJudge.verdict(made, now, underWay, suppression(shown));
        OptionalLong staleSince = isStale() ? now.staleSince(moment.timeMicros().get()) : OptionalLong.empty();
        HealthVerdict next = staleSince.isPresent() ? polled.unconfirmedSince(staleSince.getAsLong()) : polled;
        boolean isUnproven =
                awaitsSurvey && liveMonitor().isPresent() && next.health().state() == HealthState.HEALTHY;
        if (!isUnproven) {
            noteRecovery(next.health().state(), now);
            verdict.set(Optional.of(next));
        }
    }

    private void noteRecovery(HealthState state, DeploymentSnapshot now) {
        if (moment.live().get() && state != HealthState.UNKNOWN) {
            boolean hasTrouble = state == HealthState.AT_RISK || state == HealthState.OUTAGE;
            recoveredMicros = hadTrouble && !hasTrouble ? now.timeMicros() : recoveredMicros;
            hadTrouble = hasTrouble;
        }
    }

    /** When the last risk or outage that this page has shown ended, on the clock of the deployment; {@link Long#MIN_VALUE} if none has. */
    public long recoveredMicros() {
        return recoveredMicros;
    }
}
