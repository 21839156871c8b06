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
import org.clusterarium.app.engine.time.Time;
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
 * Runs a simulated lab on its own thread, in real time or at the speed that the user chooses. As in a lab on real sockets, acknowledged writes are verified
 * automatically whenever it has recovered from a fault.
 */
public final class SimulatedSession implements LabClock, AutoCloseable {
    /** Pause between two simulation steps. A caller waits one or two steps for the reply to a command. */
    private static final long STEP_NANOS = 1_000_000;
    /** Pause between two steps while the simulation is paused. */
    private static final long REST_NANOS = 10_000_000;
    /** Maximum real time that one step makes up for. After the machine was suspended, the simulation continues where it was. */
    private static final long MAX_NANOS = 250_000_000;
    /** Maximum number of nodes for which a standby run is kept. In larger clusters it would need too much memory, so branches take longer to start there. */
    private static final int MAX_NODES_FOR_TWO_RUNS = 300;
    /** Maximum number of nodes for which a second standby run is kept, which waits at the last fault. */
    private static final int MAX_NODES_FOR_THREE_RUNS = 100;
    /** How long after a fault a standby run that waits at the fault is still useful. */
    private static final long NEAR_MICROS = 25_000_000;
    /** A branch that opens paused is already shown while this much of its past remains to be simulated: about a second of work for 60 nodes. */
    private static final long SHOWN_AHEAD_MICROS = 8_000_000;

    /** Standby runs wait this long after a start, because the window needs the CPU for its first frames. */
    private static final long FIRST_PICTURES_NANOS = 2_000_000_000;

    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Formed> formed = new CompletableFuture<>();
    private final SimulationPace pace = new SimulationPace();
    private final StandbyRuns standby = new StandbyRuns(this::scenario);
    private final Thread thread;
    private final AtomicInteger pendingBranches = new AtomicInteger();
    private volatile long lastStartNanos;
    private volatile boolean closed;
    /** True while the lab is being handed over, when its run may still be in the past. Used only by the simulation thread. */
    private boolean isHandingOver;

    /** A formed lab, with the services for operations and slot polling that are attached to it. */
    private record Formed(VirtualLab lab, SessionWork work, SlotRounds slots) {}

    private SimulatedSession(Function<LabClock, VirtualLab> maker, SessionWork.Maker worker) {
        // a large simulation fills a core, and the window needs one for its thread and one for painting
        thread = Thread.ofPlatform()
                .daemon()
                .name("simulation")
                .priority(Thread.MIN_PRIORITY)
                .unstarted(() -> run(maker, worker));
    }

    /**
     * Begins to form the lab. Never blocks.
     *
     * @param worker creates the service for operations, which the session closes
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
     * Starts a branch of this simulation: another future from an earlier moment. Never blocks.
     *
     * @param options with the branch point in this simulation as origin
     * @param speed the initial speed; 0 for paused
     * @param progress receives how much of the common past has been simulated again, in percent; an exception from it aborts the attempt
     */
    public SimulatedSession branch(
            VirtualLab.Options options, SessionWork.Maker worker, double speed, IntConsumer progress) {
        long sinceMicros = options.origin().orElseThrow().atMicros() - VirtualClock.START_MICROS;
        long restMicros =
                speed > 0 || formed.join().lab().nodes().size() > MAX_NODES_FOR_THREE_RUNS ? 0 : SHOWN_AHEAD_MICROS;
        pendingBranches.incrementAndGet();
        SimulatedSession future = start(
                clock -> VirtualLab.ahead(
                        options, clock, standby.bringTo(options.scenario(), sinceMicros, restMicros, progress)),
                worker,
                speed);
        future.formed.whenComplete((lab, failure) -> {
            lastStartNanos = System.nanoTime();
            pendingBranches.decrementAndGet();
        });
        return future;
    }

