package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds absences by time. A crash loop has thousands of them, and each outage and failover asks for its own. */
final class Absences {
    private final List<Absence> all;

    /** Indexes into {@link #all}. The absences of one server follow each other, so they are in the order of their starts and of their ends. */
    private final Map<Identity, List<Integer>> byServer = new HashMap<>();

    /** @param all in the order in which they were noticed */
    Absences(List<Absence> all) {
        this.all = all;
        for (int i = 0; i < all.size(); i++) {
            byServer.computeIfAbsent(all.get(i).server, _ -> new ArrayList<>()).add(i);
        }
    }

    List<Absence> all() {
        return all;
    }

    /** Those that overlap a period, both ends included, in the order in which they were noticed. */
    Stream<Absence> during(long fromMicros, long toMicros) {
        return byServer.values().stream()
                .flatMap(own -> begunBy(own, toMicros).takeWhile(i -> all.get(i).endMicros() >= fromMicros))
                .sorted()
                .map(all::get);
    }

    /** Those of a server that have begun by a moment, the latest first. */
    Stream<Absence> begunBy(@Nullable Identity server, long micros) {
        return begunBy(byServer.getOrDefault(server, List.of()), micros).map(all::get);
    }

    private Stream<Integer> begunBy(List<Integer> own, long micros) {
        return own.subList(0, Entries.firstIndex(own, i -> all.get(i).startMicros() > micros)).reversed().stream();
    }
}
