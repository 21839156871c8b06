package org.clusterarium.model.incident;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.OutageCheck;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.topology.NodeId;

/** Turns findings that are new into symptoms, one for each kind of finding. */
final class FindingSymptoms {
    /** How long a pre-existing risk may be absent before it counts as new. It can vanish for a while, for example while its server is down. */
    private static final long BASELINE_EXPIRY_MICROS = 600_000_000;
    /** Risks found within this time after connecting count as pre-existing, because some checks need a while. */
    private static final long WARM_UP_MICROS = 20_000_000;
    /** A reshard counts as running for this long after a slot has moved. A survey that saw it is as old. */
    private static final long RESHARD_MICROS = 10_000_000;

    /** Even over a slow link, every server and Sentinel has answered twice within this time, or counts as silent. */
    private static final long MAX_MIX_MICROS = 20_000_000;

    /** Kinds of findings that {@link NodeSymptoms} or {@link SentinelSymptoms} report better. */
    private static final Set<Class<?>> NODE_FINDINGS = Set.of(
            MembershipFinding.NodeFailed.class,
            MembershipFinding.StillFlagged.class,
            MembershipFinding.NodeSuspected.class,
            MembershipFinding.NotAsked.class,
            PlacementFinding.MasterWithoutReplica.class,
            SentinelFinding.Dead.class,
            SentinelFinding.Silent.class);

    /**
     * What identifies a symptom.
     *
     * @param node for a finding that each server can have on its own; else empty
     */
    private record Kind(Class<?> type, Optional<NodeId> node) {
        static Kind of(Finding finding) {
            return new Kind(
                    finding.getClass(),
                    finding instanceof ServiceFinding.DiskRefused disk ? Optional.of(disk.node()) : Optional.empty());
        }
    }

    /** When the warm-up began. An outage at the start hides the lasting risks, so it puts this off. */
    private long startMicros;

    private boolean hasSeenService;
    private boolean hasBegunInOutage;

    private boolean isWarmedUp;
    private final Consumer<Symptom> report;
    /** Kinds of pre-existing risks, and when each was last seen. */
    private final Map<Kind, Long> baseline = new HashMap<>();

    private final Map<Kind, Symptom> symptoms = new HashMap<>();

    /** When a server was last seen to be lost; far in the past if never. */
    private long lastLossMicros = Long.MIN_VALUE / 2;

    /** When a slot was last seen to move; far in the past if never. */
    private long lastMoveMicros = Long.MIN_VALUE / 2;
    /** How long the present reshard may take for a slot. */
    private long reshardMicros = RESHARD_MICROS;

    /** When a replica was last seen to become a master; far in the past if never. */
    private long lastPromotionMicros = Long.MIN_VALUE / 2;
    /** Whether an operation has run since the start. What it leaves behind is new, even during the warm-up. */
    private boolean hasSeenOperation;

    /** Whether the servers were seen to belong to a managed service. Its replicas may be no nodes here, so only a finding shows their loss. */
    private boolean wasProvided;

    /** When each kind of finding that still lasts was first seen. */
    private final Map<Kind, Long> firstSeenMicros = new HashMap<>();
    /** All answers of the present poll were given after this moment. */
    private long answersSinceMicros;
    /** The same for the reports of the Sentinels, which are asked less often. */
    private long reportsSinceMicros;

    /** The kinds that answers have confirmed which were all given after their first sighting. */
    private Set<Kind> settled = Set.of();

    private Map<Kind, Finding> lastFound = Map.of();

    /**
     * @param startMicros when monitoring begins: risks present at that time cause no symptom, but an outage does
     * @param report receives each symptom that begins
     */
    FindingSymptoms(long startMicros, Consumer<Symptom> report) {
        this.startMicros = startMicros;
        this.report = report;
    }

