package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.Disruption;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.timeline.Phase.Kind;

/** Names the periods between the steps of a failover. A name says what the nodes were doing, and nothing about clients. */
final class PhaseLabels {
    /** The processes of one host stop within this time. */
    private static final long TOGETHER_MICROS = 100_000;

    private final Timeline timeline;
    private final List<Disruption> disruptions;
    private final List<Phase> labels = new ArrayList<>();
    private final Set<NodeId> lost = new HashSet<>();

    /** Without injected faults, failures in quick succession form one story, and each passes through the phases again. */
    private int firstOfFailure;

    /** A master that an earlier failure has replaced can stay away, and does not prolong the next one. */
    private Set<NodeId> replaced = Set.of();

    private int missingVotes;

    PhaseLabels(Timeline timeline, List<Disruption> disruptions) {
        this.timeline = timeline;
        this.disruptions = disruptions;
    }

    /** Splits a period at the steps that begin a phase. Call it once. */
    List<Phase> of(Phase whole, List<StoryStep> steps) {
        labels.add(whole);
        DeploymentSnapshot before = timeline.snapshotAt(whole.fromMicros() - 1);
        boolean losesMaster = steps.stream().anyMatch(PhaseLabels::isLoss);
        for (StoryStep step : steps) {
            boolean mayBeFormerMaster = has(Kind.PROMOTED)
                    && step.news().filter(news -> news.type().equals("slave")).isPresent();
            if (!(losesMaster && isReplicaOrSentinelSdown(step) && !mayBeFormerMaster)
                    && !isBesideLostMaster(step)
                    && !isOldNews(step, before)) {
                accept(step);
            }
        }
        endWhenAllAreWell();
        for (int i = labels.size() - 1; i > 0; i--) {
            nameWait(i, steps);
        }
        return labels;
    }

    private void accept(StoryStep step) {
        if (isNewLoss(step) && ofFailure().stream().anyMatch(PhaseLabels::isRecovery)) {
            firstOfFailure = labels.size();
            replaced = new HashSet<>(lost);
            lostNode(step).ifPresent(replaced::remove);
        }
        Kind kind = kind(step).orElse(null);
        Kind last = labels.getLast().kind();
        if (kind == Kind.STUCK) {
            missingVotes =
                    step.kind() == StoryKind.NO_MAJORITY && missingVotes >= 0 ? step.needed() - step.count() : -1;
        }
        if (kind == Kind.ANSWERS && !replaced.containsAll(lost) && !has(Kind.PROMOTED)) {
            // one node answers again, but the failure goes on
            if (last == Kind.STUCK && missingVotes > 0 && --missingVotes == 0) {
                begin(Kind.SILENT, step.timeMicros());
            }
        } else if (kind == Kind.RESET) {
            if (last.isFailing() && last.compareTo(Kind.SUSPECTED) >= 0) {
                begin(kind, step.timeMicros());
                firstOfFailure = labels.size();
            }
        } else if (kind != null && (ofFailure().isEmpty() || beginsNewPhase(kind))) {
            begin(kind, step.timeMicros());
        }
    }

    private void begin(Kind kind, long micros) {
        Phase last = labels.removeLast();
        // a replica waits from the moment at which its master is declared failed
        if (kind == Kind.WAITING && last.kind() == Kind.FAILED) {
            labels.add(last.named(kind));
        } else {
            long from = Math.clamp(micros, last.fromMicros(), last.toMicros());
            labels.addAll(List.of(last.until(from), new Phase(kind, from, last.toMicros())));
        }
    }

    private List<Kind> ofFailure() {
        return labels.stream().skip(firstOfFailure).map(Phase::kind).toList();
    }

    private boolean has(Kind kind) {
        return ofFailure().contains(kind);
    }

    /** Many nodes take the same steps at different times, and only the first one counts. */
    private boolean beginsNewPhase(Kind kind) {
        Kind last = labels.getLast().kind();
        if (last == Kind.STUCK) {
            return isRecovery(kind);
        } else if (last == Kind.BACK && kind.isFailoverPhase() && kind.compareTo(Kind.WAITING) >= 0) {
            // an election without a failure is planned, such as that of a repair which restores the first masters
            return false;
        }
        return ofFailure().stream().noneMatch(earlier -> switch (kind) {
            case FAULT, SILENT -> earlier.isFailoverPhase();
            case ANSWERS -> earlier.compareTo(Kind.REPAIRED) >= 0 && earlier != Kind.STUCK;
            case REPAIRED, FORGOTTEN, RESTARTED, EMPTIED, BACK, STUCK -> earlier == kind;
            default -> earlier.isFailoverPhase() && earlier.compareTo(kind) >= 0;
        });
    }

    /** Whether a replica or a Sentinel fails while a master is lost. The phases are then those of the master. */
    private boolean isBesideLostMaster(StoryStep step) {
        DeploymentSnapshot then = timeline.snapshotAt(step.timeMicros() - 1);
        return Set.of(StoryKind.SILENT, StoryKind.PFAIL, StoryKind.FAIL_AGREED).contains(step.kind())
                && step.subject()
                        .filter(node -> then.sentinels().byKey(node).isPresent()
                                || then.topology()
                                        .node(node)
                                        .filter(ClusterNode::isReplica)
                                        .isPresent())
                        .isPresent()
                && disruptions.stream().anyMatch(one -> one.has(Cause.LOST) && one.lastsAt(step.timeMicros()));
    }

