package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.deployment.ClusterHealth;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.TraceEvent;

/** Builds a snapshot each time the state reconstructed from the logs changes. */
final class SnapshotBuilder {
    /** Nodes change their cluster state one after the other. Changes within this interval count as one. */
    private static final long BURST_MICROS = 50_000;

    private final Shape shape;
    private final List<DeploymentSnapshot> all = new ArrayList<>();
    private List<ClusterNode> latest = List.of();
    private SlotSet covered = SlotSet.EMPTY;

    SnapshotBuilder(Shape shape) {
        this.shape = shape;
    }

    boolean isOfCluster() {
        return shape.has(Capability.BUS);
    }

    List<DeploymentSnapshot> all() {
        return all;
    }

    /** Events for the changes in the number of served slots; none if slot owners are unknown. */
    List<TraceEvent> coverage() {
        List<TraceEvent> changes = new ArrayList<>();
        int before = all.getFirst().health().coveredSlots().size();
        for (int i = 1; i < all.size(); i++) {
            long now = all.get(i).timeMicros();
            int slots = all.get(i).health().coveredSlots().size();
            boolean isLast = i == all.size() - 1 || all.get(i + 1).timeMicros() - now > BURST_MICROS;
            if (isLast && slots != before) {
                changes.add(new TraceEvent.CoverageChanged(now, slots));
                before = slots;
            }
        }
        return changes;
    }

    void note(long micros, Collection<Member> known) {
        List<Member> members = known.stream().filter(Member::isDrawn).toList();
        boolean hasSlots = shape.has(Capability.SLOTS);
        List<ClusterNode> nodes =
                members.stream().map(member -> member.node(hasSlots)).toList();
        SlotSet answering = SlotSet.union(members.stream().map(Member::covered));
        Map<NodeId, NodeStatus> statuses = statuses(members);
        // logs of Sentinels alone have no members, but still make one snapshot
        if (!all.isEmpty()
                && nodes.equals(latest)
                && answering.equals(covered)
                && statuses.equals(all.getLast().nodes())) {
            return;
        }
        latest = nodes;
        covered = answering;

        Map<String, List<NodeId>> hosts = new TreeMap<>();
        for (Member member : members) {

            hosts.computeIfAbsent(member.address.machine(), none -> new ArrayList<>())
                    .add(member.id);
        }
        List<HostStatus> hostStatuses = hosts.entrySet().stream()
                .map(host -> new HostStatus(
                        new Host(host.getKey(), host.getKey()), ProcessState.UNKNOWN, micros, host.getValue()))
                .toList();
        ClusterTopology topology = new ClusterTopology(shape, nodes);
        boolean isOk = known.stream().noneMatch(member -> member.isRefusing);
        long epoch = members.stream().mapToLong(member -> member.epoch).max().orElse(0);
        ClusterHealth health = new ClusterHealth(isOk, covered, epoch);
        DeploymentSnapshot snapshot =
                new DeploymentSnapshot(micros, topology, hostStatuses, statuses, health, ProbeReport.NONE);
        if (!all.isEmpty() && all.getLast().timeMicros() == micros) {
            all.removeLast();
        }
        all.add(snapshot);
    }

    private static Map<NodeId, NodeStatus> statuses(List<Member> members) {
        List<NodeId> silent = members.stream()
                .filter(member -> member.isSilent)
                .map(member -> member.id)
                .toList();
        Map<NodeId, NodeStatus> statuses = new LinkedHashMap<>();
        for (Member member : members) {
            statuses.put(
                    member.id,
                    member.status(member.master.filter(silent::contains).isPresent()));
        }
        return statuses;
    }
}
