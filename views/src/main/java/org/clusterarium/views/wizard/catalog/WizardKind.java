package org.clusterarium.views.wizard.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.Shape;

/** The wizards, in the order in which menus offer them. */
public enum WizardKind {
    CREATE(0, Set.of(Capability.SLOTS), "cluster|addslotsrange", "cluster|meet", "cluster|replicate"),
    ADD_NODE(1, Set.of(), "cluster|meet", "cluster|replicate"),
    REMOVE_NODE(2, Set.of(), "cluster|forget", "cluster|reset"),
    ADD_SHARD(1, Set.of(Capability.SLOTS), "cluster|meet", "cluster|replicate", "cluster|setslot", "migrate"),
    REMOVE_SHARD(2, Set.of(Capability.SLOTS), "cluster|setslot", "migrate", "cluster|forget", "cluster|reset"),
    REPLACE_HOST(0, Set.of(), "cluster|meet", "cluster|replicate", "cluster|failover", "cluster|forget"),
    RESHARD(
            2,
            Set.of(Capability.SLOTS),
            "cluster|setslot",
            "migrate",
            "restore-asking",
            "cluster|migration",
            "cluster|migrateslots"),
    REBALANCE(
            2,
            Set.of(Capability.SLOTS),
            "cluster|setslot",
            "migrate",
            "restore-asking",
            "cluster|migration",
            "cluster|migrateslots"),
    FAILOVER(1, Set.of(), "cluster|failover"),
    MAINTENANCE(1, Set.of(), "cluster|failover"),
    REPLICATE(2, Set.of(), "cluster|replicate"),
    SPREAD(2, Set.of(Capability.SLOTS), "cluster|replicate", "cluster|failover"),
    IMPORT(1, Set.of(Capability.SLOTS)),
    BACKUP(1, Set.of(), "sync"),
    RESTORE(1, Set.of(Capability.SLOTS), "msetnx", "restore-asking"),
    PASSWORD(1, Set.of()),
    CERTIFICATES(1, Set.of());

    /** What a wizard changes. */
    public enum Group {
        NODES,
        SLOTS,
        ROLES,
        DATA,
        ACCESS
    }

    private final int minMasters;
    private final Set<Capability> needs;
    private final List<String> commands;

    WizardKind(int minMasters, Set<Capability> needs, String... commands) {
        this.minMasters = minMasters;
        this.needs = needs;
        this.commands = List.of(commands);
    }

    public Group group() {
        return switch (this) {
            case CREATE, ADD_NODE, REMOVE_NODE, ADD_SHARD, REMOVE_SHARD, REPLACE_HOST -> Group.NODES;
            case RESHARD, REBALANCE -> Group.SLOTS;
            case FAILOVER, MAINTENANCE, REPLICATE, SPREAD -> Group.ROLES;
            case IMPORT, BACKUP, RESTORE -> Group.DATA;
            case PASSWORD, CERTIFICATES -> Group.ACCESS;
        };
    }

    /** The minimum number of masters that the wizard needs. */
    int minMasters() {
        return minMasters;
    }

    /** The capabilities that the deployment must have for this wizard. */
    Set<Capability> needs() {
        return needs;
    }

    /** The commands that the wizard's plans need, as ACL rules name them. */
    List<String> commands(Shape shape) {
        return shape.has(Capability.BUS) || group() == Group.DATA || group() == Group.ACCESS
                ? commands
                : List.of("replicaof");
    }

    /** The wizard's id, in lower case with hyphens, e.g. {@code remove-node}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
