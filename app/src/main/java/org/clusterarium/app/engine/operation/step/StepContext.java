package org.clusterarium.app.engine.operation.step;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.NodeRoutes;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.app.engine.operation.Throttle;
import org.clusterarium.app.engine.operation.verify.MoveCheck;
import org.clusterarium.app.engine.operation.verify.ServerReader;
import org.clusterarium.app.engine.operation.verify.TargetWatch;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.MigrateTuning;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.OperationState.StepStatus;
import org.clusterarium.model.operation.Successor;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** The state and services that the steps of an operation share until it stops. The preflight checks use it too. Not thread-safe. */
public final class StepContext {
    private final OperationContext servers;
    private final Plan plan;
    private final ClusterTopology now;
    private final ServerCapabilities capabilities;
    private final RunnerOptions options;
    private final NodeRoutes routes;
    private final Throttle throttle = new Throttle();
    private final Map<NodeId, MigrateQueue> queues = new TreeMap<>();
    private final Map<List<NodeId>, VerifiedMoveStep.Route> moveRoutes = new HashMap<>();
    private final Map<NodeId, List<CompletableFuture<Void>>> arrivals = new HashMap<>();
    private final Map<NodeId, DrainingMoveStep.Master> masters = new HashMap<>();
    private final Map<NodeId, LaggingReplicas> laggingReplicas = new HashMap<>();
    private volatile Executor inbox = Runnable::run;
    private Optional<OperationState> state = Optional.empty();

    /** Masters that only need to be notified of new owners, and timed out once. They learn by gossip, and are not waited for again. */
    final Set<NodeId> silent = new TreeSet<>();

    final HangWatch hangs;

    /** Replicas that did not catch up in time for a check. Later checks do not wait for them. Any thread. */
    final Set<NodeId> behind = ConcurrentHashMap.newKeySet();

    final TargetWatch targets;

    /** What steps have said already: see {@link BlessMarks}. */
    final Set<Reason> markDoubts = new HashSet<>();

    /** Brand-new nodes, which no node can have banned by CLUSTER FORGET. */
    final Set<NodeId> fresh = new TreeSet<>();

    /** @param now the deployment as its nodes describe themselves */
    public StepContext(
            OperationContext servers,
            Plan plan,
            ClusterTopology now,
            ServerCapabilities capabilities,
            RunnerOptions options) {
        this.servers = servers;
        this.hangs = new HangWatch(servers.gateway());
        this.plan = plan;
        this.now = now;
        this.capabilities = capabilities;
        this.options = options;
        this.routes = capabilities.routes(now, plan, servers.secrets());
        // the checks wait in threads of their own
        ServerReader reader = new ServerReader(hangs, routes, Time.REAL);
        targets = new TargetWatch(
                reader, this::replicasOf, behind, options.accepted().contains(Harm.EVICT));
    }

    /** Asks the servers what they can do for a whole plan. Blocks, and fails as {@link ServerCapabilities#ask}. */
    public static StepContext ask(OperationContext servers, Plan plan, ClusterTopology now, RunnerOptions options) {
        return new StepContext(
                servers,
                plan,
                now,
                ServerCapabilities.ask(servers, plan, plan.steps(), now, options.method()),
                options);
    }

    /**
     * Sets the operation's current state. Call before a step is created.
     *
     * @param answers runs reply handlers on the runner's thread
     */
    public void follow(OperationState operation, Executor answers) {
        state = Optional.of(operation);
        inbox = answers;
    }

    public OperationContext servers() {
        return servers;
    }

    public ClusterGateway gateway() {
        return hangs;
    }

    public Plan plan() {
        return plan;
    }

    public ClusterTopology now() {
        return now;
    }

    /** {@link #now}, with the flag FAIL on the ends of moves that hang by now. */
    public ClusterTopology withHungNodes() {
        return now.with(now.nodes().stream()
                .map(node -> hangs.isGivenUp(node.address()) ? node.with(NodeFlag.FAIL, true) : node)
                .toList());
    }

