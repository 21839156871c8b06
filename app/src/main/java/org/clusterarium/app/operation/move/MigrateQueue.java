package org.clusterarium.app.operation.move;

import java.util.ArrayDeque;
import java.util.ArrayList;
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
import org.clusterarium.app.operation.Throttle;
import org.clusterarium.model.operation.BatchLimits;
import org.clusterarium.model.operation.BatchSize;
import org.clusterarium.model.operation.MoveAction;
import org.clusterarium.model.operation.MoveAnswer;
import org.clusterarium.model.topology.NodeId;

/**
 * The keys that leave one source, of all steps that move slots away from it. While the source carries a MIGRATE out it serves no client, so each has as
 * many keys as are moved unnoticed, and they leave in turn ({@link org.clusterarium.model.deployment.ClusterGateway#sendInTurn}), a few as one
 * batch, with the next batch waiting here, so that the source need never wait for us. A target that hangs keeps the source waiting only once: what
 * else there is for it goes back to its mover. Belongs to the thread of the runner.
 */
final class MigrateQueue {
    /** MIGRATE commands that leave together. */
    static final int MOST_IN_BATCH = 64;

    private final NodeMessenger messenger;
    private final int mostBatches;
    private final Throttle throttle;
    private final Executor inbox;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private BatchSize size = BatchSize.of(BatchLimits.DEFAULT);
    private int batches;
    /** Ends with the last batch that was given away; whether all of it was carried out. */
    private CompletionStage<Boolean> before = CompletableFuture.completedStage(true);

    private boolean isTimed;
    /** Targets that gave no answer in time, and no sign of life since. */
    private final Set<NodeId> silent = new TreeSet<>();

    private record Waiting(MoveAction.Travel action, Consumer<MoveAnswer> heard) {}

    /** @param mostBatches given away at once: one at the source, the others wait for its end */
    MigrateQueue(NodeMessenger messenger, int mostBatches, Throttle throttle, Executor inbox) {
        this.messenger = messenger;
        this.mostBatches = mostBatches;
        this.throttle = throttle;
        this.inbox = inbox;
    }

    /** Of the next MIGRATE. */
    BatchSize size() {
        int keys = Math.min(size.keys(), throttle.mostKeys());
        return new BatchSize(size.limits(), keys, size.timeoutMillis());
    }

    /** @param heard is told the answer by the runner's thread */
    void add(MoveAction.Travel action, Consumer<MoveAnswer> heard) {
        waiting.add(new Waiting(action, heard));
    }

    /** What a target has answered to another lane. */
    void heard(NodeId target, MoveAnswer answer) {
        if (isSilence(answer)) {
            silent.add(target);
        } else if (!(answer instanceof MoveAnswer.Unknown)) {
            silent.remove(target);
        }
    }

    /** Sends what may be sent now. */
    void send() {
        withhold();
        while (batches < mostBatches && !waiting.isEmpty()) {
            long now = System.nanoTime();
            long pause = throttle.waitNanos(now);
            if (pause > 0) {
                wakeAfter(pause);
                return;
            }
            List<Waiting> batch = batch(waiting, throttle.mostKeys());
            throttle.sent(keys(batch), now);
            send(batch);
        }
    }

    /** As many keys as the pace permits, but at least one MIGRATE. */
    private static List<Waiting> batch(Queue<Waiting> waiting, int mostKeys) {
        List<Waiting> batch = new ArrayList<>();
        int keys = 0;
        for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
            keys += next.action().keys().size();
            boolean fits = batch.isEmpty()
                    || keys <= mostKeys
                            && batch.size() < MOST_IN_BATCH
                            && isSameWay(batch.get(0).action(), next.action());
            if (!fits) {
                break;
            }
            batch.add(waiting.remove());
        }
        return batch;
    }

    private static boolean isSameWay(MoveAction.Travel first, MoveAction.Travel next) {
        boolean isRelay = first instanceof MoveAction.RelayKeys;
        return isRelay == next instanceof MoveAction.RelayKeys
                && (!isRelay || first.target().equals(next.target()));
    }

    private void send(List<Waiting> batch) {
        batches++;
        List<MoveAction.RelayKeys> relays = new ArrayList<>();
        List<MoveAction> others = new ArrayList<>();
        for (Waiting one : batch) {
            if (one.action() instanceof MoveAction.RelayKeys relay) {
                relays.add(relay);
            } else {
                others.add(one.action());
            }
        }
        before = before.thenCompose(isWell -> {
            if (!isWell) {
                return notCarriedOut(batch);
            }
            return relays.isEmpty() ? migrate(batch, others) : relay(batch, relays);
        });
    }

    private CompletionStage<Boolean> migrate(List<Waiting> batch, List<MoveAction> actions) {
        long began = System.nanoTime();
        return messenger.sendInTurn(actions).thenApply(answers -> {
            long took = System.nanoTime() - began;
            boolean isWell =
                    answers.size() == batch.size() && answers.stream().allMatch(MoveAnswer.Ok.class::isInstance);
            inbox.execute(() -> {
                size = next(batch, answers, isWell, took);
                arrived(batch, answers);
            });
            return isWell;
        });
    }

    private CompletionStage<Boolean> relay(List<Waiting> batch, List<MoveAction.RelayKeys> actions) {
        return messenger.relay(actions).thenApply(answers -> {
            inbox.execute(() -> arrived(batch, answers));
            return answers.size() == batch.size();
        });
    }

    /** The one before met trouble, which the runner shall hear of first. */
    private CompletionStage<Boolean> notCarriedOut(List<Waiting> batch) {
        inbox.execute(() -> arrived(batch, List.of()));
        return CompletableFuture.completedStage(true);
    }

    private BatchSize next(List<Waiting> batch, List<MoveAnswer> answers, boolean isWell, long tookNanos) {
        if (answers.stream().anyMatch(MoveAnswer.TimedOut.class::isInstance)) {
            return size.afterTimeout();
        }
        return isWell
                ? size.after(keys(batch) / batch.size(), 0, TimeUnit.NANOSECONDS.toMicros(tookNanos / batch.size()))
                : size;
    }

    private void arrived(List<Waiting> batch, List<MoveAnswer> answers) {
        batches--;
        for (int i = batch.size() - 1; i >= answers.size(); i--) {
            waiting.addFirst(batch.get(i));
        }
        for (int i = 0; i < answers.size(); i++) {
            if (isSilence(answers.get(i))) {
                silent.add(batch.get(i).action().target());
            }
            batch.get(i).heard().accept(answers.get(i));
        }
        withhold();
    }

    private void withhold() {
        if (silent.isEmpty()) {
            return;
        }
        List<Waiting> withheld = waiting.stream()
                .filter(one -> silent.contains(one.action().target()))
                .toList();
        waiting.removeAll(withheld);
        if (!withheld.isEmpty()) {
            inbox.execute(() -> withheld.forEach(one -> one.heard().accept(new MoveAnswer.Withheld())));
        }
    }

    private static boolean isSilence(MoveAnswer answer) {
        return answer instanceof MoveAnswer.TimedOut || answer instanceof MoveAnswer.Unknown lost && lost.late();
    }

    private static int keys(List<Waiting> batch) {
        int keys = 0;
        for (Waiting one : batch) {
            keys += one.action().keys().size();
        }
        return keys;
    }

    private void wakeAfter(long pauseNanos) {
        if (!isTimed) {
            isTimed = true;
            CompletableFuture.delayedExecutor(pauseNanos, TimeUnit.NANOSECONDS)
                    .execute(() -> inbox.execute(() -> isTimed = false));
        }
    }
}
