package org.clusterarium.model.health;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.check.SnapshotCheck;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.NodeId;

/** Builds the status of a deployment. Tracks when its state last changed, and its last 24 hours. Pure; not thread-safe. */
public final class StatusLog {

    /** A state is backdated to its incident by at most this time: twice the default node timeout. */
    public static final long MAX_VERDICT_DELAY_MICROS = 30_000_000;

    /** The verdict after an outage can wait this long for a survey of the servers. */
    private static final long MAX_RECOVERY_DELAY_MICROS = 10_000_000;

    /** A finding follows the first answer within this time. */
    private static final long POLLS_MICROS = 3_000_000;

    /** The first survey and the first probes can take this long to find what was there before. */
    public static final long FIRST_CHECKS_MICROS = 6_000_000;

    private final DayLog day = new DayLog();
    private final Map<String, StatusLog> masters = new HashMap<>();
    private Optional<HealthState> state = Optional.empty();
    private long sinceMicros;
    private long stateChangeMicros;
    private long firstMicros = Long.MAX_VALUE;
    private boolean mayBeOlder;

    /** Whether the risk that an operation hides may be older than its known start. */
    private boolean hiddenRiskMayBeOlder;

    /** Since when there was a risk, if an operation hides it. */
    private OptionalLong hiddenRiskMicros = OptionalLong.empty();

    /** When the state changed, or when the unknown state just before it began. A failure within that time can be proven much later. */
    private long doubtMicros;
    /** Whether the present state has lasted for some polls, and no server has answered. */
    private boolean wasSilent;

    /** Whether a failure may have caused the state. It is then dated by its incident, but after {@link #earliestMicros}. */
    private boolean beginsTrouble;

    /** Whether the state is the risk that an outage has left. It is then dated by the end of that outage. */
    private boolean endsOutage;

    /** The last state before the present one that was not unknown, and when it began. */
    private Optional<HealthState> lastKnown = Optional.empty();

    private long earliestMicros = Long.MIN_VALUE;

    /** When a broken move was last seen to hide keys, and when that outage began. */
    private long brokenMoveSeenMicros = Long.MIN_VALUE / 2;

    private long brokenMoveSinceMicros;

    private RecordedDay recorded = RecordedDay.NONE;

    /** The nodes that have answered during the first checks. */
    private final Set<NodeId> answeredNodes = new HashSet<>();

    /** Adds the slices and incidents recorded in the history. */
    public void remember(RecordedDay past) {
        day.remember(past.slices());
        recorded = past;
        past.masters().forEach((name, own) -> master(name).remember(own));
    }

    /**
     * Records the deployment's health at a moment and returns its status. Calls must be in chronological order.
     *
     * @param servers the observation of the latest survey; empty before the first
     * @param incidents recent incidents seen by this program, the oldest first
     */
    public DeploymentStatus note(
            String name,
            DeploymentSnapshot now,
            Optional<ClusterObservation> servers,
            HealthVerdict verdict,
            List<Incident> incidents) {
        List<DeploymentStatus> parts = MasterScope.of(now).stream()
                .map(scope -> master(scope.name())
                        .note(
                                scope.name(),
                                now,
                                Figures.of(scope.narrow(now), servers),
                                scope.narrow(verdict, now.timeMicros()),
                                scope.narrow(incidents),
                                List.of()))
                .toList();
        return note(name, now, Figures.of(now, servers), verdict, incidents, parts);
    }

    private DeploymentStatus note(
            String name,
            DeploymentSnapshot now,
            Figures figures,
            HealthVerdict verdict,
            List<Incident> incidents,
            List<DeploymentStatus> parts) {
        HealthState next = verdict.health().state();
        day.note(now.timeMicros(), next, figures.commandsPerSecond());
        firstMicros = Math.min(firstMicros, now.timeMicros());
        if (now.timeMicros() - firstMicros <= FIRST_CHECKS_MICROS) {
            now.nodes().keySet().stream().filter(now::answers).forEach(answeredNodes::add);
        }
        if (!state.equals(Optional.of(next))) {
            boolean resumesOldRisk =
                    next == HealthState.AT_RISK && hiddenRiskMicros.isPresent() && hiddenRiskMayBeOlder;
            hiddenRiskMayBeOlder = mayBeOlder;
            enter(next, now.timeMicros());
            // polls see at once that a server has stopped
            mayBeOlder = lastKnown.isEmpty()
                    || resumesOldRisk
                    || isFoundLate(verdict.health())
                    || next == HealthState.OUTAGE
                            && now.timeMicros() - firstMicros <= FIRST_CHECKS_MICROS
                            && answeredNodes.stream().allMatch(now::answers);
        }
        if (next == HealthState.MAINTENANCE) {
            noteHiddenRisk(verdict.health(), now.timeMicros());
        }
        wasSilent |= SnapshotCheck.isSilent(now) && now.timeMicros() - stateChangeMicros >= POLLS_MICROS;
        // backdate the state to the start of its incident, because the verdict comes seconds after the failure.
        // Do it on every call, because the incident can be reported later still
        sinceMicros = incidents.stream()
                .filter(incident -> beginsTrouble && incident.endMicros().isEmpty())
                .mapToLong(incident -> next == HealthState.OUTAGE ? outageMicros(incident) : incident.startMicros())
                .filter(start -> start > earliestMicros && doubtMicros - start <= MAX_VERDICT_DELAY_MICROS)
                .reduce(sinceMicros, Math::min);
        if (endsOutage) {
            incidents.stream().flatMapToLong(incident -> incident.servedAgainMicros().stream()).max().stream()
                    .filter(end -> end > earliestMicros && stateChangeMicros - end <= MAX_RECOVERY_DELAY_MICROS)
                    .forEach(end -> sinceMicros = Math.min(stateChangeMicros, end));
        }

        sinceMicros = sinceBrokenMove(verdict.health().findings(), now.timeMicros());
        return new DeploymentStatus(
                name, verdict, sinceMicros, mayBeOlder, now, figures, day.slices(), incidents, recorded, parts);
    }

