package org.clusterarium.model.topology;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.topology.InstanceReport.DownState;

/**
 * The reports of all Sentinels of a deployment. They are kept separate, because Sentinels can disagree.
 *
 * @param all in order of address
 * @param trials whether each server would accept the Sentinels' failover commands; servers that were not checked are absent
 */
public record SentinelReports(List<SentinelReport> all, Map<NodeId, PromotionCheck> trials) {
    public static final SentinelReports EMPTY = new SentinelReports(List.of());

    /** The state of a failover in which the leader makes the other replicas follow the new master. */
    private static final String RECONFIGURING = "reconf_slaves";

    private static final long HALF_A_PING_MICROS = 500_000;
    /** A question to a silent Sentinel fails after this time. */
    private static final long QUESTION_MICROS = 4_000_000;
    /** This program notices a hang within this time. A peer with an older reply has lost the Sentinel for a reason of its own. */
    public static final long MAX_UNNOTICED_MILLIS = 15_000;

    /** One Sentinel's report on one master. */
    public record Opinion(SentinelReport sentinel, MasterReport master) {}

    public SentinelReports {
        all = all.stream()
                .sorted(Comparator.comparing(SentinelReport::address, NodeAddress.BY_HOST_AND_PORT))
                .toList();
        trials = Map.copyOf(trials);
    }

    /** Creates reports without promotion checks. */
    public SentinelReports(List<SentinelReport> all) {
        this(all, Map.of());
    }

    /** Returns a copy with the results of the servers' promotion checks. */
    public SentinelReports with(Map<NodeId, PromotionCheck> checks) {
        return new SentinelReports(all, checks);
    }

    PromotionCheck promotionCheck(InstanceReport server) {
        return trials.getOrDefault(AddressId.of(server.address()), PromotionCheck.FINE);
    }

