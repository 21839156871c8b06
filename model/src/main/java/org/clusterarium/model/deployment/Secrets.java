package org.clusterarium.model.deployment;

import java.util.Optional;

/** What opens a connection, typed by the user or from the system's keychain. Its text reveals nothing. */
public final class Secrets {
    public static final Secrets NONE = new Secrets(Optional.empty(), Optional.empty(), Optional.empty());

    private final Optional<char[]> servers;
    private final Optional<char[]> ssh;
    private final Optional<char[]> sentinels;

    /**
     * @param servers password of the ACL user
     * @param ssh password of the SSH user, or of the key file
     * @param sentinels password of the Sentinels; without it that of the servers is tried, and then none
     */
    public Secrets(Optional<char[]> servers, Optional<char[]> ssh, Optional<char[]> sentinels) {
        this.sentinels = sentinels.map(char[]::clone);
        this.servers = servers.map(char[]::clone);
        this.ssh = ssh.map(char[]::clone);
    }

    /** As typed into two fields; what is empty is none. */
    public static Secrets typed(String servers, String ssh) {
        return typed(servers, ssh, "");
    }

    /** The passwords that a person has typed, with that of the Sentinels. */
    public static Secrets typed(String servers, String ssh, String sentinels) {
        return new Secrets(secret(servers), secret(ssh), secret(sentinels));
    }

    private static Optional<char[]> secret(String typed) {
        return typed.isEmpty() ? Optional.empty() : Optional.of(typed.toCharArray());
    }

    public Optional<char[]> servers() {
        return servers.map(char[]::clone);
    }

    public Optional<char[]> ssh() {
        return ssh.map(char[]::clone);
    }

    public Optional<char[]> sentinels() {
        return sentinels.map(char[]::clone);
    }

    @Override
    public String toString() {
        return "Secrets[hidden]";
    }
}
