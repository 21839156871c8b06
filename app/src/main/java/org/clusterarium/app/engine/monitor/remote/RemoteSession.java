package org.clusterarium.app.engine.monitor.remote;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.SessionGateway;
import org.clusterarium.app.engine.key.KeyWork;
import org.clusterarium.app.engine.kubernetes.KubeDeployment;
import org.clusterarium.app.engine.monitor.poll.ClusterSession;
import org.clusterarium.app.engine.monitor.poll.PollPlan;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.app.engine.monitor.poll.SentinelWatch;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.app.engine.monitor.poll.SessionConsole;
import org.clusterarium.app.engine.monitor.poll.SessionWork;
import org.clusterarium.app.engine.monitor.survey.NodeTroubles;
import org.clusterarium.app.engine.monitor.survey.SentinelSurvey;
import org.clusterarium.app.engine.storage.EventLog;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Permission;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.kubernetes.KubeRight;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.kubernetes.PodAccess;
import org.clusterarium.model.kubernetes.Workload;
import org.clusterarium.model.observe.GossipRecorder;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.plan.LockObstacle;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.BusLink;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.PastEvents;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.NodeGauge;
import org.clusterarium.model.watch.ServerConsole;
import org.clusterarium.model.watch.SharedSurveys;
import org.clusterarium.model.watch.SlotGauge;

/** A session with servers outside this program. It connects through any live seed to every node that it finds, and reconnects automatically when nodes return. */
public final class RemoteSession implements Deployment, RemoteConnection, AutoCloseable {
    /** A deployment that the window has not drawn for this long counts as hidden. */
    private static final long HIDDEN_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ConnectionSettings settings;
    private final SessionGateway gateway;
    private final Time time;
    private final GatewayListeners listeners;
    private final RemoteAssembler assembler;
    private final ClusterSession cluster;
    private final SentinelWatch watch;
    private final AtomicBoolean watches = new AtomicBoolean();
    private final Optional<SessionWork> work;
    private final KeyService keys;
    private final MissingPermissions permissions = new MissingPermissions();

    private volatile Optional<EventLog> events = Optional.empty();
    private volatile Tunnel historyTunnel = Tunnel.NONE;
    private volatile long drawnNanos;
    private volatile BooleanSupplier migrating = () -> false;
    private volatile PastEvents past = PastEvents.NONE;
    private volatile Optional<History> history = Optional.empty();

    /** The logins of servers and Sentinels. Sentinels without their own login are tried with that of the servers, and without any. */
    public record Logins(SecretSupplier servers, Optional<NodeSecret> sentinels) {}

    /**
     * The listeners of the gateway.
     *
     * @param beforeOperating called before the connection may change anything; throws IllegalStateException if changes could not be recorded
     */
    public record GatewayListeners(NodeTroubles troubles, CommandLog log, Runnable beforeOperating) {}

    /**
     * @param gateway belongs to the session from now on
     * @param worker creates the service for operations
     */
    public RemoteSession(
            ConnectionSettings settings,
            SessionGateway gateway,
            Logins logins,
            GatewayListeners listeners,
            Optional<SessionWork.Maker> worker,
            Time time) {
        this.settings = settings;
        this.gateway = gateway;
        this.time = time;
        this.drawnNanos = time.nanoTime() - HIDDEN_NANOS;
        this.listeners = listeners;
        this.assembler = new RemoteAssembler(settings, gateway, listeners.troubles(), time);
        RecordedTimeline timeline = new RecordedTimeline();
        GossipRecorder witness = new GossipRecorder(timeline, this::linksOf);
        this.watch = new SentinelWatch(
                new SentinelWatch.Sources(settings.seeds(), this::watchable),
                gateway,
                new SentinelSurvey(gateway, gateway::routes, logins.sentinels(), time),
                gateway::routes,
                time,
                timeline::append,
                this::refresh);
        this.cluster = new ClusterSession(
                new ClusterSession.Identity(settings.name(), DeploymentKind.REMOTE, Optional.empty(), timeline),
                gateway.forPolling(),
                new PollPlan(
                        () -> assembler.toPoll(watch.latest()),
                        PollRhythm.REMOTE,
                        (id, announced) -> assembler.known().reachable(id, announced),
                        assembler::announced,
                        answers -> witness.note(assembler.complete(answers, watch.latest()))),
                time,
                () -> Surroundings.REMOTE);
        cluster.setTroubleSupplier(listeners.troubles()::now);
        cluster.watchedBy(watch::latest);
        cluster.placedBy(() -> gateway.domains(settings.domains(), assembler.known()));
        gateway.kubernetes().ifPresent(pods -> pods.onChange(pod -> follow(pods.workload(), pod)));
        cluster.onSnapshot(this::onSnapshot);
        SessionAccess place = new SessionAccess(
                gateway, logins.servers(), new RemoteGuide(cluster, assembler, watch, listeners.troubles()), time);
        this.work = worker.map(maker -> maker.on(place));
        this.keys = new KeyWork(gateway.onKeys(), () -> latest().topology());
    }

