package org.clusterarium.model.investigate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.clusterarium.model.investigate.Table.Column;
import org.clusterarium.model.investigate.Table.Unit;
import org.clusterarium.model.topology.NodeAddress;

/** The clients of all nodes, the busiest first. The links of replicas to their masters come last, and count in no sum of rates. */
public record ClientList(List<ClientConnection> clients) {
    public static final List<Column> EACH = List.of(
            new Column("address", Unit.TEXT),
            new Column("name", Unit.TEXT),
            new Column("user", Unit.TEXT),
            new Column("library", Unit.TEXT),
            new Column("rate", Unit.COUNT),
            new Column("command", Unit.TEXT),
            new Column("age", Unit.SECONDS),
            new Column("idle", Unit.SECONDS),
            new Column("inputBytes", Unit.BYTES),
            new Column("outputBytes", Unit.BYTES),
            new Column("memoryBytes", Unit.BYTES),
            new Column("node", Unit.TEXT),
            new Column("id", Unit.TEXT));
    public static final List<Column> BY_ADDRESS = List.of(
            new Column("address", Unit.TEXT),
            new Column("connections", Unit.COUNT),
            new Column("rate", Unit.COUNT),
            new Column("names", Unit.TEXT),
            new Column("users", Unit.TEXT),
            new Column("outputBytes", Unit.BYTES),
            new Column("memoryBytes", Unit.BYTES),
            new Column("nodes", Unit.COUNT));

    /** Minimum total commands per second for reporting a flood. */
    private static final double NOTEWORTHY_RATE = 100;

    private static final int MAX_NAMES = 3;

    public ClientList {
        clients = clients.stream()
                .sorted(Comparator.comparing(ClientConnection::isMasterLink)
                        .thenComparingDouble(client -> -client.rate()))
                .toList();
    }

    public Table each() {
        return new Table(
                EACH,
                clients.stream()
                        .<List<Object>>map(client -> List.of(
                                client.address(),
                                client.text("name"),
                                client.text("user"),
                                client.library(),
                                Math.round(client.rate()),
                                client.text("cmd"),
                                client.number("age"),
                                client.number("idle"),
                                client.number("qbuf"),
                                client.number("omem"),
                                client.number("tot-mem"),
                                client.node().hostAndPort(),
                                client.text("id")))
                        .toList());
    }

    /** Returns one row per client host, the highest command rate first. */
    public Table byAddress() {
        return new Table(
                        BY_ADDRESS,
                        groups(ClientConnection::host).entrySet().stream()
                                .<List<Object>>map(group -> List.of(
                                        group.getKey(),
                                        (long) group.getValue().size(),
                                        Math.round(rate(group.getValue())),
                                        names(group.getValue(), client -> client.text("name")),
                                        names(group.getValue(), client -> client.text("user")),
                                        sum(group.getValue(), client -> client.number("omem")),
                                        sum(group.getValue(), client -> client.number("tot-mem")),
                                        group.getValue().stream()
                                                .map(ClientConnection::node)
                                                .distinct()
                                                .count()))
                                .toList())
                .sortedBy("rate");
    }

    /**
     * A client, or group of clients, that sends more than half of all commands.
     *
     * @param who an address, with the name that the client has given itself
     * @param nodes that receive the commands
     */
    public record Flood(
            String who, int connections, long percent, long perSecond, String command, List<NodeAddress> nodes) {}

    /** Returns the source of more than half of all commands; empty if there is none or the total rate is low. */
    public Optional<Flood> flood() {
        return busiest().filter(found -> rate(clients) >= NOTEWORTHY_RATE);
    }

    /** Returns the source of more than half of all commands: one connection if possible, otherwise all with the same name, or the same host. */
    public Optional<Flood> busiest() {
        return busiest(ClientConnection::address)
                .or(() -> busiest(client -> client.text("name")))
                .or(() -> busiest(ClientConnection::host));
    }

    private Optional<Flood> busiest(Function<ClientConnection, String> by) {
        double all = rate(clients);
        return groups(by).entrySet().stream()
                .filter(group -> !group.getKey().isEmpty())
                .max(Comparator.comparingDouble(group -> rate(group.getValue())))
                .filter(group -> 2 * rate(group.getValue()) > all)
                .map(group -> {
                    ClientConnection busiest = group.getValue().getFirst();
                    String name = busiest.text("name");
                    boolean isOnePlace = group.getValue().stream()
                            .allMatch(client -> client.host().equals(busiest.host()));
                    String place = group.getValue().size() == 1 ? busiest.address() : busiest.host();
                    String source = name.isEmpty() ? place : isOnePlace ? name + " (" + place + ")" : name;
                    return new Flood(
                            source,
                            group.getValue().size(),
                            Math.round(100 * rate(group.getValue()) / all),
                            Math.round(rate(group.getValue())),
                            busiest.text("cmd"),
                            group.getValue().stream()
                                    .map(ClientConnection::node)
                                    .distinct()
                                    .toList());
                });
    }

    /** Returns the clients with this address (with or without port) or name; never other servers of the deployment. */
    public List<ClientConnection> matching(String source) {
        return clients.stream()
                .filter(client -> !client.isServer())
                .filter(client -> List.of(client.address(), client.host(), client.text("name"))
                        .contains(source))
                .toList();
    }

    /** Total commands per second of all clients. */
    public long rate() {
        return Math.round(rate(clients));
    }

    /** Whether some server does not count the commands of each client. Their rates then rest on the last command of each. */
    public boolean isEstimated() {
        return !clients.stream().allMatch(ClientConnection::isCounted);
    }

    /** How many addresses the clients have. */
    public int addresses() {
        return groups(ClientConnection::host).size();
    }

    private Map<String, List<ClientConnection>> groups(Function<ClientConnection, String> by) {
        return clients.stream().collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList()));
    }

    private static double rate(List<ClientConnection> some) {
        return some.stream()
                .filter(client -> !client.isMasterLink())
                .mapToDouble(ClientConnection::rate)
                .sum();
    }

    private static long sum(List<ClientConnection> some, ToLongFunction<ClientConnection> figure) {
        return some.stream().mapToLong(figure).sum();
    }

    private static String names(List<ClientConnection> some, Function<ClientConnection, String> name) {
        List<String> all = new ArrayList<>(some.stream()
                .map(name)
                .filter(text -> !text.isEmpty())
                .distinct()
                .limit(MAX_NAMES + 1L)
                .toList());
        if (all.size() > MAX_NAMES) {
            all.set(MAX_NAMES, "…");
        }
        return String.join(" ", all);
    }
}
