package org.clusterarium.web.jdk;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.Function;

/** Lookup tables that replace reflection and resource bundles in the browser. The build generates a {@link Source} that fills them. */
public final class Tables {
    private static final Map<Class<?>, Class<?>[]> SUBCLASSES = new HashMap<>();
    private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new HashMap<>();
    private static final Map<Class<?>, Constructor> CONSTRUCTORS = new HashMap<>();
    private static final Map<String, String[]> TEXTS = new HashMap<>();

    /** Fills the tables. */
    public interface Source {
        void fill();
    }

    static {
        ServiceLoader.load(Source.class).forEach(Source::fill);
    }

    private Tables() {}

    public static void sealed(Class<?> type, Class<?>... subclasses) {
        SUBCLASSES.put(type, subclasses);
    }

    public static void record(Class<?> type, Function<Object[], Object> constructor, RecordComponent... components) {
        COMPONENTS.put(type, components);
        CONSTRUCTORS.put(type, new Constructor(constructor));
    }

    /** @param entries keys and texts in turn */
    public static void texts(String bundle, String... entries) {
        TEXTS.put(bundle, entries);
    }

    static boolean isSealed(Class<?> type) {
        return SUBCLASSES.containsKey(type);
    }

    static Class<?>[] subclasses(Class<?> type) {
        return of(SUBCLASSES, type);
    }

    static RecordComponent[] components(Class<?> type) {
        return of(COMPONENTS, type);
    }

    static Constructor constructor(Class<?> type) {
        return of(CONSTRUCTORS, type);
    }

    static String[] texts(String bundle) {
        return of(TEXTS, bundle);
    }

    private static <K, V> V of(Map<K, V> table, K key) {
        return Objects.requireNonNull(table.get(key), () -> "PageBuild did not write a table of " + key);
    }
}
