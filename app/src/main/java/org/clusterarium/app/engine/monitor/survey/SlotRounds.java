package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.clusterarium.app.engine.monitor.survey.NodeQueries.RequestPace;
import org.clusterarium.app.engine.monitor.survey.SlotRound.SlotBoard;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.SlotGauge;
import org.clusterarium.model.watch.SlotReadings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures all slots repeatedly while a view shows them, and otherwise not at all. Each master gets at most {@link #PER_MASTER} cheap commands per second, in
 * batches of at most {@link #MAX_BATCH}.
 */
public final class SlotRounds implements SlotGauge, AutoCloseable {
    /** Commands per second and master: about a hundredth of what one redis-server answers without a pipeline. */
    static final int PER_MASTER = 1_000;
    /** Commands per second for all masters together. */
    static final int MAX_PER_SECOND = 4_000;

    /**
     * The commands per second of a census, for all masters together. A server without CLUSTER SLOT-STATS needs one command for each slot, so a census takes
     * half a minute.
     */
    private static final int CENSUS_PER_SECOND = 500;

    static final int MAX_BATCH = 64;

    private static final Logger LOG = LoggerFactory.getLogger(SlotRounds.class);
    private static final Duration REST = Duration.ofSeconds(2);

    private final ClusterGateway watcher;
    private final Supplier<ClusterTopology> topology;
    private final BiFunction<NodeId, NodeAddress, NodeAddress> reachable;
    private final Time time;
    private final BlockingQueue<Boolean> wakeUps = new ArrayBlockingQueue<>(1);
    /** The figures of all slots. They are created only when a view asks, because they take almost a megabyte. */
    private volatile Optional<SlotBoard> board = Optional.empty();

    private volatile long lastRequestMicros;
    private volatile boolean closed;
    private boolean walking;

    /**
     * @param watcher a gateway that takes reachable addresses; this class does not close it
     * @param topology supplies the current topology
     * @param reachable maps a node's id and announced address to the address at which it is asked
     */
    public SlotRounds(
            ClusterGateway watcher,
            Supplier<ClusterTopology> topology,
            BiFunction<NodeId, NodeAddress, NodeAddress> reachable,
            Time time) {
        this.watcher = watcher;
        this.topology = topology;
        this.reachable = reachable;
        this.time = time;
    }

    @Override
    public synchronized SlotReadings poll(Measure measure) {
        lastRequestMicros = time.nowMicros();
        if (board.filter(known -> known.measure() == measure).isEmpty()) {
            board = Optional.of(new SlotBoard(measure));
            wakeUps.offer(true);
        }
        if (!walking && !closed && measure != Measure.SLOTS) {
            walking = true;
            time.start("slot-gauge", this::walk);
        }
        return board.orElseThrow().readings();
    }

    /**
     * Counts the keys of all slots once, slowly, for the history. Blocks until that is done or the thread is interrupted. Slots of masters that do not answer
     * are unknown.
     */
    public SlotSample census(DeploymentSnapshot now) {
        SlotBoard counts = new SlotBoard(Measure.KEYS);
        new SlotRound(counts, watcher, RequestPace.of(CENSUS_PER_SECOND, MAX_BATCH, time), time)
                .walk(
                        SlotRound.owners(now.topology(), reachable),
                        () -> !Thread.currentThread().isInterrupted());
        return SlotSample.of(now.timeMicros(), counts.readings()::value);
    }

    @Override
    public void close() {
        closed = true;
        wakeUps.offer(true);
    }

    private void walk() {
        while (shouldContinue()) {
            try {
                board.ifPresent(this::round);
            } catch (RuntimeException e) {
                LOG.warn("Slots could not be measured; the next round follows", e);
            }
            try {
                time.poll(wakeUps, REST);
            } catch (InterruptedException e) {
                closed = true;
            }
        }
    }

    private synchronized boolean shouldContinue() {
        walking = isWatched();
        return walking;
    }

    private boolean isWatched() {
        return !closed && time.nowMicros() - lastRequestMicros <= IDLE_TIMEOUT_MICROS;
    }

    private void round(SlotBoard wanted) {
        List<SlotRound.Owner> owners = SlotRound.owners(topology.get(), reachable);
        int perSecond = Math.min(MAX_PER_SECOND, PER_MASTER * Math.max(1, owners.size()));
        new SlotRound(wanted, watcher, RequestPace.of(perSecond, MAX_BATCH, time), time)
                .walk(owners, () -> isWatched() && board.equals(Optional.of(wanted)));
    }
}
