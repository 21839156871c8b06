package org.clusterarium.model.migration;

import java.util.Optional;

/** Names of the ACL users that a migration creates on a deployment while that one is read-only. */
public final class MigrationUsers {
    /** The migration writes as this user. */
    public static final String WRITER = "clusterarium-migration";

    private static final String BACKUP_PREFIX = WRITER + ":";

    private MigrationUsers() {}

    /** The user that keeps the previous command rules of another one. It is off, and has no password and no keys. */
    public static String backupOf(String user) {
        return BACKUP_PREFIX + user;
    }

    /** The reverse of {@link #backupOf}; empty for other users. */
    public static Optional<String> originalOf(String user) {
        return user.startsWith(BACKUP_PREFIX) ? Optional.of(user.substring(BACKUP_PREFIX.length())) : Optional.empty();
    }

    public static boolean contains(String user) {
        return user.equals(WRITER) || user.startsWith(BACKUP_PREFIX);
    }
}
