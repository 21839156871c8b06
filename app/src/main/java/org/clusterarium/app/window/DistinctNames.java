package org.clusterarium.app.window;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Numbers the labs that would have the same name, because the page of all deployments tells them apart by name. Safe for any thread. */
final class DistinctNames {
    /** The plain names of the running labs, the oldest first. They change with the nodes and the language. */
    private final List<Supplier<String>> names = new CopyOnWriteArrayList<>();

    /** Adds a lab, and returns its name: the plain one, with a number such as "(2)" while older labs have it too. */
    Supplier<String> add(Supplier<String> plain) {
        names.add(plain);
        return () -> {
            String name = plain.get();
            // a lab that has ended asks no others, because the name of its copy contains its own
            List<Supplier<String>> running = List.copyOf(names);
            long older = running.stream()
                    .limit(Math.max(0, running.indexOf(plain)))
                    .filter(other -> other.get().equals(name))
                    .count();
            return older == 0 ? name : name + " (" + (older + 1) + ")";
        };
    }

    void remove(Supplier<String> plain) {
        names.remove(plain);
    }

    /** Whether a name is the plain one, with or without a number. */
    static boolean isFormOf(String plain, String name) {
        return name.matches(Pattern.quote(plain) + "( \\(\\d+\\))?");
    }
}
