package org.clusterarium.model.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.TraceEvent.Answering;
import org.clusterarium.model.trace.TraceEvent.BecameReplica;
import org.clusterarium.model.trace.TraceEvent.ClusterStateChanged;
import org.clusterarium.model.trace.TraceEvent.Failed;
import org.clusterarium.model.trace.TraceEvent.FaultInjected;
import org.clusterarium.model.trace.TraceEvent.ProcessChanged;
import org.clusterarium.model.trace.TraceEvent.Promoted;
import org.clusterarium.model.trace.TraceEvent.Suspected;
import org.clusterarium.model.trace.TraceEvent.Synchronised;

/** Builds a {@link FailoverStory} from events in time order, leaving out duplicate steps. */
final class StoryBuilder {

    /** The questions of one poll are sent within this time. */
    private static final long ONE_POLL_MICROS = 100_000;

    private static final long NEXT_POLL_MICROS = 3_000_000;

    /** After all nodes are back, a new replica this long after the last step is no part of the story. */
    static final long MAX_PAUSE_MICROS = 30_000_000;

    private final Timeline timeline;
    private final long start;
    private final DeploymentSnapshot before;

    /** The shard of each node. A shard is identified by the id of its master before the story began. */
    private final Map<NodeId, NodeId> shardOf = new LinkedHashMap<>();

    private final Map<NodeId, SlotSet> slotsOfMaster = new LinkedHashMap<>();

    /** The shards whose master was affected, each with its new master once a replica was promoted. */
    private final Map<NodeId, Optional<NodeId>> successorByShard = new LinkedHashMap<>();

    private final List<StoryStep> steps = new ArrayList<>();

    /** Identifies the steps that appear only once; see {@link #addOnce}. */
    private final Set<Object> addedKeys = new HashSet<>();

    private final ElectionStory elections = new ElectionStory();
    private final Set<NodeId> failed = new LinkedHashSet<>();
    private final Set<NodeId> reportingClusterDown = new LinkedHashSet<>();
    private final AbsentNodes absent = new AbsentNodes();
    private final SentinelStory sentinels;
    private final ServiceStory service;
    private final Map<NodeId, NodeId> firstSuspecter = new HashMap<>();
    private long lastFaultMicros;

    private boolean hasReportedAllReturned;
    private boolean hasLostKeys;
    private List<NodeId> splitBrainMasters = List.of();

    StoryBuilder(Timeline timeline, long start, long nowMicros) {
        this.timeline = timeline;
        this.start = start;
        lastFaultMicros = start;
        before = timeline.snapshotAt(start - 1);
        sentinels = new SentinelStory(timeline);
        service = new ServiceStory(timeline, start, nowMicros);
        for (ClusterNode node : before.topology().nodes()) {
            shardOf.put(node.id(), node.masterId().orElse(node.id()));
            if (before.topology().isVoting(node)) {
                slotsOfMaster.put(node.id(), node.slots());
            }
        }
    }

    /** Looks ahead at all events, before the first is accepted. */
    void prepare(List<TraceEvent> events) {
        elections.prepare(events);
    }

    void accept(TraceEvent event) {
        addBordersBefore(event.timeMicros());
        if (event instanceof Synchronised sync && isEpilogue(sync.replica(), event.timeMicros())) {
            return;
        }
        switch (event) {
            case FaultInjected fault -> onFault(fault);
            case ProcessChanged change -> onProcessChanged(change);
            case Answering change -> onAnswering(change);
            case TraceEvent.Restarted restart -> onRestarted(restart);
            case Suspected suspicion -> onSuspected(suspicion);
            case Failed verdict -> onFailed(verdict);
            case ClusterStateChanged change -> onClusterStateChanged(change);
            case BecameReplica change -> onBecameReplica(change);
            case Synchronised synchronised -> onSynchronised(synchronised);
            case TraceEvent.SentinelPublished published ->
                sentinels.of(published).forEach(this::add);

            case Promoted promoted -> onPromoted(promoted);
            default -> elections.accept(event, this::addOnce);
        }
        if (ProcessStory.takesNodesAway(event) && !mayBeOwnNetwork(event)) {
            addFailoverBlockers(event);
        }
        addAllReturned(event.timeMicros());
    }

