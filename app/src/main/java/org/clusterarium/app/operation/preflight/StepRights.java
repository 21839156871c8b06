package org.clusterarium.app.operation.preflight;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.app.operation.NodeRoutes;
import org.clusterarium.app.operation.ServerCapabilities;
import org.clusterarium.app.operation.step.Dialect;
import org.clusterarium.model.operation.MoveOptions;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.StepRule;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Which commands steps send to which node, in the words of ACL rules: what {@link PlanStep#rule()} says, and what depends on the servers. What a step can
 * do without is left out: a look at big keys, a relay, which is chosen only where it is permitted, SETSLOT at masters that also learn of an owner by the
 * bus, and the epochs of a new cluster.
 */
final class StepRights {
    private static final String VIEW = "cluster|nodes";
    private static final String SET_SLOT = "cluster|setslot";
    private static final String LIST_KEYS = "cluster|getkeysinslot";
    private static final String COUNT_KEYS = "cluster|countkeysinslot";
    private static final String MIGRATE = "migrate";
    private static final String SELECT = "select";

    private final NodeRoutes routes;
    private final Dialect dialect;
    private final ClusterTopology now;
    private final ServerCapabilities capabilities;
    private final MoveOptions how;
    private final Predicate<NodeAddress> isClustered;
    private final Map<NodeAddress, NodeRights.Need> needed = new LinkedHashMap<>();

    /**
     * @param capabilities of the servers that take part in the steps
     * @param how slots will be moved
     * @param isClustered whether a server outside, at its address, is in cluster mode
     */
    StepRights(
            NodeRoutes routes,
            ClusterTopology now,
            ServerCapabilities capabilities,
            MoveOptions how,
            Predicate<NodeAddress> isClustered) {
        this.routes = routes;
        this.dialect = Dialect.of(now.shape());
        this.now = now;
        this.capabilities = capabilities;
        this.how = how;
        this.isClustered = isClustered;
    }

    /** By the addresses that nodes announce. */
    Map<NodeAddress, NodeRights.Need> needed() {
        return Collections.unmodifiableMap(needed);
    }

    void add(PlanStep step) {
        dialect.talk(step, List.of())
                .ifPresentOrElse(talk -> talk.rights().apply(now).forEach(this::at), () -> addUsual(step));
    }

    private void addUsual(PlanStep step) {
        StepRule rule = step.rule();
        rule.rights().forEach(this::at);
        if (rule.asksAll()) {
            // a server that does not tell would be passed over
            routes.everybodyBut(List.of()).forEach(node -> at(node, VIEW));
        }
        switch (step) {
            case PlanStep.MoveSlots moved -> move(moved.move());
            case PlanStep.MoveKeys keys -> {
                takeKeys(keys.owner());
                useDatabases(keys.source());
            }
            case PlanStep.DeleteCopies copies -> {
                useDatabases(copies.node());
                useDatabases(copies.owner());
            }
            case PlanStep.ImportKeys keys -> takeFromOutside(keys);
            case PlanStep.RestoreData restore ->
                now.masters().stream()
                        .filter(master -> !master.slots().isEmpty())
                        .forEach(master -> {
                            at(master.id(), "info", "mset", COUNT_KEYS);
                            takeKeys(master.id());
                        });
            default -> {
                // the same commands everywhere, and none on data
            }
        }
    }

    private void move(SlotMove move) {
        switch (capabilities.driver(move)) {
            case CLUSTER_MIGRATION -> at(move.target(), "cluster|migration");
            case MIGRATESLOTS ->
                at(move.source(), "cluster|migrateslots", "cluster|getslotmigrations", "cluster|cancelslotmigrations");
            case SETSLOT -> {
                at(move.source(), SET_SLOT, LIST_KEYS, MIGRATE);
                // counted after a MIGRATE that was not done in time
                at(move.target(), SET_SLOT, COUNT_KEYS);
                takeKeys(move.target());
                useDatabases(move.source());
                if (!how.replace() && !how.ownCopies() && isOpen(move)) {
                    // another process began with it, and may have left copies: those that are the same are sent again
                    at(move.source(), "dump");
                    at(move.target(), "asking", "exists", "dump");
                }
            }
        }
    }

    private boolean isOpen(SlotMove move) {
        return Stream.of(move.source(), move.target())
                .flatMap(end -> now.node(end).stream())
                .flatMap(node -> node.openSlots().stream())
                .anyMatch(open -> move.slots().contains(open.slot()));
    }

    /** What the source of a MIGRATE sends, with the credentials of this user ({@code cluster.c}, migrateCommand). */
    private void takeKeys(NodeId target) {
        at(target, SELECT, "restore-asking");
        useDatabases(target);
    }

    /** A slot moves with its keys in all databases. */
    private void useDatabases(NodeId node) {
        for (int database = 0; database < capabilities.databases(); database++) {
            useDatabase(routes.addressOf(node), database);
        }
    }

    private void useDatabase(NodeAddress node, int database) {
        if (database > 0) {
            at(node, SELECT);
        }
        need(node).databases().add(database);
    }

    private void takeFromOutside(PlanStep.ImportKeys keys) {
        at(keys.source(), "scan", MIGRATE);
        useDatabase(keys.source(), keys.database());
        boolean compares = !keys.replace() && !how.replace();
        if (compares) {
            at(keys.source(), "dump");
        }
        String restore = isClustered.test(keys.source()) ? "restore-asking" : "restore";
        for (ClusterNode master : now.masters()) {
            if (!master.slots().isEmpty()) {
                at(master.id(), SELECT, restore);
                if (compares) {
                    at(master.id(), "dump", "exists");
                }
                useDatabase(routes.addressOf(master.id()), keys.into());
            }
        }
    }

    private void at(StepRule.Rights some) {
        at(some.node(), some.commands().toArray(String[]::new));
    }

    private void at(NodeId node, String... rights) {
        at(routes.addressOf(node), rights);
    }

    private void at(NodeAddress node, String... rights) {
        need(node).rights().addAll(List.of(rights));
    }

    private NodeRights.Need need(NodeAddress node) {
        return needed.computeIfAbsent(node, first -> new NodeRights.Need());
    }
}
