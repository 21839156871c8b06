package org.clusterarium.app.engine.monitor.lab;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.RecentCommands;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.key.KeyWork;
import org.clusterarium.app.engine.monitor.poll.ClusterSession;
import org.clusterarium.app.engine.monitor.poll.PollPlan;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.app.engine.monitor.poll.SentinelWatch;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.app.engine.monitor.poll.SessionConsole;
import org.clusterarium.app.engine.monitor.poll.SessionWork;
import org.clusterarium.app.engine.monitor.survey.SentinelSurvey;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.lesson.LabActions;
import org.clusterarium.model.observe.LabMembers;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.ReplicationAssembler;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.watch.KeyFollower;
import org.clusterarium.simulator.lab.EmbeddedLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.simulator.workload.Disturbances;
import org.clusterarium.simulator.workload.ProbeOptions;
import org.clusterarium.simulator.workload.ProbeWorkload;
import org.clusterarium.simulator.workload.WriteCheck;

/**
 * A running embedded lab with its monitoring: its nodes, the same gateway and poller as for a remote cluster, and the probe workload. Acknowledged writes are
 * verified automatically whenever the lab has recovered from a fault.
 */
public final class LabSession implements AutoCloseable {
    /** Timeout for the first write. After it, the lab is shown even if its masters accept no writes. */
    private static final int FIRST_WRITE_SECONDS = 5;

    private final EmbeddedLab lab;
    private final ProbeWorkload probe;
    private final ClusterSession cluster;
    private final Optional<SessionWork> work;
    private final Optional<SentinelWatch> watch;
    private final ReplicationAssembler replication = new ReplicationAssembler();
    private final LabMembers members = new LabMembers();
    private final Disturbances disturbances = new Disturbances();
    private final Quiet quiet;

    private LabSession(String name, EmbeddedLab lab, LabOptions options, Optional<SessionWork.Maker> worker) {
        this.lab = lab;
        List<NodeAddress> sentinels =
                lab.sentinels().stream().map(LabNode::address).toList();
        SecretSupplier secrets = node -> options.password().map(text -> NodeSecret.of("", text.toCharArray()));
        Time time = Time.realWith(lab::nowMicros);
        RecentCommands log = new RecentCommands(lab::nowMicros, "");
        ServerGateway gateway = gateway(lab, secrets, log);
        this.watch = options.isCluster()
                ? Optional.empty()
                : Optional.of(new SentinelWatch(
                        new SentinelWatch.Sources(sentinels, Optional::empty),
                        gateway,
                        new SentinelSurvey(gateway, () -> AddressMap.EMPTY, Optional.empty(), time),
                        () -> AddressMap.EMPTY,
                        time,
                        lab.timeline()::append,
                        this::refresh));
        this.probe = startProbe(options, sentinels);
        this.cluster = new ClusterSession(
                new ClusterSession.Identity(
                        name, DeploymentKind.EMBEDDED_LAB, Optional.of(new Faults()), lab.timeline(), log),
                gateway.forPolling(),
                new PollPlan(
                        lab::seeds,
                        PollRhythm.LAB,
                        (id, announced) -> announced,
                        reachable -> reachable,
                        answers -> NodeObservation.inGroups(
                                replication.assemble(members.of(answers), lab.removed()), sentinelReports())),
                time,
                this::surroundings);
        cluster.watchedBy(this::sentinelReports);
        cluster.placedBy(() -> options.zonesOf(lab.hosts()));
        cluster.offer(new SessionConsole(gateway));
        quiet = new Quiet(lab.nowMicros());
        lab.timeline().setOnEvent(this::onLabEvent);
        cluster.onTouch(this::onUserIdleChanged);
        this.work = worker.map(maker -> maker.on(new SessionAccess(
                gateway,
                secrets,
                new LabGuide(lab, lab::sentinels, lab.folder(), this::refresh, this::sentinelReports, cluster::latest),
                time)));
        work.ifPresent(cluster::offer);
        cluster.offer(new KeyWork(gateway.onKeys(), () -> cluster.latest().topology()));
        KeyFollower follower = new KeyFollower(lab.timeline(), lab::nowMicros, gateway, gateway.onFollowedKey());
        cluster.offer(follower);
        // poll at once, so that the story dates refused writes as the stopwatch does
        probe.setOnOutage(this::refresh);
        WriteCheck check = new WriteCheck(probe::verify);
        cluster.onSnapshot(snapshot -> {
            check.startIfDue(snapshot, cluster.timeline());
            follower.poll();
            rest(quiet.isAt(lab.nowMicros()));
        });
    }

    private ProbeWorkload startProbe(LabOptions options, List<NodeAddress> sentinels) {
        ProbeOptions writes =
                ProbeOptions.DEFAULT.onlyTo(server -> lab.reach(server) == Lab.Reach.OPEN, options.password());
        if (options.isPlainReplication()) {
            return ProbeWorkload.startByRole(lab::seeds, this::watchingSentinels, writes, lab::nowMicros);
        }
        return sentinels.isEmpty()
                ? ProbeWorkload.start(lab.seeds(), writes, lab::nowMicros)
                : ProbeWorkload.start(sentinels, options.masterNames(), writes, lab::nowMicros);
    }

    private static ServerGateway gateway(EmbeddedLab lab, SecretSupplier secrets, RecentCommands log) {
        ServerGateway gateway =
                new ServerGateway(GatewayOptions.plain(ConnectionMode.LAB, secrets, GatewayLimits.DEFAULT)
                        .through(new LabTunnel(lab))
                        .withListener(log));
        // polls must notice a paused node soon, but a node that stalls on a busy machine must not fail an operation
        gateway.timeout(GatewayLimits.REMOTE.commandTimeout());
        return gateway;
    }