    /** A silence is no loss until the ledger says so. */
    private boolean mayBeOwnNetwork(TraceEvent event) {
        return event instanceof Answering silence
                && shardOf.keySet().stream()
                        .filter(absent::isAway)
                        .noneMatch(node -> service.hasAny(
                                one -> one.has(Cause.LOST),
                                node,
                                silence.timeMicros(),
                                silence.timeMicros() + NEXT_POLL_MICROS));
    }

    /** A border follows the events of its moment, because one of them has caused it. */
    private void addBordersBefore(long micros) {
        for (Optional<Long> next = service.nextBefore(micros); next.isPresent(); next = service.nextBefore(micros)) {
            long border = next.get();
            for (StoryStepBuilder line : service.stepsAt(border)) {
                if (line.kind() == StoryKind.SPLIT_BRAIN) {
                    // the ledger needs some polls to prove that a master that has returned is a second one
                    hasReportedAllReturned &= !steps.removeIf(step ->
                            step.kind() == StoryKind.ALL_RETURNED && border - step.timeMicros() <= NEXT_POLL_MICROS);
                    StoryStep split = line.since(start);
                    splitBrainMasters =
                            List.of(split.subject().orElseThrow(), split.actor().orElseThrow());
                }
                add(line);
            }
            addAllReturned(border);
        }
    }

    /** Call it after the last event. */
    List<StoryStep> finish() {
        addBordersBefore(Long.MAX_VALUE);
        return steps;
    }

    /** Whether a replica's step comes after the story has ended: much later, or on the way to its removal. */
    private boolean isEpilogue(NodeId replica, long micros) {
        boolean isCalm = !steps.isEmpty() && splitBrainMasters.isEmpty() && service.isRestored(micros);
        boolean hasEnded = hasReportedAllReturned || isCalm && !absent.isAwaited(replica);
        return hasEnded
                && (micros - steps.getLast().timeMicros() > MAX_PAUSE_MICROS
                        || ProcessStory.isRemoved(replica, micros, MAX_PAUSE_MICROS, timeline));
    }

    private void onFault(FaultInjected event) {
        Fault fault = event.fault();
        boolean breaks = fault.healedBy().isPresent();
        add(new StoryStepBuilder(breaks ? StoryKind.FAULT : StoryKind.REPAIR, event).fault(fault));
        if (breaks) {
            // let steps appear again: a later fault has consequences of its own, even if they are the same
            if (event.timeMicros() - lastFaultMicros > FailoverStory.SIMULTANEOUS_FAULTS_MICROS) {
                addedKeys.removeIf(key -> !(key instanceof List<?> parts && parts.contains(StoryKind.NO_REPLICA)));
                firstSuspecter.clear();
            }
            lastFaultMicros = event.timeMicros();
        }
        boolean isKilled = fault instanceof Fault.OfProcesses process && process.change() == Fault.Change.KILL;
        if (breaks && fault instanceof Fault.OfNode ofNode) {
            markAbsent(ofNode.node(), isKilled);
        } else if (breaks) {
            for (HostStatus status : before.hosts()) {
                status.nodes().stream()
                        .filter(node -> fault.isFor(status.host().name(), node))
                        .forEach(node -> markAbsent(node, isKilled));
            }
        }
    }

    private void onProcessChanged(ProcessChanged change) {
        switch (change.state()) {
            case KILLED -> {
                markAbsent(change.node(), true);
                ProcessStory.stopped(change, timeline).ifPresent(this::add);
            }
            case PAUSED -> markAbsent(change.node(), false);
            case RUNNING -> {
                if (ProcessStory.isStart(change, timeline)) {
                    // a node starts with cluster_state:fail, and reports only the end of it
                    reportingClusterDown.add(change.node());
                }
                onNodeBack(change.node(), change);
            }
            case UNKNOWN -> {}
        }
    }