    /** A Sentinel that was away learns of an earlier promotion, and Sentinels report a former master again as a replica. */
    private static boolean isOldNews(StoryStep step, DeploymentSnapshot before) {
        return step.news()
                .flatMap(news -> lostNode(step)
                        .flatMap(before.topology()::node)
                        .filter(server -> switch (news.event()) {
                            case "+switch-master" -> server.isMaster();
                            case "+sdown" ->
                                news.type().equals("slave") && before.process(server.id()) == ProcessState.KILLED;
                            default -> false;
                        }))
                .isPresent();
    }

    /** Ends a failover without a promotion when all servers are well again. No event tells that after an election that a repair has overtaken. */
    private void endWhenAllAreWell() {
        Phase last = labels.getLast();
        if (last.kind().isFailing() && last.kind().compareTo(Kind.SUSPECTED) >= 0) {
            timeline.snapshots(last.fromMicros() + Timeline.FIRST_POLLS_MICROS, last.toMicros()).reversed().stream()
                    .takeWhile(PhaseLabels::isWell)
                    .reduce((_, earlier) -> earlier)
                    .ifPresent(first -> begin(Kind.BACK, first.timeMicros()));
        }
    }

    private static boolean isWell(DeploymentSnapshot poll) {
        return !poll.topology().masters().isEmpty()
                && poll.sentinels().all().stream().allMatch(SentinelReports.SentinelReport::answers)
                && poll.topology().nodes().stream()
                        .allMatch(node -> poll.answers(node.id()) && !isSuspected(node, poll));
    }

    /** Renames a phase that says "not yet noticed", if nobody is going to notice its fault, or all have done so before. */
    private void nameWait(int index, List<StoryStep> steps) {
        Phase wait = labels.get(index);
        if (wait.kind() != Kind.OFF && wait.kind() != Kind.FAULT) {
            return;
        }
        DeploymentSnapshot then = timeline.snapshotAt(wait.fromMicros() - 1);
        DeploymentSnapshot now = timeline.snapshotAt(labels.getLast().toMicros());
        ProcessState stopped = wait.kind() == Kind.OFF ? ProcessState.KILLED : ProcessState.PAUSED;
        List<ClusterNode> hit = then.topology().nodes().stream()
                .filter(node -> now.process(node.id()) == stopped)
                .toList();
        boolean isCutShort = index + 1 < labels.size() && labels.get(index + 1).kind() == Kind.STUCK;
        boolean takesNodesAway = steps.stream()
                .anyMatch(step -> step.kind() == StoryKind.PFAIL
                        || isLoss(step)
                        || step.fault()
                                .filter(fault -> fault instanceof Fault.OfProcesses
                                        || fault instanceof Fault.Cut && !then.isUnwatched())
                                .isPresent());
        if (!takesNodesAway) {
            labels.set(index, wait.named(Kind.IMPAIRED));
        } else if (!hit.isEmpty()
                && !then.isUnwatched()
                && hit.stream().allMatch(node -> isSuspected(node, then) || then.isUnknownToOthers(node.id()))) {
            labels.set(index, wait.named(wait.kind() == Kind.OFF ? Kind.OFF_NOTICED : Kind.EARLIER));
        } else if (isCutShort || then.isUnwatched()) {
            labels.set(index, wait.named(isCutShort && wait.micros() < TOGETHER_MICROS ? Kind.STUCK : Kind.EARLIER));
        }
    }

    private static boolean isSuspected(ClusterNode node, DeploymentSnapshot then) {
        return !then.sentinels().reportingDown(node.address()).isEmpty()
                || then.views().values().stream()
                        .flatMap(view -> view.node(node.id()).stream())
                        .anyMatch(seen -> !seen.isUsable());
    }

    /** Whether a phase ends a failure: a replica was promoted, the fault was repaired, or the node is back. */
    private static boolean isRecovery(Kind kind) {
        return kind.compareTo(Kind.PROMOTED) >= 0 && kind != Kind.STUCK;
    }

    /** Whether a step loses a node that was not lost already, and updates the set. A Sentinel that starts late reports an old loss again. */
    private boolean isNewLoss(StoryStep step) {
        Optional<NodeId> node = lostNode(step);
        if (kind(step).equals(Optional.of(Kind.ANSWERS)) && !isReplicaOrSentinelSdown(step)
                || step.kind() == StoryKind.RETURNED_AS_REPLICA) {
            node.ifPresent(lost::remove);
        }
        return isLoss(step) && node.map(lost::add).orElse(true);
    }

    private static Optional<NodeId> lostNode(StoryStep step) {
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

    private static Optional<Kind> kind(StoryStep step) {
        boolean kills = step.fault().filter(Fault::endsProcesses).isPresent();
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
            case "+reset-master", "-monitor" -> Optional.of(Kind.RESET);
            case "-sdown" -> Optional.of(Kind.ANSWERS);
            default -> Optional.empty();
        };
    }
}
