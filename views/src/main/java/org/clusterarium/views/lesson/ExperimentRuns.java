package org.clusterarium.views.lesson;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;

/** The experiments that have begun on the lab of a lesson. They count by identity, because two pages can have equal ones. */
final class ExperimentRuns {
    private final Map<Experiment, ExperimentDriver> drivers = new IdentityHashMap<>();
    private long droppedEndMicros;

    Optional<ExperimentDriver> of(Experiment experiment) {
        return Optional.ofNullable(drivers.get(experiment));
    }

    List<ExperimentDriver> all() {
        return List.copyOf(drivers.values());
    }

    Map<Experiment, ExperimentDriver> byExperiment() {
        return new IdentityHashMap<>(drivers);
    }

    void put(Experiment experiment, ExperimentDriver driver) {
        drivers.put(experiment, driver);
    }

    /** Forgets a run in all languages. Returns whether there was one. */
    boolean remove(Experiment experiment) {
        ExperimentDriver driver = drivers.get(experiment);
        return drivers.values().removeIf(other -> other.equals(driver));
    }

    /** Forgets the experiments that a revised lesson no longer has. */
    void keepThoseOf(Lesson revised) {
        droppedEndMicros = lastEndMicros();
        drivers.keySet().removeIf(experiment -> !revised.has(experiment));
    }

    /** When the last experiment ended, by the lab's clock, even if a revision has dropped it; 0 if none has ended. */
    long lastEndMicros() {
        return drivers.values().stream()
                .flatMapToLong(driver -> driver.run().endMicros().stream())
                .reduce(droppedEndMicros, Math::max);
    }

    void clear() {
        drivers.clear();
        droppedEndMicros = 0;
    }
}
