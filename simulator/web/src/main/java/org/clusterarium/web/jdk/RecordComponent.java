package org.clusterarium.web.jdk;

import java.util.List;
import java.util.function.Function;

/** Stand-in for a reflective record component, from the table that {@code TableWriter} generates. */
public final class RecordComponent {
    private final String name;
    private final Class<?> type;
    private final Object generic;
    private final List<Class<?>> annotations;
    private final Method accessor;

    /** @param generic the type including its type arguments */
    public RecordComponent(
            String name, Class<?> type, Object generic, List<Class<?>> annotations, Function<Object, Object> accessor) {
        this.name = name;
        this.type = type;
        this.generic = generic;
        this.annotations = annotations;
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
        return annotations.contains(annotation);
    }
}