    public ServerCapabilities capabilities() {
        return capabilities;
    }

    public RunnerOptions options() {
        return options;
    }

    public NodeRoutes routes() {
        return routes;
    }

    /** @throws IllegalStateException if the operation knows no such node */
    NodeAddress addressOf(NodeId node) {
        return routes.addressOf(node);
    }

    /** Limits the rate of all key moves of the operation. */
    public Throttle throttle() {
        return throttle;
    }

    /** Sends the keys that may leave now, of every source. */
    public void sendKeys() {
        queues.values().forEach(MigrateQueue::send);
    }

    MigrateQueue queue(NodeId source) {
        return queues.computeIfAbsent(
                source,
                first -> new MigrateQueue(
                        gateway(),
                        routes,
                        throttle,
                        new MigrateTuning(capabilities.roundTripMicros(source), capabilities.nodeTimeoutMillis(source)),
                        inbox));
    }

    VerifiedMoveStep.Route route(SlotMove move) {
        return moveRoutes.computeIfAbsent(List.of(move.source(), move.target()), first -> new VerifiedMoveStep.Route());
    }

    LaggingReplicas laggingReplicas(NodeId target) {
        return laggingReplicas.computeIfAbsent(target, first -> new LaggingReplicas(this, target));
    }

    DrainingMoveStep.Master master(NodeId node) {
        return masters.computeIfAbsent(node, first -> new DrainingMoveStep.Master(now.slotsOf(node)));
    }

    /** The sources and targets of the moves that have begun, if their {@code run_id} is known. */
    public List<NodeId> endsOfMoves() {
        return masters.keySet().stream()
                .filter(node -> capabilities.runId(node).isPresent())
                .sorted()
                .toList();
    }

    /** The moves to a master that are sending keys now. Each completes when it has ended. */
    List<CompletableFuture<Void>> arrivals(NodeId target) {
        return arrivals.computeIfAbsent(target, first -> new ArrayList<>());
    }

    /** Checks a target for evictions. Blocks; any thread. */
    List<Verification> evictions(NodeId target) {
        return targets.evictions(target).stream().toList();
    }

    /** Repeats a check of an earlier attempt, at the successor of its target if there is one. Blocks; any thread. */
    public List<Verification> repeat(MoveCheck check, ClusterTopology before) {
        NodeId target =
                Successor.of(check.target(), before, now).map(ClusterNode::id).orElse(check.target());
        return check.repeat(target, replicasOf(target), behind);
    }

    /** Whether a reply to INFO shows that a node has restarted during this attempt, and may have lost keys. */
    boolean hasRestarted(NodeId node, NodeReply info) {
        return capabilities
                .runId(node)
                .filter(InfoReply.of(info)::showsLossyRestart)
                .isPresent();
    }

    /** The usable replicas of a master. */
    List<NodeId> replicasOf(NodeId master) {
        return now.replicasOf(master).stream()
                .filter(ClusterNode::isUsable)
                .map(ClusterNode::id)
                .toList();
    }

    /** Whether a fresh view shows a replica of this master as a master. The old one may not know it yet. Any thread. */
    boolean isReplaced(NodeId master, ClusterTopology view) {
        return replicasOf(master).stream()
                .flatMap(replica -> view.node(replica).stream())
                .anyMatch(
                        node -> node.isMaster() && hasUnplannedSlots(node) && !hasReplacedAnother(node, master, view));
    }

    /** Whether a fresh view shows this master as failed and {@linkplain #isReplaced replaced}. Any thread. */
    boolean hasFailedOver(NodeId master, ClusterTopology view) {
        return HangWatch.hasFailed(master, view) && isReplaced(master, view);
    }

    /** A rollback can make a replica a master again, and give it slots. That is no failover. */
    private boolean hasUnplannedSlots(ClusterNode node) {
        return !node.slots().minus(slotsPlannedFor(node.id())).isEmpty();
    }

