package org.clusterarium.simulator.lab;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.embeddednode.driver.EmbeddedNode;
import org.clusterarium.embeddednode.driver.NodeNetwork;
import org.clusterarium.model.availability.Evidence.Route;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.network.HostLines;
import org.clusterarium.simulator.network.Latency;
import org.clusterarium.simulator.network.NetworkPartition;

/**
 * The network between the hosts of a lab on real sockets. Hosts may share an IP address: the network knows the ports of their nodes, and each connection that a node
 * opens. All other connections are those of clients, and always get through. Safe from any thread.
 */
final class LabNetwork {
    private static final long NANOS_PER_MICRO = 1_000;

    private final List<LabHost> hosts;
    private final NodeRandom random = new NodeRandom(EmbeddedNode.newSeed());
    private final HostLines lines = new HostLines();
    /** The host that opened each connection that no node has accepted yet. */
    private final Map<Connection, LabHost> openers = new ConcurrentHashMap<>();

    private volatile boolean hasSlowLines;
    /** The current partition. It refers to hosts by name, because their addresses can change. */
    private volatile NetworkPartition partition = NetworkPartition.NONE;

    private volatile Fault.NetworkLatency latency = Fault.NetworkLatency.QUIET;
    private volatile boolean isBorderClosed;

    private record Connection(InetSocketAddress client, InetSocketAddress server) {}

    /**
     * Creates the network.
     *
     * @param hosts the lab's own list, which grows; it must be thread-safe
     */
    LabNetwork(List<LabHost> hosts) {
        this.hosts = hosts;
    }

    /**
     * Changes the network.
     *
     * @throws IllegalArgumentException for an unknown host
     */
    void change(Fault.OfNetwork fault) {
        switch (fault) {
            case Fault.Cut cut -> {
                cut.hosts().forEach(this::requireHost);
                partition = NetworkPartition.of(cut, Set.copyOf(cut.hosts()));
            }
            case Fault.HealPartition heal -> partition = NetworkPartition.NONE;
            case Fault.NetworkLatency other -> latency = other;
            case Fault.OfLine line -> {
                requireHost(line.host());
                change(line);
            }
        }
    }

    private void requireHost(String name) {
        if (hosts.stream().noneMatch(host -> host.name().equals(name))) {
            throw new IllegalArgumentException("No host of this lab: " + name);
        }
    }

    private synchronized void change(Fault.OfLine line) {
        lines.change(line.host(), line);
        hasSlowLines = !lines.isEmpty();
    }

    /** Removes all partitions and delays. */
    synchronized void heal() {
        partition = NetworkPartition.NONE;
        latency = Fault.NetworkLatency.QUIET;
        lines.clear();
        hasSlowLines = false;
    }

    /** From now on nodes connect to nodes of this lab only. */
    void closeBorder() {
        isBorderClosed = true;
    }

    /** Whether nodes may connect to this address. The port of a stopped node may belong to another program, so a closed border blocks it until the node is back. */
    boolean leadsTo(String ip, int port) {
        return !isBorderClosed || hosts.stream().anyMatch(host -> host.address().equals(ip) && host.listensAt(port));
    }

    /** Forgets the pending connections to a node that has ended. */
    void ended(NodeAddress node) {
        openers.keySet()
                .removeIf(waiting -> ip(waiting.server()).equals(node.host())
                        && (waiting.server().getPort() == node.port()
                                || waiting.server().getPort() == node.busPort()));
    }

    private Optional<LabHost> ownerOf(InetSocketAddress server) {
        return hosts.stream()
                .filter(host -> host.owns(server.getPort()) && host.address().equals(ip(server)))
                .findFirst();
    }

    private static String ip(InetSocketAddress address) {
        return address.getAddress().getHostAddress();
    }

    /** The network as the nodes of this host use it. */
    NodeNetwork of(LabHost own) {
        return new NodeNetwork() {
            @Override
            public Route connects(InetSocketAddress local, InetSocketAddress server) {
                Optional<LabHost> other = ownerOf(server);
                if (other.isEmpty()) {
                    return Route.DIRECT;
                }
                openers.put(new Connection(local, server), own);
                return new Line(other.get(), own.name());
            }

            @Override
            public void connectFailed(InetSocketAddress local, InetSocketAddress server) {
                openers.remove(new Connection(local, server));
            }

            @Override
            public Route accepts(InetSocketAddress client, InetSocketAddress listening) {
                LabHost other = openers.remove(new Connection(client, listening));
                return other == null ? Route.DIRECT : new Line(other, own.name());
            }

            @Override
            public boolean allowsConnectionTo(String ip, int port) {
                return LabNetwork.this.leadsTo(ip, port);
            }

            @Override
            public boolean isClosed(InetSocketAddress server) {
                return ownerOf(server)
                        .filter(host -> !host.listensAt(server.getPort()))
                        .isPresent();
            }
        };
    }

    private synchronized long drawDelayMicros(String from, String to, int bytes, Fault.NetworkLatency now) {
        long between = now.equals(Fault.NetworkLatency.QUIET) ? 0 : new Latency(now).draw(random);
        return between + lines.delayMicros(from, to, bytes, System.nanoTime() / NANOS_PER_MICRO, random);
    }

    /** The route from one host to another. Nothing arrives from a host without power, not even the answer of this system to a connect. */
    private final class Line implements NodeNetwork.Route {
        private final LabHost from;
        private final String to;

        Line(LabHost from, String to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public boolean isCut() {
            return !from.hasPower() || partition.isBetween(from.name(), to);
        }

        @Override
        public long delayMicros(int bytes) {
            Fault.NetworkLatency now = latency;
            boolean isQuick = now.equals(Fault.NetworkLatency.QUIET) && !hasSlowLines;
            return isQuick || from.name().equals(to) ? 0 : drawDelayMicros(from.name(), to, bytes, now);
        }
    }
}
