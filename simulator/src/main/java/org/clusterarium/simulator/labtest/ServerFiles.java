package org.clusterarium.simulator.labtest;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.driver.EmbeddedNode;
import org.clusterarium.embeddednode.driver.NodeTap;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.setup.ServerConfig;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.LabAddresses;
import org.clusterarium.simulator.lab.LabCore;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.SentinelFiles;

/** Prepares the servers of a test. Java nodes and real servers get the same configuration file. */
final class ServerFiles {
    /** The file that gets a real server's output. */
    static final String LOG = "server.log";

    private static final String BUS_PROTECTION = "cluster-bus-port-protected-mode";
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(15);

    private final LabOptions options;
    private final SentinelFiles group;
    private final Optional<Path> program;
    private final Path root;
    /** Whether the server knows the line that lets a cluster node start without TLS. */
    private final boolean isProtected;

    /** @param program a real server; empty for Java nodes */
    ServerFiles(LabOptions options, LabAddresses addresses, Optional<Path> program, Path root)
            throws IOException, InterruptedException {
        this.options = options;
        this.group = new SentinelFiles(options, addresses);
        this.program = program;
        this.root = root;
        isProtected = options.sentinels() == 0 && program.isPresent() && knowsBusProtection(program.get(), root);
    }

    /** Gives the option a wrong value, so that every server exits at once. Only one that knows the option names the right values. */
    private static boolean knowsBusProtection(Path program, Path root) throws IOException, InterruptedException {
        Path file = Files.writeString(root.resolve("probe.conf"), "port 0\n" + BUS_PROTECTION + " unknown\n");
        Path log = root.resolve("probe.log");
        ServerProcess.Real probe = ServerProcess.Real.start(List.of(program.toString(), file.toString()), log);
        try {
            probe.process().waitFor(PROBE_LIMIT);
        } finally {
            probe.kill();
        }
        return Files.readString(log, StandardCharsets.ISO_8859_1).contains("argument must be 'yes' or 'no'");
    }

    /**
     * Prepares a server.
     *
     * @param hidden where the server listens, behind the relay
     */
    Server server(Candidate announced, NodeAddress hidden) throws IOException {
        NodeAddress address = announced.address();
        String role = options.sentinels() > 0
                ? group.server(address, "")
                : SentinelFiles.saving()
                        .cluster(options.nodeTimeoutMillis(), isProtected)
                        .set("cluster-port", hidden.busPort())
                        .set("cluster-announce-ip", address.host())
                        .set("cluster-announce-port", address.port())
                        .set("cluster-announce-bus-port", address.busPort())
                        .text();
        // a busy disk of this machine must not add faults of its own
        ServerConfig more = new ServerConfig()
                .set("appendfsync", "no")
                .set("replica-announce-ip", address.host())
                .set("replica-announce-port", address.port())
                .set("masteruser", "default")
                .set("masterauth", Caller.signature(address));
        return prepare(announced, hidden, role + more.text(), false);
    }

    /**
     * Prepares a Sentinel.
     *
     * @param hidden where the Sentinel listens, behind the relay
     */
    Server sentinel(Candidate announced, NodeAddress hidden) throws IOException {
        NodeAddress address = announced.address();
        String name = options.masterNames().getFirst();
        ServerConfig more = new ServerConfig()
                .set("sentinel announce-ip", address.host())
                .set("sentinel announce-port", address.port())
                .set("sentinel failover-timeout", name, 2 * options.nodeTimeoutMillis())
                .set("sentinel auth-user", name, "default")
                .set("sentinel auth-pass", name, Caller.signature(address))
                .set("sentinel sentinel-user", "default")
                .set("sentinel sentinel-pass", Caller.signature(address));
        return prepare(announced, hidden, group.sentinel(address, "") + more.text(), true);
    }

    /** The lines with the hidden address come last, so they replace those with the announced one. */
    private Server prepare(Candidate address, NodeAddress hidden, String settings, boolean isSentinel)
            throws IOException {
        Path folder = Files.createDirectory(root.resolve(address.host() + "-" + hidden.port()));
        String text = settings
                + SentinelFiles.common(
                        hidden, new ServerConfig().set("dir", folder).text());
        Path file = Files.writeString(folder.resolve("server.conf"), text);
        if (program.isEmpty()) {
            LabCore core = isSentinel ? LabCore.ofSentinel(file, text) : LabCore.ofServer(file, text, options);
            return new Server(
                    address,
                    hidden,
                    folder,
                    () -> new ServerProcess.Embedded(EmbeddedNode.start(core.next(NodeTap.NONE, hidden))));
        }
        List<String> command = new ArrayList<>(List.of(program.get().toString(), file.toString()));
        if (isSentinel) {
            command.add("--sentinel");
        }
        return new Server(address, hidden, folder, () -> ServerProcess.Real.start(command, folder.resolve(LOG)));
    }
}
