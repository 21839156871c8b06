package org.clusterarium.model.setup;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.setup.SetupException.Mistake;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;
import org.clusterarium.model.watch.NewLab;

/**
 * The servers that a user wants to run. Texts from the user reach files, paths and commands, so each must have its plain form.
 *
 * @param server product and version, such as {@code redis 8.12}
 * @param hosts names or IP addresses
 * @param port the first port of each host
 * @param sentinelPort the first port of each host's Sentinels
 * @param maxMemory of each server, such as {@code 4gb}
 */
public record Setup(
        String server, List<String> hosts, Layout layout, int port, int sentinelPort, String maxMemory, Runner runner) {
    public static final String DEFAULT_MEMORY = "1gb";
    public static final int SENTINEL_PORT = 26_379;
    private static final int MAX_PORT = 65_535;
    /** The servers do not run as root. */
    private static final int MIN_PORT = 1_024;

    private static final int BUS_OFFSET = 10_000;

    /** What starts the servers. */
    public enum Runner {
        SYSTEMD,
        COMPOSE
    }

    /**
     * The numbers of servers. Several masters without Sentinels are a cluster.
     *
     * @param replicas of each master
     */
    public record Layout(int masters, int replicas, int sentinels) {
        public static final Layout CLUSTER = new Layout(3, 1, 0);
        public static final Layout SENTINELS = new Layout(1, 2, 3);

        /** @throws SetupException if a number is out of its range */
        public Layout {
            require(
                    masters >= 1 && masters <= NewLab.MAX_MASTERS && (masters != 2 || sentinels > 0),
                    Mistake.MASTERS,
                    masters);
            require(replicas >= 0 && replicas <= NewLab.MAX_REPLICAS, Mistake.REPLICAS, replicas);
            require(
                    sentinels == 0 || sentinels >= 3 && sentinels <= NewLab.MAX_SENTINELS && replicas > 0,
                    Mistake.SENTINELS,
                    sentinels);
        }

        public boolean isCluster() {
            return masters > 1 && sentinels == 0;
        }

        public int usualPort() {
            return isCluster() ? 7_000 : 6_379;
        }
    }

    /** @throws SetupException for the first wrong value */
    public Setup {
        String typed = server;
        server = ReportedVersion.typed(typed)
                .map(wanted -> ReportedVersion.withProduct(wanted, "redis "))
                .filter(Setup::isSupported)
                .orElseThrow(() -> new SetupException(Mistake.SERVER, typed));
        hosts = hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).toList();
        requireHosts(hosts);
        require(maxMemory.matches("[1-9][0-9]{0,6}[mMgG][bB]"), Mistake.MEMORY, maxMemory);
        int servers = (layout.masters() * (layout.replicas() + 1) + hosts.size() - 1) / hosts.size();
        int sentinels = (layout.sentinels() + hosts.size() - 1) / hosts.size();
        require(
                port >= MIN_PORT && port <= MAX_PORT + 1 - servers - (layout.isCluster() ? BUS_OFFSET : 0),
                Mistake.PORT,
                port);
        boolean isApart = sentinelPort >= port + servers || sentinelPort + sentinels <= port;
        require(
                sentinels == 0 || isApart && sentinelPort >= MIN_PORT && sentinelPort <= MAX_PORT + 1 - sentinels,
                Mistake.PORT,
                sentinelPort);
    }

    private static boolean isSupported(String server) {
        return ReportedVersion.named(server)
                .filter(version -> switch (version.product()) {
                    case REDIS -> version.isAtLeast(6, 0);
                    case VALKEY -> version.isAtLeast(7, 2);
                    case CLUSTERARIUM -> false;
                })
                .isPresent();
    }

    private static void requireHosts(List<String> hosts) {
        require(!hosts.isEmpty(), Mistake.NO_HOSTS, "");
        for (String host : hosts) {
            boolean isName = host.matches("[a-z0-9]([a-z0-9_.-]{0,251}[a-z0-9])?") && !host.matches("[0-9.]+");
            boolean isAddress = host.matches("[0-9a-f.:]+") && !host.matches("[0.:]+") && IpText.isAddress(host);
            require(isName || isAddress, Mistake.HOST, host);
            require(hosts.indexOf(host) == hosts.lastIndexOf(host), Mistake.HOST_TWICE, host);
            require(
                    !NodeAddress.isLoopback(host) || hosts.stream().allMatch(NodeAddress::isLoopback),
                    Mistake.LOOPBACK,
                    host);
        }
    }

    private static void require(boolean holds, Mistake mistake, Object value) {
        if (!holds) {
            throw new SetupException(mistake, value);
        }
    }

    ReportedVersion version() {
        return ReportedVersion.named(server).orElseThrow();
    }

    /** {@code redis} or {@code valkey}. */
    String product() {
        return server.substring(0, server.indexOf(' '));
    }

    /** All masters and replicas. The hosts take turns, so that neighbours in this list are on different hosts. */
    public List<NodeAddress> servers() {
        return inTurns(layout.masters() * (layout.replicas() + 1), port);
    }

    public List<NodeAddress> sentinels() {
        return inTurns(layout.sentinels(), sentinelPort);
    }

    private List<NodeAddress> inTurns(int count, int firstPort) {
        return IntStream.range(0, count)
                .mapToObj(i -> new NodeAddress(hosts.get(i % hosts.size()), firstPort + i / hosts.size(), 0))
                .toList();
    }

    /** The servers of each shard, the master first. Empty for a cluster, whose plan assigns the roles. */
    List<List<NodeAddress>> shards() {
        List<List<NodeAddress>> shards = new ArrayList<>();
        List<String> hostsOfMasters = new ArrayList<>();
        int size = layout.replicas() + 1;
        for (int i = 0; i < layout.masters() && !layout.isCluster(); i++) {
            List<NodeAddress> shard = servers().subList(i * size, (i + 1) * size).stream()
                    .sorted(Comparator.comparingInt(node -> Collections.frequency(hostsOfMasters, node.host())))
                    .toList();
            hostsOfMasters.add(shard.get(0).host());
            shards.add(shard);
        }
        return shards;
    }

    /** The ports of a host that clients and the other hosts must reach. */
    public List<Integer> clientPorts(String host) {
        return Stream.concat(servers().stream(), sentinels().stream())
                .filter(node -> node.host().equals(host))
                .map(NodeAddress::port)
                .toList();
    }

    /** The ports of a host that only the other hosts may reach. */
    public List<Integer> busPorts(String host) {
        return clientPorts(host).stream()
                .filter(any -> layout.isCluster())
                .map(client -> client + BUS_OFFSET)
                .toList();
    }

    /** The hosts that get a server or a Sentinel. */
    public List<String> usedHosts() {
        return hosts.stream().filter(host -> !clientPorts(host).isEmpty()).toList();
    }
}
