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
import org.clusterarium.views.wizard.MultiChoice;
import org.clusterarium.views.wizard.NodeChoice;
import org.clusterarium.views.wizard.NodeOption;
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
    private final ObjectProperty<SlotChoice> slotChoice = new SimpleObjectProperty<>(SlotChoice.NUMBER);
    private final StringProperty number = new SimpleStringProperty("1000");
    private final StringProperty slots = new SimpleStringProperty("");
    private final MultiChoice<NodeOption> sources = new MultiChoice<>(NodeOption::id, this::changed);
    private String errorField = "target";

    /** @param wanted the master that the user preselected as the target */
    public ReshardViewModel(Optional<NodeId> wanted, Locale language) {
        super("reshard", 1, Messages.of(ReshardViewModel.class, "Reshard", language));
        target = new NodeChoice(wanted);
        watch(slotChoice, number, slots);
        remember(number, String::valueOf);
        watch(() -> subject().ifPresent(this::offerSources), target.value());
    }

    @Override
    protected void fill(WizardSubject surveyed) {
        target.offer(surveyed.masters());
        offerSources(surveyed);
    }

    private void offerSources(WizardSubject surveyed) {
        Optional<NodeId> targetId = target.chosen().map(NodeOption::id);
        sources.offer(surveyed.masters().stream()
                .filter(node -> node.slots() > 0 && !targetId.equals(Optional.of(node.id())))
                .toList());
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        Optional<NodeId> targetId = target.chosen().map(NodeOption::id);
        if (targetId.isEmpty()) {
            return missing();
        }
        return slotChoice.get() == SlotChoice.NUMBER
                ? byNumber(surveyed, targetId.get())
                : chosen(surveyed, targetId.get());
    }

    private Supplier<WizardDraft> byNumber(WizardSubject surveyed, NodeId targetId) {
        errorField = "number";
        String typed = number.get().strip();
        if (!typed.matches("[0-9]{1,6}")) {
            return problem("number", "problem.number");
        }
        List<NodeId> from = sources.chosen().stream().map(NodeOption::id).toList();
        return planned(() -> ReshardPlanner.plan(
                surveyed.picture(), new ReshardRequest.Number(targetId, Integer.parseInt(typed), from)));
    }

    private Supplier<WizardDraft> chosen(WizardSubject surveyed, NodeId targetId) {
        errorField = "slots";
        SlotSet typed;
        try {
            typed = SlotSet.parse(slots.get());
        } catch (IllegalArgumentException unreadable) {
            return problem("slots", "problem.slots", String.valueOf(unreadable.getMessage()));
        }
        if (typed.isEmpty()) {
            return () -> new WizardDraft.Missing(texts().get("missing.slots"));
        }
        return planned(() -> ReshardPlanner.plan(surveyed.picture(), new ReshardRequest.Chosen(targetId, typed)));
    }

    @Override
    protected String errorField() {
        return errorField;
    }

    /** The master that gets the slots. */
    public NodeChoice target() {
        return target;
    }

    public ObjectProperty<SlotChoice> slotChoice() {
        return slotChoice;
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
    public MultiChoice<NodeOption> sources() {
        return sources;
    }
}
