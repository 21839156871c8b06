package org.clusterarium.simulator.virtual;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.lesson.LabActions;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.KeyFollower;
import org.clusterarium.simulator.engine.SimulatedHost;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.engine.TraceRecorder;
import org.clusterarium.simulator.engine.VirtualClock;
import org.clusterarium.simulator.fault.FaultInjector;
import org.clusterarium.simulator.fault.ProcessFaults;
import org.clusterarium.simulator.fault.SimulatedProcess;
import org.clusterarium.simulator.lab.LabAddresses;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.network.Latency;
import org.clusterarium.simulator.twin.Happening;
import org.clusterarium.simulator.twin.Scenario;

/**
 * Executes a scenario: the nodes, the probe that writes to them, and the external events, which it records so that the run can be repeated. Observers are optional
 * and change nothing.
 */
public final class VirtualRun {
    private static final long SECOND = 1_000_000;
    private static final long FORM_LIMIT = 300 * SECOND;

    private final Scenario scenario;
    private final VirtualSetup setup;
    private final Simulation simulation;
    private final FaultInjector injector;
    private final VirtualGateway operator;
    private final VirtualProbe probe;
    private final List<SimulatedProcess> processes = new ArrayList<>();
    private final List<Scenario.Moment> pastMoments = new ArrayList<>();
    private final List<SimulatedNode> removed = new ArrayList<>();
    private final Deque<Scenario.Moment> futureMoments;
    private LabClock clock = LabClock.MANUAL;
    private Consumer<Fault> onFault = fault -> {};
    private Runnable onChange = () -> {};
    private CommandListener onRepeated = (node, command, reply) -> {};
    private Optional<LabActions> actions = Optional.empty();
    private boolean isReplaying;

    /** Is notified of a command as it is sent. */
    interface CommandListener {
        void sent(NodeAddress node, NodeCommand command, CompletionStage<NodeReply> reply);
    }

    private VirtualRun(Scenario scenario) {
        this.scenario = scenario;
        futureMoments = new ArrayDeque<>(scenario.moments());
        setup = VirtualSetup.of(scenario.stage());
        simulation = new Simulation(scenario.seed(), new Latency(scenario.network()), setup.cores());
        for (Host host : setup.hosts()) {
            List<Integer> ports = setup.nodes().stream()
                    .filter(node -> node.host().equals(host.name()))
                    .map(node -> node.address().port())
                    .toList();
            SimulatedHost made = simulation.addHost(host.name(), host.address(), ports);
            made.nodes().forEach(node -> processes.add(new SimulatedProcess(simulation, node, setup::identify)));
        }
        simulation.nodes().forEach(setup::prepare);
        injector = new FaultInjector(simulation, node -> {});
        operator = VirtualGateway.outside(simulation, work -> clock.betweenEvents(work), this::recordCommand);
        probe = new VirtualProbe(
                simulation, setup, VirtualGateway.outside(simulation, LabClock.MANUAL, (node, command) -> {}));
    }

    /** Creates a run with a manual clock: all calls must come from one thread. */
    public static VirtualRun of(Scenario scenario) {
        return new VirtualRun(scenario);
    }

    /**
     * The hash of all that happens until a moment. Without observers, because they would be in the trace, too.
     *
     * @param untilMicros after the beginning of the simulation
     */
    public static String trace(Scenario scenario, long untilMicros) {
        VirtualRun run = of(scenario);
        TraceRecorder recorder = new TraceRecorder();
        run.simulation().observe(recorder);
        run.form();
        run.runFor(Math.max(0, untilMicros - run.elapsedMicros()));
        return recorder.hash();
    }

    /** Sets the clock that schedules outside work from now on. */
    void drivenBy(LabClock driver) {
        clock = driver;
    }

    /**
     * Replaces the future of this run with that of another scenario, if both have the same past.
     *
     * @return false if the past differs; then nothing changes
     */
    public boolean continueAs(Scenario other) {
        List<Scenario.Moment> moments = other.moments();
        int past = pastMoments.size();
        boolean isSamePast = other.with(List.of()).equals(scenario.with(List.of()))
                && moments.size() >= past
                && moments.subList(0, past).equals(pastMoments)
                && (moments.size() == past || moments.get(past).atMicros() >= elapsedMicros());
        if (isSamePast) {
            futureMoments.clear();
            futureMoments.addAll(moments.subList(past, moments.size()));
        }
        return isSamePast;
    }

    /**
     * Starts the nodes, lets them find each other, and begins to write to them.
     *
     * @throws IllegalStateException if they did not find each other
     */
    public void form() {
        form(() -> {}, SECOND);
    }

    /**
     * Forms the deployment, and starts an observer when the nodes have found each other.
     *
     * @param writtenMicros how long the probe writes before this method returns
     */
    void form(Runnable watch, long writtenMicros) {
        if (!setup.form(simulation, FORM_LIMIT)) {
            throw new IllegalStateException("The nodes did not find each other with seed " + scenario.seed());
        }
        watch.run();
        probe.start(Math.max(1, SECOND / scenario.writesPerSecond()));
        runFor(writtenMicros);
    }

