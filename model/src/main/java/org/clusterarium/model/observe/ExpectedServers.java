package org.clusterarium.model.observe;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.Listing;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Sighting;

/**
 * Decides whether a new connection has reached the server that is expected at its address. Thread-safe.
 *
 * <ul>
 * <li>At an address that the user has named, the first server that answers is the expected one. At an address that a member lists, it must fit that listing.
 * <li>Each later connection must reach the same server. If it reaches another, it is tried again, because a load balancer chooses anew each time.
 * <li>If the expected server is gone, its successor by a restart or a failover takes its place. A session that only watches accepts any member there.
 * </ul>
 */
public final class ExpectedServers {
    /** If so many connections in a row reach the same other server, no load balancer is at work. */
    private static final int STEADY_TRIES = 4;

    private static final int BALANCED_TRIES = 48;

    /** Only the newest listings count, because searching them takes time in a large cluster. */
    private static final int MAX_LISTINGS = 15;

    private final LongSupplier nowNanos;
    private final Map<String, Expected> expected = new HashMap<>();
    private final SequencedMap<String, Report> reports = new LinkedHashMap<>();
    private final Set<String> named = new HashSet<>();
    private final Set<String> balanced = new HashSet<>();

    /** Addresses that the user has not named, and that were reached before any member listed them, such as those of an earlier session. */
    private final Map<String, NodeAddress> unlisted = new HashMap<>();

    private int holds;

    /** @param wasMaster when it was first reached, which shows what the address is for */
    private record Expected(ServerIdentity server, long seenNanos, boolean wasMaster) {}

    /** @param isLocal whether a loopback address means the same computer for this server and for this program */
    private record Report(String by, boolean isLocal, Listing listing, AddressMap routes, long timeNanos) {
        Optional<ClusterNode> memberAt(String address) {
            return by.equals(address)
                    ? Optional.empty()
                    : listing.view().nodes().stream()
                            .filter(node -> routes.reachable(node.id(), node.address())
                                    .hostAndPort()
                                    .equals(address))
                            .findFirst();
        }
    }

    public ExpectedServers(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
    }

    /** Notes addresses that the user has typed. No listing can object to the server there. Without any, as in a lab, listings decide nothing. */
    public synchronized void name(Collection<NodeAddress> addresses) {
        addresses.forEach(address -> named.add(address.hostAndPort()));
        unlisted.keySet().removeAll(named);
    }

    /** Accepts only the expected servers and their successors, until the result is run. Work that relies on what it has read holds them. */
    public synchronized Runnable hold() {
        holds++;
        return this::release;
    }

    private synchronized void release() {
        holds--;
    }

    /** Records what the server at a reachable address lists. */
    public synchronized void record(NodeAddress by, Listing listing, AddressMap routes) {
        Expected lister = expected.get(by.hostAndPort());
        boolean isForwarded =
                lister != null && lister.server().port() != 0 && lister.server().port() != by.port();
        boolean isLocal = NodeAddress.isLoopback(by.host()) && !isForwarded;
        Report report = new Report(by.hostAndPort(), isLocal, listing, routes, nowNanos.getAsLong());
        reports.putLast(report.by(), report);
        if (reports.size() > MAX_LISTINGS) {
            reports.pollFirstEntry();
        }
        // a server that no member has vouched for must not vouch for others
        if (!unlisted.containsKey(report.by())) {
            List.copyOf(unlisted.values()).forEach(address -> reconsider(address, report));
        }
    }

    private void reconsider(NodeAddress address, Report report) {
        String key = address.hostAndPort();
        if (report.memberAt(key).isPresent()) {
            unlisted.remove(key);
            expected.computeIfPresent(key, (same, known) -> objects(report, address, known.server()) ? null : known);
        }
    }

    /**
     * The cluster node at this address, if it is known by a host name. The node's own word counts, or else that of most members, because the password goes to
     * that name.
     */
    public synchronized Optional<ClusterNode> namedMember(NodeAddress address) {
        String key = address.hostAndPort();
        List<ClusterNode> listed = reports.values().stream()
                .flatMap(report -> report.memberAt(key).stream())
                .toList();
        Predicate<Predicate<ClusterNode>> mostSay =
                claim -> 2 * listed.stream().filter(claim).count() > listed.size();
        return Optional.ofNullable(reports.get(key))
                .flatMap(own -> own.listing().view().myself())
                .filter(self -> named.contains(key)
                        || self.address().hostAndPort().equals(key)
                                && !mostSay.test(other -> !other.id().equals(self.id())))
                .or(() -> listed.stream()
                        .filter(node -> mostSay.test(other -> other.hostname().equals(node.hostname())))
                        .findFirst())
                .filter(node -> !node.hostname().isEmpty());
    }

