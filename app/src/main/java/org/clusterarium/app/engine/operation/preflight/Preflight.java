package org.clusterarium.app.engine.operation.preflight;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.app.engine.operation.backup.DataRestore;
import org.clusterarium.app.engine.operation.backup.TargetCluster;
import org.clusterarium.app.engine.operation.step.StepContext;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Membership;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.SlotCheck;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.kubernetes.PodAccess;
import org.clusterarium.model.operation.Agreement;
import org.clusterarium.model.operation.MoveMethod;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStaleness;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.PodObstacle;
import org.clusterarium.model.plan.Premises;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.SoleSurvivor;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/** The checks before the first step of a plan: it must still fit the cluster, and slots move only in a healthy cluster. */
public final class Preflight {
    private Preflight() {}

    /** @throws IllegalStateException with the reasons and the remedy if the plan must not run now */
    public static void require(Plan plan, List<NodeView> views) {
        requireFresh(plan, views);
        requireMembers(plan, views);
        requireLivingMasters(plan, views);
        if (plan.needsWholeCluster()) {
            requireHealthy(views);
        }
    }

    /**
     * Asks the servers whether the plan can be carried out without harm that a person has not accepted. Blocks.
     *
     * @return the context for the steps
     * @throws RefusedException if this user lacks rights, a server could not accept the data it would get, or moving a key would do harm
     */
    public static StepContext askServers(
            OperationContext servers, Plan plan, ClusterTopology now, RunnerOptions options) {
        requireNoRestart(servers.gateway(), plan, now);
        if (!now.has(Capability.BUS)) {
            SentinelGuard.require(servers.gateway(), plan, now);
            SentinelGuard.requireNoSwitch(servers.gateway(), plan);
        }
        SoleSurvivor survivor = new SoleSurvivor(plan, now, node -> stateOf(servers.gateway(), plan, now, node));
        plan.steps().forEach(survivor::requireUnharmed);
        if (plan.steps().stream().anyMatch(PlanStep.OfSentinels.class::isInstance)
                && !options.accepted().contains(Harm.FORGET_SERVERS)) {
            SentinelGuard.requireNothingForgotten(servers.gateway(), plan);
        }
        StepContext context = StepContext.ask(servers, plan, now, options);
        requireAccess(context);
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.RestoreData restore) {
                requireNothingReplaced(servers.gateway(), restore, now);
            }
        }
        if (!options.accepted().contains(Harm.EVICT)) {
            requireRoom(context, now);
        }
        boolean mayStall = plan.moves().stream().map(SlotMove::source).anyMatch(context.capabilities()::mayStall);
        if (mayStall && !options.accepted().contains(Harm.BIG_KEYS)) {
            MoveRisks.requireNoStall(context);
        }
        return context;
    }

    private static void requireNothingReplaced(ClusterGateway gateway, PlanStep.RestoreData step, ClusterTopology now) {
        TargetCluster cluster = new TargetCluster(
                gateway,
                now.nodes().stream()
                        .filter(ClusterNode::isUsable)
                        .map(ClusterNode::address)
                        .toList());
        cluster.requireEmpty();
        try {
            cluster.requireNoOtherCode(DataRestore.functions(step));
        } catch (IOException | RdbFormatException e) {
            throw new RefusedException(StepObstacle.SAID, String.valueOf(e.getMessage()));
        }
    }

    private static void requireRoom(StepContext context, ClusterTopology now) {
        Plan plan = context.plan();
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.ImportKeys keys) {
                ImportRoom.require(context.gateway(), keys, now);
            }
        }
        // slots that stay open are the greater danger
        if (plan.kind() != PlanKind.FIX && plan.kind() != PlanKind.UNDO) {
            plan.moves().forEach(context.capabilities()::requireKnownMemory);
        }
        Set<NodeId> tightTargets = context.capabilities().targetsThatMayFill(plan);
        if (!tightTargets.isEmpty()) {
            MoveRisks.requireRoom(context, tightTargets);
        }
    }

    /**
     * Checks the user's rights and the replicas' logins before the user is asked to confirm a plan. An operation checks again when it starts. Blocks.
     *
     * @throws IllegalStateException naming what is missing, and where
     */
    public static void requireAccess(OperationContext servers, Plan plan, ClusterTopology now, MoveMethod method) {
        requireAccess(StepContext.ask(servers, plan, now, RunnerOptions.DEFAULT.withMethod(method)));
    }

    /**
     * Refuses new nodes that could not share the cluster bus with each other, or with the members. A server that does not tell its version passes. Blocks.
     *
     * @throws RefusedException naming both versions
     */
    static void requireSameBus(StepContext context) {
        boolean hasNewcomer = context.plan().steps().stream()
                .anyMatch(step -> step instanceof PlanStep.Meet meet
                        && context.now().node(meet.node()).isEmpty());
        if (!hasNewcomer || context.plan().kind() == PlanKind.UNDO) {
            return;
        }
        Stream<NodeAddress> servers = context.plan().nodes().stream()
                .flatMap(node -> addressOf(context.plan(), context.now(), node.id()).stream());
        List<ReportedVersion> versions =
                ServerQuery.askEach(context.gateway(), servers, NodeCommand.of("INFO", "server")).stream()
                        .flatMap(reply -> ReportedVersion.of(InfoReply.of(reply)).stream())
                        .distinct()
                        .toList();
        for (ReportedVersion one : versions) {
            for (ReportedVersion other : versions) {
                if (!one.sharesBusWith(other)) {
                    throw new RefusedException(PlanObstacle.OTHER_BUS, one.toString(), other.toString());
                }
            }
        }
    }

    /** Without this right, the failovers before an eviction would be in vain. If Kubernetes does not tell, the eviction itself will. */
    private static void requireRightToEvict(ClusterGateway gateway, PlanStep.Evict step) {
        PodAccess access =
                gateway.podAccess().orElseThrow(() -> new RefusedException(PodObstacle.NOT_ON_KUBERNETES, step.pod()));
        if (!access.mayEvict(step.pod())
                .exceptionally(_ -> true)
                .toCompletableFuture()
                .join()) {
            throw new RefusedException(
                    PodObstacle.NO_RIGHT_TO_EVICT, step.pod(), access.target().namespace());
        }
    }

    private static void requireAccess(StepContext context) {
        requireSameBus(context);
        for (PlanStep step : context.plan().steps()) {
            if (step instanceof PlanStep.Evict evict) {
                requireRightToEvict(context.servers().gateway(), evict);
            }
        }
        Rights.require(context, context.plan().steps());
        if (context.plan().kind() != PlanKind.UNDO) {
            new LoginGuard(context.gateway(), context.plan(), context.now()).require();
        }
    }

    /** The address of a member, or of a new node of the plan. Empty for a node that others have flagged, so that no one waits for it. */
    static Optional<NodeAddress> addressOf(Plan plan, ClusterTopology now, NodeId node) {
        return now.node(node).isPresent()
                ? now.node(node).filter(ClusterNode::isUsable).map(ClusterNode::address)
                : plan.node(node).map(Plan.PlannedNode::address);
    }

    private static Optional<ServerState> stateOf(ClusterGateway gateway, Plan plan, ClusterTopology now, NodeId node) {
        return addressOf(plan, now, node)
                .map(server -> ServerQuery.send(gateway, server, List.of(NodeCommand.of("INFO"))))
                .flatMap(replies ->
                        ServerState.ofInfo(replies.toCompletableFuture().join().getFirst()));
    }

    private static void requireNoRestart(ClusterGateway gateway, Plan plan, ClusterTopology now) {
        List<Reason> restarts = Premises.restarts(
                plan,
                planned -> now.node(planned.id())
                        .map(node -> runId(gateway, node.address()))
                        .orElse(""));
        if (!restarts.isEmpty()) {
            throw new RefusedException(Drift.FITS_NO_MORE, restarts);
        }
    }

    /** Returns an empty text if the node does not tell its run ID. */
    private static String runId(ClusterGateway gateway, NodeAddress node) {
        return ServerQuery.send(gateway, node, List.of(NodeCommand.of("INFO", "server")))
                .thenApply(replies ->
                        NodeInfo.parse(replies.getFirst().text().orElse("")).runId())
                .exceptionally(silent -> "")
                .toCompletableFuture()
                .join();
    }

    private static void requireFresh(Plan plan, List<NodeView> views) {
        PlanStaleness staleness = PlanStaleness.of(plan, MergedView.of(views), answering(views)::contains);
        if (staleness.isBlocking()) {
            throw new RefusedException(
                    Drift.FITS_NO_MORE,
                    staleness.differences().stream()
                            .filter(PlanStaleness.Difference::blocking)
                            .map(PlanStaleness.Difference::reason)
                            .toList());
        }
    }

    /** Refuses an orderly failover if its master does not answer. A hanging master is not flagged FAIL until the node timeout has passed. */
    private static void requireLivingMasters(Plan plan, List<NodeView> views) {
        Set<NodeId> answering = answering(views);
        plan.steps().stream()
                .flatMap(step -> step instanceof PlanStep.Failover failover ? Stream.of(failover) : Stream.empty())
                .filter(failover -> failover.mode() == FailoverMode.ORDERLY
                        && plan.madeFor().nodes().contains(failover.master())
                        && !answering.contains(failover.master()))
                .findFirst()
                .ifPresent(failover -> {
                    throw new RefusedException(PlanObstacle.MASTER_HANGS, failover.master());
                });
    }

    private static Set<NodeId> answering(List<NodeView> views) {
        return views.stream().map(NodeView::observer).collect(Collectors.toSet());
    }

    /** Refuses if some node does not know a target yet: it would keep redirecting clients to the old owner. The plan's steps wait for its own new nodes. */
    private static void requireMembers(Plan plan, List<NodeView> views) {
        Membership membership = Membership.of(views);
        plan.moves().stream()
                .map(SlotMove::target)
                .filter(plan.madeFor().nodes()::contains)
                .flatMap(target -> membership.gaps(target).stream())
                .findFirst()
                .ifPresent(gap -> {
                    throw new RefusedException(PlanObstacle.NO_MEMBER_YET, Agreement.reason(gap));
                });
    }

    /**
     * To move slots while some have no owner, two owners or are open damages the cluster more. A dead replica does no harm.
     *
     * @throws DamagedClusterException with the damages
     */
    public static void requireHealthy(List<NodeView> views) {
        ClusterTopology now = MergedView.of(views);
        Set<NodeId> answering = answering(views);
        List<String> silentMasters = new ArrayList<>();
        now.masters().stream()
                .filter(master ->
                        !answering.contains(master.id()) && !master.slots().isEmpty())
                .forEach(silent -> silentMasters.add(silent.address().hostAndPort() + " could not be asked"));
        List<Finding> errors = SlotCheck.check(views, now).stream()
                .filter(Finding::blocksMoves)
                .toList();
        if (!silentMasters.isEmpty() || !errors.isEmpty()) {
            throw new DamagedClusterException(silentMasters, errors, now);
        }
    }

    /** Failed nodes that own no slots, such as replicas. They do not block slot moves. */
    public static List<NodeId> failedWithoutSlots(ClusterTopology now) {
        return now.nodes().stream()
                .filter(node -> node.has(NodeFlag.FAIL) && node.slots().isEmpty())
                .map(ClusterNode::id)
                .toList();
    }
}