    /** The cluster can move a spare replica to another master, which then fails. The replica gets slots that were never meant for its first master. */
    private boolean hasReplacedAnother(ClusterNode replica, NodeId firstMaster, ClusterTopology view) {
        SlotSet unexpected = replica.slots().minus(slotsPlannedFor(firstMaster));
        return now.masters().stream()
                .filter(other -> !other.id().equals(firstMaster)
                        && !other.slots().and(unexpected).isEmpty())
                .flatMap(other -> view.node(other.id()).stream())
                .anyMatch(other -> !other.isMaster() || !other.isUsable());
    }

    private SlotSet slotsPlannedFor(NodeId target) {
        return SlotSet.union(plan.moves().stream()
                .filter(move -> move.target().equals(target))
                .map(SlotMove::slots));
    }

    Time time() {
        return servers.time();
    }

    Executor inbox() {
        return inbox;
    }

    boolean isCluster() {
        return now.has(Capability.BUS);
    }

    /**
     * Whether the user lets the target's values win. That never holds where they are known to be the older ones: after a restart of the target, and for copies
     * of a source that has served its keys all the time.
     */
    boolean keepsTarget(SlotMove move) {
        boolean isSourceIntact = options.move().ownCopies()
                && plan.moves().stream().anyMatch(planned -> planned.source().equals(move.source()));
        return options.keepsTarget()
                && !isSourceIntact
                && state.filter(known -> known.result().hasRestarted(move.target()))
                        .isEmpty();
    }

    /** The deployment when the operation began. */
    ClusterTopology before() {
        return state.map(known -> known.operation().before()).orElse(now);
    }

    /** The {@code run_id} that an earlier step or attempt has written into the journal. */
    Optional<String> notedRunId(NodeId server) {
        return state.flatMap(known -> known.identityOf(server)).map(OperationEvent.Identified::runId);
    }

    /** The folder in which a backup has begun, or else that for a new one. What other operations save gets its own folder, so that it replaces no file. */
    Path backupFolder() {
        Path backups = servers.backups();
        return state.flatMap(OperationState::backupFolder)
                .map(Path::of)
                .or(() -> state.map(OperationState::operation)
                        .filter(operation -> operation.plan().kind() != Plan.PlanKind.BACKUP)
                        .map(operation -> backups.resolveSibling(backups.getFileName() + "-" + operation.id())))
                .orElse(backups);
    }

    /** What earlier steps have noted of servers that were handed over. */
    List<OperationEvent.Noted> notes() {
        return state.map(OperationState::notes).orElse(List.of());
    }

    /** Nodes that earlier steps have removed. */
    List<NodeId> departed() {
        return state.stream()
                .flatMap(known -> known.steps(StepStatus.DONE).stream())
                .flatMap(done ->
                        done.step() instanceof PlanStep.Forget forget ? Stream.of(forget.node()) : Stream.empty())
                .toList();
    }

    /** All nodes that should answer now. */
    List<NodeAddress> members() {
        return routes.addressesExcept(departed());
    }

    /** Whether the server follows an address that has this master's port and is no member's. That may be another name of the master. */
    boolean mayFollowByAlias(NodeInfo server, NodeId master) {
        return !server.master()
                && server.masterAddress().port() == addressOf(master).port()
                && members().stream().noneMatch(member -> ServerRole.follows(server, member));
    }

    /** The members that stay in the cluster, but that a plan does not tell to forget a node, because they were down. */
    public List<NodeId> absentFrom(PlanStep.Forget step) {
        List<NodeId> leaving = plan.steps().stream()
                .flatMap(other -> other instanceof PlanStep.Forget forget ? Stream.of(forget.node()) : Stream.empty())
                .toList();
        return now.nodes().stream()
                .filter(node -> !step.by().isEmpty() && !node.has(NodeFlag.HANDSHAKE) && !node.has(NodeFlag.NOADDR))
                .map(ClusterNode::id)
                .filter(node -> !step.by().contains(node) && !leaving.contains(node) && !node.equals(step.node()))
                .toList();
    }
}
