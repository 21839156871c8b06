package org.clusterarium.app.engine.operation.step;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.backup.BackupScan;
import org.clusterarium.app.engine.operation.backup.DataRestore;
import org.clusterarium.app.engine.operation.backup.TargetCluster;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** {@link PlanStep.RestoreData}. Threads of its own send the keys. */
record RestoreStep(StepContext context, PlanStep.RestoreData step) implements Step {
    @Override
    public void needs(RequiredRights rights) {
        rights.viewOfAll();
        context.now()
                .owners()
                .forEach(master ->
                        rights.at(master.id(), "info", "msetnx", "restore-asking", "cluster|countkeysinslot"));
        masters().forEach(master -> rights.atEach(context.replicasOf(master), "info"));
        if (BackupScan.hasBlessedKeys(Path.of(step.folder()))) {
            rights.atEach(masters(), "bless|set");
        }
    }

    private List<NodeId> masters() {
        ClusterTopology now = context.now();
        return (now.has(Capability.SLOTS) ? now.owners() : now.masters())
                .stream().map(ClusterNode::id).toList();
    }

    @Override
    public void run(StepIo io) {
        io.progress().expectedKeys = step.keys();
        // the first check records the masters' state as a baseline
        io.inBackground(() -> context.targets.check(masters()));
        TargetCluster cluster = new TargetCluster(context.gateway(), context.members());
        DataRestore restore = new DataRestore(cluster, context.servers().data(), step, this::wakeRunner);
        boolean isComplete = io.await(sendKeys(io, restore));
        io.progress().verifications = Stream.concat(
                        io.inBackground(() -> context.targets.check(masters())).stream(),
                        restore.keptKeys().filter(any -> isComplete).stream())
                .toList();
        Verification.firstFailure(io.progress().verifications).ifPresent(loss -> {
            throw new RefusedException(loss);
        });
        if (!isComplete) {
            throw new StepIo.Stopped();
        }
    }

    /** Returns when all keys are sent. The result is false if it was stopped before. */
    private CompletableFuture<Boolean> sendKeys(StepIo io, DataRestore restore) {
        CompletableFuture<Boolean> sent = CompletableFuture.supplyAsync(() -> run(restore), Thread::startVirtualThread);
        var unused = sent.whenComplete((isComplete, failure) -> wakeRunner());
        io.drive(new StepIo.Machine() {
            @Override
            public boolean send() {
                boolean isOver = sent.isDone();
                io.progress().movedKeys = restore.sentKeys();
                io.progress().awaited = restore.awaited().filter(any -> !isOver);
                return isOver;
            }

            @Override
            public void stop() {
                restore.stop();
            }
        });
        return sent;
    }

    private void wakeRunner() {
        context.inbox().execute(() -> {});
    }

    private static boolean run(DataRestore restore) {
        try {
            return restore.run();
        } catch (RefusedException refused) {
            throw refused;
        } catch (IOException | RuntimeException e) {
            throw new RefusedException(StepObstacle.TARGET_SAYS, Reason.of(StepObstacle.SAID, Failures.message(e)));
        }
    }
}
