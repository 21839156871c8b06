package org.clusterarium.app.engine.monitor.truth;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.TestServer;

/** The network of a play on real servers: a namespace of its own, in which each host has an address, and a packet filter cuts routes. */
final class RealNetwork {
    /** The source of each connection that chooses none. */
    static final String OBSERVER = "10.0.0.100";

    static final String CLIENTS = "10.0.0.101";

    /** Servers also listen here, for the proxies that delay the observer. */
    static final String LOOPBACK = "127.0.0.1";

    private static final String HOSTS = "10.0.0.1-10.0.0.9";

    private final List<String> drops = new ArrayList<>();
    private final List<String> cutOff = new ArrayList<>();
    private final List<String> muted = new ArrayList<>();

    /** Refuses to work on the network of the machine. */
    RealNetwork() throws IOException {
        if (NetworkInterface.getByInetAddress(InetAddress.getByName(OBSERVER)) == null
                || NetworkInterface.networkInterfaces().count() > 1) {
            throw new IllegalStateException("Not in a network of its own");
        }
    }

    /** Begins a command line that runs a program in a new network. */
    static List<String> launcher() {
        TestServer.installed("nft");
        String script = TestServer.installed("ip") + " link set lo up && ip address add " + OBSERVER
                + "/24 dev lo && exec \"$@\"";
        return List.of(TestServer.installed("unshare"), "--map-root-user", "--net", "sh", "-c", script, "_");
    }

    static String host(int index) {
        return "10.0.0." + (index + 1);
    }

    /** Returns what heals it, as the other faults do. Hosts that are cut off together reach each other. */
    Runnable cutOff(String host, boolean stillHears) {
        return hold(stillHears ? muted : cutOff, List.of(host));
    }

    /** A host without power refuses no connection. */
    Runnable switchOff(String host) {
        return hold(drops, List.of("ip saddr " + host, "ip daddr " + host));
    }

    Runnable loseObserverRoute(NodeAddress to) {
        String observer = "{ " + OBSERVER + ", " + LOOPBACK + " }";
        return hold(
                drops,
                List.of(
                        "ip saddr %s ip daddr %s tcp dport %d".formatted(observer, to.host(), to.port()),
                        "ip daddr %s ip saddr %s tcp sport %d".formatted(observer, to.host(), to.port())));
    }

    private Runnable hold(List<String> faults, List<String> more) {
        faults.addAll(more);
        apply();
        return () -> {
            more.forEach(faults::remove);
            apply();
        };
    }

    private void apply() {
        List<String> rules = new ArrayList<>(drops);
        String apart = Stream.concat(cutOff.stream(), muted.stream()).distinct().collect(Collectors.joining(", "));
        if (!apart.isEmpty()) {
            rules.add("ip saddr { %1$s } ip daddr %2$s ip daddr != { %1$s }".formatted(apart, HOSTS));
        }
        if (!cutOff.isEmpty()) {
            rules.add("ip daddr { %1$s } ip saddr %2$s ip saddr != { %1$s }".formatted(apart, HOSTS));
        }
        String table = "table ip play\ndelete table ip play\n"
                + "table ip play {\nchain arrivals {\ntype filter hook input priority 0\n"
                + rules.stream().map(rule -> rule + " drop\n").collect(Collectors.joining()) + "}\n}\n";
        try {
            Process nft = new ProcessBuilder("nft", "-f", "-")
                    .redirectErrorStream(true)
                    .start();
            try (var input = nft.outputWriter()) {
                input.write(table);
            }
            String complaint = new String(nft.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!complaint.isBlank()) {
                throw new IllegalStateException(complaint);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
