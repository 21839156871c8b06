package org.clusterarium.model.serverlog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Finds the lines that prove two names to mean the same server. Without such a line a server keeps two names, because a wrong link would make a story false. */
final class IdentityLinks {
    /** Two servers log the two ends of one request within this time. */
    private static final long SAME_MOMENT_MICROS = 1_200_000;

    private static final int DEFAULT_PORT = 6379;

    /** A marker among the ids of failed nodes: a failover was requested, so an election does not prove that the master has failed. */
    private static final String MANUAL_FAILOVER = "";

    private static final Pattern ID_WITH_ADDRESS = Pattern.compile("([0-9a-f]{40}) \\(([^)\\s]+:\\d{1,5})\\)");
    private static final Pattern SENTINEL = Pattern.compile("sentinel ([0-9a-f]{40}) .*");

    private final Identities identities = new Identities();
    private final List<LoggedServer> servers;

    /** The logs by the replication ids that their servers had as masters. */
    private final Map<String, LoggedServer> replicationIds = new HashMap<>();

    /** The replicas that each server has synced. They pass its replication id on to their own replicas. */
    private final Map<LoggedServer, Set<NodeAddress>> syncedReplicas = new HashMap<>();

    private final Map<Long, Set<String>> candidatesByEpoch = new HashMap<>();
    private final Map<LoggedServer, Set<NodeAddress>> mentionedAddresses = new HashMap<>();
    /** For each replica, the masters that it has connected to, by time. */
    private final Map<LoggedServer, TreeMap<Long, NodeAddress>> connects = new HashMap<>();

    private final TreeMap<Long, List<Request>> requests = new TreeMap<>();

    /** A line in which a server names another one that has just done something: asked for a sync, or become a master. */
    private record Request(LoggedServer by, RemarkKind kind, NodeAddress about) {}

    private IdentityLinks(List<LoggedServer> servers) {
        this.servers = servers;
    }

    /** @param described the reply to CLUSTER NODES, or an empty one */
    static Identities find(List<LoggedServer> servers, ClusterTopology described) {
        IdentityLinks links = new IdentityLinks(servers);
        Identities identities = links.identities;
        for (ClusterNode node : described.nodes()) {
            if (!node.address().host().isEmpty()) {
                identities.link(identities.withId(node.id().value()), identities.at(node.address()));
            }
        }
        servers.forEach(links::linkOwnNames);
        servers.forEach(server -> server.remarks().forEach(remark -> links.collect(server, remark)));
        servers.forEach(links::linkByPort);
        // two rounds, because one link can prove another
        for (int round = 0; round < 2; round++) {
            servers.forEach(links::linkByMessages);
        }
        servers.forEach(server -> links.linkByFileName(server, described));
        identities.makeNamesUnique();
        return identities;
    }

    private void linkOwnNames(LoggedServer server) {
        identities.of(server);
        if (server.id != null) {
            identities.link(identities.of(server), identities.withId(server.id));
        }
        if (!server.ip.isEmpty()
                && server.port != 0
                && identities.of(server).addresses.isEmpty()) {
            linkTo(server, new NodeAddress(server.ip, server.port, 0));
        }
    }

    private void collect(LoggedServer server, Remark remark) {
        switch (remark.kind()) {
            case OWN_REPLICATION_ID -> {
                // a replica in a chain calls the id of its master its own
                if (remark.role() != 'S') {
                    replicationIds.put(remark.subject(), server);
                }
            }
            case COPY_SENT ->
                Identities.address(remark.subject())
                        .ifPresent(syncedReplicas.computeIfAbsent(server, none -> new HashSet<>())::add);
            case VOTED ->
                candidatesByEpoch
                        .computeIfAbsent(remark.number(), none -> new HashSet<>())
                        .add(remark.subject());
            case CONNECTS, ASKED, REPLICA_LOST, TOLD_TO_FOLLOW ->
                Identities.address(remark.subject()).ifPresent(address -> mention(server, remark, address));
            case EVENT -> remark.event().subject().ifPresent(address -> mention(server, remark, address));
            default -> {}
        }
        if (remark.subject().length() == NodeId.LENGTH) {
            // Valkey writes the address behind an id
            for (Matcher both = ID_WITH_ADDRESS.matcher(remark.quote().text()); both.find(); ) {
                Identity node = identities.withId(both.group(1));
                identities.at(both.group(2)).ifPresent(address -> identities.link(node, address));
            }
        }
    }

