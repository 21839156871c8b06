package org.clusterarium.model.health;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.health.Latencies.Slowness;
import org.clusterarium.model.observe.Testimony;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the health of one deployment continuously. Each snapshot is judged together with the latest survey, which provides the servers' settings. The page of a
 * deployment, the list of all deployments and notifications use the same judge. Pure; not thread-safe.
 */
public final class HealthJudge {
    /** A survey that is older than this says nothing about the progress of a full sync. */
    private static final long MAX_SURVEY_GAP_MICROS = 20_000_000;

    /**
     * @param then the snapshot shown when the survey began
     * @param earlier the survey before it, if that was recent
     */
    private record Surveyed(DeploymentSnapshot then, SurveyResult found, Optional<ClusterObservation> earlier) {}

    private final RecentFindings recent = new RecentFindings();
    private final PastFindings remembered;
    private Optional<Surveyed> lastSurvey = Optional.empty();
    private boolean hasSurveyed;

    /** The last snapshot that has matched the latest survey. A calm deployment is asked about the same one four times a second. */
    private @Nullable DeploymentSnapshot upToDate;

    /** For each server, the latest survey that has read its settings. */
    private final Map<NodeId, SurveyResult> lastRead = new HashMap<>();

    /** The stray keys of the latest survey. They stay when it is forgotten, because counting them again takes seconds. */
    private List<Finding> strayKeys = List.of();

    private final BrokenMoves brokenMoves;

    /** Creates a judge for which no {@link Monitor} surveys the servers. */
    public HealthJudge() {
        this(new BrokenMoves(), new PastFindings());
    }

    HealthJudge(BrokenMoves brokenMoves, PastFindings remembered) {
        this.remembered = remembered;
        this.brokenMoves = brokenMoves;
    }

    /** Takes a survey of the servers into account. */
    public void acceptSurvey(DeploymentSnapshot then, SurveyResult found) {
        Optional<ClusterObservation> earlier = latest().map(SurveyResult::survey)
                .filter(before -> found.survey().timeMicros() - before.timeMicros() <= MAX_SURVEY_GAP_MICROS)
                .map(ClusterSurvey::observation);
        lastSurvey = Optional.of(new Surveyed(then, found, earlier));
        hasSurveyed = true;
        upToDate = null;
        strayKeys = found.strayKeys();
        ClusterObservation seen = found.survey().observation();
        lastRead.keySet()
                .removeIf(node -> then.topology().node(node).isEmpty()
                        || seen.factsOf(node).config() != ServerState.ConfigAccess.NOT_FORBIDDEN);
        seen.facts().keySet().stream()
                .filter(node -> !seen.settingsOf(node).isEmpty())
                .forEach(node -> lastRead.put(node, found));
    }

    /** Forgets the latest survey, because the servers are being changed. */
    void forgetSurvey() {
        lastRead.clear();
        upToDate = null;
        lastSurvey = Optional.empty();
    }

    /** The latest survey, even if it is outdated. */
    public Optional<SurveyResult> latest() {
        return lastSurvey.map(Surveyed::found);
    }

    /** Whether the servers still are as they were at the latest survey. */
    boolean isUpToDate(DeploymentSnapshot now) {
        if (now != upToDate
                && lastSurvey
                        .filter(last -> SurveyResult.isAlike(last.then(), now))
                        .isPresent()
                && fullerSurvey(now).isEmpty()) {
            upToDate = now;
        }
        return now == upToDate;
    }

    /** An earlier survey, if the latest has missed the settings of a master that answers now. Without settings, its risks would vanish and it would look healthy. */
    private Optional<SurveyResult> fullerSurvey(DeploymentSnapshot now) {
        return now.topology().masters().stream()
                .filter(master -> now.answers(master.id()))
                .flatMap(master -> Stream.ofNullable(lastRead.get(master.id())))
                .filter(read -> read != latest().orElse(read))
                .findFirst();
    }

    /**
     * Checks a deployment at one moment and returns all findings.
     *
     * @param deployment that the snapshot shows
     * @param isPresent whether the snapshot shows the present: surveys and connection errors do not apply to the past
     * @param slow nodes that were slow within the last minute
     */
    public Diagnosis diagnose(
            DeploymentSnapshot shown, Deployment deployment, boolean isPresent, Map<NodeId, Slowness> slow) {
        return checks(shown, deployment, isPresent, slow).get().diagnose();
    }

