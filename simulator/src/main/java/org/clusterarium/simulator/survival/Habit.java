package org.clusterarium.simulator.survival;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.simulator.survival.Sighting.Answer;

/**
 * A command that the application sends again and again while the lab is healthy. If it stops for good, a part of the application has died.
 *
 * @param signature the name of the command, and its key with {@code *} for each number or id
 * @param longestPauseMillis between two such commands
 */
public record Habit(String signature, long longestPauseMillis) {
    private static final int MIN_COMMANDS = 5;

    /** A habit has stopped if it stays away for this many of its longest pauses. */
    private static final int MISSED_PAUSES = 4;

    /** So few commands make a habit if they come at even intervals, as those of a timer or of a blocking read do. */
    private static final int MIN_EVEN_COMMANDS = 3;

    private static final double EVEN_FACTOR = 1.3;

    private static final long MIN_ABSENCE_MILLIS = 500;
    private static final Pattern ID = Pattern.compile("[0-9a-fA-F-]*[0-9][0-9a-fA-F-]*");

    /**
     * Finds the habits in a period before a fault. A command that is sent only at startup is not a habit: its pause lasts to the end of the period.
     *
     * @param calm what the lab saw in that period, in order
     */
    static List<Habit> of(List<Sighting> calm) {
        Map<String, List<Long>> times = served(calm)
                .collect(Collectors.groupingBy(
                        Habit::signature, TreeMap::new, Collectors.mapping(Answer::atMillis, Collectors.toList())));
        List<Habit> habits = new ArrayList<>();
        times.forEach((signature, moments) -> {
            long longest = calm.getLast().atMillis() - moments.getLast();
            for (int i = 1; i < moments.size(); i++) {
                longest = Math.max(longest, moments.get(i) - moments.get(i - 1));
            }
            long periodMillis = calm.getLast().atMillis() - calm.getFirst().atMillis();
            boolean isFrequent = moments.size() >= MIN_COMMANDS && MISSED_PAUSES * longest < periodMillis;
            boolean isEven = moments.size() >= MIN_EVEN_COMMANDS
                    && longest >= MIN_ABSENCE_MILLIS
                    && longest * (moments.size() - 1) <= EVEN_FACTOR * (moments.getLast() - moments.getFirst());
            if (isFrequent || isEven) {
                habits.add(new Habit(signature, longest));
            }
        });
        return habits;
    }

    /**
     * The habits that have not succeeded again since a moment, although the lab has watched long enough.
     *
     * @param servedMillis when the rest of the application worked again
     */
    static List<String> stopped(
            List<Habit> habits, List<Sighting> seen, long sinceMillis, long servedMillis, long endMillis) {
        Set<String> resumed = served(seen)
                .filter(answer -> answer.atMillis() >= sinceMillis)
                .map(Habit::signature)
                .collect(Collectors.toSet());
        return habits.stream()
                .filter(habit -> endMillis - servedMillis >= habit.absenceMillis())
                .map(Habit::signature)
                .filter(signature -> !resumed.contains(signature))
                .toList();
    }

    /** How long it must stay away to count as stopped, in milliseconds. */
    long absenceMillis() {
        return Math.max(MIN_ABSENCE_MILLIS, MISSED_PAUSES * longestPauseMillis);
    }

    private static Stream<Answer> served(List<Sighting> seen) {
        return Usage.only(Answer.class, seen)
                .filter(answer -> answer.error().isEmpty()
                        && (answer.call().hasKey() || answer.call().name().equals("PUBLISH")));
    }

    /** The command and its key pattern. EVALSHA counts as EVAL, because a client sends the script text only if the server lacks it. */
    private static String signature(Answer answer) {
        String name =
                answer.call().name().equals("EVALSHA") ? "EVAL" : answer.call().name();
        return (name + " " + ID.matcher(answer.call().key()).replaceAll("*")).strip();
    }
}
