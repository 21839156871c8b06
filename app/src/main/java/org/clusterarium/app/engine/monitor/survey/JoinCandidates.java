package org.clusterarium.app.engine.monitor.survey;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;

/** Checks whether servers can join a deployment, with the conditions of redis-cli ({@code redis-cli.c}, clusterManagerNodeIsEmpty). Blocks. */
public final class JoinCandidates {
    private static final Pattern LOCAL_ADDRESS = Pattern.compile("\\bladdr=\\[?([0-9a-fA-F.:]+)]?:[0-9]+\\b");

    private final ClusterGateway watcher;
    private final AddressMap routes;
    private final Consumer<AddressMap.Entry> found;

    /**
     * @param watcher a gateway that takes reachable addresses
     * @param found receives the route to a server that the cluster will know by another address
     */
    public JoinCandidates(ClusterGateway watcher, AddressMap routes, Consumer<AddressMap.Entry> found) {
        this.watcher = watcher;
        this.routes = routes;
        this.found = found;
    }

    /**
     * Checks each node of a create plan separately, because they do not know each other yet.
     *
     * @throws RefusedException if one is not the empty node that the plan was made for
     */
    public void requireEmpty(Plan plan) {
        for (PlannedNode node : plan.nodes()) {
            if (!ask(routes.reachable(node.address()), FailureDomains.NONE).id().equals(node.id())) {
                throw new RefusedException(Drift.ANOTHER_NODE, node.address().hostAndPort());
            }
        }
    }

    /** Checks a server that is to join the given deployment, which may be a cluster or not. Refuses it like {@link #ask(NodeAddress, FailureDomains)}. */
    public EmptyNode ask(ClusterTopology others, NodeAddress address, FailureDomains domains) {
        if (!others.has(Capability.BUS)) {
            return askServer(address, domains);
        }
        // the advice for a node of another cluster is CLUSTER RESET, which would harm this one
        ClusterTopology view = view(address, address.hostAndPort());
        view.myself()
                .filter(self -> view.nodes().size() > 1)
                .flatMap(self -> others.node(self.id()))
                .ifPresent(member -> {
                    throw new RefusedException(PlanObstacle.ALREADY_MEMBER, member.id());
                });
        return ask(address, domains);
    }

    /**
     * Checks that a server is an empty cluster node, and describes it for a plan.
     *
     * @param address the address at which it is reachable
     * @param domains by the addresses of the cluster's network
     * @throws RefusedException if it does not answer, is no cluster node, knows other nodes, owns slots or holds keys
     */
    public EmptyNode ask(NodeAddress address, FailureDomains domains) {
        String where = address.hostAndPort();
        ClusterNode self = requireAlone(where, view(address, where));
        if (!self.slots().isEmpty()) {
            throw new RefusedException(PlanObstacle.HAS_SLOTS, where);
        }
        NodeReply size = reply(address, "DBSIZE");
        if (!(size instanceof NodeReply.Int keys)) {
            throw unusableReply(where, size);
        }
        if (keys.value() > 0) {
            throw new RefusedException(PlanObstacle.NOT_EMPTY, where, keys.value());
        }
        return newcomer(address, self, domains);
    }

    /**
     * Checks a node that may have slots and keys, such as one that was started with its data but without its {@code nodes.conf}.
     *
     * @throws RefusedException if it does not answer, is no cluster node or knows other nodes
     */
    public EmptyNode askReturning(NodeAddress address, FailureDomains domains) {
        String where = address.hostAndPort();
        return newcomer(address, requireAlone(where, view(address, where)), domains);
    }

    private EmptyNode newcomer(NodeAddress address, ClusterNode self, FailureDomains domains) {
        String where = address.hostAndPort();
        NodeAddress known = announced(address, self.address());
        if (!known.hostAndPort().equals(where)) {
            found.accept(new AddressMap.Entry(Optional.of(self.id()), known, address.withoutBus()));
        }
        return new EmptyNode(
                self.id(),
                known,
                domains.machineOf(known),
                domains.zoneOf(known)
                        .or(() -> reply(address, "INFO", "server")
                                .text()
                                .flatMap(text -> NodeInfo.parse(text).zone())));
    }

