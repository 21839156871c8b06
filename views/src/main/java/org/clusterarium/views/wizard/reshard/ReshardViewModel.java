package org.clusterarium.views.wizard.reshard;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.wizard.NodeChoice;
import org.clusterarium.views.wizard.NodeOption;
import org.clusterarium.views.wizard.Ticks;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The reshard wizard: moves a number of slots, or specific slots, to one master. */
public final class ReshardViewModel extends WizardRequest {
    /** How the slots are specified: by their count, or as a list. */
    public enum SlotChoice {
        NUMBER,
        CHOSEN
    }

    private final NodeChoice target;
    private final ObjectProperty<SlotChoice> way = new SimpleObjectProperty<>(SlotChoice.NUMBER);
    private final StringProperty number = new SimpleStringProperty("1000");
    private final StringProperty slots = new SimpleStringProperty("");
    private final Ticks<NodeOption> sources = new Ticks<>(NodeOption::id, this::changed);
    private String blamed = "target";

    /** @param wanted the master that the user preselected as the target */
    public ReshardViewModel(Optional<NodeId> wanted, Locale language) {
        super("reshard", 1, Messages.of(ReshardViewModel.class, "Reshard", language));
        target = new NodeChoice(wanted);
        watch(way, number, slots);
        remember(number, String::valueOf);
        watch(() -> subject().ifPresent(this::offerSources), target.value());
    }

    @Override
    protected void fill(WizardSubject looked) {
        target.offer(looked.masters());
        offerSources(looked);
    }

    private void offerSources(WizardSubject looked) {
        Optional<NodeId> gets = target.chosen().map(NodeOption::id);
        sources.offer(looked.masters().stream()
                .filter(node -> node.slots() > 0 && !gets.equals(Optional.of(node.id())))
                .toList());
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject looked) {
        Optional<NodeId> gets = target.chosen().map(NodeOption::id);
        if (gets.isEmpty()) {
            return missing();
        }
        return way.get() == SlotChoice.NUMBER ? byNumber(looked, gets.get()) : chosen(looked, gets.get());
    }

    private Supplier<WizardDraft> byNumber(WizardSubject looked, NodeId gets) {
        blamed = "number";
        String typed = number.get().strip();
        if (!typed.matches("[0-9]{1,6}")) {
            return problem("number", "problem.number");
        }
        List<NodeId> from = sources.chosen().stream().map(NodeOption::id).toList();
        return planned(() ->
                ReshardPlanner.plan(looked.picture(), new ReshardRequest.Number(gets, Integer.parseInt(typed), from)));
    }

    private Supplier<WizardDraft> chosen(WizardSubject looked, NodeId gets) {
        blamed = "slots";
        SlotSet typed;
        try {
            typed = SlotSet.parse(slots.get());
        } catch (IllegalArgumentException unreadable) {
            return problem("slots", "problem.slots", String.valueOf(unreadable.getMessage()));
        }
        if (typed.isEmpty()) {
            return () -> new WizardDraft.Missing(texts().get("missing.slots"));
        }
        return planned(() -> ReshardPlanner.plan(looked.picture(), new ReshardRequest.Chosen(gets, typed)));
    }

    @Override
    protected String blamed() {
        return blamed;
    }

    /** The master that gets the slots. */
    public NodeChoice target() {
        return target;
    }

    public ObjectProperty<SlotChoice> way() {
        return way;
    }

    /** The number of slots to move as typed, 1 … 16384. */
    public StringProperty number() {
        return number;
    }

    /** The slots to move as typed: numbers and ranges. */
    public StringProperty slots() {
        return slots;
    }

    /** The source masters; if none is ticked, all other masters are sources. */
    public Ticks<NodeOption> sources() {
        return sources;
    }
}
