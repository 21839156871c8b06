package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationEvent.Noted;
import org.clusterarium.model.operation.RestartCheck;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.HandOver}: records the servers' state, then waits for the user who works on them. Meanwhile it records servers that restart empty. */
record HandOverStep(PlanStep.HandOver step) implements Step {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Override
    public void needs(RequiredRights rights) {
        // no rights needed: a server that reports nothing is handed over anyway
    }

    @Override
    public void run(StepIo io) {
        new PlannedRoles(io).requireNoMaster(step.nodes());
        List<Noted> known = ServerNotes.beforeRestart(io, step.nodes());
        List<NodeId> withData = step.nodes().stream()
                .filter(new RestartCheck(known, "")::keepsData)
                .toList();
        io.progress().waitsForPerson = true;
        while (!io.takeProceed()) {
            io.checkStop();
            noteEmptyServers(io, withData, known);
            io.sleep(POLL_INTERVAL);
        }
    }

    private static void noteEmptyServers(StepIo io, List<NodeId> nodes, List<Noted> known) {
        List<List<NodeReply>> replies = ServerNotes.ask(io, nodes, List.of(StepIo.INFO));
        for (int i = 0; i < nodes.size(); i++) {
            boolean isLoading = ServerNotes.isLoading(replies.get(i));
            ServerNotes.read(nodes.get(i), false, replies.get(i))
                    .filter(now -> now.keys() == 0 && !isLoading && !known.contains(now))
                    .ifPresent(server -> note(io, server, known));
        }
    }

    private static void note(StepIo io, Noted server, List<Noted> known) {
        known.add(server);
        io.progress().notes.add(server);
    }
}
