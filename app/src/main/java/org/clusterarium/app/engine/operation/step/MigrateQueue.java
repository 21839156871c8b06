package org.clusterarium.app.engine.operation.step;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.clusterarium.app.engine.operation.NodeRoutes;
import org.clusterarium.app.engine.operation.Throttle;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Pacing;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.operation.MigrateTuning;
import org.clusterarium.model.operation.SlotMigration.Request;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeId;

/**
 * The MIGRATE queue of one source, shared by all steps that move slots away from it. For the runner's thread only.
 * MIGRATE blocks the source, so each has few enough keys to go unnoticed, and they are paced
 * ({@link org.clusterarium.model.deployment.ClusterGateway#sendPaced}).
 * They are grouped in batches, with the next batch ready, so that the source never waits for us.
 * A hanging target blocks the source only once: its other requests are returned unsent.
 */
final class MigrateQueue {
    /** Maximum MIGRATE commands in one batch to a source that is near. */
    static final int MAX_IN_BATCH = 64;

    /** Maximum batches in flight: one runs at the source, and the other waits for it. */
    private static final int MAX_BATCHES = 2;

    /** A batch ends with a wait for its last reply. It lasts so many round trips that this wait hardly counts. */
    private static final int ROUND_TRIPS_IN_BATCH = 8;

    /** A waiting MIGRATE is cut again if it has this many times the keys that the source should get now. */
    private static final int OVERSIZE = 2;

    private final MigrateSender sender;
    private final NodeRoutes routes;
    private final Throttle throttle;
    private final Executor inbox;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final MigrateTuning tuning;

    private int batchesInFlight;
    /** Completes when the last submitted batch has ended; true if the next batch may be sent. */
    private CompletionStage<Boolean> lastBatch = CompletableFuture.completedStage(true);

    private boolean hasTimer;
    /** Targets of requests that timed out or found no server. They have not replied since. */
    private final Set<NodeId> unresponsive = new TreeSet<>();

    private record Waiting(Request request, NodeId target, BooleanSupplier isWanted, Consumer<NodeReply> onReply) {}

    MigrateQueue(ClusterGateway gateway, NodeRoutes routes, Throttle throttle, MigrateTuning tuning, Executor inbox) {
        this.tuning = tuning;
        this.sender = new MigrateSender(gateway, tuning, inbox);
        this.routes = routes;
        this.throttle = throttle;
        this.inbox = inbox;
    }

    /** The size of the next MIGRATE. */
    BatchSize size() {
        return tuning.size(throttle.pace());
    }

    /**
     * Queues a MIGRATE.
     *
     * @param isWanted asked before it is sent; if not, its reply is {@link MigrateCommand#POSTPONED}
     * @param onReply receives the reply, on the runner's thread
     */
    void add(Request request, NodeId target, BooleanSupplier isWanted, Consumer<NodeReply> onReply) {
        waiting.add(new Waiting(request, target, isWanted, onReply));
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
        BatchSize size = size();
        int maxKeys = size.forList(Integer.MAX_VALUE).keys() * OVERSIZE;
        returnUnsent(
                one -> !one.isWanted().getAsBoolean() || one.request().keys().size() > maxKeys,
                MigrateCommand.POSTPONED);
        while (batchesInFlight < MAX_BATCHES && !waiting.isEmpty()) {
            long now = System.nanoTime();
            long pause = throttle.waitNanos(now);
            if (pause > 0) {
                wakeAfter(pause);
                return;
            }
            List<Waiting> batch = batch(throttle.maxKeys());
            throttle.sent(keys(batch), now);
            send(batch);
        }
    }

    /** Takes the next batch from the queue: as many keys as the pace permits, but at least one MIGRATE. */
    private List<Waiting> batch(int maxKeys) {
        int maxCommands = Math.max(MAX_IN_BATCH, tuning.pacing().inFlight() * ROUND_TRIPS_IN_BATCH);
        List<Waiting> batch = new ArrayList<>();
        int keys = 0;
        for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
            keys += next.request().keys().size();
            boolean fits = batch.isEmpty() || keys <= maxKeys && batch.size() < maxCommands;
            if (!fits) {
                break;
            }
            batch.add(waiting.remove());
        }
        return batch;
    }

    private void send(List<Waiting> batch) {
        batchesInFlight++;
        Pacing pacing = tuning.pacing();
        lastBatch = lastBatch.thenCompose(succeeded -> succeeded ? migrate(batch, pacing) : requeue(batch));
    }

    private CompletionStage<Boolean> migrate(List<Waiting> batch, Pacing pacing) {
        List<Request> requests = batch.stream().map(Waiting::request).toList();
        CompletionStage<List<NodeReply>> sent = sender.send(
                routes.addressOf(requests.getFirst().node()),
                requests.stream().map(Request::commands).toList(),
                pacing);
        return replies(requests, sent).thenApply(answers -> {
            inbox.execute(() -> onBatchEnded(batch, answers));
            return answers.size() == batch.size() && answers.stream().allMatch(NodeReply::isOk);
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

    /** Puts a batch back into the queue unsent, because the previous batch failed or was slow, and the runner must handle that first. */
    private CompletionStage<Boolean> requeue(List<Waiting> batch) {
        inbox.execute(() -> onBatchEnded(batch, List.of()));
        return CompletableFuture.completedStage(true);
    }

    /** Hands the replies to their requests, and puts the requests without a reply back at the head of the queue. */
    private void onBatchEnded(List<Waiting> batch, List<NodeReply> answers) {
        batchesInFlight--;
        List<Waiting> unsent = batch.subList(answers.size(), batch.size());
        unsent.reversed().forEach(waiting::addFirst);

        for (int i = 0; i < answers.size(); i++) {
            // each waiting request would fail alone, and that delays the move's return after a failover
            boolean isEndDown = answers.get(i) instanceof NodeReply.Unreachable silence
                    && silence.kind().isUnreached();
            if (isEndDown || MigrateCommand.isTimeout(answers.get(i))) {
                unresponsive.add(batch.get(i).target());
            }
            if (answers.get(i).isOk()) {
                tuning.moved(1, batch.get(i).request().keys().size());
            }
            batch.get(i).onReply().accept(answers.get(i));
        }
        withholdFromUnresponsive();
    }

    private void withholdFromUnresponsive() {
        if (!unresponsive.isEmpty()) {
            returnUnsent(one -> unresponsive.contains(one.target()), MigrateCommand.WITHHELD);
        }
    }

    private void returnUnsent(Predicate<Waiting> which, NodeReply reply) {
        List<Waiting> unsent = waiting.stream().filter(which).toList();
        if (!unsent.isEmpty()) {
            waiting.removeIf(which);
            inbox.execute(() -> unsent.forEach(one -> one.onReply().accept(reply)));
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
