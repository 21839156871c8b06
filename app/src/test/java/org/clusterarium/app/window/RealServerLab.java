package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.text.QuotedWords;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.fault.ProcessFaults;
import org.clusterarium.simulator.lab.LabAddresses;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.SentinelFiles;
import org.clusterarium.simulator.scenario.ClusterLayout;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.Needed;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.ServerSetup;
import org.clusterarium.testservers.TestServer;

/** The lab of a lesson, made of real servers: the same hosts, roles and settings. Commands are typed into the real {@code redis-cli}. For Linux. */
final class RealServerLab implements Lab, AutoCloseable {
    /** Each lab has loopback addresses of its own, so all can use the usual ports. */
    private static final AtomicInteger LABS = new AtomicInteger();

    private final RecordedTimeline timeline = new RecordedTimeline();
    private final List<ProcessFaultTarget> servers = new CopyOnWriteArrayList<>();
    private final List<ProcessFaultTarget> all = new CopyOnWriteArrayList<>();
    private final Map<String, SmallDisk> disks = new ConcurrentHashMap<>();
    private final TestServer program;
    private final LabOptions options;
    private final Path folder;
    private final LabAddresses addresses;
    private final Optional<RealNetwork> network;
    private final List<Fault> faults;

    /** @param faults all that will be injected: some need preparation */
    RealServerLab(TestServer program, LabOptions options, List<Fault> faults, Path folder) {
        this.program = program;
        this.options = options;
        this.faults = faults;
        this.folder = folder;
        String net = "127." + (100 + Integer.getInteger("test.fork", 1)) + "." + LABS.incrementAndGet() + ".";
        Needed.address(net + 1);
        LabAddresses usual = LabAddresses.simulated(options);
        addresses = new LabAddresses(
                usual.hosts().stream()
                        .map(host -> new Host(host.name(), host.address().replace("127.0.0.", net)))
                        .toList(),
                moved(usual.nodes(), net),
                moved(usual.sentinels(), net));
        network = Optional.of(
                        new RealNetwork(hosts().stream().map(Host::address).collect(Collectors.toSet())))
                .filter(any -> faults.stream().anyMatch(Fault.OfNetwork.class::isInstance));
    }

    private static List<Candidate> moved(List<Candidate> nodes, String net) {
        return nodes.stream()
                .map(node -> new Candidate(
                        NodeAddress.of(
                                node.address().host().replace("127.0.0.", net),
                                node.address().port()),
                        node.host()))
                .toList();
    }

    static long nowMicros() {
        return System.currentTimeMillis() * 1_000;
    }

    Optional<String> password() {
        return options.password();
    }

    RecordedTimeline timeline() {
        return timeline;
    }

    List<Host> hosts() {
        return addresses.hosts();
    }

    List<NodeAddress> seeds() {
        return servers.stream().map(ProcessFaultTarget::address).toList();
    }

    List<NodeAddress> sentinels() {
        return addresses.sentinels().stream().map(Candidate::address).toList();
    }

    /** Starts all processes and introduces them. */
    void form() throws IOException {
        for (Fault fault : faults) {
            if (fault instanceof Fault.FullDisk full) {
                disks.put(full.host(), new SmallDisk(Files.createDirectories(folder.resolve(full.host()))));
            }
        }
        if (options.sentinels() > 0) {
            formGroups(new SentinelFiles(options, addresses));
            return;
        }
        for (Candidate node : addresses.nodes()) {
            startClusterNode(node);
        }
        if (options.isFormed()) {
            formCluster(ClusterLayout.plan(addresses.nodes(), options.replicas()));
        }
    }

    private void formGroups(SentinelFiles files) throws IOException {
        for (Candidate node : addresses.nodes()) {
            ProcessFaultTarget server = start(node, files.server(node.address(), ""));
            server.identified(new NodeId("%040x".formatted(servers.size())));
            servers.add(server);
        }
        // a Sentinel asks a master for its replicas every ten seconds only
        await(seeds().getFirst(), "connected_slaves:" + options.replicas(), "info", "replication");
        for (Candidate node : addresses.sentinels()) {
            start(node, files.sentinel(node.address(), ""), "--sentinel");
        }
        for (NodeAddress sentinel : sentinels()) {
            Await.until("the Sentinels know all", () -> files.isComplete(ask(sentinel, "info", "sentinel")));
        }
    }

    private void formCluster(ClusterLayout layout) {
        for (int i = 0; i < servers.size(); i++) {
            NodeAddress node = servers.get(i).address();
            layout.claims(i).forEach(words -> await(node, "OK", words));
        }
        for (int i = 0; i < servers.size(); i++) {
            NodeAddress node = servers.get(i).address();
            layout.meets(i).forEach(words -> await(node, "OK", words));
        }
        for (int i = 0; i < servers.size(); i++) {
            NodeAddress node = servers.get(i).address();
            layout.masterOf(i)
                    .map(master -> ask(master, "cluster", "myid"))
                    .ifPresent(master -> await(node, "OK", "cluster", "replicate", master));
        }
        seeds().forEach(node -> await(node, "cluster_state:ok", "cluster", "info"));
    }

