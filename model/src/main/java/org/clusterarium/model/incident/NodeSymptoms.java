package org.clusterarium.model.incident;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.NetworkCuts;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Finds servers that fail, return or restart, and the replicas that take over. What that means for clients is in {@link OutageSymptoms}. */
final class NodeSymptoms {
    /** All nodes of a cluster learn of a removal within this time. */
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

    /** Lost masters that had clients, and that no replica has replaced. */
    private final Set<NodeId> unreplaced = new HashSet<>();

    /** Lost servers whose failure a witness has seen. Silence alone proves none: a planned failover closes the connections of the old master. */
    private final Set<NodeId> failed = new HashSet<>();

    /** The takeovers from lost masters that are not known to have failed. */
    private final Map<NodeId, IncidentFact.TookOver> doubted = new HashMap<>();

    /** Servers that were lost before the last gap. They count as lost anew if they still are. */
    private final Set<NodeId> lostBeforeGap = new HashSet<>();

    private final MastersWithoutReplica withoutReplica;
    private final HostSymptoms hosts;
    private KeyCounts keyCounts = new KeyCounts();

    /** @param report is given each symptom that begins */
    NodeSymptoms(Consumer<Symptom> report) {
        this.report = report;
        withoutReplica = new MastersWithoutReplica(report);
        hosts = new HostSymptoms(report);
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

    /** Remembers the keys of the masters, because no server answers any more. */
    void noteSilenceOfAll(PollResult lastAnswered) {
        hosts.noteSilenceOfAll();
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

    /** The symptom of a lost server; empty if it is not lost. */
    Optional<Symptom> lossOf(NodeId server) {
        return Optional.ofNullable(lost.get(server));
    }

    /**
     * Compares two polls.
     *
     * @param findings of the later poll
     * @param changeMicros when a change between them probably happened
     * @param answersSinceMicros no answer of the later poll was given before this moment
     */
    void note(PollResult before, PollResult now, List<Finding> findings, long changeMicros, long answersSinceMicros) {
        // a server that is listed under another name has not left
        Set<NodeId> renamed =
                AddressId.renames(before.topology(), now.topology()).keySet();
        List<NodeId> restarted = now.snapshot().restartedSince(before.snapshot());
        successors.note(before, now, changeMicros, changeMicros == gapEndMicros);
        detectLostServers(before, now, changeMicros);
        detectLostSuccessors(now);
        lostBeforeGap.clear();
        lost.forEach((id, silence) -> {
            if (hasFailed(id, silence.sinceMicros(), before, now) && !renamed.contains(id)) {
                failed.add(id);
                silence.confirm();
            }
        });
        detectTakeovers(before, now, changeMicros);
        restarted.forEach(master -> reportRestart(master, before, changeMicros));
        keyCounts.losses(now, changeMicros).forEach(this::reportKeysLost);
        updateLostServers(now, renamed, changeMicros, answersSinceMicros);
        hosts.note(now, lost, failed, changeMicros);
        withoutReplica.note(before, now, lost.values(), findings, changeMicros);
    }

    /** Whether the ledger or its peers hold a server to be down, or it comes back as another process. */
    private static boolean hasFailed(NodeId id, long sinceMicros, PollResult before, PollResult now) {
        NodeStatus was = before.snapshot().nodes().get(id);
        NodeStatus is = now.snapshot().nodes().get(id);
        return now.isLostToClients(id) && now.timeMicros() - sinceMicros >= OutageSymptoms.PROMOTION_MICROS
                || now.topology().node(id).filter(now::isReportedDown).isPresent()
                || was != null && is != null && is.reachable() && is.hasRestartedSince(was);
    }

    private void detectLostServers(PollResult before, PollResult now, long changeMicros) {
        Map<NodeId, ClusterNode> earlier = before.topology().byId();
        for (ClusterNode node : now.topology().nodes()) {
            ClusterNode was = earlier.get(node.id());
            if (was == null || lost.containsKey(node.id())) {
                continue;
            }
            // after a poll without any answer, trust only the peers' reports: our connections come back one by one
            boolean isNewlyLost = before.hasNoAnswer()
                    ? now.isReportedDown(node) && !before.isReportedDown(was)
                    : now.isLost(node) && (!before.isLost(was) || lostBeforeGap.contains(node.id()));
            boolean isProven = now.isLostToClients(node.id());
            if (isNewlyLost || isProven) {
                boolean isSilent = isProven || now.isSilent(node);
                long since =
                        isProven || isSilent && !before.hasNoAnswer() ? now.stoppedMicros(node.id()) : changeMicros;
                reportLostServer(asFailed(was, node, now), before, isSilent, Math.max(since, gapEndMicros));
            }
        }
    }

    /** A lost server with the role of its last answer. A master whose slots others serve before anyone has lost it has handed them over. */
    private static ClusterNode asFailed(ClusterNode was, ClusterNode node, PollResult now) {
        boolean hasHandedOver = !was.slots().isEmpty() && !now.isReportedDown(node) && now.serves(was.slots());
        return hasHandedOver ? node.withSlots(SlotSet.EMPTY) : now.isLostToClients(node.id()) ? node : was;
    }

    /** Reports a lost replica as a master if the cluster says that it has got slots. It was promoted between its last answer and its failure. */
    private void detectLostSuccessors(PollResult now) {
        lostReplicas.retainAll(lost.keySet());
        for (ClusterNode node : now.topology().owners()) {
            if (lostReplicas.remove(node.id()) && now.isLost(node)) {
                Symptom asReplica = Objects.requireNonNull(lost.get(node.id()));
                boolean wasCertain = asReplica.isCertain();
                asReplica.retract();
                Symptom asMaster = reportLostServer(node, now, now.isSilent(node), asReplica.sinceMicros());
                if (wasCertain) {
                    asMaster.confirm();
                }
            }
        }
    }

    private void reportRestart(NodeId master, PollResult before, long changeMicros) {
        // the keys of a lost master are remembered already, and may have passed to its successor
        if (!lost.containsKey(master)) {
            keyCounts.remember(master, before);
        }
        // over a gap, the number of keys can also change by ordinary work
        if (changeMicros != gapEndMicros) {
            keyCounts.noteRestart(master);
        }
        report.accept(Symptom.ofEvent(HealthState.HEALTHY, new IncidentFact.Restarted(changeMicros, master)));
    }

    private void reportKeysLost(IncidentFact.KeysLost loss) {
        Optional.ofNullable(lost.get(loss.master())).ifPresent(Symptom::confirm);
        report.accept(Symptom.ofEvent(HealthState.OUTAGE, loss));
    }

    private Symptom reportLostServer(ClusterNode node, PollResult before, boolean isSilent, long since) {
        NodeId id = node.id();
        // a master that Sentinels have replaced gets no clients, although it may still call itself a master
        boolean wasServing = before.topology().isServing(node)
                && !before.snapshot().sentinels().haveReplaced(node)
                && !successors.isReplaced(id);
        IncidentFact failure = !isSilent
                ? new IncidentFact.CutOff(since, id)
                : node.isMaster()
                        ? new IncidentFact.MasterFailed(since, id)
                        : new IncidentFact.ReplicaFailed(since, id);
        removed.remove(id);
        if (node.isReplica()) {
            lostReplicas.add(id);
        }
        Symptom silence = new Symptom(
                since,
                wasServing && isSilent ? HealthState.UNKNOWN : HealthState.HEALTHY,
                until -> until.isEmpty() || removed.contains(id)
                        ? Stream.of(failure)
                        : Stream.of(failure, new IncidentFact.Returned(until.getAsLong(), id)));
        report.accept(silence);
        lost.put(id, silence);
        if (wasServing) {
            unreplaced.add(id);
            keyCounts.remember(id, before);
            successors.watch(id, before, since);
        }
        return silence;
    }

    /** Records the replicas that have replaced a failed master. A planned failover is no incident, and is left out. */
    private void detectTakeovers(PollResult before, PollResult now, long changeMicros) {
        // a replica can also return while its master is away
        unreplaced.forEach(master ->
                successors.watch(master, now, lossOf(master).orElseThrow().sinceMicros()));
        for (IncidentFact.TookOver takeover : successors.takeovers(lost, before, now, changeMicros)) {
            unreplaced.remove(takeover.master());
            keyCounts.passOn(takeover.master(), takeover.replica(), before);
            doubted.put(takeover.master(), takeover);
        }
        for (IncidentFact.TookOver takeover : List.copyOf(doubted.values())) {
            long sinceMicros = lossOf(takeover.master()).orElseThrow().sinceMicros();
            // without peers, only its long silence shows that the old master has not stepped down
            boolean hasStayedAway = !now.topology().has(Capability.BUS)
                    && now.snapshot().sentinels().answering().isEmpty()
                    && now.timeMicros() - sinceMicros >= Incident.MAX_HANDOVER_MICROS;
            if (failed.contains(takeover.master()) || hasStayedAway) {
                doubted.remove(takeover.master());
                report.accept(Symptom.ofEvent(HealthState.HEALTHY, takeover));
                silenceOfAll
                        .filter(gap -> gap.timeMicros() == takeover.timeMicros() && gap.timeMicros() == sinceMicros)
                        .ifPresent(gap -> report.accept(Symptom.ofEvent(HealthState.HEALTHY, gap)));
            }
        }
    }

    private void updateLostServers(PollResult now, Set<NodeId> renamed, long changeMicros, long answersSinceMicros) {
        Map<NodeId, ClusterNode> nodes = now.topology().byId();
        lost.keySet().stream()
                .filter(id -> !nodes.containsKey(id) && !renamed.contains(id))
                .forEach(removed::add);
        // after a failover, Sentinels start the timeout of the old master again
        Set<NodeId> behindCut = lost.isEmpty()
                ? Set.of()
                : NetworkCuts.of(now.snapshot()).stream()
                        .flatMap(host -> host.nodes().stream())
                        .collect(Collectors.toSet());
        Symptom.endWhere(
                lost,
                id -> !nodes.containsKey(id)
                        || !now.isLost(nodes.get(id)) && !now.isLostToClients(id) && !behindCut.contains(id),
                changeMicros);
        Stream.of(unreplaced, failed, doubted.keySet()).forEach(some -> some.retainAll(lost.keySet()));
        lost.forEach((id, symptom) -> {
            // count the silence only after the request has failed: until then, this program may be the slow one
            // and only by views from after it, in which a removed node is gone
            if (!now.snapshot().answers(id)
                    && (!now.topology().has(Capability.BUS)
                            || answersSinceMicros >= symptom.sinceMicros() + GOSSIP_MICROS)) {
                symptom.seen(now.timeMicros());
            }
        });
    }
}