    public Simulation simulation() {
        return simulation;
    }

    VirtualSetup setup() {
        return setup;
    }

    /** The names with which the nodes begin; empty if it simulates real servers, which keep their addresses. */
    Optional<Map<NodeId, String>> firstNames() {
        return actions.map(LabActions::newcomers)
                .or(() -> Optional.of(setup.copiedNames()))
                .filter(names -> !names.isEmpty() || scenario.stage() instanceof Scenario.NewDeployment);
    }

    VirtualProbe probe() {
        return probe;
    }

    /** Whether some slots take no writes now. */
    public boolean hasOutage() {
        return probe.hasOutage();
    }

    /** What became of the writes so far. */
    public ProbeReport report() {
        return probe.report();
    }

    /** The slots that are written at each node now. */
    public Map<NodeAddress, SlotSet> slotsByNode() {
        return probe.slotsByNode();
    }

    /**
     * Checks that the writes acknowledged since a moment still exist, reading only the slots written since.
     *
     * @return completes a virtual second later; fails if some slot could not be read
     */
    public CompletableFuture<ProbeReport> verifySince(long micros) {
        return probe.verify(VirtualGateway.observer(simulation, LabClock.MANUAL, scenario.seed()), micros);
    }

    /** Ends the writes of the probe. No scenario repeats this, so it is for the end of a run. */
    public void stopWrites() {
        probe.setPaused(true);
    }

    /** The id by which the process at an address ({@code host:port}) is known; empty if there is none. */
    public Optional<NodeId> idAt(String address) {
        return simulation.nodes().stream()
                .filter(node -> node.address().hostAndPort().equals(address))
                .findFirst()
                .flatMap(setup::identify);
    }

    /** The gateway whose commands become part of the scenario. */
    VirtualGateway operator() {
        return operator;
    }

    /** Where the hosts are now. An added host is there as long as it has a node. */
    List<Host> hosts() {
        List<SimulatedHost> all = simulation.hosts();
        int first = setup.hosts().size();
        return Stream.concat(
                        all.stream().limit(first),
                        all.stream().skip(first).filter(host -> !removed.containsAll(host.nodes())))
                .map(SimulatedHost::describe)
                .toList();
    }

    /** Servers and Sentinels that were ended for good. */
    List<SimulatedNode> removed() {
        return removed;
    }

    List<SimulatedProcess> processes() {
        return processes;
    }

    /** Sets the listener that learns of each valid fault before any node does. */
    void setOnFault(Consumer<Fault> listener) {
        onFault = listener;
    }

    /** Sets the listener that is called right after each external event, new or replayed. Client commands are excluded: there are too many. */
    void setOnChange(Runnable listener) {
        onChange = listener;
    }

    /** Sets the listener that is called for each command that the scenario replays. */
    void setOnRepeated(CommandListener listener) {
        onRepeated = listener;
    }

    /** Notes the external events from now on. */
    void noteIn(Optional<LabActions> notes) {
        actions = notes;
    }

    /** Microseconds since the beginning of the simulation. */
    public long elapsedMicros() {
        return simulation.nowMicros() - VirtualClock.START_MICROS;
    }

    /** The scenario that reproduces this run: all past external events, and all that are still scheduled. */
    public Scenario scenario() {
        List<Scenario.Moment> all = new ArrayList<>(pastMoments);
        all.addAll(futureMoments);
        return scenario.with(all);
    }

    public void runFor(long micros) {
        runUntil(() -> false, micros);
    }

    /**
     * Advances virtual time and replays the scenario's events, until a condition holds.
     *
     * @return false if it did not within the time
     */
    public boolean runUntil(BooleanSupplier condition, long limitMicros) {
        long end = simulation.nowMicros() + limitMicros;
        while (!futureMoments.isEmpty()
                && VirtualClock.START_MICROS + futureMoments.peek().atMicros() <= end) {
            long at = VirtualClock.START_MICROS + futureMoments.peek().atMicros();
            if (simulation.runUntil(condition, Math.max(0, at - simulation.nowMicros()))) {
                return true;
            }
            replay(futureMoments.remove());
        }
        return simulation.runUntil(condition, end - simulation.nowMicros());
    }

    /** Replays an event of the scenario. It is skipped if it no longer applies because the past was changed. */
    private void replay(Scenario.Moment moment) {
        isReplaying = true;
        try {
            carryOut(moment.happening());
        } catch (IllegalArgumentException | IllegalStateException inapplicable) {
            System.getLogger(VirtualRun.class.getName())
                    .log(System.Logger.Level.DEBUG, "Left out: {0}", inapplicable.getMessage());
        } finally {
            isReplaying = false;
        }
        pastMoments.add(moment);
    }

    /**
     * Applies an external event now, and records it in the scenario.
     *
     * @throws IllegalArgumentException for an unknown host or node
     * @throws IllegalStateException if it does not apply, such as killing a dead process
     */
    public void happen(Happening happening) {
        carryOut(happening);
        recordHappening(happening);
    }

    private void recordHappening(Happening happening) {
        pastMoments.add(new Scenario.Moment(elapsedMicros(), happening));
    }

