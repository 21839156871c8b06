package org.clusterarium.app.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.clusterarium.embeddednode.data.rdb.PortableValue;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.model.migration.Command;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice.Kind;

/**
 * Turns values of the source into commands that the target takes, and decides what it cannot store.
 *
 * @param to the target
 * @param accepted risks: what the target cannot store is left out
 */
record Values(Inventory to, Set<Kind> accepted) {
    /**
     * Whether the database is migrated.
     *
     * @throws MigrationException if the target does not have it, and the user has not accepted that
     */
    boolean has(int database) {
        if (database >= to.databases()) {
            require(Kind.DATABASES, to.name(), Integer.toString(database));
        }
        return database < to.databases();
    }

    void require(Kind risk, Object... facts) {
        if (!accepted.contains(risk)) {
            throw new MigrationException(risk, facts);
        }
    }

    /** Whether the target may lack this value. */
    boolean mayLack(byte[] payload) {
        return accepted.contains(Kind.MODULES) && PortableValue.isOfModule(payload);
    }

    /**
     * The commands that replace the key.
     *
     * @param expireAtMillis Unix time; negative for none
     */
    List<Command> writing(Key key, byte[] dumped, long expireAtMillis) {
        PortableValue value;
        try {
            value = PortableValue.of(dumped, to::reads);
        } catch (RdbFormatException unknown) {
            throw new MigrationException(Kind.VALUE_NOT_READ, key.id().name(), String.valueOf(unknown.getMessage()));
        }
        List<Command> commands = new ArrayList<>(1);
        commands.add(Command.of("RESTORE", key, Math.max(0, expireAtMillis), value.payload(), "REPLACE", "ABSTTL"));
        if (to.hasFieldExpiry()) {
            value.expiries()
                    .forEach(expiry -> commands.add(
                            Command.of("HPEXPIREAT", key, expiry.atMillis(), "FIELDS", 1, expiry.field())));
        } else if (!value.expiries().isEmpty()) {
            require(Kind.FIELD_EXPIRY, to.name());
        }
        return commands;
    }
}
