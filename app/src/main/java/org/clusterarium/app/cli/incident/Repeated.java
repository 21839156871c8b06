package org.clusterarium.app.cli.incident;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.model.serverlog.LogIncident;

/**
 * A story from logs that is told once, for itself and for all that repeat it.
 *
 * @param index of the story that is told, among all
 * @param startMicros of that story and of those that it stands for
 */
record Repeated(int index, LongSummaryStatistics startMicros) {
    /** A story that occurs no more often is told each time. */
    private static final int MAX_TOLD = 3;

    /** Folds outcomes with the same result, servers and causes, however long each lasted. The first one is told, and the order stays. */
    static List<Repeated> fold(List<LogIncident.Outcome> outcomes) {
        Map<List<?>, List<Integer>> alike = new HashMap<>();
        for (int i = 0; i < outcomes.size(); i++) {
            alike.computeIfAbsent(story(outcomes.get(i)), _ -> new ArrayList<>())
                    .add(i);
        }
        return alike.values().stream()
                .flatMap(same ->
                        same.size() > MAX_TOLD ? Stream.of(same) : same.stream().map(List::of))
                .map(same -> new Repeated(
                        same.getFirst(),
                        same.stream()
                                .mapToLong(i -> outcomes.get(i).startMicros())
                                .summaryStatistics()))
                .sorted(Comparator.comparingInt(Repeated::index))
                .toList();
    }

    private static List<?> story(LogIncident.Outcome outcome) {
        return Stream.concat(Stream.of(outcome.result()), outcome.causes().stream())
                .map(claim -> List.of(claim.kind(), claim.server(), claim.other()))
                .toList();
    }

    long times() {
        return startMicros.getCount();
    }
}
