package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.ClientEndpoint;
import org.clusterarium.model.deployment.ClientEndpoint.Outcome;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.observe.ExpectedServers;
import org.clusterarium.model.observe.ServerIdentity;
import org.clusterarium.model.parse.ClusterSlotsParser;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Chooses where to connect for a node. The program knows a cluster node by the address in CLUSTER NODES, but clients may be sent to its host name. Like them, it
 * tries that endpoint first. The other address is the fallback. Thread-safe.
 */
public final class Endpoints {
    /** What is known of the endpoints is checked again after this time, because a window stays open while names are corrected. */
    private static final long FRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A name often fails only while its node restarts. */
    private static final long FAILURE_FRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final NodeCommand SLOTS = NodeCommand.of("CLUSTER", "SLOTS");

    private final ExpectedServers servers;

    /** The endpoint by which each node was last reached. */
    private final Map<String, NodeAddress> working = new ConcurrentHashMap<>();

    private final Map<String, Visit> visits = new ConcurrentHashMap<>();
    private volatile boolean areClientsSentToNames;
    private CompletionStage<Void> learned = CompletableFuture.completedStage(null);
    private long learnedNanos = System.nanoTime() - 2 * FRESH_NANOS;
    private volatile boolean isSlotsDenied;

    /**
     * What the latest connection to an endpoint has found.
     *
     * @param nodeId empty if no server was reached, or it does not tell
     * @param failure empty if a server was reached
     */
    private record Visit(String nodeId, String failure, long timeNanos) {}

    Endpoints(ExpectedServers servers) {
        this.servers = servers;
    }

    ExpectedServers servers() {
        return servers;
    }

    /** See {@link ClusterGateway#learnEndpoints}. CLUSTER SLOTS tells it, because clients read that, and users without CONFIG may. */
    synchronized CompletionStage<Void> learn(ClusterGateway gateway, NodeAddress node, ClusterTopology view) {
        if (!isSlotsDenied
                && System.nanoTime() - learnedNanos > FRESH_NANOS
                && view.nodes().stream()
                        .anyMatch(member ->
                                !member.hostname().isEmpty() && !member.slots().isEmpty())) {
            learnedNanos = System.nanoTime();
            learned = gateway.send(node, SLOTS)
                    .thenAccept(reply -> {
                        // each refusal goes into the server's ACL LOG
                        isSlotsDenied = reply instanceof NodeReply.Error error && error.forbidsCommand();
                        areClientsSentToNames = ClusterSlotsParser.parse(reply, node).nodes().stream()
                                .anyMatch(listed -> view.node(listed.id())
                                        .filter(member -> member.hostname()
                                                .equals(listed.address().host()))
                                        .isPresent());
                    })
                    .exceptionally(unanswered -> null);
        }
        // only the first poll waits, because the node that is asked may hang
        return areClientsSentToNames ? CompletableFuture.completedStage(null) : learned;
    }

    /** The endpoint by which a node was last reached; its own address if it never was. */
    NodeAddress lastUsed(NodeAddress node) {
        return working.getOrDefault(node.hostAndPort(), node);
    }

    /** Whether a host name has led to a node that has another address by now, as a new pod has. Its old address may be given to another node. */
    boolean hasMoved(NodeAddress node, ClusterTopology view) {
        return !lastUsed(node).hostAndPort().equals(node.hostAndPort())
                && view.myself()
                        .filter(self -> !self.address().host().isEmpty()
                                && !self.address().hostAndPort().equals(node.hostAndPort()))
                        .isPresent();
    }

    /** See {@link ClusterGateway#namedEndpoint}. */
    Optional<ClientEndpoint> check(ClusterNode node, GatewayOptions options) {
        return node.namedAddress().filter(_ -> areClientsSentToNames).map(endpoint -> {
            Visit visit = Optional.ofNullable(visits.get(endpoint.hostAndPort()))
                    .filter(last -> System.nanoTime() - last.timeNanos()
                            < (last.failure().isEmpty() ? FRESH_NANOS : FAILURE_FRESH_NANOS))
                    .orElseGet(() -> visit(endpoint, options));
            if (!visit.failure().isEmpty()) {
                return new ClientEndpoint(endpoint.hostAndPort(), Outcome.UNREACHED, visit.failure());
            }
            return isOther(visit.nodeId(), node)
                    ? new ClientEndpoint(endpoint.hostAndPort(), Outcome.OTHER_SERVER, answers(visit.nodeId()))
                    : new ClientEndpoint(endpoint.hostAndPort(), Outcome.WORKS, "");
        });
    }

    private Visit visit(NodeAddress endpoint, GatewayOptions options) {
        try {
            return note(endpoint, DirectSocket.identify(options, endpoint).nodeId(), "");
        } catch (IOException e) {
            return note(endpoint, e);
        }
    }

    /** A certificate for an IP address does not stop the clients that check no names. */
    private Visit note(NodeAddress endpoint, Throwable failure) {
        boolean isReached = FailureText.kind(failure) == TroubleKind.TLS_WRONG_NAME;
        return note(endpoint, "", isReached ? "" : FailureText.reply(failure).complaint());
    }