    /** Returns the servers that a Sentinel may monitor: none in a cluster, and empty while no node answers. */
    private Optional<List<NodeAddress>> watchable() {
        DeploymentSnapshot now = latest();
        if (now.topology().nodes().stream().noneMatch(this::isReachable)) {
            return Optional.empty();
        }
        return Optional.of(
                now.topology().has(Capability.BUS)
                        ? List.of()
                        : now.topology().nodes().stream()
                                .filter(this::isReachable)
                                .map(node -> assembler.known().reachable(node.id(), node.address()))
                                .toList());
    }

    /** Asks each pod at the address that it has now: after a restart of all pods, no server knows the others. */
    private void follow(Workload pods, Pod changed) {
        assembler.follow(pods);
        changed.containers().stream()
                .filter(one -> one.isSentinel() && !changed.ip().isEmpty())
                .map(changed::address)
                .forEach(watch::add);
        refresh();
    }

    @Override
    public Optional<PodAccess> podAccess() {
        return gateway.podAccess();
    }

    @Override
    public List<KubeRight> missingInKubernetes() {
        return gateway.kubernetes().map(KubeDeployment::missingRights).orElse(List.of());
    }

    private List<BusLink> linksOf(NodeId node) {
        return cluster.linksOf(node);
    }

    /** Begins to connect. Never fails: {@link #troubles()} reports the nodes that do not answer. */
    public void start() {
        cluster.start();
    }

    /** From now on polls less often and keeps fewer snapshots while no window draws the deployment. Failures are still detected within a second. */
    public void throttleWhileHidden() {
        cluster.hideWhile(this::isHidden);
        watch.hideWhile(this::isHidden);
    }

    private boolean isHidden() {
        return time.nanoTime() - drawnNanos >= HIDDEN_NANOS
                && work.filter(SessionWork::isRunning).isEmpty();
    }

    @Override
    public void setUserIdle(boolean isUntouched) {
        boolean wasHidden = isHidden();
        drawnNanos = time.nanoTime();
        if (wasHidden) {
            refresh();
        }
    }

    /** Reads the past events from the log's file, and records new events in it from now on. */
    public void keepIn(EventLog log) {
        past = log.read(time.nowMicros());
        events = Optional.of(log);
    }

    @Override
    public PastEvents past() {
        return past;
    }

    /**
     * Sets the source of the recorded history.
     *
     * @param route the tunnel to that history; belongs to the session from now on
     */
    public void offer(History recorded, Tunnel route) {
        historyTunnel = route;
        history = Optional.of(recorded);
    }

    @Override
    public Optional<History> history() {
        return history;
    }

    /** Returns the gateway, which sends the commands that the mode permits to nodes by their announced addresses. */
    public ClusterGateway gateway() {
        return gateway;
    }

    /** The newest snapshot, EMPTY before the first poll is over. */
    public DeploymentSnapshot latest() {
        return cluster.latest();
    }

    /** Reads the metrics for the history from each server. Never fails: servers that do not answer are missing. */
    public CompletableFuture<Map<NodeId, Map<Metric, Double>>> metrics() {
        return cluster.metrics();
    }

    /** How many commands each server has answered for this session since it was opened. */
    public Map<NodeId, Long> ownCommands() {
        return latest().topology().nodes().stream()
                .collect(Collectors.toMap(
                        ClusterNode::id,
                        node -> gateway.forPolling()
                                .ownCommands(routes().reachable(node.id(), node.address()))
                                .answered()));
    }

