package org.clusterarium.app.engine.operation.step;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Finds the servers of an import that have restarted or were replaced. No command fails for that, although keys may be missing afterwards. */
final class ImportRestarts {
    private final StepIo io;
    private final PlanStep.ImportKeys step;
    private final Map<NodeId, String> masterRunIds = new TreeMap<>();
    private final List<NodeId> masters;
    /** When this attempt began, and when the import began. */
    private final Optional<String> sourceRunId;

    private final Optional<String> firstSourceRunId;

    /** Notes the {@code run_id} of the source and of the masters. Create it before the first key is sent, with the source's INFO. */
    ImportRestarts(StepIo io, PlanStep.ImportKeys step, InfoReply source) {
        this.io = io;
        this.step = step;
        StepContext context = io.context();
        sourceRunId = source.text("run_id");
        firstSourceRunId = firstRunId(AddressId.of(step.source()), sourceRunId);
        // each attempt at a copy sends all missing keys again, so an earlier loss at a master does not matter
        masters = (step.copy() ? context.now() : context.before())
                .owners().stream().map(ClusterNode::id).toList();
        for (NodeId master : masters) {
            Optional<String> now = context.now().isUsable(master)
                    ? info(context.addressOf(master)).text("run_id")
                    : Optional.empty();
            (step.copy() ? now : firstRunId(master, now)).ifPresent(runId -> masterRunIds.put(master, runId));
        }
    }

    /** Returns the {@code run_id} that the journal has. If it has none, the present one is written into it. */
    private Optional<String> firstRunId(NodeId server, Optional<String> now) {
        Optional<String> noted = io.context().notedRunId(server);
        if (noted.isEmpty()) {
            now.ifPresent(runId -> io.journal(new OperationEvent.Identified(server, runId, Optional.empty())));
        }
        return noted.or(() -> now);
    }

    /**
     * Adds a doubt for each server that may have lost keys. Call it after the last key.
     *
     * @param owners the masters that have slots now
     * @param source the reply of the source to INFO
     */
    void doubt(List<NodeId> owners, InfoReply source) {
        // the cursor of SCAN means nothing to a new process, even if that has all keys
        boolean isScanBroken =
                source.text("run_id").isPresent() && !source.text("run_id").equals(sourceRunId);
        if (isScanBroken || firstSourceRunId.filter(source::showsLossyRestart).isPresent()) {
            io.progress()
                    .doubt(Verification.unverified(
                            CheckResult.CHECK_TARGET_RESTARTED, step.source().hostAndPort()));
        }
        masters.stream()
                .filter(master -> !owners.contains(master) || hasRestarted(master))
                .forEach(master -> io.progress().doubt(CheckResult.CHECK_TARGET_RESTARTED, master));
    }

    private boolean hasRestarted(NodeId master) {
        return masterRunIds.containsKey(master)
                && info(io.context().addressOf(master)).showsLossyRestart(masterRunIds.get(master));
    }

    private InfoReply info(NodeAddress server) {
        return InfoReply.of(io.ask(server, StepIo.INFO));
    }
}
