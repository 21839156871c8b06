package org.clusterarium.model.parse;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.parse.ReportedVersion.Product;

/**
 * Server bugs that this program works around or warns of, each with the first affected version and the versions of its fix. Without a fix, all later versions count
 * as affected. Limits that servers report themselves do not belong here.
 */
public enum KnownDefect {
    /** A consumer that XAUTOCLAIM creates without claiming anything is not replicated. Workaround: a switch compares streams again. Source: seen on Redis 8.8.0. */
    CONSUMER_UNREPLICATED_BY_REDIS(Product.REDIS, "6.2", "8.12.0"),
    /** As {@link #CONSUMER_UNREPLICATED_BY_REDIS}. Source: seen on Valkey 9.1.2. */
    CONSUMER_UNREPLICATED_BY_VALKEY(Product.VALKEY, "7.2"),
    /**
     * CLUSTER MIGRATESLOTS puts writes that are acknowledged meanwhile in database 0 into the last database of the snapshot.
     * Source: seen on Valkey 9.1.2: findings/atomic-slot-migration-mixes-databases.sh.
     */
    DATABASES_MIXED(Product.VALKEY, "9.0", "9.0.7 9.1.3 9.2.0"),
    /** XDELEX DELREF of a message that is already deleted is not replicated. Workaround: a switch compares streams again. Source: seen on Redis 8.8.0. */
    DELREF_UNREPLICATED(Product.REDIS, "8.2", "8.12.0"),
    /** The target of CLUSTER MIGRATION crashes if it has a disk error. Source: Redis #16303. */
    DISK_ERROR_CRASHES(Product.REDIS, "8.4"),
    /** A CLUSTER MIGRATION that has failed completes after a failover of its source. Source: findings/import-that-has-failed-completes-after-a-failover.sh. */
    FAILED_IMPORT_COMPLETES(Product.REDIS, "8.4"),
    /** Keys that CLUSTER FLUSHSLOT deletes during CLUSTER MIGRATESLOTS come back. Source: findings/flushed-slot-is-full-again-after-it-moves.sh. */
    FLUSHED_KEYS_RETURN(Product.VALKEY, "9.0"),
    /**
     * CLUSTER MIGRATION replaces newer function libraries of the target with those of the source.
     * Source: seen on Redis 8.6.3: findings/slot-migration-brings-old-functions-back.sh.
     */
    FUNCTIONS_REPLACED(Product.REDIS, "8.4"),
    /** A string that grows by a BITFIELD that fails is not replicated. Workaround: a switch compares strings again. Source: seen on Redis 8.8.0. */
    GROWTH_UNREPLICATED_BY_REDIS(Product.REDIS, "3.2"),
    /** As {@link #GROWTH_UNREPLICATED_BY_REDIS}. Source: seen on Valkey 9.1.2. */
    GROWTH_UNREPLICATED_BY_VALKEY(Product.VALKEY, "7.2", "9.0.9 9.1.5 9.2.2"),
    /** CLUSTER MIGRATION can hand a slot over after the pause of writes has ended. Source: Redis #15629. */
    HANDOVER_AFTER_PAUSE(Product.REDIS, "8.4", "8.12.0"),
    /**
     * In CLUSTER MIGRATION, a large stream forgets the idempotency records of deleted messages.
     * Source: findings/large-stream-forgets-finished-orders-when-it-moves.sh.
     */
    IDEMPOTENCY_FORGOTTEN(Product.REDIS, "8.6"),
    /**
     * The target of a CLUSTER MIGRATION that failed retries it every second, endlessly, even if it was cancelled at the source. Workaround: our migrations are
     * cancelled at the target after ten attempts; cluster check names those of others. Source: documentation of CLUSTER MIGRATION; seen on Redis 8.6.3.
     */
    IMPORT_REPEATED(Product.REDIS, "8.4"),
    /**
     * Keys of slots that a node neither owns nor imports are counted by DBSIZE only; the next CLUSTER MIGRATION of such a slot deletes them.
     * Workaround: DBSIZE is compared with the keys of all slots; CLUSTER SETSLOT IMPORTING shows the keys again.
     * Source: seen on Redis 8.6.3: findings/half-moved-keys-are-hidden-then-deleted.sh.
     */
    KEYS_HIDDEN(Product.REDIS, "8.6"),
    /**
     * While CLUSTER MIGRATION moves a slot, writes with MSETEX are acknowledged and do not reach the target.
     * Source: seen on Redis 8.6.3: findings/slot-migration-brings-old-prices-back.sh.
     */
    MSETEX_LOST(Product.REDIS, "8.4", "8.12.0"),
    /**
     * MSETEX is never redirected, and CLUSTER MIGRATESLOTS does not transfer it. So both methods lose its writes. Workaround: no slots move once it is counted.
     * Source: Valkey #4951: findings/msetex-is-never-redirected-in-a-cluster.sh.
     */
    MSETEX_NOT_REDIRECTED(Product.VALKEY, "9.1", "9.1.5 9.2.0"),
    /**
     * When the server reads its append-only file, moves of slots that have gone to several owners since count as errors in unexpected_error_replies. Workaround:
     * errors of a replica are reported only if its master has another version. Source: seen on Valkey 9.1.2.
     */
    OWN_FILE_COUNTED(Product.VALKEY, "9.0"),
    /**
     * In CLUSTER MIGRATION, a large stream forgets pending messages that were trimmed.
     * Source: findings/atomic-migration-forgets-trimmed-pending-messages.sh.
     */
    PENDING_FORGOTTEN_BY_REDIS(Product.REDIS, "8.4"),
    /** In CLUSTER MIGRATESLOTS, each stream forgets pending messages that were trimmed. Source: Valkey #4973. */
    PENDING_FORGOTTEN_BY_VALKEY(Product.VALKEY, "9.0", "9.0.9 9.1.5 9.2.2"),
    /**
     * CONFIG REWRITE escapes neither quotation marks nor backslashes, so the server starts with another password, or not at all. Workaround: such a new password
     * is refused. Source: Valkey #2036, and findings/config-rewrite-changes-a-password-with-a-backslash.sh.
     */
    QUOTES_UNESCAPED(Product.VALKEY, "8.1.0", "8.1.2"),
    /** A target of CLUSTER MIGRATION that refuses writes takes the slot anyway, and the keys are gone. Source: Redis #16176; seen on Redis 8.8.0. */
    REFUSED_KEYS_LOST(Product.REDIS, "8.4", "8.12.0"),
    /**
     * A replaced target of CLUSTER MIGRATION wakes up and takes the slot.
     * Source: findings/woken-target-of-an-atomic-migration-takes-slots-with-old-keys.sh.
     */
    REPLACED_TARGET_WAKES_ON_REDIS(Product.REDIS, "8.4"),
    /** As {@link #REPLACED_TARGET_WAKES_ON_REDIS}, with CLUSTER MIGRATESLOTS. Source: seen on Valkey 9.1.2. */
    REPLACED_TARGET_WAKES_ON_VALKEY(Product.VALKEY, "9.0"),
    /**
     * CLUSTER RESET of a node with keys is written to its append-only file, and carried out again at the next start. Workaround: the file is rewritten after a
     * reset, and before a node joins. Source: seen on Valkey 9.1.2, whose log shows it.
     */
    RESET_REPEATED(Product.VALKEY, "9.0"),
    /**
     * CLUSTER SETSLOT waits for replicas, and a master may abort if that happens in the middle of other work.
     * Workaround: slots are marked by commands of their own, and few are open at once.
     * Source: seen on Valkey 8.1.1.
     */
    SETSLOT_WAITS(Product.VALKEY, "8.0"),
    /**
     * A replaced master that starts with IMPORTING marks in its nodes.conf can raise its epoch and take all of its old slots back. Its successor then deletes their
     * keys. Workaround: the user is told to delete the marks before the start. Source: seen on Valkey 8.1.1 and 9.1.2:
     * findings/returning-target-of-a-move-takes-its-old-slots-back.sh.
     */
    SLOTS_RETAKEN(Product.VALKEY, "8.0"),
    /**
     * A master that hears of a slot's new owner by CLUSTER SETSLOT before the bus can mark the slot as unclaimed for good. If the slot moves to that master later, a
     * late message of the source takes it away again and deletes its keys. Workaround: the last slot of each wave is announced only by the bus, which clears the
     * marks. Source: seen on Redis 7.0.15: findings/slot-that-moves-back-loses-its-keys.sh. By {@code cluster.c}, it affects 7.0.13 to 7.0.15 and 7.2.0 to 7.2.3.
     */
    STALE_UNCLAIMED_MARK(Product.REDIS, "7.0.13", "7.2.4"),
    /**
     * CLUSTER MIGRATESLOTS makes a target that evicts keys evict all of its own keys for a slot that does not fit, and then fails.
     * Source: seen on Valkey 9.1.2: findings/slot-that-does-not-fit-empties-its-target.sh.
     */
    TARGET_EMPTIED(Product.VALKEY, "9.0"),
    /** The source of CLUSTER MIGRATESLOTS can give the slot to a third node. Source: Valkey #5534. */
    THIRD_NODE_GETS_SLOT(Product.VALKEY, "9.0", "9.0.9 9.1.5 9.2.2"),
    /**
     * With a read-only default user, the server skips the transactions of its append-only file at a start. Workaround: a migration keeps such rights out of the
     * files. Source: findings/read-only-default-user-loses-transactions-at-a-restart.sh; not seen on 8.6.
     */
    TRANSACTIONS_SKIPPED_BY_REDIS(Product.REDIS, "7.0", "8.6.0"),