    /**
     * As {@link #ask(NodeAddress, FailureDomains)}, for servers outside a cluster.
     *
     * @throws RefusedException if it does not answer, is a cluster node, has a master or replicas, or holds keys
     */
    private EmptyNode askServer(NodeAddress address, FailureDomains domains) {
        String where = address.hostAndPort();
        NodeReply infoReply = reply(address, "INFO");
        if (infoReply instanceof NodeReply.Unreachable lost) {
            throw new RefusedException(StepObstacle.GIVES_NO_ANSWER, where, lost.reason());
        }
        InfoReply info = InfoReply.parse(infoReply.text().orElseThrow(() -> unusableReply(where, infoReply)));
        NodeInfo figures = NodeInfo.of(info);
        if (info.number("cluster_enabled").orElse(0) != 0) {
            throw new RefusedException(PlanObstacle.IS_CLUSTER_NODE, where);
        }
        if (!figures.master() || !figures.replicas().isEmpty()) {
            throw new RefusedException(PlanObstacle.HAS_COMPANY, where);
        }
        if (figures.keys() > 0) {
            throw new RefusedException(PlanObstacle.NOT_EMPTY, where, figures.keys());
        }
        NodeAddress known = routes.announced(address).withoutBus();
        if (known.equals(address.withoutBus())
                && !IpText.isAddress(known.host())
                && info.number("tcp_port").orElse(0) == address.port()) {
            // its master will list it by another name than the one that the user has typed
            String host = configuredHost(address, "replica-announce-ip")
                    .or(() -> localAddress(watcher, address))
                    .or(() -> loopbackIp(address))
                    .orElse(address.host());
            known = new NodeAddress(host, address.port(), 0);
            if (!host.equals(address.host())) {
                found.accept(new AddressMap.Entry(Optional.of(AddressId.of(known)), known, address.withoutBus()));
            }
        }
        return new EmptyNode(
                AddressId.of(known),
                known,
                domains.machineOf(known),
                domains.zoneOf(known).or(figures::zone));
    }

    private ClusterTopology view(NodeAddress address, String where) {
        NodeReply nodes = reply(address, "CLUSTER", "NODES");
        if (nodes instanceof NodeReply.Unreachable lost) {
            throw new RefusedException(StepObstacle.GIVES_NO_ANSWER, where, lost.reason());
        }
        if (nodes.isUnknownCommand()
                || nodes instanceof NodeReply.Error failure
                        && failure.message().contains(NodeReader.CLUSTER_DISABLED)) {
            throw new RefusedException(PlanObstacle.NO_CLUSTER_NODE, where);
        }
        try {
            return ClusterNodesParser.parse(nodes.text().orElseThrow(() -> unusableReply(where, nodes)));
        } catch (MalformedReplyException e) {
            throw new RefusedException(StepObstacle.UNREADABLE, where, String.valueOf(e.getMessage()));
        }
    }

    private static RefusedException unusableReply(String where, NodeReply reply) {
        String errorText = reply.complaint();
        return switch (TroubleKind.ofError(errorText)) {
            case PASSWORD_NEEDED, WRONG_PASSWORD, PASSWORD_NOT_WANTED ->
                new RefusedException(PlanObstacle.LOGS_IN_OTHERWISE, where);
            default -> new RefusedException(PlanObstacle.TELLS_NOTHING, where, errorText);
        };
    }

    private static ClusterNode requireAlone(String where, ClusterTopology view) {
        ClusterNode self =
                view.myself().orElseThrow(() -> new RefusedException(PlanObstacle.TELLS_NOTHING, where, "MYSELF"));
        if (view.nodes().size() > 1) {
            throw new RefusedException(PlanObstacle.KNOWS_OTHERS, where);
        }
        return self;
    }

    /** Returns the address by which the cluster will know the server: the one it is configured to announce, or else the local address of incoming connections. */
    private NodeAddress announced(NodeAddress address, NodeAddress self) {
        NodeAddress mapped = routes.announced(address);
        if (!mapped.hostAndPort().equals(address.hostAndPort())) {
            return new NodeAddress(mapped.host(), mapped.port(), self.busPort());
        }
        int port = self.port() > 0 ? self.port() : address.port();
        String host = configuredHost(address, "cluster-announce-ip")
                .or(() -> localAddress(watcher, address))
                .orElse(address.host());
        return self.busPort() > 0 ? new NodeAddress(host, port, self.busPort()) : NodeAddress.of(host, port);
    }

    private Optional<String> configuredHost(NodeAddress address, String option) {
        NodeReply reply = reply(address, "CONFIG", "GET", option);
        return reply instanceof NodeReply.Array pair && pair.items().size() == 2
                ? pair.items().get(1).text().filter(host -> !host.isEmpty())
                : Optional.empty();
    }

    /** The IP address of a name of this computer, such as {@code localhost}; empty for other names. */
    private static Optional<String> loopbackIp(NodeAddress address) {
        return Optional.of(new Survey.ReaderContext(same -> same).ipText(address.machine()))
                .filter(NodeAddress::isLoopback);
    }

    /** Returns the server's local address of our connection. The address at which port forwards arrive is ignored, unless the server is on this machine. */
    public static Optional<String> localAddress(ClusterGateway gateway, NodeAddress address) {
        return gateway.ask(address, NodeCommand.of("CLIENT", "INFO"))
                .text()
                .map(LOCAL_ADDRESS::matcher)
                .filter(Matcher::find)
                .map(matcher -> matcher.group(1))
                .filter(host -> NodeAddress.isLoopback(address.host())
                        || !Set.of("127.0.0.1", "::1").contains(host));
    }

    private NodeReply reply(NodeAddress address, String name, String... arguments) {
        return watcher.ask(address, NodeCommand.of(name, arguments));
    }
}
