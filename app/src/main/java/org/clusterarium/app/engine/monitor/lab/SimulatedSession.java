package org.clusterarium.app.engine.monitor.lab;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.app.engine.monitor.poll.SessionWork;
import org.clusterarium.app.engine.monitor.survey.SlotRounds;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.simulator.engine.VirtualClock;
import org.clusterarium.simulator.lab.TempFolder;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.LabClock;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.workload.WriteCheck;
import org.slf4j.LoggerFactory;

/**
 * A simulated lab whose time goes by on a thread of its own: as fast as ours, or as its user wants it. Acknowledged writes are checked by themselves whenever it is whole
 * again after a fault, as in a lab on real sockets.
 */
public final class SimulatedSession implements LabClock, AutoCloseable {
    /** A caller waits for the answer to a command for a step or two. */
    private static final long STEP_NANOS = 1_000_000;
    /** While time stands, callers wait a little longer. */
    private static final long REST_NANOS = 10_000_000;
    /** After a pause of the whole machine the simulation goes on from where it was. */
    private static final long MAX_NANOS = 250_000_000;
    /** The most nodes for which a second run is kept ready. It would take too much memory in larger clusters, so other futures begin later there. */
    private static final int MAX_NODES_FOR_TWO_RUNS = 300;
    /** The most nodes for which a third run is kept ready. */
    private static final int MAX_NODES_FOR_THREE_RUNS = 100;
    /** Until so long after a fault, a run that waits there is near enough. */
    private static final long NEAR_MICROS = 25_000_000;
    /** A future that opens paused is shown while so much of its past is still simulated: about a second of work for 60 nodes. */
    private static final long SHOWN_AHEAD_MICROS = 8_000_000;

    /** So long the window needs the processor more than further runs do. */
    private static final long FIRST_PICTURES_NANOS = 2_000_000_000;

    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Formed> formed = new CompletableFuture<>();
    private final SimulationPace pace = new SimulationPace();
    private final StandbyRuns standby = new StandbyRuns(this::scenario);
    private final Thread thread;
    private final AtomicInteger turning = new AtomicInteger();
    private volatile long busyNanos;
    private volatile boolean closed;
    /** While the lab is handed over, its run may still be in the past. For the own thread. */
    private boolean isHolding;

    /** A lab and what looks at it from outside. */
    private record Formed(VirtualLab lab, SessionWork work, SlotRounds slots) {}

    private SimulatedSession(Function<LabClock, VirtualLab> maker, SessionWork.Maker worker) {
        thread = Thread.ofPlatform().daemon().name("simulation").unstarted(() -> run(maker, worker));
    }

    /**
     * Begins to form the lab. Never blocks.
     *
     * @param worker makes the work on it, which the session ends
     */
    public static SimulatedSession start(VirtualLab.Options options, SessionWork.Maker worker) {
        return start(clock -> VirtualLab.form(options, clock), worker, 1);
    }

    private static SimulatedSession start(
            Function<LabClock, VirtualLab> maker, SessionWork.Maker worker, double speed) {
        SimulatedSession session = new SimulatedSession(maker, worker);
        session.pace.run(speed);
        session.thread.start();
        return session;
    }

    /**
     * Begins another future of this simulation. Never blocks.
     *
     * @param options with the origin in this simulation
     * @param speed with which its time begins to go by; 0 for not at all
     * @param progress is told how much of the common past has been simulated again, in percent; what it throws ends the attempt
     */
    public SimulatedSession turnOff(
            VirtualLab.Options options, SessionWork.Maker worker, double speed, IntConsumer progress) {
        long sinceMicros = options.origin().orElseThrow().atMicros() - VirtualClock.START_MICROS;
        long restMicros =
                speed > 0 || formed.join().lab().nodes().size() > MAX_NODES_FOR_THREE_RUNS ? 0 : SHOWN_AHEAD_MICROS;
        turning.incrementAndGet();
        SimulatedSession future = start(
                clock -> VirtualLab.ahead(
                        options, clock, standby.bringTo(options.scenario(), sinceMicros, restMicros, progress)),
                worker,
                speed);
        future.formed.whenComplete((lab, failure) -> {
            busyNanos = System.nanoTime();
            turning.decrementAndGet();
        });
        return future;
    }

    /**
     * Gets ready for another future from this moment on. Returns at once; costs little when it is called again and again.
     *
     * @param micros of the lab's clock
     */
    public void expectTurnAt(long micros) {
        if (formed.isDone() && !formed.isCompletedExceptionally()) {
            VirtualLab lab = formed.join().lab();
            long shown = Math.min(micros, lab.nowMicros());
            boolean isSettled = turning.get() == 0 && System.nanoTime() - busyNanos >= FIRST_PICTURES_NANOS;
            // while a large cluster runs, a second run would take the processor that the window needs
            if (isSettled
                    && lab.nodes().size() <= (pace.speed() > 0 ? MAX_NODES_FOR_THREE_RUNS : MAX_NODES_FOR_TWO_RUNS)) {
                OptionalLong fault =
                        lab.nodes().size() > MAX_NODES_FOR_THREE_RUNS ? OptionalLong.empty() : lastFault(lab, shown);
                standby.stayAt(shown - VirtualClock.START_MICROS, fault);
            }
        }
    }