    private void onAnswering(Answering event) {
        add(new StoryStepBuilder(event.answers() ? StoryKind.ANSWERS : StoryKind.SILENT, event).subject(event.node()));
        if (event.answers()) {
            onNodeBack(event.node(), event);
        } else {
            markAbsent(event.node(), false);
        }
    }

    private void onRestarted(TraceEvent.Restarted event) {
        add(new StoryStepBuilder(StoryKind.RESTARTED, event).subject(event.node()));
        markAbsent(event.node(), false);
        onNodeBack(event.node(), event);
    }

    /** Outside a cluster, a master can come back although another one has its place. Clients do not miss its keys then. */
    private void onNodeBack(NodeId node, TraceEvent event) {
        absent.running(node);
        DeploymentSnapshot then = timeline.snapshotAt(event.timeMicros());
        boolean isReplaced = !before.topology().has(Capability.BUS)
                && (successorOf(node).filter(master -> !master.equals(node)).isPresent()
                        || then.topology()
                                .node(node)
                                .flatMap(server -> then.sentinels().demoting(server.address()))
                                .isPresent());
        if (!absent.isAwaited(node) && !isReplaced) {
            addKeyLoss(event);
        }
    }

    private void addKeyLoss(TraceEvent event) {
        ProcessStory.emptied(event, timeline).ifPresent(line -> {
            add(line);
            hasLostKeys = true;
        });
    }

    /** Adds why no failover can happen: no live replica, or no majority. */
    private void addFailoverBlockers(TraceEvent event) {

        int all = 0;
        int living = 0;
        for (NodeId shard : votingShards(event.timeMicros())) {
            NodeId master = masterOf(shard);
            all++;
            if (!absent.isAway(master)) {
                living++;
            } else if (shardOf.entrySet().stream()
                    .noneMatch(one -> one.getValue().equals(shard) && !absent.isAway(one.getKey()))) {
                addOnce(
                        List.of(StoryKind.NO_REPLICA, master),
                        new StoryStepBuilder(StoryKind.NO_REPLICA, event).subject(master));
            }
        }
        Voters voters = new Voters(all, living);
        if (all > 1 && !voters.hasMajority()) {
            // keep only the last count of this moment: one poll may find several masters down
            steps.removeIf(step -> step.kind() == StoryKind.NO_MAJORITY
                    && event.timeMicros() - step.timeMicros() <= ONE_POLL_MICROS
                    && step.count() != voters.living());
            addOnce(
                    List.of(StoryKind.NO_MAJORITY, living),
                    new StoryStepBuilder(StoryKind.NO_MAJORITY, event).count(living, voters.needed()));
        }
    }

    /** The shards of the story, without those that have given all their slots to other masters by this moment. */
    private List<NodeId> votingShards(long micros) {
        ClusterTopology then = timeline.snapshotAt(micros).topology();
        if (!then.assignedSlots().equals(SlotSet.ALL)) {
            return List.copyOf(slotsOfMaster.keySet());
        }
        Set<NodeId> owning = new HashSet<>();
        then.owners().forEach(owner -> owning.add(shardOf.getOrDefault(owner.id(), owner.id())));
        return slotsOfMaster.keySet().stream()
                .filter(shard -> owning.contains(shard)
                        || successorOf(shard)
                                .filter(master -> !then.slotsOf(master).isEmpty())
                                .isPresent())
                .toList();
    }

    private Optional<NodeId> successorOf(NodeId shard) {
        return successorByShard.getOrDefault(shard, Optional.empty());
    }

    private NodeId masterOf(NodeId shard) {
        return successorOf(shard).orElse(shard);
    }

    private void markAbsent(NodeId node, boolean killed) {
        boolean replica = !shardOf.getOrDefault(node, node).equals(node);
        // only cluster nodes report their sync; PolledSteps waits for that of the others
        absent.hit(node, killed && replica && before.topology().has(Capability.BUS));
        trackShard(node);
    }

    /** Starts tracking a shard once its master is affected. */
    private void trackShard(NodeId master) {
        if (slotsOfMaster.containsKey(master)) {
            successorByShard.putIfAbsent(master, Optional.empty());
        }
    }

