package org.clusterarium.app.window;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.console.Jobs;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.text.ShellText;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.simulator.lab.LabTls;
import org.clusterarium.simulator.lab.LabTransport;

/** A lab without a window, until the process is told to end; the lab then cleans up in its shutdown hook. */
final class LabJob {
    private static final double NANOS_PER_SECOND = 1e9;

    private final Jobs.Console console;
    private final Rehearsal rehearsal;

    LabJob(Jobs.Console console, Rehearsal rehearsal) {
        this.console = console;
        this.rehearsal = rehearsal;
    }

    /** Returns 1 if the lab does not start; otherwise only when its thread is interrupted, or after a rehearsal. */
    int run(LabOptions options, LabTransport transport) {
        long start = System.nanoTime();
        try (EmbeddedLab lab = start(options, transport)) {
            long nanos = System.nanoTime() - start;
            console.tell(() -> json(lab, options, transport, nanos), () -> print(lab, options, transport, nanos));
            if (!rehearsal.run(lab.seeds().get(0))) {
                new CountDownLatch(1).await();
            }
        } catch (LabStartException e) {
            console.complain(String.valueOf(e.getMessage()));
            return 1;
        } catch (IOException e) {
            console.complain("The certificates cannot be saved. Choose another folder with --tls-dir. " + e);
            return 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    private static EmbeddedLab start(LabOptions options, LabTransport transport) throws LabStartException, IOException {
        if (transport instanceof LabTls tls) {
            LabCertificates.provide(tls);
        }
        return EmbeddedLab.start(options, transport);
    }

    private void print(EmbeddedLab lab, LabOptions options, LabTransport transport, long nanos) {
        PrintWriter out = console.out();
        double seconds = nanos / NANOS_PER_SECOND;
        long timeout = options.nodeTimeoutMillis();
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
                        ? "--tls --cacert " + ShellText.quoted(tls.authority().toString()) + " "
                        : "",
                first.address().host(),
                first.address().port());
        out.println("Ctrl-C ends it.");
    }

    private static void print(PrintWriter out, LabNode node, String kind) {
        out.printf(
                "  %s  %-8s  %s  %s%n", node.host().name(), kind, node.address().hostAndPort(), node.id());
    }

    private static ObjectNode json(EmbeddedLab lab, LabOptions options, LabTransport transport, long nanos) {
        ObjectNode json = new ObjectMapper().createObjectNode();
        json.put("ready", true);
        json.put("startMillis", TimeUnit.NANOSECONDS.toMillis(nanos));
        json.put("nodeTimeoutMillis", options.nodeTimeoutMillis());
        if (transport instanceof LabTls tls) {
            json.put("caFile", tls.authority().toString());
        }
        lab.nodes().forEach(node -> put(node, json.withArrayProperty("nodes")));
        lab.sentinels().forEach(node -> put(node, json.withArrayProperty("sentinels")));
        return json;
    }

    private static void put(LabNode node, ArrayNode nodes) {
        nodes.addObject()
                .put("id", node.id().value())
                .put("hostName", node.host().name())
                .put("host", node.address().host())
                .put("port", node.address().port())
                .put("busPort", node.address().busPort());
    }
}
