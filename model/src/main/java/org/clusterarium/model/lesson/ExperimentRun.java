package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.clusterarium.model.check.Light;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.KeyJourney;
import org.clusterarium.model.trace.KeyTrail;
import org.clusterarium.model.trace.Timeline;

/** An experiment on its way. Knows no clock: its driver reports the state again and again. */
public final class ExperimentRun {
    /** What the lab says right after something was done is still from before. */
    private static final long NEWS_MICROS = 600_000;
    /** A cluster can look healthy for a moment between two troubles. */
    private static final long CALM_MICROS = 2_000_000;
    /** A node that was just started is seen by then. */
    private static final long TIMEOUT_MICROS = 10_000_000;

    private final Experiment experiment;
    private final Supplier<List<LabNode>> nodes;
    private final long startMicros;
    private final ProbeReport before;
    private int next;
    private long actedMicros;
    private long stepMicros;
    private long holdsSinceMicros = Long.MAX_VALUE;
    private Optional<End> end = Optional.empty();
    private final List<Typed> typed = new ArrayList<>();
    private boolean isTyping;
    private boolean isStarting;
    /** The next step waits until the picture has shown the way of a key. */
    private boolean isShowingKey;

    private Optional<NodeAddress> started = Optional.empty();

    /** What the last step left: later experiments on the same lab are not part of this one. */
    private record End(ProbeReport probe, long micros) {}

    /**
     * What it led to.
     *
     * @param outageMicros longest time in which some slot took no writes; 0 if all always did
     * @param isDown whether some slot still took none at the end
     * @param refused writes since the beginning
     * @param lost acknowledged writes that are gone; empty while that is unknown
     * @param isEverywhere whether no slot took writes for most of that time; always so outside a cluster
     */
    public record Result(long outageMicros, boolean isDown, long refused, OptionalLong lost, boolean isEverywhere) {}

    /**
     * A command that was typed.
     *
     * @param step its place in the experiment, from 0
     * @param line with the addresses of the lab
     * @param output what was printed
     */
    public record Typed(int step, String line, String output) {}

    /** @param nodes tells the nodes that the lab has */
    public ExperimentRun(Experiment experiment, Supplier<List<LabNode>> nodes, DeploymentSnapshot now, long nowMicros) {
        this.experiment = experiment;
        this.nodes = nodes;
        this.startMicros = nowMicros;
        this.before = now.probe();
        actedMicros = nowMicros;
        stepMicros = nowMicros;
    }

    /**
     * Goes on as far as it can; what it returns is to be done now. Call it again when there is something new to see.
     *
     * @return a fault; a server to start, which must be told to {@link #started}; or a command, whose output must be told to {@link #printed}
     * @throws IllegalArgumentException if the next step is about a node that is not there
     */
    public Optional<Experiment.Step> advance(DeploymentSnapshot now, Timeline timeline, long nowMicros) {
        isShowingKey = KeyTrail.at(timeline, nowMicros)
                .map(trail -> KeyJourney.of(trail, now.topology().has(Capability.SLOTS)))
                .filter(journey -> journey.startMicros() >= startMicros && nowMicros < journey.endMicros())
                .isPresent();
        Optional<Experiment.Step> due = goOn(now, timeline, nowMicros);
        if (isDone() && end.isEmpty() && due.isEmpty()) {
            end = Optional.of(new End(now.probe(), nowMicros));
        }
        return due;
    }

    private Optional<Experiment.Step> goOn(DeploymentSnapshot now, Timeline timeline, long nowMicros) {
        while (hasSteps() && !isTyping && !isStarting && !isShowingKey) {
            switch (experiment.steps().get(next)) {
                case Experiment.Do step -> {
                    passed(nowMicros);
                    actedMicros = nowMicros;
                    return Optional.of(step);
                }
                case Experiment.DoToNode step -> {
                    passed(nowMicros);
                    actedMicros = nowMicros;
                    return Optional.of(new Experiment.Do(step.fault(nodes.get())));
                }
                case Experiment.Start step -> {
                    isStarting = true;
                    actedMicros = nowMicros;
                    return Optional.of(step);
                }
                case Experiment.Type step -> {
                    Optional<String> line = resolved(step, now, nowMicros);
                    isTyping = line.isPresent();
                    actedMicros = nowMicros;
                    return line.map(Experiment.Type::new);
                }
                case Experiment.Wait step -> {
                    if (nowMicros - stepMicros < step.micros()) {
                        return Optional.empty();
                    }
                }
                case Experiment.Until step -> {
                    if (!holds(step.condition(), now, timeline, nowMicros)) {
                        return Optional.empty();
                    }
                }
            }
            passed(nowMicros);
        }
        return Optional.empty();
    }

