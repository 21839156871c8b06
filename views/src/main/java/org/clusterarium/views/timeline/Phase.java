package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.SplitBrain;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.theme.Token;

/**
 * A named period of an incident.
 *
 * @param fromMicros its start, on the clock of the deployment
 * @param toMicros its end, not before its start
 */
public record Phase(Kind kind, long fromMicros, long toMicros) {

    /** The processes of one host stop within this time. */
    private static final long TOGETHER_MICROS = 100_000;

    /** The kinds of phases. Those from {@link #OFF} to {@link #PROMOTED} are declared in the order of a failover. */
    public enum Kind {
        CALM(Token.LINE_STRONG),
        HEALTHY(Token.LINE_STRONG),
        BEFORE(Token.LINE_STRONG),
        /** After one outage and before the next trouble. */
        BETWEEN(Token.LINE_STRONG),
        OFF(Token.DANGER),
        FAULT(Token.DANGER),
        SILENT(Token.DANGER),
        SUSPECTED(Token.WARN),
        FAILED(Token.WARN),
        WAITING(Token.WARN),
        ELECTION(Token.MESSAGE_AUTH_ACK),
        PROMOTION(Token.MESSAGE_AUTH_ACK),
        PROMOTED(Token.INFO),
        REPAIRED(Token.LINE_STRONG),
        ANSWERS(Token.LINE_STRONG),
        FORGOTTEN(Token.LINE_STRONG),
        /** Nodes are switched off that the others had given up already. */
        OFF_NOTICED(Token.WARN),
        /** Replicas are down while all masters serve. It lasts until the Sentinels that failed with them are back too. */
        REPLICA_DOWN(Token.WARN),
        /** A fault that stops no node and starts no failover, so that the nodes may never notice it. */
        IMPAIRED(Token.WARN),
        RESTARTED(Token.WARN),
        EMPTIED(Token.DANGER),
        BACK(Token.OK),
        STUCK(Token.DANGER),
        /** A failure without details: its phases have no room in the bar, or a worse one has cut them short. */
        EARLIER(Token.DANGER),
        /** The kinds from here on come from {@link Outages}. */
        SPLIT(Token.DANGER),
        REFUSED(Token.DANGER),
        NO_CONNECTIONS(Token.DANGER),
        UNSERVED(Token.DANGER),
        /** An outage for which the story has no step; see {@link JudgedOutage}. */
        OUTAGE(Token.DANGER),
        /** The servers did not tell whether they serve clients. */
        UNKNOWN(Token.WARN),
        SERVED(Token.OK);

        public final Token colour;

        Kind(Token colour) {
            this.colour = colour;
        }

        /** Whether a viewer concludes from this phase that clients are served. */
        public boolean looksWell() {
            return colour == Token.LINE_STRONG && this != BEFORE && this != BETWEEN
                    || colour == Token.OK
                    || this == PROMOTED;
        }

        boolean isFailoverPhase() {
            return compareTo(OFF) >= 0 && compareTo(PROMOTED) <= 0;
        }
    }

    long micros() {
        return toMicros - fromMicros;
    }

    /** The phases of a timeline up to a moment: the time before its latest incident, then the phases of that incident. Never empty. */
    public static List<Phase> of(Timeline timeline, long endMicros) {
        long begin = Math.min(timeline.startMicros(), endMicros);
        Optional<FailoverStory> story = FailoverStory.ofLatestOutage(timeline, endMicros);
        DeploymentSnapshot last = timeline.snapshotAt(endMicros);
        List<ProbeReport.Interruption> interruptions = last.probe().interruptions();
        if (story.isEmpty()) {
            // slots may have been missing since the first poll
            return lacksSlots(last) && !last.topology().assignedSlots().isEmpty()
                    ? List.of(new Phase(Kind.UNSERVED, begin, endMicros))
                    : sinceRepair(timeline, begin, endMicros)
                            .orElseGet(() -> ClientOutages.withoutIncident(interruptions, begin, endMicros));
        }
        long start = story.get().startMicros();
        List<StoryStep> steps = PhaseSteps.of(story.get(), timeline, last);
        // if the first step was left out, a replica had failed before the master did
        boolean keepsFirstStep = steps.stream()
                .limit(1)
                .allMatch(first -> first == story.get().steps().getFirst());
        boolean wasHealthy =
                keepsFirstStep && wasHealthy(timeline, start) && !ClientOutages.isAnyBefore(interruptions, start);
        Phase whole = new Phase(wasHealthy ? Kind.HEALTHY : Kind.BEFORE, Math.min(begin, start), endMicros);
        List<Phase> phases = of(whole, steps).stream()
                .map(phase -> phase.kind == Kind.FAULT
                                && (steps.stream().noneMatch(PhaseSteps::takesAway)
                                        || PhaseSteps.isHarmlessCut(steps, phase, last))
                        ? new Phase(Kind.IMPAIRED, phase.fromMicros, phase.toMicros)
                        : phase.unlessNoticed(timeline, last))
                .toList();
        return ClientOutages.overlay(
                withUntoldRecovery(withForgottenSuspects(withoutCutWaits(phases), steps, last), timeline).stream()
                        .flatMap(phase -> SentinelResets.interrupt(phase, steps, timeline).stream())
                        .flatMap(phase -> SentinelResets.untilRepointed(phase, steps, timeline).stream())
                        .map(phase -> phase.unlessOnlyReplicas(steps, timeline))
                        .toList(),
                interruptions);
    }

