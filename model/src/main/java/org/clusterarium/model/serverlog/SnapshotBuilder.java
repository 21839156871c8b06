package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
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

/** Builds a snapshot each time the state reconstructed from the logs changes. */
final class SnapshotBuilder {

    private final Shape shape;
    private final List<State> all = new ArrayList<>();
    private final Set<Long> undatedMicros = new HashSet<>();
    private List<ClusterNode> latest = List.of();
    private SlotSet covered = SlotSet.EMPTY;

    private record State(DeploymentSnapshot snapshot, Map<NodeId, LogTestimony.Missed> missed, Set<NodeId> logging) {}

    SnapshotBuilder(Shape shape) {
        this.shape = shape;
    }

    boolean isOfCluster() {
        return shape.has(Capability.BUS);
    }

    /** All snapshots, each with the stretches that the ledger finds. */
    List<DeploymentSnapshot> judged() {
        LogTestimony testimony = new LogTestimony();
        return all.stream()
                .map(state -> testimony.judge(
                        state.snapshot(),
                        state.missed(),
                        state.logging(),
                        !undatedMicros.contains(state.snapshot().timeMicros())))
                .toList();
    }

    /** Notes that a change of this moment has happened earlier, and was only logged now. */
    void noteUndated(long micros) {
        undatedMicros.add(micros);
    }

    void note(long micros, Collection<Member> known) {
        List<Member> members = known.stream().filter(Member::isDrawn).toList();
        boolean hasSlots = shape.has(Capability.SLOTS);
        List<ClusterNode> nodes =
                members.stream().map(member -> member.node(hasSlots)).toList();
        SlotSet answering = SlotSet.union(members.stream().map(Member::covered));
        Map<NodeId, NodeStatus> statuses = statuses(members);
        Map<NodeId, LogTestimony.Missed> missed = new TreeMap<>();
        known.forEach(member -> member.missed(hasSlots).ifPresent(one -> missed.put(member.id, one)));
        // logs of Sentinels alone have no members, but still make one snapshot
        if (!all.isEmpty()
                && nodes.equals(latest)
                && answering.equals(covered)
                && statuses.equals(all.getLast().snapshot().nodes())
                && missed.equals(all.getLast().missed())) {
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
        if (!all.isEmpty() && all.getLast().snapshot().timeMicros() == micros) {
            all.removeLast();
        }
        Set<NodeId> logging = members.stream()
                .filter(member -> member.firstLineMicros <= micros)
                .map(member -> member.id)
                .collect(Collectors.toUnmodifiableSet());
        all.add(new State(snapshot, Map.copyOf(missed), logging));
    }

    private static Map<NodeId, NodeStatus> statuses(List<Member> members) {
        List<NodeId> silent = members.stream()
                .filter(Member::isSilent)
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