    /**
     * Prepares standby runs for a branch at this moment. Returns at once, and is cheap to call repeatedly.
     *
     * @param micros of the lab's clock
     */
    public void prepareBranchAt(long micros) {
        if (formed.isDone() && !formed.isCompletedExceptionally()) {
            VirtualLab lab = formed.join().lab();
            long shown = Math.min(micros, lab.nowMicros());
            boolean isSettled =
                    pendingBranches.get() == 0 && System.nanoTime() - lastStartNanos >= FIRST_PICTURES_NANOS;
            // use the lower node limit while the simulation runs: a standby run takes CPU from the window
            if (isSettled
                    && lab.nodes().size() <= (pace.speed() > 0 ? MAX_NODES_FOR_THREE_RUNS : MAX_NODES_FOR_TWO_RUNS)) {
                OptionalLong fault =
                        lab.nodes().size() > MAX_NODES_FOR_THREE_RUNS ? OptionalLong.empty() : lastFault(lab, shown);
                standby.stayAt(shown - VirtualClock.START_MICROS, fault);
            }
        }
    }

    /** Returns the time of the last fault since the start of the simulation; empty if there was none recently. */
    private static OptionalLong lastFault(VirtualLab lab, long untilMicros) {
        return FailoverStory.lastFault(lab.timeline().events(untilMicros - NEAR_MICROS, untilMicros + 1)).stream()
                .map(micros -> micros - VirtualClock.START_MICROS)
                .findFirst();
    }

    /** The lab, once it is formed, watched and written to; fails if it cannot be formed. */
    public CompletionStage<VirtualLab> lab() {
        return formed.thenApply(Formed::lab);
    }

    /** Returns the scenario with everything that has happened so far. Simulating it again gives the same run. */
    public CompletionStage<Scenario> scenario() {
        CompletableFuture<Scenario> result = new CompletableFuture<>();
        lab().thenAccept(lab -> betweenEvents(() -> result.complete(lab.scenario())));
        return result;
    }

    @Override
    public void betweenEvents(Runnable work) {
        if (Thread.currentThread().equals(thread) && !isHandingOver) {
            work.run();
        } else {
            waiting.add(work);
        }
    }

    private void run(Function<LabClock, VirtualLab> maker, SessionWork.Maker worker) {
        try (TempFolder folder = TempFolder.create()) {
            VirtualLab lab = maker.apply(this);
            lab.drivenBy(pace);
            isHandingOver = true;
            lastStartNanos = System.nanoTime();
            formed.complete(offer(lab, worker, folder.path()));
            isHandingOver = false;
            lab.catchUp();
            runLoop(lab);
        } catch (IOException | RuntimeException failure) {
            if (!formed.completeExceptionally(failure)) {
                LoggerFactory.getLogger(SimulatedSession.class).error("The simulation stands still", failure);
            }
        }
    }

    private static Formed offer(VirtualLab lab, SessionWork.Maker worker, Path folder) {
        Time time = Time.realWith(lab::nowMicros);
        SessionWork work = worker.on(new SessionAccess(
                new SimulatedGateway(lab.gateway(), lab.observerGateway()),
                SecretSupplier.NONE,
                new LabGuide(
                        lab, List::of, folder, lab::refresh, () -> lab.latest().sentinels(), lab::latest),
                time));
        SlotRounds slots = new SlotRounds(
                lab.observerGateway(), () -> lab.latest().topology(), (id, announced) -> announced, time);
        lab.offer(work, Optional.of(slots));
        return new Formed(lab, work, slots);
    }

    private void runLoop(VirtualLab lab) {
        WriteCheck check = new WriteCheck(lab::verifyWrites);
        DeploymentSnapshot seen = lab.latest();
        long last = System.nanoTime();
        while (!closed) {
            LockSupport.parkNanos(pace.speed() > 0 ? STEP_NANOS : REST_NANOS);
            for (Runnable work = waiting.poll(); work != null; work = waiting.poll()) {
                work.run();
            }
            long now = System.nanoTime();
            pace.advance(lab, Math.min(MAX_NANOS, now - last));
            last = now;
            if (lab.latest().timeMicros() > seen.timeMicros()) {
                seen = lab.latest();
                check.startIfDue(seen, lab.timeline());
            }
        }
    }

    /** Stops the operations and then the simulation. Its recorded timeline stays readable. */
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
     * The gateways to the nodes of a simulated lab. They need no password, and no other servers exist there.
     *
     * @param forPolling for read-only commands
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
        public boolean hasRealData() {
            return false;
        }

        @Override
        public long download(NodeAddress node, OutputStream sink) throws IOException {
            throw new IOException("The data of a simulated node cannot be downloaded.");
        }
    }
}
