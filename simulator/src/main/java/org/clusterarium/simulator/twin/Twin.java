package org.clusterarium.simulator.twin;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.LabNames;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.watch.Variant;

/**
 * Describes a simulated copy of a real cluster: hosts, nodes with their ids, roles and slots, and settings. Its nodes start with a nodes.conf that names all others,
 * as after a power cut of the whole cluster. Keys are not copied.
 *
 * @param answerAs the server whose behaviour the nodes have, as {@link ServerVersion#label} names it
 * @param settings of all nodes, by the names of their directives
 */
public record Twin(List<Host> hosts, List<Member> members, String answerAs, Map<String, String> settings) {
    /** The directive with the node timeout. */
    public static final String NODE_TIMEOUT = "cluster-node-timeout";

    private static final long DEFAULT_TIMEOUT_MILLIS = 15_000;
    private static final int MAX_MEMBERS = InputLimit.SIMULATION_NODES.count();

    /**
     * A node.
     *
     * @param master the node itself if it is a master
     * @param host by name
     * @param configEpoch of a master, 0 of a replica
     * @param isDown whether it was dead, and is not started
     * @param name as {@link LabNames} gave it to the original; empty for a real server
     * @param noFailover true if the original is a replica that could not take over; the copy then has {@code cluster-replica-no-failover}
     */
    public record Member(
            NodeId id,
            NodeId master,
            String host,
            NodeAddress address,
            long configEpoch,
            boolean isDown,
            List<SlotRange> slots,
            @RecordCodec.Added Optional<String> name,
            @RecordCodec.Added Optional<Boolean> noFailover) {
        public Member {
            slots = List.copyOf(slots);
        }

        /** Creates a node without a name. */
        public Member(
                NodeId id,
                NodeId master,
                String host,
                NodeAddress address,
                long configEpoch,
                boolean isDown,
                List<SlotRange> slots) {
            this(id, master, host, address, configEpoch, isDown, slots, Optional.empty(), Optional.empty());
        }

        public boolean isMaster() {
            return master.equals(id);
        }

        Member withEpoch(long epoch) {
            return new Member(id, master, host, address, epoch, isDown, slots, name, noFailover);
        }
    }

    /** @throws IllegalArgumentException if the cluster cannot be simulated; the message is for people */
    public Twin {
        hosts = List.copyOf(hosts);
        members = List.copyOf(members);
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        require(!members.isEmpty(), "there is no node to simulate");
        require(ServerVersion.of(answerAs) != null, "nodes cannot answer as " + answerAs);
        Set<String> names = hosts.stream().map(Host::name).collect(Collectors.toCollection(LinkedHashSet::new));
        Set<String> addresses = new LinkedHashSet<>();
        for (Member member : members) {
            require(names.contains(member.host()), "no host " + member.host());
            require(
                    addresses.add(member.address().hostAndPort()),
                    "two nodes at " + member.address().hostAndPort());
        }
    }

    /**
     * Returns this twin after checking its size: 2000 nodes would need 6 GB of memory.
     *
     * @throws IllegalArgumentException if it is too large
     */
    Twin checkSize() {
        require(members.size() <= MAX_MEMBERS, "at most " + MAX_MEMBERS + " nodes can be simulated");
        return this;
    }

    private static void require(boolean condition, String complaint) {
        if (!condition) {
            throw new IllegalArgumentException(complaint);
        }
    }

