package org.clusterarium.simulator.lab;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.NewLab;

/** Generates the initial configuration files for a lab of masters, replicas and Sentinels. */
public final class SentinelFiles {
    private static final String NAME = SentinelPlanner.FIRST_NAME;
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
            masters.put(name(master), first);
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

    private static String name(int master) {
        return master == 0 ? NAME : NAME + (master + 1);
    }

    /** Names of the masters, in order. */
    static List<String> names(LabOptions options) {
        List<String> names = new ArrayList<>();
        for (int master = 0; master < options.masters(); master++) {
            names.add(name(master));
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
        return common(address, extraLines) + "appendonly yes\nsave \"\"\nrepl-diskless-sync-delay 0\n"
                + (master == null ? "" : "replicaof " + master.host() + " " + master.port() + "\n");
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
        StringBuilder text = new StringBuilder("sentinel monitor " + name + " " + master.host() + " " + master.port()
                + " " + settings.quorum() + "\n");
        settings.byOption().forEach((option, value) -> {
            if (!option.equals("quorum")) {
                text.append("sentinel " + option + " " + name + " " + value + "\n");
            }
        });
        return text.toString();
    }

    private int quorum() {
        return options.quorum().orElse(NewLab.majority(options.sentinels()));
    }

    /** The lines with which every server and Sentinel configuration begins. */
    public static String common(NodeAddress address, String extraLines) {
        return "bind " + address.host() + "\nbind-source-addr " + address.host() + "\nprotected-mode no\nport "
                + address.port() + "\n" + extraLines;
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
