package org.clusterarium.simulator.labtest;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.embeddednode.driver.EmbeddedNode;
import org.clusterarium.embeddednode.driver.NodeTap;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.LabAddresses;
import org.clusterarium.simulator.lab.LabCore;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.SentinelFiles;

/** Prepares the servers of a test. Java nodes and real servers get the same configuration file. */
final class ServerFiles {
    /** What a real server prints. */
    static final String LOG = "server.log";

    private final LabOptions options;
    private final SentinelFiles group;
    private final Optional<Path> program;
    private final Path root;
    private int made;

    /** @param program a real server; empty for Java nodes */
    ServerFiles(LabOptions options, LabAddresses addresses, Optional<Path> program, Path root) {
        this.options = options;
        this.group = new SentinelFiles(options, addresses);
        this.program = program;
        this.root = root;
    }

    Server server(NodeAddress address) throws IOException {
        String role = options.sentinels() > 0
                ? group.server(address, "")
                : SentinelFiles.common(address, "") + """
                cluster-enabled yes
                cluster-announce-ip %s
                cluster-node-timeout %d
                appendonly yes
                save ""
                repl-diskless-sync-delay 0
                """.formatted(address.host(), options.nodeTimeoutMillis());
        // a busy disk of this machine must not add faults of its own
        return prepare(address, role + "appendfsync no\nreplica-announce-ip " + address.host() + "\n", false);
    }

    Server sentinel(NodeAddress address) throws IOException {
        String more = "sentinel announce-ip %s\nsentinel failover-timeout %s %d\n"
                .formatted(address.host(), options.masterNames().getFirst(), 2 * options.nodeTimeoutMillis());
        return prepare(address, group.sentinel(address, "") + more, true);
    }

    private Server prepare(NodeAddress address, String settings, boolean isSentinel) throws IOException {
        NodeAddress hidden = new NodeAddress(ownAddress(), address.port(), address.busPort());
        Path folder = Files.createDirectory(root.resolve(hidden.host()));
        String text = settings
                + SentinelFiles.common(hidden, "dir \"" + folder.toString().replace("\\", "\\\\") + "\"\n");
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

    private String ownAddress() {
        String address = "127.0.1." + ++made;
        try {
            new ServerSocket(0, 1, InetAddress.getByName(address)).close();
            return address;
        } catch (IOException e) {
            throw new LabTestException(
                    "Each server needs a loopback address of its own, and this system lacks " + address
                            + ". On macOS, run: for n in 1 2 3 4 5 6; do sudo ifconfig lo0 alias 127.0.1.$n; done",
                    e);
        }
    }
}
