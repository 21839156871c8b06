package org.clusterarium.views.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.check.RivalOwners;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.moment.AnswerTimes;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.NodeNames;

/** Hosts and their nodes at the moment shown, as the lines of a tree. */
public final class HostsTreeViewModel {
    /** How long after its promotion a node is called promoted. */
    static final long PROMOTED_MICROS = 60_000_000;

    private final MomentViewModel moment;
    private final AnswerTimes answers;
    private final ReadOnlyObjectWrapper<List<HostBranch>> branches = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Totals> totals = new ReadOnlyObjectWrapper<>(Totals.NONE);
    private final Set<String> folded = new TreeSet<>();

    /** A host with its nodes. */
    public record HostBranch(TreeRow.HostRow host, List<TreeRow.NodeRow> nodes) {}

    public HostsTreeViewModel(MomentViewModel moment, AnswerTimes answers) {
        this.moment = moment;
        this.answers = answers;
        moment.snapshot().subscribe(this::update);
        answers.slow().subscribe(others -> update(moment.snapshot().get()));
    }

    /** Changes only when a line changes. */
    public ReadOnlyObjectProperty<List<HostBranch>> branches() {
        return branches.getReadOnlyProperty();
    }

    /** Sums over all nodes. */
    public ReadOnlyObjectProperty<Totals> totals() {
        return totals.getReadOnlyProperty();
    }

    /** The line of a node at the moment; empty when the moment does not know it. */
    public Optional<TreeRow> node(NodeId id) {
        return branches.get().stream()
                .flatMap(branch -> branch.nodes().stream())
                .filter(row -> row.id().equals(id))
                .<TreeRow>map(row -> row)
                .findFirst();
    }

    /** The line of a host by its name. */
    public Optional<TreeRow> host(String name) {
        return branches.get().stream()
                .map(HostBranch::host)
                .filter(row -> row.name().equals(name))
                .<TreeRow>map(row -> row)
                .findFirst();
    }

    /** Whether the user has folded the nodes of a host away. */
    boolean isFolded(String host) {
        return folded.contains(host);
    }

    void fold(String host, boolean isFolded) {
        if (isFolded) {
            folded.add(host);
        } else {
            folded.remove(host);
        }
    }

    private void update(DeploymentSnapshot snapshot) {
        Set<NodeId> promoted = promoted();
        NodeNames names = NodeNames.of(snapshot);
        ShardNumbering shards = moment.shards();
        Map<NodeId, ClusterNode> nodes =
                RivalOwners.of(snapshot).shown(snapshot.topology()).byId();
        boolean hasSlots = snapshot.topology().has(Capability.SLOTS);
        List<HostBranch> next = new ArrayList<>();
        for (HostStatus host : snapshot.hosts()) {
            List<TreeRow.NodeRow> rows = new ArrayList<>();
            for (NodeId id : host.nodes()) {
                ClusterNode node = nodes.get(id);
                if (node != null) {
                    NodeStatus status = snapshot.nodes().get(id);
                    OptionalInt slots = hasSlots ? OptionalInt.of(node.slots().size()) : OptionalInt.empty();
                    NodeBadge badge = snapshot.isCutOff(node)
                            ? NodeBadge.CUT_OFF
                            : badge(node, Optional.ofNullable(status), promoted.contains(id));
                    rows.add(row(node, slots, Optional.ofNullable(status), names, shards, badge));
                }
            }
            next.add(new HostBranch(
                    new TreeRow.HostRow(host.host().name(), host.host().address(), host.state()), List.copyOf(rows)));
        }
        branches.set(List.copyOf(next));
        totals.set(Totals.of(snapshot));
    }

    private TreeRow.NodeRow row(
            ClusterNode node,
            OptionalInt slots,
            Optional<NodeStatus> status,
            NodeNames names,
            ShardNumbering shards,
            NodeBadge badge) {
        OptionalLong keys = status.filter(NodeStatus::hasFigures)
                .map(known -> OptionalLong.of(known.keys()))
                .orElse(OptionalLong.empty());
        OptionalLong lag = status.map(NodeStatus::lagBytes).orElse(OptionalLong.empty());
        return new TreeRow.NodeRow(
                node.id(),
                Integer.toString(node.address().port()),
                new TreeRow.Role(node.isMaster(), shards.of(node.id())),
                node.masterId().map(names::of),
                new TreeRow.Figures(slots, keys, lag),
                badge,
                status.map(NodeStatus::process).orElse(ProcessState.UNKNOWN));
    }

    private NodeBadge badge(ClusterNode node, Optional<NodeStatus> status, boolean promoted) {
        ProcessState process = status.map(NodeStatus::process).orElse(ProcessState.UNKNOWN);
        if (node.has(NodeFlag.FAIL)) {
            return NodeBadge.FAIL;
        } else if (node.has(NodeFlag.PFAIL)) {
            return NodeBadge.PFAIL;
        } else if (process == ProcessState.KILLED) {
            return NodeBadge.KILLED;
        } else if (process == ProcessState.PAUSED) {
            return NodeBadge.PAUSED;
        } else if (status.isPresent() && !status.get().reachable()) {
            return NodeBadge.UNREACHABLE;
        }
        boolean hasMaster =
                node.masterId().filter(moment.snapshot().get()::answers).isPresent();
        if (hasMaster
                && status.filter(known -> !known.masterLinkUp() && !known.copying())
                        .isPresent()) {
            return NodeBadge.UNLINKED;
        }
        if (answers.slow().get().contains(node.id())) {
            return NodeBadge.SLOW;
        }
        return promoted && node.isMaster() ? NodeBadge.PROMOTED : NodeBadge.NONE;
    }

    private Set<NodeId> promoted() {
        long now = moment.snapshot().get().timeMicros();
        return moment
                .timeline()
                .map(timeline -> timeline.events(now - PROMOTED_MICROS, now + 1))
                .orElse(List.of())
                .stream()
                .filter(TraceEvent.Promoted.class::isInstance)
                .map(event -> ((TraceEvent.Promoted) event).node())
                .collect(Collectors.toSet());
    }
}
