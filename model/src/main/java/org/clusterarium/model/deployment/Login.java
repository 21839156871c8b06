package org.clusterarium.model.deployment;

import java.util.List;
import java.util.Set;

/**
 * Where the passwords of a connection come from.
 *
 * @param command a shell command that prints the password of the servers; empty for none
 * @param passwords those with which the connection was saved. It does not log in without them
 */
public record Login(String command, Set<Secrets.Purpose> passwords) {
    public static final Login NONE = new Login("", Set.of());

    public Login {
        passwords = Set.copyOf(passwords);
    }

    public Login withCommand(String newCommand) {
        return new Login(newCommand, passwords);
    }

    /** Whether this password must be typed, or be in the keychain. */
    public boolean needs(Secrets.Purpose purpose) {
        return passwords.contains(purpose) && (purpose != Secrets.Purpose.SERVERS || command.isEmpty());
    }

    public List<Secrets.Purpose> missing(Secrets known) {
        return passwords.stream()
                .filter(purpose -> needs(purpose) && !known.purposes().contains(purpose))
                .sorted()
                .toList();
    }
}