    /**
     * Begins, continues and ends symptoms according to the findings of one poll.
     *
     * @param hasLoss whether a server is lost; most findings then only repeat that
     * @param isOperating whether this process runs an operation. One of another process shows in the findings
     */
    void note(Health health, boolean hasLoss, boolean isOperating, long nowMicros, long changeMicros) {
        Map<Kind, Finding> found = kinds(health);
        endIfSlotHasClosed(health, changeMicros);
        found.values().removeIf(finding -> isStepOfReshard(finding, nowMicros) || isRunningOperation(finding));
        lastFound = found;
        wasProvided |= health.isProvided();
        lastLossMicros = hasLoss ? nowMicros : lastLossMicros;
        boolean isOperationRunning =
                isOperating || health.findings().stream().anyMatch(FindingSymptoms::isRunningOperation);
        hasSeenOperation |= isOperationRunning;
        hasSeenService |= health.state() != HealthState.OUTAGE && health.state() != HealthState.UNKNOWN;
        hasBegunInOutage |= !hasSeenService && health.state() == HealthState.OUTAGE;
        startMicros = !hasSeenService && hasBegunInOutage ? nowMicros : startMicros;
        if (!isWarmedUp && nowMicros - startMicros < WARM_UP_MICROS && lastLossMicros < startMicros) {
            found.values().stream()
                    .filter(finding -> finding.state() != HealthState.OUTAGE && !isLossOfHiddenReplica(finding))
                    .filter(finding -> !hasSeenOperation || !mayBeLeftByOperation(finding))
                    .forEach(finding -> baseline.put(Kind.of(finding), nowMicros));
        }
        baseline.replaceAll((kind, seen) -> found.containsKey(kind) || hasLoss ? nowMicros : seen);
        baseline.values().removeIf(seen -> nowMicros - seen > BASELINE_EXPIRY_MICROS);
        symptoms.values()
                .removeIf(symptom -> nowMicros - symptom.untilMicros().orElse(nowMicros) >= Episode.SETTLE_MICROS);
        endWhereGone(found, isOperationRunning, changeMicros);
        firstSeenMicros.keySet().retainAll(found.keySet());
        found.keySet().forEach(kind -> firstSeenMicros.putIfAbsent(kind, nowMicros));
        settled = found.keySet().stream()
                .filter(kind -> firstSeenMicros.getOrDefault(kind, nowMicros) <= answersSinceMicros(kind))
                .collect(Collectors.toSet());

        boolean hasNoRecentLoss = nowMicros - lastLossMicros >= Episode.SETTLE_MICROS;
        found.forEach((kind, finding) -> {
            boolean isRiskOfOperation = isOperationRunning && finding.state() != HealthState.OUTAGE && !lasts(kind);
            // a risk that was there from the start is news when it turns into an outage
            boolean isKnownRisk = baseline.containsKey(kind) && finding.state() != HealthState.OUTAGE;
            if (!isKnownRisk && !isRiskOfOperation) {
                Symptom symptom = symptoms.computeIfAbsent(kind, unseen -> begin(finding, changeMicros));
                symptom.resume();
                boolean isOutage = finding.state() == HealthState.OUTAGE;
                boolean isOwnKind = !NODE_FINDINGS.contains(finding.getClass()) || isLossOfHiddenReplica(finding);
                boolean mayBecomeCertain = isOwnKind && (isOutage || hasNoRecentLoss);
                if (mayBecomeCertain && !mayStillBeHandover(finding, symptom, nowMicros)) {
                    symptom.seen(nowMicros);
                }
            }
        });
    }

    /** The next open slot of a slow reshard does not continue the symptom of the last one. It may take twice as long before it is news. */
    private void endIfSlotHasClosed(Health health, long changeMicros) {
        Kind kind = new Kind(SlotFinding.SlotOpen.class, Optional.empty());
        Symptom symptom = symptoms.get(kind);
        if (symptom != null
                && symptom.lasts()
                && lastMoveMicros > symptom.sinceMicros()
                && symptom.facts()
                        .noneMatch(fact -> fact instanceof IncidentFact.NewFinding open
                                && health.findings().contains(open.finding()))) {
            symptom.end(changeMicros);
            symptoms.remove(kind);
            reshardMicros = 2 * (reshardMicros + changeMicros - symptom.sinceMicros());
        }
    }

    private static boolean isRunningOperation(Finding finding) {
        return finding instanceof ServiceFinding.OperationUnfinished open && open.isUnderWay();
    }

    /** A symptom that has just ended is still known. The next operation must not continue it. */
    private boolean lasts(Kind kind) {
        return Optional.ofNullable(symptoms.get(kind)).filter(Symptom::lasts).isPresent();
    }

    /** Whether an operation can hide this kind: it explains some findings, and others return only with the next survey. */
    private static boolean mayBeHiddenByOperation(Kind kind) {
        return !NODE_FINDINGS.contains(kind.type())
                && (PlacementFinding.class.isAssignableFrom(kind.type())
                        || ConfigurationFinding.class.isAssignableFrom(kind.type()));
    }

    private void endWhereGone(Map<Kind, Finding> found, boolean isOperationRunning, long changeMicros) {
        symptoms.forEach((kind, symptom) -> {
            boolean mayBeHidden = isOperationRunning && mayBeHiddenByOperation(kind) && symptom.isCertain();
            if (!found.containsKey(kind) && !mayBeHidden && symptom.lasts()) {
                symptom.end(changeMicros);
            }
        });
        // short sightings must not add up: each can be a mix of answers from different moments
        symptoms.values().removeIf(symptom -> !symptom.lasts() && !symptom.isCertain());
    }