    /**
     * Copies the cluster in a snapshot.
     *
     * @param settings as the servers report them; those that a Java node does not know are left out when it starts
     * @throws IllegalArgumentException if it has no node or is not a cluster; use {@link ReplicationTwin} for other deployments
     */
    public static Twin of(DeploymentSnapshot shown, Map<String, String> settings) {
        ClusterTopology topology = shown.topology();
        require(
                topology.nodes().isEmpty() || topology.has(Capability.SLOTS) && topology.has(Capability.BUS),
                "these servers are no cluster");
        require(!topology.has(Capability.CONSENSUS), "these servers use Raft, and simulated ones would gossip");
        require(
                topology.nodes().isEmpty() || topology.has(Capability.ELECTION),
                "these servers elect no master, and simulated ones would");
        List<Host> hosts = new ArrayList<>();
        List<Member> members = new ArrayList<>();
        Map<NodeId, ClusterNode> nodes = topology.byId();
        for (HostStatus host : shown.hosts()) {
            HostPorts places = new HostPorts(TwinAddresses.of(shown, host));
            List<ClusterNode> there = host.nodes().stream()
                    .flatMap(id -> Optional.ofNullable(nodes.get(id)).stream())
                    .filter(ClusterNode::isMember)
                    .toList();
            if (!there.isEmpty()) {
                hosts.add(places.host());
                for (ClusterNode node : there) {
                    NodeAddress address = places.next(node.address().port());
                    members.add(member(node, nodes.keySet(), host.host().name(), address, shown));
                }
            }
        }
        return new Twin(hosts, withDistinctEpochs(members), version(shown), settings).checkSize();
    }

    /** Logs do not tell the epochs of the masters. Equal ones would collide while the simulated fault is under way, and could keep a replica from winning. */
    static List<Member> withDistinctEpochs(List<Member> members) {
        long highest = members.stream().mapToLong(Member::configEpoch).max().orElse(0);
        Set<Long> taken = new HashSet<>();
        List<Member> distinct = new ArrayList<>();
        for (Member member : members) {
            boolean collides = !member.slots().isEmpty() && !taken.add(member.configEpoch());
            distinct.add(collides ? member.withEpoch(++highest) : member);
        }
        return distinct;
    }

    private static Member member(
            ClusterNode node, Set<NodeId> known, String host, NodeAddress address, DeploymentSnapshot shown) {
        boolean isDown = node.has(NodeFlag.FAIL) || shown.process(node.id()) == ProcessState.KILLED;
        return new Member(
                node.id(),
                node.masterId().filter(known::contains).orElse(node.id()),
                host,
                address,
                node.isMaster() ? node.configEpoch() : 0,
                isDown,
                node.slots().ranges(),
                new LabNames(shown.hosts()).of(node.id()),
                isBarred(node, shown) ? Optional.of(true) : Optional.empty());
    }

    /** Whether a replica may start no election, or has no link to a master that answers. A simulated one would sync at once, and hide that. */
    private static boolean isBarred(ClusterNode node, DeploymentSnapshot shown) {
        NodeStatus status = shown.nodes().get(node.id());
        boolean isCutOff = status != null
                && shown.answers(node.id())
                && !status.masterLinkUp()
                && node.masterId().filter(shown::answers).isPresent();
        // other nodes learn of a new setting only with the next heartbeat
        ClusterNode own = shown.views()
                .getOrDefault(node.id(), shown.topology())
                .node(node.id())
                .orElse(node);
        return node.isReplica() && (own.has(NodeFlag.NOFAILOVER) || isCutOff);
    }

    /** The label of the supported server version that is closest to the first version that a node reports. */
    static String version(DeploymentSnapshot shown) {
        String version = shown.nodes().values().stream()
                .map(NodeStatus::version)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        boolean isValkey = version.startsWith("valkey");
        boolean isUnknownOrOld = version.matches("|redis (7\\.0|[1-6])\\b.*");
        ServerVersion closest = isValkey
                ? ServerVersion.VALKEY_9_1
                : isUnknownOrOld ? ServerVersion.REDIS_7_0 : ServerVersion.REDIS_8_0;
        return closest.label();
    }

    /** {@code cluster-node-timeout} in milliseconds. */
    public long nodeTimeoutMillis() {
        String configured = settings.getOrDefault(NODE_TIMEOUT, "");
        return configured.matches("[0-9]{1,9}") ? Long.parseLong(configured) : DEFAULT_TIMEOUT_MILLIS;
    }

    /** Returns a copy with another value of a setting. */
    public Twin with(String name, String value) {
        Map<String, String> changed = new LinkedHashMap<>(settings);
        changed.put(name, value);
        return new Twin(hosts, members, answerAs, changed);
    }

    /**
     * Returns a copy of the cluster with the changes of a variant.
     *
     * @throws IllegalArgumentException if no replica can be on a better host; the message is for people
     */
    public Twin changed(Variant variant) {
        Twin other = (variant.isSpread() ? withReplicasSpread() : this).withMoreReplicas(variant.moreReplicas());
        return variant.timeoutMillis().isPresent()
                ? other.with(NODE_TIMEOUT, Long.toString(variant.timeoutMillis().getAsLong()))
                : other;
    }