    /** Whether the user has typed this address. */
    public synchronized boolean isNamed(NodeAddress address) {
        return named.contains(address.hostAndPort());
    }

    /** Whether a member lists a node with this id. */
    public synchronized boolean isListed(ServerIdentity shown) {
        return reports.values().stream().anyMatch(report -> shown.isMemberBy(report.listing()));
    }

    /** The commands with which the server at this address proves its identity. */
    public synchronized List<NodeCommand> questions(NodeAddress address) {
        boolean isSentinel = reports.values().stream()
                .filter(report -> !report.listing().sentinels().isEmpty())
                .anyMatch(report -> report.memberAt(address.hostAndPort())
                        .filter(node -> report.listing().sentinels().contains(node.id()))
                        .isPresent());
        return isSentinel ? ServerIdentity.SENTINEL_QUESTIONS : ServerIdentity.QUESTIONS;
    }

    /** Whether an open connection, which has shown this identity, still leads to the expected server. If not, it must prove its identity again. */
    public synchronized boolean isExpected(NodeAddress address, ServerIdentity shown) {
        Expected known = expected.get(address.hostAndPort());
        return known == null
                ? !shown.isKnown() && !shown.equals(ServerIdentity.UNAVAILABLE)
                : known.server().isSame(shown);
    }

    /** Those of these addresses at which no server has proven its identity. A proxy cannot. */
    public synchronized List<NodeAddress> unproven(List<NodeAddress> addresses) {
        return addresses.stream()
                .filter(address -> !expected.containsKey(address.hostAndPort()))
                .toList();
    }

    /** Whether connections to this address have reached different servers in turn. */
    public synchronized boolean isBalanced(NodeAddress address) {
        return balanced.contains(address.hostAndPort());
    }

    /**
     * Returns the server that is expected at an address, for storing. Empty if none has proven its identity.
     *
     * @param name the address under which to store it
     */
    public synchronized Optional<Sighting> sighting(NodeAddress address, NodeAddress name, long nowMillis) {
        String key = address.hostAndPort();
        return Optional.ofNullable(expected.get(key))
                .map(known -> new Sighting(
                        name.withoutBus(),
                        known.server().runId(),
                        known.server().nodeId(),
                        List.copyOf(histories(key, known)),
                        known.wasMaster(),
                        known.server().port(),
                        nowMillis - TimeUnit.NANOSECONDS.toMillis(nowNanos.getAsLong() - known.seenNanos())));
    }

    /** Returns whether the server at an address is the stored one, or its successor. If no server has been reached there yet, the stored one is expected from now on. */
    public synchronized boolean recall(NodeAddress address, Sighting stored, long nowMillis) {
        ServerIdentity server = new ServerIdentity(
                stored.runId(),
                stored.nodeId(),
                Set.copyOf(stored.histories()),
                stored.wasMaster(),
                stored.port(),
                Long.MAX_VALUE,
                true);
        Expected before = new Expected(
                server,
                nowNanos.getAsLong() - TimeUnit.MILLISECONDS.toNanos(nowMillis - stored.seenMillis()),
                stored.wasMaster());
        Expected now = expected.putIfAbsent(address.hostAndPort(), before);
        return now == null || now.server().isSame(server) || succeeds(now.server(), before, server.lineage());
    }

    /** Begins the search for a connection to the expected server. */
    public Search search(NodeAddress address) {
        return new Search(address);
    }

    /** The connections that are tried, one after the other, to reach the server that is expected at one address. */
    public final class Search {
        private final NodeAddress address;
        private final String key;
        private ServerIdentity last = ServerIdentity.UNKNOWN;
        private int tries;

        private Search(NodeAddress address) {
            this.address = address;
            this.key = address.hostAndPort();
        }

        /**
         * Returns true if the connection may be used, and false if another one is to be tried.
         *
         * @throws TroubleException if the address does not lead to the expected server
         */
        public boolean accepts(ServerIdentity shown) throws TroubleException {
            synchronized (ExpectedServers.this) {
                Expected known = expected.get(key);
                if (shown.equals(ServerIdentity.UNAVAILABLE)) {
                    return true;
                }
                if (known != null && known.server().isSame(shown)) {
                    if (tries > 0) {
                        balanced.add(key);
                    }
                    expected.put(key, new Expected(shown, nowNanos.getAsLong(), known.wasMaster()));
                    return true;
                }
                if (known != null && isWorthAnotherTry(shown)) {
                    return false;
                }
                adopt(shown, Optional.ofNullable(known));
                return true;
            }
        }