    private void mention(LoggedServer server, Remark remark, NodeAddress address) {
        mentionedAddresses.computeIfAbsent(server, none -> new HashSet<>()).add(address);
        if (remark.kind() == RemarkKind.CONNECTS) {
            connects.computeIfAbsent(server, none -> new TreeMap<>()).put(remark.micros(), address);
        }
        if (remark.kind() == RemarkKind.ASKED || remark.isEvent("+promoted-slave")) {
            requests.computeIfAbsent(remark.micros(), none -> new ArrayList<>())
                    .add(new Request(server, remark.kind(), address));
        }
        Matcher sentinel = SENTINEL.matcher(remark.other());
        if (remark.kind() == RemarkKind.EVENT && sentinel.matches()) {
            identities.link(identities.withId(sentinel.group(1)), identities.at(address));
        }
    }

    /** Gives a server the only address with its port. Servers on different hosts usually share the default port, so that one proves something only on a single host. */
    private void linkByPort(LoggedServer server) {
        List<NodeAddress> all = mentionedAddresses.values().stream()
                .flatMap(Set::stream)
                .distinct()
                .toList();
        List<NodeAddress> withPort =
                all.stream().filter(address -> address.port() == server.port).toList();
        boolean isOneHost =
                all.size() > 1 && all.stream().map(NodeAddress::host).distinct().count() == 1;
        if (withPort.size() == 1
                && identities.of(server).addresses.isEmpty()
                && servers.stream().filter(other -> other.port == server.port).count() == 1
                && !mentionedAddresses.getOrDefault(server, Set.of()).contains(withPort.getFirst())
                && (server.port % 10_000 != DEFAULT_PORT || isOneHost)) {
            linkTo(server, withPort.getFirst());
        }
    }

    /** A rotated log has lost the lines that name its server. Its file is often named after the port or the host, which counts if only one node fits. */
    private void linkByFileName(LoggedServer server, ClusterTopology described) {
        if (identities.of(server).id == null && identities.of(server).addresses.isEmpty() && !server.isSentinel()) {
            only(described.nodes().stream()
                            .filter(node -> isNamedAfter(
                                    server, Integer.toString(node.address().port()))))
                    .or(() -> only(described.nodes().stream()
                            .filter(node -> isNamedAfter(server, node.address().host()))))
                    .filter(node -> servers.stream()
                                    .filter(other -> other.name().equals(server.name()))
                                    .count()
                            == 1)
                    .filter(node -> !mentionedAddresses
                            .getOrDefault(server, Set.of())
                            .contains(node.address().withoutBus()))
                    .ifPresent(node -> linkTo(server, node.address()));
        }
    }

    private static boolean isNamedAfter(LoggedServer server, String part) {
        return !part.isEmpty() && server.name().matches("(.*\\D)?" + Pattern.quote(part) + "(\\D.*)?");
    }

    private void linkByMessages(LoggedServer server) {
        NodeAddress master = null;
        Remark previous = null;
        Set<String> failed = new HashSet<>();
        for (Remark remark : server.remarks()) {
            switch (remark.kind()) {
                case CONNECTS -> {
                    master = Identities.address(remark.subject()).orElse(null);
                    if (master != null && previous != null && previous.kind() == RemarkKind.FOLLOWS) {
                        identities.link(identities.withId(previous.subject()), identities.at(master));
                    }
                }
                case STARTING, FOLLOWS, WON, TAKEOVER -> master = null;
                case FULL_SYNC, MASTER_ID, SYNCED_PARTIALLY -> linkSync(server, remark, master);
                case AGREED, TOLD -> failed.add(remark.subject());
                case CLEARED -> failed.remove(remark.subject());
                case FAILOVER_REQUESTED, FAILOVER_FORCED, HANDED_OVER -> failed.add(MANUAL_FAILOVER);
                case DELAYED, ELECTION -> linkFailedMaster(master, failed);
                case EPOCH -> linkOnly(server, candidatesByEpoch.getOrDefault(remark.number(), Set.of()));
                case TOLD_TO_LEAD -> linkPromoted(server, remark);
                case EVENT -> linkOwnVote(server, previous, remark);
                default -> {}
            }
            previous = remark.kind() == RemarkKind.MASTER_LOST || remark.isEvent("+new-epoch") ? previous : remark;
        }
    }