    /** Moves each replica that shares a host with its shard to a host without that shard, if there is one. */
    private Twin withReplicasSpread() {
        List<Member> all = new ArrayList<>(members);
        for (Member one : members) {
            List<Member> others = new ArrayList<>(all);
            others.remove(one);
            Set<String> taken = hostsOf(one.master(), others);
            if (!one.isMaster() && taken.contains(one.host()) && taken.size() < hosts.size()) {
                Candidate place = placeForReplica(taken, others);
                all.set(
                        all.indexOf(one),
                        new Member(
                                one.id(),
                                one.master(),
                                place.host(),
                                place.address(),
                                0,
                                one.isDown(),
                                List.of(),
                                one.name(),
                                one.noFailover()));
            }
        }
        require(!all.equals(members), HostPorts.SPREAD_ALREADY);
        return new Twin(hosts, all, answerAs, settings);
    }

    /** Returns a copy with more replicas of every master that has slots, each on the host with the fewest nodes among those that do not have the shard yet. */
    public Twin withMoreReplicas(int number) {
        List<Member> all = new ArrayList<>(members);
        for (int i = 0; i < number; i++) {
            members.stream()
                    .filter(member -> member.isMaster() && !member.slots().isEmpty())
                    .forEach(master -> all.add(newReplica(master, all)));
        }
        return new Twin(hosts, all, answerAs, settings);
    }

    private Member newReplica(Member master, List<Member> all) {
        Candidate place = placeForReplica(hostsOf(master.id(), all), all);
        return new Member(
                AddressId.of(place.address()), master.id(), place.host(), place.address(), 0, false, List.of());
    }

    private static Set<String> hostsOf(NodeId master, List<Member> among) {
        return among.stream()
                .filter(member -> member.master().equals(master))
                .map(Member::host)
                .collect(Collectors.toSet());
    }

    private Candidate placeForReplica(Set<String> taken, List<Member> all) {
        return HostPorts.forReplica(
                hosts,
                taken,
                all.stream()
                        .map(member -> new Candidate(member.address(), member.host()))
                        .toList());
    }

    /** Whether every slot has an owner that runs. */
    public boolean isWhole() {
        int served = members.stream()
                .filter(member -> !member.isDown())
                .flatMap(member -> member.slots().stream())
                .mapToInt(SlotRange::size)
                .sum();
        return served == HashSlot.COUNT;
    }

    /** Gives the text of the file with which a member starts ({@code clusterSaveConfig}). The slots are written once for all of them. */
    public Function<Member, String> nodesConfs() {
        Map<NodeId, String> slots = new HashMap<>();
        members.forEach(member ->
                slots.put(member.id(), SlotSet.ofRanges(member.slots()).words()));
        return self -> nodesConf(self, slots);
    }

    private String nodesConf(Member self, Map<NodeId, String> slots) {
        StringBuilder text = new StringBuilder();
        Map<NodeId, Long> epochs = new HashMap<>();
        members.forEach(member -> epochs.put(member.id(), member.configEpoch()));
        long epoch = 0;
        for (Member member : members) {
            String flags = (member.equals(self) ? "myself," : "")
                    + (member.isMaster() ? "master" : "slave")
                    + (member.isDown() ? ",fail" : "");
            long masterEpoch = epochs.getOrDefault(member.master(), 0L);
            epoch = Math.max(epoch, masterEpoch);
            text.append(member.id())
                    .append(' ')
                    .append(member.address().host())
                    .append(':')
                    .append(member.address().port())
                    .append('@')
                    .append(member.address().busPort())
                    .append(' ')
                    .append(flags)
                    .append(' ')
                    .append(member.isMaster() ? "-" : member.master().value())
                    .append(" 0 1 ")
                    .append(masterEpoch)
                    .append(" connected")
                    .append(slots.get(member.id()))
                    .append('\n');
        }
        return text + "vars currentEpoch " + epoch + " lastVoteEpoch 0\n";
    }
}
