package org.clusterarium.simulator.workload;

import io.lettuce.core.RedisCommandTimeoutException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * Sends numbered writes to all slots at a constant rate, to measure write outages and lost acknowledged writes. It follows redirects like any cluster client. A node
 * that does not answer delays only the writes to its own slots, and a write whose outcome is unknown counts as refused.
 *
 * <p>It overwrites one key per slot, named <code>probe:{…}</code>: for labs.
 */
public final class ProbeWorkload implements AutoCloseable {
    private static final long BEAT_MICROS = 5_000;
    /** While there is no outage, writes are sent in batches at this interval, so that the CPU wakes up less often. */
    private static final long CALM_BEAT_MICROS = 25_000;

    private static final long IDLE_BEAT_MICROS = 250_000;

    private static final int MIN_BEATS_PER_SECOND = 20;
    private static final int MIN_IDLE_BEATS_PER_SECOND = 2;
    /** A timeout noticed this much too late is blamed on a pause of this process: the reply may have arrived in time. */
    private static final long LOCAL_PAUSE_MICROS = 100_000;

    private static final int MAX_IN_FLIGHT = 4_096;
    private static final int MAX_CHECKS_IN_FLIGHT = 256;

    private final ProbeOptions options;
    private final LongSupplier nowMicros;
    private final ProbeLedger ledger = new ProbeLedger();
    private final ProbeClient client;
    private final RouteRefresh refresh = new RouteRefresh();
    private final ScheduledExecutorService scheduler;
    private final AtomicInteger inFlight = new AtomicInteger();
    private final CompletableFuture<Void> firstWrite = new CompletableFuture<>();

    /** Write numbers start at the clock's value, so that a second probe on the same cluster writes larger ones than the first. */
    private final long firstNumber;

    private long startedNanos;
    private long sent;
    /** A write was skipped because its slot had no known owner. A node of a new cluster may list only some masters. */
    private boolean hasMissedSlots;

    private volatile boolean idle;
    private volatile Runnable onOutage = () -> {};
    private Future<?> nextBeat = CompletableFuture.completedFuture(null);

