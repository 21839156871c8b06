package org.clusterarium.simulator.labtest;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the opener of a connection to the relay: a server, a Sentinel or the application. All of them may have the same IP address, so it reads the first
 * bytes.
 *
 * <p>A message of the cluster bus begins with the id of its sender. Replicas and Sentinels log in with their {@link #signature}: the default user accepts any
 * password.
 */
final class Caller {
    /** The id of the sender ends here in a message of the cluster bus. The ids of other nodes come later. */
    private static final int BUS_SENDER_END = 80;
    /** Enough for PING and AUTH. */
    private static final int MAX_FIRST_BYTES = 128;

    private static final String PING = "*1\r\n$4\r\nPING\r\n";

    private final List<Server> servers;
    private final Map<Server, Caller> handshakes;
    private final Server target;
    private final boolean isBus;
    private volatile String firstBytes = "";
    private volatile @Nullable Server server;

    /**
     * Creates the caller of a new connection.
     *
     * @param servers all servers and Sentinels
     * @param handshakes for each replica, the connection presumed to be its own until it has logged in; shared by all callers
     * @param isBus whether the connection leads to the target's bus port
     */
    Caller(List<Server> servers, Map<Server, Caller> handshakes, Server target, boolean isBus) {
        this.servers = servers;
        this.handshakes = handshakes;
        this.target = target;
        this.isBus = isBus;
    }

    /** The password with which the server at this address logs in to others. It is no secret. */
    static String signature(NodeAddress announced) {
        return "lab-" + announced.hostAndPort() + "-calls";
    }

    /** The server or Sentinel that has called; null for the application, and before the first bytes. */
    @Nullable
    Server server() {
        return server;
    }

    boolean hasSpoken() {
        return !firstBytes.isEmpty();
    }

    boolean isApplication() {
        return !isBus && server == null;
    }

    /** Takes the next bytes that the caller has sent. One thread calls it. */
    void sent(byte[] bytes, int length) {
        int wanted = Math.min(length, (isBus ? BUS_SENDER_END : MAX_FIRST_BYTES) - firstBytes.length());
        if (wanted <= 0) {
            return;
        }
        firstBytes = firstBytes + new String(bytes, 0, wanted, StandardCharsets.ISO_8859_1);
        endHandshake();
        server = (firstBytes.equals(PING) ? replicaInHandshake() : serverNamedInFirstBytes()).orElse(null);
    }

    /** Drops the presumption that this is a replica's handshake. Called when the connection ends or sends more after its PING. */
    void endHandshake() {
        handshakes.values().remove(this);
    }

    private Optional<Server> serverNamedInFirstBytes() {
        return servers.stream()
                .filter(one -> {
                    String name = isBus ? one.nodeId() : signature(one.announced());
                    return name != null && firstBytes.contains(name);
                })
                .findFirst();
    }

    /** Guesses which replica sent a bare PING, which the application may also send. A waiting replica shows {@code handshake} in ROLE; its next command settles it. */
    private Optional<Server> replicaInHandshake() {
        return servers.stream()
                .filter(one -> !one.equals(target) && one.isRunning())
                .filter(one -> waitsForTarget(one.ask("ROLE").items()))
                .filter(one -> handshakes.putIfAbsent(one, this) == null)
                .findFirst();
    }

    /**
     * Whether a ROLE reply shows a replica in a handshake with the target.
     *
     * @param role {@code slave}, the master's host and port, the state of the link, and the offset
     */
    private boolean waitsForTarget(List<NodeReply> role) {
        return role.size() == 5
                && role.get(1).exact().equals(target.announced().host())
                && role.get(2) instanceof NodeReply.Int port
                && port.value() == target.announced().port()
                && role.get(3).exact().equals("handshake");
    }
}
