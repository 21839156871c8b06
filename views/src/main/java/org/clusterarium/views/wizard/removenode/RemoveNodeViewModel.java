package org.clusterarium.views.wizard.removenode;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.views.wizard.NodeChoice;
import org.clusterarium.views.wizard.NodeOption;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The wizard that removes a node: which node, the measure by which its slots are distributed, and whether it is hard-reset or shut down. */
public final class RemoveNodeViewModel extends WizardRequest {
    /** What becomes of a removed node unless the user stops its process. */
    public enum Outcome {
        EMPTY,
        DEAD,
        MASTER,
        WATCHED,
        IN_LAB,
        LOST,
        SENTINEL;

        /** Whether the user decides about its process. A lab always stops Sentinels, and servers outside a cluster. */
        public boolean offersShutdown() {
            return this != SENTINEL && this != IN_LAB && this != LOST && this != DEAD;
        }
    }

    private final NodeChoice node;
    private final ObjectProperty<Measure> measure = new SimpleObjectProperty<>(Measure.SLOTS);
    private final BooleanProperty hardReset = new SimpleBooleanProperty();
    private final ReadOnlyBooleanWrapper resettable = new ReadOnlyBooleanWrapper(true);
    private final BooleanProperty shutdown = new SimpleBooleanProperty();

    /** @param wanted the node that the user preselected */
    public RemoveNodeViewModel(Optional<NodeId> wanted, Locale language) {
        super("remove-node", 1, Messages.of(RemoveNodeViewModel.class, "RemoveNode", language));
        node = new NodeChoice(wanted);
        watch(node.value(), measure, hardReset, shutdown);
        remember(measure, Measure::valueOf);
    }

    @Override
    public Set<Measure> measures() {
        return Set.of(measure.get());
    }

    @Override
    protected void fill(WizardSubject surveyed) {
        boolean hasBus = surveyed.picture().topology().has(Capability.BUS);
        resettable.set(hasBus);
        if (node.options().get().isEmpty() && (surveyed.lab().isPresent() || isWatched(surveyed))) {
            // the lab has started the node, so it also ends it; Sentinels would bring a running replica back
            shutdown.set(true);
        }
        node.offerWithoutDefault(Stream.of(
                        surveyed.nodes(any -> hasBus || !any.isMaster()),
                        surveyed.lostServers(),
                        surveyed.labSentinels())
                .flatMap(List::stream)
                .toList());
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        NodeOption chosen = node.value().get();
        if (chosen == null) {
            return resettable.get() ? missing() : () -> new WizardDraft.Missing(texts().get("missing.replica"));
        }
        Optional<SentinelReport> sentinel = sentinel(chosen);
        if (sentinel.isPresent()) {
            return planned(() -> SentinelPlanner.retire(surveyed.picture(), sentinel.get()));
        }
        if (surveyed.lostServers().contains(chosen)) {
            ClusterNode dead = surveyed.shown().topology().node(chosen.id()).orElseThrow();
            return planned(() -> RemoveNodePlanner.forget(surveyed.picture(), dead));
        }
        RemoveNodeRequest request = new RemoveNodeRequest(chosen.id(), measure.get(), hardReset.get(), shutdown.get());
        return planned(() -> RemoveNodePlanner.plan(surveyed.picture(), request));
    }

    private Optional<SentinelReport> sentinel(NodeOption option) {
        return subject().stream()
                .flatMap(surveyed -> surveyed.picture().watching().reports().all().stream())
                .filter(one -> one.key().equals(option.id()))
                .findFirst();
    }

    /** What becomes of the chosen node; null while none is chosen. */
    public ObservableValue<Outcome> outcome() {
        return node.value().map(option -> outcomeOf(option, subject().orElseThrow()));
    }

    private Outcome outcomeOf(NodeOption option, WizardSubject surveyed) {
        if (resettable.get()) {
            return option.usable() ? Outcome.EMPTY : Outcome.DEAD;
        } else if (sentinel(option).isPresent()) {
            return Outcome.SENTINEL;
        } else if (surveyed.lostServers().contains(option)) {
            return Outcome.LOST;
        }
        if (isWatched(surveyed)) {
            return Outcome.WATCHED;
        }
        // a lab would go on polling a separate master, and its client would write to it
        return surveyed.lab().isPresent() ? Outcome.IN_LAB : Outcome.MASTER;
    }

    private static boolean isWatched(WizardSubject surveyed) {
        return !surveyed.picture().watching().reports().masterNames().isEmpty();
    }

    @Override
    protected String errorField() {
        return "node";
    }

    public NodeChoice node() {
        return node;
    }

    /** The measure by which a removed master's slots are distributed among the other masters. */
    public ObjectProperty<Measure> measure() {
        return measure;
    }

    public BooleanProperty hardReset() {
        return hardReset;
    }

    /** Whether a hard reset is offered. Only cluster nodes have an id that it could change, and a dead one takes no command. */
    public ObservableValue<Boolean> resettable() {
        return resettable.flatMap(
                isCluster -> outcome().map(Outcome.EMPTY::equals).orElse(isCluster));
    }

    public BooleanProperty shutdown() {
        return shutdown;
    }
}
