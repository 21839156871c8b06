package org.clusterarium.web.jdk;

import java.util.function.Function;
import org.clusterarium.model.text.RecordCodec;

/** A component of a record, from the table that {@code RecordTable} writes. */
public final class RecordComponent {
    private final String name;
    private final Class<?> type;
    private final Object generic;
    private final boolean isExact;
    private final Method accessor;

    /**
     * @param generic the type with those of its elements
     * @param isExact whether it has the only annotation that is asked for, {@code RecordCodec.Exact}
     */
    public RecordComponent(
            String name, Class<?> type, Object generic, boolean isExact, Function<Object, Object> accessor) {
        this.name = name;
        this.type = type;
        this.generic = generic;
        this.isExact = isExact;
        this.accessor = new Method(accessor);
    }

    public String getName() {
        return name;
    }

    public Class<?> getType() {
        return type;
    }

    public Object getGenericType() {
        return generic;
    }

    public Method getAccessor() {
        return accessor;
    }

    public boolean isAnnotationPresent(Class<?> annotation) {
        return isExact && annotation == RecordCodec.Exact.class;
    }
}