    private void onSuspected(Suspected event) {
        StoryStepBuilder line = new StoryStepBuilder(
                        event.suspected() ? StoryKind.PFAIL : StoryKind.PFAIL_CLEARED, event)
                .subject(event.subject())
                .actor(event.by());
        boolean isUndecided = !addedKeys.contains(List.of(StoryKind.FAIL_AGREED, event.subject()));
        NodeId first = firstSuspecter.get(event.subject());
        if (!event.suspected()) {
            if (first != null && isUndecided) {
                addOnce(List.of(line.kind(), event.subject()), line);
            }
        } else if (first == null && isRelevantObserver(event.by())) {
            firstSuspecter.put(event.subject(), event.by());
            add(line);
        } else if (isUndecided
                && !addedKeys.contains(List.of(line.kind(), event.subject()))
                && !event.by().equals(first)
                && isRelevantObserver(event.by())) {
            // a second master shows how masters come to agree; more of them would fill the story
            addOnce(List.of(line.kind(), event.subject()), line);
        }
    }

    /** Whether the observer's suspicion belongs in the story. Those of replicas have no effect, so they appear only if no master is left. */
    private boolean isRelevantObserver(NodeId observer) {
        List<NodeId> masters =
                slotsOfMaster.keySet().stream().map(this::masterOf).toList();
        return masters.contains(observer) || masters.stream().allMatch(absent::isAway);
    }

    private void onFailed(Failed event) {
        if (event.failed() && event.reports() < event.needed()) {
            // the node has only received a FAIL message, which can have waited for it during a long pause
            return;
        }
        if (!event.failed()) {
            // the only sign that a node behind a cut is back: its process never stopped
            absent.running(event.subject());
        }
        StoryStepBuilder line = new StoryStepBuilder(
                        event.failed() ? StoryKind.FAIL_AGREED : StoryKind.FAIL_CLEARED, event)
                .subject(event.subject())
                .actor(event.by())
                .count(event.reports(), event.needed());
        if (event.failed()) {
            failed.add(event.subject());
            trackShard(event.subject());
            addOnce(List.of(line.kind(), event.subject()), line);
        } else if (failed.contains(event.subject())) {
            addOnce(List.of(line.kind(), event.subject()), line);
        }
    }

    private void onClusterStateChanged(ClusterStateChanged event) {
        if (!event.ok() && !ProcessStory.isRemoved(event.observer(), event.timeMicros(), NEXT_POLL_MICROS, timeline)) {
            reportingClusterDown.add(event.observer());
            // tell it again: the minority behind a cut can notice it after the majority has recovered
            if (addedKeys.contains(StoryKind.CLUSTER_UP) && !isOkAtOnce(event)) {
                addedKeys.removeAll(Set.of(StoryKind.CLUSTER_UP, StoryKind.CLUSTER_DOWN));
            }
            if (addedKeys.add(StoryKind.CLUSTER_DOWN)) {
                add(new StoryStepBuilder(StoryKind.CLUSTER_DOWN, event)
                        .actor(event.observer())
                        .count(slotsOfTheFailed(), 0));
            }
        } else if (reportingClusterDown.remove(event.observer())
                && reportingClusterDown.isEmpty()
                && steps.stream().anyMatch(step -> step.kind() == StoryKind.CLUSTER_DOWN)) {
            addOnce(StoryKind.CLUSTER_UP, new StoryStepBuilder(StoryKind.CLUSTER_UP, event).actor(event.observer()));
        }
    }

    /** Whether a node that has begun to refuse commands ends that within a moment, as one does that has just booted. */
    private boolean isOkAtOnce(ClusterStateChanged event) {
        return timeline.events(event.timeMicros(), event.timeMicros() + ONE_POLL_MICROS).stream()
                .anyMatch(later -> later instanceof ClusterStateChanged it
                        && it.ok()
                        && it.observer().equals(event.observer()));
    }

    /** Slots whose master has failed and was not replaced yet. */
    private int slotsOfTheFailed() {
        return slotsOfMaster.entrySet().stream()
                .filter(master -> failed.contains(master.getKey())
                        && successorOf(master.getKey()).isEmpty())
                .mapToInt(master -> master.getValue().size())
                .sum();
    }

