package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.clusterarium.model.check.StatusLight;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.KeyJourney;
import org.clusterarium.model.trace.KeyTrail;
import org.clusterarium.model.trace.Timeline;

/** The state machine of a running experiment. It has no clock: its driver passes in the lab's state repeatedly. */
public final class ExperimentRun {
    /** Snapshots taken within this time after an action are ignored, because they may still show the earlier state. */
    private static final long STALE_MICROS = 600_000;
    /** How long "healed" must hold. A cluster can look healthy for a moment between two problems. */
    private static final long CALM_MICROS = 2_000_000;
    /** How long to wait for a newly started node to appear. */
    private static final long TIMEOUT_MICROS = 10_000_000;

    private final Experiment experiment;
    private final Supplier<List<LabNode>> nodes;
    private final long startMicros;
    private final long refusedBefore;
    private final long lostAtStart;
    private final Map<Integer, Fault> injected = new TreeMap<>();
    private int next;
    private long lastActionMicros;
    private long stepStartMicros;
    /** Since when the awaited condition has held without a break; {@code Long.MAX_VALUE} while it does not hold. */
    private long holdsSinceMicros = Long.MAX_VALUE;

    private Optional<End> end = Optional.empty();
    private final List<Typed> typed = new ArrayList<>();
    private boolean isTyping;
    /** Whether a node starts or ends, or slots move. */
    private boolean isWorking;

    /** The next step waits until then, so that a snapshot shows the work of the last one. */
    private long settledMicros;

    private boolean hasSkippedCondition;
    /** Whether the next step waits for the animation of a key's route to finish. */
    private boolean isShowingKey;

    private Optional<NodeAddress> started = Optional.empty();

    /** The probe report and time at the end of the run. They keep later experiments on the same lab out of the result. */
    private record End(ProbeReport probe, long micros, boolean isClusterDown) {}

    /**
     * The effect of an experiment on writes.
     *
     * @param outageMicros longest time in which some slot accepted no writes; 0 if there was no outage
     * @param isDown whether some slot still refused writes at the end
     * @param refused writes since the beginning of the experiment, or of an outage that had begun earlier
     * @param lost acknowledged writes that were lost since the beginning; empty while that is unknown
     * @param allSlotsMicros longest time in which no slot accepted writes; outside a cluster, the whole outage
     * @param isClusterDown whether every node of a cluster refused all commands at the end
     */
    public record Result(
            long outageMicros,
            boolean isDown,
            long refused,
            OptionalLong lost,
            long allSlotsMicros,
            boolean isClusterDown) {
        /** Whether all slots refused writes for the whole outage. A chosen margin of one second lets slots fail and recover one after the other. */
        public boolean affectsAllSlots() {
            return allSlotsMicros >= Math.max(outageMicros / 2, outageMicros - TimeUnit.SECONDS.toMicros(1));
        }
    }

    /**
     * A command that was typed.
     *
     * @param step its place in the experiment, from 0
     * @param line with the addresses of the lab
     * @param output what was printed
     */
    public record Typed(int step, String line, String output) {}

    /**
     * @param nodes supplies the lab's current nodes
     * @param past the lab's timeline; writes that it shows as lost, or as refused in an outage that is over, do not count
     */
    public ExperimentRun(Experiment experiment, Supplier<List<LabNode>> nodes, Timeline past, long nowMicros) {
        this.experiment = experiment;
        this.nodes = nodes;
        this.startMicros = nowMicros;
        refusedBefore = refusedBeforeOutage(past, nowMicros);
        lostAtStart = lastShownLoss(past, nowMicros);
        lastActionMicros = nowMicros;
        stepStartMicros = nowMicros;
    }

    /** An outage that lasts at the start counts with its whole length, so its refused writes must count too. */
    private static long refusedBeforeOutage(Timeline past, long nowMicros) {
        long fromMicros = past.snapshotAt(nowMicros).probe().outages().stream()
                .filter(outage -> outage.toMicros().isEmpty())
                .mapToLong(ProbeReport.Outage::fromMicros)
                .reduce(nowMicros, Math::min);
        return past.snapshotAt(fromMicros).probe().refused();
    }

