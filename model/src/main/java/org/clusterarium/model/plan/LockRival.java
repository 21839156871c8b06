package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.investigate.ClientConnection;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A program that claims the lock of a deployment, as the servers list it. Times are those of the servers, so the clocks of two computers need not agree.
 *
 * @param connections those that bear the claim, at least one
 */
public record LockRival(LockClaim claim, List<ClientConnection> connections) {
    /** The command whose replies show the claims. */
    public static final NodeCommand QUESTION = NodeCommand.of("CLIENT", "LIST", "TYPE", "normal");

    /** A program counts as silent when no server has heard from it for this long. */
    public static final long SILENT_SECONDS = 10;

    public LockRival {
        connections = List.copyOf(connections);
    }

    /** The programs in these replies to {@link #QUESTION}: holders first, then by their tickets. An error lists none. */
    public static List<LockRival> in(Map<NodeAddress, NodeReply> lists) {
        Map<LockClaim, List<ClientConnection>> found = new LinkedHashMap<>();
        lists.forEach((server, list) -> list.text()
                .orElse("")
                .lines()
                // a server can have tens of thousands of clients
                .filter(line -> line.contains(LockClaim.PREFIX))
                .flatMap(line -> ClientConnection.parse(server, NodeReply.Text.of(line)).stream())
                .forEach(client -> LockClaim.parse(client.text("name"))
                        .ifPresent(claim -> found.computeIfAbsent(claim, any -> new ArrayList<>())
                                .add(client))));
        return found.entrySet().stream()
                .map(one -> new LockRival(one.getKey(), one.getValue()))
                .sorted(Comparator.comparing((LockRival rival) -> !rival.holds())
                        .thenComparing(rival -> rival.claim().ticket()))
                .toList();
    }

    /** Whether it has got the lock, and does not only ask for it. */
    public boolean holds() {
        return connections.stream().anyMatch(client -> client.text("name").equals(claim.name(true)));
    }

    /** Whether another claim must give way at once. If not, this program gives way as soon as it sees that claim. */
    public boolean precedes(LockClaim other) {
        return holds() || isSilent() || claim.ticket().compareTo(other.ticket()) < 0;
    }

    public boolean isSilent() {
        return silentSeconds() >= SILENT_SECONDS;
    }

    private long silentSeconds() {
        return connections.stream()
                .mapToLong(client -> client.number("idle"))
                .min()
                .orElse(0);
    }

    /** The name of its computer, or else the address from which it connects. */
    public String host() {
        return claim.host().isEmpty() ? connections.getFirst().host() : claim.host();
    }

    /** Names the program and its operation. */
    public Reason description() {
        long seconds = connections.stream()
                .mapToLong(client -> client.number("age"))
                .max()
                .orElse(0);
        // as text, because the number of a process has no separators of thousands
        return Reason.of(
                LockObstacle.LOCK_HOLDER,
                Long.toString(claim.process()),
                claim.user(),
                host(),
                claim.operation(),
                seconds);
    }

    /** Why another program cannot begin. */
    public Reason refusal() {
        return isSilent()
                ? Reason.of(LockObstacle.LOCK_SILENT, description(), silentSeconds())
                : Reason.of(LockObstacle.LOCK_HELD, description());
    }
}
