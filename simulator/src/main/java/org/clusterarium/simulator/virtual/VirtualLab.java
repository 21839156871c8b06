package org.clusterarium.simulator.virtual;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.lesson.LabActions;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.KeyFollower;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.model.watch.SlotGauge;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.ReplicationTwin;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.Twin;

/**
 * A lab in virtual time: the real node core, watched by the same reader and assembler as a lab on real sockets. {@link #runFor} and
 * {@link #runUntil} let its time go by, on one thread; equal scenarios and calls give equal timelines.
 */
public final class VirtualLab implements Deployment, LabActions.Source {
    private static final long OBSERVER_SEED = 0x6c6f6f6b;

    private final Options options;
    private final LabClock clock;
    private final VirtualRun run;
    private final Simulation simulation;
    private final RecordedTimeline timeline;
    private final VirtualWatch watch;
    private final VirtualGateway observerGateway;
    private final KeyFollower follower;
    private final Optional<LabActions> actions;
    private boolean needsCatchUp;
    private volatile Supplier<String> name;
    private volatile long nowMicros;
    private volatile Optional<Operations> operations = Optional.empty();
    private volatile Optional<SlotGauge> slotGauge = Optional.empty();
    private volatile Optional<SimulationClock> simulationClock = Optional.empty();

    /**
     * What is simulated.
     *
     * @param name shown in the deployment picker
     * @param origin the simulation from which this one is forked; empty if it is not a fork
     */
    public record Options(String name, Scenario scenario, Optional<Origin> origin) {
        public Options(String name, Scenario scenario) {
            this(name, scenario, Optional.empty());
        }

        /**
         * A lab in which nothing happens from outside yet.
         *
         * @param shape as that of a lab on real sockets; its ports need not be free
         */
        public Options(String name, LabOptions shape, long seed) {
            this(name, Scenario.of(shape, seed));
        }
    }

    private VirtualLab(Options options, LabClock clock, VirtualRun run) {
        this.options = options;
        name = options::name;
        this.clock = clock;
        this.run = run;
        run.drivenBy(clock);
        simulation = run.simulation();
        timeline = options.origin()
                .map(origin -> RecordedTimeline.copyOf(origin.from().timeline(), origin.atMicros()))
                .orElseGet(RecordedTimeline::new);
        observerGateway = VirtualGateway.observer(simulation, clock, OBSERVER_SEED + 1);
        // all that writes the timeline has a gateway of its own, so that no other reader shifts its random delays
        VirtualGateway recorder =
                VirtualGateway.observer(simulation, clock, OBSERVER_SEED).countingWith(observerGateway);
        follower = new KeyFollower(timeline, simulation::nowMicros, run.operator(), recorder);
        watch = new VirtualWatch(
                run,
                recorder,
                timeline,
                follower,
                hosts -> options.scenario().stage() instanceof Scenario.NewDeployment(LabOptions shape)
                        ? shape.zonesOf(hosts)
                        : FailureDomains.NONE);
        actions = options.scenario().stage() instanceof Scenario.NewDeployment(LabOptions shape)
                ? Optional.of(new LabActions(
                        shape.asRequest(OptionalLong.of(options.scenario().seed())),
                        timeline,
                        simulation::nowMicros,
                        watch::nodes))
                : Optional.empty();
    }

    /** Forms a lab with a manual clock. */
    public static VirtualLab form(Options options) {
        return form(options, LabClock.MANUAL);
    }

    /**
     * Forms a lab; returns when it is watched, healthy and written to. A fork has also caught up with its origin by then.
     *
     * @param clock does nothing before this returns
     * @throws IllegalStateException if its nodes do not find each other
     */
    public static VirtualLab form(Options options, LabClock clock) {
        VirtualRun run = VirtualRun.of(options.scenario());
        if (options.origin().isPresent()) {
            run.form();
            VirtualLab fork = ahead(options, clock, run);
            fork.catchUp();
            return fork;
        }
        VirtualLab lab = new VirtualLab(options, clock, run);
        run.noteIn(lab.actions);
        run.form(lab.watch::start, lab.watch.readyMicros());
        lab.nowMicros = lab.simulation.nowMicros();
        return lab;
    }