    private ProbeWorkload(List<NodeAddress> seeds, SlotLookup lookup, ProbeOptions options, LongSupplier nowMicros) {
        this.options = options;
        this.nowMicros = nowMicros;
        this.firstNumber = nowMicros.getAsLong();
        this.client = new ProbeClient(seeds, lookup, options);
        this.scheduler = new ScheduledThreadPoolExecutor(
                1,
                action -> {
                    Thread thread = new Thread(action, "probe-workload");
                    thread.setDaemon(true);
                    return thread;
                },
                // discard late tasks: idle mode may end after the workload was closed
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /**
     * Starts writing; returns at once.
     *
     * @param seeds nodes to ask for the slots, at least one; the others are learned
     * @param nowMicros clock of the report, microseconds of Unix time
     */
    public static ProbeWorkload start(List<NodeAddress> seeds, ProbeOptions options, LongSupplier nowMicros) {
        return new ProbeWorkload(seeds, SlotLookup.inCluster(), options, nowMicros).begin();
    }

    /**
     * Starts writing to masters that are discovered through Sentinels; returns at once. Each master gets the keys of an equal share of the slots.
     *
     * @param names the names of the masters
     */
    public static ProbeWorkload start(
            List<NodeAddress> sentinels, List<String> names, ProbeOptions options, LongSupplier nowMicros) {
        return new ProbeWorkload(List.of(), SlotLookup.throughSentinels(sentinels, names), options, nowMicros).begin();
    }

    /**
     * Starts writing to the master of plain replication; returns at once.
     *
     * @param sentinels those that watch it by now. They are preferred, because a master that they have replaced may still claim its role
     */
    public static ProbeWorkload startByRole(
            Supplier<List<NodeAddress>> servers,
            Supplier<List<NodeAddress>> sentinels,
            ProbeOptions options,
            LongSupplier nowMicros) {
        SlotLookup byRole = SlotLookup.byRole(servers);
        SlotLookup lookup = (routes, connections) -> {
            List<NodeAddress> watching = sentinels.get();
            (watching.isEmpty() ? byRole : SlotLookup.throughSentinels(watching, List.of(SentinelPlanner.FIRST_NAME)))
                    .refresh(routes, connections);
        };
        return new ProbeWorkload(List.of(), lookup, options, nowMicros).begin();
    }

    private ProbeWorkload begin() {
        startedNanos = System.nanoTime();
        scheduler.execute(this::beat);
        return this;
    }

    /** Completes with the first acknowledged write. Outages can be measured only from then on. */
    public CompletionStage<Void> firstWrite() {
        return firstWrite;
    }

    /**
     * Turns idle mode on or off: the same write rate in larger batches, so the CPU wakes up less often. Turn it off before a fault or right after it, so that
     * outages are measured as usual. Any thread.
     */
    public void setIdle(boolean isIdle) {
        boolean wasIdle = idle;
        idle = isIdle;
        if (wasIdle && !isIdle) {
            if (inFlight.get() == 0) {
                ledger.assumeAvailableUntil(nowMicros.getAsLong());
            }
            scheduler.execute(() -> {
                nextBeat.cancel(false);
                beat();
            });
        }
    }

    /** Marks {@link ProbeReport#lost()} as unknown until the next {@link #verify}. Call it after a fault, from any thread. */
    public void forgetCheck() {
        ledger.forgetCheck();
    }

    /** The results so far. Cheap; from any thread. */
    public ProbeReport report() {
        return ledger.report();
    }

    /**
     * Reads every written key back and counts the acknowledged writes that are gone; then {@link ProbeReport#lost()} is known. Call it when
     * the cluster is whole again. Writing goes on, or a fault during the check would seem to cost nothing.
     *
     * @return the report afterwards; fails if some slot could not be read, or a broken move hides a key. Nothing is known then
     */
    public CompletionStage<ProbeReport> verify() {
        CompletableFuture<ProbeReport> done = new CompletableFuture<>();
        Thread.ofVirtual().name("probe-verify").start(() -> {
            try {
                boolean isRead;
                do {
                    long disturbances = ledger.disturbances();
                    isRead = readAll();
                    // read again if an outage or a fault began meanwhile: it may have lost keys already read
                    if (isRead && ledger.checkFinishedAfter(disturbances)) {
                        done.complete(ledger.report());
                    }
                } while (isRead && !done.isDone());
                done.completeExceptionally(new IllegalStateException("Some slots could not be read"));
            } catch (RuntimeException | InterruptedException failure) {
                done.completeExceptionally(failure);
            }
        });
        return done;
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
        client.close();
    }

    /** Sends the writes that are due as one batch, and schedules the next beat. */
    private void beat() {
        try {
            refreshRoutes();
            long due = (System.nanoTime() - startedNanos) / 1_000 * options.writesPerSecond() / 1_000_000;
            long behind = due - sent;
            int minBeats = idle ? MIN_IDLE_BEATS_PER_SECOND : MIN_BEATS_PER_SECOND;
            long batch = Math.min(behind, Math.max(1, options.writesPerSecond() / minBeats));
            // skip the writes that do not fit into this batch, instead of catching up later
            sent = due - batch;
            for (int i = 0; i < batch; i++) {
                sent++;
                write(ProbeKeys.slotOf(sent), firstNumber + sent);
            }
        } catch (RuntimeException unexpected) {
            // the write that failed is missing in the report, nothing else
            System.getLogger(ProbeWorkload.class.getName())
                    .log(System.Logger.Level.WARNING, "Probe failed", unexpected);
        }
        if (!scheduler.isShutdown()) {
            nextBeat = scheduler.schedule(this::beat, pauseMicros(), TimeUnit.MICROSECONDS);
        }
    }

    private long pauseMicros() {
        long calm = idle ? IDLE_BEAT_MICROS : CALM_BEAT_MICROS;
        return ledger.hasOutage() ? BEAT_MICROS : calm;
    }

    private void write(int slot, long number) {
        String owner = client.owner(slot);
        if (owner == null) {
            hasMissedSlots = true;
            return;
        }
        long sentMicros = nowMicros.getAsLong();
        if (inFlight.get() >= MAX_IN_FLIGHT) {
            recordRefusal(slot, owner, sentMicros);
            return;
        }
        inFlight.incrementAndGet();
        client.send(
                slot,
                commands -> commands.setGet(ProbeKeys.key(slot), Long.toString(number)),
                (node, replaced, failure) -> {
                    inFlight.decrementAndGet();
                    if (failure == null) {
                        ledger.acknowledged(slot, number, parseNumber(replaced), node, nowMicros.getAsLong());
                        ledger.endOutagesAt(node, other -> node.equals(client.owner(other)), nowMicros.getAsLong());
                        firstWrite.complete(null);
                    } else if (!isLocalPause(failure, nowMicros.getAsLong() - sentMicros)) {
                        recordRefusal(slot, node, sentMicros);
                    }
                });
    }

    private boolean isLocalPause(Throwable failure, long takenMicros) {
        return failure instanceof RedisCommandTimeoutException
                && takenMicros > options.commandTimeoutMillis() * 1_000 + LOCAL_PAUSE_MICROS;
    }

    private void recordRefusal(int slot, String node, long sentMicros) {
        boolean hadOutage = ledger.hasOutage();
        ledger.refused(slot, node, sentMicros, () -> client.slotsOf(node), nowMicros.getAsLong());
        if (!hadOutage && ledger.hasOutage()) {
            onOutage.run();
        }
    }

    /** Sets the listener that is called when writes begin to fail. It is called on any thread, and must not block. */
    public void setOnOutage(Runnable listener) {
        onOutage = listener;
    }

    private void refreshRoutes() {
        boolean isStale = hasMissedSlots || client.owner(0) == null || client.isOutdated();
        if (refresh.begin(nowMicros.getAsLong(), isStale)) {
            hasMissedSlots = false;
            client.refreshRoutes();
        }
    }

    /** Reads the key of every written slot into the ledger; returns whether all reads succeeded. */
    private boolean readAll() throws InterruptedException {
        Semaphore permits = new Semaphore(MAX_CHECKS_IN_FLIGHT);
        AtomicInteger unread = new AtomicInteger();
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            long newest = ledger.newest(slot);
            if (newest == 0) {
                continue;
            }
            permits.acquire();
            int asked = slot;
            client.read(slot, ProbeKeys.key(slot), (node, value, failure) -> {
                if (failure == null) {
                    ledger.foundAfter(asked, newest, parseNumber(value));
                } else {
                    unread.incrementAndGet();
                }
                permits.release();
            });
        }
        permits.acquire(MAX_CHECKS_IN_FLIGHT);
        return unread.get() == 0;
    }

    private static long parseNumber(@Nullable String value) {
        try {
            return value == null ? 0 : Long.parseLong(value);
        } catch (NumberFormatException notOurs) {
            return 0;
        }
    }
}
