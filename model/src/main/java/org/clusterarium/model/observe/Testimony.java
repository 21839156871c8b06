package org.clusterarium.model.observe;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.clusterarium.model.availability.Evidence;
import org.clusterarium.model.availability.Evidence.Silence;
import org.clusterarium.model.availability.Ledger;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Tolerances;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.SlotSet;

/** Turns the polls of a deployment into evidence, and adds the decision of its {@link Ledger} to each. It asks nothing itself. Not thread-safe. */
public final class Testimony {

    private static final Map<WriteObstacle, Silence> SILENCES = new EnumMap<>(Map.of(
            WriteObstacle.LOGIN, Silence.LOGIN,
            WriteObstacle.LOADING, Silence.LOADING,
            WriteObstacle.BUSY, Silence.BUSY,
            WriteObstacle.NO_CONNECTIONS, Silence.TOO_MANY_CLIENTS));

    private final Ledger ledger = new Ledger();
    private final Map<NodeId, Evidence.Role> roles = new HashMap<>();
    private final Map<NodeId, Long> sentinelMicros = new HashMap<>();
    private Set<NodeId> lastHeard = Set.of();
    private Map<NodeId, NodeStatus> lastStatuses = Map.of();

    /** Judges a snapshot that stands alone, as a state that has lasted for some polls. One that is judged already stays as it is. */
    public static DeploymentSnapshot judgeAlone(DeploymentSnapshot state) {
        if (!state.stretches().isEmpty()) {
            return state;
        }
        Testimony testimony = new Testimony();
        Span earlier = Span.at(state.timeMicros() - Tolerances.PROBE_MICROS);
        state.sentinels().all().stream()
                .filter(SentinelReport::answers)
                .forEach(sentinel -> testimony.ledger.accept(Witnesses.ofSentinel(sentinel, earlier)));
        DeploymentSnapshot judged = state;
        for (long ageMicros : new long[] {Tolerances.answerMicros(1), 2, 1, 0}) {
            Question question = Question.at(Span.at(state.timeMicros() - ageMicros));
            judged = testimony.judge(
                    state, state.nodes().keySet().stream().collect(Collectors.toMap(id -> id, _ -> question)));
        }
        return judged;
    }

    /** Judges a snapshot of which no more is known, such as a recorded one. Each answer then counts for the moment of its arrival. */
    public DeploymentSnapshot judge(DeploymentSnapshot poll) {
        return judge(poll, Map.of());
    }

    /** Returns the poll with the service that the evidence so far proves. Polls must come in the order of time. */
    public DeploymentSnapshot judge(DeploymentSnapshot poll, Map<NodeId, Question> questions) {
        Set<NodeId> changed = new TreeSet<>();
        for (NodeStatus status : poll.nodes().values()) {
            if (hear(poll, status, questionTo(status, poll, questions))) {
                changed.add(status.id());
            }
        }
        Set<NodeId> heard = poll.nodes().keySet().stream()
                .filter(id -> ledger.hears(id, poll.timeMicros()))
                .collect(Collectors.toCollection(TreeSet::new));
        // a report names only the masters that are not heard, so it is made again when they change
        changed.addAll(heard.equals(lastHeard) ? Set.of() : heard);
        for (NodeId witness : changed) {
            NodeStatus status = Objects.requireNonNull(poll.nodes().get(witness));
            Witnesses.Link link = Witnesses.Link.of(status, Optional.ofNullable(lastStatuses.get(witness)));
            Question question = questionTo(status, poll, questions);
            poll.ownRecord(witness)
                    .map(self -> poll.topology().has(Capability.SLOTS)
                            ? Witnesses.ofClusterNode(poll, self, link, question, heard)
                            : Witnesses.ofReplica(poll, self, link, question.at()))
                    .ifPresent(ledger::accept);
        }
        Set<NodeId> members = new HashSet<>(poll.nodes().keySet());
        poll.sentinels().servers().stream()
                .map(AddressId::of)
                .filter(members::add)
                .forEach(unlisted ->
                        ledger.accept(new Evidence.NoAnswer(Span.at(poll.timeMicros()), unlisted, Silence.UNREACHED)));
        for (SentinelReport sentinel : poll.sentinels().all()) {
            members.add(sentinel.key());
            hear(sentinel, poll.timeMicros());
            // the master that only a silent Sentinel still names can come back, and belongs to its shard then
            sentinel.masters()
                    .forEach(
                            master -> members.add(AddressId.of(master.instance().address())));
        }
        lastHeard = heard;
        lastStatuses = poll.nodes();
        roles.keySet().retainAll(members);
        sentinelMicros.keySet().retainAll(members);
        ledger.retain(members);
        return poll.withStretches(ledger.advanceTo(poll.timeMicros()));
    }

