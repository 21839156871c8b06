package org.clusterarium.views.inspector;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.views.inspector.InspectorViewModel.Field;
import org.clusterarium.views.inspector.InspectorViewModel.Section;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** Every field of the selected node, and the selected slot, at the moment shown. */
public final class InspectorViewModel {
    /**
     * One fact.
     *
     * @param label what it is, in plain words
     * @param value as shown and copied
     * @param help one sentence on what it means
     */
    public record Field(String label, String value, String help) {}

    /**
     * Facts under one heading.
     *
     * @param title e.g. the short name of the node
     */
    public record Section(String title, List<Field> fields) {
        /** The whole section as lines for the clipboard. */
        public String asText() {
            StringBuilder text = new StringBuilder(title).append('\n');
            fields.forEach(field -> text.append(field.label())
                    .append(": ")
                    .append(field.value())
                    .append('\n'));
            return text.toString();
        }
    }

    private final MomentViewModel moment;
    private final SelectionViewModel selection;
    private final NodeFields nodeFields;
    private final SlotFields slotFields;
    private final ReadOnlyObjectWrapper<Optional<Section>> node = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<Section>> slot = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final Subscription updates;

    public InspectorViewModel(MomentViewModel moment, SelectionViewModel selection, Messages messages) {
        this.moment = moment;
        this.selection = selection;
        nodeFields = new NodeFields(messages);
        slotFields = new SlotFields(messages);
        updates = Subscription.combine(
                moment.snapshot().subscribe(value -> update()),
                selection.node().subscribe(value -> update()),
                selection.slot().subscribe(value -> update()));
    }

    /** The selected node; empty when none is selected or the moment does not know it. */
    public ReadOnlyObjectProperty<Optional<Section>> node() {
        return node.getReadOnlyProperty();
    }

    /** The selected slot; empty when none is selected. */
    public ReadOnlyObjectProperty<Optional<Section>> slot() {
        return slot.getReadOnlyProperty();
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private void update() {
        DeploymentSnapshot snapshot = moment.snapshot().get();
        Optional<ClusterNode> selected = selection.node().get().flatMap(snapshot.topology()::node);
        node.set(selected.map(known -> nodeFields.describe(known, snapshot)));
        int selectedSlot = selection.slot().get();
        slot.set(
                selectedSlot == SelectionViewModel.NO_SLOT
                        ? Optional.empty()
                        : Optional.of(slotFields.describe(selectedSlot, snapshot)));
    }

    /** Puts a hash slot into plain words. */
    private static final class SlotFields {
        private final Messages messages;

        SlotFields(Messages messages) {
            this.messages = messages;
        }

        Section describe(int slot, DeploymentSnapshot snapshot) {
            NodeNames names = NodeNames.of(snapshot);
            List<Field> fields = new ArrayList<>();
            List<ClusterNode> owners = snapshot.topology().nodes().stream()
                    .filter(node -> node.slots().contains(slot))
                    .toList();
            String owner = owners.isEmpty()
                    ? messages.get("slot.noOwner")
                    : owners.stream().map(node -> names.of(node.id())).collect(Collectors.joining(", "));
            fields.add(field("slotOwner", owner));
            boolean covered = snapshot.health().coveredSlots().contains(slot);
            fields.add(field("slotAnswers", messages.get(covered ? "slot.answers" : "slot.silent")));
            owners.stream()
                    .flatMap(node -> node.openSlots().stream())
                    .filter(open -> open.slot() == slot)
                    .forEach(open -> fields.add(field("openSlot", open(open, names))));
            return new Section(messages.get("slot.title", Integer.toString(slot)), List.copyOf(fields));
        }

        private String open(OpenSlot open, NodeNames names) {
            String direction = open.direction().name().toLowerCase(Locale.ROOT);
            return messages.get("openSlot." + direction, Integer.toString(open.slot()), names.of(open.peer()));
        }

        private Field field(String key, String value) {
            return new Field(messages.get("field." + key), value, messages.get("help." + key));
        }
    }
}
