package org.clusterarium.model.lesson;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.watch.Deployment;

/** A scripted failover demo: kills a host and boots it again, advancing from one {@link Moment} to the next. Not thread-safe. */
public final class FailoverScript {
    /** The host that dies. */
    public static final String VICTIM = "host02";

    private final ExperimentDriver driver;
    /** A step that the driver has handed out and counts as done, but that has not run yet. It waits here if it lies beyond the goal. */
    private Optional<Experiment.Step> heldStep = Optional.empty();

    /** A stage of the demo, with the experiment lines that lead to it from the previous stage. */
    public enum Moment {
        HEALTHY("writes flow", """
                until writes go on
                wait 2
                """),
        HOST_KILLED("writes stop", "kill " + VICTIM + """

                until writes stop
                """),
        ELECTION("a replica gets a vote", """
                until voted
                """),
        PROMOTED("a replica has taken over", """
                until promoted
                until writes go on
                wait 1
                """),
        HEALED("the host is back, and acknowledged writes were looked for", "boot " + VICTIM + """

                until healed
                wait 1
                """);

        private final String text;
        private final String lines;

        Moment(String text, String lines) {
            this.text = text;
            this.lines = lines;
        }

        /** A description of the state that the script waits for. */
        public String text() {
            return text;
        }

        /** How many steps of the script are done by then. */
        private int steps() {
            return (int) linesUpTo(this).lines().filter(line -> !line.isEmpty()).count();
        }
    }

    /** @param failed called, on any thread, if a step fails */
    public FailoverScript(Deployment lab, Consumer<Throwable> failed) {
        Experiment whole = Experiment.read(linesUpTo(Moment.HEALED), 1);
        driver = new ExperimentDriver(whole, lab, Optional.empty(), Runnable::run, failed);
    }

    private static String linesUpTo(Moment last) {
        return Stream.of(Moment.values())
                .filter(moment -> moment.compareTo(last) <= 0)
                .map(moment -> moment.lines)
                .collect(Collectors.joining());
    }

    /** Advances the script towards a moment, but not beyond it; returns whether it was reached. Call it again whenever the lab's state changes. */
    public boolean reaches(Moment goal) {
        if (heldStep.isEmpty()) {
            heldStep = driver.due();
        }
        int done = driver.run().done() - (heldStep.isPresent() ? 1 : 0);
        if (done >= goal.steps()) {
            return true;
        }
        heldStep.ifPresent(driver::carryOut);
        heldStep = Optional.empty();
        return false;
    }
}
