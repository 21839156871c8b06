package org.clusterarium.views.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Quantities;

/** Builds each server's {@link Actor}: its role, and a note with the most important fact about it right now. */
final class ServerActors {
    /** A smaller lag is shown as up to date, because a busy master is always a few commands ahead. */
    private static final long MIN_SHOWN_LAG_BYTES = 1_024;

    private final Moment moment;
    private final DeploymentSnapshot snapshot;
    private final RecentEvents events;
    private final SceneWords words;
    private final RivalOwners rivals;
    private final Loads loads;
    private final Map<NodeId, Refusal> refusals;
    private final Map<NodeId, Integer> plannedSlotGain = new HashMap<>();
    private final Map<NodeId, Integer> movingSlotGain = new HashMap<>();
    private final Map<NodeId, Phrase> findingNotes = new HashMap<>();
    private boolean showsStopwatch;

    ServerActors(Moment moment, Focus focus, RecentEvents events, SceneWords words, Loads loads) {
        this.loads = loads;
        this.moment = moment;
        this.events = events;
        this.words = words;
        snapshot = moment.snapshot();
        rivals = RivalOwners.of(snapshot);
        refusals = Refusal.at(moment.snapshot(), moment.findings());
        moment.findings().forEach(this::noteFinding);
        focus.planned(moment).forEach(move -> addSlotGain(move, plannedSlotGain));
        moment.moving().forEach(move -> addSlotGain(move, movingSlotGain));
    }

    /** Keeps the troubles of a running node that only a check finds. */
    private void noteFinding(Finding finding) {
        switch (finding) {
            case ReplicationFinding.MasterLostKeys it ->
                findingNotes.put(it.master(), words.phrase(Token.WARN, "note.lostKeys"));
            case ReplicationFinding.ReplicaLacksKeys it ->
                snapshot.topology().nodes().stream()
                        .map(ClusterNode::id)
                        .filter(node -> node.equals(it.replica())
                                || snapshot.topology().mastersAbove(node).anyMatch(it.replica()::equals))
                        .forEach(node -> findingNotes.put(node, words.phrase(Token.WARN, "note.lacksKeys")));
            case ReplicationFinding.ReplicaSendsNoAck it ->
                findingNotes.put(it.replica(), words.phrase(Token.WARN, "note.noAck"));
            case MembershipFinding.SlowNode it ->
                findingNotes.putIfAbsent(it.node(), words.phrase(Token.WARN, "note.slow"));
            default -> {}
        }
    }

    /** The note of a node without a failure or an election. A finding replaces only a routine figure. */
    private Phrase usualNote(ClusterNode node) {
        Phrase note = node.isReplica() ? replicaNote(node) : masterNote(node);
        return note.ink() == Token.MUTED ? findingNotes.getOrDefault(node.id(), note) : note;
    }

    private static void addSlotGain(SlotMove move, Map<NodeId, Integer> gain) {
        gain.merge(move.source(), -move.slots().size(), Integer::sum);
        gain.merge(move.target(), move.slots().size(), Integer::sum);
    }

    Map<NodeId, Refusal> refusals() {
        return refusals;
    }

    List<Actor> all() {
        return rivals.shown(snapshot.topology()).nodes().stream()
                .map(this::actor)
                .toList();
    }

    /** The servers that a plan adds, in the role that they will have. */
    List<Actor> newcomers(Plan plan) {
        return plan.newcomers().stream().map(node -> newcomer(node, plan)).toList();
    }

    private Actor newcomer(Plan.PlannedNode node, Plan plan) {
        boolean follows = plan.steps().stream()
                .anyMatch(step ->
                        step instanceof PlanStep.Replicate it && it.node().equals(node.id()));
        int slots = plannedSlotGain.getOrDefault(node.id(), 0);
        return new Actor(
                node.id(),
                words.names()
                        .with(Map.of(node.id(), node.address()))
                        .after(plan)
                        .of(node.id()),
                node.address(),
                follows ? Actor.Kind.REPLICA : Actor.Kind.MASTER,
                -1,
                false,
                SlotSet.EMPTY,
                words.phrase(Token.TEXT, "role.new"),
                slots > 0 ? words.phrase(Token.TEXT, "note.planned", 0, slots) : words.phrase(Token.MUTED, "note.new"),
                Optional.empty());
    }

