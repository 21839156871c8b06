package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.SlotMigration.Request;
import org.clusterarium.model.operation.SlotMigrationPipeline;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.MoveObstacle;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Sends the commands of a {@link SlotMigrationPipeline}, and hands the replies back to it. Belongs to the thread of the runner. */
final class PipelineDriver implements StepIo.Machine {
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long MAX_PAUSE_MILLIS = 2_000;
    private static final int MAX_DOUBLINGS = 5;

    /** After a stop is requested, keys are sent for this long, so that the open slots are completed if they are not large. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** So many keys then ignore the pace. They cost the source a few milliseconds, and a half-moved slot is the greater harm. */
    private static final int GRACE_KEYS = 1_000;

    private static final Duration SOURCE_VIEW_WAIT = Duration.ofSeconds(1);

    private final StepContext context;
    private final SlotMove move;
    private final SlotMigrationPipeline pipeline;
    private final StepProgress progress;

    /** What earlier parts of the step have moved. */
    private final int slotsBefore;

    private final long keysBefore;

    private long keysAtLastCheck;
    private boolean isChecking;
    private boolean isHalted;

    /** Whether the source was checked since the last wave. */
    private boolean isSourceChecked;

    private boolean isRestartChecked;
    private boolean isFailoverChecked;

    /** Why the target gave no view for the next wave. Its requests then count as failed attempts, and are not sent. */
    private Optional<NodeReply> missingView = Optional.empty();

    /** Groups the requests that are sent together: same node, same attempt number. */
    private record Envelope(NodeId node, int attempt) {}

    PipelineDriver(StepIo io, SlotMove move, SlotMigrationPipeline pipeline) {
        this.move = move;
        this.pipeline = pipeline;
        context = io.context();
        progress = io.progress();
        slotsBefore = progress.doneSlots;
        keysBefore = progress.movedKeys;
    }

    @Override
    public boolean send() {
        if (awaitsEvictionCheck() || awaitsRestartCheck() || awaitsSourceCheck() || awaitsFailoverCheck()) {
            return false;
        }
        MigrateQueue queue = context.queue(move.source());
        Map<Envelope, List<Request>> envelopes = new LinkedHashMap<>();
        for (Request request : nextWave(queue)) {
            if (request.keys().isEmpty()) {
                envelopes
                        .computeIfAbsent(new Envelope(request.node(), request.attempt()), first -> new ArrayList<>())
                        .add(request);
            } else {
                queue.add(request, move.target(), () -> !isHalted, reply -> handleReply(request, reply));
            }
        }
        envelopes.forEach(this::sendWithBackoff);
        missingView = Optional.empty();
        progress.doneSlots = slotsBefore + pipeline.doneSlots();
        progress.movedKeys = keysBefore + pipeline.movedKeys();
        return pipeline.isFinished();
    }

    private List<Request> nextWave(MigrateQueue queue) {
        List<Request> wave = pipeline.take(queue.size());
        if (!wave.isEmpty()) {
            isSourceChecked = false;
            isRestartChecked = false;
            isFailoverChecked = false;
        }
        return wave;
    }

    /** A lost reply can mean that the source has restarted. The copies at the target are then newer than its keys, or the only ones. */
    private boolean awaitsRestartCheck() {
        if (!isRestartChecked
                && pipeline.isAboutToDiscardCopies()
                && context.capabilities().runId(move.source()).isPresent()) {
            isRestartChecked = true;
            check(
                    ask(move.source(), StepIo.INFO)
                            .thenApply(this::whyCopiesMustStay)
                            .exceptionally(failure -> Optional.of(Reason.of(failure))),
                    why -> why.ifPresent(pipeline::failOpenSlots));
        }
        return isChecking;
    }

    private Optional<Reason> whyCopiesMustStay(NodeReply infoOfSource) {
        if (!infoOfSource.isOk()) {
            return Optional.of(Reason.of(StepObstacle.SOURCE_SAYS, Reason.fromReply(infoOfSource)));
        }
        return context.hasRestarted(move.source(), infoOfSource)
                ? Optional.of(Reason.of(Drift.RESTARTED_SINCE, move.source()))
                : Optional.empty();
    }

