package org.clusterarium.views.wizard;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

/** A multiple choice, shown as check boxes. A tick survives a new survey of the cluster as long as its item is still offered. */
public final class MultiChoice<T> {
    private final ReadOnlyObjectWrapper<List<T>> options = new ReadOnlyObjectWrapper<>(List.of());
    private final Map<Object, BooleanProperty> ticks = new LinkedHashMap<>();
    private final Function<T, Object> keys;
    private final Runnable onChange;

    /**
     * @param keys returns the key that identifies an item across surveys
     * @param onChange called whenever a box is ticked or unticked
     */
    public MultiChoice(Function<T, Object> keys, Runnable onChange) {
        this.keys = keys;
        this.onChange = onChange;
    }

    public void offer(List<T> things) {
        options.set(List.copyOf(things));
    }

    public BooleanProperty ticked(T thing) {
        return ticks.computeIfAbsent(keys.apply(thing), key -> {
            BooleanProperty tick = new SimpleBooleanProperty();
            tick.addListener((observable, before, after) -> onChange.run());
            return tick;
        });
    }

    public List<T> chosen() {
        return options.get().stream().filter(thing -> ticked(thing).get()).toList();
    }

    public ReadOnlyObjectProperty<List<T>> options() {
        return options.getReadOnlyProperty();
    }
}