    private Actor actor(ClusterNode node) {
        return new Actor(
                node.id(),
                words.name(node.id()),
                node.address(),
                node.isReplica() ? Actor.Kind.REPLICA : Actor.Kind.MASTER,
                moment.shards().of(node.id()),
                isDown(node),
                node.slots(),
                role(node),
                troubleNote(node).or(() -> electionNote(node)).orElseGet(() -> usualNote(node)),
                events.electionDelay(node.id()).filter(any -> !isDown(node)));
    }

    private Optional<NodeStatus> status(ClusterNode node) {
        return Optional.ofNullable(snapshot.nodes().get(node.id()));
    }

    private boolean isDown(ClusterNode node) {
        return status(node)
                .map(known -> !known.reachable() || known.process().isHalted())
                .orElse(node.has(NodeFlag.FAIL));
    }

    /** Whether the node is flagged FAIL. The story tells of that before a poll shows it. */
    private boolean hasFailed(ClusterNode node) {
        return node.has(NodeFlag.FAIL)
                || isDown(node)
                        && events.hasFailedSince(node.id(), snapshot.timeMicros() - ShownMoments.NEXT_POLL_MICROS);
    }

    /** Whether nothing but its silence tells of a failure. The network of this program can cause that. */
    private boolean isOnlySilent(ClusterNode node) {
        return moment.findings().stream()
                .anyMatch(finding -> finding instanceof MembershipFinding.NotAsked silent
                        && silent.node().equals(node.id()));
    }

    private boolean hasBus() {
        return snapshot.topology().has(Capability.BUS);
    }

    private Phrase role(ClusterNode node) {
        if (node.has(NodeFlag.HANDSHAKE)) {
            return words.phrase(Token.TEXT, "role.handshake");
        }
        // show "down" instead of "replica": Sentinels call a replaced master a replica before it has become one
        boolean isReplicaOutsideCluster = !hasBus() && node.isReplica() && !isOnlySilent(node);
        if (isDown(node) && (hasFailed(node) || isReplicaOutsideCluster)) {
            return words.phrase(Token.DANGER, hasBus() ? "role.failed" : "role.down");
        }
        if (node.isReplica() && events.votes(node.id()).isPresent()) {
            return words.phrase(Token.WARN, "role.candidate");
        }
        return words.phrase(Token.TEXT, node.isReplica() ? "role.replica" : "role.master");
    }

    private Optional<Phrase> troubleNote(ClusterNode node) {
        if (snapshot.rivals().contains(node.id()) && !isDown(node) && (!hasBus() || rivals.isOutdated(node.id()))) {
            return Optional.of(words.phrase(Token.DANGER, "note.split"));
        }
        if (snapshot.isCutOff(node)) {
            return Optional.of(words.phrase(Token.DANGER, "note.cutOff"));
        }
        return (hasBus() ? clusterFailureNote(node) : sentinelFailureNote(node))
                .or(() -> Optional.of(node).filter(this::isDown).map(this::downNote));
    }

    private Optional<Phrase> clusterFailureNote(ClusterNode node) {
        if (hasFailed(node)) {
            int reports = events.reports(node.id());
            if (!isDown(node)) {
                return Optional.of(words.phrase(Token.WARN, "note.returned"));
            }
            return reports > 0 ? Optional.of(words.phrase(Token.MUTED, "note.agreed", reports)) : Optional.empty();
        }
        Set<NodeId> suspecters = events.suspecters(node.id());
        if (!node.has(NodeFlag.PFAIL) && (suspecters.isEmpty() || !isDown(node))) {
            return Optional.empty();
        }
        // name the voting masters that suspect the node, because only their reports count towards FAIL
        List<NodeId> voters = snapshot.topology().nodes().stream()
                .filter(other -> snapshot.topology().isVoting(other) && !isDown(other))
                .map(ClusterNode::id)
                .toList();
        // story and timeline wait for a master too, if one is left
        boolean awaitsMaster = isDown(node) && !suspecters.isEmpty() && !voters.isEmpty();
        return Optional.of(suspecters.stream()
                        .filter(voters::contains)
                        .map(words::name)
                        .toList())
                .filter(masters -> !masters.isEmpty())
                .map(masters -> words.phrase(Token.WARN, "note.suspectedBy", String.join(", ", masters)))
                .or(() -> awaitsMaster ? Optional.empty() : Optional.of(words.phrase(Token.WARN, "note.suspected")));
    }

