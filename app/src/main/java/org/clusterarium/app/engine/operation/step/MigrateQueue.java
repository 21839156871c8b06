package org.clusterarium.app.engine.operation.step;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.clusterarium.app.engine.operation.NodeRoutes;
import org.clusterarium.app.engine.operation.Throttle;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SlotRelay;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.operation.SlotMigration.Request;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * The MIGRATE queue of one source, shared by all steps that move slots away from it. For the runner's thread only.
 * MIGRATE blocks the source, so each has few enough keys to go unnoticed, and they are sent one at a time
 * ({@link org.clusterarium.model.deployment.ClusterGateway#sendPaced}).
 * They are grouped in batches, with the next batch ready, so that the source never waits for us.
 * A hanging target blocks the source only once: its other requests are returned unsent.
 */
final class MigrateQueue {
    /** Maximum MIGRATE commands in one batch. */
    static final int MAX_IN_BATCH = 64;

    /** Maximum batches in flight: one runs at the source, and the other waits for it. */
    private static final int MAX_BATCHES = 2;

    private final ClusterGateway gateway;
    private final NodeRoutes routes;
    private final Throttle throttle;
    private final Executor inbox;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private BatchSize size = BatchSize.FIRST;
    private int batchesInFlight;
    /** Completes when the last submitted batch has ended; true if the next batch may be sent. */
    private CompletionStage<Boolean> lastBatch = CompletableFuture.completedStage(true);

    private boolean hasTimer;
    /** Targets of requests that timed out or found no server. They have not replied since. */
    private final Set<NodeId> unresponsive = new TreeSet<>();

    private record Waiting(Request request, NodeId target, Consumer<NodeReply> onReply) {}

    MigrateQueue(ClusterGateway gateway, NodeRoutes routes, Throttle throttle, Executor inbox) {
        this.gateway = gateway;
        this.routes = routes;
        this.throttle = throttle;
        this.inbox = inbox;
    }

    /** The size of the next MIGRATE. */
    BatchSize size() {
        int keys = Math.min(size.keys(), throttle.maxKeys());
        return new BatchSize(size.limits(), keys, size.timeoutMillis());
    }

    /** @param onReply receives the reply, on the runner's thread */
    void add(Request request, NodeId target, Consumer<NodeReply> onReply) {
        waiting.add(new Waiting(request, target, onReply));
    }

    /** Records a target's reply to a request without keys, to track whether the target is responsive. */
    void onReply(NodeId target, NodeReply answer) {
        if (MigrateCommand.isTimeout(answer)) {
            unresponsive.add(target);
        } else if (answer.answered()) {
            unresponsive.remove(target);
        }
    }

    /** Whether a target has answered since its last timeout, if it had one. */
    boolean isResponsive(NodeId target) {
        return !unresponsive.contains(target);
    }

    /** Sends what may be sent now. */
    void send() {
        withholdFromUnresponsive();
        while (batchesInFlight < MAX_BATCHES && !waiting.isEmpty()) {
            long now = System.nanoTime();
            long pause = throttle.waitNanos(now);
            if (pause > 0) {
                wakeAfter(pause);
                return;
            }
            List<Waiting> batch = batch(waiting, throttle.maxKeys());
            throttle.sent(keys(batch), now);
            send(batch);
        }
    }

    /** Takes the next batch from the queue: as many keys as the pace permits, but at least one MIGRATE. */
    private static List<Waiting> batch(Queue<Waiting> waiting, int maxKeys) {
        List<Waiting> batch = new ArrayList<>();
        int keys = 0;
        for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
            keys += next.request().keys().size();
            boolean fits = batch.isEmpty()
                    || keys <= maxKeys && batch.size() < MAX_IN_BATCH && canShareBatch(batch.getFirst(), next);
            if (!fits) {
                break;
            }
            batch.add(waiting.remove());
        }
        return batch;
    }

    private static boolean canShareBatch(Waiting first, Waiting next) {
        boolean isRelay = first.request().isRelay();
        return isRelay == next.request().isRelay()
                && (!isRelay || first.target().equals(next.target()));
    }

    private void send(List<Waiting> batch) {
        batchesInFlight++;
        List<Request> requests = batch.stream().map(Waiting::request).toList();
        lastBatch = lastBatch.thenCompose(succeeded -> {
            if (!succeeded) {
                return requeue(batch);
            }
            return requests.getFirst().isRelay() ? relay(batch, requests) : migrate(batch, requests);
        });
    }

    private CompletionStage<Boolean> migrate(List<Waiting> batch, List<Request> requests) {
        long began = System.nanoTime();
        NodeAddress source = routes.addressOf(requests.getFirst().node());
        return replies(
                        requests,
                        gateway.sendPaced(
                                source, requests.stream().map(Request::commands).toList()))
                .thenApply(answers -> {
                    long took = System.nanoTime() - began;
                    boolean succeeded =
                            answers.size() == batch.size() && answers.stream().allMatch(NodeReply::isOk);
                    inbox.execute(() -> {
                        size = nextBatchSize(batch, answers, succeeded, took);
                        onBatchEnded(batch, answers);
                    });
                    return succeeded;
                });
    }

    /** Relays a batch of slots through this process. If a slot gets no reply, the following slots are not started and get none either. */
    private CompletionStage<Boolean> relay(List<Waiting> batch, List<Request> requests) {
        NodeId target = batch.getFirst().target();
        List<SlotRelay.Load> loads = requests.stream()
                .map(one -> new SlotRelay.Load(one.slot(), one.keys()))
                .toList();
        return gateway.relay(new SlotRelay(
                        routes.addressOf(requests.getFirst().node()), routes.addressOf(target), target, loads))
                .exceptionally(refused -> errorReplies(requests, refused))
                .thenApply(answers -> {
                    inbox.execute(() -> onBatchEnded(batch, answers));
                    return answers.size() == batch.size();
                });
    }

    /** One reply for each request that was sent, from the replies to all their commands. Never fails. */
    static CompletionStage<List<NodeReply>> replies(List<Request> requests, CompletionStage<List<NodeReply>> sent) {
        return sent.thenApply(all -> {
                    List<NodeReply> replies = new ArrayList<>(requests.size());
                    int from = 0;
                    for (int i = 0; i < requests.size() && from < all.size(); i++) {
                        int size = requests.get(i).commands().size();
                        replies.add(reply(requests.get(i), all.subList(from, from + size)));
                        from += size;
                    }
                    return replies;
                })
                .exceptionally(refused -> errorReplies(requests, refused));
    }

    /** If a command before the decisive one has failed, its error is the reply. */
    private static NodeReply reply(Request request, List<NodeReply> replies) {
        for (NodeReply earlier : replies.subList(0, request.decisive())) {
            if (!(earlier instanceof NodeReply.Text)) {
                return ClusterGateway.replyAfterFailedSelect(request.commands().get(request.decisive()), earlier);
            }
        }
        return replies.get(request.decisive());
    }

    private static List<NodeReply> errorReplies(List<Request> requests, Throwable refused) {
        return Collections.nCopies(requests.size(), new NodeReply.Error(Failures.message(refused)));
    }

    /** Puts a batch back into the queue unsent, because the previous batch failed and the runner must handle that first. */
    private CompletionStage<Boolean> requeue(List<Waiting> batch) {
        inbox.execute(() -> onBatchEnded(batch, List.of()));
        return CompletableFuture.completedStage(true);
    }

    private BatchSize nextBatchSize(List<Waiting> batch, List<NodeReply> answers, boolean succeeded, long tookNanos) {
        if (answers.stream()
                .anyMatch(answer -> MigrateCommand.Outcome.of(answer) == MigrateCommand.Outcome.TIMED_OUT)) {
            return size.afterTimeout();
        }
        return succeeded
                ? size.after(keys(batch) / batch.size(), TimeUnit.NANOSECONDS.toMicros(tookNanos / batch.size()))
                : size;
    }

    /** Hands the replies to their requests, and puts the requests without a reply back at the head of the queue. */
    private void onBatchEnded(List<Waiting> batch, List<NodeReply> answers) {
        batchesInFlight--;
        for (int i = batch.size() - 1; i >= answers.size(); i--) {
            waiting.addFirst(batch.get(i));
        }
        for (int i = 0; i < answers.size(); i++) {
            // each waiting request would fail alone, and that delays the move's return after a failover
            boolean isEndDown = answers.get(i) instanceof NodeReply.Unreachable silence
                    && silence.kind().isUnreached();
            if (isEndDown || MigrateCommand.isTimeout(answers.get(i))) {
                unresponsive.add(batch.get(i).target());
            }
            batch.get(i).onReply().accept(answers.get(i));
        }
        withholdFromUnresponsive();
    }

    private void withholdFromUnresponsive() {
        if (unresponsive.isEmpty()) {
            return;
        }
        List<Waiting> withheld = waiting.stream()
                .filter(one -> unresponsive.contains(one.target()))
                .toList();
        waiting.removeAll(withheld);
        if (!withheld.isEmpty()) {
            inbox.execute(() -> withheld.forEach(one -> one.onReply().accept(MigrateCommand.WITHHELD)));
        }
    }

    private static int keys(List<Waiting> batch) {
        return batch.stream().mapToInt(one -> one.request().keys().size()).sum();
    }

    private void wakeAfter(long pauseNanos) {
        if (!hasTimer) {
            hasTimer = true;
            CompletableFuture.delayedExecutor(pauseNanos, TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                    .execute(() -> inbox.execute(() -> hasTimer = false));
        }
    }
}
