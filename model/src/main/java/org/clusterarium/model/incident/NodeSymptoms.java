package org.clusterarium.model.incident;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Finds servers that fail, and what follows for clients: refused writes, takeovers and masters without a replica. */
final class NodeSymptoms {
    /** A planned failover leaves the replicas without a master for no longer than this. */
    private static final long PROMOTION_MICROS = 1_500_000;

    /** All nodes of a cluster learn of a takeover or a removal within this time. */
    private static final long GOSSIP_MICROS = 1_000_000;

    private final Consumer<Symptom> report;
    /** When watching went on after the last gap. No new symptom is dated earlier. */
    private long gapEndMicros = Long.MIN_VALUE;
    /** The last silence of all servers, from the poll that ended it. */
    private Optional<IncidentFact.Gap> silenceOfAll = Optional.empty();
    /** The symptom of each lost server: one that does not answer, or that its peers report as down. */
    private final Map<NodeId, Symptom> lost = new HashMap<>();

    private final Successors successors = new Successors();

    /** Lost servers that have left the topology. Their symptom ends without a Returned fact. */
    private final Set<NodeId> removed = new HashSet<>();
    /** Lost servers that were replicas when they were last seen. */
    private final Set<NodeId> lostReplicas = new HashSet<>();
    /** Symptoms of refused writes, keyed by the lost master as it was before its failure. */
    private final Map<ClusterNode, Symptom> unserved = new HashMap<>();

    private final MastersWithoutReplica withoutReplica;
    /** The silent masters that their replicas or the cluster have lost, too. */
    private final Set<NodeId> unlinked = new HashSet<>();

    /** Servers that were lost before the last gap. They count as lost anew if they still are. */
    private final Set<NodeId> lostBeforeGap = new HashSet<>();

    /** The last failure of each master that no replica has replaced. */
    private final Map<NodeId, Failure> failures = new HashMap<>();

    /** The takeovers that may have been planned, by their silent master. */
    private final Map<NodeId, Takeover> doubted = new HashMap<>();

    /** The masters that fell silent together with all other servers, and have not answered since. */
    private final Set<NodeId> silentWithAll = new HashSet<>();

    /** The servers that the latest poll lists under another name. They have not left. */
    private Set<NodeId> renamed = Set.of();

    private KeyCounts keyCounts = new KeyCounts();
    private Optional<Symptom> clusterDown = Optional.empty();
    /** When a replica last took over; far in the past if never. */
    private long takeoverMicros = Long.MIN_VALUE / 2;

    private long answersSinceMicros = Long.MIN_VALUE;

    /** Masters that Sentinels have reported as down, but that took writes at every poll since. */
    private final Set<NodeId> stillWriting = new HashSet<>();

    /** The two symptoms of a lost master. */
    private record Failure(Symptom silence, Symptom refusal) {
        /** Whether the master has shown signs of life to others after it fell silent to this program. */
        boolean wasSeenAlive() {
            return refusal.sinceMicros() > silence.sinceMicros();
        }
    }

    private record Takeover(IncidentFact.TookOver fact, Failure failure) {}

    /** @param report is given each symptom that begins */
    NodeSymptoms(Consumer<Symptom> report) {
        this.report = report;
        withoutReplica = new MastersWithoutReplica(report);
    }

    /** Returns an instance for the time after a gap that has ended all incidents. */
    NodeSymptoms afterGap() {
        NodeSymptoms next = new NodeSymptoms(report);
        next.lostBeforeGap.addAll(lost.keySet());
        next.keyCounts = keyCounts;
        return next;
    }

    void resumeAt(long micros) {
        gapEndMicros = micros;
    }

    /** Remembers the masters and their keys, because no server answers any more. */
    void noteSilenceOfAll(PollResult lastAnswered) {
        lastAnswered.topology().masters().stream()
                .map(ClusterNode::id)
                .filter(lastAnswered.snapshot()::answers)
                .forEach(silentWithAll::add);
        lastAnswered.topology().masters().stream()
                .filter(lastAnswered.topology()::isServing)
                .forEach(master -> keyCounts.remember(master.id(), lastAnswered));
    }

    /** Notes that servers answer again, after a silence long enough for a whole failover. */
    void noteEndOfSilence(long sinceMicros, long untilMicros) {
        silenceOfAll = Optional.of(new IncidentFact.Gap(untilMicros, sinceMicros));
    }