    /** Links logs to addresses by one sync. The replication id identifies the master's log. Master and replica each log the address of the other. */
    private void linkSync(LoggedServer replica, Remark sync, @Nullable NodeAddress master) {
        if (master == null) {
            return;
        }
        LoggedServer owner = replicationIds.get(sync.subject());
        if (owner != null
                && owner != replica
                && !syncedReplicas.getOrDefault(owner, Set.of()).contains(master)) {
            linkTo(owner, master);
        }
        // a request that is close to two syncs with different masters may belong to either
        List<Request> asked = triesOtherMaster(replica, sync, master)
                ? List.of()
                : requestsNear(
                        sync,
                        RemarkKind.ASKED,
                        mayHaveJustLeftOtherMaster(replica, sync, master)
                                ? Entries.ONE_CHANGE_MICROS
                                : SAME_MOMENT_MICROS);
        only(asked.stream()
                        .filter(one -> identities.at(one.about()) == identities.of(replica))
                        .map(Request::by))
                .ifPresent(log -> linkTo(log, master));
        only(asked.stream()
                        .filter(one -> identities.of(one.by()) == identities.at(master))
                        .filter(one -> coversRequest(one.by(), replica, sync))
                        .map(Request::about))
                .ifPresent(address -> linkTo(replica, address));
    }

    /** A log that begins after the replica has connected can lack its request, and show only that of another replica. */
    private boolean coversRequest(LoggedServer master, LoggedServer replica, Remark sync) {
        Long connected = connects.getOrDefault(replica, new TreeMap<>()).floorKey(sync.micros());
        return connected != null && master.fromMicros() < connected || master.beginsWithStart();
    }

    private boolean triesOtherMaster(LoggedServer replica, Remark sync, NodeAddress master) {
        return connects
                .getOrDefault(replica, new TreeMap<>())
                .subMap(sync.micros(), sync.micros() + SAME_MOMENT_MICROS)
                .values()
                .stream()
                .anyMatch(other -> !other.equals(master));
    }

    /** Whether a request shortly before this sync may have gone to another master: the replica has connected to one, or its log does not reach back so far. */
    private boolean mayHaveJustLeftOtherMaster(LoggedServer replica, Remark sync, NodeAddress master) {
        long from = sync.micros() - SAME_MOMENT_MICROS;
        return replica.fromMicros() > from && !replica.beginsWithStart()
                || connects.getOrDefault(replica, new TreeMap<>()).subMap(from, sync.micros()).values().stream()
                        .anyMatch(other -> !other.equals(master));
    }

    /** Links the only failed node id to the address of the replica's master. Without a request, a replica starts an election only if its master has failed. */
    private void linkFailedMaster(@Nullable NodeAddress master, Set<String> failed) {
        if (master != null && failed.size() == 1 && !failed.contains(MANUAL_FAILOVER)) {
            identities.link(identities.withId(failed.iterator().next()), identities.at(master));
        }
    }

    private void linkPromoted(LoggedServer server, Remark order) {
        if (order.other().contains(" name=sentinel-")
                && identities.of(server).addresses.isEmpty()) {
            only(requestsNear(order, RemarkKind.EVENT, SAME_MOMENT_MICROS).stream()
                            .map(Request::about))
                    .ifPresent(address -> linkTo(server, address));
        }
    }

    /** Takes a Sentinel's id from its vote just after {@code +try-failover}, because it then votes for itself. */
    private void linkOwnVote(LoggedServer sentinel, @Nullable Remark previous, Remark vote) {
        String candidate = vote.other().split(" ", 2)[0];
        if (vote.isEvent("+vote-for-leader")
                && candidate.matches("[0-9a-f]{40}")
                && previous != null
                && previous.isEvent("+try-failover")
                && vote.micros() - previous.micros() < SAME_MOMENT_MICROS / 10) {
            linkOnly(sentinel, Set.of(candidate));
        }
    }

    private void linkOnly(LoggedServer server, Set<String> ids) {
        only(ids.stream()).ifPresent(id -> identities.link(identities.of(server), identities.withId(id)));
    }

    private void linkTo(LoggedServer server, NodeAddress address) {
        // the middle of a chain passes on the replication id of its master, so one id can lead to two addresses
        boolean fitsPort = server.port == 0
                ? identities.of(server).addresses.stream().allMatch(known -> known.port() == address.port())
                : server.port == address.port();
        if (fitsPort) {
            identities.link(identities.of(server), identities.at(address));
        }
    }

    private List<Request> requestsNear(Remark remark, RemarkKind kind, long maxEarlierMicros) {
        return requests
                .subMap(remark.micros() - maxEarlierMicros, remark.micros() + SAME_MOMENT_MICROS)
                .values()
                .stream()
                .flatMap(List::stream)
                .filter(request -> request.kind() == kind)
                .toList();
    }

    private static <T> Optional<T> only(Stream<T> values) {
        List<T> distinct = values.distinct().limit(2).toList();
        return distinct.size() == 1 ? Optional.of(distinct.getFirst()) : Optional.empty();
    }
}
