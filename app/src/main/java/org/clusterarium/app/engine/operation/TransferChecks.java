package org.clusterarium.app.engine.operation;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.clusterarium.app.engine.monitor.survey.KeyFormat;
import org.clusterarium.app.engine.monitor.survey.MasterProbes;
import org.clusterarium.app.engine.operation.ServerCapabilities.Route;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.operation.MoveDriver;
import org.clusterarium.model.parse.AclEntry;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Refuses a plan before it starts if its servers could not send each other the keys. Each check throws a {@link RefusedException} with the reason. */
final class TransferChecks {
    private final ServerCapabilities servers;
    private final ClusterGateway gateway;
    private final NodeRoutes addresses;
    private final ClusterTopology now;

    TransferChecks(ServerCapabilities servers, ClusterGateway gateway, NodeRoutes addresses, ClusterTopology now) {
        this.servers = servers;
        this.gateway = gateway;
        this.addresses = addresses;
        this.now = now;
    }

    /** Refuses if a full sync from the source of the route to its target would fail. */
    void requireFullSync(Route route) {
        requireDatabases(route);
        requireFormat(PlanObstacle.DATA_TOO_NEW, route, RdbVersions::canFollow);
    }

    /** Refuses a step that the servers cannot carry out. Checked up front, so that it does not fail while a slot is open. */
    void requireFeasible(PlanStep step, PeerAddresses ports) {
        if (step instanceof PlanStep.MoveSlots moved) {
            if (!servers.driver(moved.move()).isAtomic()) {
                ports.between(
                        addresses.addressOf(moved.move().source()),
                        addresses.addressOf(moved.move().target()));
            } else {
                requireNoHiddenKeys(moved.move().target());
            }
            requireWrites(moved.move().source(), moved.move().target());
        } else if (step instanceof PlanStep.MoveKeys moved) {
            requireWrites(moved.source(), moved.owner());
        } else if (step instanceof PlanStep.ImportKeys keys) {
            List<NodeAddress> masters = ServerCapabilities.masters(addresses, now);
            KeyFormat.require(gateway, keys.source(), masters);
            masters.forEach(master -> ports.between(keys.source(), master));
        }
    }

    /** Refuses moves that would meet a known defect, and an atomic migration that the servers cannot do. */
    void requireSafeMethod(List<PlanStep> steps, PlanKind kind, TargetReplicas replicas) {
        Set<Route> seen = new HashSet<>();
        for (PlanStep step : steps) {
            if (step instanceof PlanStep.MoveSlots(SlotMove move)
                    && seen.add(new Route(move.source(), move.target()))) {
                // a slot that stays open loses more writes than one that is closed, so a repair goes on
                Optional<Reason> refusal = servers.ends(move)
                        .obstacleToAnyMove()
                        .filter(any -> kind != PlanKind.FIX)
                        .or(() -> atomicObstacle(move, replicas)
                                .map(why -> Reason.of(AtomicObstacle.ATOMIC_REFUSED, why)));
                if (refusal.isPresent()) {
                    throw new RefusedException(refusal.get());
                }
            }
        }
    }

    private Optional<Reason> atomicObstacle(SlotMove move, TargetReplicas replicas) {
        if (!servers.wantsAtomic(move)) {
            return Optional.empty();
        }
        Optional<Reason> reported = servers.ends(move).atomicObstacle();
        if (reported.isPresent() || servers.driver(move) != MoveDriver.MIGRATESLOTS) {
            return reported;
        } else if (replicas.lackSlotMigration(move.target())) {
            return Optional.of(Reason.of(AtomicObstacle.REPLICA_CANNOT_IMPORT, move.target()));
        }
        return mayRefuseImport(move)
                ? Optional.of(Reason.of(AtomicObstacle.MASTERUSER_CANNOT_IMPORT, move.source(), move.target()))
                : Optional.empty();
    }

