package org.clusterarium.app.engine.operation.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.VirtualStepTime;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.operation.run.OperationListener;
import org.clusterarium.app.engine.operation.run.OperationRunner;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.virtual.VirtualLab;

/** Runs steps in a simulation, disturbs one of their changing commands, and notes the changing commands. */
final class RecordedRun implements ClusterGateway {
    /** What happens to one changing command. */
    enum Disturbance {
        NONE,
        /** The server carries it out, and its reply is lost. */
        LOST_REPLY,
        /** The server answers with an error. */
        REFUSAL,
        /** The server answers OK and does nothing. */
        NO_EFFECT,
        /** The user pauses the operation while it is under way. */
        STOP
    }

    private final VirtualLab lab;
    private final Disturbance disturbance;
    private final int disturbed;
    private final List<String> commands = new ArrayList<>();
    private Runnable stop = () -> {};
    private int sent;

    /** @param disturbed the number of the changing command, from 0 */
    RecordedRun(VirtualLab lab, Disturbance disturbance, int disturbed) {
        this.lab = lab;
        this.disturbance = disturbance;
        this.disturbed = disturbed;
    }

    /** How many changing commands were sent. */
    int sent() {
        return sent;
    }

    /** Returns the changing commands, without repetitions in a row, and how the operation has ended. */
    List<String> run(List<PlanStep> steps, Path folder) throws IOException {
        ClusterTopology now = lab.latest().topology();
        Plan plan = new Plan(PlanKind.FIX, DeploymentIdentity.of(now), List.of(), steps);
        Operation operation = Operation.prepare("test", plan, now, Operation.DEFAULT_SLOTS_PER_STEP);
        OperationContext context =
                new OperationContext(this, SecretSupplier.NONE, (node, sink) -> 0, folder, new VirtualStepTime(lab));
        try (JournalFile journal = JournalFile.create(Files.createTempDirectory(folder, "run"), operation)) {
            OperationRunner runner = new OperationRunner(
                    context, journal, OperationState.of(operation), now, RunnerOptions.DEFAULT, OperationListener.NONE);
            stop = runner::pause;
            OperationState end = runner.run();
            commands.add(end.phase()
                    + end.steps(StepStatus.FAILED).stream()
                            .map(step -> ": "
                                    + end.reason(step.number())
                                            .map(Reason::text)
                                            .orElse(""))
                            .collect(Collectors.joining()));
        }
        return commands.stream().map(this::withNames).toList();
    }

    private String withNames(String line) {
        String named = line;
        for (int i = 0; i < lab.nodes().size(); i++) {
            LabNode node = lab.nodes().get(i);
            named = named.replace(node.id().value(), "node" + i)
                    .replace(node.address().hostAndPort(), "node" + i);
        }
        return named;
    }

    @Override
    public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
        if (CommandPolicy.changesNothing(command)) {
            return lab.gateway().send(node, command);
        }
        String line = node.hostAndPort() + " "
                + IntStream.range(0, command.size()).mapToObj(command::text).collect(Collectors.joining(" "));
        if (commands.isEmpty() || !commands.getLast().equals(line)) {
            commands.add(line);
        }
        return switch (sent++ == disturbed ? disturbance : Disturbance.NONE) {
            case NONE -> lab.gateway().send(node, command);
            case LOST_REPLY -> lab.gateway().send(node, command).thenApply(reply -> NodeReply.Unreachable.CLOSED);
            case REFUSAL -> CompletableFuture.completedStage(new NodeReply.Error("ERR refused"));
            case NO_EFFECT -> CompletableFuture.completedStage(NodeReply.Text.OK);
            case STOP -> {
                stop.run();
                yield lab.gateway().send(node, command);
            }
        };
    }

    @Override
    public ConnectionMode mode() {
        return ConnectionMode.OPERATE;
    }

    @Override
    public void close() {
        // the simulation has no connections
    }
}