    /** Whether a server is lost whose failure was seen. */
    boolean hasLoss() {
        return !lost.isEmpty();
    }

    /**
     * Compares two polls in which servers answered.
     *
     * @param findings of the later poll
     * @param changeMicros when a change between them probably happened
     * @param answersSinceMicros no answer of the later poll was given before this moment
     */
    void note(PollResult before, PollResult now, List<Finding> findings, long changeMicros, long answersSinceMicros) {
        this.answersSinceMicros = answersSinceMicros;
        renamed = AddressId.renames(before.topology(), now.topology()).keySet();
        successors.note(before, now, changeMicros, changeMicros == gapEndMicros);
        detectLostServers(before, now, changeMicros);
        detectLostSuccessors(now);
        stillWriting.removeIf(
                master -> lost.containsKey(master) && !now.snapshot().acceptsWrites(master));
        lostBeforeGap.clear();
        unserved.forEach((master, refusal) -> {
            if (now.showsLifeOf(master.id(), before)) {
                refusal.postpone(now.timeMicros());
            }
        });
        detectTakeovers(before, now, changeMicros);
        confirmDoubtedTakeovers(before, now);
        now.snapshot().restartedSince(before.snapshot()).forEach(master -> reportRestart(master, before, changeMicros));
        keyCounts.losses(now, changeMicros).forEach(this::reportKeysLost);
        updateRefusedWrites(now, changeMicros);
        updateLostServers(now, changeMicros);
        withoutReplica.note(before, now, lost.values(), findings, changeMicros);
    }

    private void detectLostServers(PollResult before, PollResult now, long changeMicros) {
        Map<NodeId, ClusterNode> earlier = before.topology().byId();
        silentWithAll.removeIf(now.snapshot()::answers);
        for (ClusterNode node : now.topology().nodes()) {
            ClusterNode was = earlier.get(node.id());
            if (was == null || lost.containsKey(node.id())) {
                continue;
            }
            // after a poll without any answer, trust only the peers' reports: our connections come back one by one
            boolean isNewlyLost = before.hasNoAnswer()
                    ? now.isReportedDown(node) && !before.isReportedDown(was)
                    : now.isLost(node) && (!before.isLost(was) || lostBeforeGap.contains(node.id()));
            // a replica that is back without its master proves what the silence of all could not
            boolean isProvenLate =
                    silentWithAll.contains(node.id()) && now.isSilent(node) && now.hasLostReplicaLinks(node);
            if (isNewlyLost || isProvenLate) {
                silentWithAll.remove(node.id());
                boolean isSilent = now.isSilent(node);
                long since =
                        isProvenLate || isSilent && !before.hasNoAnswer() ? now.stoppedMicros(node.id()) : changeMicros;
                reportLostServer(asFailed(was, node, now), before, isSilent, Math.max(since, gapEndMicros));
            }
        }
    }

    /** A lost server with the role of its last answer. A master has the slots that its peers list now, because a move may have ended since. */
    private static ClusterNode asFailed(ClusterNode was, ClusterNode node, PollResult now) {
        if (hasHandedOver(was, node, now)) {
            return node.withSlots(SlotSet.EMPTY);
        }
        return was.slots().isEmpty() || node.slots().isEmpty() ? was : was.withSlots(node.slots());
    }

    /** Reports a lost replica as a master if the cluster says that it has got slots. It was promoted between its last answer and its failure. */
    private void detectLostSuccessors(PollResult now) {
        lostReplicas.retainAll(lost.keySet());
        for (ClusterNode node : now.topology().owners()) {
            if (lostReplicas.remove(node.id()) && now.isLost(node)) {
                Symptom asReplica = Objects.requireNonNull(lost.get(node.id()));
                boolean wasCertain = asReplica.isCertain();
                asReplica.retract();
                reportLostServer(node, now, now.isSilent(node), asReplica.sinceMicros());
                if (wasCertain) {
                    Objects.requireNonNull(lost.get(node.id())).confirm();
                }
            }
        }
    }

    /** Whether another master has all slots of this one, although no node has reported it down. Only a planned failover does that. */
    private static boolean hasHandedOver(ClusterNode was, ClusterNode node, PollResult now) {
        return !was.slots().isEmpty() && !now.isReportedDown(node) && now.serves(was.slots());
    }

