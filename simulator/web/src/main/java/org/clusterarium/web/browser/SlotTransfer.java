package org.clusterarium.web.browser;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.SlotMigration;
import org.clusterarium.model.operation.SlotMigrationPipeline;
import org.clusterarium.model.operation.SlotSituation;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.virtual.VirtualLab;

/**
 * Moves the slots that a reader has dragged, with the SETSLOT and MIGRATE commands of a real reshard. The commands become part of the scenario. Times are
 * microseconds of the lab's clock.
 */
final class SlotTransfer {
    /** With this pause after each wave of commands, a move takes some seconds, so that one can watch it. */
    private static final long WAVE_MICROS = 50_000;

    /** A source serves no client during MIGRATE. Many of them in a row would be an outage, so they go in small bursts, as in a real reshard. */
    private static final int MIGRATES_PER_BURST = 4;

    private static final long BURST_MICROS = 10_000;
    private static final int GROUPS = 10;
    /** A larger group of open slots would keep the browser busy for several frames. */
    private static final int MAX_OPEN_SLOTS = 256;

    private final VirtualLab lab;
    private final ClusterTopology topology;
    private final List<SlotMove> moves;
    private final List<SlotMigrationPipeline> pipelines;
    private final Deque<SlotMigration.Request> unsent = new ArrayDeque<>();
    private final long startMicros;
    private long dueMicros;
    private long endMicros = Long.MAX_VALUE;

    /** Begins now. Slots that the target has already, or that no master has, are left out. */
    SlotTransfer(VirtualLab lab, SlotSet slots, NodeId target) {
        this.lab = lab;
        topology = lab.latest().topology();
        moves = topology.owners().stream()
                .filter(source -> !source.id().equals(target)
                        && !source.slots().and(slots).isEmpty())
                .sorted(Comparator.comparingInt(source -> source.slots().lowest()))
                .map(source -> new SlotMove(source.id(), target, source.slots().and(slots)))
                .toList();
        pipelines = moves.stream().map(this::pipeline).toList();
        startMicros = lab.nowMicros();
        advance();
    }

    private SlotMigrationPipeline pipeline(SlotMove move) {
        ClusterNode source = topology.node(move.source()).orElseThrow();
        ClusterNode target = topology.node(move.target()).orElseThrow();
        List<NodeId> others = topology.masters().stream()
                .filter(master -> !master.equals(source) && !master.equals(target))
                .sorted(Comparator.comparing(ClusterNode::address, NodeAddress.BY_HOST_AND_PORT))
                .map(ClusterNode::id)
                .toList();
        List<byte[]> login = lab.password().map(password -> List.of("AUTH", password)).orElse(List.of()).stream()
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
        return new SlotMigrationPipeline(
                move.slots(),
                new SlotMigration.Nodes(
                        source.id(), target.id(), others, new MigrateCommand(target.address(), login), true),
                slot -> SlotSituation.of(slot, source, target, Optional.empty()),
                // only an earlier move that has failed can have left keys at the target
                SlotMigrationPipeline.MoveOptions.DEFAULT.withOwnCopies(true),
                SlotMigrationPipeline.Window.of(
                        Math.min(MAX_OPEN_SLOTS, move.slots().size() / GROUPS + 1)));
    }

    /** When {@link #advance} must be called next; {@link Long#MAX_VALUE} after the end. */
    long dueMicros() {
        return dueMicros;
    }

    /** Sends more of the current wave of commands, or the next wave if this one has been answered. */
    void advance() {
        // other events of this microsecond come first, as they will when the scenario is repeated
        lab.runFor(1);
        Optional<SlotMigrationPipeline> current =
                pipelines.stream().filter(one -> !one.isComplete()).findFirst().filter(one -> !one.isFinished());
        if (current.isEmpty()) {
            dueMicros = Long.MAX_VALUE;
            endMicros = lab.nowMicros();
            return;
        }
        current.get().take(MigrateCommand.BatchSize.FIRST).forEach(unsent::addLast);
        for (int migrates = 0; migrates < MIGRATES_PER_BURST && !unsent.isEmpty(); ) {
            SlotMigration.Request request = unsent.removeFirst();
            send(current.get(), request);
            migrates += request.keys().isEmpty() ? 0 : 1;
        }
        dueMicros = lab.nowMicros() + (unsent.isEmpty() ? WAVE_MICROS : BURST_MICROS);
    }

    private void send(SlotMigrationPipeline pipeline, SlotMigration.Request request) {
        NodeAddress node = topology.node(request.node()).orElseThrow().address();
        for (int i = 0; i < request.commands().size(); i++) {
            CompletionStage<NodeReply> reply =
                    lab.gateway().send(node, request.commands().get(i));
            if (i == request.decisive()) {
                reply.thenAccept(answer -> pipeline.answered(request, answer));
            }
        }
    }

    boolean isRunningAt(long micros) {
        return startMicros <= micros && micros < endMicros;
    }

    /** The slots that have not reached their new master in a snapshot. */
    List<SlotMove> remaining(DeploymentSnapshot snapshot) {
        return moves.stream()
                .flatMap(move ->
                        Optional.of(move.slots().minus(snapshot.topology().slotsOf(move.target())))
                                .filter(left -> !left.isEmpty())
                                .map(left -> new SlotMove(move.source(), move.target(), left))
                                .stream())
                .toList();
    }

    long endMicros() {
        return endMicros;
    }

    /** Whether it has ended before all slots had moved. */
    boolean hasFailed() {
        return endMicros != Long.MAX_VALUE && movedSlots() < allSlots();
    }

    int movedSlots() {
        return pipelines.stream().mapToInt(SlotMigrationPipeline::doneSlots).sum();
    }

    int allSlots() {
        return moves.stream().mapToInt(move -> move.slots().size()).sum();
    }
}