    /** The result of the expensive checks of one snapshot, ready to become a diagnosis. */
    public interface Checked {
        /** Runs the rest of {@link HealthJudge#diagnose}. Call it on the judge's thread. */
        Diagnosis diagnose();
    }

    /** Returns the part of {@link #diagnose} that is slow in a large cluster. The supplier may be called on any thread. */
    public Supplier<Checked> checks(
            DeploymentSnapshot shown, Deployment deployment, boolean isPresent, Map<NodeId, Slowness> slow) {
        Optional<Surveyed> last = fullerSurvey(shown)
                // it matches no snapshot, so only its settings are used
                .map(fuller -> new Surveyed(DeploymentSnapshot.EMPTY, fuller, Optional.empty()))
                .or(() -> lastSurvey)
                .filter(one -> isPresent);
        Map<NodeId, Map<String, String>> lastSettings = new HashMap<>();
        lastRead.forEach((node, read) -> {
            if (isPresent && !shown.answers(node)) {
                lastSettings.put(node, read.survey().observation().settingsOf(node));
            }
        });
        return () -> check(shown, deployment, isPresent, last, lastSettings, slow);
    }

    private Checked check(
            DeploymentSnapshot shown,
            Deployment deployment,
            boolean isPresent,
            Optional<Surveyed> last,
            Map<NodeId, Map<String, String>> lastSettings,
            Map<NodeId, Slowness> slow) {
        Optional<Surveyed> upToDateSurvey = last.filter(one -> SurveyResult.isAlike(one.then(), shown));
        DeploymentSnapshot now =
                Testimony.judgeAlone(last.map(one -> withTrials(shown, one)).orElse(shown));
        Optional<ClusterObservation> surveyObservation =
                last.map(one -> one.found().survey().observation());
        boolean hasSingleView = deployment.kind() == DeploymentKind.RECORDING
                && now.views().isEmpty()
                && now.topology().has(Capability.BUS);
        Optional<ClusterObservation> observation = upToDateSurvey.isPresent()
                ? surveyObservation.map(one -> one.withFiguresOf(now))
                : hasSingleView
                        ? ClusterObservation.ofRecorded(now)
                        : surveyObservation
                                .map(one -> one.withViewsOf(now))
                                .orElseGet(() -> ClusterObservation.of(now));
        HealthEvidence evidence = new HealthEvidence(observation, now.sentinels()).with(now);
        evidence.polled = Optional.of(new HealthEvidence.Polled(now, deployment.timeline(), hasSingleView));
        evidence.slowNodes = slow;
        evidence.lastSettings = lastSettings;
        evidence.wantsAdvice = deployment.present().remote().isPresent();
        deployment
                .remote()
                .filter(one -> isPresent)
                .ifPresent(remote -> evidence.withTroubles(remote.troubles(), remote.routes()));
        last.ifPresent(one -> {
            evidence.with(one.found().survey().stored());
            evidence.strayKeys = one.found().strayKeys();
            evidence.earlier = one.earlier();
        });
        List<Finding> findings = HealthRules.findings(evidence);
        return () -> {
            if (isPresent) {
                remember(findings, now);
            } else {
                recall(findings, now, deployment);
            }
            Map<Finding, Long> past = recent.with(findings, now.topology(), now.timeMicros());
            slow.forEach((node, slowness) -> past.put(HealthRules.slowNode(node, slowness), slowness.lastMicros()));
            return new Diagnosis(
                    upToDateSurvey.map(one -> one.found().survey().timeMicros()).orElse(now.timeMicros()),
                    observation,
                    findings,
                    past,
                    upToDateSurvey.flatMap(one -> one.found().repair()),
                    upToDateSurvey.map(one -> one.found().survey().troubles()).orElse(List.of()),
                    now.sentinels(),
                    Set.of(),
                    !hasSingleView);
        };
    }

    private void remember(List<Finding> findings, DeploymentSnapshot now) {
        if (lastSurvey.isEmpty()) {
            strayKeys.stream().filter(known -> !findings.contains(known)).forEach(findings::add);
        }
        brokenMoves.addTo(findings, now.topology());
        // polls alone do not show that a risk has ended
        if (hasSurveyed) {
            remembered.note(now.timeMicros(), findings);
        }
    }