    /** Reports a restart. It also proves that a silence before it was a failure, however short. */
    private void reportRestart(NodeId master, PollResult before, long changeMicros) {
        if (lost.containsKey(master) && failures.containsKey(master)) {
            failures.get(master).silence().confirm();
            failures.get(master).refusal().confirm();
        }
        // the keys of a lost master are remembered already, and may have passed to its successor
        if (!lost.containsKey(master)) {
            keyCounts.remember(master, before);
        }
        // over a gap, the number of keys can also change by ordinary work
        if (changeMicros != gapEndMicros) {
            keyCounts.noteRestart(master);
        }
        begin(Symptom.ofEvent(HealthState.HEALTHY, new IncidentFact.Restarted(changeMicros, master)));
    }

    private void reportKeysLost(IncidentFact.KeysLost loss) {
        Optional.ofNullable(lost.get(loss.master())).ifPresent(Symptom::confirm);
        begin(Symptom.ofEvent(HealthState.OUTAGE, loss));
    }

    private void reportLostServer(ClusterNode node, PollResult before, boolean isSilent, long since) {
        // a master that Sentinels have replaced gets no clients, although it may still call itself a master
        boolean wasServing = before.topology().isServing(node)
                && !before.snapshot().sentinels().haveReplaced(node)
                && !successors.isReplaced(node.id());
        NodeId id = node.id();
        if (wasServing && resumeFailure(node, before, since)) {
            return;
        }
        failures.remove(id);
        IncidentFact failure = !isSilent
                ? new IncidentFact.CutOff(since, id)
                : node.isMaster()
                        ? new IncidentFact.MasterFailed(since, id)
                        : new IncidentFact.ReplicaFailed(since, id);
        removed.remove(id);
        if (node.isReplica()) {
            lostReplicas.add(id);
        }
        Symptom silence = begin(new Symptom(
                        since,
                        wasServing ? HealthState.UNKNOWN : HealthState.HEALTHY,
                        (_, until) -> until.isEmpty() || removed.contains(id)
                                ? Stream.of(failure)
                                : Stream.of(failure, new IncidentFact.Returned(until.getAsLong(), id))))
                .provenBy(finding -> blames(finding, node, since));
        lost.put(id, silence);
        if (wasServing) {
            int slots = node.slots().size();
            // only a cluster node stops writes by itself when it is cut off
            if (!isSilent && !before.topology().has(Capability.BUS)) {
                stillWriting.add(id);
            }
            Symptom refusal = new Symptom(
                    since,
                    HealthState.OUTAGE,
                    (from, until) -> !isSilent && stillWriting.contains(id)
                            ? Stream.empty()
                            : Stream.of(new IncidentFact.WritesRefused(from, slots, until)));
            watchFailure(
                    node,
                    before,
                    new Failure(silence, begin(refusal).provenBy(finding -> blames(finding, node, since))));
        }
    }

    /** Goes on with a proven failure that seemed to end a moment ago. The last answer of a master can arrive after its death. */
    private boolean resumeFailure(ClusterNode master, PollResult before, long since) {
        Failure last = failures.get(master.id());
        if (last == null || !last.refusal().isCertain() || !last.refusal().hasJustEnded(since)) {
            return false;
        }
        last.silence().resume();
        last.refusal().resume();
        lost.put(master.id(), last.silence());
        watchFailure(master, before, last);
        return true;
    }

    private void watchFailure(ClusterNode master, PollResult before, Failure failure) {
        failures.put(master.id(), failure);
        unserved.put(master, failure.refusal());
        keyCounts.remember(master.id(), before);
        successors.watch(master.id(), before, failure.silence().sinceMicros());
    }

    /** Whether an outage is due to this master. The outage of another one says nothing about a master whose answers are merely late. */
    private boolean blames(Finding finding, ClusterNode node, long sinceMicros) {
        NodeId master = node.id();
        boolean isSettled = !node.slots().isEmpty() || outlastsHandover(sinceMicros);
        return switch (finding) {
            case SlotFinding.SlotsOfFailedOwner slots -> slots.owner().equals(master);
            case MembershipFinding.MasterSilent silent -> silent.master().equals(master) && isSettled;
            case SentinelFinding.MasterDown down -> down.server().equals(master);
            default -> finding instanceof ServiceFinding.NoMaster && isSettled;
        };
    }

