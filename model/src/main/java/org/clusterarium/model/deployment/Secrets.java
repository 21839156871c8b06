package org.clusterarium.model.deployment;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The passwords for a connection, typed by the user or read from the system's keychain. {@code toString} does not reveal them. */
public final class Secrets {
    public static final Secrets NONE = new Secrets(Optional.empty(), Optional.empty(), Optional.empty());

    private final Optional<char[]> servers;
    private final Optional<char[]> ssh;
    private final Optional<char[]> sentinels;

    /** What a password is used for. */
    public enum Purpose {
        SERVERS,
        SSH,
        SENTINELS
    }

    /**
     * @param servers password of the ACL user
     * @param ssh password of the SSH user, or of the key file
     * @param sentinels password of the Sentinels; if empty, the servers' password is tried, and then no password
     */
    public Secrets(Optional<char[]> servers, Optional<char[]> ssh, Optional<char[]> sentinels) {
        this.sentinels = sentinels.map(char[]::clone);
        this.servers = servers.map(char[]::clone);
        this.ssh = ssh.map(char[]::clone);
    }

    /** Creates secrets from the typed server and SSH passwords. An empty string means no password. */
    public static Secrets typed(String servers, String ssh) {
        return typed(servers, ssh, "");
    }

    /** Creates secrets from the typed server, SSH and Sentinel passwords. An empty string means no password. */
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

    /** The passwords that are there. */
    public Set<Purpose> purposes() {
        Set<Purpose> purposes = new HashSet<>();
        servers.ifPresent(any -> purposes.add(Purpose.SERVERS));
        ssh.ifPresent(any -> purposes.add(Purpose.SSH));
        sentinels.ifPresent(any -> purposes.add(Purpose.SENTINELS));
        return purposes;
    }

    /** Returns a copy with another password for one purpose. */
    public Secrets with(Purpose purpose, char[] password) {
        Optional<char[]> other = Optional.of(password);
        return new Secrets(
                purpose == Purpose.SERVERS ? other : servers,
                purpose == Purpose.SSH ? other : ssh,
                purpose == Purpose.SENTINELS ? other : sentinels);
    }

    @Override
    public String toString() {
        return "Secrets[hidden]";
    }
}