    /** A broken lab shows no count. So a loss belongs to the experiment that heals the lab, even if the probe noticed it earlier. */
    private static long lastShownLoss(Timeline past, long nowMicros) {
        return past.snapshots(0, nowMicros + 1).reversed().stream()
                .filter(snapshot -> snapshot.probe().lost().orElse(0) > 0)
                .map(StatusLight::lostWrites)
                .filter(OptionalLong::isPresent)
                .mapToLong(OptionalLong::getAsLong)
                .findFirst()
                .orElse(0);
    }

    /**
     * Advances as far as possible and returns the step to run now. Call it again whenever the lab's state changes.
     *
     * @return a fault; a server to start, to be reported to {@link #started}; a removal or migration with addresses, for {@link #finished}; or a command, whose output must be passed to {@link #printed}
     * @throws IllegalArgumentException if the next step refers to a node that does not exist
     */
    public Optional<Experiment.Step> advance(DeploymentSnapshot now, Timeline timeline, long nowMicros) {
        isShowingKey = KeyTrail.at(timeline, nowMicros)
                .map(trail -> KeyJourney.of(trail, now.topology().has(Capability.SLOTS)))
                .filter(journey -> journey.startMicros() >= startMicros && nowMicros < journey.endMicros())
                .isPresent();
        Optional<Experiment.Step> due = runSteps(now, timeline, nowMicros);
        if (isDone() && end.isEmpty() && due.isEmpty()) {
            end = Optional.of(new End(
                    now.probe(),
                    nowMicros,
                    now.topology().has(Capability.BUS)
                            && Condition.CLUSTER_DOWN.holds(timeline, startMicros, nowMicros)));
        }
        return due;
    }

    private Optional<Experiment.Step> runSteps(DeploymentSnapshot now, Timeline timeline, long nowMicros) {
        while (hasSteps() && !isTyping && !isWorking && !isShowingKey && nowMicros >= settledMicros) {
            switch (experiment.steps().get(next)) {
                case Experiment.Do step -> {
                    return inject(step::fault, nowMicros);
                }
                case Experiment.DoToNode step -> {
                    return inject(() -> step.fault(nodes.get()), nowMicros);
                }
                case Experiment.DoToPlaceholder step -> {
                    return resolved(step.node().replace("}", ".id}"), now, nowMicros)
                            .flatMap(id -> inject(() -> Records.make(step.kind(), List.of(new NodeId(id))), nowMicros));
                }
                case Experiment.Start step -> {
                    return work(Optional.of(step), nowMicros);
                }
                case Experiment.Remove step -> {
                    return work(resolved(step.node(), now, nowMicros).map(Experiment.Remove::new), nowMicros);
                }
                case Experiment.Migrate step -> {
                    return work(
                            resolved(step.source(), now, nowMicros)
                                    .flatMap(source -> resolved(step.target(), now, nowMicros)
                                            .map(target -> new Experiment.Migrate(step.slots(), source, target))),
                            nowMicros);
                }
                case Experiment.Type step -> {
                    Optional<String> line = resolved(step.line(), now, nowMicros);
                    isTyping = line.isPresent();
                    lastActionMicros = nowMicros;
                    return line.map(Experiment.Type::new);
                }
                case Experiment.Wait step -> {
                    if (nowMicros - stepStartMicros < step.micros()) {
                        return Optional.empty();
                    }
                }
                case Experiment.Until step -> {
                    if (!holds(step.condition(), now, timeline, nowMicros)) {
                        return Optional.empty();
                    }
                }
            }
            completeStep(nowMicros);
        }
        return Optional.empty();
    }

    private Optional<Experiment.Step> work(Optional<Experiment.Step> step, long nowMicros) {
        isWorking = step.isPresent();
        lastActionMicros = nowMicros;
        return step;
    }

    /** Reports that the requested removal or migration is over. */
    public void finished(long nowMicros) {
        isWorking = false;
        settledMicros = nowMicros + STALE_MICROS;
        completeStep(nowMicros);
    }

    /** Resolves the node references in a command. Empty while a named node is missing and the timeout has not passed. */
    private Optional<String> resolved(String line, DeploymentSnapshot now, long nowMicros) {
        try {
            return Optional.of(NodeReferences.resolve(line, nodes.get(), now, started));
        } catch (IllegalArgumentException notThere) {
            if (nowMicros - stepStartMicros < TIMEOUT_MICROS) {
                return Optional.empty();
            }
            throw notThere;
        }
    }

    /** Reports that the requested server has started. */
    public void started(NodeAddress address, long nowMicros) {
        started = Optional.of(address);
        isWorking = false;
        completeStep(nowMicros);
    }

