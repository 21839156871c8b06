package org.clusterarium.model.parse;

import org.clusterarium.model.parse.ReportedVersion.Product;

/**
 * Server bugs that this program works around, each with the first affected version. If no fixed version is known, all later ones count as affected. Checked where
 * a workaround is chosen. Limits that servers report themselves do not belong here.
 */
public enum KnownDefect {
    /**
     * CLUSTER MIGRATESLOTS puts writes that are acknowledged meanwhile in database 0 into the last database of the snapshot.
     * Workaround: keys are moved by SETSLOT and MIGRATE, one database after the other, if there is more than one database.
     * Source: seen on Valkey 9.1.2: findings/atomic-slot-migration-mixes-databases.sh.
     */
    DATABASES_MIXED(Product.VALKEY, 9, 0),
    /**
     * CLUSTER MIGRATION replaces newer function libraries of the target with those of the source. Workaround: keys are moved by SETSLOT and MIGRATE if libraries of
     * the same name differ. Source: seen on Redis 8.6.3: findings/slot-migration-brings-old-functions-back.sh.
     */
    FUNCTIONS_REPLACED(Product.REDIS, 8, 4),
    /**
     * The target of a CLUSTER MIGRATION that failed retries it every second, endlessly, even if it was cancelled at the source. Workaround: our migrations are
     * cancelled at the target after ten attempts; cluster check names those of others. Source: documentation of CLUSTER MIGRATION; seen on Redis 8.6.3.
     */
    IMPORT_REPEATED(Product.REDIS, 8, 4),
    /**
     * Keys of slots that a node neither owns nor imports are counted by DBSIZE only; the next CLUSTER MIGRATION of such a slot deletes them.
     * Workaround: DBSIZE is compared with the keys of all slots; CLUSTER SETSLOT IMPORTING shows the keys again.
     * Source: seen on Redis 8.6.3: findings/half-moved-keys-are-hidden-then-deleted.sh.
     */
    KEYS_HIDDEN(Product.REDIS, 8, 6),
    /**
     * While CLUSTER MIGRATION moves a slot, writes with MSETEX are acknowledged and do not reach the target.
     * Workaround: keys are moved by SETSLOT and MIGRATE if the source or the target has run MSETEX.
     * Source: seen on Redis 8.6.3: findings/slot-migration-brings-old-prices-back.sh.
     */
    MSETEX_LOST(Product.REDIS, 8, 4),
    /**
     * When the server reads its append-only file, moves of slots that have gone to several owners since count as errors in unexpected_error_replies. Workaround:
     * errors of a replica are reported only if its master has another version. Source: seen on Valkey 9.1.2.
     */
    OWN_FILE_COUNTED(Product.VALKEY, 9, 0),
    /**
     * CLUSTER RESET of a node with keys is written to its append-only file, and carried out again at the next start. Workaround: the file is rewritten after a
     * reset, and before a node joins. Source: seen on Valkey 9.1.2, whose log shows it.
     */
    RESET_REPEATED(Product.VALKEY, 9, 0),
    /**
     * CLUSTER SETSLOT waits for replicas, and a master may abort if that happens in the middle of other work.
     * Workaround: slots are marked by commands of their own, and keys move by MIGRATE: see SlotRelay.
     * Source: seen on Valkey 8.1.1.
     */
    SETSLOT_WAITS(Product.VALKEY, 8, 0),
    /**
     * A replaced master that starts with IMPORTING marks in its nodes.conf can raise its epoch and take all of its old slots back. Its successor then deletes their
     * keys. Workaround: the user is told to delete the marks before the start. Source: seen on Valkey 8.1.1 and 9.1.2:
     * findings/returning-target-of-a-move-takes-its-old-slots-back.sh.
     */
    SLOTS_RETAKEN(Product.VALKEY, 8, 0),
    /**
     * A master that hears of a slot's new owner by CLUSTER SETSLOT before the bus can mark the slot as unclaimed for good. If the slot moves to that master later, a
     * late message of the source takes it away again and deletes its keys. Workaround: the last slot of each wave is announced only by the bus, which clears the
     * marks. Source: seen on Redis 7.0.15: findings/slot-that-moves-back-loses-its-keys.sh. By {@code cluster.c}, it affects 7.0.13 to 7.0.15 and 7.2.0 to 7.2.3.
     */
    STALE_UNCLAIMED_MARK(Product.REDIS, 7, 0) {
        @Override
        public boolean affects(ReportedVersion server) {
            return super.affects(server)
                    && server.major() == 7
                    && (server.minor() == 0 && server.patch() >= 13 || server.minor() == 2 && server.patch() <= 3);
        }
    },
    /**
     * CLUSTER MIGRATESLOTS makes a target that evicts keys evict all of its own keys for a slot that does not fit, and then fails. Workaround: keys are moved by
     * SETSLOT and MIGRATE if the target evicts keys and could not hold all data of the source as well. Source: seen on Valkey 9.1.2:
     * findings/slot-that-does-not-fit-empties-its-target.sh.
     */
    TARGET_EMPTIED(Product.VALKEY, 9, 0),
    /**
     * If a transaction has a script in it, CLUSTER MIGRATESLOTS transfers the script's writes, but not the writes after it. Workaround: keys are moved by SETSLOT
     * and MIGRATE if the source or the target has run both scripts and transactions. Source: seen on Valkey 9.1.2:
     * findings/atomic-slot-migration-tears-transactions-apart.sh.
     */
    TRANSACTIONS_TORN(Product.VALKEY, 9, 0);

    private final Product product;
    private final int major;
    private final int minor;

    KnownDefect(Product product, int major, int minor) {
        this.product = product;
        this.major = major;
        this.minor = minor;
    }

    /** Whether the server's version has this defect. */
    public boolean affects(ReportedVersion server) {
        return server.product() == product && server.isAtLeast(major, minor);
    }
}
