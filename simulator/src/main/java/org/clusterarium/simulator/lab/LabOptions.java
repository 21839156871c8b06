package org.clusterarium.simulator.lab;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.watch.NewLab;

/**
 * Shape of an {@link EmbeddedLab}.
 *
 * @param hosts 1 … 100
 * @param masters 3 … 100, or with Sentinels 1 … 100; 1 without Sentinels is plain replication
 * @param replicas per master, 0 … 5
 * @param basePort first client port of every host, 1 … 55435, or with Sentinels 1 … 45435; 0 takes ports that are free
 * @param nodeTimeoutMillis {@code cluster-node-timeout}, or with Sentinels {@code down-after-milliseconds}, 100 … 600,000
 * @param answerAs the server whose behaviour the nodes have, as {@link ServerVersion#label} names it
 * @param sentinels that watch the masters, 1 … 50; 0 for a cluster or plain replication
 * @param isFormed whether the nodes of a cluster are joined; otherwise each is empty and alone
 * @param password {@code requirepass} and {@code masterauth} of the nodes of a cluster; only if the nodes are not joined yet. It serves lessons, and is not protected
 * @param quorum of the Sentinels, 1 … their number; empty for a majority
 * @param zones into which the hosts are put in turn, 1 … their number, and at most 26; empty for none
 */
