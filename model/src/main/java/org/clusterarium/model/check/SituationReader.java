package org.clusterarium.model.check;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.check.LossForecast.ShardOutcome;
import org.clusterarium.model.check.Situation.Split.Writes;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.model.trace.Timeline;

/** Derives a cluster's {@link Situation} at one moment from its snapshot and the steps of its latest failover. */
final class SituationReader {
    /** A takeover counts as overdue after this time. A replica requests votes within a second of FAIL, plus a second for each better replica. */
    private static final long MAX_TAKEOVER_MICROS = 5_000_000;

    private static final Set<StoryKind> OF_ELECTION =
            Set.of(StoryKind.ELECTION_SCHEDULED, StoryKind.ELECTION_STARTED, StoryKind.VOTE);

    private final DeploymentSnapshot shown;
    private final ClusterTopology topology;
    private final long now;
    private final Set<NodeId> dead;
    private final List<StoryStep> steps;
    private final List<String> cutOff;
    private final Timeline timeline;

    SituationReader(Timeline timeline, DeploymentSnapshot shown, long now) {
        this.timeline = timeline;
        this.shown = shown;
        this.now = now;
        topology = shown.topology();
        dead = LossForecast.dead(ShownMoments.withStops(shown, timeline, now));
        cutOff = LastingFaults.at(timeline, now).cutOff().stream().sorted().toList();
        steps = FailoverStory.latest(timeline, now).map(FailoverStory::steps).orElse(List.of());
    }

    Situation read() {
        RivalOwners rivals = RivalOwners.of(shown);
        if (rivals.slots().size() > 1) {
            return split(rivals);
        }
        for (ClusterNode master : topology.masters()) {
            SlotSet orphaned = shown.orphanedSlots(master);
            if (!orphaned.isEmpty()) {
                return new Situation.Orphaned(master.id(), orphaned);
            }
        }
        LossForecast forecast = LossForecast.of(shown, dead);
        if (!forecast.shards().isEmpty()) {
            return forecast.hasMajority() || !topology.has(Capability.ELECTION)
                    ? whenMastersLost(forecast)
                    : new Situation.NoMajority(forecast.votes());
        }
        SlotSet holes = SlotSet.ALL.minus(topology.assignedSlots());
        if (holes.size() == HashSlot.COUNT && topology.nodes().size() > 1 && shown.knowEachOther()) {
            return new Situation.Met(topology.nodes().size());
        }
        if (!holes.isEmpty()) {
            return new Situation.Unassigned(holes);
        }
        int refused = shown.slotsWith(service ->
                        service instanceof Service.Refused it && it.cause().stopsAnswers())
                .size();
        if (refused > 0) {
            return new Situation.Refused(refused);
        }
        SlotSet unknown = shown.unreadSlots();
        List<NodeId> unread = topology.owners().stream()
                .filter(owner -> !owner.slots().and(unknown).isEmpty())
                .map(ClusterNode::id)
                .toList();
        if (!unread.isEmpty()) {
            return new Situation.Unread(unread);
        }
        List<NodeId> refusing = shown.refusingMasters().entrySet().stream()
                .filter(master -> master.getValue() != Cause.ACL_READS)
                .map(Map.Entry::getKey)
                .toList();
        if (!refusing.isEmpty()) {
            return new Situation.ReadOnly(refusing);
        }
        int timingOut = ClientTimeouts.slots(shown, timeline).size();
        if (timingOut > 0) {
            return new Situation.Refused(timingOut);
        }
        return topology.owners().stream()
                .flatMap(owner -> SlotCheck.lostTargets(owner, topology).stream())
                .findFirst()
                .<Situation>map(Situation.Misdirected::new)
                .orElseGet(this::whenAllSlotsServed);
    }