    /** Whether all answers were given after a planned failover from this moment on would have shown its new master. */
    private boolean outlastsHandover(long sinceMicros) {
        return answersSinceMicros >= sinceMicros + PROMOTION_MICROS;
    }

    /** Records the replicas that have replaced a lost master. A planned failover is no incident, and is left out. */
    private void detectTakeovers(PollResult before, PollResult now, long changeMicros) {
        // a replica can also return while its master is away
        lost.forEach((master, silence) -> {
            if (failures.containsKey(master)) {
                successors.watch(master, now, silence.sinceMicros());
            }
        });
        for (IncidentFact.TookOver takeover : successors.takeovers(lost, before, now, changeMicros)) {
            NodeId master = takeover.master();
            Failure failure = failures.remove(master);
            keyCounts.passOn(master, takeover.replica(), before);
            if (hasFailed(master, now)) {
                reportTakeover(takeover.replica(), master, now, takeover.timeMicros());
            } else if (failure != null) {
                endRefusal(master, now, takeover.timeMicros());
                doubted.put(master, new Takeover(takeover, failure));
            }
        }
    }

    /** Reports the takeovers that looked planned, but whose master has stayed away, as after CLUSTER FAILOVER FORCE. */
    private void confirmDoubtedTakeovers(PollResult before, PollResult now) {
        doubted.values().removeIf(takeover -> !takeover.failure().silence().lasts());
        for (Takeover takeover : List.copyOf(doubted.values())) {
            IncidentFact.TookOver fact = takeover.fact();
            if (hasStayedAway(takeover, before, now)) {
                takeover.failure().silence().confirm();
                doubted.remove(fact.master());
                boolean mayBePlanned = takeover.failure().wasSeenAlive();
                if (!mayBePlanned) {
                    takeover.failure().refusal().confirm();
                }
                begin(Symptom.ofEvent(mayBePlanned ? HealthState.HEALTHY : HealthState.OUTAGE, fact));
            }
        }
    }

    /** Whether peers report a replaced master as down, or it has restarted. Without peers to ask, it must return as a master, or stay silent for longer than a planned failover. */
    private static boolean hasStayedAway(Takeover takeover, PollResult before, PollResult now) {
        NodeId master = takeover.fact().master();
        NodeStatus was = before.snapshot().nodes().get(master);
        NodeStatus is = now.snapshot().nodes().get(master);
        if (now.topology().node(master).filter(now::isReportedDown).isPresent()
                || was != null && is != null && is.hasRestartedSince(was)) {
            return true;
        } else if (now.topology().has(Capability.BUS)
                || !now.snapshot().sentinels().answering().isEmpty()) {
            return false;
        }
        Symptom silence = takeover.failure().silence();
        return now.snapshot().answers(master)
                ? silence.isCertain()
                        && now.topology()
                                .node(master)
                                .filter(ClusterNode::isMaster)
                                .isPresent()
                : now.timeMicros() - silence.sinceMicros() >= Incident.MAX_HANDOVER_MICROS;
    }

    /**
     * Whether a witness has seen the failure: peers that report the master as down, or replicas that had lost it. Its silence alone proves nothing. A planned failover
     * pauses the old master or closes its connections, and late answers make that look long.
     */
    private boolean hasFailed(NodeId master, PollResult now) {
        return now.topology().node(master).map(now::isReportedDown).orElse(!renamed.contains(master))
                || unlinked.contains(master)
                        && unserved.entrySet().stream()
                                .anyMatch(one -> one.getKey().id().equals(master)
                                        && one.getValue().isCertain());
    }

    private void reportTakeover(NodeId replica, NodeId master, PollResult now, long changeMicros) {
        long failureMicros = Objects.requireNonNull(lost.get(master)).confirm().sinceMicros();
        takeoverMicros = changeMicros;
        Optional<IncidentFact.Gap> unseen =
                silenceOfAll.filter(gap -> gap.timeMicros() == changeMicros && failureMicros == changeMicros);
        // no poll has seen the length of an outage that ended within a gap
        unserved.forEach((node, symptom) -> {
            if (node.id().equals(master) && changeMicros != gapEndMicros && unseen.isEmpty()) {
                symptom.confirm();
            }
        });
        endRefusal(master, now, changeMicros);
        begin(Symptom.ofEvent(HealthState.OUTAGE, new IncidentFact.TookOver(changeMicros, replica, master)));
        unseen.ifPresent(gap -> begin(Symptom.ofEvent(HealthState.HEALTHY, gap)));
    }

