package org.clusterarium.app.window;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Numbers the labs that would have the same name, because the page of all deployments tells them apart by name. Safe for any thread. */
final class DistinctNames {
    /** The plain names of the running labs, the oldest first. They change with the nodes and the language. */
    private final List<Supplier<String>> names = new CopyOnWriteArrayList<>();

    /** Adds a lab, and returns its name: the plain one, with a number such as "(2)" while older labs have it too. */
    Supplier<String> add(Supplier<String> plain) {
        names.add(plain);
        return () -> {
            String name = plain.get();
            long older = names.stream()
                    .takeWhile(other -> !other.equals(plain))
                    .filter(other -> other.get().equals(name))
                    .count();
            return older == 0 ? name : name + " (" + (older + 1) + ")";
        };
    }

    void remove(Supplier<String> plain) {
        names.remove(plain);
    }
}