    /**
     * Creates a fork from a run that has replayed part of the shared past. It can be shown at once, starting with the last shared snapshot. The clock must run no
     * work before {@link #catchUp}.
     *
     * @param run of the same scenario, not beyond the fork point; belongs to the lab from now on
     */
    public static VirtualLab ahead(Options options, LabClock clock, VirtualRun run) {
        VirtualLab lab = new VirtualLab(options, clock, run);
        lab.nowMicros = options.origin().orElseThrow().atMicros();
        lab.watch.restoreAt(lab.nowMicros);
        LabActions.of(options.origin().orElseThrow().from())
                .ifPresent(origin -> lab.actions.ifPresent(own -> own.inherit(origin, lab.nowMicros)));
        lab.needsCatchUp = true;
        return lab;
    }

    /** Simulates the rest of the common past of a lab that is {@link #ahead}; does nothing for others. */
    public void catchUp() {
        if (needsCatchUp) {
            needsCatchUp = false;
            run.runFor(Math.max(0, nowMicros - simulation.nowMicros()));
            run.noteIn(actions);
            watch.start();
            nowMicros = simulation.nowMicros();
        }
    }

    /** Sets a name that can change, for example with the language of the window. */
    public void setName(Supplier<String> changing) {
        name = changing;
    }

    /** Sets the operations and the slot gauge that the lab offers from now on. */
    public void offer(Operations work, Optional<SlotGauge> gauge) {
        operations = Optional.of(work);
        slotGauge = gauge;
    }

    /** Sets the clock with which users control the simulation's speed. */
    public void drivenBy(SimulationClock driver) {
        simulationClock = Optional.of(driver);
    }

    @Override
    public Optional<Origin> origin() {
        return options.origin();
    }

    @Override
    public Optional<SimulationClock> clock() {
        return simulationClock;
    }

    @Override
    public Optional<Operations> operations() {
        return operations;
    }

    @Override
    public Optional<SlotGauge> slotGauge() {
        return slotGauge;
    }

    @Override
    public Optional<KeyFollower> follower() {
        return Optional.of(follower);
    }

    /** The password with which the lab's own clients log in; empty if its nodes began without one. */
    public Optional<String> password() {
        return simulation.password();
    }

    @Override
    public Optional<LabActions> actions() {
        return actions;
    }

    @Override
    public OptionalLong seed() {
        return OptionalLong.of(options.scenario().seed());
    }

    @Override
    public OptionalLong timeoutMillis() {
        long millis = options.scenario().stage().timeoutMillis();
        for (Scenario.Moment moment : options.scenario().moments()) {
            if (moment.happening() instanceof Happening.Configured setting
                    && Set.of(Twin.NODE_TIMEOUT, ReplicationTwin.DOWN_AFTER).contains(setting.name())) {
                millis = Long.parseLong(setting.value());
            }
        }
        return OptionalLong.of(millis);
    }

    /** The scenario that reproduces this run. Call it only between two events. */
    public Scenario scenario() {
        return run.scenario();
    }

    Simulation simulation() {
        return simulation;
    }

    /** Lets virtual time go by. */
    public void runFor(long micros) {
        run.runFor(micros);
        nowMicros = simulation.nowMicros();
    }

    /** Runs until this many microseconds after the beginning of the simulation. Does not go back if that time has passed. */
    public void runTo(long elapsedMicros) {
        runFor(Math.max(0, elapsedMicros - run.elapsedMicros()));
    }

    /**
     * Runs until the condition holds, which is tested after every event.
     *
     * @return false if it did not hold within the virtual time
     */
    public boolean tryRunUntil(Predicate<VirtualLab> wanted, long limitMicros) {
        boolean happened = run.runUntil(() -> wanted.test(this), limitMicros);
        nowMicros = simulation.nowMicros();
        return happened;
    }

    /**
     * Runs until a condition holds that is required to occur.
     *
     * @throws IllegalStateException if it did not within the virtual time
     */
    public void runUntil(Predicate<VirtualLab> wanted, long limitMicros) {
        if (!tryRunUntil(wanted, limitMicros)) {
            throw new IllegalStateException("What was waited for did not happen with seed "
                    + options.scenario().seed());
        }
    }

    /** The newest snapshot. */
    public DeploymentSnapshot latest() {
        return watch.latest();
    }

    /** All nodes in the order in which they were added, as of the newest snapshot. */
    @Override
    public List<LabNode> nodes() {
        return watch.nodes();
    }

    @Override
    public void refresh() {
        clock.betweenEvents(watch::ask);
    }

