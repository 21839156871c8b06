package org.clusterarium.simulator.sentinel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.clusterarium.embeddednode.node.ServerKind;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.simulator.engine.CoreFactory;
import org.clusterarium.simulator.engine.SimulatedClient;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;

/** Sets up the hosts and configuration files of a simulated Sentinel group, and checks whether all its nodes agree. */
final class SentinelGroup {
    private static final int FIRST_PORT = 6379;
    private static final int SENTINEL_PORT = 26379;
    private static final long SECOND = 1_000_000;
    private static final int HOSTS_PER_NET = 200;

    private final Simulation simulation;
    private final SentinelGroupOptions options;

    /** Adds one host for each Sentinel, and spreads each master and its replicas over as many hosts as possible. */
    SentinelGroup(Simulation simulation, SentinelGroupOptions options) {
        this.simulation = simulation;
        this.options = options;
        Map<Integer, List<Integer>> ports = new TreeMap<>();
        for (int master = 0; master < options.masters(); master++) {
            for (int copy = 0; copy <= options.replicas(); copy++) {
                ports.computeIfAbsent(hostOf(options, master, copy), host -> new ArrayList<>())
                        .add(portOf(options, master, copy));
            }
        }
        for (int host = 0; host < options.sentinels(); host++) {
            List<Integer> all = new ArrayList<>(new TreeSet<>(ports.getOrDefault(host, List.of())));
            all.add(SENTINEL_PORT);
            simulation.addHost(String.format(Locale.ROOT, "host%02d", host + 1), addressOf(host), all);
        }
    }

    private static String addressOf(int host) {
        return "10.0." + host / HOSTS_PER_NET + "." + (host % HOSTS_PER_NET + 1);
    }

    private static int hostOf(SentinelGroupOptions options, int master, int copy) {
        return (master + copy) % options.sentinels();
    }

    /** Every server has a port of its own, so that several fit on a host. */
    private static int portOf(SentinelGroupOptions options, int master, int copy) {
        return FIRST_PORT + master * (options.replicas() + 1) + copy;
    }

    /** A factory that starts each node with this group's configuration files. */
    static CoreFactory cores(SentinelGroupOptions options) {
        return new SentinelCores((ip, port) -> new SentinelCores.InitialConfig(
                port == SENTINEL_PORT ? ServerKind.SENTINEL : ServerKind.REDIS, initialFile(options, ip, port)));
    }

    private static String initialFile(SentinelGroupOptions options, String ip, int port) {
        String common = "bind " + ip + "\nprotected-mode no\nport " + port + "\n";
        if (port == SENTINEL_PORT) {
            StringBuilder text = new StringBuilder(common);
            for (int master = 0; master < options.masters(); master++) {
                text.append(String.format(
                        Locale.ROOT,
                        "sentinel monitor m%1$d %2$s %3$d %4$d%n"
                                + "sentinel down-after-milliseconds m%1$d %5$d%nsentinel failover-timeout m%1$d %6$d%n",
                        master,
                        addressOf(hostOf(options, master, 0)),
                        portOf(options, master, 0),
                        options.quorum(),
                        SentinelGroupOptions.DOWN_AFTER_MILLIS,
                        SentinelGroupOptions.FAILOVER_TIMEOUT_MILLIS));
            }
            return text.toString();
        }
        int master = (port - FIRST_PORT) / (options.replicas() + 1);
        boolean isMaster = portOf(options, master, 0) == port;
        return common + "save \"\"\nrepl-diskless-sync-delay 0\n"
                + (isMaster
                        ? ""
                        : "replicaof " + addressOf(hostOf(options, master, 0)) + " " + portOf(options, master, 0)
                                + "\n");
    }

    /** Runs until all Sentinels know each other and all servers, and agree on the masters, and all servers have the matching roles. */
    boolean awaitAgreement(long limitMicros) {
        long deadline = simulation.nowMicros() + limitMicros;
        while (!disagreement().isEmpty()) {
            if (simulation.nowMicros() > deadline) {
                return false;
            }
        }
        return true;
    }

    /** Describes where the nodes disagree; empty if all agree. Takes a virtual second. */
    String disagreement() {
        Map<String, String> answers = new TreeMap<>();
        List<SimulatedClient> clients = new ArrayList<>();
        for (SimulatedNode node : simulation.nodes()) {
            SimulatedClient client = simulation.connect(node);
            clients.add(client);
            if (node.address().port() == SENTINEL_PORT) {
                client.send(reply -> answers.put(node.toString(), reply.exact()), "INFO", "sentinel");
            } else {
                client.send(reply -> answers.put(node.toString(), role(reply)), "ROLE");
            }
        }
        simulation.runFor(SECOND);
        clients.forEach(SimulatedClient::close);
        StringBuilder wrong = new StringBuilder();
        for (int master = 0; master < options.masters(); master++) {
            wrong.append(disagreement(master, answers));
        }
        return wrong.toString();
    }

    private static String role(NodeReply reply) {
        if (!(reply instanceof NodeReply.Array role) || role.items().isEmpty()) {
            return "no answer";
        }
        List<NodeReply> items = role.items();
        if (!items.getFirst().exact().equals("slave")) {
            return items.getFirst().exact();
        }
        long port = items.get(2) instanceof NodeReply.Int number ? number.value() : 0;
        return items.get(3).exact() + " to " + items.get(1).exact() + ":" + port;
    }

    private String disagreement(int master, Map<String, String> answers) {
        TreeSet<String> seen = new TreeSet<>();
        for (SimulatedNode node : simulation.nodes()) {
            if (node.address().port() == SENTINEL_PORT) {
                seen.add(answers.getOrDefault(node.toString(), "")
                        .lines()
                        .filter(line -> line.contains("name=m" + master + ","))
                        .map(line -> line.substring(line.indexOf(':') + 1))
                        .findFirst()
                        .orElse("no answer"));
            }
        }
        String first = seen.getFirst();
        String known = ",slaves=" + options.replicas() + ",sentinels=" + options.sentinels();
        if (seen.size() > 1 || !first.contains("status=ok") || !first.endsWith(known)) {
            return "Sentinels see " + seen + "; ";
        }
        String address = first.substring(first.indexOf("address=") + 8, first.indexOf(",slaves"));
        StringBuilder wrong = new StringBuilder();
        for (int copy = 0; copy <= options.replicas(); copy++) {
            String server = addressOf(hostOf(options, master, copy)) + ":" + portOf(options, master, copy);
            String wanted = server.equals(address) ? "master" : "connected to " + address;
            String role = answers.getOrDefault(server, "no answer");
            if (!role.equals(wanted)) {
                wrong.append(server)
                        .append(" says ")
                        .append(role)
                        .append(", not ")
                        .append(wanted)
                        .append("; ");
            }
        }
        return wrong.toString();
    }
}
