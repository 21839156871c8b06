package org.clusterarium.app.engine.connect;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Decides whether an address that was only learned from other servers may receive the password. Addresses that the user named, or that received it before, are
 * trusted.
 * <ul>
 * <li>In a cluster, more than half of the members must list an address. If only one member's list is known, it is enough for one address, which then reports its own
 * list.
 * <li>Outside a cluster there is no majority, because a replica knows only its master. Two servers must list an address. One server is enough for one address at a
 * time, which is on trial until it has shown that it belongs to the deployment.
 * </ul> A server that lies, or that was named by mistake, can therefore leak the password to one address only. This holds even if the server at that address reports
 * that it is loading its data, because a fake server could say so too. Until it is ready, the other addresses wait, unless the user names a second member.
 */
final class MemberTrust {
    /** Only this many of the newest node lists count, because few old lists contain a new member. */
    private static final int MAX_LISTS = 15;

    private final Duration timeout;
    private final Set<String> trusted = new HashSet<>();
    private final Map<String, NodeList> recentLists = new LinkedHashMap<>();
    /** The latest list of every node, including lists that no longer count. An address that is only in an old list must not pass as named by the user. */
    private final Map<String, NodeList> allLists = new HashMap<>();

    /** Guessed addresses that neither the user named nor a server lists. The value says whether the address may be tried anyway. */
    private final Map<String, Boolean> guessedAddresses = new HashMap<>();

    private final Map<String, CompletableFuture<Void>> waiting = new LinkedHashMap<>();
    /** The address that received the password because a single server listed it, and has not yet shown that it belongs to the deployment. */
    private volatile Optional<String> onTrial = Optional.empty();

    private boolean isEnabled;

    /** @param timeout how long to wait for other nodes to list an address */
    MemberTrust(Duration timeout) {
        this.timeout = timeout;
    }

    /** The node list that one node reported. Its addresses are computed only when a new address must be checked. */
    private static final class NodeList {
        private final ClusterTopology view;
        private final Set<String> replicationIds;
        private final AddressMap routes;
        private Set<String> addresses = Set.of();

        NodeList(ClusterTopology view, Set<String> replicationIds, AddressMap routes) {
            this.view = view;
            this.replicationIds = replicationIds;
            this.routes = routes;
        }

        boolean has(String address) {
            return addresses().contains(address);
        }

        private Set<String> addresses() {
            if (addresses.isEmpty()) {
                addresses = view.nodes().stream()
                        .map(node -> routes.reachable(node.id(), node.address()).hostAndPort())
                        .collect(Collectors.toSet());
            }
            return addresses;
        }
    }

    /** Trusts the addresses that the user named, and turns the check on: from now on, members must confirm all other addresses. */
    synchronized void trustSeeds(Collection<NodeAddress> addresses) {
        addresses.forEach(address -> trusted.add(address.hostAndPort()));
        isEnabled = true;
    }

    /** Whether a node is known only because others list it. */
    synchronized boolean isOnlyListed(NodeAddress node) {
        String address = node.hostAndPort();
        return isEnabled
                && !trusted.contains(address)
                && (guessedAddresses.containsKey(address)
                        || allLists.values().stream().anyMatch(listed -> listed.has(address)));
    }

    /** Marks addresses that this program has guessed; see {@link org.clusterarium.model.deployment.ClusterGateway#markGuessed}. */
    synchronized void guessed(Collection<NodeAddress> addresses, boolean areLikely) {
        addresses.forEach(address -> guessedAddresses.merge(address.hostAndPort(), areLikely, Boolean::logicalOr));
    }

    /**
     * Records the node list that a node reported, and re-checks the waiting addresses.
     *
     * @param replicationIds the node's replication ids: a replica has those of its master, under any address
     * @param routes maps the listed nodes to reachable addresses
     */
    synchronized void recordView(NodeAddress by, ClusterTopology view, Set<String> replicationIds, AddressMap routes) {
        if (!isEnabled) {
            return;
        }
        String address = by.hostAndPort();
        recentLists.remove(address);
        NodeList reported = new NodeList(view, replicationIds, routes);
        if (onTrial.filter(address::equals).isPresent()
                && recentLists.values().stream().anyMatch(other -> areSameDeployment(address, reported, other))) {
            onTrial = Optional.empty();
        }
        recentLists.put(address, reported);
        allLists.put(address, reported);
        if (recentLists.size() > MAX_LISTS) {
            recentLists.remove(recentLists.keySet().iterator().next());
        }
        List.copyOf(waiting.keySet()).forEach(this::trustIfAllowed);
    }