    /** Ends the outage of a master that was replaced, unless the cluster is still down for its slots. */
    private void endRefusal(NodeId master, PollResult now, long changeMicros) {
        Symptom.endWhere(
                unserved, node -> node.id().equals(master) && !now.isClusterDownFor(node.slots()), changeMicros);
    }

    private void updateRefusedWrites(PollResult now, long changeMicros) {
        Map<NodeId, ClusterNode> nodes = now.topology().byId();
        unserved.forEach((master, symptom) -> {
            // confirm only with evidence from peers or replicas: a master that is silent to us may still serve clients
            ClusterNode node = nodes.get(master.id());
            if (node != null && now.isSilent(node) && (now.hasLostReplicaLinks(node) || node.has(NodeFlag.FAIL))) {
                unlinked.add(node.id());
            }
            if (node != null
                    && (now.isReportedDown(node)
                            || unlinked.contains(node.id()) && rulesOutPlannedFailover(node, symptom, now))) {
                symptom.confirm();
                Optional.ofNullable(lost.get(master.id())).ifPresent(Symptom::confirm);
            }
        });
        Symptom.endWhere(
                unserved,
                master -> master.slots().isEmpty()
                        ? !nodes.containsKey(master.id()) || !now.isLost(nodes.get(master.id()))
                        : now.serves(master.slots()) && !now.isClusterDownFor(master.slots()),
                changeMicros);
        unlinked.removeIf(
                id -> unserved.keySet().stream().noneMatch(master -> master.id().equals(id)));
        updateClusterDown(now, changeMicros);
    }

    /** Whether the master stays silent too long, or answers as a master. A planned failover also silences it, but it soon answers as a replica. */
    private boolean rulesOutPlannedFailover(ClusterNode master, Symptom silence, PollResult now) {
        return now.isSilent(master)
                ? !now.snapshot().answers(master.id()) && outlastsHandover(silence.sinceMicros())
                : now.snapshot()
                        .ownRecord(master.id())
                        .filter(ClusterNode::isMaster)
                        .isPresent();
    }

    private void updateClusterDown(PollResult now, long changeMicros) {
        // a late answer still tells of the outage that a takeover has ended
        boolean mayBeOld = clusterDown.isEmpty()
                && answersSinceMicros < takeoverMicros + GOSSIP_MICROS
                && now.timeMicros() - takeoverMicros < Incident.MAX_HANDOVER_MICROS;
        if (now.isClusterDown() && !mayBeOld) {
            Symptom down = clusterDown.orElseGet(() -> begin(Symptom.of(
                            changeMicros,
                            HealthState.OUTAGE,
                            until -> new IncidentFact.ClusterDown(changeMicros, until)))
                    .provenBy(none -> false));
            clusterDown = Optional.of(down);
            // after a takeover, a node that missed the news is down for a moment longer
            if (down.sinceMicros() > takeoverMicros && down.sinceMicros() - takeoverMicros <= Symptom.CERTAIN_MICROS) {
                down.seen(now.timeMicros());
            } else {
                down.confirm();
            }
        } else {
            clusterDown.ifPresent(symptom -> symptom.end(changeMicros));
            clusterDown = Optional.empty();
        }
    }

    private void updateLostServers(PollResult now, long changeMicros) {
        Map<NodeId, ClusterNode> nodes = now.topology().byId();
        lost.keySet().stream()
                .filter(id -> !nodes.containsKey(id) && !renamed.contains(id))
                .forEach(removed::add);
        Symptom.endWhere(lost, id -> !nodes.containsKey(id) || !now.isLost(nodes.get(id)), changeMicros);
        lost.forEach((id, symptom) -> {
            // count the silence only after the request has failed: until then, this program may be the slow one
            // and only by views from after it, in which a removed node is gone
            if (!now.snapshot().answers(id)
                    && (!now.topology().has(Capability.BUS)
                            || answersSinceMicros >= symptom.sinceMicros() + GOSSIP_MICROS)) {
                symptom.seen(now.timeMicros());
            }
            if (nodes.containsKey(id) && now.isReportedDown(nodes.get(id))) {
                symptom.confirm();
            }
        });
    }

    private Symptom begin(Symptom symptom) {
        report.accept(symptom);
        return symptom;
    }
}