    private void onPromoted(Promoted event) {
        long micros = event.timeMicros();
        // without Sentinels or a cluster, a second master is a split brain and not a promotion
        if (!timeline.snapshotAt(micros).isUnwatched()
                || !service.hasAny(
                        one -> one.service() instanceof Service.Contested,
                        event.node(),
                        micros,
                        micros + NEXT_POLL_MICROS)) {
            addPromotion(event);
        }
    }

    private void addPromotion(Promoted event) {
        if (!absent.knows(event.node())) {
            // the successor was there all the time, so no poll had shown it as this master's replica yet
            steps.removeIf(step ->
                    step.kind() == StoryKind.NO_REPLICA && step.subject().equals(Optional.of(event.formerMaster())));
        }
        if (!hasReportedAllReturned) {
            // after all nodes are back, a master that hands over stays where it is
            absent.replaced(event.formerMaster());
        }
        NodeId shard = shardOf.getOrDefault(event.formerMaster(), event.formerMaster());
        successorByShard.put(shard, Optional.of(event.node()));
        if (addedKeys.add(List.of(StoryKind.PROMOTED, event.node(), event.epoch()))) {
            add(elections.promotion(event));
            addKeyLoss(event);
        }
        shardOf.put(event.node(), shard);
    }

    /** Adds a step for a node that became a replica, unless it only returned to the master that it had before. */
    private void onBecameReplica(BecameReplica event) {
        boolean isKnown = before.topology()
                .node(event.node())
                .flatMap(ClusterNode::masterId)
                .equals(Optional.of(event.master()));
        boolean endsSplit = splitBrainMasters.contains(event.node());
        boolean isNews = endsSplit || ProcessStory.isMigration(event, timeline);
        if (!isNews && (isKnown && absent.knows(event.node()) || isEpilogue(event.node(), event.timeMicros()))) {
            return;
        }
        StoryKind kind = absent.isAwaited(event.node()) ? StoryKind.RETURNED_AS_REPLICA : StoryKind.REPLICA_FOLLOWS;
        if (steps.stream()
                .anyMatch(step ->
                        step.kind() == StoryKind.ANSWERS && step.subject().equals(Optional.of(event.node())))) {
            // real servers report no sync; PolledSteps moves the end of the story to it
            absent.synchronised(event.node());
        }
        shardOf.put(event.node(), shardOf.getOrDefault(event.master(), event.master()));
        if (addedKeys.add(List.of(event.node(), event.master())) || isNews) {
            add(new StoryStepBuilder(kind, event).subject(event.master()).actor(event.node()));
        }
        splitBrainMasters = endsSplit ? List.of() : splitBrainMasters;
    }

    private void onSynchronised(Synchronised event) {
        absent.synchronised(event.replica());
        add(new StoryStepBuilder(event.full() ? StoryKind.SYNCHRONISED_FULLY : StoryKind.SYNCHRONISED_PARTIALLY, event)
                .subject(event.master())
                .actor(event.replica())
                .duration(event.durationMicros()));
    }

    private void addAllReturned(long now) {
        boolean isServed =
                service.isRestored(now) && splitBrainMasters.isEmpty() && !hasLostKeys && !sentinels.isFailingOver();
        boolean isNews = absent.allReturned()
                && isServed
                && !hasReportedAllReturned
                && !ProcessStory.lacksMaster(now, timeline)
                && !ProcessStory.hasStoppedHost(now, timeline)
                && ProcessStory.wasPolled(now, timeline);
        if (isNews) {
            add(new StoryStepBuilder(StoryKind.ALL_RETURNED, now).count(absent.size(), 0));
        }
        hasReportedAllReturned = absent.allReturned() && (isNews || hasReportedAllReturned);
    }

    private void addOnce(Object key, StoryStepBuilder line) {
        if (addedKeys.add(key)) {
            add(line);
        }
    }

    private void add(StoryStepBuilder line) {
        steps.add(line.since(start));
    }
}