    /** As {@link #TRANSACTIONS_SKIPPED_BY_REDIS}. Source: seen on Valkey 8.1.1, and not on 9.1.2. */
    TRANSACTIONS_SKIPPED_BY_VALKEY(Product.VALKEY, "7.2", "9.1.2"),

    /**
     * If a transaction has a script in it, CLUSTER MIGRATESLOTS transfers the script's writes, but not the writes after it.
     * Source: seen on Valkey 9.1.2: findings/atomic-slot-migration-tears-transactions-apart.sh.
     */
    TRANSACTIONS_TORN(Product.VALKEY, "9.0");

    private final Product product;
    private final String first;
    private final String fixes;

    KnownDefect(Product product, String first) {
        this(product, first, "");
    }

    /** @param fixes the first sound version of each release line that has one, oldest first, with blanks between them */
    KnownDefect(Product product, String first, String fixes) {
        this.product = product;
        this.first = first;
        this.fixes = fixes;
    }

    /** Whether the server's version has this defect. Release lines after the newest fix have the fix from their start. */
    public boolean affects(ReportedVersion server) {
        return server.product() == product
                && !isOlder(server, version(first))
                && (fixes.isEmpty()
                        || fixFor(server).filter(fix -> isOlder(server, fix)).isPresent());
    }

    /** The fix in the release line of an affected server, or else in the next line that has one; empty if no release has it. */
    public Optional<ReportedVersion> fixFor(ReportedVersion server) {
        return Stream.of(fixes.split(" "))
                .filter(number -> !number.isEmpty())
                .map(this::version)
                .filter(fix -> fix.isAtLeast(server.major(), server.minor()))
                .findFirst();
    }

    private ReportedVersion version(String number) {
        return ReportedVersion.named(product.name().toLowerCase(Locale.ROOT) + " " + number)
                .orElseThrow();
    }

    private static boolean isOlder(ReportedVersion one, ReportedVersion other) {
        return !one.isAtLeast(other.major(), other.minor())
                || other.isAtLeast(one.major(), one.minor()) && one.patch() < other.patch();
    }
}
