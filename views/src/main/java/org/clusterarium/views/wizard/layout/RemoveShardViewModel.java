package org.clusterarium.views.wizard.layout;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterarium.model.plan.LayoutPlanner;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.NodeChoice;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The wizard that removes a shard. */
public final class RemoveShardViewModel extends WizardRequest {
    private final NodeChoice master = new NodeChoice(Optional.empty());
    private Optional<NodeId> wanted;

    /** @param wanted any server of the shard that the user preselected */
    public RemoveShardViewModel(Optional<NodeId> wanted, Locale language) {
        super("remove-shard", 1, Messages.of(RemoveShardViewModel.class, "RemoveShard", language));
        this.wanted = wanted;
        watch(master.value());
    }

    @Override
    protected void fill(WizardSubject surveyed) {
        master.offerWithoutDefault(surveyed.masters());
        wanted.map(surveyed.picture().topology()::topMaster).ifPresent(master::choose);
        wanted = Optional.empty();
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        return master.chosen()
                .map(chosen -> planned(() -> LayoutPlanner.removeShard(
                        surveyed.picture(), chosen.id(), surveyed.lab().isPresent())))
                .orElseGet(this::missing);
    }

    @Override
    protected String errorField() {
        return "master";
    }

    public NodeChoice master() {
        return master;
    }
}
