package org.clusterarium.model.topology;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Sentinel's report on a master that it monitors.
 *
 * @param name by which clients ask for it
 * @param configEpoch of the failover that made it the master; where two Sentinels name different addresses, the later epoch is right
 * @param failoverState such as {@code wait_start}; empty while this Sentinel leads no failover
 * @param infoMillis since the Sentinel last read the server's INFO
 * @param isReplica whether the server reports its role as replica
 * @param replicas that it knows, the dead ones too
 * @param sentinels that it knows besides itself, the dead ones too
 */
public record MasterReport(
        String name,
        InstanceReport instance,
        MonitorSettings settings,
        long configEpoch,
        String failoverState,
        long infoMillis,
        boolean isReplica,
        List<ReplicaReport> replicas,
        List<InstanceReport> sentinels) {
    public MasterReport {
        replicas = List.copyOf(replicas);
        sentinels = List.copyOf(sentinels);
    }

    /** Returns a copy in which the Sentinel knows other replicas and Sentinels. */
    public MasterReport withPeers(List<ReplicaReport> otherReplicas, List<InstanceReport> otherSentinels) {
        return new MasterReport(
                name,
                instance,
                settings,
                configEpoch,
                failoverState,
                infoMillis,
                isReplica,
                otherReplicas,
                otherSentinels);
    }

    /** All Sentinels that count when a leader is elected: itself, and those that it knows, dead or alive. */
    public int voters() {
        return sentinels.size() + 1;
    }

    /** The number of votes that a Sentinel needs to become the leader. Only the leader may fail over. */
    public int majority() {
        return voters() / 2 + 1;
    }

    /** Whether a server is this master, or a replica that the Sentinel knows. */
    public boolean has(NodeAddress server) {
        return servers().stream().anyMatch(one -> one.hostAndPort().equals(server.hostAndPort()));
    }

    /** The Sentinel's report on the replica at this address. */
    public Optional<ReplicaReport> replica(NodeAddress address) {
        return replicas.stream()
                .filter(one -> one.instance().address().hostAndPort().equals(address.hostAndPort()))
                .findFirst();
    }

    /** The addresses of this master and of the replicas that the Sentinel knows. */
    public List<NodeAddress> servers() {
        return Stream.concat(Stream.of(instance), replicas.stream().map(ReplicaReport::instance))
                .map(InstanceReport::address)
                .toList();
    }

    /** The addresses of a live server that this Sentinel lists more than once, such as by host name and by IP address; empty if there is none. */
    List<NodeAddress> listedTwice() {
        Map<String, NodeAddress> byRunId = new LinkedHashMap<>(Map.of(instance.id(), instance.address()));
        for (ReplicaReport replica : replicas) {
            InstanceReport server = replica.instance();
            NodeAddress first = server.isUsable() && !server.id().isEmpty()
                    ? byRunId.putIfAbsent(server.id(), server.address())
                    : null;
            if (first != null && !first.equals(server.address())) {
                return List.of(first, server.address());
            }
        }
        return List.of();
    }

    /** Replicas that this Sentinel could promote, its first choice first. */
    public List<ReplicaReport> promotableReplicas() {
        return ReplicaFitness.promotableReplicas(this);
    }

    /** Whether this Sentinel leads a failover, and has chosen the replica. One that can promote none repeats the earlier states again and again. */
    public boolean hasChosenReplica() {
        return !List.of("", "wait_start", "select_slave").contains(failoverState);
    }

    /** The server to which this Sentinel sends clients. The leader of a failover names the promoted replica before it lists it as the master ({@code sentinel.c}, sentinelGetCurrentMasterAddress). */
    public InstanceReport announced() {
        return replicas.stream()
                .map(ReplicaReport::instance)
                .filter(replica ->
                        failoverState.equals("reconf_slaves") && replica.flags().contains("promoted"))
                .findFirst()
                .orElse(instance);
    }

    /** Whether both name the same address, or the same process. */
    public boolean namesSameServer(MasterReport other) {
        return instance.address().hostAndPort().equals(other.instance.address().hostAndPort())
                || !instance.id().isEmpty() && instance.id().equals(other.instance.id());
    }

    /** The number of Sentinels that this one reaches, including itself. */
    public int usableSentinels() {
        return 1 + (int) sentinels.stream().filter(InstanceReport::isUsable).count();
    }

    /** The number of Sentinels that a failover needs: the quorum to agree that the master is down, and the majority to elect a leader. */
    public int neededSentinels() {
        return Math.max(majority(), settings.quorum());
    }

    /**
     * How a Sentinel watches a master, as {@code SENTINEL SET} changes it.
     *
     * @param quorum how many Sentinels must agree that the master is down
     * @param downAfterMillis how long the master may give no valid reply before it counts as down
     * @param failoverTimeoutMillis for each phase of a failover; after twice that another one may begin
     * @param parallelSyncs how many replicas sync with a new master at once
     */
    public record MonitorSettings(int quorum, long downAfterMillis, long failoverTimeoutMillis, int parallelSyncs) {
        /** The values by the names of the options. */
        public Map<String, String> byOption() {
            Map<String, String> values = new LinkedHashMap<>();
            values.put("quorum", Integer.toString(quorum));
            values.put("down-after-milliseconds", Long.toString(downAfterMillis));
            values.put("failover-timeout", Long.toString(failoverTimeoutMillis));
            values.put("parallel-syncs", Integer.toString(parallelSyncs));
            return values;
        }
    }
}
