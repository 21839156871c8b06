package org.clusterarium.app.migration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationRecord.Rights;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.topology.NodeAddress;
import org.slf4j.LoggerFactory;

/**
 * Makes a deployment read-only for its applications, and writable again. It takes the right to write from all ACL users. The migration still writes there, as
 * a user of its own whose password only this process knows. For one thread.
 */
final class WriteAccess implements AutoCloseable {
    static final String USER = "clusterarium-migration";

    private static final String ALL = "+@all";
    private static final long RETRY_MILLIS = 1_000;
    private static final int FLAGS = 2;
    private static final int CATEGORIES = 6;

    private final Side side;
    private final String name;
    private final MigrationFolder folder;
    private final Links links;
    private final String password = UUID.randomUUID().toString();
    private long triedMillis = Pace.millis();
    /** Rules for the commands of modules that write, but are not in the category @write. */
    private String uncategorised = "";

    /** @param name of the side in the record */
    WriteAccess(Side side, String name, MigrationFolder folder) {
        this.side = side;
        this.name = name;
        this.folder = folder;
        this.links = new Links(side, "INFO");
    }

    Side side() {
        return side;
    }

    Links links() {
        return links;
    }

    List<Rights> closed() {
        return folder.record().closedAt(name);
    }

    /** What a connection of the migration sends to be allowed to write. */
    List<NodeCommand> login() {
        return closed().isEmpty()
                ? List.of()
                : List.of(
                        NodeCommand.of(
                                "ACL",
                                "SETUSER",
                                USER,
                                "reset",
                                "on",
                                ">" + password,
                                "~*",
                                ALL,
                                "-@admin",
                                "+client|list",
                                "+client|kill",
                                "+config|get"),
                        NodeCommand.of("AUTH", USER, password));
    }

    /** Saves the rights of all users, so that they can be given back even after a crash. */
    void remember(Layout layout) {
        uncategorised = links.ask(layout.addresses().getFirst(), NodeCommand.of("COMMAND")).items().stream()
                .map(NodeReply::items)
                .filter(fields -> fields.size() > CATEGORIES
                        && has(fields.get(FLAGS), "write")
                        && !has(fields.get(CATEGORIES), "@write"))
                .map(fields -> " -" + fields.getFirst().name().orElse(""))
                .collect(Collectors.joining());
        List<Rights> all = new ArrayList<>(folder.record().closed());
        for (NodeAddress server : layout.servers()) {
            Set<String> known = at(server).map(Rights::user).collect(Collectors.toSet());
            for (NodeReply user :
                    links.ask(server, NodeCommand.of("ACL", "USERS")).items()) {
                String login = user.text().orElse(USER);
                if (!login.equals(USER) && !known.contains(login)) {
                    NodeReply rules = links.ask(server, NodeCommand.of("ACL", "GETUSER", login))
                            .fields()
                            .get("commands");
                    all.add(new Rights(
                            name,
                            server.hostAndPort(),
                            login,
                            rules == null ? "-@all" : rules.text().orElse("-@all")));
                }
            }
        }
        if (all.size() > folder.record().closed().size()) {
            folder.save(folder.record().withClosed(all));
        }
    }

    private static boolean has(NodeReply list, String word) {
        return list.items().contains(NodeReply.Text.of(word));
    }

    private Stream<Rights> at(NodeAddress server) {
        return closed().stream().filter(rights -> rights.server().equals(server.hostAndPort()));
    }

    /** After {@link #remember}. Administrators can still move slots. */
    void close(Layout layout) {
        change(
                layout,
                rights ->
                        "-@write" + uncategorised + (rights.commands().equals(ALL) ? " +migrate +restore-asking" : ""));
    }

    /** A server that has restarted, or was not there during the switch, would take writes. */
    void keepClosed() {
        if (!closed().isEmpty()) {
            links.close();
            Layout layout = side.complete();
            remember(layout);
            close(layout);
        }
    }

    /** Gives the rights back. Those of servers that do not answer stay in the record, for the next try. */
    void open() {
        if (closed().isEmpty()) {
            return;
        }
        links.close();
        Layout layout = side.look();
        change(layout, Rights::commands);
        Set<Rights> given = layout.servers().stream().flatMap(this::at).collect(Collectors.toSet());
        folder.save(folder.record()
                .withClosed(folder.record().closed().stream()
                        .filter(rights -> !given.contains(rights))
                        .toList()));
    }

    /** @throws MigrationException unless all masters take writes afterwards */
    void openMasters() {
        open();
        if (!closed().isEmpty()
                && side.complete().addresses().stream()
                        .anyMatch(master -> at(master).findAny().isPresent())) {
            throw new MigrationException(Notice.Kind.NO_MASTER, side.name());
        }
    }

    /** Which servers are still read-only, and how to change that. */
    Optional<Notice> stillClosed() {
        String servers = closed().stream().map(Rights::server).distinct().collect(Collectors.joining(", "));
        String commands = closed().stream()
                .map(rights -> "ACL SETUSER " + rights.user() + " " + rights.commands())
                .distinct()
                .collect(Collectors.joining("; "));
        return Optional.of(Notice.of(Notice.Kind.STILL_READ_ONLY, servers, commands))
                .filter(any -> !servers.isEmpty());
    }

    /** Ends a pause of writes. It also ends by itself, so a failure does no harm. */
    void unpause() {
        quietly(NodeCommand.of("CLIENT", "UNPAUSE"));
    }

    /** Disconnects the clients of a read-only deployment, so that they look for the other one. A client that waits for a list would take what is replayed. */
    void dismissClients() {
        if (!closed().isEmpty()) {
            quietly(
                    NodeCommand.of("CLIENT", "KILL", "TYPE", "normal"),
                    NodeCommand.of("CLIENT", "KILL", "TYPE", "pubsub"),
                    NodeCommand.of("CLIENT", "UNPAUSE"));
        }
    }

    private void quietly(NodeCommand... commands) {
        for (NodeAddress server : side.last().servers()) {
            try {
                links.change(Links.each(List.of(server), commands));
            } catch (MigrationException e) {
                LoggerFactory.getLogger(WriteAccess.class).debug("{} was not released", server.hostAndPort(), e);
            }
        }
    }

    /** Now and then tries again to open servers that did not answer. They would refuse writes after a failover. */
    void openLate() {
        if (!closed().isEmpty() && Pace.millis() - triedMillis > RETRY_MILLIS) {
            triedMillis = Pace.millis();
            try {
                if (side.last().servers().stream()
                        .anyMatch(server -> at(server).findAny().isPresent())) {
                    open();
                }
            } catch (MigrationException e) {
                LoggerFactory.getLogger(WriteAccess.class).debug("{} is not open yet", name, e);
            }
        }
    }

    private void change(Layout layout, Function<Rights, String> rules) {
        Map<NodeAddress, List<NodeCommand>> commands = new HashMap<>();
        for (NodeAddress server : layout.servers()) {
            commands.put(
                    server,
                    at(server)
                            .map(rights -> NodeCommand.of(Stream.concat(
                                            Stream.of("ACL", "SETUSER", rights.user()),
                                            Stream.of(rules.apply(rights).split(" ")))
                                    .toArray()))
                            .toList());
        }
        links.change(commands);
    }

    /** Deletes the user of the migration, where it exists. */
    void deleteUser() {
        side.last().servers().forEach(server -> links.tryAsk(server, NodeCommand.of("ACL", "DELUSER", USER)));
    }

    @Override
    public void close() {
        links.close();
    }
}