    /**
     * Checks both ends before the target takes the slots. A successor of the source serves the slots that the source has emptied, and its writes would be lost.
     * So would the keys that another tool has sent to another target.
     */
    private boolean awaitsSourceCheck() {
        if (!isSourceChecked && pipeline.isAboutToAssignSlots()) {
            isSourceChecked = true;
            // a source that is silent now sends no keys elsewhere, and its slots must not stay open for that
            CompletableFuture<NodeReply> ofSource =
                    context.time().within(SOURCE_VIEW_WAIT, view(move.source()), NodeReply.Unreachable.CLOSED);
            check(
                    ofSource.thenCompose(source -> view(move.target()).thenApply(target -> List.of(source, target))),
                    views -> finishSourceCheck(views.get(0), views.get(1)));
        }
        return isChecking;
    }

    private CompletableFuture<NodeReply> view(NodeId node) {
        return ask(node, ServerQuery.VIEW)
                .exceptionally(unanswered -> NodeReply.Unreachable.CLOSED)
                .toCompletableFuture();
    }

    private void finishSourceCheck(NodeReply ofSource, NodeReply ofTarget) {
        // a target that hangs would take the slots when it wakes up, even after its failover
        missingView = ofTarget.isOk() ? Optional.empty() : Optional.of(ofTarget);
        try {
            for (NodeView view : ServerQuery.views(List.of(ofTarget))) {
                failIfSourceIsLost(view.topology());
                requireMarks(view, OpenSlot.Direction.IMPORTING, move.source());
            }
            ServerQuery.views(List.of(ofSource))
                    .forEach(view -> requireMarks(view, OpenSlot.Direction.MIGRATING, move.target()));
        } catch (MalformedReplyException unreadable) {
            pipeline.failOpenSlots(Reason.of(StepObstacle.HIDES_ITS_VIEW, move.target(), Reason.of(unreadable)));
        }
    }

    private void requireMarks(NodeView view, OpenSlot.Direction direction, NodeId peer) {
        SlotSet marked = SlotSet.ofSlots(view.topology().myself().stream()
                .flatMap(self -> self.openSlots().stream())
                .filter(open -> open.direction() == direction && open.peer().equals(peer))
                .map(OpenSlot::slot)
                .toList());
        pipeline.fail(pipeline.emptiedSlots().minus(marked), Reason.of(MoveObstacle.MARK_CHANGED, view.observer()));
    }

    private void failIfSourceIsLost(ClusterTopology view) {
        if (context.isReplaced(move.source(), view)) {
            pipeline.failOpenSlots(Reason.of(StepObstacle.NO_MASTER_ANY_MORE, move.source()));
        } else if (!context.replicasOf(move.source()).isEmpty() && HangWatch.hasFailed(move.source(), view)) {
            pipeline.failOpenSlots(Reason.of(StepObstacle.OWNER_DEAD, move.source()));
        }
    }

    /**
     * A target ignores gossip about slots that it imports. If their source was replaced, the target serves no key until this attempt has ended and the next
     * one tells it the successor. Retries would only prolong that, also those of a move from another source. {@link HangWatch} ends the wait for a source that hangs.
     */
    private boolean awaitsFailoverCheck() {
        if (!isFailoverChecked
                && pipeline.isAboutToRetry()
                && context.withHungNodes().isUsable(move.source())
                && context.now().nodes().stream().anyMatch(ClusterNode::isReplica)
                && context.queue(move.source()).isResponsive(move.target())) {
            isFailoverChecked = true;
            check(
                    ask(move.target(), ServerQuery.VIEW)
                            .thenApply(this::replacedOwner)
                            .exceptionally(unanswered -> Optional.empty()),
                    lost -> lost.ifPresent(pipeline::failOpenSlots));
        }
        return isChecking;
    }

    private Optional<Reason> replacedOwner(NodeReply viewOfTarget) {
        return ServerQuery.views(List.of(viewOfTarget)).stream()
                .flatMap(view -> view.topology().masters().stream()
                        .filter(master ->
                                !master.slots().isEmpty() && context.hasFailedOver(master.id(), view.topology())))
                .findFirst()
                .map(lost -> Reason.of(StepObstacle.OWNER_DEAD, lost.id()));
    }

