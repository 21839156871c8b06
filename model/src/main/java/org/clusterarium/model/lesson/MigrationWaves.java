package org.clusterarium.model.lesson;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.SlotMigration;
import org.clusterarium.model.operation.SlotMigrationPipeline;
import org.clusterarium.model.operation.SlotSituation;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Deployment;

/** Carries out {@link Experiment.Migrate} with the SETSLOT and MIGRATE commands of a reshard, wave by wave, so that a class can watch it. Not thread-safe. */
final class MigrationWaves {
    /** The slots move in about so many groups. */
    private static final int GROUPS = 5;

    private static final int MAX_OPEN_SLOTS = 256;

    private final Experiment.Migrate step;
    private final Deployment lab;
    private final Consumer<Runnable> thread;
    private final ClusterTopology topology;
    private final SlotMigrationPipeline pipeline;
    private final long startMicros;

    /**
     * @param step with addresses in place of its placeholders
     * @param thread runs a task on the thread that calls {@link #advance}
     * @throws IllegalArgumentException if an end is no master, or the source lacks some of the slots
     */
    MigrationWaves(Experiment.Migrate step, Deployment lab, Consumer<Runnable> thread) {
        this.step = step;
        this.lab = lab;
        this.thread = thread;
        startMicros = lab.nowMicros();
        topology = ExperimentDriver.latest(lab).topology();
        ClusterNode source = master(step.source());
        ClusterNode target = master(step.target());
        SlotSet foreign = step.slots().minus(source.slots());
        if (!foreign.isEmpty()) {
            throw new IllegalArgumentException(step.source() + " does not own the slots " + foreign);
        }
        List<byte[]> login = LabActions.of(lab).flatMap(actions -> actions.lab().password()).stream()
                .flatMap(password -> NodeCommand.of("AUTH", password).arguments().stream())
                .toList();
        pipeline = new SlotMigrationPipeline(
                step.slots(),
                new SlotMigration.Nodes(
                        source.id(), target.id(), List.of(), new MigrateCommand(target.address(), login), true),
                slot -> SlotSituation.of(slot, source, target, Optional.empty()),
                SlotMigrationPipeline.MoveOptions.DEFAULT,
                SlotMigrationPipeline.Window.of(
                        Math.min(MAX_OPEN_SLOTS, step.slots().size() / GROUPS + 1)));
    }

    private ClusterNode master(String address) {
        return topology.masters().stream()
                .filter(node -> node.address().hostAndPort().equals(address))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(address + " is no master of the cluster"));
    }

    /** Sends the commands that are due. Returns whether there is more to do. */
    boolean advance() {
        if (pipeline.isFinished()) {
            if (pipeline.isComplete()) {
                LabActions.of(lab).ifPresent(actions -> actions.migrated(step, startMicros));
            }
            return false;
        }
        for (SlotMigration.Request request : pipeline.take(MigrateCommand.BatchSize.FIRST)) {
            // in database 0 the last reply decides
            lab.follower()
                    .orElseThrow()
                    .send(topology.node(request.node()).orElseThrow().address(), request.commands())
                    .exceptionally(closed -> NodeReply.Unreachable.CLOSED)
                    .thenAccept(reply -> thread.accept(() -> pipeline.answered(request, reply)));
        }
        return true;
    }

    /** Why the migration has ended early; empty if all slots have moved. */
    Optional<Throwable> failure() {
        return pipeline.isComplete()
                ? Optional.empty()
                : Optional.of(new IllegalStateException("The migration stopped after " + pipeline.doneSlots() + " of "
                        + step.slots().size() + " slots. Are both masters up and connected?"));
    }
}