    /**
     * Renames a phase that waits for the nodes to notice a fault, if a stuck failover follows it at once. Its length would claim that they had noticed by then. Leaves
     * it out if both began together.
     */
    private static List<Phase> withoutCutWaits(List<Phase> phases) {
        List<Phase> all = new ArrayList<>(phases);
        for (int i = all.size() - 2; i > 0; i--) {
            Phase wait = all.get(i);
            if (all.get(i + 1).kind != Kind.STUCK || wait.kind != Kind.OFF && wait.kind != Kind.FAULT) {
                continue;
            }
            all.set(
                    i,
                    wait.micros() < TOGETHER_MICROS
                            ? new Phase(Kind.STUCK, wait.fromMicros, all.remove(i + 1).toMicros)
                            : new Phase(Kind.EARLIER, wait.fromMicros, wait.toMicros));
        }
        return all;
    }

    /** Ends a failover without a promotion when all servers are well again. No event tells that after SENTINEL RESET, or after an election that a repair has overtaken. */
    private static List<Phase> withUntoldRecovery(List<Phase> phases, Timeline timeline) {
        Phase stuck = phases.getLast();
        boolean isOvertaken = stuck.kind.isFailoverPhase()
                && stuck.kind.compareTo(Kind.SUSPECTED) >= 0
                && stuck.kind != Kind.PROMOTED
                && phases.stream().anyMatch(phase -> phase.kind == Kind.REPAIRED || phase.kind == Kind.BACK);
        if (stuck.kind != Kind.STUCK && !isOvertaken) {
            return phases;
        }
        return timeline.snapshots(stuck.fromMicros + Timeline.FIRST_POLLS_MICROS, stuck.toMicros).reversed().stream()
                .takeWhile(poll -> (isOvertaken || !poll.topology().has(Capability.BUS)) && isWell(poll))
                .map(DeploymentSnapshot::timeMicros)
                .reduce((later, earlier) -> earlier)
                .map(back -> Stream.concat(
                                phases.stream().limit(phases.size() - 1),
                                Stream.of(
                                        new Phase(stuck.kind, stuck.fromMicros, back),
                                        new Phase(Kind.BACK, back, stuck.toMicros)))
                        .toList())
                .orElse(phases);
    }

    /** Ends a suspicion at SENTINEL RESET, for which a Sentinel sends no -sdown. */
    private static List<Phase> withForgottenSuspects(
            List<Phase> phases, List<StoryStep> steps, DeploymentSnapshot now) {
        Phase last = phases.getLast();
        if (last.kind != Kind.SUSPECTED && last.kind != Kind.FAILED && last.kind != Kind.ELECTION || !isWell(now)) {
            return phases;
        }
        List<Phase> all = new ArrayList<>(phases);
        SentinelResets.rest(steps, now, last).ifPresent(after -> {
            all.set(all.size() - 1, new Phase(last.kind, last.fromMicros, after.fromMicros));
            all.add(after);
        });
        return all;
    }

    private static boolean isWell(DeploymentSnapshot poll) {
        return !lacksSlots(poll)
                && !poll.topology().masters().isEmpty()
                && poll.sentinels().all().stream().allMatch(SentinelReports.SentinelReport::answers)
                && poll.topology().nodes().stream()
                        .allMatch(node -> poll.answers(node.id()) && !isSuspected(node, poll));
    }

