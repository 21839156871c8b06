package org.clusterarium.model.topology;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/**
 * Sentinels 1 … n on hosts of their own, which watch {@code mymaster} on host 1 with replicas on hosts 2 and 3. Each test changes what it is about; of the
 * Sentinels that are dead all others say so.
 */
public final class Sentinels {
    public static final String NAME = "mymaster";

    private final int number;
    private final Set<Integer> dead = new TreeSet<>();
    private final Set<Integer> tilted = new TreeSet<>();
    private final Set<Integer> elsewhere = new TreeSet<>();
    private int quorum = 2;
    private int priority = 100;
    private long linkDownMillis;
    private int followed;
    private boolean hasAlias;
    private long silentMillis = 200;
    private long infoMillis = 100;
    private String masterFlags = "master";
    private String replicaFlags = "slave";
    private String failoverState = "";
    private String otherName = "";
    private Sentinels others = this;
    private final Map<Integer, Integer> deadKnownTo = new TreeMap<>();
    private final Set<Integer> lockedOut = new TreeSet<>();
    private final Set<Integer> refusing = new TreeSet<>();

    public Sentinels(int number) {
        this.number = number;
    }

    public Sentinels dead(Integer... which) {
        dead.addAll(Arrays.asList(which));
        return this;
    }

    /** One of them lists so many more that are dead. */
    public Sentinels knowingDead(int which, int more) {
        deadKnownTo.put(which, more);
        return this;
    }

    /** These cannot log in to the replicas, and consider them down. */
    public Sentinels lockedOut(Integer... which) {
        lockedOut.addAll(Arrays.asList(which));
        return this;
    }

    /** These answer the others only with errors. */
    public Sentinels refusing(Integer... which) {
        refusing.addAll(Arrays.asList(which));
        return this;
    }

    public Sentinels inTilt(Integer... which) {
        tilted.addAll(Arrays.asList(which));
        return this;
    }

    /** These take the server on host 2 for the master, with a later epoch. */
    public Sentinels switched(Integer... which) {
        elsewhere.addAll(Arrays.asList(which));
        return this;
    }

    public Sentinels quorum(int votes) {
        quorum = votes;
        return this;
    }

    /** Of all replicas. */
    public Sentinels priority(int value) {
        priority = value;
        return this;
    }

    /** Of all replicas, for so long. */
    public Sentinels linkDown(long millis) {
        linkDownMillis = millis;
        return this;
    }

    /** What all replicas said of their master when they were asked last. */
    public Sentinels following(int host) {
        followed = host;
        return this;
    }

    public Sentinels master(String flags) {
        masterFlags = flags;
        return this;
    }

    /** How long the master has been silent, and how old the last INFO of the replicas is. */
    public Sentinels ages(long ofSilence, long ofInfo) {
        silentMillis = ofSilence;
        infoMillis = ofInfo;
        return this;
    }

    public Sentinels replicas(String flags) {
        replicaFlags = flags;
        return this;
    }

    public Sentinels failingOver(String state) {
        failoverState = state;
        return this;
    }

    /** They watch the same servers under another name too, and say of them there what the others say. */
    public Sentinels alsoAs(String name, Sentinels saying) {
        otherName = name;
        others = saying;
        return this;
    }

    public SentinelReports reports() {
        List<SentinelReport> all = new ArrayList<>();
        for (int i = 1; i <= number; i++) {
            all.add(
                    dead.contains(i)
                            ? SentinelReport.silent(sentinel(i), Optional.of(id(i)))
                            : new SentinelReport(
                                    sentinel(i),
                                    Optional.of(id(i)),
                                    "run" + i,
                                    true,
                                    1,
                                    tilted.contains(i),
                                    "redis 7.0.15",
                                    masters(i)));
        }
        return new SentinelReports(all);
    }

    private List<MasterReport> masters(int sentinel) {
        return otherName.isEmpty()
                ? List.of(master(NAME, sentinel))
                : List.of(master(NAME, sentinel), others.master(otherName, sentinel));
    }

    /** Makes both replicas addresses of one process. */
    public Sentinels withAlias() {
        hasAlias = true;
        return this;
    }

    private MasterReport master(String name, int sentinel) {
        boolean isSwitched = elsewhere.contains(sentinel);
        int first = isSwitched ? 2 : 1;
        List<ReplicaReport> replicas = new ArrayList<>();
        for (int host : isSwitched ? List.of(1, 3) : List.of(2, 3)) {
            replicas.add(new ReplicaReport(
                    instance(
                            server(host),
                            "run" + (hasAlias ? 2 : host),
                            lockedOut.contains(sentinel)
                                    ? "s_down,slave"
                                    : replicaFlags
                                            + (host == 2 && failoverState.equals("reconf_slaves") ? ",promoted" : "")),
                    Optional.of(server(followed == 0 ? first : followed)),
                    linkDownMillis,
                    priority,
                    linkDownMillis < 0 ? 1 : host == 3 ? 500 : 400,
                    infoMillis,
                    false));
        }
        List<InstanceReport> others = new ArrayList<>();
        for (int i = 1; i <= deadKnownTo.getOrDefault(sentinel, 0); i++) {
            others.add(instance(sentinel(100 + i), id(10 * i).value(), "s_down,sentinel,disconnected"));
        }
        for (int i = 1; i <= number; i++) {
            if (refusing.contains(i) && i != sentinel) {
                Set<String> flags = Set.of("s_down", "sentinel");
                others.add(new InstanceReport(sentinel(i), id(i).value(), flags, 60_000, 200, 0));
            } else if (i != sentinel) {
                others.add(instance(
                        sentinel(i), id(i).value(), dead.contains(i) ? "s_down,sentinel,disconnected" : "sentinel"));
            }
        }
        return new MasterReport(
                name,
                new InstanceReport(
                        server(first), "run" + first, Set.of(masterFlags.split(",")), silentMillis, silentMillis, 0),
                new MonitorSettings(quorum, 5_000, 10_000, 1),
                isSwitched ? 1 : 0,
                failoverState,
                100,
                false,
                replicas,
                others);
    }

    private static InstanceReport instance(NodeAddress address, String id, String flags) {
        return new InstanceReport(address, id, Set.of(flags.split(",")), 200, 200, 0);
    }

    public static NodeAddress server(int host) {
        return new NodeAddress("10.0.0." + host, 6379, 0);
    }

    public static NodeAddress sentinel(int host) {
        return new NodeAddress("10.0.0." + host, 26379, 0);
    }

    public static NodeId id(int sentinel) {
        return new NodeId(Integer.toString(sentinel).repeat(NodeId.LENGTH).substring(0, NodeId.LENGTH));
    }
}
