package org.clusterarium.simulator.lab;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.setup.ServerConfig;
import org.clusterarium.model.setup.SetupFiles;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.NewLab;

/** Generates the initial configuration files for a lab of masters, replicas and Sentinels. */
public final class SentinelFiles {

    /** The {@code failover-timeout} of all masters of a lab. */
    public static final long FAILOVER_TIMEOUT_MILLIS = 10_000;

    private final LabOptions options;
    private final Map<String, NodeAddress> masters = new LinkedHashMap<>();
    /** The master of each replica. */
    private final Map<String, NodeAddress> masterOf = new LinkedHashMap<>();

    /** Assigns the roles, spreading each master and its replicas over as many hosts as possible. */
    public SentinelFiles(LabOptions options, LabAddresses addresses) {
        this.options = options;
        Map<String, Deque<NodeAddress>> free = new LinkedHashMap<>();
        for (Candidate node : addresses.nodes()) {
            free.computeIfAbsent(node.host(), first -> new ArrayDeque<>()).add(node.address());
        }
        for (int master = 0; master < options.masters(); master++) {
            NodeAddress first = take(addresses.hosts(), free, master);
            masters.put(SetupFiles.masterName(master), first);
            for (int copy = 1; copy <= options.replicas(); copy++) {
                masterOf.put(take(addresses.hosts(), free, master + copy).hostAndPort(), first);
            }
        }
    }

    private static NodeAddress take(List<Host> hosts, Map<String, Deque<NodeAddress>> free, int from) {
        for (int i = 0; i < hosts.size(); i++) {
            Deque<NodeAddress> there =
                    free.get(hosts.get((from + i) % hosts.size()).name());
            NodeAddress next = there == null ? null : there.poll();
            if (next != null) {
                return next;
            }
        }
        throw new IllegalStateException("There are fewer addresses than servers");
    }

    /** Names of the masters, in order. */
    static List<String> names(LabOptions options) {
        List<String> names = new ArrayList<>();
        for (int master = 0; master < options.masters(); master++) {
            names.add(SetupFiles.masterName(master));
        }
        return names;
    }

    /**
     * The configuration file of a server; one that has no part in the lab yet is a master without replicas.
     *
     * @param extraLines further lines, such as where its files are
     */
    public String server(NodeAddress address, String extraLines) {
        NodeAddress master = masterOf.get(address.hostAndPort());
        ServerConfig config = saving();
        return common(address, extraLines) + (master == null ? config : config.replicaOf(master)).text();
    }

    /** Begins the configuration of a server with the persistence of labs. */
    public static ServerConfig saving() {
        return new ServerConfig().set("appendonly", "yes").set("save", "").set("repl-diskless-sync-delay", 0);
    }

    /** The configuration file of a Sentinel. The arguments are those of {@link #server}. */
    public String sentinel(NodeAddress address, String extraLines) {
        StringBuilder text = new StringBuilder(common(address, extraLines));
        MonitorSettings settings =
                new MonitorSettings(quorum(), options.nodeTimeoutMillis(), FAILOVER_TIMEOUT_MILLIS, 1);
        masters.forEach((name, master) -> text.append(monitor(name, master, settings)));
        return text.toString();
    }

    /** The configuration lines that make a Sentinel monitor a master. */
    public static String monitor(String name, NodeAddress master, MonitorSettings settings) {
        return new ServerConfig().monitor(name, master, settings).text();
    }

    private int quorum() {
        return options.quorum().orElse(NewLab.majority(options.sentinels()));
    }

    /** The lines with which every server and Sentinel configuration begins. */
    public static String common(NodeAddress address, String extraLines) {
        return new ServerConfig()
                        .set("bind", address.host())
                        .set("bind-source-addr", address.host())
                        .set("protected-mode", "no")
                        .set("port", address.port())
                        .text()
                + extraLines;
    }

    /**
     * Whether a Sentinel has found all others and every server.
     *
     * @param info its answer to {@code INFO sentinel}
     */
    public boolean isComplete(String info) {
        String all = ",slaves=" + options.replicas() + ",sentinels=" + options.sentinels();
        return info.lines()
                        .filter(line -> line.contains("status=ok") && line.endsWith(all))
                        .count()
                == options.masters();
    }

    /** Whether a server is a master or has its link to one, by its answer to {@code INFO replication}. */
    public static boolean isLinked(String info) {
        return info.contains("role:master") || info.contains("master_link_status:up");
    }
}