    private static Question questionTo(NodeStatus status, DeploymentSnapshot poll, Map<NodeId, Question> questions) {
        return Optional.ofNullable(questions.get(status.id()))
                .orElseGet(() -> Question.at(Span.at(status.reachable() ? status.asOfMicros() : poll.timeMicros())));
    }

    /** Notes that each server has answered a heartbeat, with the state of the last poll. */
    public void noteHeartbeat(Span at) {
        ledger.repeat(at);
        ledger.advanceTo(at.latestMicros());
    }

    /** Notes that the state of the last poll has lasted up to this moment. */
    void holdUntil(long micros) {
        ledger.holdUntil(micros);
    }

    private static Silence silence(NodeStatus status) {
        return status.process().isHalted()
                ? Silence.HALTED
                : SILENCES.entrySet().stream()
                        .filter(one -> status.obstacles().contains(one.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(Silence.UNREACHED);
    }

    /** Takes what a server says about itself, or its silence. Returns whether it has said anything new about the others. */
    private boolean hear(DeploymentSnapshot poll, NodeStatus status, Question question) {
        NodeId id = status.id();
        if (!status.reachable()) {
            // a lab knows what a server was that it has halted before its first answer
            boolean isNew = status.process().isHalted()
                    && !roles.containsKey(id)
                    && poll.topology()
                            .node(id)
                            .filter(last -> hear(poll, last, status, Question.at(Span.at(status.asOfMicros()))))
                            .isPresent();
            ledger.accept(new Evidence.NoAnswer(question.at(), id, silence(status)));
            return isNew;
        }
        return poll.ownRecord(id)
                .filter(self -> hear(poll, self, status, question))
                .isPresent();
    }

    private boolean hear(DeploymentSnapshot poll, ClusterNode self, NodeStatus status, Question question) {
        SlotSet slots =
                !self.isMaster() ? SlotSet.EMPTY : poll.topology().has(Capability.SLOTS) ? self.slots() : SlotSet.ALL;
        Evidence.Role role = new Evidence.Role(
                question.at(),
                self.id(),
                new Evidence.Process(
                        status.runId().isEmpty() ? self.id().value() : status.runId(), question.histories()),
                self.masterId(),
                new Evidence.Claim(question.viewed(), slots, self.markedSlots(), self.configEpoch()),
                status.causes(),
                question.awaitsProbe());
        Optional<Evidence.Role> before = Optional.ofNullable(roles.put(self.id(), role));
        // a slow server has the same answer in several polls
        if (!before.equals(Optional.of(role))) {
            ledger.accept(role);
        }
        return before.filter(old -> old.claim().equals(role.claim())).isEmpty();
    }

    private void hear(SentinelReport sentinel, long nowMicros) {
        if (!sentinel.answers()) {
            sentinelMicros.put(sentinel.key(), sentinel.asOfMicros());
            ledger.accept(new Evidence.NoAnswer(Span.at(nowMicros), sentinel.key(), Silence.UNREACHED));
            return;
        }
        long earlierMicros = Optional.ofNullable(sentinelMicros.put(sentinel.key(), sentinel.asOfMicros()))
                .orElse(Long.MIN_VALUE);
        if (earlierMicros != sentinel.asOfMicros()) {
            // the question was sent after the previous answer had arrived
            long answeredMicros = sentinel.asOfMicros();
            long askedMicros = Math.clamp(earlierMicros, answeredMicros - Tolerances.answerMicros(0), answeredMicros);
            ledger.accept(Witnesses.ofSentinel(sentinel, new Span(askedMicros, answeredMicros)));
        }
    }
}
