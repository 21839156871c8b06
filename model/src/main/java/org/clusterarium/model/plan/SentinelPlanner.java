package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.clusterarium.model.plan.FailoverPlanner.FailoverRequest;
import org.clusterarium.model.plan.Plan.PlanBuilder;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.InstanceReport.DownState;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/** Plans changes to the Sentinels themselves, applied to all of them. Failovers are planned by {@link FailoverPlanner}. */
public final class SentinelPlanner {
    /** The name by which the Sentinels of a lab know its first master. */
    public static final String FIRST_NAME = "mymaster";

    /** The quorum is that of three Sentinels, because the later ones copy these settings. */
    private static final MonitorSettings FIRST_SETTINGS = new MonitorSettings(2, 5_000, 10_000, 1);

    private static final String PASSWORD = "auth-pass";
    static final String QUORUM = "quorum";

    private final SentinelReports reports;
    private final PlanBuilder plan;

    private SentinelPlanner(ClusterPicture picture) {
        this(picture, PlanKind.SENTINEL);
    }

    private SentinelPlanner(ClusterPicture picture, PlanKind kind) {
        this.reports = picture.watching().reports();
        this.plan = PlanBuilder.of(kind, picture);
        if (reports.answering().isEmpty()) {
            throw new RefusedException(SentinelObstacle.NO_SENTINEL);
        }
    }

    /**
     * Lets the Sentinels forget replicas and Sentinels that are dead, one Sentinel after the other, so that there is a majority at every moment.
     *
     * @throws RefusedException if the master is not known, is down, or is failing over: there would be no failover any more
     */
    public static Plan forgetDead(ClusterPicture picture, String name) {
        SentinelPlanner planner = new SentinelPlanner(picture);
        resets(name, planner.opinions(name), any -> true).forEach(planner.plan::add);
        return planner.plan.build();
    }

    /** Returns the steps that make all Sentinels forget a stopped replica. Refuses in the same cases as {@link #forgetDead}. */
    static List<PlanStep> forgetReplicas(ClusterPicture picture, String name, List<NodeAddress> gone) {
        return resets(
                name,
                new SentinelPlanner(picture).opinions(name),
                replica -> gone.stream()
                        .map(NodeAddress::hostAndPort)
                        .noneMatch(replica.instance().address().hostAndPort()::equals));
    }

    /** @param stays the replicas that each Sentinel must find again */
    private static List<PlanStep> resets(
            String name, List<SentinelReports.Opinion> opinions, Predicate<ReplicaReport> stays) {
        List<PlanStep> steps = new ArrayList<>();
        for (SentinelReports.Opinion one : opinions) {
            boolean isCalm = one.master().instance().state() == DownState.UP
                    && one.master().failoverState().isEmpty();
            if (!isCalm) {
                throw new RefusedException(SentinelObstacle.NO_RESET_NOW, name);
            }
            int replicas = (int) one.master().promotableReplicas().stream()
                    .filter(stays)
                    .map(replica -> replica.instance().id())
                    .filter(runId -> !runId.equals(one.master().instance().id()))
                    .distinct()
                    .count();
            steps.add(new SentinelStep.Reset(name, one.sentinel().address(), opinions.size() - 1, replicas));
        }
        return steps;
    }

    /** Plans that a new Sentinel monitors every master, with the settings of the existing Sentinels. They discover it by its hello messages. */
    public static Plan add(ClusterPicture picture, NodeAddress sentinel) {
        if (picture.watching().reports().masterNames().isEmpty()) {
            return addFirst(picture, sentinel);
        }
        SentinelPlanner planner = new SentinelPlanner(picture, PlanKind.ADD_NODE);
        for (String name : planner.reports.masterNames()) {
            planner.reports.leading(name).ifPresent(opinion -> planner.watch(opinion.master(), sentinel));
        }
        return planner.plan.build();
    }

    /**
     * Plans that all Sentinels monitor the only master, as {@link #FIRST_NAME}. The quorum is their majority.
     *
     * @throws RefusedException unless exactly one master answers
     */
    public static Plan monitorOnlyMaster(ClusterPicture picture) {
        return monitor(
                picture,
                FIRST_NAME,
                onlyMaster(picture),
                picture.watching().reports().all().size() / 2 + 1);
    }

    private static NodeAddress onlyMaster(ClusterPicture picture) {
        List<ClusterNode> masters = picture.topology().masters().stream()
                .filter(master -> picture.facts().containsKey(master.id()))
                .toList();
        if (masters.size() != 1) {
            throw new RefusedException(SentinelObstacle.NO_MASTER_TO_WATCH, masters.size());
        }
        return masters.getFirst().address();
    }

    private static Plan addFirst(ClusterPicture picture, NodeAddress sentinel) {
        PlanBuilder plan = PlanBuilder.of(PlanKind.ADD_NODE, picture);
        SentinelStep.Monitor.with(FIRST_SETTINGS, FIRST_NAME, onlyMaster(picture), sentinel)
                .forEach(plan::add);
        return plan.build();
    }

