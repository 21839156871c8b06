package org.clusterarium.simulator.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.jspecify.annotations.Nullable;

/** A map from simulated node to value, backed by a list. It is read for every message, so it avoids hashing. */
final class ByNode<T> {
    /** The values, by {@link SimulatedNode#index()}. */
    private final List<@Nullable T> values = new ArrayList<>();

    /** Returns the value of a node; null if it has none. */
    @Nullable
    T get(SimulatedNode node) {
        return node.index() < values.size() ? values.get(node.index()) : null;
    }

    /** The value for a node, which is made if there is none yet. */
    T get(SimulatedNode node, Supplier<T> first) {
        T value = get(node);
        if (value == null) {
            value = first.get();
            put(node, value);
        }
        return value;
    }

    /**
     * Sets the value of a node.
     *
     * @param value null to remove it
     */
    void put(SimulatedNode node, @Nullable T value) {
        while (values.size() <= node.index()) {
            values.add(null);
        }
        values.set(node.index(), value);
    }

    /** Returns the values in the order of the nodes, with null for a node that has none. */
    List<@Nullable T> values() {
        return values;
    }
}
