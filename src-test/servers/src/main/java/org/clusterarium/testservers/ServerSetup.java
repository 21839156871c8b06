package org.clusterarium.testservers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;

/**
 * How to start one server process, and how to reach it.
 *
 * @param command the whole command line
 * @param folder where the server keeps its data
 * @param log the file to which its output is appended
 * @param password what clients authenticate with; empty for none
 */
public record ServerSetup(List<String> command, NodeAddress address, Path folder, Path log, String password) {
    /** A server without password and snapshots. The options come last, so they override the others. */
    public static ServerSetup of(List<String> program, NodeAddress address, Path folder, String... options) {
        List<String> common = List.of(
                "--port", "" + address.port(), "--bind", address.host(), "--save", "", "--dir", folder.toString());
        List<String> command = Stream.of(program, common, List.of(options))
                .flatMap(List::stream)
                .toList();
        return new ServerSetup(command, address, folder, folder.resolve("log"), "");
    }

    /** The command line of a real server that starts a full sync at once. By default a master waits five seconds for more replicas. */
    static List<String> withoutSyncDelay(TestServer version) {
        List<String> command = new ArrayList<>(List.of(version.server(), "--repl-diskless-sync-delay", "0"));
        if (version == TestServer.REDIS_8_12) {
            // it would not start as a cluster node without TLS
            command.addAll(List.of("--cluster-bus-port-protected-mode", "no"));
        }
        return command;
    }

    /** The command line of the Java node; skips the test if its jar is not built. */
    static List<String> javaNode() {
        Path jar = Path.of("../embedded-node/target/clusterarium-node.jar");
        Needed.that(Files.exists(jar), "the node's jar is not built: run mvn package or verify, not test");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m", "-jar", jar.toString());
    }

    static Path temporaryFolder() {
        try {
            return Files.createTempDirectory("clusterarium-real-redis");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
