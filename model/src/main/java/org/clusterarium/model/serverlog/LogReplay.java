package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.TraceEvent;

/** Replays the log entries of all servers in time order, and derives events and snapshots of the deployment from them. */
final class LogReplay {
    /** The first nodes of a cluster start within this time. They are all drawn from the beginning. */
    private static final long SAME_START_MICROS = 10_000_000;

    private static final List<RemarkKind> BEFORE_PROMOTION = List.of(
            RemarkKind.SUSPECTS,
            RemarkKind.AGREED,
            RemarkKind.TOLD,
            RemarkKind.DELAYED,
            RemarkKind.ELECTION,
            RemarkKind.VOTED);

    /** An election takes less than the millisecond that logs show, so its steps of one millisecond get their natural order. */
    private static final Comparator<Entry> BY_TIME = Comparator.comparingLong(Entry::micros)
            .thenComparingInt(entry -> BEFORE_PROMOTION.contains(entry.kind())
                    ? BEFORE_PROMOTION.indexOf(entry.kind())
                    : BEFORE_PROMOTION.size());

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

    void run(long fromMicros, Entries entries, List<Silence> silences, List<Promotion> promotions) {
        List<Entry> statements = entries.all().stream().sorted(BY_TIME).toList();
        Map<Entry, Promotion> byFirstLine = new IdentityHashMap<>();
        promotions.stream()
                .filter(Promotion::hasKnownTime)
                .forEach(one -> byFirstLine.put(one.evidence.getFirst(), one));
        statements.stream()
                .filter(one ->
                        one.remark().isCreation() && one.remark().subject().equals(by(one).toString()))
                .filter(one -> one.micros() > fromMicros + SAME_START_MICROS)
                .forEach(one -> member(by(one)).isCreatedLater = true);
        snapshotBuilder.note(fromMicros, members.values());
        int next = 0;
        for (Entry one : statements) {
            while (next < silences.size() && silences.get(next).micros() <= one.micros()) {
                apply(silences.get(next++));
            }
            Promotion promotion = byFirstLine.get(one);
            if (promotion != null) {
                promote(promotion);
            }
            if (apply(one) || promotion != null) {
                snapshotBuilder.note(one.micros(), members.values());
            }
        }
        silences.subList(next, silences.size()).forEach(this::apply);

        events.sort(Comparator.comparingLong(TraceEvent::timeMicros));
    }

    List<TraceEvent> events() {
        return events;
    }

    List<DeploymentSnapshot> snapshots() {
        return snapshotBuilder.judged();
    }

    private Member member(NodeId id) {
        return members.computeIfAbsent(id, unseen -> new Member(id, directory.address(id)));
    }

    private Member member(Identity server) {
        Member member = member(directory.of(server));
        member.isUnmatched |= !directory.isDrawn(server);
        return member;
    }

    private NodeId by(Entry line) {
        return directory.of(line.by());
    }

    private void apply(Silence silence) {
        long now = silence.micros();
        Member member = member(silence.server());
        boolean wasSilent = member.isSilent();
        member.silence = Optional.of(silence).filter(one -> one.kind() != Silence.Kind.OVER);
        if (member.silence.isEmpty() && snapshotBuilder.isOfCluster() && !directory.hasLog(member.id)) {
            // a replaced cluster node follows its successor when it returns
            member.successor.ifPresent(member::follow);
        }
        if (member.isSilent() != wasSilent && directory.isDrawn(silence.server())) {
            events.add(new TraceEvent.Answering(now, member.id, wasSilent));
            member.master
                    .filter(_ -> wasSilent)
                    .ifPresent(master -> events.add(new TraceEvent.BecameReplica(now, member.id, master)));
        }
        if (!silence.isDated()) {
            snapshotBuilder.noteUndated(now);
        }
        snapshotBuilder.note(now, members.values());
    }

