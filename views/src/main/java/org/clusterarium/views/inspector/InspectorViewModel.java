package org.clusterarium.views.inspector;

import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.inspector.InspectorViewModel.Field;
import org.clusterarium.views.inspector.InspectorViewModel.Section;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.words.Messages;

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
    private final FieldWriter writer;
    private final ReadOnlyObjectWrapper<Optional<Section>> node = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<Section>> slot = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final Subscription updates;

    /** @param memoryLimits each node's {@code maxmemory} in bytes; 0 without a known limit */
    public InspectorViewModel(
            MomentViewModel moment,
            SelectionViewModel selection,
            ToLongFunction<NodeId> memoryLimits,
            Messages messages) {
        this.moment = moment;
        this.selection = selection;
        writer = new FieldWriter(messages, memoryLimits);
        updates =
                Changes.follow(this::update, moment.snapshot(), selection.node(), selection.slot(), selection.slots());
    }

    /** The selected node; empty when none is selected or the moment does not know it. */
    public ReadOnlyObjectProperty<Optional<Section>> node() {
        return node.getReadOnlyProperty();
    }

    /** The selected slot, or the selected range around it; empty when none is selected. */
    public ReadOnlyObjectProperty<Optional<Section>> slot() {
        return slot.getReadOnlyProperty();
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private void update() {
        DeploymentSnapshot snapshot = moment.snapshot().get();
        Optional<ClusterNode> selected = selection.node().get().flatMap(snapshot.topology()::node);
        node.set(selected.map(known -> writer.describe(known, snapshot)));
        int selectedSlot = selection.slot().get();
        SlotSet range = selection.slots().get();
        if (selectedSlot == SelectionViewModel.NO_SLOT) {
            slot.set(Optional.empty());
        } else if (range.size() > 1 && range.contains(selectedSlot)) {
            slot.set(Optional.of(writer.describe(range, snapshot)));
        } else {
            slot.set(Optional.of(writer.describe(selectedSlot, snapshot)));
        }
    }
}