    private void onUserIdleChanged(boolean isUntouched) {
        quiet.untouched(isUntouched);
        if (!isUntouched) {
            rest(false);
        }
    }

    private void onLabEvent() {
        quiet.event(lab.nowMicros());
        rest(false);
        refresh();
    }

    private void rest(boolean isResting) {
        probe.setIdle(isResting);
        cluster.rest(isResting);
    }

    private void refresh() {
        cluster.refresh();
    }

    /**
     * Starts a lab and begins to watch it; returns when every node reports {@code cluster_state:ok} and the first write was accepted.
     *
     * @param name shown in the deployment picker
     * @throws LabStartException with the reason and advice; nothing is left behind then
     */
    public static LabSession start(String name, LabOptions options) throws LabStartException {
        return start(name, options, Optional.empty());
    }

    /**
     * Starts a lab on which operations can run.
     *
     * @param worker creates the service for operations, which the session closes
     */
    public static LabSession start(String name, LabOptions options, Optional<SessionWork.Maker> worker)
            throws LabStartException {
        LabSession session = new LabSession(name, EmbeddedLab.start(options), options, worker);
        session.watch.ifPresent(SentinelWatch::start);
        session.cluster.start();
        if (options.isFormed()) {
            // a user who breaks something right away wants to see how long writes are down
            session.probe
                    .firstWrite()
                    .toCompletableFuture()
                    .copy()
                    .completeOnTimeout(null, FIRST_WRITE_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
        return session;
    }

    private List<NodeAddress> watchingSentinels() {
        return sentinelReports().all().stream()
                .filter(one -> one.answers() && !one.masters().isEmpty())
                .map(SentinelReport::address)
                .toList();
    }

    private SentinelReports sentinelReports() {
        SentinelReports reports = watch.map(SentinelWatch::latest).orElse(SentinelReports.EMPTY);
        List<String> removed =
                lab.removed().stream().map(NodeAddress::hostAndPort).toList();
        return new SentinelReports(
                Stream.concat(reports.all().stream(), forgottenSentinels(reports))
                        .filter(one -> !removed.contains(one.address().hostAndPort()))
                        .toList(),
                reports.trials());
    }

    /** The stopped Sentinels that the others no longer list, as after SENTINEL RESET. They still belong to the lab, and the user can start them again. */
    private Stream<SentinelReport> forgottenSentinels(SentinelReports reports) {
        return lab.sentinels().stream()
                .filter(sentinel -> sentinel.state().isHalted())
                .filter(sentinel -> reports.all().stream()
                        .noneMatch(one -> one.address()
                                .hostAndPort()
                                .equals(sentinel.address().hostAndPort())))
                .map(sentinel -> SentinelReport.silent(sentinel.address().withoutBus(), Optional.of(sentinel.id())));
    }

    /** The deployment to show. */
    public ClusterSession cluster() {
        return cluster;
    }

    /** Client addresses of all nodes, in the order of host and port. */
    public List<NodeAddress> addresses() {
        return lab.seeds();
    }

    /** Injects a fault and polls at once when it is in force; as {@link org.clusterarium.model.deployment.Lab#inject}. */
    public CompletionStage<Void> inject(Fault fault) {
        onLabEvent();
        CompletionStage<Void> done = lab.inject(fault);
        done.whenComplete((nothing, failure) -> refresh());
        return done;
    }

    /** Ends watching, writing and the nodes, in this order. Ports are free and files gone when it returns. */
    @Override
    public void close() {
        work.ifPresent(SessionWork::close);
        watch.ifPresent(SentinelWatch::close);
        cluster.close();
        probe.close();
        lab.close();
    }

    private Surroundings surroundings() {
        if (disturbances.hasNew(lab.timeline())) {
            probe.forgetCheck();
        }
        return Surroundings.ofLab(
                lab.hosts(), lab.nodes(), lab.sentinels(), lab.actions().map(LabActions::newcomers), probe.report());
    }

    /** The {@link Lab} interface that the session exposes. Each fault triggers a poll at once. */
    private final class Faults implements LabActions.Source {
        @Override
        public Optional<LabActions> actions() {
            return lab.actions();
        }

        @Override
        public CompletionStage<Void> inject(Fault fault) {
            return LabSession.this.inject(fault);
        }

        @Override
        public List<LabNode> nodes() {
            return lab.nodes();
        }

        @Override
        public CompletionStage<NodeAddress> startNode(String host) {
            return lab.startNode(host);
        }

        @Override
        public CompletionStage<NodeAddress> startSentinel(String host) {
            return lab.startSentinel(host).thenApply(address -> {
                if (watchingSentinels().isEmpty()) {
                    watch.ifPresent(known -> known.add(address.withoutBus()));
                }
                return address;
            });
        }

        @Override
        public CompletionStage<Void> removeNode(NodeAddress node) {
            return lab.removeNode(node).thenRun(LabSession.this::refresh);
        }

        @Override
        public void isolate() {
            lab.isolate();
        }

        @Override
        public Reach reach(NodeAddress server) {
            return lab.reach(server);
        }
    }

    /**
     * Decides whether a lab may be polled and written to less often: the user has not touched the window for a while, and nothing has happened in the lab. Times are
     * passed in, in microseconds of the lab's clock. Thread-safe.
     */
    static final class Quiet {
        static final long AFTER_MICROS = 60_000_000;

        private volatile boolean isUntouched;
        private volatile long eventMicros;

        Quiet(long startMicros) {
            eventMicros = startMicros;
        }

        void untouched(boolean value) {
            isUntouched = value;
        }

        void event(long nowMicros) {
            eventMicros = nowMicros;
        }

        boolean isAt(long nowMicros) {
            return isUntouched && nowMicros - eventMicros >= AFTER_MICROS;
        }
    }
}