    private Situation split(RivalOwners rivals) {
        List<NodeId> byEpoch = List.copyOf(rivals.slots().keySet());
        NodeId older = byEpoch.getFirst();
        boolean isCutOff = topology.node(older).filter(shown::isCutOff).isPresent();

        // after a move, the old master can have several rivals
        SlotSet own = rivals.slots().getOrDefault(older, SlotSet.EMPTY);
        Map.Entry<NodeId, SlotSet> rival = rivals.slots().entrySet().stream()
                .skip(1)
                .max(Comparator.comparingInt(other -> other.getValue().and(own).size()))
                .orElseThrow();
        boolean bothWrite = shown.rivals().containsAll(List.of(older, rival.getKey()));
        Writes writes = isCutOff ? Writes.REFUSED : bothWrite ? Writes.ACCEPTED : Writes.UNKNOWN;
        return new Situation.Split(older, rival.getKey(), rival.getValue().and(own), writes);
    }

    /** The situation when masters are lost. A running failover takes precedence over shards that cannot recover. */
    private Situation whenMastersLost(LossForecast forecast) {
        List<ShardOutcome> waiting = forecast.shards().stream()
                .filter(fate -> !fate.candidates().isEmpty())
                .toList();
        if (waiting.isEmpty()) {
            List<NodeId> lost = masters(forecast.shards());
            return lost.stream().allMatch(this::hasReturned)
                    ? new Situation.Returned(lost)
                    : new Situation.Abandoned(lost, forecast.gone());
        }
        for (ShardOutcome fate : waiting) {
            Optional<StoryStep> election = leadingElection(fate.master());
            if (election.isPresent() && !hasReturned(fate.master())) {
                return ofElection(election.get(), fate.master(), forecast);
            }
        }
        List<NodeId> returned =
                masters(waiting).stream().filter(this::hasReturned).toList();
        if (!returned.isEmpty()) {
            return new Situation.Returned(returned);
        }
        return beforeElection(waiting, forecast.votes());
    }

    /** The latest step of the election for a master's successor. Of several replicas that wait, the one whose timer ends first leads. */
    private Optional<StoryStep> leadingElection(NodeId master) {
        Map<NodeId, StoryStep> timers = new TreeMap<>();
        Optional<StoryStep> voting = Optional.empty();
        for (StoryStep step : steps) {
            if (!OF_ELECTION.contains(step.kind()) || !isCandidate(step, master)) {
                continue;
            }
            if (step.kind() == StoryKind.ELECTION_SCHEDULED) {
                timers.put(step.actor().orElseThrow(), step);
            } else {
                timers.clear();
                voting = Optional.of(step);
            }
        }
        timers.keySet().removeAll(dead);
        return timers.isEmpty()
                ? voting
                : timers.values().stream()
                        .min(Comparator.comparingLong(step -> step.timeMicros() + step.durationMicros()));
    }

    private Situation beforeElection(List<ShardOutcome> waiting, Voters voters) {
        List<NodeId> failed = masters(waiting).stream()
                .filter(master -> failAgreedStep(master).isPresent() || has(master, NodeFlag.FAIL))
                .toList();
        if (!failed.isEmpty()) {
            boolean isOverdue = failAgreedStep(failed.getFirst())
                    .filter(step -> now - step.timeMicros() > MAX_TAKEOVER_MICROS)
                    .isPresent();
            return isOverdue
                    ? new Situation.Overdue(failed)
                    : new Situation.Agreed(failed, agreeingVoters(failed.getFirst()), voters);
        }
        List<NodeId> suspected = masters(waiting).stream()
                .filter(master -> firstSuspicion(master).isPresent() || has(master, NodeFlag.PFAIL))
                .toList();
        return suspected.isEmpty()
                ? new Situation.Silent(masters(waiting), voters)
                : new Situation.Suspected(
                        suspected, firstSuspicion(suspected.getFirst()).flatMap(StoryStep::actor), voters);
    }