    /** Tells the moments before which no answer of the next poll was given, by a server and by a Sentinel. */
    void noteAnswersSince(long serverMicros, long sentinelMicros) {
        answersSinceMicros = serverMicros;
        reportsSinceMicros = sentinelMicros;
    }

    private long answersSinceMicros(Kind kind) {
        return SentinelFinding.class.isAssignableFrom(kind.type())
                ? Math.min(answersSinceMicros, reportsSinceMicros)
                : answersSinceMicros;
    }

    /** Whether a finding may be nothing but a mix of answers from before and after a failover. */
    private boolean mayBeMixOfMoments(Finding finding) {
        return (finding instanceof ReplicationFinding
                        || finding instanceof PlacementFinding
                        || finding instanceof SentinelFinding.Disagree
                        || finding instanceof SentinelFinding.FollowsOutsider)
                && !settled.contains(Kind.of(finding));
    }

    /** Whether a planned failover, seen through answers of different moments, can still explain a finding. */
    private boolean mayStillBeHandover(Finding finding, Symptom symptom, long nowMicros) {
        boolean isStepOfHandover = finding instanceof ReplicationFinding.ReplicaLinkDown
                && symptom.sinceMicros() - lastPromotionMicros < Incident.MAX_HANDOVER_MICROS;
        long micros = nowMicros - symptom.sinceMicros();
        return isStepOfHandover && micros < Incident.MAX_HANDOVER_MICROS
                || mayBeMixOfMoments(finding) && micros < MAX_MIX_MICROS;
    }

    void notePromotion(long nowMicros) {
        lastPromotionMicros = nowMicros;
    }

    /** Counts all further risks as new, because a failure was seen that may cause them. */
    void endWarmUp() {
        isWarmedUp = true;
    }

    void noteSlotMove(long nowMicros) {
        reshardMicros = nowMicros - lastMoveMicros < reshardMicros ? reshardMicros : RESHARD_MICROS;
        lastMoveMicros = nowMicros;
    }

    /** Whether a risk only shows that slots are moving, also by another tool: one is open, or answers of different moments name different owners. */
    private boolean isStepOfReshard(Finding finding, long nowMicros) {
        return nowMicros - lastMoveMicros < reshardMicros
                && finding instanceof SlotFinding
                && finding.state() == HealthState.AT_RISK
                && Optional.ofNullable(symptoms.get(Kind.of(finding)))
                        .filter(Symptom::isCertain)
                        .isEmpty();
    }

    /** Forgets the symptoms after a gap in the polls. The risks from before it count as pre-existing, and all others as new. */
    void restart(long nowMicros) {
        symptoms.clear();
        baseline.replaceAll((kind, seen) -> nowMicros);
        lastFound.values().stream()
                .filter(finding -> finding.state() != HealthState.OUTAGE)
                .forEach(finding -> baseline.put(Kind.of(finding), nowMicros));
    }

    private boolean isLossOfHiddenReplica(Finding finding) {
        return wasProvided && finding instanceof PlacementFinding.MasterWithoutReplica;
    }

    private static boolean mayBeLeftByOperation(Finding finding) {
        return finding instanceof ServiceFinding.OperationUnfinished || finding instanceof SlotFinding;
    }

    private Symptom begin(Finding finding, long sinceMicros) {
        HealthState implied = finding.state().mayBeOutage() ? finding.state() : HealthState.HEALTHY;
        Symptom symptom =
                Symptom.of(sinceMicros, implied, until -> new IncidentFact.NewFinding(sinceMicros, finding, until));
        report.accept(symptom);
        return symptom;
    }

    /** The first finding of each kind that is more than a note. */
    private static Map<Kind, Finding> kinds(Health health) {
        Map<Kind, Finding> kinds = new LinkedHashMap<>();
        health.findings().stream()
                .filter(finding -> finding.severity() != Finding.Severity.NOTE)
                .filter(finding -> !OutageCheck.isOfLedger(finding))
                // this comes and goes with the replicas, but the Sentinels were missing all the time
                .filter(finding -> !(finding instanceof ReplicationFinding.NoAutomaticFailover))
                // the count follows every broken move, and only its result is news
                .filter(finding -> !(finding instanceof SlotFinding.KeysUnchecked))
                // KeyCounts reports the loss itself, and the finding must not prolong the incident
                .filter(finding -> !(finding instanceof ReplicationFinding.MasterLostKeys))
                .forEach(finding -> kinds.putIfAbsent(Kind.of(finding), finding));
        return kinds;
    }
}
