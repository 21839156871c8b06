package org.clusterarium.views.wizard.failover;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.FailoverPlanner;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.NodeChoice;
import org.clusterarium.views.wizard.NodeOption;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The failover wizard: which master is replaced by which of its replicas, and whether a takeover without votes is allowed. */
public final class FailoverViewModel extends WizardRequest {
    private final NodeChoice master;
    private final NodeChoice replica;
    private final BooleanProperty takeover = new SimpleBooleanProperty();
    private final ReadOnlyBooleanWrapper masterDown = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper masterSilent = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper needsVotes = new ReadOnlyBooleanWrapper(true);

    /** @param wanted the master that the user preselected, or one of its replicas */
    public FailoverViewModel(Optional<NodeId> wanted, Locale language) {
        super("failover", 1, Messages.of(FailoverViewModel.class, "Failover", language));
        master = new NodeChoice(wanted);
        replica = new NodeChoice(wanted);
        watch(replica.value(), takeover);
        watch(() -> subject().ifPresent(this::offerReplicas), master.value());
    }

    @Override
    protected void fill(WizardSubject surveyed) {
        boolean isFirst = master.chosen().isEmpty() && master.wanted().isEmpty();
        master.offer(surveyed.nodes(node -> node.isMaster()
                && !surveyed.picture().topology().replicasOf(node.id()).isEmpty()));
        // if the user preselected a replica, choose its master
        replica.wanted()
                .flatMap(id -> surveyed.picture().topology().node(id))
                .flatMap(node -> node.masterId())
                .ifPresent(master::choose);
        needsVotes.set(surveyed.picture().topology().has(Capability.BUS));
        offerReplicas(surveyed);
        if (isFirst) {
            bestForBalance(surveyed).ifPresent(best -> {
                best.masterId().ifPresent(master::choose);
                replica.choose(best.id());
            });
        }
    }

    /** The replica whose promotion would best even out the masters per host. There usually is one after a failed host has come back. */
    private static Optional<ClusterNode> bestForBalance(WizardSubject surveyed) {
        ClusterPicture picture = surveyed.picture();
        Map<String, Long> masters = picture.topology().masters().stream()
                .filter(node -> !node.slots().isEmpty())
                .collect(Collectors.groupingBy(picture::hostOf, Collectors.counting()));
        List<NodeId> incomplete = surveyed.nodes(NodeOption::lacksKeys).stream()
                .map(NodeOption::id)
                .toList();
        ToLongFunction<ClusterNode> gain = replica -> replica.masterId()
                .flatMap(picture.topology()::node)
                .map(own -> masters.getOrDefault(picture.hostOf(own), 0L)
                        - masters.getOrDefault(picture.hostOf(replica), 0L)
                        - 1)
                .orElse(0L);
        return picture.topology().nodes().stream()
                .filter(node -> !incomplete.contains(node.id()))
                .filter(node -> !node.has(NodeFlag.FAIL) && gain.applyAsLong(node) > 0)
                .max(Comparator.comparingLong(gain));
    }

    /** Offers the chosen master's replicas: usable ones with all keys first, then by their replication offsets, which are known also when the master is down. */
    private void offerReplicas(WizardSubject surveyed) {
        Optional<NodeId> of = master.chosen().map(NodeOption::id);
        ClusterPicture picture = surveyed.picture();
        masterDown.set(
                of.flatMap(picture.topology()::node).filter(picture::isDown).isPresent());
        masterSilent.set(of.filter(id -> !picture.facts().containsKey(id)).isPresent());
        List<NodeOption> replicas =
                surveyed.nodes(node -> of.isPresent() && picture.topology().isHeir(node.id(), of.get())).stream()
                        .sorted(Comparator.comparing((NodeOption node) -> !node.usable())
                                .thenComparing(NodeOption::lacksKeys)
                                .thenComparing(
                                        node -> -picture.factsOf(node.id()).replicationOffset())
                                .thenComparing(NodeOption::name))
                        .toList();
        replica.offer(replicas);
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        Optional<NodeId> oldMaster = master.chosen().map(NodeOption::id);
        Optional<NodeId> newMaster = replica.chosen().map(NodeOption::id);
        boolean unvoted = takeover.get();
        if (oldMaster.isEmpty()) {
            return missing();
        }
        return planned(() ->
                FailoverPlanner.plan(surveyed.picture(), new FailoverRequest(oldMaster.get(), newMaster, unvoted)));
    }

    @Override
    protected String errorField() {
        return masterDown.get() && needsVotes.get() ? "takeover" : "replica";
    }

    public NodeChoice master() {
        return master;
    }

    /** The choice among the master's replicas, the one with the smallest lag first. */
    public NodeChoice replica() {
        return replica;
    }

    /** Whether the replica may promote itself without votes if no majority of masters is left. */
    public BooleanProperty takeover() {
        return takeover;
    }

    /** Whether the failover of a dead master needs the votes of other masters, as it does in a cluster. */
    public ReadOnlyBooleanProperty needsVotes() {
        return needsVotes.getReadOnlyProperty();
    }

    /** Whether the master did not reply. It may not be marked as failed yet. */
    public ReadOnlyBooleanProperty masterSilent() {
        return masterSilent.getReadOnlyProperty();
    }

    /** Whether the master is considered down. */
    public ReadOnlyBooleanProperty masterDown() {
        return masterDown.getReadOnlyProperty();
    }
}
