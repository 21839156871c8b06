package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.embeddednode.driver.NodeStartException;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.lesson.LabActions;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.engine.HostDisk;
import org.clusterarium.simulator.fault.ProcessFaults;
import org.jspecify.annotations.Nullable;

/**
 * Java nodes on real sockets of this machine's loopback interface, whose hosts can be killed: a cluster, or masters with replicas and Sentinels.
 *
 * <p>Everything a watcher needs is here: {@link #seeds()} to connect a gateway to, {@link #hosts()} and {@link #nodes()} for what runs
 * where, {@link #inject} for faults, and {@link #timeline()}, which gets every bus message, every process change, every fault and every
 * trace event of the nodes; snapshots are appended to it by the poller of the cluster. Times are {@link #nowMicros()}.
 *
 * <p>It ends with {@link #close()} or with the JVM: connections reset, ports free, files gone.
 */
public final class EmbeddedLab implements LabActions.Source, AutoCloseable {
    private final LabSetup setup;
    private final LabAddresses addresses;
    private final List<LabHost> hosts;
    private final RecordedTimeline timeline = new RecordedTimeline();
    private final BusRecorder bus = new BusRecorder(timeline);
    private final LabActions actions;
    private final TempFolder folder;
    private final List<LabProcess> servers = new CopyOnWriteArrayList<>();
    private final List<LabProcess> sentinels = new CopyOnWriteArrayList<>();
    private final List<NodeAddress> removed = new CopyOnWriteArrayList<>();
    private final LabNetwork network;
    private final LabProcess.LabContext context;
    private final ExecutorService faultThread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("lab-faults").factory());
    private final Thread hook = new Thread(this::release, "lab-shutdown");
    private boolean released;

    private EmbeddedLab(LabOptions options, LabAddresses addresses, LabTransport transport, TempFolder folder)
            throws IOException {
        this.setup = options.isCluster()
                ? new ClusterSetup(options, addresses.nodes(), transport)
                : new SentinelSetup(options, addresses, transport);
        this.addresses = addresses;
        this.folder = folder;
        actions = new LabActions(
                options.asRequest(OptionalLong.empty()), timeline, EmbeddedLab::currentMicros, this::nodes);
        hosts = new CopyOnWriteArrayList<>(
                addresses.hosts().stream().map(LabHost::new).toList());
        network = new LabNetwork(hosts);
        context = new LabProcess.LabContext(timeline, bus, network, EmbeddedLab::currentMicros);
        for (Candidate node : addresses.nodes()) {
            servers.add(newProcess(host(node.host()), node.address(), false));
        }
        for (Candidate node : setup.sentinels()) {
            sentinels.add(newProcess(host(node.host()), node.address(), true));
        }
    }

    private LabProcess newProcess(LabHost host, NodeAddress address, boolean isSentinel) throws IOException {
        Path files = folder.folder(host.name() + "-" + address.port());
        LabCore core = isSentinel ? setup.sentinel(address, files) : setup.server(address, files);
        return new LabProcess(host, address, files, core, context);
    }

    /**
     * Starts the nodes and lets them find each other; returns when every node of a cluster says {@code cluster_state:ok}, or every Sentinel knows all others.
     *
     * @throws LabStartException with the reason and a remedy; nothing is left behind then
     */
    public static EmbeddedLab start(LabOptions options) throws LabStartException {
        return start(options, LabTransport.PLAIN);
    }

    /** Starts a lab that may use TLS. See {@link #start(LabOptions)}. */
    public static EmbeddedLab start(LabOptions options, LabTransport transport) throws LabStartException {
        LabAddresses addresses = LabAddresses.choose(options);
        EmbeddedLab lab = create(options, addresses, transport);
        boolean started = false;
        try {
            Runtime.getRuntime().addShutdownHook(lab.hook);
            lab.startAll();
            lab.setup.form((address, id) -> lab.findProcess(
                            process -> process.address().hostAndPort().equals(address.hostAndPort()),
                            address.hostAndPort())
                    .identified(id));
            started = true;
            return lab;
        } catch (IOException failure) {
            throw new LabStartException("The lab could not be formed: " + failure.getMessage(), failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new LabStartException("Interrupted while the lab was started", interrupted);
        } finally {
            if (!started) {
                lab.close();
            }
        }
    }

    private static EmbeddedLab create(LabOptions options, LabAddresses addresses, LabTransport transport)
            throws LabStartException {
        try {
            return new EmbeddedLab(options, addresses, transport, TempFolder.create());
        } catch (IOException failure) {
            throw new LabStartException(
                    "No folder for the lab's files could be made: " + failure.getMessage(), failure);
        }
    }

    private void startAll() throws LabStartException, InterruptedException {
        try (ExecutorService starters = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Void>> starts = new ArrayList<>();
            for (LabProcess process : allProcesses()) {
                starts.add(starters.submit((Callable<Void>) () -> {
                    process.start();
                    return null;
                }));
            }
            for (Future<Void> start : starts) {
                start.get();
            }
        } catch (ExecutionException failure) {
            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            throw new LabStartException("A node of the lab could not be started: " + cause.getMessage(), cause);
        }
    }

    /** Hosts in the order of their numbers. */
    public List<Host> hosts() {
        List<String> used =
                allProcesses().stream().map(process -> process.host().name()).toList();
        List<Host> all = hosts.stream().map(LabHost::describe).toList();
        int first = addresses.hosts().size();
        // an added host is there as long as it has a node
        return Stream.concat(
                        all.stream().limit(first), all.stream().skip(first).filter(host -> used.contains(host.name())))
                .toList();
    }

    /** Where the servers and Sentinels were that {@link #removeNode} has ended. No later node gets such an address. */
    public List<NodeAddress> removed() {
        return List.copyOf(removed);
    }

    /** Nodes in the order of host and port, with the state of their processes. Cheap; from any thread. */
    @Override
    public List<LabNode> nodes() {
        return servers.stream().map(LabProcess::describe).toList();
    }

    /** Sentinels, with the state of their processes; none in a cluster. */
    public List<LabNode> sentinels() {
        return sentinels.stream().map(LabProcess::describe).toList();
    }

    private List<LabProcess> allProcesses() {
        return Stream.concat(servers.stream(), sentinels.stream()).toList();
    }

    /** Hosts with the state that follows from their nodes. Cheap; from any thread. */
    public List<HostStatus> hostStatuses() {
        List<LabNode> nodes = nodes();
        return hosts().stream()
                .map(host -> status(
                        host,
                        nodes.stream().filter(node -> node.host().equals(host)).toList()))
                .toList();
    }

    private static HostStatus status(Host host, List<LabNode> nodes) {
        ProcessState state = ProcessState.RUNNING;
        for (ProcessState common : List.of(ProcessState.KILLED, ProcessState.PAUSED)) {
            if (!nodes.isEmpty() && nodes.stream().allMatch(node -> node.state() == common)) {
                state = common;
            }
        }
        long sinceMicros = nodes.stream().mapToLong(LabNode::sinceMicros).max().orElse(0);
        return new HostStatus(
                host, state, sinceMicros, nodes.stream().map(LabNode::id).toList());
    }

    /** Client addresses of all nodes. */
    public List<NodeAddress> seeds() {
        return servers.stream().map(LabProcess::address).toList();
    }

    /** Bus messages, process changes, faults and the nodes' trace events; grows while the lab lives. */
    public RecordedTimeline timeline() {
        return timeline;
    }

    /** The lab's clock: Unix time in microseconds. */
    public long nowMicros() {
        return currentMicros();
    }

    private static long currentMicros() {
        Instant now = Instant.now();
        return TimeUnit.SECONDS.toMicros(now.getEpochSecond()) + now.getNano() / 1_000;
    }

    /** Where the files of the lab are; it is deleted when the lab is closed. */
    public Path folder() {
        return folder.path();
    }

    @Override
    public CompletionStage<Void> inject(Fault fault) {
        return onFaultThread(() -> {
            carryOut(fault);
            actions.injected(fault);
            return null;
        });
    }

    @Override
    public CompletionStage<NodeAddress> startNode(String host) {
        return onFaultThread(() -> startAdditional(host, false));
    }

    @Override
    public CompletionStage<NodeAddress> startSentinel(String host) {
        return onFaultThread(() -> startAdditional(host, true));
    }

    @Override
    public CompletionStage<Void> removeNode(NodeAddress node) {
        return onFaultThread(() -> {
            LabProcess process =
                    findProcess(one -> one.address().hostAndPort().equals(node.hostAndPort()), node.hostAndPort());
            actions.removed(node);
            removed.add(process.address());
            servers.remove(process);
            sentinels.remove(process);
            process.end();
            return null;
        });
    }

    @Override
    public Optional<LabActions> actions() {
        return Optional.of(actions);
    }

    @Override
    public void isolate() {
        network.closeBorder();
    }

    @Override
    public Reach reach(NodeAddress server) {
        if (network.leadsTo(server.host(), server.port())) {
            return Reach.OPEN;
        }
        boolean isOurs = allProcesses().stream()
                .anyMatch(process -> process.address().hostAndPort().equals(server.hostAndPort()));
        return isOurs ? Reach.DOWN : Reach.OUTSIDE;
    }

    private NodeAddress startAdditional(String name, boolean isSentinel) throws IOException, NodeStartException {
        if (name.equals(Lab.nextHost(hosts.stream().map(LabHost::describe).toList()))) {
            String next = LabAddresses.next(hosts.stream().map(LabHost::address).toList());
            hosts.add(new LabHost(
                    new Host(name, addresses.isShared() ? hosts.getFirst().address() : next)));
        }
        LabHost host = host(name);
        powerOn(host);
        NodeAddress address = nextFreeAddress(host.address(), isSentinel);
        LabProcess process = newProcess(host, address, isSentinel);
        process.start();
        try {
            process.identified(isSentinel ? setup.identifySentinel(address) : setup.identify(address));
        } catch (IOException failure) {
            process.kill();
            throw failure;
        }
        (isSentinel ? sentinels : servers).add(process);
        actions.started(name, address, isSentinel);
        return address;
    }

    /** The first free address after the last port of the host's servers, or of its Sentinels. */
    private NodeAddress nextFreeAddress(String ip, boolean isSentinel) {
        int last = (isSentinel ? sentinels : servers)
                .stream()
                        .map(LabProcess::address)
                        .filter(address -> address.host().equals(ip))
                        .mapToInt(NodeAddress::port)
                        .max()
                        .orElse(addresses.nodes().getFirst().address().port()
                                + (isSentinel ? LabOptions.SENTINEL_PORT_OFFSET : 0)
                                - 1);
        return LabPorts.nextFreeAfter(
                new NodeAddress(ip, last, 0),
                !isSentinel,
                port -> hosts.stream().anyMatch(host -> host.address().equals(ip) && host.owns(port)));
    }

    private <T> CompletionStage<T> onFaultThread(Callable<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        try {
            faultThread.execute(() -> {
                try {
                    done.complete(work.call());
                } catch (IOException | NodeStartException failure) {
                    done.completeExceptionally(new IllegalStateException(failure.getMessage(), failure));
                } catch (Exception failure) {
                    done.completeExceptionally(failure);
                }
            });
        } catch (java.util.concurrent.RejectedExecutionException closed) {
            done.completeExceptionally(new IllegalStateException("The lab is closed", closed));
        }
        return done;
    }

    private void carryOut(Fault fault) throws NodeStartException {
        switch (fault) {
            case Fault.Lasting lasting -> {
                change(lasting);
                timeline.append(new TraceEvent.FaultInjected(currentMicros(), fault));
            }
            case Fault.OfProcesses ofProcesses -> carryOut(ofProcesses);
        }
    }

    private void change(Fault.Lasting lasting) {
        switch (lasting) {
            case Fault.OfNetwork ofNetwork -> network.change(ofNetwork);
            case Fault.OfDisk ofDisk -> host(ofDisk.host()).disk().change(HostDisk.after(ofDisk));
            case Fault.OfClock clock ->
                throw new IllegalStateException(
                        "All hosts of this lab have the clock of this machine. In a simulation each has its own");
        }
    }

    private void carryOut(Fault.OfProcesses ofProcesses) throws NodeStartException {
        ProcessFaults<NodeStartException, LabProcess> processFaults = new ProcessFaults<>(hosts(), allProcesses());
        List<LabProcess> targets = processFaults.targets(ofProcesses);
        timeline.append(new TraceEvent.FaultInjected(currentMicros(), ofProcesses));
        if (ofProcesses instanceof Fault.HealAll) {
            network.heal();
            allProcesses().stream().filter(LabProcess::hasFullDisk).forEach(LabProcess::restartIfItExitsSoon);
            hosts.forEach(host -> host.disk().change(HostDisk.GOOD));
        } else if (ofProcesses instanceof Fault.MoveHost move) {
            targets.forEach(LabProcess::end);
            move(host(move.host()), targets);
        } else if (ofProcesses instanceof Fault.PowerOffHost off) {
            host(off.host()).setPower(false);
            targets.forEach(LabProcess::powerOff);
            return;
        } else if (ofProcesses.change() == Fault.Change.KILL) {
            // the nodes of a host die together, although each takes a while to end
            targets.forEach(LabProcess::halt);
            targets.forEach(LabProcess::end);
            return;
        }
        for (LabProcess target : targets) {
            if (ofProcesses.change() == Fault.Change.BOOT || ofProcesses.change() == Fault.Change.HEAL) {
                powerOn(host(target.host().name()));
            }
            ProcessFaults.carryOut(ofProcesses.change(), target);
        }
    }

    /** Ends a power cut. The host resets the connections that its peers still hold. */
    private void powerOn(LabHost host) {
        if (!host.hasPower()) {
            allProcesses().stream()
                    .filter(process -> process.host().name().equals(host.name()))
                    .forEach(LabProcess::end);
            host.setPower(true);
        }
    }

    /** Gives a host a new IP address. If the system has none left, its processes get new ports instead, which also changes their addresses. */
    private void move(LabHost host, List<LabProcess> own) {
        String next = LabAddresses.next(hosts.stream().map(LabHost::address).toList());
        if (!addresses.isShared() && LabPorts.exists(next)) {
            host.moveTo(next);
            return;
        }
        for (LabProcess process : own) {
            process.moveTo(nextFreeAddress(host.address(), sentinels.contains(process)));
        }
    }

    private LabProcess findProcess(Predicate<LabProcess> wanted, String name) {
        return allProcesses().stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No node of this lab: " + name));
    }

    private LabHost host(String name) {
        return hosts.stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No host of this lab: " + name));
    }

    /** Ends all nodes, frees their ports and removes their files. Further calls do nothing. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // The JVM is ending: the hook itself is running or about to.
        }
        release();
    }

    private synchronized void release() {
        if (released) {
            return;
        }
        released = true;
        faultThread.shutdown();
        @Nullable IOException failure = null;
        for (LabProcess process : allProcesses()) {
            process.end();
        }
        try {
            folder.close();
        } catch (IOException leftBehind) {
            failure = leftBehind;
        }
        if (failure != null) {
            System.getLogger(EmbeddedLab.class.getName())
                    .log(System.Logger.Level.WARNING, "Files of the lab are left behind", failure);
        }
    }
}
