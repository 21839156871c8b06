package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeId;

/**
 * Names the ends of a move that do not answer, or serve no keys, while the move stands still. The step itself may have no open question to a target that hangs, because the source
 * sends the keys. Changes nothing. Belongs to the runner's thread.
 */
final class StallWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int LOOKS_UNTIL_STALLED = 5;
    private static final NodeCommand PING = NodeCommand.of("PING");

    private final StepIo io;
    private final SlotMove move;
    private final Future<?> ended;
    private List<Number> lastProgress;
    private int idleLooks;

    private StallWatch(StepIo io, SlotMove move, Future<?> ended) {
        this.io = io;
        this.move = move;
        this.ended = ended;
        lastProgress = progress();
    }

    /** Watches a move until it has ended. */
    static void start(StepIo io, SlotMove move, Future<?> ended) {
        new StallWatch(io, move, ended).report(List.of());
    }

    private List<Number> progress() {
        return List.of(io.progress().doneSlots, io.progress().movedKeys);
    }

    private void look() {
        idleLooks = progress().equals(lastProgress) ? idleLooks + 1 : 0;
        lastProgress = progress();
        if (idleLooks < LOOKS_UNTIL_STALLED || ended.isDone()) {
            report(List.of());
        } else {
            silence(move.target())
                    .thenCombine(
                            silence(move.source()),
                            (target, source) -> Stream.concat(target.stream(), source.stream())
                                    .toList())
                    .thenAcceptAsync(this::noteAnswers, io.context().inbox());
        }
    }

    private void noteAnswers(List<Reason> silences) {
        // Valkey shows no progress within an atomic migration, so ends that answer are not asked every second
        idleLooks = silences.isEmpty() ? 0 : idleLooks;
        report(silences);
    }

    /** Asks on a separate connection, so that a timeout cannot close the connection of the move. */
    private CompletableFuture<Optional<Reason>> silence(NodeId end) {
        return io.context()
                .gateway()
                .sendOnSeparateConnection(io.context().addressOf(end), PING)
                .thenCompose(reply -> reply instanceof NodeReply.Nil || !reply.answered()
                        ? CompletableFuture.completedStage(
                                Optional.of(Reason.of(StepObstacle.GIVES_NO_ANSWER, end, PING.words())))
                        : outage(end))
                .exceptionally(notSent -> Optional.empty())
                .toCompletableFuture();
    }

    /** No key moves while an end considers the cluster down, even if the lost master has no part in the move. */
    private CompletionStage<Optional<Reason>> outage(NodeId end) {
        return io.context()
                .gateway()
                .sendOnSeparateConnection(io.context().addressOf(end), NodeCommand.of("CLUSTER", "INFO"))
                .thenApply(reply -> reply.text()
                        .filter(info -> info.contains("cluster_state:fail"))
                        .map(down -> Reason.of(StepObstacle.SERVES_NOT_YET, end)));
    }

    private void report(List<Reason> silences) {
        io.progress().stalled =
                Optional.of(Reason.of(StepObstacle.SAID, silences)).filter(any -> !silences.isEmpty());
        if (!ended.isDone()) {
            io.context().time().after(INTERVAL, () -> io.context().inbox().execute(this::look));
        }
    }
}