    /** The server that was started last. */
    public Optional<NodeAddress> started() {
        return started;
    }

    /** Reports the output of the requested command, so that the next step may begin. */
    public void printed(String line, String output, long nowMicros) {
        typed.add(new Typed(next, line, output));
        isTyping = false;
        isShowingKey = true;
        completeStep(nowMicros);
    }

    /** What was typed so far. */
    public List<Typed> typed() {
        return List.copyOf(typed);
    }

    /** Number of completed steps. */
    public int done() {
        return next;
    }

    private void completeStep(long nowMicros) {
        next++;
        stepStartMicros = nowMicros;
        holdsSinceMicros = Long.MAX_VALUE;
    }

    private boolean holds(Condition condition, DeploymentSnapshot now, Timeline timeline, long nowMicros) {
        boolean isFresh = now.timeMicros() >= lastActionMicros + STALE_MICROS;
        // the client can count a loss before a later step, such as a command that shows it
        long sinceMicros = condition == Condition.WRITES_LOST ? startMicros : lastActionMicros;
        boolean holds = isFresh && condition.holds(timeline, sinceMicros, nowMicros);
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

    /** When the experiment ended, on the clock of the lab; empty while it runs. */
    public OptionalLong endMicros() {
        return end.map(known -> OptionalLong.of(known.micros())).orElse(OptionalLong.empty());
    }

    /** Skips the current {@code until} or {@code wait} step. Does nothing during other steps. */
    public void skip(long nowMicros) {
        if (waitsFor()
                .filter(step -> step instanceof Experiment.Until || step instanceof Experiment.Wait)
                .isPresent()) {
            hasSkippedCondition |= experiment.steps().get(next) instanceof Experiment.Until;
            completeStep(nowMicros);
        }
    }

    private Optional<Experiment.Step> inject(Supplier<Fault> planned, long nowMicros) {
        int step = next;
        // first, so that a step whose node is missing is not tried again
        completeStep(nowMicros);
        lastActionMicros = nowMicros;
        Fault fault = planned.get();
        injected.put(step, fault);
        return Optional.of(new Experiment.Do(fault));
    }

    /** The faults so far, by the place of their step in the experiment, from 0. */
    public SortedMap<Integer, Fault> injected() {
        return new TreeMap<>(injected);
    }

    /** Whether an {@code until} step was skipped. The lab may then differ from what the lesson says. */
    public boolean hasSkippedCondition() {
        return hasSkippedCondition;
    }

    /** Whole seconds since the current step began. */
    public int waitedSeconds(long nowMicros) {
        return (int) ((nowMicros - stepStartMicros) / 1_000_000);
    }

    /** The step that the run is waiting on; empty if there is none. */
    public Optional<Experiment.Step> waitsFor() {
        return hasSteps() && !isShowingKey ? Optional.of(experiment.steps().get(next)) : Optional.empty();
    }

    /** Whether it waits for a promotion, after which it injects or heals a fault. */
    public boolean actsAfterPromotion() {
        return waitsFor()
                        .filter(new Experiment.Until(Condition.PROMOTED)::equals)
                        .isPresent()
                && experiment.steps().stream()
                        .skip(next)
                        .anyMatch(step -> step instanceof Experiment.Do
                                || step instanceof Experiment.DoToNode
                                || step instanceof Experiment.DoToPlaceholder);
    }

    /** Whether a replica was promoted between the last action and this time of the lab's clock. */
    public boolean hasPromotedBy(Timeline timeline, long micros) {
        return micros >= lastActionMicros && Condition.PROMOTED.holds(timeline, lastActionMicros, micros);
    }

    /** Returns the experiment's result so far. */
    public Result result(DeploymentSnapshot now, long nowMicros) {
        ProbeReport probe = end.map(End::probe).orElse(now.probe());
        long until = end.map(End::micros).orElse(nowMicros);
        OptionalLong lost = StatusLight.lostWrites(now).stream()
                .map(all -> Math.max(0, all - lostAtStart))
                .findFirst();
        long longest = probe.longestOutage(startMicros, until);
        return new Result(
                longest,
                probe.isDown(),
                probe.refused() - refusedBefore,
                lost,
                probe.longestOutageOfAllSlots(startMicros, until),
                end.filter(End::isClusterDown).isPresent());
    }
}
