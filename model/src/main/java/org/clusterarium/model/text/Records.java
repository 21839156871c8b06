package org.clusterarium.model.text;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the components of any record and creates records, by reflection. */
public final class Records {
    /** The JDK makes new accessors for each request, which costs far more than calling them. */
    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private Records() {}

    /** The components of a record, in order. */
    public static List<Object> parts(Object record) {
        return Arrays.stream(COMPONENTS.get(record.getClass()))
                .map(part -> part(part, record))
                .toList();
    }

    static Object part(RecordComponent part, Object record) {
        try {
            return part.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("A public record must have public components: " + part, e);
        }
    }

    /**
     * Creates a record.
     *
     * @param parts all its components in order
     * @throws IllegalArgumentException if one is out of its range
     */
    @SuppressWarnings("unchecked")
    public static <R> R make(Class<R> type, List<?> parts) {
        try {
            return (R) constructor(type).newInstance(parts.toArray());
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(e.getTargetException().getMessage(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Not possible for " + type + ": " + parts, e);
        }
    }

    /** Returns a copy of a record with another first component. */
    @SuppressWarnings("unchecked")
    public static <R> R withFirst(R record, Object first) {
        List<Object> parts = new ArrayList<>(parts(record));
        parts.set(0, first);
        return (R) make(record.getClass(), parts);
    }

    static Constructor<?> constructor(Class<?> type) {
        try {
            return type.getConstructor(Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("A public record must have a public constructor: " + type, e);
        }
    }
}