    /** Returns whether the line may have changed a member. */
    private boolean apply(Entry one) {
        Remark remark = one.remark();
        NodeId by = by(one);
        long now = one.micros();
        switch (remark.kind()) {
            case CLUSTER_STATE -> {
                boolean isOk = remark.subject().equals("ok");
                member(by).isRefusing = !isOk;
                member(by).hasLeft &= !isOk;
                if (isOk) {
                    // a log that has ended cannot tell the recovery of its node
                    members.values().forEach(other -> other.isRefusing &= now <= other.lastLineMicros);
                }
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
            case DELAYED, ELECTION, VOTED -> elect(one);
            case FOLLOWS -> follow(one, Optional.of(new NodeId(remark.subject())));
            case REPLICATES -> applyReplicaGossip(one);
            case TOLD_TO_FOLLOW, CONNECTS -> follow(one, directory.at(remark.subject()));
            case MASTER_LOST -> member(by).isLinkDown = true;
            case LEFT -> member(by).hasLeft = true;
            case ID -> member(by).isCreatedLater = false;
            case READY -> applyStart(one);
            case SYNC_BEGINS -> member(by).beginSync(now);
            case SYNCED_FULLY, SYNCED_PARTIALLY -> synchronise(one);
            case EVENT -> {
                events.add(new TraceEvent.SentinelPublished(now, by, remark.subject(), remark.other()));
                return false;
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Outside a cluster, a server starts in the role of its file, even if it was replaced. A cluster node logs as a master at first in any case. */
    private void applyStart(Entry one) {
        if (one.remark().role() == 'M' && !snapshotBuilder.isOfCluster()) {
            member(by(one)).promote(Optional.empty());
        }
    }

    private void setFailed(Entry one, boolean hasFailed) {
        NodeId subject = new NodeId(one.remark().subject());
        Member member = member(subject);
        member.hasFailed = hasFailed;
        member.isSuspected = false;
        // logs do not say how many masters agreed
        events.add(new TraceEvent.Failed(one.micros(), subject, by(one), hasFailed, 0, 0));
    }

    private void elect(Entry one) {
        Remark remark = one.remark();
        NodeId by = by(one);
        long now = one.micros();
        switch (remark.kind()) {
            case DELAYED ->
                events.add(
                        new TraceEvent.ElectionScheduled(now, by, Integer.parseInt(remark.subject()), remark.number()));
            case ELECTION -> {
                elections.put(by, remark.number());
                events.add(new TraceEvent.ElectionStarted(now, by, remark.number()));
            }
            default -> events.add(new TraceEvent.VoteGranted(now, by, new NodeId(remark.subject()), remark.number()));
        }
    }

    private void promote(Promotion promotion) {
        long now = promotion.micros();
        Member successor = member(promotion.successor);
        Optional<Member> former = Optional.ofNullable(promotion.former)
                .map(this::member)
                .or(() -> successor.master.map(this::member))
                .filter(master -> master != successor);
        successor.epoch = elections.getOrDefault(successor.id, successor.epoch);
        former.filter(_ -> promotion.former == null || directory.isDrawn(promotion.former))
                .ifPresent(
                        master -> events.add(new TraceEvent.Promoted(now, successor.id, master.id, successor.epoch)));
        successor.promote(former);
        if (promotion.isToldBySentinel()) {
            snapshotBuilder.noteUndated(now);
        }
    }

    private void follow(Entry one, Optional<NodeId> master) {
        Member member = member(by(one));
        // its master may be known by an address only, and is then not drawn
        member.isReplica |= member.slots.isEmpty() && master.isEmpty();
        master.ifPresent(id -> follow(member, id, one.micros()));
    }

    private void follow(Member member, NodeId master, long micros) {
        if (!member.slots.isEmpty()) {
            // the promotion is in no log, so only this line shows who has the slots
            member(master).promote(Optional.of(member));
        }
        if (member.follow(master)) {
            events.add(new TraceEvent.BecameReplica(micros, member.id, master));
        }
    }

    /** Takes a replica's new master from another node's log. Used only if the replica's own log, which would show it earlier, is missing. */
    private void applyReplicaGossip(Entry one) {
        Member replica = member(new NodeId(one.remark().subject()));
        if (!directory.hasLog(replica.id)) {
            follow(replica, new NodeId(one.remark().other()), one.micros());
        }
    }

    private void synchronise(Entry one) {
        Member member = member(by(one));
        member.isLinkDown = false;
        member.master.ifPresent(master -> events.add(new TraceEvent.Synchronised(
                one.micros(),
                member.id,
                master,
                one.remark().kind() == RemarkKind.SYNCED_FULLY,
                member.syncedIn(one.micros()))));
    }
}