    private void watch(MasterReport master, NodeAddress sentinel) {
        SentinelStep.Monitor.with(
                        master.settings(), master.name(), master.instance().address(), sentinel)
                .forEach(plan::add);
    }

    /**
     * A Sentinel stops watching, and the others forget it. Otherwise it would still count for their majority.
     * If fewer Sentinels than the quorum are left, the plan first lowers the quorum to their number.
     *
     * @throws RefusedException if it does not answer, if it is the last one, or as {@link #forgetDead}
     */
    public static Plan retire(ClusterPicture picture, SentinelReport leaving) {
        if (!leaving.answers()) {
            throw new RefusedException(SentinelObstacle.LEAVING_SENTINEL_SILENT);
        }
        SentinelPlanner planner = new SentinelPlanner(picture, PlanKind.REMOVE_NODE);
        // the others still count one that has stopped watching
        List<MasterReport> masters = leaving.masters().isEmpty()
                ? planner.reports.masterNames().stream()
                        .flatMap(name -> planner.reports.leading(name).stream())
                        .map(SentinelReports.Opinion::master)
                        .toList()
                : leaving.masters();
        for (MasterReport master : masters) {
            List<SentinelReports.Opinion> others = planner.opinions(master.name()).stream()
                    .filter(one -> !one.sentinel().address().equals(leaving.address()))
                    .toList();

            if (others.isEmpty()) {
                throw new RefusedException(SentinelObstacle.LAST_SENTINEL, master.name());
            }
            others.forEach(other -> limitQuorum(other, others.size()).ifPresent(planner.plan::add));
            planner.plan.add(SentinelStep.Remove.of(master, leaving.address()));
            resets(master.name(), others, any -> true).forEach(planner.plan::add);
        }
        return planner.plan.build();
    }

    /**
     * Plans that the Sentinel which a plan has added leaves again. Reversed steps would not do, because the others have discovered it since.
     *
     * @return empty if the plan has added none that is known
     * @throws RefusedException as {@link #retire}, except that the only Sentinel may leave
     */
    public static Optional<Plan> undoAdd(ClusterPicture picture, Plan added) {
        List<SentinelReport> all = picture.watching().reports().all();
        return added.joiningSentinels().stream()
                .filter(_ -> added.kind() == PlanKind.ADD_NODE)
                .flatMap(joined ->
                        all.stream().filter(one -> one.address().hostAndPort().equals(joined.hostAndPort())))
                .findFirst()
                .map(one -> all.size() > 1
                        ? retire(picture, one)
                        : PlanBuilder.of(PlanKind.REMOVE_NODE, picture).build().after(remove(picture, FIRST_NAME)));
    }

    static Optional<PlanStep> limitQuorum(SentinelReports.Opinion one, int limit) {
        int quorum = one.master().settings().quorum();
        return quorum <= limit
                ? Optional.empty()
                : Optional.of(new SentinelStep.Set(
                        one.master().name(),
                        QUORUM,
                        Integer.toString(limit),
                        Integer.toString(quorum),
                        one.sentinel().address()));
    }

    /** Creates a restart step. Afterwards the Sentinel must rediscover the Sentinels and replicas that all of them see now. */
    static SentinelStep restart(
            SentinelReports reports, String name, NodeAddress sentinel, String version, boolean withHost) {
        List<SentinelReports.Opinion> opinions = reports.opinions(name);
        int replicas = opinions.stream()
                .mapToInt(one -> usableReplicas(one.master()))
                .min()
                .orElse(0);
        return new SentinelStep.Restart(name, sentinel, Math.max(0, opinions.size() - 1), replicas, version, withHost);
    }

    /** Counts the replicas that can take over. The steps wait only for those, so one with priority 0 must not count. */
    private static int usableReplicas(MasterReport master) {
        return master.promotableReplicas().size();
    }

    /**
     * Plans that all Sentinels monitor a master.
     *
     * @throws RefusedException if they watch it under another name, or the quorum is below 1 or above their number
     */
    public static Plan monitor(ClusterPicture picture, String name, NodeAddress master, int quorum) {
        SentinelPlanner planner = new SentinelPlanner(picture);
        List<NodeAddress> all = planner.reports.answering();
        if (quorum < 1 || quorum > all.size()) {
            throw new RefusedException(SentinelObstacle.BAD_QUORUM, all.size(), quorum);
        }
        SentinelFailover.requireOneName(planner.reports, name, master);
        for (SentinelReport one : planner.reports.all()) {
            if (one.answers() && one.master(name).isEmpty()) {
                planner.plan.add(new SentinelStep.Monitor(name, master.withoutBus(), quorum, one.address()));
            }
        }
        return planner.forAllSentinels();
    }

    /**
     * Plans that the Sentinels that have lost a master monitor it again, with the settings of the others.
     *
     * @throws RefusedException if none monitors it
     */
    public static Plan monitorAgain(ClusterPicture picture, String name) {
        SentinelPlanner planner = new SentinelPlanner(picture);
        planner.opinions(name);
        MasterReport master = planner.reports.leading(name).orElseThrow().master();
        planner.reports.all().stream()
                .filter(one -> one.answers() && one.master(name).isEmpty())
                .forEach(idle -> planner.watch(master, idle.address()));
        return planner.plan.build();
    }

