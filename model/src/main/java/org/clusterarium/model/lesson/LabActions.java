package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NewLab;

/** What was done to a lab, as lines of an experiment. Each line is written at once, because placeholders change when nodes come and go. Thread-safe. */
public final class LabActions {
    private final NewLab lab;
    private final Timeline timeline;
    private final LongSupplier nowMicros;
    private final Supplier<List<LabNode>> nodes;
    private final List<Action> actions = new ArrayList<>();
    private final Map<NodeId, String> newcomers = new LinkedHashMap<>();
    private Optional<NodeAddress> started = Optional.empty();
    private Optional<Attempt> attempt = Optional.empty();
    private Optional<OperationState> lastStop = Optional.empty();

    /** A lab that notes what is done to it. */
    public interface Source extends Lab {
        /** Empty if no lesson can begin with such a lab, as with the copy of a deployment. */
        Optional<LabActions> actions();
    }

    /** Lines that took from one moment of the lab's clock to another. */
    record Action(long fromMicros, long toMicros, List<String> lines, boolean isFault) {}

    /** An operation runs since then, with these placeholders. */
    private record Attempt(long sinceMicros, ActionLines lines, boolean isWhole) {}

    /** @param lab how the lab began */
    public LabActions(NewLab lab, Timeline timeline, LongSupplier nowMicros, Supplier<List<LabNode>> nodes) {
        this.lab = lab;
        this.timeline = timeline;
        this.nowMicros = nowMicros;
        this.nodes = nodes;
    }

    /** The actions of a deployment; empty unless a lesson can begin with such a lab. */
    public static Optional<LabActions> of(Deployment deployment) {
        return deployment.lab().flatMap(LabActions::of);
    }

    public static Optional<LabActions> of(Lab lab) {
        return lab instanceof Source source ? source.actions() : Optional.empty();
    }

    /** How the lab began. */
    public NewLab lab() {
        return lab;
    }

    /** Begins with what was done to another lab up to a moment, as a fork does. */
    public void inherit(LabActions origin, long untilMicros) {
        List<Action> shared = origin.all().stream()
                .filter(action -> action.toMicros() <= untilMicros)
                .toList();
        synchronized (this) {
            actions.addAll(shared);
        }
    }

    public synchronized void injected(Fault fault) {
        long now = nowMicros.getAsLong();
        actions.add(new Action(now, now, List.of(lines().fault(fault)), true));
    }

    public synchronized void started(String host, NodeAddress node, boolean isSentinel) {
        started = Optional.of(node);
        add("start " + (isSentinel ? "sentinel " : "") + host);
    }

    /** Call it while the lab still lists the node. */
    public synchronized void removed(NodeAddress node) {
        add(lines().removal(node));
    }

    /** @param line as it was typed, with addresses */
    public synchronized void typed(String line) {
        add(lines().withPlaceholders(line));
    }

    /** @param followsRedirects as {@code redis-cli -c} does */
    public synchronized void sent(NodeAddress node, NodeCommand command, boolean followsRedirects) {
        add(lines().command(followsRedirects ? "-c " : "", node, command));
    }

    /** Notes that something was done which no line can repeat. A series of the same gets one note. */
    public synchronized void leaveOut(String what) {
        String note = ActionLines.leftOut(what);
        if (actions.isEmpty() || !actions.getLast().lines().contains(note)) {
            add(note);
        }
    }

    synchronized void migrated(Experiment.Migrate step, long sinceMicros) {
        actions.add(new Action(sinceMicros, nowMicros.getAsLong(), List.of(lines().migration(step)), false));
    }

    /** Call it before the steps of a plan begin or go on. */
    public synchronized void beginning(Plan plan) {
        long now = nowMicros.getAsLong();
        boolean isWhole = nodes.get().stream().noneMatch(node -> node.state().isHalted())
                && LastingFaults.at(timeline, now).cutOff().isEmpty();
        attempt = Optional.of(new Attempt(now, lines(), isWhole));
        if (plan.kind() == Plan.PlanKind.ADD_NODE) {
            nameNewcomers(plan, new LabNames(timeline.snapshotAt(now).hosts()));
        }
    }

    /** Each node joins as an empty master. It gets the name of its later role now, so that its name does not change on the way. */
    private void nameNewcomers(Plan plan, LabNames names) {
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Replicate follows) {
                names.addReplica(follows.node(), follows.master());
            } else if (step instanceof PlanStep.CopyFunctions toMaster) {
                names.addMaster(toMaster.node());
            }
        }
        plan.newcomers().forEach(node -> names.of(node.id()).ifPresent(name -> newcomers.put(node.id(), name)));
    }

    /** The names that plans have given to the nodes which they add. */
    public synchronized Map<NodeId, String> newcomers() {
        return new LinkedHashMap<>(newcomers);
    }

    /** Notes the steps that were done since {@link #beginning}. They come before the faults of that time: an experiment does one thing after the other. */
    public synchronized void stopped(OperationState state) {
        Operation operation = state.operation();
        Optional<OperationState> earlier =
                lastStop.filter(last -> last.operation().id().equals(operation.id()));
        List<PlanStep> done = state.steps(StepStatus.DONE).stream()
                .filter(step -> earlier.filter(last -> last.status(step.number()) == StepStatus.DONE)
                        .isEmpty())
                .map(Operation.OperationStep::step)
                .toList();
        attempt.ifPresent(run -> actions.add(new Action(
                run.sinceMicros(),
                nowMicros.getAsLong(),
                new PlanLines(operation.plan(), operation.before(), run.lines(), run.isWhole()).of(done),
                false)));
        attempt = Optional.empty();
        lastStop = Optional.of(state);
    }

    /** The experiment that repeats the actions so far, with the waits between them; empty if there were none. */
    public String experiment() {
        return new ActionTiming(timeline, lab.timeoutMillis()).lines(all(), nowMicros.getAsLong());
    }

    private synchronized List<Action> all() {
        return actions.stream()
                .sorted(Comparator.comparingLong(Action::fromMicros))
                .toList();
    }

    private void add(String line) {
        long now = nowMicros.getAsLong();
        actions.add(new Action(now, now, List.of(line), false));
    }

    private ActionLines lines() {
        return new ActionLines(nodes.get(), timeline.snapshotAt(nowMicros.getAsLong()), started, lab.password());
    }
}