    /** Empty while a node that it names may still be seen. */
    private Optional<String> resolved(Experiment.Type step, DeploymentSnapshot now, long nowMicros) {
        try {
            return Optional.of(NodeReferences.resolve(step.line(), nodes.get(), now, started));
        } catch (IllegalArgumentException notThere) {
            if (nowMicros - stepMicros < TIMEOUT_MICROS) {
                return Optional.empty();
            }
            throw notThere;
        }
    }

    /** The server that was due is there. */
    public void started(NodeAddress address, long nowMicros) {
        started = Optional.of(address);
        isStarting = false;
        passed(nowMicros);
    }

    /** The server that was started last. */
    public Optional<NodeAddress> started() {
        return started;
    }

    /** The command that was due has printed this; the next step may begin. */
    public void printed(String line, String output, long nowMicros) {
        typed.add(new Typed(next, line, output));
        isTyping = false;
        isShowingKey = true;
        passed(nowMicros);
    }

    /** What was typed so far. */
    public List<Typed> typed() {
        return List.copyOf(typed);
    }

    /** Steps that are done. */
    public int done() {
        return next;
    }

    private void passed(long nowMicros) {
        next++;
        stepMicros = nowMicros;
        holdsSinceMicros = Long.MAX_VALUE;
    }

    private boolean holds(Condition condition, DeploymentSnapshot now, Timeline timeline, long nowMicros) {
        boolean isNews = now.timeMicros() >= actedMicros + NEWS_MICROS;
        boolean holds = isNews && condition.holds(timeline, actedMicros, nowMicros);
        if (!holds) {
            holdsSinceMicros = Long.MAX_VALUE;
            return false;
        }
        holdsSinceMicros = Math.min(holdsSinceMicros, nowMicros);
        return condition != Condition.HEALED || nowMicros - holdsSinceMicros >= CALM_MICROS;
    }

    public boolean isDone() {
        return !hasSteps() && !isShowingKey;
    }

    private boolean hasSteps() {
        return next < experiment.steps().size();
    }

    /** When it ended, on the clock of the lab; empty before. */
    public OptionalLong endMicros() {
        return end.map(known -> OptionalLong.of(known.micros())).orElse(OptionalLong.empty());
    }

    /** Waits no longer for what may never happen. Does nothing while something is carried out. */
    public void skip(long nowMicros) {
        if (waitsFor()
                .filter(step -> step instanceof Experiment.Until || step instanceof Experiment.Wait)
                .isPresent()) {
            passed(nowMicros);
        }
    }

    /** Whole seconds since the current step began. */
    public int waitedSeconds(long nowMicros) {
        return (int) ((nowMicros - stepMicros) / 1_000_000);
    }

    /** What is waited for now; empty if nothing is. */
    public Optional<Experiment.Step> waitsFor() {
        return hasSteps() && !isShowingKey ? Optional.of(experiment.steps().get(next)) : Optional.empty();
    }

    /** What it has led to so far. */
    public Result result(DeploymentSnapshot now, long nowMicros) {
        ProbeReport probe = end.map(End::probe).orElse(now.probe());
        long until = end.map(End::micros).orElse(nowMicros);
        OptionalLong lost = Light.lostWrites(now);
        long longest = probe.longestOutage(startMicros, until);
        return new Result(
                longest, probe.isDown(), probe.refused() - before.refused(), lost, isEverywhere(probe, longest, until));
    }

    /** A failover stops all slots for a moment, too: that is not what the outage is about. */
    private boolean isEverywhere(ProbeReport probe, long longestMicros, long untilMicros) {
        SlotSet down = SlotSet.EMPTY;
        for (ProbeReport.Outage outage : probe.outages()) {
            long end = outage.toMicros().orElse(untilMicros);
            if (end > startMicros && 2 * (end - outage.fromMicros()) >= longestMicros) {
                down = down.plus(SlotSet.of(outage.slots()));
            }
        }
        return down.size() == HashSlot.COUNT;
    }
}