    /** Since the beginning of the simulation; empty if it is long ago. */
    private static OptionalLong lastFault(VirtualLab lab, long untilMicros) {
        return FailoverStory.lastFault(lab.timeline().events(untilMicros - NEAR_MICROS, untilMicros + 1)).stream()
                .map(micros -> micros - VirtualClock.START_MICROS)
                .findFirst();
    }

    /** The lab, once it is formed, watched and written to; fails if it cannot be formed. */
    public CompletionStage<VirtualLab> lab() {
        return formed.thenApply(Formed::lab);
    }

    /** All that decides what the lab did, as of now: to simulate it again gives the same. */
    public CompletionStage<Scenario> scenario() {
        CompletableFuture<Scenario> told = new CompletableFuture<>();
        lab().thenAccept(lab -> betweenEvents(() -> told.complete(lab.scenario())));
        return told;
    }

    @Override
    public void betweenEvents(Runnable work) {
        if (Thread.currentThread().equals(thread) && !isHolding) {
            work.run();
        } else {
            waiting.add(work);
        }
    }

    private void run(Function<LabClock, VirtualLab> maker, SessionWork.Maker worker) {
        try (TempFolder folder = TempFolder.create()) {
            VirtualLab lab = maker.apply(this);
            lab.drivenBy(pace);
            isHolding = true;
            busyNanos = System.nanoTime();
            formed.complete(offer(lab, worker, folder.path()));
            isHolding = false;
            lab.catchUp();
            letTimeGoBy(lab);
        } catch (IOException | RuntimeException failure) {
            if (!formed.completeExceptionally(failure)) {
                LoggerFactory.getLogger(SimulatedSession.class).error("The simulation stands still", failure);
            }
        }
    }

    private static Formed offer(VirtualLab lab, SessionWork.Maker worker, Path folder) {
        SessionWork work = worker.on(new SessionAccess(
                new SimulatedGateway(lab.gateway(), lab.onlooker()),
                SecretSupplier.NONE,
                new LabGuide(
                        lab, List::of, folder, lab::refresh, () -> lab.latest().sentinels(), lab::latest),
                lab::nowMicros));
        SlotRounds slots = new SlotRounds(
                lab.onlooker(), () -> lab.latest().topology(), (id, announced) -> announced, lab::nowMicros);
        lab.offer(work, Optional.of(slots));
        return new Formed(lab, work, slots);
    }

    private void letTimeGoBy(VirtualLab lab) {
        WriteCheck check = new WriteCheck(lab::verifyWrites);
        DeploymentSnapshot seen = lab.latest();
        long last = System.nanoTime();
        while (!closed) {
            LockSupport.parkNanos(pace.speed() > 0 ? STEP_NANOS : REST_NANOS);
            for (Runnable work = waiting.poll(); work != null; work = waiting.poll()) {
                work.run();
            }
            long now = System.nanoTime();
            pace.letGoBy(lab, Math.min(MAX_NANOS, now - last));
            last = now;
            if (lab.latest().timeMicros() > seen.timeMicros()) {
                seen = lab.latest();
                check.consider(seen, lab.timeline());
            }
        }
    }

    /** Ends the work on the simulation, and then the simulation itself; what was recorded of it stays readable. */
    @Override
    public void close() {
        standby.close();
        Optional<Formed> ending =
                formed.handle((lab, failure) -> Optional.ofNullable(lab)).join();
        ending.ifPresent(lab -> {
            lab.work().close();
            lab.slots().close();
        });
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The ways to the nodes of a simulated lab, which ask for no password; other servers do not exist there.
     *
     * @param forPolling for questions that change nothing
     */
    record SimulatedGateway(ClusterGateway nodes, ClusterGateway forPolling) implements WorkGateway {
        @Override
        public ConnectionMode mode() {
            return nodes.mode();
        }

        @Override
        public ClusterGateway forSteps() {
            return nodes;
        }

        @Override
        public void logIn(NodeAddress server, Optional<NodeSecret> secret) {
            // servers outside the simulation cannot be reached from it
        }

        @Override
        public void logInAsUsual(NodeAddress server) {
            // no node has a login of its own
        }

        @Override
        public long download(NodeAddress node, OutputStream sink) throws IOException {
            throw new IOException("The data of a simulated node cannot be downloaded.");
        }
    }
}
