package org.clusterarium.model.text;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** The {@link WireName}s of values, and of all kinds of a sealed type. */
public final class WireNames {
    private WireNames() {}

    /**
     * The name of the value's kind.
     *
     * @throws IllegalArgumentException if its class has none
     */
    public static String of(Object value) {
        return of(value.getClass());
    }

    /**
     * All kinds of a sealed type by their names, in the order of their declaration.
     *
     * @throws IllegalArgumentException if one has no name, or the name of another
     */
    public static Map<String, Class<?>> kinds(Class<?> type) {
        Map<String, Class<?>> kinds = new LinkedHashMap<>();
        collect(type, kinds);
        return Collections.unmodifiableMap(kinds);
    }

    /**
     * The constants of an enum, or of all enums of a sealed type, by their names. Empty for other types.
     *
     * @throws IllegalArgumentException if two have the same name
     */
    public static Map<String, Object> constants(Class<?> type) {
        Map<String, Object> constants = new LinkedHashMap<>();
        Class<?>[] enums =
                type.isInterface() && type.isSealed() ? type.getPermittedSubclasses() : new Class<?>[] {type};
        for (Class<?> one : enums) {
            if (!one.isEnum()) {
                return Map.of();
            }
            for (Object value : one.getEnumConstants()) {
                if (constants.put(((Enum<?>) value).name(), value) != null) {
                    throw new IllegalArgumentException("Two constants are called " + value);
                }
            }
        }
        return Collections.unmodifiableMap(constants);
    }

    private static void collect(Class<?> type, Map<String, Class<?>> kinds) {
        for (Class<?> kind : type.getPermittedSubclasses()) {
            if (kind.isSealed()) {
                collect(kind, kinds);
                continue;
            }
            Class<?> same = kinds.put(of(kind), kind);
            if (same != null && same != kind) {
                throw new IllegalArgumentException("Two kinds are called " + of(kind));
            }
        }
    }

    private static String of(Class<?> kind) {
        WireName name = kind.getAnnotation(WireName.class);
        if (name == null) {
            throw new IllegalArgumentException(kind.getName() + " needs a @WireName");
        }
        return name.value();
    }
}