        private boolean isWorthAnotherTry(ServerIdentity shown) {
            if (last.isKnown() && !last.isSame(shown)) {
                balanced.add(key);
            }
            last = shown;
            return ++tries < (balanced.contains(key) ? BALANCED_TRIES : STEADY_TRIES);
        }

        private void adopt(ServerIdentity shown, Optional<Expected> before) throws TroubleException {
            if (before.filter(known -> isSuccessor(key, known, shown)).isEmpty()) {
                if (before.isPresent() && holds > 0) {
                    throw new TroubleException(
                            TroubleKind.SERVER_CHANGED,
                            key + " now has " + shown.text() + " instead of "
                                    + before.get().server().text());
                }
                requireMember(address, shown);
            }
            if (shown.isKnown()) {
                expected.put(key, new Expected(shown, nowNanos.getAsLong(), shown.isMaster()));
            } else {
                expected.remove(key);
            }
        }
    }

    private boolean isSuccessor(String address, Expected before, ServerIdentity shown) {
        // the commands for one cluster node must never reach another
        boolean isOtherNode = !shown.nodeId().isEmpty()
                && expected.values().stream().anyMatch(other -> other.server().isSame(shown));
        return !isOtherNode && succeeds(shown, before, histories(address, before));
    }

    private boolean succeeds(ServerIdentity shown, Expected before, Set<String> histories) {
        boolean isRestart =
                shown.port() == before.server().port() && shown.startedWithin(secondsSince(before.seenNanos()));
        boolean isFailover = shown.nodeId().isEmpty()
                && !Collections.disjoint(shown.lineage(), histories)
                && (shown.isMaster() || !before.wasMaster());
        return isRestart || isFailover;
    }

    /** The replication ids of a server change while its connections last, so those of its last poll count too. */
    private Set<String> histories(String address, Expected known) {
        Set<String> all = new TreeSet<>(known.server().lineage());
        Optional.ofNullable(reports.get(address))
                .ifPresent(latest -> all.addAll(latest.listing().histories()));
        return all;
    }

    private void requireMember(NodeAddress address, ServerIdentity shown) throws TroubleException {
        String key = address.hostAndPort();
        if (named.isEmpty() || named.contains(key)) {
            return;
        }
        List<Report> listers = reports.values().stream()
                .filter(report -> report.memberAt(key).isPresent())
                .toList();
        List<Report> vouched = listers.stream()
                .filter(report -> !unlisted.containsKey(report.by()))
                .toList();
        List<Report> counting = vouched.isEmpty() ? listers : vouched;
        if (counting.stream().noneMatch(report -> shown.isMemberBy(report.listing()))) {
            for (Report report : counting) {
                if (objects(report, address, shown)) {
                    throw new TroubleException(
                            TroubleKind.NOT_A_MEMBER,
                            "the server at " + key + " is not the member that " + report.by() + " lists there; it has "
                                    + shown.text());
                }
            }
        }
        if (vouched.isEmpty()) {
            unlisted.put(key, address);
        }
    }

    /** A server's facts about a member that it has lost are old, and a restart changes them. So only a current link contradicts, but a foreign loopback address needs proof. */
    private boolean objects(Report report, NodeAddress address, ServerIdentity shown) {
        Listing listing = report.listing();
        // a user who may not run CLUSTER MYID learns the node id from the first poll, which leaves out strangers
        if (shown.isMemberBy(listing) || listing.view().has(Capability.BUS) && !shown.isComplete()) {
            return false;
        }
        boolean hasFacts = listing.view().has(Capability.BUS)
                || !listing.histories().isEmpty()
                || !listing.processes().isEmpty();
        boolean isContradicted = hasFacts
                && shown.isComplete()
                && report.memberAt(address.hostAndPort())
                        .filter(listing.isLinked())
                        .isPresent()
                && !shown.startedWithin(secondsSince(report.timeNanos()));
        return isContradicted || NodeAddress.isLoopback(address.host()) && !report.isLocal();
    }

    private long secondsSince(long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nowNanos.getAsLong() - nanos);
    }
}