    /** An open slot must be completed, so no more are opened until the target has shown that the last keys evicted none. */
    private boolean awaitsEvictionCheck() {
        if (pipeline.isAboutToOpenSlots() && pipeline.movedKeys() > keysAtLastCheck) {
            keysAtLastCheck = pipeline.movedKeys();
            check(
                    CompletableFuture.supplyAsync(
                                    () -> Verification.firstFailure(context.evictions(move.target())),
                                    Thread::startVirtualThread)
                            .exceptionally(unanswered -> Optional.empty()),
                    loss -> loss.ifPresent(any -> pipeline.stop()));
        }
        return isChecking;
    }

    /**
     * Holds the next wave back until the runner's thread has handled a result.
     *
     * @param result must not fail
     */
    private <T> void check(CompletionStage<T> result, Consumer<T> handler) {
        isChecking = true;
        result.thenAcceptAsync(
                found -> {
                    isChecking = false;
                    handler.accept(found);
                },
                context.inbox());
    }

    private CompletionStage<NodeReply> ask(NodeId node, NodeCommand command) {
        return context.gateway()
                .sendAll(context.addressOf(node), List.of(command))
                .thenApply(List::getFirst);
    }

    @Override
    public void stop() {
        pipeline.stop();
        context.throttle().exempt(GRACE_KEYS);
        context.time().after(GRACE, () -> context.inbox().execute(this::halt));
    }

    private void halt() {
        isHalted = true;
        pipeline.halt();
    }

    private void sendWithBackoff(Envelope envelope, List<Request> requests) {
        Optional<NodeReply> failure = missingView.filter(any -> envelope.node().equals(move.target()));
        if (envelope.attempt() == 0) {
            sendNow(envelope.node(), requests, failure);
            return;
        }
        long pause = Math.min(MAX_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(MAX_DOUBLINGS, envelope.attempt() - 1));
        context.time()
                .after(
                        Duration.ofMillis(pause),
                        () -> context.inbox().execute(() -> sendNow(envelope.node(), requests, failure)));
    }

    private void sendNow(NodeId node, List<Request> requests, Optional<NodeReply> failure) {
        List<NodeCommand> commands =
                ClusterGateway.flat(requests.stream().map(Request::commands).toList());
        // skip another master that has timed out before: it learns the new owner by gossip
        boolean isSkipped = isNeitherSourceNorTarget(node) && context.silent.contains(node);
        Optional<NodeReply> unsent = isSkipped
                ? Optional.of(new NodeReply.Unreachable("it did not answer before", TroubleKind.LOST))
                : failure;
        CompletionStage<List<NodeReply>> sent = unsent.isPresent()
                ? CompletableFuture.completedStage(Collections.nCopies(commands.size(), unsent.get()))
                : context.gateway().sendAll(context.addressOf(node), commands);
        MigrateQueue.replies(requests, sent)
                .thenAccept(replies -> context.inbox().execute(() -> {
                    for (int i = 0; i < requests.size(); i++) {
                        handleReply(requests.get(i), replies.get(i));
                    }
                }));
    }

    private void handleReply(Request request, NodeReply reply) {
        if (isNeitherSourceNorTarget(request.node()) && MigrateCommand.isTimeout(reply)) {
            context.silent.add(request.node());
        }
        if (request.node().equals(move.target())) {
            context.queue(move.source()).onReply(move.target(), reply);
        }

        if (request.node().equals(move.source())) {
            showSilence(reply);
        }
        pipeline.answered(request, reply);
    }

    private void showSilence(NodeReply reply) {
        if (reply.isOk()) {
            progress.awaited = Optional.empty();
        } else if (!reply.answered() && MigrateCommand.isTimeout(reply)) {
            progress.awaited =
                    Optional.of(Reason.of(StepObstacle.GIVES_NO_ANSWER, move.source(), Reason.fromReply(reply)));
        }
    }

    private boolean isNeitherSourceNorTarget(NodeId node) {
        return !node.equals(move.source()) && !node.equals(move.target());
    }
}
