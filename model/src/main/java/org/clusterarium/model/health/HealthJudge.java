package org.clusterarium.model.health;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.clusterarium.model.check.BestPracticeCheck;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.ServerFinding;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.check.SnapshotObservation;
import org.clusterarium.model.check.WriteCheck;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionSettings.Allowance;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.SplitBrain;
import org.clusterarium.model.watch.Deployment;

/**
 * Judges one deployment again and again. Each snapshot is judged together with the latest close look at the servers, which tells their settings. The page
 * of a deployment, the list of all deployments and notifications use the same judge. Pure; not thread-safe.
 */
public final class HealthJudge {
    /** Least time between two close looks that the user did not ask for, in microseconds of wall time. */
    public static final long REST_MICROS = 3_000_000;
    /** So often the servers are looked at while something is found. */
    public static final long AGAIN_MICROS = 5_000_000;
    /** So often they are looked at in any case: settings change without a sign. */
    public static final long CALM_MICROS = 60_000_000;

    /** @param then what was shown when the look began */
    private record Examined(DeploymentSnapshot then, Examination found) {}

    private final RecentFindings recent = new RecentFindings();
    private Optional<Examined> look = Optional.empty();

    /** Takes a close look at the servers into account. */
    public void looked(DeploymentSnapshot then, Examination found) {
        look = Optional.of(new Examined(then, found));
    }

    /** Forgets the latest close look, because the servers are being changed. */
    public void forgetLook() {
        look = Optional.empty();
    }

    /** Begins with another deployment. */
    public void forget() {
        forgetLook();
        recent.forget();
    }

    /** The latest close look, whether it still fits or not. */
    public Optional<Examination> latest() {
        return look.map(Examined::found);
    }

    /** Whether the servers still are as they were at the latest close look. */
    public boolean isUpToDate(DeploymentSnapshot now) {
        return look.filter(last -> Examination.isAlike(last.then(), now)).isPresent();
    }

    /** How long to wait between two close looks, in microseconds of wall time. */
    public long pauseMicros(DeploymentSnapshot now, HealthState state, Deployment deployment) {
        boolean isCalm = state == HealthState.HEALTHY
                && deployment.remote().filter(RemoteConnection::isMigrating).isEmpty()
                && !hasReader();
        return !isUpToDate(now) ? REST_MICROS : isCalm ? CALM_MICROS : AGAIN_MICROS;
    }

    /** A migration in another process can make its source read-only at any time, and only a close look shows that. */
    private boolean hasReader() {
        return latest().stream()
                .flatMap(last -> last.survey().observation().facts().values().stream())
                .anyMatch(facts -> facts.copies().hasReader());
    }

    /**
     * All that is found out about a deployment at a moment.
     *
     * @param deployment that the snapshot shows
     * @param isPresent whether the snapshot shows the present: close looks and connections tell nothing about the past
     * @param slow findings about slow nodes, and when each was seen last
     */
    public Diagnosis diagnose(
            DeploymentSnapshot shown, Deployment deployment, boolean isPresent, Map<Finding, Long> slow) {
        return checks(shown, deployment, isPresent).get().diagnose(slow);
    }

    /** A moment that was checked. */
    public interface Checked {
        /** The rest of {@link HealthJudge#diagnose}, on the judge's thread. */
        Diagnosis diagnose(Map<Finding, Long> slow);
    }

    /** The part of {@link #diagnose} that takes long in a large cluster. Any thread may get it. */
    public Supplier<Checked> checks(DeploymentSnapshot shown, Deployment deployment, boolean isPresent) {
        Optional<Examined> last = look.filter(one -> isPresent);
        return () -> check(shown, deployment, isPresent, last);
    }

    private Checked check(DeploymentSnapshot shown, Deployment deployment, boolean isPresent, Optional<Examined> last) {
        Optional<Examined> valid = last.filter(one -> Examination.isAlike(one.then(), shown));
        DeploymentSnapshot now = last.map(one -> withTrials(shown, one)).orElse(shown);
        Optional<ClusterObservation> closer =
                last.map(one -> one.found().survey().observation());
        boolean isOnePicture = deployment.kind() == DeploymentKind.RECORDING
                && now.views().isEmpty()
                && now.topology().has(Capability.BUS);
        Optional<ClusterObservation> observation = valid.isPresent()
                ? closer.map(one -> SnapshotObservation.refreshed(one, now))
                : isOnePicture ? SnapshotObservation.ofRecorded(now) : SnapshotObservation.of(now, closer);
        Optional<RemoteConnection> remote = deployment.remote().filter(one -> isPresent);
        List<Finding> findings = new ArrayList<>(WriteCheck.withRefusals(
                SnapshotCheck.check(now, observation),
                now.topology(),
                remote.map(RemoteConnection::troubles).orElse(List.of()),
                remote.map(RemoteConnection::routes).orElse(AddressMap.EMPTY)));
        // what it owned tells more than that it is down
        findings.removeIf(finding -> finding instanceof Finding.NodeFailed down
                && findings.stream()
                        .anyMatch(other -> other instanceof Finding.SlotsOfFailedOwner lost
                                && lost.owner().equals(down.node())));
        // one picture does not tell who reported a failure
        findings.replaceAll(finding -> isOnePicture && finding instanceof Finding.NodeFailed down
                ? new Finding.NodeFailed(down.node(), List.of())
                : finding);
        // a master that has restarted does not remember its replica, and a replay has no close look
        findings.replaceAll(finding -> finding instanceof Finding.SeveralMasters several
                        && SplitBrain.isAmong(several.masters(), now, deployment.timeline())
                ? new Finding.SplitMasters(
                        several.masters().stream().filter(now::answers).toList())
                : finding);
        // the last close look is seconds old, and the picture counts the silence itself
        findings.replaceAll(finding -> finding instanceof ServerFinding.MasterSilent silent
                ? new ServerFinding.MasterSilent(silent.master(), silent.replicas(), 0, silent.withinSeconds())
                : finding);
        addCut(findings, now, deployment);
        last.ifPresent(one -> findings.addAll(one.found().strayKeys()));
        if (deployment.present().remote().isPresent()) {
            observation.ifPresent(known -> findings.addAll(BestPracticeCheck.check(known)));
        }
        return slow -> {
            Map<Finding, Long> past = recent.with(findings, now.topology(), now.timeMicros());
            findings.addAll(slow.keySet());
            past.putAll(slow);
            return new Diagnosis(
                    valid.map(one -> one.found().survey().timeMicros()).orElse(now.timeMicros()),
                    observation,
                    findings,
                    past,
                    valid.flatMap(one -> one.found().repair()),
                    valid.map(one -> one.found().survey().troubles()).orElse(List.of()),
                    !now.sentinels().isEmpty(),
                    Set.of(),
                    !isOnePicture);
        };
    }

