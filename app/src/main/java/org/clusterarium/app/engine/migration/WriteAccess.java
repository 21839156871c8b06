package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationRecord.Rights;
import org.clusterarium.model.migration.MigrationUsers;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.topology.NodeAddress;
import org.slf4j.LoggerFactory;

/**
 * Makes a deployment read-only for its applications, and writable again. It takes the right to write from all ACL users. The migration still writes there, as
 * a user of its own whose password only this process knows. For one thread.
 *
 * <p>The previous rights are in the record, and in a {@linkplain MigrationUsers#backupOf backup user} on each server. A server saves and forgets its backup
 * users together with the changed rights.
 */
final class WriteAccess implements AutoCloseable {
    private static final String USER = MigrationUsers.WRITER;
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
        recallBackups(layout);
        record(layout, user -> Optional.of(user).filter(any -> !MigrationUsers.contains(user)));
    }

    /** Takes into the record what only the servers know of their previous rights. */
    void recallBackups(Layout layout) {
        record(layout, MigrationUsers::originalOf);
    }

    /** @param owner for the name of a user: whose rights it has; empty to leave it out */
    private void record(Layout layout, Function<String, Optional<String>> owner) {
        List<Rights> all = new ArrayList<>(folder.record().closed());
        for (NodeAddress server : layout.servers()) {
            Set<String> known = at(server).map(Rights::user).collect(Collectors.toSet());
            for (AclUser user : AclUser.all(links, server)) {
                owner.apply(user.name())
                        .filter(login -> !known.contains(login))
                        .ifPresent(login -> all.add(new Rights(name, server.hostAndPort(), login, user.commands())));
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
        change(layout, rights -> setUser(MigrationUsers.backupOf(rights.user()), "reset " + rights.commands()));
        layout.servers().forEach(server -> requireRights(server, MigrationUsers::backupOf));
        change(
                layout,
                rights -> setUser(
                        rights.user(),
                        "-@write" + uncategorised
                                + (rights.commands().equals(ALL) ? " +migrate +restore-asking" : "")));
    }

    /** @throws MigrationException if a server would let a user run SET or FLUSHALL, apart from the excepted users */
    void requireClosed(Layout layout, Set<String> excepted) {
        Map<NodeAddress, List<NodeCommand>> trials = new HashMap<>();
        layout.servers()
                .forEach(server -> trials.put(
                        server,
                        at(server)
                                .map(Rights::user)
                                .filter(user -> !excepted.contains(user))
                                .flatMap(user -> Stream.of(
                                        NodeCommand.of("ACL", "DRYRUN", user, "SET", "key", "value"),
                                        NodeCommand.of("ACL", "DRYRUN", user, "FLUSHALL")))
                                .toList()));
        links.exchange(trials).forEach((server, replies) -> {
            if (replies.contains(NodeReply.Text.OK)) {
                throw new MigrationException(Notice.Kind.NO_EFFECT, server.hostAndPort(), "ACL SETUSER");
            }
        });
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
        change(layout, rights -> setUser(rights.user(), rights.commands()));
        layout.servers().forEach(server -> requireRights(server, user -> user));
        change(layout, WriteAccess::deleteBackup);
        Set<Rights> given = layout.servers().stream().flatMap(this::at).collect(Collectors.toSet());
        folder.save(folder.record()
                .withClosed(folder.record().closed().stream()
                        .filter(rights -> !given.contains(rights))
                        .toList()));
    }

    /** @param holder for the name of a user: which user must have its previous rights */
    private void requireRights(NodeAddress server, UnaryOperator<String> holder) {
        Map<String, String> now =
                AclUser.all(links, server).stream().collect(Collectors.toMap(AclUser::name, AclUser::commands));
        // Redis 7.0 tells the rules in an order of its own
        Function<String, Set<String>> words = rules -> Set.copyOf(List.of(rules.split(" ")));
        if (at(server)
                .anyMatch(rights -> !words.apply(rights.commands())
                        .equals(words.apply(now.getOrDefault(holder.apply(rights.user()), ""))))) {
            throw new MigrationException(Notice.Kind.NO_EFFECT, server.hostAndPort(), "ACL SETUSER");
        }
    }

    /** The servers that have a file in which they may have saved their users. */
    Optional<Notice> savedRights() {
        String servers = side.last().servers().stream()
                .filter(server -> !links.info(server, "server")
                                .text("config_file")
                                .orElse("")
                                .isEmpty()
                        || links.tryAsk(server, NodeCommand.of("CONFIG", "GET", "aclfile")).texts().stream()
                                .skip(1)
                                .anyMatch(path -> path.length > 0))
                .map(NodeAddress::hostAndPort)
                .collect(Collectors.joining(", "));
        return Optional.of(Notice.of(Notice.Kind.SAVED_RIGHTS, servers)).filter(any -> !servers.isEmpty());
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
                .map(rights -> "ACL SETUSER " + rights.user() + " " + rights.commands() + "; ACL DELUSER "
                        + MigrationUsers.backupOf(rights.user()))
                .distinct()
                .collect(Collectors.joining("; "));
        return Optional.of(Notice.of(Notice.Kind.STILL_READ_ONLY, servers, commands))
                .filter(any -> !servers.isEmpty());
    }

    /** Ends a pause of writes. It also ends by itself, so a failure does no harm. */
    void unpause() {
        quietly(NodeCommand.of("CLIENT", "UNPAUSE"));
    }

    /**
     * Disconnects the clients of a read-only deployment, so that they look for the other one. A client that waits for a list would take what is replayed.
     *
     * @return the commands that a server has only confirmed
     */
    List<Notice> dismissClients() {
        return closed().isEmpty()
                ? List.of()
                : quietly(
                        NodeCommand.of("CLIENT", "KILL", "TYPE", "normal"),
                        NodeCommand.of("CLIENT", "KILL", "TYPE", "pubsub"),
                        NodeCommand.of("CLIENT", "UNPAUSE"));
    }

    private List<Notice> quietly(NodeCommand... commands) {
        List<Notice> doubts = new ArrayList<>();
        for (NodeAddress server : side.last().servers()) {
            try {
                doubts.addAll(links.changeCounted(List.of(server), commands));
            } catch (MigrationException e) {
                LoggerFactory.getLogger(WriteAccess.class).debug("{} was not released", server.hostAndPort(), e);
            }
        }
        return doubts;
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

    private void change(Layout layout, Function<Rights, NodeCommand> command) {
        Map<NodeAddress, List<NodeCommand>> commands = new HashMap<>();
        for (NodeAddress server : layout.servers()) {
            commands.put(server, at(server).map(command).toList());
        }
        links.change(commands);
    }

    private static NodeCommand setUser(String user, String rules) {
        return NodeCommand.of(Stream.concat(Stream.of("ACL", "SETUSER", user), Stream.of(rules.split(" ")))
                .toArray());
    }

    private static NodeCommand deleteBackup(Rights rights) {
        return NodeCommand.of("ACL", "DELUSER", MigrationUsers.backupOf(rights.user()));
    }

    /** Deletes the user of the migration, where it exists. Returns the users of the migration that are left without need. */
    List<Notice> deleteUser() {
        List<Notice> left = new ArrayList<>();
        for (NodeAddress server : side.last().servers()) {
            links.tryAsk(server, NodeCommand.of("ACL", "DELUSER", USER));
            boolean needsBackups = at(server).findAny().isPresent();
            links.tryAsk(server, NodeCommand.of("ACL", "USERS")).items().stream()
                    .flatMap(user -> user.text().stream())
                    .filter(user -> needsBackups ? user.equals(USER) : MigrationUsers.contains(user))
                    .forEach(user -> left.add(Notice.of(Notice.Kind.NOT_DELETED, server.hostAndPort(), user)));
        }
        return left;
    }

    @Override
    public void close() {
        links.close();
    }
}
