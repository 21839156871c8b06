package org.clusterarium.model.migration;

import java.util.Optional;

/** Names of the ACL users that a migration creates on a deployment while that one is read-only. */
public final class MigrationUsers {
    /** The migration writes as this user. */
    public static final String WRITER = "clusterarium-migration";

    private static final String BACKUP_PREFIX = WRITER + ":";

    /** Begins the name of an ACL role where it stands among users. No user has a blank in its name. */
    public static final String ROLE = "role ";

    private MigrationUsers() {}

    /** The user that keeps the previous command rules of another one. It is off, and has no password and no keys. For a role, it is a role that nobody has. */
    public static String backupOf(String user) {
        return user.startsWith(ROLE) ? ROLE + BACKUP_PREFIX + user.substring(ROLE.length()) : BACKUP_PREFIX + user;
    }

    /** The reverse of {@link #backupOf}; empty for other users. */
    public static Optional<String> originalOf(String user) {
        String kind = user.startsWith(ROLE) ? ROLE : "";
        return user.startsWith(kind + BACKUP_PREFIX)
                ? Optional.of(kind + user.substring((kind + BACKUP_PREFIX).length()))
                : Optional.empty();
    }

    public static boolean contains(String user) {
        return user.equals(WRITER) || originalOf(user).isPresent();
    }
}