    /** The gateway for commands that become part of the scenario. Replies arrive as virtual time advances. */
    public ClusterGateway gateway() {
        return run.operator();
    }

    /** Schedules work after this much virtual time. Call it only between two events. */
    void after(long micros, Runnable work) {
        simulation.after(micros, work);
    }

    /** The gateway for read-only commands, which do not change the run. */
    public ClusterGateway observerGateway() {
        return observerGateway;
    }

    /**
     * Checks that every acknowledged write still exists; then {@link ProbeReport#lost()} is known.
     *
     * @return completes while time goes by; fails if some slot could not be read
     */
    public CompletionStage<ProbeReport> verifyWrites() {
        CompletableFuture<ProbeReport> done = new CompletableFuture<>();
        // 1 skips the slots that were never written: their time of acknowledgement is 0
        clock.betweenEvents(() -> run.probe().verify(observerGateway, 1).whenComplete((report, failure) -> {
            if (failure == null) {
                done.complete(report);
            } else {
                done.completeExceptionally(failure);
            }
        }));
        return done;
    }

    /** The slots that are written at each node now; between two events only. */
    public Map<NodeAddress, SlotSet> slotsByNode() {
        return run.slotsByNode();
    }

    /** Whether some slots take no writes now; between two events only. */
    public boolean hasOutage() {
        return run.hasOutage();
    }

    /** Pauses or resumes the probe's writes. */
    public void setProbePaused(boolean isPaused) {
        clock.betweenEvents(() -> run.probe().setPaused(isPaused));
    }

    /** Whether such an event is in the timeline. */
    public boolean happened(Class<? extends TraceEvent> kind) {
        return timeline.events(0, Long.MAX_VALUE).stream().anyMatch(kind::isInstance);
    }

    /** The newest answers of the nodes that run. */
    public List<NodeObservation> observations() {
        return watch.observations();
    }

    @Override
    public String name() {
        return name.get();
    }

    @Override
    public DeploymentKind kind() {
        return DeploymentKind.SIMULATED_LAB;
    }

    @Override
    public ConnectionMode mode() {
        return ConnectionMode.LAB;
    }

    @Override
    public long nowMicros() {
        return nowMicros;
    }

    @Override
    public RecordedTimeline timeline() {
        return timeline;
    }

    @Override
    public Optional<Lab> lab() {
        return Optional.of(this);
    }

    @Override
    public CompletionStage<Void> inject(Fault fault) {
        return happen(new Happening.Injected(fault));
    }

    /** Applies an external event now. */
    public CompletionStage<Void> happen(Happening happening) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        clock.betweenEvents(() -> {
            try {
                run.happen(happening);
                done.complete(null);
            } catch (IllegalArgumentException | IllegalStateException inapplicable) {
                done.completeExceptionally(inapplicable);
            }
        });
        return done;
    }

    @Override
    public CompletionStage<NodeAddress> startNode(String host) {
        CompletableFuture<NodeAddress> started = new CompletableFuture<>();
        clock.betweenEvents(() -> {
            try {
                run.happen(new Happening.Started(host));
                completeWhenListed(run.processes().getLast().address(), started);
            } catch (IllegalArgumentException unknown) {
                started.completeExceptionally(unknown);
            }
        });
        return started;
    }

    @Override
    public CompletionStage<NodeAddress> startSentinel(String host) {
        CompletableFuture<NodeAddress> started = new CompletableFuture<>();
        clock.betweenEvents(() -> {
            try {
                run.happen(new Happening.SentinelStarted(host));
                started.complete(run.processes().getLast().address().withoutBus());
            } catch (IllegalArgumentException | IllegalStateException inapplicable) {
                started.completeExceptionally(inapplicable);
            }
        });
        return started;
    }

    @Override
    public CompletionStage<Void> removeNode(NodeAddress node) {
        return happen(new Happening.Removed(node));
    }

    /** Completes the start of a new node once it is listed in {@link #nodes()}, so that no observer learns of it earlier. */
    private void completeWhenListed(NodeAddress added, CompletableFuture<NodeAddress> started) {
        if (nodes().stream().anyMatch(node -> node.address().equals(added))) {
            started.complete(added);
        } else {
            watch.ask();
            simulation.after(2 * SimulationClock.POLL_DURATION_MICROS, () -> completeWhenListed(added, started));
        }
    }
}