    private Optional<Phrase> sentinelFailureNote(ClusterNode node) {
        List<DownState> downStates = downStates(node);
        if (downStates.isEmpty()) {
            return Optional.empty();
        }
        if (downStates.contains(DownState.ODOWN)) {
            return Optional.of(words.phrase(Token.DANGER, "note.odown", downStates.size()));
        }
        // a single Sentinel is named: it may be the one that is cut off
        List<SentinelReports.SentinelReport> witnesses = snapshot.sentinels().reportingDown(node.address());
        return Optional.of(
                downStates.size() == 1 && witnesses.size() == 1
                        ? words.phrase(
                                Token.WARN,
                                "note.sdownBy",
                                words.name(witnesses.getFirst().key()))
                        : words.phrase(Token.WARN, "note.sdown", downStates.size()));
    }

    /** The SDOWN or ODOWN state from each reachable Sentinel that considers the server down. */
    private List<DownState> downStates(ClusterNode node) {
        return snapshot.sentinels().all().stream()
                .filter(SentinelReports.SentinelReport::answers)
                .flatMap(sentinel -> sentinel.masters().stream()
                        .flatMap(master -> Stream.concat(
                                Stream.of(master.instance()),
                                master.replica(node.address()).map(ReplicaReport::instance).stream()))
                        .filter(server -> server.address()
                                .hostAndPort()
                                .equals(node.address().hostAndPort()))
                        .map(server -> events.downState(sentinel, server))
                        .limit(1))
                .filter(state -> state != DownState.UP)
                .toList();
    }

    private Phrase downNote(ClusterNode node) {
        if (snapshot.refusesLogin(node.id())) {
            return words.phrase(Token.WARN, "note.login");
        }
        Optional<Refusal> refusal = status(node)
                .filter(known -> !known.reachable())
                .flatMap(known -> known.causes().stream().findFirst())
                .map(Refusal::of);
        if (refusal.isPresent()) {
            return words.phrase(Token.DANGER, refusal.get().key() + ".note");
        }
        return switch (status(node).map(NodeStatus::process).orElse(ProcessState.UNKNOWN)) {
            case KILLED -> words.phrase(Token.DANGER, "note.off");
            case PAUSED -> words.phrase(Token.WARN, "note.paused");
            case RUNNING, UNKNOWN ->
                events.silentSince(node.id(), snapshot)
                        .map(this::silentFor)
                        .orElseGet(() -> words.phrase(Token.WARN, "note.silent"));
        };
    }

    private Phrase silentFor(long sinceMicros) {
        showsStopwatch = true;
        return words.phrase(Token.WARN, "note.silentFor", words.age(moment.nowMicros() - sinceMicros));
    }

    /** Whether a note built by {@link #all} shows a running time in seconds. */
    boolean showsStopwatch() {
        return showsStopwatch;
    }

    private Optional<Phrase> electionNote(ClusterNode node) {
        if (events.promotion(node.id()).isPresent()) {
            return Optional.of(words.phrase(Token.OK, "note.promoted"));
        }
        if (node.isMaster()) {
            return events.votedFor(node.id()).map(other -> words.phrase(Token.TEXT, "note.voted", words.name(other)));
        }
        return events.votes(node.id())
                .map(votes -> words.phrase(
                        Token.TEXT,
                        "note.votes",
                        votes,
                        ClusterTopology.Voters.of(snapshot.topology(), any -> true)
                                .needed()))
                .or(() -> events.electionDelay(node.id()).map(delay -> words.phrase(Token.WARN, "note.waits")));
    }