    /** A lab knows of its cut before its nodes do. They then call nodes down that are only on the other side. */
    private static void addCut(List<Finding> findings, DeploymentSnapshot now, Deployment deployment) {
        Set<String> hosts =
                LastingFaults.at(deployment.timeline(), now.timeMicros()).cutOff();
        if (!hosts.isEmpty()) {
            findings.removeIf(finding -> finding instanceof Finding.NodeFailed down && now.answers(down.node())
                    || finding instanceof Finding.NodeSuspected suspected && now.answers(suspected.node()));
            findings.addFirst(new ServerFinding.NetworkCut(String.join(", ", new TreeSet<>(hosts))));
        }
    }

    /** Only a close look tries what servers would answer to orders of Sentinels. */
    private static DeploymentSnapshot withTrials(DeploymentSnapshot shown, Examined last) {
        SentinelReports tried = last.found().survey().picture().watching().reports();
        SentinelReports now = shown.sentinels();
        return tried.isEmpty() ? shown : shown.with(now.isEmpty() ? tried : now.with(tried.trials()));
    }

    /**
     * The state that follows from a diagnosis.
     *
     * @param underWay the operation that changes the deployment, if there is one
     */
    public static Standing stand(
            Diagnosis made, DeploymentSnapshot now, Optional<OperationState> underWay, Allowance allowance) {
        Diagnosis told = underWay.map(made::during).orElse(made);
        boolean isSilent = SnapshotCheck.isSilent(now);
        // a deployment of which no server was ever seen is not healthy
        boolean isUnsure = isSilent || now.nodes().isEmpty();
        Health.Circumstances usual = Health.Circumstances.of(allowance, now.timeMicros(), isUnsure);
        Health health = Health.of(
                told.findings(),
                new Health.Circumstances(
                        isUnsure, usual.acceptedKinds(), usual.inMaintenance() || underWay.isPresent()));
        // an operation passes through states that are a risk, and the state must not flip with each of them
        boolean isWork = health.state() == HealthState.HEALTHY && underWay.isPresent();
        return new Standing(
                isWork ? new Health(HealthState.MAINTENANCE, health.findings(), health.accepted()) : health,
                allowance,
                underWay.isPresent(),
                isSilent
                        ? now.nodes().values().stream()
                                .mapToLong(NodeStatus::asOfMicros)
                                .max()
                        : OptionalLong.empty());
    }

    /** Remembers for a minute what comes and goes by its nature: a finding that vanishes after a second is read by no one. */
    static final class RecentFindings {
        private static final long REMEMBER_MICROS = 60_000_000;

        private record Seen(Finding finding, long lastMicros) {}

        private final Map<List<NodeId>, Seen> lags = new LinkedHashMap<>();

        /**
         * Adds what was found within the last minute.
         *
         * @param findings of now
         * @param now without whose replicas their lag is forgotten
         * @return when each of those that were added was seen last
         */
        Map<Finding, Long> with(List<Finding> findings, ClusterTopology now, long nowMicros) {
            lags.values()
                    .removeIf(one -> one.lastMicros() > nowMicros || one.lastMicros() < nowMicros - REMEMBER_MICROS);
            lags.keySet()
                    .removeIf(who -> now.node(who.get(0))
                            .flatMap(ClusterNode::masterId)
                            .filter(who.get(1)::equals)
                            .isEmpty());
            List<List<NodeId>> present = new ArrayList<>();
            for (Finding finding : findings) {
                if (finding instanceof Finding.ReplicaLags lag) {
                    List<NodeId> who = List.of(lag.replica(), lag.master());
                    present.add(who);
                    lags.put(who, new Seen(finding, nowMicros));
                }
            }
            Map<Finding, Long> past = new LinkedHashMap<>();
            lags.forEach((who, one) -> {
                if (!present.contains(who)) {
                    findings.add(one.finding());
                    past.put(one.finding(), one.lastMicros());
                }
            });
            return past;
        }

        void forget() {
            lags.clear();
        }
    }
}