    private NodeAddress startClusterNode(Candidate node) throws IOException {
        NodeAddress address = node.address();
        String settings =
                SentinelFiles.common(address, "") + """
                cluster-enabled yes
                cluster-announce-ip %s
                cluster-node-timeout %d
                appendonly yes
                save ""
                repl-diskless-sync-delay 0
                """.formatted(address.host(), options.nodeTimeoutMillis());
        settings += options.password()
                .map(text -> "requirepass " + text + "\nmasterauth " + text + "\n")
                .orElse("");
        if (network.isPresent()) {
            network.get().relay(address.host(), address.port());
            network.get().relay(address.host(), address.busPort());
            settings += "port %d\ncluster-announce-port %d\ncluster-announce-bus-port %d\n"
                    .formatted(address.port() + RealNetwork.BEHIND, address.port(), address.busPort());
        }
        ProcessFaultTarget server = start(node, settings);
        server.identified(new NodeId(ask(address, "cluster", "myid")));
        servers.add(server);
        return address;
    }

    private ProcessFaultTarget start(Candidate node, String settings, String... arguments) throws IOException {
        String name = node.host() + "-" + node.address().port();
        Path data = folder.resolve(node.host()).resolve(name);
        Optional<SmallDisk> disk = Optional.ofNullable(disks.get(node.host()));
        Path seen =
                Files.createDirectories(disk.map(own -> own.fromOutside(data)).orElse(data));
        Path file = Files.writeString(folder.resolve(name + ".conf"), settings + "dir " + data + "\n");
        List<String> command = new ArrayList<>(disk.map(SmallDisk::prefix).orElse(List.of()));
        command.addAll(List.of(program.server(), file.toString()));
        command.addAll(List.of(arguments));
        RedisProcess process = RedisProcess.launch(new ServerSetup(
                command,
                node.address(),
                seen,
                folder.resolve(name + ".log"),
                password().orElse("")));
        ProcessFaultTarget target = new ProcessFaultTarget(host(node.host()), process);
        all.add(target);
        process.awaitAnswer();
        return target;
    }

    private Host host(String name) {
        return hosts().stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void await(NodeAddress node, String wanted, String... words) {
        Await.until(
                () -> node.hostAndPort() + " says " + wanted + ", not " + ask(node, words),
                () -> ask(node, words).contains(wanted));
    }

    private String ask(NodeAddress node, String... words) {
        List<String> line = new ArrayList<>(List.of("-h", node.host(), "-p", "" + node.port()));
        password().ifPresent(text -> line.addAll(List.of("--no-auth-warning", "-a", text)));
        line.addAll(List.of(words));
        return cli(line);
    }

    /** What the real {@code redis-cli} prints in a terminal, without the quotes around texts. */
    String type(String line) {
        List<String> words = new ArrayList<>(QuotedWords.of(line));
        assertThat(words.removeFirst()).isEqualTo("redis-cli");
        words.addAll(0, List.of("--no-raw", "--no-auth-warning"));
        if (words.contains("--cluster")) {
            words.add("--cluster-yes");
        }
        return cli(words).replaceAll("^\"(.*)\"$", "$1");
    }

    private String cli(List<String> words) {
        List<String> command = new ArrayList<>(words);
        command.addFirst(program.cli());
        try {
            Process cli = new ProcessBuilder(command).redirectErrorStream(true).start();
            return new String(cli.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .replace("\r", "")
                    .strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<LabNode> nodes() {
        return servers.stream()
                .map(one -> new LabNode(Objects.requireNonNull(one.id()), one.address(), one.host(), one.state(), 0))
                .toList();
    }

    @Override
    public CompletionStage<NodeAddress> startNode(String host) {
        NodeAddress free = NodeAddress.of(host(host).address(), options.basePort() + servers.size());
        try {
            return CompletableFuture.completedStage(startClusterNode(new Candidate(free, host)));
        } catch (IOException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    @Override
    public CompletionStage<Void> inject(Fault fault) {
        timeline.append(new TraceEvent.FaultInjected(nowMicros(), fault));
        try {
            switch (fault) {
                case Fault.OfProcesses it -> signal(it);
                case Fault.Partition cut ->
                    network.orElseThrow()
                            .cut(cut.hosts().stream()
                                    .map(name -> host(name).address())
                                    .toList());
                case Fault.HealPartition healed -> network.orElseThrow().cut(List.of());
                case Fault.NetworkLatency it -> network.orElseThrow().delay((it.minMicros() + it.maxMicros()) / 2);
                case Fault.FullDisk full -> disks.get(full.host()).fill();
                case Fault.HealDisk healed -> disks.get(healed.host()).free();
                default -> throw new UnsupportedOperationException("Not built for real servers: " + fault);
            }
            return CompletableFuture.completedStage(null);
        } catch (IOException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    private void signal(Fault.OfProcesses fault) throws IOException {
        List<ProcessFaultTarget> targets = new ProcessFaults<>(hosts(), all).targets(fault);
        if (fault instanceof Fault.KillHost killed) {
            network.ifPresent(
                    lines -> lines.awaitWritesUnderWay(host(killed.host()).address()));
            // both at once: while a process ends, its delayed data would still arrive
            targets.forEach(ProcessFaultTarget::strike);
            network.ifPresent(lines -> lines.dropFrom(host(killed.host()).address()));
        }
        for (ProcessFaultTarget target : targets) {
            ProcessFaults.carryOut(fault.change(), target);
        }
        if (fault instanceof Fault.HealAll) {
            network.ifPresent(lines -> lines.delay(0));
        }
    }

    @Override
    public void close() {
        all.forEach(ProcessFaultTarget::kill);
        network.ifPresent(RealNetwork::close);
        disks.values().forEach(SmallDisk::close);
    }
}
