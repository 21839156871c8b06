package org.clusterarium.model;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** A value of each kind of a sealed type, so that tests look at new kinds without being told. */
public final class EachKind {
    private static final SlotSet SLOTS = SlotSet.of(new SlotRange(3, 5), new SlotRange(16_383, 16_383));

    private EachKind() {}

    /** Different components of one value name different nodes. */
    public static <T> List<T> of(Class<T> type) {
        return WireNames.kinds(type).values().stream()
                .map(kind -> type.cast(make(kind)))
                .toList();
    }

    private static Object make(Class<?> record) {
        RecordComponent[] parts = record.getRecordComponents();
        Object[] values = new Object[parts.length];
        for (int i = 0; i < parts.length; i++) {
            Class<?> type = parts[i].getType();
            values[i] = type == List.class
                    ? List.of(value(element(parts[i]), i))
                    : type == Optional.class ? Optional.of(value(element(parts[i]), i)) : value(type, i);
        }
        try {
            return record.getConstructor(
                            Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("No value of " + record, e);
        }
    }

    private static Class<?> element(RecordComponent list) {
        return (Class<?>) ((ParameterizedType) list.getGenericType()).getActualTypeArguments()[0];
    }

    private static Object value(Class<?> type, int position) {
        if (type == NodeId.class) {
            return Sample.id("c" + position);
        } else if (type == SlotSet.class) {
            return SLOTS;
        } else if (type == String.class) {
            return "a host";
        } else if (type == boolean.class) {
            return true;
        } else if (type == int.class) {
            return 7;
        } else if (type == long.class) {
            return 12L;
        }
        return type.isEnum() ? type.getEnumConstants()[0] : make(type);
    }
}
