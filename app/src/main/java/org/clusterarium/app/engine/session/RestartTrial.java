package org.clusterarium.app.engine.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.VirtualStepTime;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.operation.run.OperationListener;
import org.clusterarium.app.engine.operation.run.OperationRunner;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Progress;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.forecast.ForecastRun;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.ClusterPicture.Watching;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.forecast.Downtime;
import org.clusterarium.simulator.lab.TempFolder;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;

/**
 * Simulates a rolling restart: a maintenance plan, run in virtual time by the runner that also works on real servers.
 * In place of the user, it shuts down each node that is handed over and starts it again.
 */
public final class RestartTrial implements OperationListener {
    private static final long SECOND = 1_000_000;
    /** How long a node is down during a restart, in microseconds. */
    private static final long DOWNTIME_MICROS = 2 * SECOND;

    private static final long VERIFICATION = 2 * SECOND;

    private final VirtualLab lab;
    private final VirtualStepTime time;
    private final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
    private int lastHandOverStep = -1;
    private Runnable onReturn = () -> {};

    private final Optional<Plan> staged;

    private RestartTrial(Scenario scenario, Optional<Plan> staged) {
        this.staged = staged;
        lab = VirtualLab.form(new VirtualLab.Options("restart", scenario));
        time = new VirtualStepTime(lab);
        lab.latest().topology().nodes().forEach(node -> addresses.put(node.id(), node.address()));
    }

    /**
     * Simulates the restart, and returns its downtime and lost writes.
     *
     * @param staged a maintenance plan for the nodes of the scenario; empty to restart all of them, one after the other
     * @throws IllegalArgumentException if no such plan is possible, as without replicas
     */
    public static ForecastRun play(Scenario scenario, Optional<Plan> staged) {
        return new RestartTrial(scenario, staged).play();
    }

    /** The scenario with the whole restart in it, to watch it. */
    public static Scenario scenarioOf(Scenario scenario, Optional<Plan> staged) {
        RestartTrial trial = new RestartTrial(scenario, staged);
        trial.restart();
        return trial.lab.scenario();
    }

    private ForecastRun play() {
        Map<NodeAddress, SlotSet> before = lab.slotsByNode();
        long from = lab.nowMicros();
        boolean isDone = restart() == OperationPhase.DONE;
        lab.runFor(SECOND);
        boolean isRecovered = isDone && !lab.hasOutage();
        long now = lab.nowMicros();
        CompletableFuture<ProbeReport> found = lab.verifyWrites().toCompletableFuture();
        lab.runFor(VERIFICATION);
        boolean isKnown = found.isDone() && !found.isCompletedExceptionally();
        return new ForecastRun(
                lab.scenario().seed(),
                Downtime.of(lab.latest().probe(), before, from, now),
                OptionalLong.empty(),
                OptionalLong.empty(),
                isKnown ? found.join().lost() : OptionalLong.empty(),
                isRecovered);
    }

    private OperationPhase restart() {
        DeploymentSnapshot shown = lab.latest();
        Operation operation = Operation.prepare(
                "restart",
                withoutSentinels(staged.orElseGet(() -> plan(shown))),
                shown.topology(),
                Operation.DEFAULT_SLOTS_PER_STEP);
        try (TempFolder folder = TempFolder.create();
                JournalFile journal = JournalFile.create(folder.path(), operation)) {
            OperationRunner runner = new OperationRunner(
                    context(folder.path()),
                    journal,
                    OperationState.of(operation),
                    shown.topology(),
                    RunnerOptions.DEFAULT,
                    this);
            onReturn = runner::proceed;
            return runner.run().phase();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the Sentinel restarts from a plan. They are not simulated, and clients would not notice them. */
    private static Plan withoutSentinels(Plan plan) {
        List<PlanStep> steps = plan.steps().stream()
                .filter(step -> !(step instanceof SentinelStep.Restart))
                .toList();
        return new Plan(plan.kind(), plan.madeFor(), plan.nodes(), steps);
    }

    private OperationContext context(Path folder) {
        return new OperationContext(
                lab.gateway(),
                SecretSupplier.NONE,
                (node, sink) -> {
                    throw new IOException("The data of a simulated node cannot be downloaded.");
                },
                folder,
                time);
    }

    private static Plan plan(DeploymentSnapshot shown) {
        ClusterPicture picture = new ClusterPicture(
                shown.topology(),
                FailureDomains.of(shown),
                ClusterObservation.serversOf(shown),
                SlotFigures.UNKNOWN,
                Watching.by(shown.sentinels()));
        try {
            return MaintenancePlanner.nodeByNode(picture, List.of(), false);
        } catch (RefusedException impossible) {
            throw new IllegalArgumentException(
                    new PlainNames(shown.topology(), List.of()).in(String.valueOf(impossible.getMessage())),
                    impossible);
        }
    }

    /** A node that is handed over is shut down, and comes back after a while. */
    @Override
    public void progressed(Progress progress) {
        progress.state().steps(StepStatus.BEGUN).stream()
                .filter(step -> step.number() > lastHandOverStep)
                .forEach(step -> {
                    if (step.step() instanceof PlanStep.HandOver(String host, List<NodeId> nodes)) {
                        lastHandOverStep = step.number();
                        nodes.forEach(node -> lab.gateway().send(addressOf(node), NodeCommand.of("SHUTDOWN")));
                        time.at(DOWNTIME_MICROS, () -> comeBack(nodes));
                    }
                });
    }

    private NodeAddress addressOf(NodeId node) {
        return java.util.Objects.requireNonNull(addresses.get(node));
    }

    private void comeBack(List<NodeId> nodes) {
        boolean isDown = nodes.stream()
                .allMatch(node -> lab.nodes().stream()
                        .anyMatch(one -> one.id().equals(node) && one.state() == ProcessState.KILLED));
        if (isDown) {
            nodes.forEach(node -> lab.inject(new Fault.BootNode(node)));
            onReturn.run();
        } else {
            // try again in a second: a node still waits for its replicas, or writes its data
            time.at(SECOND, () -> comeBack(nodes));
        }
    }
}