public record LabOptions(
        int hosts,
        int masters,
        int replicas,
        int basePort,
        long nodeTimeoutMillis,
        String answerAs,
        int sentinels,
        boolean isFormed,
        @RecordCodec.Added Optional<String> password,
        @RecordCodec.Added Optional<Integer> quorum,
        @RecordCodec.Added Optional<Integer> zones) {
    /** Three hosts with two nodes each at 7000 and 7001. */
    public static final LabOptions DEFAULT = new LabOptions(3, 3, 1, 7000, 5_000);

    /** A master with two replicas and three Sentinels on three hosts, at 6379 and 26379. */
    public static final LabOptions SENTINELS =
            new LabOptions(3, 1, 2, 6_379, 5_000, ServerVersion.REDIS_7_0.label(), 3);

    /** The offset from a server's port to that of the Sentinel on its host, as from 6379 to 26379. */
    static final int SENTINEL_PORT_OFFSET = 20_000;

    /** Creates options for a cluster whose nodes behave like the default version, Redis 7.0. */
    public LabOptions(int hosts, int masters, int replicas, int basePort, long nodeTimeoutMillis) {
        this(hosts, masters, replicas, basePort, nodeTimeoutMillis, ServerVersion.REDIS_7_0.label());
    }

    /** A lab whose nodes know each other. */
    public LabOptions(
            int hosts,
            int masters,
            int replicas,
            int basePort,
            long nodeTimeoutMillis,
            String answerAs,
            int sentinels) {
        this(
                hosts,
                masters,
                replicas,
                basePort,
                nodeTimeoutMillis,
                answerAs,
                sentinels,
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** A cluster. */
    public LabOptions(int hosts, int masters, int replicas, int basePort, long nodeTimeoutMillis, String answerAs) {
        this(hosts, masters, replicas, basePort, nodeTimeoutMillis, answerAs, 0);
    }

    /** @throws IllegalArgumentException naming the option that is out of its range */
    public LabOptions {
        requireRange("hosts", hosts, 1, NewLab.MAX_HOSTS);
        require(
                sentinels >= 0 && sentinels <= NewLab.MAX_SENTINELS,
                "Sentinels must be 1 to " + NewLab.MAX_SENTINELS + ", not " + sentinels);
        int minMasters = sentinels > 0 || masters == 1 && isFormed ? 1 : NewLab.MIN_CLUSTER_MASTERS;
        requireRange("masters", masters, minMasters, NewLab.MAX_MASTERS);
        requireRange("replicas", replicas, 0, NewLab.MAX_REPLICAS);
        require(masters * (replicas + 1) <= NewLab.MAX_NODES, "a lab has at most " + NewLab.MAX_NODES + " nodes");
        require(
                basePort >= 0 && basePort <= NewLab.maxPort(sentinels > 0),
                "base port must be 0 (free ports) or 1 to " + NewLab.maxPort(sentinels > 0) + ", not " + basePort);
        require(
                nodeTimeoutMillis >= NewLab.MIN_TIMEOUT_MILLIS && nodeTimeoutMillis <= NewLab.MAX_TIMEOUT_MILLIS,
                "node timeout must be " + NewLab.MIN_TIMEOUT_MILLIS + " to " + NewLab.MAX_TIMEOUT_MILLIS
                        + " milliseconds, not " + nodeTimeoutMillis);
        requireRange("zones", zones.orElse(1), 1, Math.min(hosts, NewLab.MAX_ZONES));
        requireRange("quorum", quorum.orElse(1), 1, Math.max(1, sentinels));
        require(password.isEmpty() || !isFormed, "only empty servers can begin with a password");
        require(
                ServerVersion.of(answerAs) != null,
                "nodes can answer as " + String.join(", ", ServerVersion.labels()) + ", not as " + answerAs);
    }

    /**
     * The lab that a user or a lesson asks for.
     *
     * @throws IllegalArgumentException naming the option that is out of its range
     */
    public static LabOptions of(NewLab wanted) {
        boolean isWatched = wanted.kind() == NewLab.Kind.SENTINELS;
        boolean isPlain = wanted.kind() == NewLab.Kind.REPLICATION;
        require(
                isWatched || isPlain == (wanted.masters() == 1),
                "masters must be " + (isPlain ? "1" : "3 to 100") + ", not " + wanted.masters());
        LabOptions defaults = isWatched || isPlain ? SENTINELS : DEFAULT;
        return new LabOptions(
                wanted.hosts(),
                wanted.masters(),
                wanted.replicas(),
                wanted.port() > 0 ? wanted.port() : defaults.basePort(),
                wanted.timeoutMillis(),
                defaults.answerAs(),
                isWatched ? Math.max(1, wanted.sentinels()) : 0,
                wanted.kind() != NewLab.Kind.SERVERS,
                wanted.password(),
                Optional.of(wanted.quorum()).filter(quorum -> isWatched && quorum > 0),
                Optional.of(wanted.zones()).filter(zones -> zones != 0));
    }

    /**
     * The request that {@link #of} turns into such a lab, on the usual ports.
     *
     * @param seed of a simulation; empty for a lab on real sockets
     */
    public NewLab asRequest(OptionalLong seed) {
        NewLab.Kind kind = isCluster()
                ? isFormed ? NewLab.Kind.CLUSTER : NewLab.Kind.SERVERS
                : isPlainReplication() ? NewLab.Kind.REPLICATION : NewLab.Kind.SENTINELS;
        long number = seed.orElse(0);
        return new NewLab(
                kind,
                seed.isPresent(),
                hosts,
                masters,
                replicas,
                sentinels,
                (int) nodeTimeoutMillis,
                number == (int) number ? (int) number : 0,
                "",
                0,
                password,
                quorum.orElse(0),
                zones.orElse(0));
    }

    private static void require(boolean condition, String complaint) {
        if (!condition) {
            throw new IllegalArgumentException(complaint);
        }
    }

    private static void requireRange(String name, int value, int min, int max) {
        require(value >= min && value <= max, name + " must be " + min + " to " + max + ", not " + value);
    }

    /** Whether it is one master with its replicas, and no Sentinel. */
    public boolean isPlainReplication() {
        return sentinels == 0 && masters == 1;
    }

    /** Whether its servers run in cluster mode. */
    public boolean isCluster() {
        return sentinels == 0 && !isPlainReplication();
    }

    /** Names by which the Sentinels know the masters; none in a cluster. */
    public List<String> masterNames() {
        return sentinels > 0 ? SentinelFiles.names(this) : List.of();
    }

    /** Returns a copy that uses ports that are free. */
    public LabOptions onFreePorts() {
        return new LabOptions(
                hosts, masters, replicas, 0, nodeTimeoutMillis, answerAs, sentinels, isFormed, password, quorum, zones);
    }

    /** Returns a copy whose servers are empty, and do not know each other. */
    public LabOptions unformed() {
        return new LabOptions(
                hosts,
                masters,
                replicas,
                basePort,
                nodeTimeoutMillis,
                answerAs,
                sentinels,
                false,
                password,
                quorum,
                zones);
    }

    /** Returns a copy with so many zones; 0 for none. */
    public LabOptions inZones(int count) {
        return new LabOptions(
                hosts,
                masters,
                replicas,
                basePort,
                nodeTimeoutMillis,
                answerAs,
                sentinels,
                isFormed,
                password,
                quorum,
                Optional.of(count).filter(any -> any != 0));
    }

    /** The zone of the host with this number, from 0. Hosts that are added later continue the turns. */
    public Optional<String> zoneOf(int host) {
        return zones.map(count -> "zone-" + (char) ('a' + host % count));
    }

    /** The zones of the hosts of this lab, which are given in the order of their creation. */
    public FailureDomains zonesOf(List<Host> all) {
        Map<String, String> byName = new TreeMap<>();
        for (int i = 0; i < all.size(); i++) {
            String name = all.get(i).name();
            zoneOf(i).ifPresent(zone -> byName.put(name, zone));
        }
        return new FailureDomains(Map.of(), byName);
    }

    /** Gives a node of this lab its password, if it has one. */
    public void applyPassword(ConfigStore config) {
        password.ifPresent(text -> {
            config.set(Directives.REQUIREPASS, text);
            config.set(Directives.MASTERAUTH, text);
        });
    }

    ServerVersion server() {
        return Objects.requireNonNull(ServerVersion.of(answerAs));
    }

    /** The number of masters and replicas, without Sentinels. */
    public int nodes() {
        return masters * (replicas + 1);
    }

    /** The largest number of nodes on one host. */
    public int nodesPerHost() {
        return (nodes() + hosts - 1) / hosts;
    }
}
