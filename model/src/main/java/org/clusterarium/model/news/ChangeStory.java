package org.clusterarium.model.news;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;

/**
 * Joins, removals and moves of slots that have followed each other closely.
 *
 * @param steps in order, at least one
 */
public record ChangeStory(List<ChangeStep> steps) {

    /** A later change has a story of its own, unless a move is still open. */
    private static final long MAX_PAUSE_MICROS = 30_000_000;

    /** A change causes these too, and the story of an earlier incident then lists them. */
    private static final Set<StoryKind> OF_REPLICAS =
            Set.of(StoryKind.REPLICA_FOLLOWS, StoryKind.SYNCHRONISED_FULLY, StoryKind.SYNCHRONISED_PARTIALLY);

    public ChangeStory {
        steps = List.copyOf(steps);
    }

    /** Divides steps into stories. */
    public static List<ChangeStory> of(List<ChangeStep> steps) {
        List<ChangeStory> stories = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= steps.size(); next++) {
            if (next == steps.size() || isNewStory(steps.subList(first, next), steps.get(next))) {
                stories.add(new ChangeStory(steps.subList(first, next)));
                first = next;
            }
        }
        return stories;
    }

    private static boolean isNewStory(List<ChangeStep> before, ChangeStep step) {
        return step.kind().begins()
                && step.timeMicros() - before.getLast().timeMicros() > MAX_PAUSE_MICROS
                && new ChangeStory(before).openMove().isEmpty();
    }

    /** The latest story of these steps that has begun after the last fault of an incident. Empty if the incident has later steps. */
    public static Optional<ChangeStory> latest(List<ChangeStep> steps, Optional<FailoverStory> incident) {
        long incidentMicros = incident.stream()
                .flatMap(one -> one.steps().stream())
                .filter(step -> step.kind() == StoryKind.FAULT || step.kind() == StoryKind.SILENT)
                .mapToLong(StoryStep::timeMicros)
                .reduce(incident.map(FailoverStory::startMicros).orElse(Long.MIN_VALUE), Math::max);
        List<ChangeStory> stories = of(steps.stream()
                .dropWhile(step ->
                        step.timeMicros() <= incidentMicros || !step.kind().begins())
                .toList());
        return stories.stream()
                .reduce((older, newer) -> newer)
                .filter(story -> incident.stream()
                        .flatMap(one -> one.steps().stream())
                        .noneMatch(step ->
                                step.timeMicros() >= story.steps.getLast().timeMicros()
                                        && !OF_REPLICAS.contains(step.kind())));
    }

    public long startMicros() {
        return steps.getFirst().timeMicros();
    }

    /** The latest step of a move that is not over. */
    public Optional<ChangeStep> openMove() {
        List<ChangeStep> open = new ArrayList<>();
        for (ChangeStep step : steps) {
            if (step.kind().isOfOpenMove()) {
                open.add(step);
            } else if (step.kind() == ChangeStep.Kind.MOVED) {
                open.removeIf(
                        one -> one.node().equals(step.node()) && one.others().equals(step.others()));
            }
        }
        return open.isEmpty() ? Optional.empty() : Optional.of(open.getLast());
    }
}