    private Situation ofElection(StoryStep last, NodeId master, LossForecast forecast) {
        NodeId candidate = last.actor().orElseThrow();
        if (last.kind() == StoryKind.ELECTION_SCHEDULED) {
            long rest = Math.max(0, last.timeMicros() + last.durationMicros() - now);
            return new Situation.Scheduled(List.of(master), agreeingVoters(master), forecast.votes(), candidate, rest);
        }
        // a lab's candidate counts a vote when it arrives; logs show only that it was given
        boolean counts = shown.process(candidate) != ProcessState.UNKNOWN;
        Set<NodeId> voted = steps.stream()
                .filter(step -> !counts || step.needed() > 0)
                .filter(step -> step.kind() == StoryKind.VOTE
                        && step.actor().equals(last.actor())
                        && step.epoch() == last.epoch())
                .flatMap(step -> step.subject().stream())
                .collect(Collectors.toSet());
        // a master has one vote in each epoch
        Set<NodeId> taken = steps.stream()
                .filter(step -> step.kind() == StoryKind.VOTE
                        && !step.actor().equals(last.actor())
                        && step.epoch() == last.epoch())
                .flatMap(step -> step.subject().stream())
                .collect(Collectors.toSet());
        List<NodeId> awaited = topology.owners().stream()
                .map(ClusterNode::id)
                .filter(voter -> !voted.contains(voter)
                        && !taken.contains(voter)
                        && !forecast.lost().contains(voter))
                .toList();
        int needed = forecast.votes().needed();
        // show no more votes than needed, because the candidate stops counting when it has won
        return new Situation.Voting(candidate, Math.min(voted.size(), needed), needed, awaited);
    }

    private Situation whenAllSlotsServed() {
        Optional<StoryStep> promotion = last(step -> step.kind() == StoryKind.PROMOTED
                && step.subject().filter(dead::contains).isPresent()
                // the successor may have died or lost its slots since
                && step.actor()
                        .filter(successor -> !dead.contains(successor)
                                && !topology.slotsOf(successor).isEmpty())
                        .isPresent());
        if (promotion.isPresent()) {
            return new Situation.Replaced(
                    promotion.get().subject().orElseThrow(),
                    promotion.get().actor().orElseThrow());
        } else if (!dead.isEmpty()) {
            return new Situation.Away(List.copyOf(dead));
        } else if (!cutOff.isEmpty()) {
            return new Situation.CutOff(cutOff);
        }
        return topology.nodes().stream()
                .filter(node -> node.isReplica()
                        && shown.answers(node.id())
                        && !Objects.requireNonNull(shown.nodes().get(node.id())).masterLinkUp())
                .flatMap(node ->
                        node.masterId().stream().<Situation>map(master -> new Situation.Copying(node.id(), master)))
                .findFirst()
                .orElseGet(Situation.Served::new);
    }

    private static List<NodeId> masters(List<ShardOutcome> fates) {
        return fates.stream().map(ShardOutcome::master).toList();
    }

    private boolean has(NodeId node, NodeFlag flag) {
        return topology.node(node).filter(known -> known.has(flag)).isPresent();
    }

    private boolean isCandidate(StoryStep step, NodeId master) {
        return step.actor()
                .flatMap(topology::node)
                .flatMap(ClusterNode::masterId)
                .filter(master::equals)
                .isPresent();
    }

    /** Whether a master came back after it was flagged FAIL. */
    private boolean hasReturned(NodeId master) {
        long failedAt = failAgreedStep(master).map(StoryStep::timeMicros).orElse(Long.MAX_VALUE);
        return !dead.contains(master)
                && last(step -> (step.kind() == StoryKind.REPAIR || step.kind() == StoryKind.ANSWERS)
                                && step.timeMicros() > failedAt)
                        .isPresent();
    }

    private int agreeingVoters(NodeId master) {
        return failAgreedStep(master).map(StoryStep::count).orElse(0);
    }

    private Optional<StoryStep> failAgreedStep(NodeId master) {
        return lastStepAbout(StoryKind.FAIL_AGREED, master);
    }

    private Optional<StoryStep> firstSuspicion(NodeId master) {
        // the first suspicion, which the picture shows too
        return steps.stream()
                .filter(step -> step.kind() == StoryKind.PFAIL && step.subject().equals(Optional.of(master)))
                .findFirst();
    }

    private Optional<StoryStep> lastStepAbout(StoryKind kind, NodeId subject) {
        return last(step ->
                step.kind() == kind && step.subject().filter(subject::equals).isPresent());
    }

    private Optional<StoryStep> last(Predicate<StoryStep> wanted) {
        List<StoryStep> found = steps.stream().filter(wanted).toList();
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getLast());
    }
}
