package org.clusterarium.test.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.ServerSetup;

/**
 * How tests start the Java node: the jar as it is delivered. Tests start hundreds, which live for seconds: each reads
 * the classes from an archive that the first left, and compiles only quickly, which saves more than half of the processor time of a start.
 */
public final class JavaNode {
    /** The Java of the tests; that of the PATH can be too old. */
    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final List<String> QUICK =
            List.of(JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xlog:cds=off", "-Xlog:cds+dynamic=off");
    private static final int TIMEOUT_SECONDS = 60;

    private JavaNode() {}

    /**
     * The words before the configuration file.
     *
     * @param options more of them for the virtual machine
     */
    public static List<String> command(String... options) {
        return command("-XX:SharedArchiveFile=" + Archive.FILE, List.of(options));
    }

    private static List<String> command(String archive, List<String> options) {
        return Stream.of(
                        QUICK, options, List.of(archive, "-jar", Tools.nodeJar().toString()))
                .flatMap(List::stream)
                .toList();
    }

    /** Made by whoever needs it first; holds nothing else, because others wait for it while it is made. */
    private static final class Archive {
        static final Path FILE = archive();
    }

    /** Made once for each jar; a java that cannot read it starts without. */
    private static Path archive() {
        Path jar = Tools.nodeJar();
        Path folder = jar.resolveSibling("test-archives");
        try {
            Path file = folder.resolve(Files.getLastModifiedTime(jar).toMillis() + ".jsa");
            if (!Files.exists(file)) {
                Path work = Files.createTempDirectory(Files.createDirectories(folder), "making");
                Files.move(make(work), file, StandardCopyOption.ATOMIC_MOVE);
            }
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** By a node that serves a few commands and shuts down. */
    private static Path make(Path folder) throws IOException {
        int port = FreePorts.next(1);
        Path configuration = Files.writeString(folder.resolve("redis.conf"), """
                port %d
                dir %s
                cluster-enabled yes
                appendonly yes
                """.formatted(port, folder));
        Path archive = folder.resolve("classes.jsa");
        List<String> words = new ArrayList<>(command("-XX:ArchiveClassesAtExit=" + archive, List.of()));
        words.add(configuration.toString());
        Path log = folder.resolve("out.txt");
        try (RedisProcess node =
                RedisProcess.launch(new ServerSetup(words, NodeAddress.of("127.0.0.1", port), folder, log, ""))) {
            Await.until("port " + port + " answers", TIMEOUT_SECONDS, () -> serves(port));
            node.ask("SHUTDOWN", "NOSAVE");
            Await.until("the node has exited", () -> !node.isAlive());
            if (!Files.exists(archive)) {
                throw new IOException("no archive: " + node.log());
            }
        }
        return archive;
    }

    private static boolean serves(int port) {
        try (RespClient client = new RespClient(port, "")) {
            client.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            client.call("CLUSTER", "NODES");
            return "PONG".equals(client.call("PING"));
        } catch (IOException notYet) {
            return false;
        }
    }
}
