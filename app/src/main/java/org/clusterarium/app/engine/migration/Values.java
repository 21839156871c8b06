package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.embeddednode.data.rdb.PortableValue;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException;
import org.clusterarium.embeddednode.data.rdb.SameValue;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.key.Bless;
import org.clusterarium.model.migration.DataFeature;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationStatus.Difference;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.parse.Ability;

/**
 * Converts values of the source into commands that the target accepts, and decides what it cannot store.
 *
 * @param isWayBack whether the applications have switched: the target then has keys that the first direction left out
 * @param accepted the accepted risks; with them, values that the target cannot store are left out
 */
record Values(Inventory from, Inventory to, Set<Kind> accepted, boolean isWayBack) {
    /** Below this number of keys, losing half of them can be normal activity. */
    private static final int MANY_KEYS = 100;

    /** Whether the source can have such a key. Other keys of the target are never deleted. */
    boolean isInSource(Key key) {
        return key.database() < from.databases();
    }

    /** Whether the target may have the only copy of values of modules. */
    boolean keepsModules() {
        return isWayBack && accepted.contains(Kind.MODULES);
    }

    /** Whether both sides tell the point in time at which a key expires. */
    boolean hasExactExpiries() {
        return from.has(Ability.EXPIRY_TIME) && to.has(Ability.EXPIRY_TIME);
    }

    private boolean isSameExpiry(KeyValue one, KeyValue other) {
        return one.expireAtMillis() < 0 || other.expireAtMillis() < 0 || hasExactExpiries()
                ? one.expireAtMillis() == other.expireAtMillis()
                : Math.abs(one.expireAtMillis() - other.expireAtMillis()) <= KeyValue.EXPIRY_TOLERANCE_MILLIS;
    }

    /** @throws MigrationException if the key has a mark that the target cannot store */
    Optional<Difference.Kind> difference(Key key, KeyValue original, KeyValue copy) {
        if (original.payload().isEmpty() || copy.payload().isEmpty()) {
            return original.payload()
                    .or(copy::payload)
                    .filter(value -> !mayLack(value))
                    .map(any -> original.payload().isEmpty() ? Difference.Kind.EXTRA : Difference.Kind.MISSING);
        }
        if (original.isBlessed()) {
            requireFeature(DataFeature.BLESS, key);
        }
        if (original.isBlessed() != copy.isBlessed()
                || !SameValue.in(
                        original.payload().get(), copy.payload().get(), from.hasFieldExpiry() && to.hasFieldExpiry())) {
            return Optional.of(Difference.Kind.VALUE);
        }
        return isSameExpiry(original, copy) ? Optional.empty() : Optional.of(Difference.Kind.EXPIRY);
    }

    /**
     * Refuses if a source master has lost most of its keys. After a restart without data, following it would empty the only remaining copy.
     *
     * @param before keys of its slots in the target
     */
    void requireNoLoss(String master, long now, long before) {
        if (2 * now < before && (now == 0 || before >= MANY_KEYS)) {
            require(Kind.SOURCE_EMPTY, master, now, before);
        }
    }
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
        if (!accepted.contains(risk.acceptedAs())) {
            throw new MigrationException(risk, facts);
        }
    }

    /** @throws MigrationException if the target lacks a feature that this key uses */
    void requireFeature(DataFeature feature, Key key) {
        if (!to.formats().has(feature)) {
            throw new MigrationException(Kind.NOT_STORABLE, to.name(), key.id().name(), feature.term());
        }
    }

    /** The commands that make the key as it was read from the source. */
    List<NodeCommand> replacing(Key key, KeyValue value) {
        List<NodeCommand> commands = new ArrayList<>();
        // RESTORE would keep a mark of BLESS
        if (value.payload().isEmpty() || to.formats().has(DataFeature.BLESS)) {
            commands.add(NodeCommand.of("UNLINK", key));
        }
        value.payload().ifPresent(dumped -> {
            commands.addAll(writing(key, dumped, value.expireAtMillis()));
            if (value.isBlessed()) {
                requireFeature(DataFeature.BLESS, key);
                commands.add(Bless.set(key.bytes()));
            }
        });
        return commands;
    }

    /** Whether the other side may lack this value. */
    private boolean mayLack(byte[] payload) {
        return accepted.contains(Kind.MODULES) && PortableValue.isModuleValue(payload);
    }

    /**
     * The commands that replace the key.
     *
     * @param expireAtMillis Unix time; negative for none
     */
    List<NodeCommand> writing(Key key, byte[] dumped, long expireAtMillis) {
        if (PortableValue.isArray(dumped)) {
            requireFeature(DataFeature.ARRAYS, key);
        }
        PortableValue value;
        try {
            value = PortableValue.of(dumped, to.formats()::reads);
        } catch (RdbFormatException unknown) {
            throw new MigrationException(
                    Kind.NOT_STORABLE, to.name(), key.id().name(), String.valueOf(unknown.getMessage()));
        }
        List<NodeCommand> commands = new ArrayList<>(1);
        commands.add(NodeCommand.of("RESTORE", key, Math.max(0, expireAtMillis), value.payload(), "REPLACE", "ABSTTL"));
        if (to.hasFieldExpiry()) {
            value.expiries()
                    .forEach(expiry -> commands.add(
                            NodeCommand.of("HPEXPIREAT", key, expiry.atMillis(), "FIELDS", 1, expiry.field())));
        } else if (!value.expiries().isEmpty()) {
            require(Kind.FIELD_EXPIRY, to.name());
        }
        return commands;
    }
}
