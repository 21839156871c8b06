package org.clusterarium.model.news;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;

/** What the nodes have learned between two polls, by their own views. No carrier is known. This is all that real servers tell. */
final class ViewChanges {
    private final long micros;
    private final List<BeliefChanged> learned = new ArrayList<>();

    private ViewChanges(long micros) {
        this.micros = micros;
    }

    static List<BeliefChanged> between(DeploymentSnapshot before, DeploymentSnapshot after) {
        ViewChanges changes = new ViewChanges(after.timeMicros());
        if (after.topology().has(Capability.BUS) && after.nodes().size() <= BeliefChanged.MAX_NODES) {
            after.views().forEach((node, view) -> {
                ClusterTopology old = before.views().get(node);
                if (old != null && old != view) {
                    Map<NodeId, ClusterNode> known = old.byId();
                    view.nodes().stream()
                            .filter(ClusterNode::isMember)
                            .forEach(now -> changes.compare(node, Optional.ofNullable(known.get(now.id())), now));
                }
            });
        }
        for (SentinelReport now : after.sentinels().all()) {
            before.sentinels()
                    .byKey(now.key())
                    .filter(old ->
                            old.answers() && now.answers() && !outline(old).equals(outline(now)))
                    .ifPresent(old -> changes.compare(old, now));
        }
        return changes.learned;
    }

    private void compare(NodeId observer, Optional<ClusterNode> old, ClusterNode now) {
        if (old.isEmpty()) {
            add(observer, NewsKind.NODE, now.id(), SlotSet.EMPTY);
            return;
        }
        if (now.isFlagged() && !old.get().isFlagged()) {
            add(observer, NewsKind.SUSPICION, now.id(), SlotSet.EMPTY);
        }
        if (now.has(NodeFlag.FAIL) && !old.get().has(NodeFlag.FAIL)) {
            add(observer, NewsKind.FAILURE, now.id(), SlotSet.EMPTY);
        }
        SlotSet gained = now.slots().minus(old.get().slots());
        if (!gained.isEmpty()) {
            add(observer, old.get().isReplica() ? NewsKind.MASTER : NewsKind.SLOTS, now.id(), gained);
        }
    }

    /** The addresses that a Sentinel knows. Comparing them is much cheaper than making their ids, and most polls find no change. */
    private static List<NodeAddress> outline(SentinelReport report) {
        return report.masters().stream()
                .flatMap(master -> Stream.of(
                        List.of(master.announced().address()),
                        master.servers(),
                        master.sentinels().stream().map(InstanceReport::address).toList()))
                .flatMap(List::stream)
                .toList();
    }

    private void compare(SentinelReport old, SentinelReport now) {
        List<NodeId> formerMasters = old.masters().stream()
                .map(master -> AddressId.of(master.instance().address()))
                .toList();
        for (NewsKind kind : List.of(NewsKind.SENTINEL, NewsKind.REPLICA, NewsKind.MASTER)) {
            List<NodeId> known = News.subjects(kind, old);
            News.subjects(kind, now).stream()
                    .filter(subject -> !known.contains(subject) && !formerMasters.contains(subject))
                    .forEach(subject -> add(now.key(), kind, subject, SlotSet.EMPTY));
        }
    }

    private void add(NodeId observer, NewsKind kind, NodeId subject, SlotSet slots) {
        learned.add(new BeliefChanged(
                micros,
                observer,
                kind,
                subject,
                true,
                Optional.of(slots).filter(any -> !slots.isEmpty()),
                List.of(),
                0,
                Optional.empty()));
    }
}
