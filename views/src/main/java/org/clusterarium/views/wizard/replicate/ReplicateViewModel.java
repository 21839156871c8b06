package org.clusterarium.views.wizard.replicate;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.plan.ReplicatePlanner;
import org.clusterarium.model.plan.RivalMasters;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.NodeChoice;
import org.clusterarium.views.wizard.NodeOption;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The wizard that makes a replica, or a master without slots, replicate another master. */
public final class ReplicateViewModel extends WizardRequest {
    /** How the new master is selected: automatically (POOREST) or by the user (CHOSEN). */
    public enum MasterSelection {
        POOREST,
        CHOSEN
    }

    private final NodeChoice node;
    private final NodeChoice master = new NodeChoice(Optional.empty());
    private final ObjectProperty<MasterSelection> masterSelection = new SimpleObjectProperty<>(MasterSelection.CHOSEN);

    /** @param wanted the node that the user preselected */
    public ReplicateViewModel(Optional<NodeId> wanted, Locale language) {
        super("replicate", 1, Messages.of(ReplicateViewModel.class, "Replicate", language));
        node = new NodeChoice(wanted);
        watch(master.value(), masterSelection);
        watch(() -> subject().ifPresent(this::offerMasters), node.value());
    }

    @Override
    protected void fill(WizardSubject surveyed) {
        node.offer(surveyed.followers());
        offerMasters(surveyed);
    }

    private void offerMasters(WizardSubject surveyed) {
        Optional<NodeId> followed = node.chosen().flatMap(NodeOption::masterId);
        Optional<NodeId> itself = node.chosen().map(NodeOption::id);
        Comparator<NodeId> ownFirst = itself.map(id -> RivalMasters.sameDataFirst(
                        surveyed.picture().topology(),
                        surveyed.picture().watching().reports(),
                        id))
                .orElse((_, _) -> 0);
        Comparator<NodeOption> order = surveyed.picture().topology().has(Capability.SHARDS)
                ? (_, _) -> 0
                : Comparator.comparing(
                        NodeOption::id,
                        RivalMasters.keptFirst(surveyed.picture().topology(), surveyed.picture()::factsOf));
        master.offer(surveyed.followableMasters().stream()
                .filter(any -> !followed.equals(Optional.of(any.id())) && !itself.equals(Optional.of(any.id())))
                .sorted(Comparator.comparing(NodeOption::id, ownFirst).thenComparing(order))
                .toList());
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        Optional<NodeId> replica = node.chosen().map(NodeOption::id);
        Optional<NodeId> newMaster = masterSelection.get() == MasterSelection.POOREST
                ? Optional.empty()
                : master.chosen().map(NodeOption::id);
        boolean lacksMaster = masterSelection.get() == MasterSelection.CHOSEN && newMaster.isEmpty();
        if (replica.isEmpty() || lacksMaster) {
            return missing();
        }
        return planned(() -> ReplicatePlanner.plan(surveyed.picture(), replica.get(), newMaster));
    }

    @Override
    protected String errorField() {
        return "node";
    }

    public NodeChoice node() {
        return node;
    }

    /** The master to follow, for {@link MasterSelection#CHOSEN}. */
    public NodeChoice master() {
        return master;
    }

    public ObjectProperty<MasterSelection> masterSelection() {
        return masterSelection;
    }
}