    /** Counts the keys of all slots, slowly. Blocks until that is done or the thread is interrupted. */
    public SlotSample countSlots() {
        return cluster.countSlots();
    }

    @Override
    public void refresh() {
        cluster.refresh();
    }

    @Override
    public CommandLog commandLog() {
        return listeners.log();
    }

    @Override
    public Optional<RemoteConnection> remote() {
        return Optional.of(this);
    }

    @Override
    public Optional<NodeGauge> nodeGauge() {
        return cluster.nodeGauge();
    }

    @Override
    public Optional<ServerConsole> console() {
        return Optional.of(new SessionConsole(gateway));
    }

    @Override
    public Optional<SlotGauge> slotGauge() {
        return latest().topology().has(Capability.SLOTS) ? cluster.slotGauge() : Optional.empty();
    }

    @Override
    public Optional<KeyService> keys() {
        return Optional.of(keys);
    }

    @Override
    public Optional<Operations> operations() {
        return work.map(Operations.class::cast);
    }

    @Override
    public Optional<SharedSurveys> surveys() {
        return cluster.surveys();
    }

    @Override
    public String name() {
        return settings.name();
    }

    @Override
    public DeploymentKind kind() {
        return DeploymentKind.REMOTE;
    }

    @Override
    public ConnectionMode mode() {
        return gateway.mode();
    }

    @Override
    public long nowMicros() {
        return cluster.nowMicros();
    }

    @Override
    public Timeline timeline() {
        return cluster.timeline();
    }

    @Override
    public ConnectionSettings settings() {
        return settings;
    }

    /** Returns the settings with the addresses at which nodes were last reached, to be saved for the next session. */
    public ConnectionSettings settingsToRemember() {
        List<NodeAddress> reached = cluster.latest().topology().nodes().stream()
                .filter(this::isReachable)
                .map(node -> gateway.lastEndpoint(assembler.known().reachable(node.id(), node.address()))
                        .withoutBus())
                .toList();
        return settings.withLastKnown(reached.isEmpty() ? settings.lastKnown() : reached)
                .without(assembler::hasLeft);
    }

    @Override
    public List<Trouble> troubles() {
        return assembler.troubles(latest());
    }

    @Override
    public List<Permission> missing() {
        return permissions.with(listeners.troubles().denied());
    }

    /** @param answer supplies the result of {@link #isMigrating()}; any thread may call it */
    public void setMigrating(BooleanSupplier answer) {
        migrating = answer;
    }

    @Override
    public boolean isMigrating() {
        return migrating.getAsBoolean();
    }

    @Override
    public boolean permissionsKnown() {
        return permissions.areKnown();
    }

    @Override
    public AddressMap routes() {
        return assembler.known();
    }

    @Override
    public void switchMode(ConnectionMode mode, String confirmation) {
        if (mode == ConnectionMode.LAB) {
            throw new RefusedException(PlanObstacle.ONLY_FOR_LABS);
        }
        if (mode == ConnectionMode.OPERATE) {
            if (settings.label() == ConnectionLabel.PROD && !confirmation.equals(settings.name())) {
                throw new IllegalArgumentException("Changing production needs its name typed: " + settings.name());
            }
            listeners.beforeOperating().run();
        } else if (work.isPresent() && work.get().isRunning()) {
            throw new RefusedException(LockObstacle.UNDER_WAY);
        }
        gateway.switchTo(mode);
    }

    /** Brings an operation to a safe point, then ends the polling and every connection. The timeline stays readable. */
    @Override
    public void close() {
        work.ifPresent(SessionWork::close);
        historyTunnel.close();
        watch.close();
        cluster.close();
        events.ifPresent(log -> log.finish(timeline(), latest()));
    }

    private void onSnapshot(DeploymentSnapshot snapshot) {
        // this writes only a few lines, and only when something has happened
        events.ifPresent(log -> log.add(timeline(), snapshot));
        if (watches.compareAndSet(false, true)) {
            // now it is known whether the seeds are servers
            watch.start();
        }
        snapshot.topology().nodes().stream()
                .filter(this::isReachable)
                .findFirst()
                .ifPresent(member ->
                        permissions.askOnce(gateway, assembler.known().reachable(member.id(), member.address())));
    }

    private boolean isReachable(ClusterNode node) {
        return cluster.latest().answers(node.id());
    }
}