    private Visit note(NodeAddress endpoint, String nodeId, String failure) {
        Visit visit = new Visit(nodeId, failure, System.nanoTime());
        visits.put(endpoint.hostAndPort(), visit);
        return visit;
    }

    private static boolean isOther(String nodeId, ClusterNode node) {
        return !nodeId.isEmpty() && !nodeId.equals(node.id().value());
    }

    private static String answers(String nodeId) {
        return "node " + nodeId + " answers there";
    }

    /** Begins to connect to the node that the program knows by this address. */
    Dial dial(NodeAddress node) {
        return new Dial(node);
    }

    /** The endpoints that are tried, one after the other, for one connection. */
    final class Dial {
        private final NodeAddress node;
        private final Optional<ClusterNode> member;
        private final Deque<NodeAddress> left = new ArrayDeque<>();
        private final boolean hasChoice;
        private final SequencedMap<NodeAddress, Throwable> failures = new LinkedHashMap<>();
        private ExpectedServers.Search search;
        private boolean isAnswered;

        private Dial(NodeAddress node) {
            this.node = node;
            this.member = servers.namedMember(node);
            this.search = servers.search(node);
            left.add(node);
            // what the user has typed or mapped is used as it is
            member.flatMap(ClusterNode::namedAddress)
                    .filter(named -> !servers.isNamed(node) && !named.equals(node.withoutBus()))
                    .ifPresent(named -> {
                        NodeAddress last = working.get(node.hostAndPort());
                        if (last == null ? areClientsSentToNames : last.equals(named)) {
                            left.addFirst(named);
                        } else {
                            left.addLast(named);
                        }
                    });
            this.hasChoice = left.size() > 1;
        }

        NodeAddress node() {
            return node;
        }

        /** Where to connect now. */
        NodeAddress endpoint() {
            return left.getFirst();
        }

        /** The host name that the node announces, for its certificate; empty if it has none. */
        String announcedName() {
            // a proxy before a typed name expects that name
            boolean isTypedName = servers.isNamed(node) && !NodeAddress.IpText.isAddress(node.host());
            return isTypedName ? "" : member.map(ClusterNode::hostname).orElse("");
        }

        /** Whether a connection to the node has been made before. */
        boolean wasReached() {
            return working.containsKey(node.hostAndPort());
        }

        /** As {@link ExpectedServers.Search#accepts}. */
        boolean accepts(ServerIdentity shown) throws TroubleException {
            isAnswered = true;
            note(endpoint(), shown.nodeId(), "");
            if (hasChoice && isOther(shown.nodeId(), member.orElseThrow()) && servers.isListed(shown)) {
                throw new TroubleException(TroubleKind.NOT_A_MEMBER, answers(shown.nodeId()));
            }
            boolean isExpected = search.accepts(shown);
            if (isExpected) {
                working.put(node.hostAndPort(), endpoint());
            }
            return isExpected;
        }

        /** Notes that the endpoint has failed, and returns whether there is another to try. */
        boolean movesOn(Throwable failure) {
            NodeAddress failed = left.removeFirst();
            failures.put(failed, failure);
            if (!isAnswered) {
                note(failed, failure);
            }
            isAnswered = false;
            search = servers.search(node);
            return !left.isEmpty()
                    && switch (FailureText.kind(failure)) {
                        case UNKNOWN_HOST, NOT_A_MEMBER, SERVER_CHANGED, TLS_WRONG_NAME -> true;
                        // at an endpoint that has worked, these mean that the node is down. A second timeout would only
                        // delay that news
                        case REFUSED, TIMED_OUT, NO_ROUTE, SSH_NO_CONNECTION ->
                            !failed.equals(working.get(node.hostAndPort()));
                        default -> false;
                    };
        }

        /** Why no connection was made. A name that does not resolve says least about the node. */
        Throwable failure() {
            Throwable telling = failures.values().stream()
                    .filter(failure -> FailureText.kind(failure) != TroubleKind.UNKNOWN_HOST)
                    .findFirst()
                    .orElse(failures.firstEntry().getValue());
            if (failures.keySet().equals(Set.of(node))
                    || FailureText.reply(telling).answered()) {
                return telling;
            }
            return new FailedEndpointsException(
                    FailureText.kind(telling),
                    failures.entrySet().stream()
                            .map(one -> one.getKey().hostAndPort() + ": "
                                    + FailureText.reply(one.getValue()).complaint())
                            .collect(Collectors.joining("; ")));
        }
    }

    /** No endpoint of a node has worked. The message names each, with its reason. */
    static final class FailedEndpointsException extends IOException {
        private static final long serialVersionUID = 1L;

        private final TroubleKind kind;

        private FailedEndpointsException(TroubleKind kind, String reasons) {
            super(reasons);
            this.kind = kind;
        }

        TroubleKind kind() {
            return kind;
        }
    }
}