    private Phrase masterNote(ClusterNode node) {
        Refusal refusal = refusals.get(node.id());
        int slots = node.slots().size();
        int moving = movingSlotGain.getOrDefault(node.id(), 0);
        int planned = plannedSlotGain.getOrDefault(node.id(), 0);
        if (refusal != null) {
            return words.phrase(Token.DANGER, refusal.key() + ".note");
        } else if (moving != 0) {
            return words.phrase(Token.TEXT, moving < 0 ? "note.sends" : "note.gets", Math.abs(moving));
        } else if (planned != 0) {
            return words.phrase(Token.TEXT, "note.planned", slots, slots + planned);
        }
        return loads.of(node.id())
                .map(load -> words.phrase(
                        Token.MUTED,
                        "note.load",
                        words.memory(load),
                        Double.isNaN(load.commands())
                                ? Quantities.UNKNOWN
                                : words.quantities().brief(Math.round(load.commands()))))
                .orElseGet(() -> snapshot.topology().has(Capability.SLOTS)
                        ? words.phrase(Token.MUTED, "note.slots", slots)
                        : Phrase.NONE);
    }

    private Phrase replicaNote(ClusterNode node) {
        ClusterTopology topology = snapshot.topology();
        if (!topology.has(Capability.SLOTS)
                && (topology.masters().isEmpty() || topology.replicationLoop().contains(node.id()))) {
            // servers that only follow each other can be up to date, but take no write
            return words.phrase(Token.DANGER, Refusal.READ_ONLY.key() + ".note");
        }
        if (isNamedAsMaster(node)) {
            return words.phrase(Token.DANGER, "note.namedMaster");
        }
        if (isCutFromMaster(node)) {
            // the replica reports its link as up until repl-timeout has passed
            return words.phrase(Token.WARN, "note.cutFromMaster");
        }
        return status(node).map(this::replicationLinkNote).orElse(Phrase.NONE);
    }

    /** Whether a Sentinel sends clients to this server in an outage. During a planned failover, that is so for a moment without one. */
    private boolean isNamedAsMaster(ClusterNode node) {
        return moment.findings().stream()
                        .anyMatch(
                                finding -> finding instanceof SentinelFinding && finding.state() == HealthState.OUTAGE)
                && snapshot.sentinels().all().stream()
                        .flatMap(sentinel -> sentinel.masters().stream())
                        .anyMatch(master -> master.instance()
                                .address()
                                .hostAndPort()
                                .equals(node.address().hostAndPort()));
    }

    private boolean isCutFromMaster(ClusterNode node) {
        return node.masterId()
                .flatMap(snapshot.topology()::node)
                .filter(master -> moment.isCut(master.address(), node.address()))
                .isPresent();
    }

    /** Whether a replica between this one and the master passes no writes on. */
    private boolean isChainBroken(NodeId replica) {
        return snapshot.topology()
                .mastersAbove(replica)
                .flatMap(above -> snapshot.topology().node(above).stream())
                .filter(ClusterNode::isReplica)
                .anyMatch(above -> isDown(above)
                        || isCutFromMaster(above)
                        || status(above).filter(known -> !known.masterLinkUp()).isPresent());
    }

    private Phrase replicationLinkNote(NodeStatus replica) {
        if (replica.copying()) {
            return words.phrase(Token.TEXT, "note.copying");
        } else if (!replica.masterLinkUp()) {
            return words.phrase(Token.WARN, "note.unlinked");
        } else if (isChainBroken(replica.id())) {
            return words.phrase(Token.WARN, "note.chainBroken");
        } else if (replica.lagBytes().isEmpty()) {
            return words.phrase(Token.MUTED, "note.linked");
        }
        long lag = replica.lagBytes().getAsLong();
        Token ink = NodeStatus.isLagging(replica.lagBytes()) ? Token.WARN : Token.MUTED;
        return lag < MIN_SHOWN_LAG_BYTES
                ? words.phrase(ink, "note.upToDate")
                : words.phrase(ink, "note.behind", words.quantities().bytes(lag));
    }
}
