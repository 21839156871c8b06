package org.clusterarium.views.lesson;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentDriver;
import org.clusterarium.views.moment.MomentViewModel;

/** The experiments that have begun on the lab of a lesson. They count by identity, because two pages can have equal ones. */
final class ExperimentRuns {
    private static final int HOPELESS_SECONDS = 120;

    private final Map<Experiment, ExperimentDriver> drivers = new IdentityHashMap<>();
    private final Set<Experiment> failed = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Experiment> skipped = Collections.newSetFromMap(new IdentityHashMap<>());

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
        failed.remove(experiment);
        skipped.remove(experiment);

        drivers.put(experiment, driver);
    }

    /** Runs the steps that are due. Returns whether an experiment has progressed. */
    boolean advance(MomentViewModel moment) {
        boolean hasProgressed = false;
        for (ExperimentDriver driver : all()) {
            hasProgressed |= !awaitsPicture(driver, moment) && driver.advance();
        }
        return hasProgressed;
    }

    /** The picture of an election is some seconds behind the lab. A host that booted meanwhile would get messages while it is drawn as off. */
    private static boolean awaitsPicture(ExperimentDriver driver, MomentViewModel moment) {
        boolean isWatched = moment.live().get()
                && moment.deployment().get().filter(driver::runsOn).isPresent();
        return isWatched
                && driver.run().actsAfterPromotion()
                && (moment.waiting().get()
                        || !driver.run()
                                .hasPromotedBy(
                                        moment.timeline().orElseThrow(),
                                        moment.timeMicros().get()));
    }

    /** Skips each condition that has not come true for two minutes. A remote has no key for the button Skip. */
    void skipHopeless(long nowMicros) {
        all().stream()
                .filter(driver -> driver.run()
                        .waitsFor()
                        .filter(Experiment.Until.class::isInstance)
                        .isPresent())
                .filter(driver -> driver.run().waitedSeconds(nowMicros) >= HOPELESS_SECONDS)
                .forEach(ExperimentDriver::skip);
    }

    /** Gives an experiment the state of the same one in another language. */
    void copy(Experiment from, Experiment to) {
        of(from).ifPresent(driver -> put(to, driver));
        if (skipped.contains(from)) {
            skipped.add(to);
        } else {
            skipped.remove(to);
        }
    }

    void noteSkipped(Experiment experiment) {
        skipped.add(experiment);
    }

    /** Whether the user has turned past an experiment of these pages, and has not begun it since. */
    boolean hasSkipped(List<Lesson.Page> pages) {
        return pages.stream().flatMap(page -> page.experiment().stream()).anyMatch(skipped::contains);
    }

    /** Whether the user has skipped a wait of an experiment. */
    boolean hasSkippedCondition() {
        return drivers.values().stream().anyMatch(driver -> driver.run().hasSkippedCondition());
    }

    /** Whether the last run of an experiment has not failed. One that has failed would probably fail again, so a presentation goes past it. */
    boolean isPossible(Experiment experiment) {
        return !failed.contains(experiment);
    }

    /** Forgets a failed run in all languages. Returns whether there was one. */
    boolean abandon(Experiment experiment) {
        ExperimentDriver driver = drivers.get(experiment);
        if (driver != null) {
            failed.add(experiment);
        }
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
        failed.clear();
        skipped.clear();
        droppedEndMicros = 0;
    }
}