    /** Whether a replica holds none of its master's data. A Sentinel would promote it all the same. */
    public boolean isWithoutData(ReplicaReport replica) {
        return replica.hasNoCopy() || promotionCheck(replica.instance()).isEmpty();
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Names of all masters that are watched. */
    public List<String> masterNames() {
        TreeSet<String> names = new TreeSet<>();
        all.forEach(one -> one.masters().forEach(master -> names.add(master.name())));
        return List.copyOf(names);
    }

    /** The reports on a master from all Sentinels that reply. */
    public List<Opinion> opinions(String master) {
        List<Opinion> opinions = new ArrayList<>();
        for (SentinelReport one : all) {
            if (one.answers()) {
                one.master(master).ifPresent(report -> opinions.add(new Opinion(one, report)));
            }
        }
        return opinions;
    }

    /** The report of a peer Sentinel that replies but does not monitor this master, and so does not vote. This happens after it lost its file or got a wrong address. */
    public Optional<SentinelReport> nonVoting(InstanceReport sentinel, MasterReport master) {
        String address = sentinel.address().hostAndPort();
        return all.stream()
                .filter(one -> one.answers() && one.address().hostAndPort().equals(address))
                .filter(one -> one.masters().stream().noneMatch(watched -> isSame(watched, master)))
                .findFirst();
    }

    /** Whether two reports are about the same master. Sentinels compare addresses; after a failover the older epoch is corrected if both monitor a common server. */
    private static boolean isSame(MasterReport one, MasterReport other) {
        InstanceReport server = one.instance();
        boolean isCorrected = one.configEpoch() != other.configEpoch()
                && one.servers().stream().anyMatch(other::has);
        boolean isSameProcess =
                !server.id().isEmpty() && server.id().equals(other.instance().id());
        return server.address().hostAndPort().equals(other.instance().address().hostAndPort())
                || one.name().equals(other.name()) && (isCorrected || isSameProcess);
    }

    /** Returns the opinion with the peers that will not vote marked as down. */
    Opinion withoutNonVoters(Opinion opinion) {
        MasterReport master = opinion.master();
        return new Opinion(
                opinion.sentinel(),
                master.withPeers(
                        master.replicas(),
                        master.sentinels().stream()
                                .map(other -> nonVoting(other, master).isPresent() ? other.down() : other)
                                .toList()));
    }

    /** The opinion that counts most: that of the latest failover, and of those the one that sees most Sentinels. In a tie, one that knows replicas wins. */
    public Optional<Opinion> leading(String master) {
        return opinions(master).stream()
                .max(Comparator.comparingLong(
                                (Opinion opinion) -> opinion.master().configEpoch())
                        .thenComparingInt(opinion -> opinion.master().usableSentinels()
                                - opinion.master().neededSentinels())
                        .thenComparing(opinion -> !opinion.master().replicas().isEmpty()));
    }

    /** Whether a leader has promoted a replica. It then sends clients there, but lists the old master until all replicas follow. */
    public boolean isSwitching(String master) {
        return opinions(master).stream()
                .anyMatch(one -> one.master().failoverState().equals(RECONFIGURING));
    }

    /** Whether a leader has promoted a replica, and every Sentinel that answers sends clients there, although some still list the old master. */
    public boolean haveAllLeft(String master, NodeAddress old) {
        return isSwitching(master)
                && opinions(master).stream()
                        .map(Opinion::master)
                        .allMatch(one -> one.failoverState().equals(RECONFIGURING)
                                || !AddressId.of(one.instance().address()).equals(AddressId.of(old)));
    }

    /** Whether Sentinels that answer watch this server, and none of them sends clients to its successor yet. */
    public boolean stillSendClientsTo(NodeAddress server) {
        return nameOf(server)
                .filter(name -> !isSwitching(name)
                        && opinions(name).stream()
                                .allMatch(one -> AddressId.of(
                                                one.master().instance().address())
                                        .equals(AddressId.of(server))))
                .isPresent();
    }

    /** The name of the master that a server is, or belongs to; empty if no Sentinel watches it. */
    public Optional<String> nameOf(NodeAddress server) {
        return masterNames().stream()
                .filter(name -> leading(name)
                        .filter(opinion -> opinion.master().has(server))
                        .isPresent())
                .findFirst();
    }

    /** Two addresses, as sorted {@code host:port}, under which a Sentinel lists one server of this master; empty if none does. */
    public Optional<List<String>> listedTwice(String name) {
        return opinions(name).stream()
                .map(one -> one.master().listedTwice().stream()
                        .map(NodeAddress::hostAndPort)
                        .sorted()
                        .toList())
                .filter(both -> !both.isEmpty())
                .findFirst();
    }

    /** Another master name under which the server is also monitored, which is a misconfiguration. */
    public Optional<String> otherName(String name, NodeAddress server) {
        return masterNames().stream()
                .filter(other -> !other.equals(name))
                .filter(other -> leading(other)
                        .filter(opinion -> opinion.master().has(server))
                        .isPresent())
                .findFirst();
    }

    /** The masters that the leading Sentinels name, and those that other Sentinels name for the same servers. Leaves out strangers that are watched under the same name. */
    public List<NodeAddress> namedMasters() {
        return masterNames().stream()
                .flatMap(name -> leading(name).stream())
                .map(Opinion::master)
                .flatMap(leading -> opinions(leading.name()).stream()
                        .map(Opinion::master)
                        .filter(one -> one.servers().stream().anyMatch(leading::has)))
                .map(one -> one.instance().address().withoutBus())
                .distinct()
                .toList();
    }

    /** The addresses of the monitored servers, masters first. */
    public List<NodeAddress> servers() {
        List<NodeAddress> servers = new ArrayList<>();
        List<NodeAddress> replicas = new ArrayList<>();
        for (String name : masterNames()) {
            leading(name).ifPresent(opinion -> {
                servers.add(opinion.master().instance().address());
                opinion.master()
                        .replicas()
                        .forEach(replica -> replicas.add(replica.instance().address()));
            });
        }
        servers.addAll(replicas);
        return servers.stream().distinct().toList();
    }

    /**
     * Predicts the reports after the given servers and Sentinels have died. Masters stay unchanged, so that {@link FailoverOutlook} shows whether they would be
     * replaced.
     */
    public SentinelReports after(Predicate<NodeAddress> died) {
        return new SentinelReports(
                all.stream()
                        .map(one -> {
                            SentinelReport left = one.with(one.masters().stream()
                                    .map(master -> after(died, master))
                                    .toList());
                            return died.test(one.address()) ? left.asUnreachable() : left;
                        })
                        .toList(),
                trials);
    }

    private static MasterReport after(Predicate<NodeAddress> died, MasterReport master) {
        return master.withPeers(
                master.replicas().stream()
                        .map(replica -> died.test(replica.instance().address())
                                ? replica.with(replica.instance().down())
                                : replica)
                        .toList(),
                master.sentinels().stream()
                        .map(other -> died.test(other.address()) ? other.down() : other)
                        .toList());
    }

    /** Addresses of the Sentinels that answer. */
    public List<NodeAddress> answering() {
        return all.stream()
                .filter(SentinelReport::answers)
                .map(SentinelReport::address)
                .toList();
    }

    /**
     * When a silent Sentinel stopped, by the last reply that another one had from it. They ping each other every second, and so notice a hang long before a question
     * of this program times out.
     *
     * @return microseconds of the deployment's clock; empty if no other Sentinel has reported since its last answer
     */
    private OptionalLong stoppedByPeersMicros(SentinelReport silent) {
        NodeAddress sentinel = silent.address();
        return all.stream()
                .filter(other -> other.answers() && other.asOfMicros() > silent.asOfMicros() + HALF_A_PING_MICROS)
                .flatMapToLong(other -> other.masters().stream()
                        .flatMap(master -> master.sentinels().stream())
                        .filter(peer -> peer.address().equals(sentinel) && peer.answerMillis() <= MAX_UNNOTICED_MILLIS)
                        .mapToLong(peer -> other.asOfMicros() - peer.answerMillis() * 1_000))
                .filter(micros -> micros > 0)
                .map(micros -> micros + HALF_A_PING_MICROS)
                .max();
    }

    /**
     * Estimates when a silent Sentinel stopped: by its last reply to its peers, or else by the first question that it has not answered. Its last answer can be much
     * older, because Sentinels are asked rarely while no view shows them. Times are microseconds of the deployment's clock.
     *
     * @param noticedMicros when that question had failed
     */
    public long stoppedMicros(SentinelReport silent, long noticedMicros) {
        boolean wasWatched = noticedMicros - silent.asOfMicros() <= MAX_UNNOTICED_MILLIS * 1_000;
        return Math.max(
                silent.asOfMicros() + 1,
                stoppedByPeersMicros(silent).orElse(wasWatched ? noticedMicros - QUESTION_MICROS : 0));
    }

    /** Whether all answering Sentinels that know a server have had its reply after a moment, and miss none. False if none knows it. */
    public boolean stillReach(NodeAddress server, long sinceMicros) {
        List<Boolean> links = all.stream()
                .filter(SentinelReport::answers)
                .flatMap(one -> one.masters().stream()
                        .flatMap(master -> Stream.concat(
                                Stream.of(master.instance()),
                                master.replicas().stream().map(ReplicaReport::instance)))
                        .filter(seen -> seen.address().hostAndPort().equals(server.hostAndPort()))
                        .map(seen -> seen.isUsable()
                                && !seen.isOverdue()
                                && one.asOfMicros() - seen.okMillis() * 1_000 > sinceMicros))
                .toList();
        return !links.isEmpty() && !links.contains(false);
    }

    /** Whether both say the same about roles and failures. Times and offsets may differ. */
    public boolean isAlike(SentinelReports other) {
        return outline().equals(other.outline());
    }

    private List<?> outline() {
        return all.stream()
                .map(one -> List.of(
                        one.address(),
                        one.answers(),
                        one.inTilt(),
                        one.masters().stream().map(SentinelReports::outline).toList()))
                .toList();
    }

    private static List<?> outline(MasterReport master) {
        return List.of(
                master.failoverState(),
                master.usableSentinels(),
                Stream.concat(
                                Stream.of(master.instance()),
                                master.replicas().stream().map(ReplicaReport::instance))
                        .map(server -> List.of(server.address(), server.state()))
                        .toList());
    }

    /** Returns the report of the Sentinel with this {@linkplain SentinelReport#key key}; empty for any other node. */
    public Optional<SentinelReport> byKey(NodeId key) {
        return all.stream().filter(one -> one.key().equals(key)).findFirst();
    }

    /** Each master with its address, such as {@code mymaster: 10.0.0.1:6379}. */
    public String describeMasters() {
        return masterNames().stream()
                .flatMap(name -> leading(name).stream())
                .map(opinion -> opinion.master().name() + ": "
                        + opinion.master().instance().address().hostAndPort())
                .collect(Collectors.joining(", "));
    }

    /** Addresses of all Sentinels and servers that a Sentinel names, by id. */
    public Map<NodeId, NodeAddress> addresses() {
        Map<NodeId, NodeAddress> addresses = new TreeMap<>();
        for (SentinelReport one : all) {
            addresses.put(one.key(), one.address());
            one.masters().stream()
                    .flatMap(master -> master.servers().stream())
                    .forEach(server -> addresses.put(AddressId.of(server), server));
        }
        return addresses;
    }

    /** The report with the latest epoch in which a Sentinel that answers lists this server as a replica. That Sentinel makes it one, if it is a master. */
    public Optional<MasterReport> demoting(NodeAddress server) {
        return all.stream()
                .filter(SentinelReport::answers)
                .flatMap(one -> one.masters().stream())
                .filter(master -> master.replica(server).isPresent())
                .max(Comparator.comparingLong(MasterReport::configEpoch));
    }

    /**
     * The leading report, if it cannot correct this last report of a silent Sentinel. Sentinels adopt another master only with a later epoch, and SENTINEL MONITOR
     * begins at epoch 0.
     */
    public Optional<MasterReport> unableToCorrect(MasterReport stale) {
        return leading(stale.name())
                .map(Opinion::master)
                .filter(present -> present.configEpoch() <= stale.configEpoch());
    }

    /** Whether a Sentinel that answers has a connection to the server, and gets replies. */
    public boolean reach(NodeAddress server) {
        return listed(server)
                .anyMatch(one -> one.isUsable() && !one.id().isEmpty() && !one.isOverdue() && !one.isSilent());
    }

    /** Whether a Sentinel that answers has learned the run id of the server at this address. */
    public boolean haveReached(NodeAddress server) {
        return listed(server).anyMatch(one -> !one.id().isEmpty());
    }

    private Stream<InstanceReport> listed(NodeAddress server) {
        return all.stream()
                .filter(SentinelReport::answers)
                .flatMap(sentinel -> sentinel.masters().stream())
                .flatMap(master -> Stream.concat(
                        Stream.of(master.instance()), master.replicas().stream().map(ReplicaReport::instance)))
                .filter(one -> one.address().hostAndPort().equals(server.hostAndPort()));
    }

    /** The Sentinels that answer and say that the server is down. */
    public List<SentinelReport> reportingDown(NodeAddress server) {
        return all.stream()
                .filter(sentinel -> sentinel.answers()
                        && sentinel.masters().stream()
                                .flatMap(master -> Stream.concat(
                                        Stream.of(master.instance()),
                                        master.replicas().stream().map(ReplicaReport::instance)))
                                .anyMatch(one -> one.state() != DownState.UP
                                        && one.address().hostAndPort().equals(server.hostAndPort())))
                .toList();
    }

    /** Whether all Sentinels that answer send clients to other masters, and one of them lists this master as a replica. */
    public boolean haveReplaced(ClusterNode master) {
        List<MasterReport> named = all.stream()
                .filter(SentinelReport::answers)
                .flatMap(sentinel -> sentinel.masters().stream())
                .toList();
        return named.stream()
                        .noneMatch(one -> AddressId.of(one.instance().address()).equals(master.id()))
                && named.stream().anyMatch(one -> one.replica(master.address()).isPresent());
    }

    /** The Sentinels that answer, list the server as a replica, and have no connection to it or wait for its reply to a ping. */
    public List<SentinelReport> withoutLinkToReplica(NodeAddress server) {
        return all.stream()
                .filter(sentinel -> sentinel.answers()
                        && sentinel.masters().stream()
                                .flatMap(master -> master.replica(server).stream())
                                .anyMatch(replica -> !replica.instance().isUsable()
                                        || replica.instance().isOverdue()))
                .toList();
    }

    /**
     * The latest report of one Sentinel.
     *
     * @param address the address under which the other Sentinels know it
     * @param id its id; other Sentinels may supply it if this one never replied
     * @param runId of its process; distinguishes two Sentinels with one id from one Sentinel with two addresses
     * @param answers whether it replied to the last poll; if not, the other values are stale or missing
     * @param asOfMicros when it last replied, by the deployment's clock; 0 for never
     * @param inTilt whether its clock jumped or it was stopped, so that it decides nothing for 30 seconds
     * @param version product and number, empty if unknown
     * @param masters the masters that it monitors, in order of name
     */
    public record SentinelReport(
            NodeAddress address,
            Optional<NodeId> id,
            String runId,
            boolean answers,
            long asOfMicros,
            boolean inTilt,
            String version,
            List<MasterReport> masters) {
        public SentinelReport {
            masters = List.copyOf(masters);
        }

        /** The report of a Sentinel that others know, and that has never answered. */
        public static SentinelReport silent(NodeAddress address, Optional<NodeId> id) {
            return new SentinelReport(address, id, "", false, 0, false, "", List.of());
        }

        /** Returns a copy with other masters. */
        public SentinelReport with(List<MasterReport> others) {
            return new SentinelReport(address, id, runId, answers, asOfMicros, inTilt, version, others);
        }

        /** Returns a copy that is marked as not replying. */
        public SentinelReport asUnreachable() {
            return new SentinelReport(address, id, runId, false, asOfMicros, inTilt, version, masters);
        }

        /** Returns the Sentinel's id, or one made of its address while the id is unknown. */
        public NodeId key() {
            return id.orElseGet(() -> AddressId.of(address));
        }

        public Optional<MasterReport> master(String name) {
            return masters.stream().filter(master -> master.name().equals(name)).findFirst();
        }
    }
}