    /** Renames a wait for suspicion if the nodes that are off or paused now were suspected before it, for example because they were cut off. */
    private Phase unlessNoticed(Timeline timeline, DeploymentSnapshot now) {
        if (kind != Kind.OFF && kind != Kind.FAULT) {
            return this;
        }
        DeploymentSnapshot then = timeline.snapshotAt(fromMicros - 1);
        if (SplitBrain.isUnwatched(then)) {
            // plain replication has no suspicion to wait for
            return new Phase(Kind.EARLIER, fromMicros, toMicros);
        }
        ProcessState stopped = kind == Kind.OFF ? ProcessState.KILLED : ProcessState.PAUSED;
        List<ClusterNode> hit = then.topology().nodes().stream()
                .filter(node -> now.process(node.id()) == stopped)
                .toList();
        boolean isNoticed = !hit.isEmpty()
                && hit.stream().allMatch(node -> isSuspected(node, then) || then.isUnknownToOthers(node.id()));
        return isNoticed ? new Phase(kind == Kind.OFF ? Kind.OFF_NOTICED : Kind.EARLIER, fromMicros, toMicros) : this;
    }

    /** Renames a failure that has hit no master, because red means that clients are not served. */
    private Phase unlessOnlyReplicas(List<StoryStep> steps, Timeline timeline) {
        if (kind != Kind.OFF && kind != Kind.FAULT && kind != Kind.SILENT && kind != Kind.EARLIER) {
            return this;
        }
        DeploymentSnapshot end = timeline.snapshotAt(toMicros);
        boolean isServed = !lacksSlots(end)
                && end.topology().masters().stream().noneMatch(master -> end.isLostMaster(master.id()));
        return isServed && PhaseSteps.hitOnlyReplicas(steps, this, timeline)
                ? new Phase(Kind.REPLICA_DOWN, fromMicros, toMicros)
                : this;
    }

    private static boolean isSuspected(ClusterNode node, DeploymentSnapshot then) {
        return !then.sentinels().reportingDown(node.address()).isEmpty()
                || then.views().values().stream()
                        .flatMap(view -> view.node(node.id()).stream())
                        .anyMatch(seen -> !seen.isUsable());
    }

    /** The phases of real servers whose slots were not all served from the first poll until a repair. A lab passes through that state when it starts. */
    private static Optional<List<Phase>> sinceRepair(Timeline timeline, long beginMicros, long endMicros) {
        DeploymentSnapshot first = timeline.snapshotAt(beginMicros);
        boolean isReal = first.hosts().stream().allMatch(host -> host.state() == ProcessState.UNKNOWN);
        if (!isReal || !lacksSlots(first) || first.topology().assignedSlots().isEmpty()) {
            return Optional.empty();
        }
        return timeline.events(beginMicros, endMicros).stream()
                .filter(event ->
                        event instanceof TraceEvent.CoverageChanged change && change.coveredSlots() == HashSlot.COUNT)
                .map(TraceEvent::timeMicros)
                .findFirst()
                .filter(served -> served - beginMicros > Timeline.FIRST_POLLS_MICROS)
                .map(served -> List.of(
                        new Phase(Kind.UNSERVED, beginMicros, served), new Phase(Kind.SERVED, served, endMicros)));
    }

    /** Merges the oldest phases of the incident into one of the kind {@link Kind#EARLIER} until the labels fit side by side. The widths may have any one unit. */
    static List<Phase> fitting(List<Phase> phases, ToDoubleFunction<Phase> labelWidth, double width) {
        List<Phase> kept = new ArrayList<>(phases);
        while (kept.size() > 2 && kept.stream().mapToDouble(labelWidth).sum() > width) {
            // the time before the incident goes last, so that a failure never turns grey while there is room for it
            int oldest = kept.size() > 3 ? 1 : 0;
            boolean isOfReplicas =
                    kept.get(oldest).kind == Kind.REPLICA_DOWN && kept.get(oldest + 1).kind.colour != Token.DANGER;
            Kind merged = isOfReplicas ? Kind.REPLICA_DOWN : Kind.EARLIER;
            kept.set(
                    oldest,
                    new Phase(
                            oldest == 0 ? Kind.BEFORE : merged,
                            kept.get(oldest).fromMicros,
                            kept.remove(oldest + 1).toMicros));
        }
        return kept;
    }

    /** Whether nothing had gone wrong before an incident, in all the time that the bar shows. */
    private static boolean wasHealthy(Timeline timeline, long startMicros) {
        DeploymentSnapshot before = timeline.snapshotAt(startMicros - 1);
        return FailoverStory.latestStartMicros(timeline, startMicros - 1).isEmpty()
                && !before.nodes().isEmpty()
                && !lacksSlots(before)
                && !lacksSlots(timeline.snapshotAt(timeline.startMicros()))
                && before.refusals().isEmpty()
                && before.nodes().keySet().stream().allMatch(before::answers);
    }