    /** Dates a risk that begins during maintenance. One from before keeps its date, because an operation can hide its findings. */
    private void noteHiddenRisk(Health health, long nowMicros) {
        boolean hasRisk = health.findings().stream()
                .anyMatch(finding -> finding.state() == HealthState.AT_RISK
                        && !(finding instanceof ServiceFinding.OperationUnfinished));
        if (hasRisk && hiddenRiskMicros.isEmpty()) {
            hiddenRiskMicros = OptionalLong.of(nowMicros);
            hiddenRiskMayBeOlder = mayBeOlder && nowMicros - firstMicros <= FIRST_CHECKS_MICROS;
        } else if (!hasRisk && hiddenRiskMicros.orElse(Long.MIN_VALUE) >= stateChangeMicros) {
            hiddenRiskMicros = OptionalLong.empty();
        }
    }

    /** Whether all outages are of kinds that most servers do not report, so that a probe finds them some seconds after their start. */
    private static boolean isFoundLate(Health health) {
        List<Finding> outages = health.findings().stream()
                .filter(finding -> finding.state() == HealthState.OUTAGE)
                .toList();
        return !outages.isEmpty() && outages.stream().allMatch(Incident::isFoundLate);
    }

    /** Dates stranded keys back to the outage of their move. When a failover clears its marks, only the next count of keys shows that the outage goes on. */
    private long sinceBrokenMove(List<Finding> findings, long nowMicros) {
        if (findings.stream()
                .noneMatch(finding -> finding instanceof SlotFinding.MigrationTargetLost
                        || finding instanceof SlotFinding.KeysStranded)) {
            return sinceMicros;
        }
        boolean goesOn = nowMicros - brokenMoveSeenMicros <= MAX_VERDICT_DELAY_MICROS
                && findings.stream().anyMatch(SlotFinding.KeysStranded.class::isInstance);
        brokenMoveSeenMicros = nowMicros;
        brokenMoveSinceMicros = goesOn ? Math.min(brokenMoveSinceMicros, sinceMicros) : sinceMicros;
        return brokenMoveSinceMicros;
    }

    /** When the present outage of an incident began, which can be long after the incident. In the future while the incident does not tell. */
    private static long outageMicros(Incident incident) {
        long start = incident.outage()
                .filter(any -> incident.isRefusing())
                .or(incident::silence)
                .or(incident::ongoingOutageFinding)
                .map(IncidentFact::timeMicros)
                .orElse(Long.MAX_VALUE);
        // the first server that answers after a silence of all only proves what began with that silence
        return incident.facts().stream()
                .filter(fact -> fact instanceof IncidentFact.NoAnswer silence
                        && silence.untilMicros().stream().anyMatch(end -> Math.abs(start - end) <= POLLS_MICROS))
                .mapToLong(IncidentFact::timeMicros)
                .reduce(start, Math::min);
    }

    private void enter(HealthState next, long nowMicros) {
        OptionalLong riskSince = hiddenRiskMicros;
        hiddenRiskMicros = next == HealthState.MAINTENANCE && state.equals(Optional.of(HealthState.AT_RISK))
                ? OptionalLong.of(sinceMicros)
                : OptionalLong.empty();
        if (state.filter(before -> before != HealthState.UNKNOWN).isPresent()) {
            lastKnown = state;
            earliestMicros = sinceMicros;
        }
        // a risk has not ended just because the state was unknown for some seconds
        boolean resumesRisk = next == HealthState.AT_RISK
                && !wasSilent
                && lastKnown.equals(Optional.of(next))
                && nowMicros - stateChangeMicros <= MAX_VERDICT_DELAY_MICROS;
        beginsTrouble = next != HealthState.HEALTHY
                && next != HealthState.MAINTENANCE
                && !resumesRisk
                && !(wasSilent && next == HealthState.AT_RISK)
                && state.isPresent()
                && !lastKnown.equals(Optional.of(HealthState.OUTAGE));
        endsOutage = next == HealthState.AT_RISK && lastKnown.equals(Optional.of(HealthState.OUTAGE));
        doubtMicros = state.equals(Optional.of(HealthState.UNKNOWN)) ? stateChangeMicros : nowMicros;
        wasSilent = false;
        stateChangeMicros = nowMicros;
        sinceMicros = resumesRisk ? earliestMicros : nowMicros;
        if (next == HealthState.AT_RISK) {
            sinceMicros = riskSince.orElse(sinceMicros);
        }
        state = Optional.of(next);
    }

    private StatusLog master(String name) {
        return masters.computeIfAbsent(name, unseen -> new StatusLog());
    }
}