    private void recall(List<Finding> findings, DeploymentSnapshot shown, Deployment deployment) {
        Timeline past = deployment.timeline();
        remembered.at(shown.timeMicros()).stream()
                .filter(finding -> !findings.contains(finding))
                .forEach(findings::add);
        List<Finding> surveyed = remembered.unpolledRisks(
                shown.timeMicros(),
                then -> new HealthJudge()
                        .diagnose(past.snapshotAt(then), deployment, false, Map.of())
                        .findings(),
                then -> SurveyResult.isAlike(past.snapshotAt(then), shown));
        findings.addAll(PastFindings.otherKinds(surveyed, findings));
    }

    /** Adds the survey's trials to the snapshot. Only a survey tests how servers would reply to commands from Sentinels. */
    private static DeploymentSnapshot withTrials(DeploymentSnapshot shown, Surveyed last) {
        SentinelReports tried = last.found().survey().picture().watching().reports();
        SentinelReports now = shown.sentinels();
        return tried.isEmpty() ? shown : shown.with(now.isEmpty() ? tried : now.with(tried.trials()));
    }

    /**
     * Derives the health verdict from a diagnosis.
     *
     * @param underWay the operation that changes the deployment, if there is one
     */
    public static HealthVerdict verdict(
            Diagnosis diagnosis,
            DeploymentSnapshot now,
            Optional<OperationState> underWay,
            AlarmSuppression suppression) {
        Diagnosis effective = underWay.map(diagnosis::during).orElse(diagnosis);
        boolean isSilent = SnapshotCheck.isSilent(now);
        // stay unsure if no server was ever seen, so that such a deployment does not count as healthy
        boolean isUnsure = isSilent || now.nodes().isEmpty() || now.hasLastingDoubt();
        Health.Circumstances usual = Health.Circumstances.of(suppression, now.timeMicros(), isUnsure);
        // no operation cuts the network
        boolean isPlanned = underWay.isPresent()
                && effective.findings().stream().noneMatch(MembershipFinding.NetworkCut.class::isInstance);
        Health health = Health.of(
                effective.findings(),
                new Health.Circumstances(isUnsure, usual.acceptedKinds(), usual.inMaintenance() || isPlanned));
        // report maintenance during the whole operation, so that the state does not flip with each passing risk
        boolean showsMaintenance = health.state() == HealthState.HEALTHY && underWay.isPresent();
        return new HealthVerdict(
                showsMaintenance ? new Health(HealthState.MAINTENANCE, health.findings(), health.accepted()) : health,
                suppression,
                underWay.isPresent(),
                isSilent
                        ? now.nodes().values().stream()
                                .mapToLong(NodeStatus::asOfMicros)
                                .max()
                        : OptionalLong.empty());
    }

    /** Keeps transient findings (replica lag) for a minute, so that users have time to read them. */
    static final class RecentFindings {
        private static final long REMEMBER_MICROS = 60_000_000;

        private record LastSeen(Finding finding, long lastMicros) {}

        private final Map<List<NodeId>, LastSeen> lags = new LinkedHashMap<>();

        /**
         * Adds the findings of the last minute to the list.
         *
         * @param findings the current findings; modified
         * @param now the current topology; the lag of a replica that no longer follows the same master is forgotten
         * @return when each added finding was last seen
         */
        Map<Finding, Long> with(List<Finding> findings, ClusterTopology now, long nowMicros) {
            lags.values()
                    .removeIf(one -> one.lastMicros() > nowMicros || one.lastMicros() < nowMicros - REMEMBER_MICROS);
            lags.keySet()
                    .removeIf(replicaAndMaster -> now.node(replicaAndMaster.get(0))
                            .flatMap(ClusterNode::masterId)
                            .filter(replicaAndMaster.get(1)::equals)
                            .isEmpty());
            List<List<NodeId>> present = new ArrayList<>();
            for (Finding finding : findings) {
                if (finding instanceof ReplicationFinding.ReplicaLags lag) {
                    List<NodeId> replicaAndMaster = List.of(lag.replica(), lag.master());
                    present.add(replicaAndMaster);
                    // a smaller lag is a stall, which has lasted long enough to be read
                    if (lag.bytes() > NodeStatus.NORMAL_LAG_BYTES) {
                        lags.put(replicaAndMaster, new LastSeen(finding, nowMicros));
                    }
                }
            }
            Map<Finding, Long> past = new LinkedHashMap<>();
            lags.forEach((replicaAndMaster, one) -> {
                if (!present.contains(replicaAndMaster)) {
                    findings.add(one.finding());
                    past.put(one.finding(), one.lastMicros());
                }
            });
            return past;
        }
    }
}
