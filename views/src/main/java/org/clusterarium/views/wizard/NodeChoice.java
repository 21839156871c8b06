package org.clusterarium.views.wizard;

import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.topology.NodeId;

/** A single choice among nodes. It survives a new survey of the cluster as long as the node is still offered. */
public final class NodeChoice {
    private final ReadOnlyObjectWrapper<List<NodeOption>> options = new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<NodeOption> value = new SimpleObjectProperty<>();
    private Optional<NodeId> wanted;

    /** @param wanted chosen as soon as it is offered */
    public NodeChoice(Optional<NodeId> wanted) {
        this.wanted = wanted;
    }

    /** Replaces the options. If the previous choice is not among them, the first option is chosen. */
    public void offer(List<NodeOption> nodes) {
        offerWithoutDefault(nodes);
        if (value.get() == null && !nodes.isEmpty()) {
            value.set(nodes.getFirst());
        }
    }

    /** Replaces the options. If the previous choice is not among them, nothing is chosen. */
    public void offerWithoutDefault(List<NodeOption> nodes) {
        Optional<NodeId> before = chosen().map(NodeOption::id).or(() -> wanted);
        options.set(List.copyOf(nodes));
        Optional<NodeOption> kept = nodes.stream()
                .filter(node -> before.equals(Optional.of(node.id())))
                .findFirst();
        kept.ifPresent(node -> wanted = Optional.empty());
        value.set(kept.orElse(null));
    }

    /** The node that the user preselected, as long as it has not been offered. */
    public Optional<NodeId> wanted() {
        return wanted;
    }

    public void choose(NodeId id) {
        options.get().stream().filter(node -> node.id().equals(id)).findFirst().ifPresent(value::set);
    }

    public Optional<NodeOption> chosen() {
        return Optional.ofNullable(value.get());
    }

    public ReadOnlyObjectProperty<List<NodeOption>> options() {
        return options.getReadOnlyProperty();
    }

    /** The chosen node; null while none is chosen, as in a combo box. */
    public ObjectProperty<NodeOption> value() {
        return value;
    }
}