    /**
     * Plans that the Sentinels that name another server monitor this master instead. Each keeps its quorum and its times. No server changes its role.
     *
     * @throws RefusedException if the server is no master, is down, or is watched under another name. Also during a failover, and if a Sentinel may refuse its host name
     */
    public static Plan repoint(ClusterPicture picture, String name, NodeId master) {
        SentinelPlanner planner = new SentinelPlanner(picture);
        NodeAddress address = picture.usableMaster(master).address();
        SentinelFailover.requireOneName(planner.reports, name, address);
        if (planner.opinions(name).stream().anyMatch(one -> one.master().hasChosenReplica())) {
            throw new RefusedException(SentinelObstacle.SENTINELS_FAIL_OVER, name);
        }
        List<SentinelReports.Opinion> others = planner.opinions(name).stream()
                .filter(one -> !AddressId.of(one.master().instance().address()).equals(master))
                .toList();
        others.forEach(one -> requireTakesHost(one, address));
        // All must forget first. MONITOR starts at epoch 0, so one hello with a later epoch would bring the old address
        // back.
        others.forEach(one -> planner.plan.add(
                SentinelStep.Remove.of(one.master(), one.sentinel().address())));
        for (SentinelReports.Opinion one : others) {
            SentinelStep.Monitor.with(
                            one.master().settings(),
                            name,
                            address,
                            one.sentinel().address())
                    .forEach(planner.plan::add);
        }
        return planner.plan.build();
    }

    /** A Sentinel that refused the host name after REMOVE would watch nothing. */
    private static void requireTakesHost(SentinelReports.Opinion one, NodeAddress master) {
        if (!IpText.isAddress(master.host())
                && one.master().servers().stream().map(NodeAddress::host).allMatch(IpText::isAddress)) {
            throw new RefusedException(
                    SentinelObstacle.SENTINEL_USES_IP, one.sentinel().address().hostAndPort(), master.host());
        }
    }

    /**
     * Plans that all Sentinels stop monitoring the master.
     *
     * @throws RefusedException if none monitors it
     */
    public static Plan remove(ClusterPicture picture, String name) {
        SentinelPlanner planner = new SentinelPlanner(picture);
        for (SentinelReports.Opinion one : planner.opinions(name)) {
            planner.plan.add(SentinelStep.Remove.of(one.master(), one.sentinel().address()));
        }
        return planner.forAllSentinels();
    }

    /**
     * All Sentinels get the same value of an option of SENTINEL SET.
     *
     * @throws RefusedException if the option is a password, which would appear in plans and journals, or a quorum above the number of Sentinels
     */
    public static Plan set(ClusterPicture picture, String name, String option, String value) {
        if (option.equalsIgnoreCase(PASSWORD)) {
            throw new RefusedException(ConfigObstacle.SECRET_SETTING, option, "SENTINEL SET");
        }
        SentinelPlanner planner = new SentinelPlanner(picture);
        int all = planner.reports.all().size();
        if (quorumOf(option, value) > all) {
            throw new RefusedException(SentinelObstacle.BAD_QUORUM, all, value);
        }
        for (SentinelReports.Opinion one : planner.opinions(name)) {
            String before = one.master().settings().byOption().getOrDefault(option, "");
            if (!before.equals(value)) {
                planner.plan.add(new SentinelStep.Set(
                        name, option, value, before, one.sentinel().address()));
            }
        }
        return planner.forAllSentinels();
    }

    /**
     * A replica takes over from the master of this name.
     *
     * @param replica empty for the one that the Sentinels would choose
     * @throws RefusedException as {@link FailoverPlanner} does
     */
    public static Plan failOver(ClusterPicture picture, String name, Optional<NodeId> replica) {
        SentinelPlanner planner = new SentinelPlanner(picture);
        // refuses if no Sentinel monitors this name
        planner.opinions(name);
        NodeId master = picture.watching()
                .reports()
                .leading(name)
                .map(opinion -> AddressId.of(opinion.master().instance().address()))
                .orElseThrow();
        return FailoverPlanner.plan(picture, new FailoverRequest(master, replica, true));
    }

    /** Sentinels tell each other of a new master, but of no other change. So a silent one misses this plan. */
    private Plan forAllSentinels() {
        return plan.build()
                .withUnreached(reports.all().stream()
                        .filter(one -> !one.answers())
                        .map(SentinelReport::key)
                        .toList());
    }

    private List<SentinelReports.Opinion> opinions(String name) {
        List<SentinelReports.Opinion> opinions = reports.opinions(name);
        if (opinions.isEmpty()) {
            throw new RefusedException(SentinelObstacle.NOT_WATCHED, name, String.join(", ", reports.masterNames()));
        }
        return opinions;
    }

    /** The quorum that SENTINEL SET would set; 0 for another option, or a value that is no number. */
    public static int quorumOf(String option, String value) {
        return option.equalsIgnoreCase(QUORUM) && value.matches("[0-9]{1,9}") ? Integer.parseInt(value) : 0;
    }
}