    private void carryOut(Happening happening) {
        switch (happening) {
            case Happening.Injected injected -> {
                inject(injected.fault());
                actions.ifPresent(notes -> notes.injected(injected.fault()));
            }
            case Happening.Configured setting ->
                running()
                        .forEach(node -> setup.settingCommands(node.address(), setting)
                                .forEach(order ->
                                        simulation.connect(node).send(reply -> {}, order.toArray(String[]::new))));
            case Happening.Started started -> start(started.host(), false);
            case Happening.SentinelStarted started -> start(started.host(), true);
            case Happening.Removed gone -> remove(gone.node());
            case Happening.Sent sent -> send(sent);
            case Happening.WritesSpared spared -> {
                // only the probe changes
            }
        }
        probe.setSparing(happening instanceof Happening.WritesSpared);
        if (!(happening instanceof Happening.Sent)) {
            onChange.run();
        }
    }

    private void send(Happening.Sent sent) {
        NodeCommand command = NodeCommand.ofBytes(sent.words().stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toList());
        // a scenario does not tell what a person typed from the thousands of commands of an operation
        actions.ifPresent(notes -> {
            if (KeyFollower.follows(command)) {
                notes.sent(sent.to(), command, false);
            } else {
                notes.leaveOut("commands of the simulation that was opened");
            }
        });
        onRepeated.sent(sent.to(), command, operator.send(sent.to(), command));
    }

    private List<SimulatedNode> running() {
        return simulation.nodes().stream()
                .filter(node -> node.state() == ProcessState.RUNNING)
                .toList();
    }

    /** Adds an operator's command to the scenario. A replayed command is skipped, because it is in the scenario already. */
    private void recordCommand(NodeAddress node, NodeCommand command) {
        if (!isReplaying) {
            recordHappening(new Happening.Sent(
                    node,
                    command.arguments().stream()
                            .map(word -> new String(word, StandardCharsets.ISO_8859_1))
                            .toList()));
        }
    }

    private void inject(Fault fault) {
        ProcessFaults<RuntimeException, SimulatedProcess> faults = new ProcessFaults<>(hosts(), processes);
        switch (fault) {
            case Fault.Lasting lasting -> {
                // the injector refuses an unknown host, and that fault must not be recorded
                injector.inject(lasting);
                onFault.accept(fault);
            }
            case Fault.OfProcesses ofProcesses -> {
                List<SimulatedProcess> targets = faults.targets(ofProcesses);
                onFault.accept(fault);
                if (fault instanceof Fault.PowerOffHost) {
                    injector.inject(fault);
                    return;
                } else if (fault instanceof Fault.HealAll) {
                    injector.healLastingFaults(scenario.network());
                } else if (fault instanceof Fault.MoveHost move) {
                    simulation.move(simulation.host(move.host()), LabAddresses.next(addresses()));
                }
                targets.forEach(target -> ProcessFaults.carryOut(ofProcesses.change(), target));
            }
        }
    }

    private List<String> addresses() {
        return simulation.hosts().stream().map(SimulatedHost::address).toList();
    }

    private void remove(NodeAddress address) {
        SimulatedNode node = simulation
                .nodeAt(address)
                .filter(found -> !removed.contains(found))
                .orElseThrow(() -> new IllegalArgumentException("No node of this lab: " + address.hostAndPort()));
        if (node.state() != ProcessState.KILLED) {
            simulation.kill(node);
        }
        actions.ifPresent(notes -> notes.removed(address));
        processes.removeIf(process -> process.address().equals(node.address()));
        removed.add(node);
    }

    /** The next port after those of the host's servers; on a host without one, the lowest of all servers. */
    private int serverPort(SimulatedHost host) {
        int lowest = serverPorts(simulation.nodes()).min().orElse(LabOptions.DEFAULT.basePort());
        int port = serverPorts(host.nodes()).max().orElse(lowest - 1) + 1;
        while (setup.isSentinel(new NodeAddress(host.address(), port, 0))) {
            port++;
        }
        return port;
    }

    private IntStream serverPorts(List<SimulatedNode> nodes) {
        return nodes.stream()
                .map(SimulatedNode::address)
                .filter(address -> !setup.isSentinel(address))
                .mapToInt(NodeAddress::port);
    }

    private void start(String hostName, boolean isSentinel) {
        if (hostName.equals(Lab.nextHost(
                simulation.hosts().stream().map(SimulatedHost::describe).toList()))) {
            simulation.addHost(hostName, LabAddresses.next(addresses()), List.of());
        }
        SimulatedHost host = simulation.host(hostName);
        Set<Integer> taken =
                simulation.nodes().stream().map(one -> one.address().port()).collect(Collectors.toSet());
        SimulatedNode node = simulation.addNode(host, isSentinel ? setup.addSentinel(taken) : serverPort(host));
        SimulatedProcess process = new SimulatedProcess(simulation, node, setup::identify);
        processes.add(process);
        process.start();
        actions.ifPresent(notes -> notes.started(hostName, node.address(), isSentinel));
    }
}