    private static boolean lacksSlots(DeploymentSnapshot snapshot) {
        return snapshot.topology().has(Capability.SLOTS)
                && snapshot.health().coveredSlots().size() < HashSlot.COUNT;
    }

    /** Splits a period at the story steps that begin a phase. */
    static List<Phase> of(Phase whole, List<StoryStep> steps) {
        List<Phase> phases = new ArrayList<>(List.of(whole));
        boolean losesMaster = steps.stream().anyMatch(Phase::isLoss);
        Set<NodeId> lost = new HashSet<>();
        // without injected faults, failures in quick succession form one story, and each passes through the phases
        // again
        int firstOfFailure = 0;
        // a master that an earlier failure has replaced can stay away, and does not prolong the next one
        Set<NodeId> replaced = Set.of();
        for (StoryStep step : steps) {
            boolean isPromoted = phases.stream().skip(firstOfFailure).anyMatch(phase -> phase.kind == Kind.PROMOTED);
            boolean mayBeFormerMaster = isPromoted && isAboutReplica(step);
            if (losesMaster && isReplicaOrSentinelSdown(step) && !mayBeFormerMaster) {
                continue;
            }

            if (isNewLoss(step, lost)
                    && phases.stream().skip(firstOfFailure).anyMatch(phase -> isRecovery(phase.kind))) {
                firstOfFailure = phases.size();
                replaced = new HashSet<>(lost);
                lostNode(step).ifPresent(replaced::remove);
            }
            if (kind(step).equals(Optional.of(Kind.ANSWERS)) && !replaced.containsAll(lost) && !isPromoted) {
                // one node answers again, but the failure goes on
                continue;
            }
            List<Phase> ofFailure = List.copyOf(phases.subList(firstOfFailure, phases.size()));
            kind(step)
                    .filter(kind -> ofFailure.isEmpty() || beginsNewPhase(kind, ofFailure))
                    .ifPresent(kind -> {
                        Phase last = phases.removeLast();
                        // a replica waits from the moment at which its master is declared failed
                        boolean replacesLast = kind == Kind.WAITING && last.kind == Kind.FAILED;
                        long from = replacesLast
                                ? last.fromMicros
                                : Math.clamp(step.timeMicros(), last.fromMicros, last.toMicros);
                        if (!replacesLast) {
                            phases.add(new Phase(last.kind, last.fromMicros, from));
                        }
                        phases.add(new Phase(kind, from, last.toMicros));
                    });
        }
        return Outages.overlay(withRegainedMajority(phases, steps), steps);
    }

    /** Ends the phase without a majority when enough silent masters answer again. The masters that are left are then only silent. */
    private static List<Phase> withRegainedMajority(List<Phase> phases, List<StoryStep> steps) {
        if (steps.stream().anyMatch(step -> step.kind() == StoryKind.NO_REPLICA)) {
            return phases;
        }
        List<Phase> all = phases;
        Set<Optional<NodeId>> silent = new HashSet<>();
        long missingVotes = 0;
        for (StoryStep step : steps) {
            if (step.kind() == StoryKind.SILENT) {
                silent.add(step.subject());
            } else if (step.kind() == StoryKind.NO_MAJORITY) {
                missingVotes = step.needed() - step.count();
            } else if (step.kind() == StoryKind.ANSWERS && silent.remove(step.subject()) && --missingVotes == 0) {
                all = all.stream()
                        .flatMap(phase -> phase.unstuckAt(step.timeMicros()))
                        .toList();
            }
        }
        return all;
    }

    private Stream<Phase> unstuckAt(long micros) {
        return kind == Kind.STUCK && fromMicros < micros && micros < toMicros
                ? Stream.of(new Phase(kind, fromMicros, micros), new Phase(Kind.SILENT, micros, toMicros))
                : Stream.of(this);
    }

    /** Whether a phase ends a failure: a replica was promoted, the fault was repaired, or the node is back. */
    private static boolean isRecovery(Kind kind) {
        return kind.compareTo(Kind.PROMOTED) >= 0 && kind != Kind.STUCK;
    }

    /** Whether a step loses a node that was not lost already, and updates the set. A Sentinel that starts late reports an old loss again. */
    private static boolean isNewLoss(StoryStep step, Set<NodeId> lost) {
        Optional<NodeId> node = lostNode(step);
        if (kind(step).equals(Optional.of(Kind.ANSWERS)) && !isReplicaOrSentinelSdown(step)
                || step.kind() == StoryKind.RETURNED_AS_REPLICA) {
            node.ifPresent(lost::remove);
        }
        return isLoss(step) && node.map(lost::add).orElse(true);
    }