    private static boolean areSameDeployment(String address, NodeList one, NodeList other) {
        return !Collections.disjoint(one.replicationIds, other.replicationIds)
                || one.addresses().stream().anyMatch(known -> !known.equals(address) && other.has(known));
    }

    /** Completes when the node may receive the password; fails with {@link TroubleKind#NOT_CONFIRMED} if too few other nodes list it in time. */
    CompletionStage<Void> confirmed(NodeAddress node) {
        String address = node.hostAndPort();
        CompletableFuture<Void> answer;
        synchronized (this) {
            if (!isOnlyListed(node)) {
                trusted.add(address);
                return CompletableFuture.completedStage(null);
            }
            answer = waiting.computeIfAbsent(address, any -> new CompletableFuture<>());
            trustIfAllowed(address);
        }
        return answer.copy()
                .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(over -> verdict(address));
    }

    private synchronized CompletionStage<Void> verdict(String address) {
        waiting.remove(address);
        return trusted.contains(address)
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.failedStage(new TroubleException(TroubleKind.NOT_CONFIRMED, reason(address)));
    }

    private String reason(String address) {
        List<String> by = countingLists().entrySet().stream()
                .filter(one -> one.getValue().has(address))
                .map(Map.Entry::getKey)
                .toList();
        return "listed by " + by.size() + " of " + countingLists().size() + (by.size() == 1 ? ": " + by.get(0) : "");
    }

    /** Returns the recent lists of cluster members, or all recent lists if there is no cluster. */
    private Map<String, NodeList> countingLists() {
        Map<String, NodeList> members = new LinkedHashMap<>(recentLists);
        members.values().removeIf(listed -> !listed.view.has(Capability.BUS));
        return members.isEmpty() ? recentLists : members;
    }

    private void trustIfAllowed(String address) {
        Map<String, NodeList> members = countingLists();
        boolean isCluster = members.values().stream().anyMatch(listed -> listed.view.has(Capability.BUS));
        long listedBy =
                members.values().stream().filter(listed -> listed.has(address)).count();
        boolean isConfirmed = listedBy > 1 && (!isCluster || 2 * listedBy > members.size());
        boolean isLikely = listedBy == 0
                ? guessedAddresses.getOrDefault(address, false)
                : listedBy == 1 && (!isCluster || members.size() == 1);
        boolean mayTry = isLikely && onTrial.isEmpty();
        if (isConfirmed || mayTry) {
            trusted.add(address);
            onTrial = isConfirmed ? onTrial : Optional.of(address);
            CompletableFuture<Void> answer = waiting.remove(address);
            if (answer != null) {
                answer.complete(null);
            }
        }
    }

    /** The login of all nodes, and those of single servers that have one of their own. Kept in memory only. */
    static final class Logins implements SecretSupplier {
        private final SecretSupplier usual;
        private final Map<String, Optional<NodeSecret>> own = new ConcurrentHashMap<>();

        private final MemberTrust trust;

        Logins(SecretSupplier usual, MemberTrust trust) {
            this.usual = usual;
            this.trust = trust;
        }

        @Override
        public boolean isUnconfirmed(NodeAddress node) {
            return trust.isOnlyListed(node);
        }

        @Override
        public CompletionStage<Optional<NodeSecret>> confirmedFor(NodeAddress node) {
            Optional<NodeSecret> secret = secretFor(node);
            return secret.isEmpty()
                    ? CompletableFuture.completedStage(secret)
                    : trust.confirmed(node).thenCompose(confirmed -> NodeSecret.forLogin(secret));
        }

        /**
         * Returns whether connections must log in again. Without any password they need not, and keep the commands that are on their way.
         *
         * @param secret empty for a server that asks for none
         */
        boolean set(NodeAddress node, Optional<NodeSecret> secret) {
            boolean hadSecret = secretFor(node).isPresent();
            own.put(node.hostAndPort(), secret);
            return hadSecret || secret.isPresent();
        }

        /** Goes back to the usual login. Returns whether connections must log in again. */
        boolean forget(NodeAddress node) {
            Optional<NodeSecret> before = own.remove(node.hostAndPort());
            return before != null && (before.isPresent() || secretFor(node).isPresent());
        }

        @Override
        public Optional<NodeSecret> secretFor(NodeAddress node) {
            Optional<NodeSecret> one = own.get(node.hostAndPort());
            return one == null ? usual.secretFor(node) : one;
        }
    }
}