    /** The target of CLUSTER MIGRATESLOTS runs all writes as the {@code masteruser} of the source. Such a user usually has only the rights of a replica. */
    private boolean mayRefuseImport(SlotMove move) {
        NodeReply setting =
                gateway.ask(addresses.addressOf(move.source()), NodeCommand.of("CONFIG", "GET", "masteruser"));
        String user = ServerQuery.settings(List.of(setting)).getOrDefault("masteruser", "");
        return !user.isEmpty()
                && AclEntry.allOf(gateway.ask(addresses.addressOf(move.target()), NodeCommand.of("ACL", "LIST")))
                        .stream()
                        .noneMatch(entry -> entry.name().equals(user) && entry.isUnrestricted());
    }

    /** Refuses if the target counts keys that none of its slots shows. Atomic migration would delete them, and a client may have written them. */
    private void requireNoHiddenKeys(NodeId target) {
        // a target that is a replica now has the keys of its master, and drops them when a rollback resets it
        long hidden = now.node(target)
                .filter(ClusterNode::isMaster)
                .flatMap(node -> servers.of(target)
                        .version()
                        .map(version -> MasterProbes.hiddenKeys(
                                gateway, Time.REAL, addresses.addressOf(target), node, version)))
                .orElse(0L);
        if (hidden > 0) {
            throw new RefusedException(PlanObstacle.KEYS_HIDDEN, target, hidden);
        }
    }

    /** Refuses if an end rejects writes: MIGRATE writes at both. Full memory counts only at the target, because a full master gives slots away to make room. */
    private void requireWrites(NodeId source, NodeId target) {
        requireWrites(target, servers.of(target).refusals());
        if (servers.of(source).keys() > 0) {
            Set<WriteObstacle> others = new TreeSet<>(servers.of(source).refusals());
            others.remove(WriteObstacle.MEMORY);
            requireWrites(source, others);
        }
    }

    private static void requireWrites(NodeId node, Set<WriteObstacle> refusals) {
        refusals.stream().findFirst().ifPresent(why -> {
            throw new RefusedException(
                    switch (why) {
                        case SNAPSHOT, APPEND_ONLY_FILE, MISCONF -> PlanObstacle.CANNOT_SAVE;
                        case REPLICAS -> PlanObstacle.LACKS_REPLICAS;
                        case MEMORY -> PlanObstacle.MEMORY_FULL;
                        case PAUSED,
                                CLIENTS_WAIT,
                                CONNECTIONS,
                                NO_CONNECTIONS,
                                LOADING,
                                UNTOLD,
                                AOF_REWRITE,
                                AOF_MISSING,
                                ACL,
                                ACL_READS,
                                CLUSTER_DOWN,
                                BUSY,
                                LOGIN -> PlanObstacle.WRITES_PAUSED;
                    },
                    node);
        });
    }

    /** Refuses if the target or one of its replicas could not hold the keys of the source. */
    void requireKeys(Route route, PlanKind kind, TargetReplicas replicas) {
        ServerFeatures source = servers.of(route.source());
        ServerFeatures target = servers.of(route.target());
        if (target.tells() && source.filled() > target.databases()) {
            throw new RefusedException(
                    PlanObstacle.TOO_FEW_DATABASES, route.source(), source.filled() - 1, route.target());
        }
        if (source.keys() > 0) {
            requireFormat(PlanObstacle.KEYS_TOO_NEW, route, RdbVersions::acceptsKeysOf);
            // a repair or a roll-back must be able to close slots. An old replica must not prevent that
            if (kind != PlanKind.FIX && kind != PlanKind.UNDO) {
                replicas.requireFormat(route.source(), source.format(), route.target());
            }
        }
    }

    /** Refuses a replica with fewer databases than its master. It would exit on the first key of a database that it lacks. */
    private void requireDatabases(Route route) {
        ServerFeatures master = servers.of(route.source());
        ServerFeatures replica = servers.of(route.target());
        if (replica.tells() && master.databases() > replica.databases()) {
            throw new RefusedException(
                    PlanObstacle.FEWER_DATABASES,
                    route.target(),
                    replica.databases(),
                    route.source(),
                    master.databases());
        }
    }

    private void requireFormat(PlanObstacle obstacle, Route route, BiPredicate<RdbVersions, RdbVersions> reads) {
        KeyFormat source = servers.format(route.source());
        KeyFormat target = servers.format(route.target());
        if (target.cannotRead(source, reads)) {
            throw new RefusedException(obstacle, route.source(), source.name(), route.target(), target.name());
        }
    }
}