    static Optional<NodeId> lostNode(StoryStep step) {
        return step.subject()
                .or(() -> step.news().flatMap(ParsedSentinelEvent::subject).map(AddressId::of));
    }

    /** Whether a node stops answering, or a Sentinel marks a master as SDOWN. */
    private static boolean isLoss(StoryStep step) {
        return step.kind() == StoryKind.SILENT
                || step.news()
                        .filter(news ->
                                news.event().equals("+sdown") && news.type().equals("master"))
                        .isPresent();
    }

    /** Whether Sentinels lose or find a replica or another Sentinel. That says nothing about the master. */
    private static boolean isReplicaOrSentinelSdown(StoryStep step) {
        return step.news()
                .filter(news -> news.event().endsWith("sdown")
                        && List.of("slave", "sentinel").contains(news.type()))
                .isPresent();
    }

    /** Whether a step is about a replica. After a promotion, Sentinels call the former master a replica too. */
    static boolean isAboutReplica(StoryStep step) {
        return step.news().filter(news -> news.type().equals("slave")).isPresent();
    }

    /** Whether a step begins a new phase. Many nodes take the same steps at different times, and only the first one counts. */
    private static boolean beginsNewPhase(Kind kind, List<Phase> phases) {
        if (phases.getLast().kind == Kind.STUCK) {
            return isRecovery(kind);
        }
        if (phases.getLast().kind == Kind.BACK && kind.isFailoverPhase() && kind.compareTo(Kind.WAITING) >= 0) {
            // an election without a failure is planned, such as that of a repair which restores the first masters
            return false;
        }
        return phases.stream().map(Phase::kind).noneMatch(earlier -> switch (kind) {
            case FAULT, SILENT -> earlier.isFailoverPhase();
            // other phases end by steps of their own
            case SERVED -> true;
            case ANSWERS -> earlier.compareTo(Kind.REPAIRED) >= 0 && earlier != Kind.STUCK;
            case REPAIRED, FORGOTTEN, RESTARTED, EMPTIED, BACK, STUCK -> earlier == kind;
            default -> earlier.isFailoverPhase() && earlier.compareTo(kind) >= 0;
        });
    }

    private static Optional<Kind> kind(StoryStep step) {
        boolean kills = step.fault()
                .filter(fault -> fault instanceof Fault.KillHost || fault instanceof Fault.KillNode)
                .isPresent();
        return switch (step.kind()) {
            case FAULT -> Optional.of(kills ? Kind.OFF : Kind.FAULT);
            case SILENT -> Optional.of(Kind.SILENT);
            case RESTARTED -> Optional.of(Kind.RESTARTED);
            case PFAIL -> Optional.of(Kind.SUSPECTED);
            case FAIL_AGREED -> Optional.of(Kind.FAILED);
            case ELECTION_SCHEDULED -> Optional.of(Kind.WAITING);
            case ELECTION_STARTED -> Optional.of(Kind.ELECTION);
            case PROMOTED -> Optional.of(Kind.PROMOTED);
            case REPAIR -> Optional.of(Kind.REPAIRED);
            case ANSWERS, PFAIL_CLEARED -> Optional.of(Kind.ANSWERS);
            case FORGOTTEN -> Optional.of(Kind.FORGOTTEN).filter(any -> step.count() == 0);
            case RETURNED_EMPTY, PROMOTED_EMPTY -> Optional.of(Kind.EMPTIED);
            case NO_REPLICA, NO_MAJORITY, TOO_FEW_SENTINELS -> Optional.of(Kind.STUCK);
            case ALL_RETURNED -> Optional.of(Kind.BACK);
            case SLOTS_COVERED -> Optional.of(Kind.SERVED);
            case SENTINEL_EVENT -> step.news().flatMap(news -> kind(news.event()));
            default -> Optional.empty();
        };
    }

    private static Optional<Kind> kind(String event) {
        return switch (event) {
            case "+sdown" -> Optional.of(Kind.SUSPECTED);
            case "+odown" -> Optional.of(Kind.FAILED);
            case "+try-failover", "+vote-for-leader" -> Optional.of(Kind.ELECTION);
            case "+selected-slave" -> Optional.of(Kind.PROMOTION);
            case "+promoted-slave", "+switch-master" -> Optional.of(Kind.PROMOTED);
            case "-failover-abort-no-good-slave" -> Optional.of(Kind.STUCK);
            case "-sdown" -> Optional.of(Kind.ANSWERS);
            default -> Optional.empty();
        };
    }
}
