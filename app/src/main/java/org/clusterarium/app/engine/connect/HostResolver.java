package org.clusterarium.app.engine.connect;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.observe.HostAliases;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/** Resolves the host names that servers announce, to find their {@link HostAliases}. A slow name server delays only the first call for a name. Thread-safe. */
public final class HostResolver {
    private static final Duration FIRST_WAIT = Duration.ofMillis(500);

    /** A name keeps its addresses when a lookup fails, because the name of a dead container often vanishes. */
    private final Map<String, List<String>> resolved = new ConcurrentHashMap<>();

    private final Map<String, CompletableFuture<Void>> lookups = new HashMap<>();
    private final Time time;
    private final NameService service;

    /** Looks up the addresses of a name, and blocks. */
    interface NameService {
        InetAddress[] lookUp(String name) throws UnknownHostException;
    }

    /** Uses the system's name service, whose answers the Java runtime caches. */
    public HostResolver(Time time) {
        this(time, InetAddress::getAllByName);
    }

    HostResolver(Time time, NameService service) {
        this.time = time;
        this.service = service;
    }

    /**
     * Looks up the host name of an endpoint as other programs of this computer do. Never blocks; fails with {@link UnknownHostException}. Netty would ask a
     * name server by itself: on macOS not the one of a VPN, and in the Windows package a public one.
     */
    static CompletableFuture<InetSocketAddress> resolved(InetSocketAddress endpoint, Time time) {
        String host = endpoint.getHostString();
        if (!endpoint.isUnresolved() || NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            return CompletableFuture.completedFuture(endpoint);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return new InetSocketAddress(InetAddress.getByName(host), endpoint.getPort());
                    } catch (UnknownHostException unknown) {
                        throw new CompletionException(unknown);
                    }
                },
                time::startNative);
    }

    /**
     * Completes what is known about machines and zones, for polls and surveys alike.
     *
     * @param reported the {@code availability-zone} of each server that has one
     */
    public FailureDomains complete(
            FailureDomains given, ClusterTopology servers, SentinelReports sentinels, Map<NodeId, String> reported) {
        return aliases(HostAliases.members(servers, sentinels).values())
                .addTo(given)
                .withReported(servers, reported);
    }

    /** Whether both addresses have the same port, and the same host or a common IP address. */
    public boolean leadsTo(NodeAddress one, NodeAddress other) {
        if (one.port() != other.port() || one.host().equals(other.host())) {
            return one.port() == other.port();
        }
        Map<String, List<String>> known = resolve(Set.of(one.host(), other.host()));
        return !Collections.disjoint(
                known.getOrDefault(one.host(), List.of()), known.getOrDefault(other.host(), List.of()));
    }

    HostAliases aliases(Collection<NodeAddress> members) {
        return HostAliases.of(members, this::resolve);
    }

    /** Returns the IP addresses of these names, as far as they are known by now. Forgets all other names. */
    public synchronized Map<String, List<String>> resolve(Set<String> names) {
        lookups.keySet().retainAll(names);
        boolean hasNewNames = lookups.size() < names.size();
        names.forEach(name -> lookups.compute(
                name,
                (same, last) -> last == null || last.isDone()
                        ? CompletableFuture.runAsync(() -> lookUp(name), time::startNative)
                        : last));
        if (hasNewNames) {
            time.awaitAtMost(
                    FIRST_WAIT, CompletableFuture.allOf(lookups.values().toArray(CompletableFuture<?>[]::new)));
        }
        resolved.keySet().retainAll(names);
        return Map.copyOf(resolved);
    }

    private void lookUp(String name) {
        try {
            resolved.put(
                    name,
                    Stream.of(service.lookUp(name))
                            .map(NetUtil::toAddressString)
                            .toList());
        } catch (UnknownHostException unknown) {
            resolved.putIfAbsent(name, List.of());
        }
    }
}
