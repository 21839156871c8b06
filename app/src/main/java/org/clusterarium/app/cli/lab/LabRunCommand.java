package org.clusterarium.app.cli.lab;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.engine.session.FreePorts;
import org.clusterarium.app.launch.TrainingCommands;
import org.clusterarium.app.launch.WindowLauncher;
import org.clusterarium.model.deployment.DomainLines;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.text.OperatingSystem;
import org.clusterarium.model.text.ShellText;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.simulator.lab.LabTls;
import org.clusterarium.simulator.lab.LabTransport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lab run}. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = "Starts a test cluster, prints its addresses, and stops it at Ctrl-C.")
public final class LabRunCommand extends BaseCommand {
    private static final String DEFAULT_FOLDER = "clusterarium-tls";

    private static final double NANOS_PER_SECOND = 1e9;

    @Mixin
    private final LabArguments shape = new LabArguments();

    @Option(names = "--tls", description = "Use TLS for clients, replication and the cluster bus.")
    private boolean isSecured;

    @Option(
            names = "--tls-dir",
            paramLabel = "FOLDER",
            description =
                    "Use TLS with ca.crt, redis.crt and redis.key of this folder. The lab makes them if they are missing (default "
                            + DEFAULT_FOLDER + ").")
    private @Nullable Path folder;

    /** Returns only when its thread is interrupted, or after a rehearsal. When the process ends, the lab cleans up in its shutdown hook. */
    @Override
    protected int run() {
        LabOptions options = checked(shape::options);
        LabTransport transport = transport();
        long start = System.nanoTime();
        try (EmbeddedLab lab = start(options, transport)) {
            long nanos = System.nanoTime() - start;
            console.printResult(
                    () -> document(lab, options, transport, nanos), () -> print(lab, options, transport, nanos));
            if (!TrainingCommands.run(environment, lab.seeds().get(0))) {
                new CountDownLatch(1).await();
            }
        } catch (LabStartException e) {
            return fail(e);
        } catch (IOException e) {
            return console.failed("The certificates cannot be saved. Choose another folder with --tls-dir. " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    private void print(EmbeddedLab lab, LabOptions options, LabTransport transport, long nanos) {
        PrintWriter out = console.out();
        double seconds = nanos / NANOS_PER_SECOND;
        long timeout = options.nodeTimeoutMillis();
        int port = lab.seeds().getFirst().port();
        if (FreePorts.isElsewhere(options, port)) {
            out.println(FreePorts.notice(options, port));
        }
        if (lab.sentinels().isEmpty()) {
            out.printf(
                    Locale.ROOT,
                    "A cluster of %d nodes on %d hosts is up after %.2f s (cluster-node-timeout %d ms).%n",
                    options.nodes(),
                    options.hosts(),
                    seconds,
                    timeout);
        } else {
            out.printf(
                    Locale.ROOT,
                    "%d Sentinels watch %s on %d hosts after %.2f s (down-after-milliseconds %d).%n",
                    options.sentinels(),
                    String.join(", ", options.masterNames()),
                    options.hosts(),
                    seconds,
                    timeout);
        }
        lab.nodes().forEach(node -> print(out, node, "server"));
        lab.sentinels().forEach(node -> print(out, node, "Sentinel"));
        LabNode first =
                lab.sentinels().isEmpty() ? lab.nodes().get(0) : lab.sentinels().get(0);
        out.printf(
                "Connect with: redis-cli %s%s-h %s -p %d%n",
                lab.sentinels().isEmpty() ? "-c " : "",
                transport instanceof LabTls tls
                        ? "--tls --cacert "
                                + ShellText.quoted(
                                        tls.authority().toString(), OperatingSystem.of(System.getProperties()))
                                + " "
                        : "",
                first.address().host(),
                first.address().port());
        if (options.zones().isPresent()) {
            // other programs know a host by its address, which all hosts may share
            Map<String, String> zones = new TreeMap<>();
            Stream.concat(lab.nodes().stream(), lab.sentinels().stream())
                    .forEach(node -> zoneOf(node, lab, options)
                            .ifPresent(zone -> zones.put(node.address().hostAndPort(), zone)));
            out.println("Tell other commands the zones with: --zone "
                    + DomainLines.text(zones).replace(" ", "").replace("\n", " --zone "));
        }
        out.println("Ctrl-C ends it.");
    }

    private static Optional<String> zoneOf(LabNode node, EmbeddedLab lab, LabOptions options) {
        return options.zonesOf(lab.hosts()).zoneOfMachine(node.host().name());
    }

    private static void print(PrintWriter out, LabNode node, String kind) {
        out.printf(
                "  %s  %-8s  %s  %s%n", node.host().name(), kind, node.address().hostAndPort(), node.id());
    }

    private EmbeddedLab start(LabOptions options, LabTransport transport) throws LabStartException, IOException {
        if (transport instanceof LabTls tls) {
            LabCertificates.provide(tls);
        }
        return shape.hasFixedPorts()
                ? EmbeddedLab.start(options, transport)
                : FreePorts.start(options, ports -> EmbeddedLab.start(ports, transport));
    }

    private LabTransport transport() {
        if (folder != null) {
            return new LabTls(folder);
        }
        return isSecured ? new LabTls(Path.of(DEFAULT_FOLDER)) : LabTransport.PLAIN;
    }

    private static Document document(EmbeddedLab lab, LabOptions options, LabTransport transport, long nanos) {
        return new Document(
                true,
                TimeUnit.NANOSECONDS.toMillis(nanos),
                options.nodeTimeoutMillis(),
                transport instanceof LabTls tls ? Optional.of(tls.authority()) : Optional.empty(),
                lab.nodes().stream()
                        .map(node -> Node.of(node, zoneOf(node, lab, options)))
                        .toList(),
                lab.sentinels().stream()
                        .map(node -> Node.of(node, zoneOf(node, lab, options)))
                        .toList());
    }

    record Document(
            boolean ready,
            long startMillis,
            long nodeTimeoutMillis,
            Optional<Path> caFile,
            List<Node> nodes,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Node> sentinels) {}

    record Node(NodeId id, String hostName, Optional<String> zone, String host, int port, int busPort) {
        static Node of(LabNode node, Optional<String> zone) {
            NodeAddress address = node.address();
            return new Node(node.id(), node.host().name(), zone, address.host(), address.port(), address.busPort());
        }
    }

    /** {@code lab demo}. */
    @Command(
            name = "demo",
            mixinStandardHelpOptions = true,
            description = "Kills a host of a test cluster without a window. Prints what happens and saves pictures.")
    public static final class Demo extends BaseCommand {
        @Mixin
        private final LabArguments lab = new LabArguments();

        @Option(
                names = "--out",
                paramLabel = "DIR",
                description = "Folder for pictures and the recording (default clusterarium-demo).")
        private Optional<Path> folder = Optional.empty();

        @Override
        protected int run() {
            return WindowLauncher.load().runDemo(environment, console, checked(lab::options), folder);
        }
    }
}
