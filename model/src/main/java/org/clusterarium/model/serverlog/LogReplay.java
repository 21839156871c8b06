package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.serverlog.Silence.Statement;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;

/** Replays the log entries of all servers in time order, and derives events and snapshots of the deployment from them. */
final class LogReplay {
    /** The first nodes of a cluster start within this time. They are all drawn from the beginning. */
    private static final long SAME_START_MICROS = 10_000_000;

    private final Directory directory;
    private final Map<NodeId, Member> members;
    private final SnapshotBuilder snapshotBuilder;
    private final List<TraceEvent> events = new ArrayList<>();
    private final Map<NodeId, Long> elections = new TreeMap<>();

    /**
     * Creates a replay.
     *
     * @param members the nodes in their initial state
     */
    LogReplay(Directory directory, Map<NodeId, Member> members, SnapshotBuilder snapshotBuilder) {
        this.directory = directory;
        this.members = members;
        this.snapshotBuilder = snapshotBuilder;
    }

    void run(long fromMicros, List<Statement> statements, List<Silence> silences) {
        statements.stream()
                .filter(one -> one.remark().isCreation()
                        && one.remark().subject().equals(one.by().toString()))
                .filter(one -> one.micros() > fromMicros + SAME_START_MICROS)
                .forEach(one -> member(one.by()).isCreatedLater = true);
        snapshotBuilder.note(fromMicros, members.values());
        int next = 0;
        for (Statement one : statements) {
            while (next < silences.size() && silences.get(next).micros() <= one.micros()) {
                apply(silences.get(next++));
            }
            apply(one);
            snapshotBuilder.note(one.micros(), members.values());
        }
        silences.subList(next, silences.size()).forEach(this::apply);

        events.sort(Comparator.comparingLong(TraceEvent::timeMicros));
    }

    List<TraceEvent> events() {
        return events;
    }

    List<DeploymentSnapshot> snapshots() {
        return snapshotBuilder.all();
    }

    private Member member(NodeId id) {
        return members.computeIfAbsent(id, unseen -> new Member(id, directory.address(id)));
    }

    private void apply(Silence silence) {
        Member member = member(silence.node());
        member.isSilent = !silence.isOver();
        events.add(new TraceEvent.Answering(silence.micros(), silence.node(), silence.isOver()));
        snapshotBuilder.note(silence.micros(), members.values());
        if (silence.isOver()) {
            member.master.ifPresent(
                    master -> events.add(new TraceEvent.BecameReplica(silence.micros(), member.id, master)));
        }
    }

    private void apply(Statement one) {
        Remark remark = one.remark();
        NodeId by = one.by();
        long now = one.micros();
        switch (remark.kind()) {
            case CLUSTER_STATE -> {
                boolean isOk = remark.subject().equals("ok");
                member(by).isRefusing = !isOk;
                member(by).hasLeft &= !isOk;
                if (remark.role() == 'M' && member(by).isReplica && !isOk) {
                    // CLUSTER RESET makes a replica a master without slots, and logs nothing else about it
                    member(by).promote(Optional.empty());
                }
                events.add(new TraceEvent.ClusterStateChanged(now, by, isOk));
            }
            case SUSPECTS -> {
                NodeId subject = new NodeId(remark.subject());
                member(subject).isSuspected = true;
                events.add(new TraceEvent.Suspected(now, subject, by, true));
            }
            case AGREED, TOLD, CLEARED -> setFailed(one, remark.kind() != RemarkKind.CLEARED);
            case DELAYED, ELECTION, VOTED, WON, TAKEOVER, TOLD_TO_LEAD -> elect(one);
            case FOLLOWS -> follow(one, Optional.of(new NodeId(remark.subject())));
            case REPLICATES -> applyReplicaGossip(one);
            case TOLD_TO_FOLLOW, CONNECTS -> follow(one, directory.at(remark.subject()));
            case MASTER_LOST -> member(by).isLinkDown = true;
            case LEFT -> member(by).hasLeft = true;
            case ID -> member(by).isCreatedLater = false;
            case READY -> applyStart(one);
            case SYNC_BEGINS -> member(by).beginSync(now);
            case SYNCED_FULLY, SYNCED_PARTIALLY -> synchronise(one);
            case EVENT -> events.add(new TraceEvent.SentinelPublished(now, by, remark.subject(), remark.other()));
            default -> {}
        }
    }

    /** Outside a cluster, a server starts in the role of its file, even if it was replaced. A cluster node logs as a master at first in any case. */
    private void applyStart(Statement one) {
        if (one.remark().role() == 'M' && !snapshotBuilder.isOfCluster()) {
            member(one.by()).promote(Optional.empty());
        }
    }

    private void setFailed(Statement one, boolean hasFailed) {
        NodeId subject = new NodeId(one.remark().subject());
        Member member = member(subject);
        member.hasFailed = hasFailed;
        member.isSuspected = false;
        // logs do not say how many masters agreed
        events.add(new TraceEvent.Failed(one.micros(), subject, one.by(), hasFailed, 0, 0));
    }

    private void elect(Statement one) {
        Remark remark = one.remark();
        NodeId by = one.by();
        long now = one.micros();
        switch (remark.kind()) {
            case DELAYED ->
                events.add(
                        new TraceEvent.ElectionScheduled(now, by, Integer.parseInt(remark.subject()), remark.number()));
            case ELECTION -> {
                elections.put(by, remark.number());
                events.add(new TraceEvent.ElectionStarted(now, by, remark.number()));
            }
            case VOTED ->
                events.add(new TraceEvent.VoteGranted(now, by, new NodeId(remark.subject()), remark.number()));
            default -> promote(member(by), now);
        }
    }

    private void promote(Member successor, long now) {
        Optional<Member> former = successor.master.map(this::member).or(() -> onlyFailedMaster());
        successor.epoch = elections.getOrDefault(successor.id, successor.epoch);
        if (successor.isReplica) {
            former.ifPresent(
                    master -> events.add(new TraceEvent.Promoted(now, successor.id, master.id, successor.epoch)));
            successor.promote(former);
        }
    }

    /** Returns the failed master if there is exactly one. Only replicas of a failed master are elected. */
    private Optional<Member> onlyFailedMaster() {
        List<Member> failed = members.values().stream()
                .filter(member -> member.hasFailed && !member.isReplica)
                .toList();
        return failed.size() == 1 ? Optional.of(failed.getFirst()) : Optional.empty();
    }

    private void follow(Statement one, Optional<NodeId> master) {
        Member member = member(one.by());
        if (master.isPresent() && member.follow(master.get())) {
            events.add(new TraceEvent.BecameReplica(one.micros(), member.id, master.get()));
        }
    }

    /** Takes a replica's new master from another node's log. Used only if the replica's own log, which would show it earlier, is missing. */
    private void applyReplicaGossip(Statement one) {
        Member replica = member(new NodeId(one.remark().subject()));
        if (!directory.hasLog(replica.id)) {
            NodeId master = new NodeId(one.remark().other());
            if (replica.follow(master)) {
                events.add(new TraceEvent.BecameReplica(one.micros(), replica.id, master));
            }
        }
    }

    private void synchronise(Statement one) {
        Member member = member(one.by());
        member.isLinkDown = false;
        member.master.ifPresent(master -> events.add(new TraceEvent.Synchronised(
                one.micros(),
                member.id,
                master,
                one.remark().kind() == RemarkKind.SYNCED_FULLY,
                member.syncedIn(one.micros()))));
    }
}
