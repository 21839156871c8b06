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
import org.clusterarium.model.migration.WriteCommands;
import org.clusterarium.model.parse.AclRules;
import org.clusterarium.model.topology.NodeAddress;
import org.slf4j.LoggerFactory;

/**
 * Makes a deployment read-only for its applications, and writable again, by removing the write permission from all ACL users and roles. The migration still writes there with
 * its own user, whose password only this process knows. Not thread-safe.
 *
 * <p>The previous rights are in the record, and in a {@linkplain MigrationUsers#backupOf backup user} on each server. A server persists or loses its backup users
 * together with the changed rights.
 */
final class WriteAccess implements AutoCloseable {
    private static final String USER = MigrationUsers.WRITER;
    private static final String ALL = "+@all";
    private static final long RETRY_MILLIS = 1_000;
    private static final int FLAGS_INDEX = 2;
    private static final int CATEGORIES_INDEX = 6;

    private final Side side;
    private final String name;
    private final MigrationFolder folder;
    private final Links links;
    private final String password = UUID.randomUUID().toString();
    private long triedMillis = Pace.millis();
    private long watchedMillis = Pace.millis();
    private final RightsFiles files;
    private boolean hasOutdatedFiles;
    /** Rules for the commands of modules that write, but are not in the category @write. */
    private String uncategorised = "";

    private WriteCommands writes = new WriteCommands(new NodeReply.Nil());

    /** @param name of the side in the record */
    WriteAccess(Side side, String name, MigrationFolder folder) {
        this.side = side;
        this.name = name;
        this.folder = folder;
        this.links = new Links(side, "INFO");
        this.files = new RightsFiles(links);
    }

    Side side() {
        return side;
    }

    Links links() {
        return links;
    }

    /** Returns the saved rights that were not given back yet; empty if this side is writable. */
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
                                "+client|setname",
                                "+config|get"),
                        NodeCommand.of("AUTH", USER, password));
    }

    /** Saves the rights of all users, so that they can be given back even after a crash. */
    void saveRights(Layout layout) {
        NodeReply table = links.ask(layout.addresses().getFirst(), NodeCommand.of("COMMAND"));
        writes = new WriteCommands(table);
        uncategorised = table.items().stream()
                .map(NodeReply::items)
                .filter(fields -> fields.size() > CATEGORIES_INDEX
                        && has(fields.get(FLAGS_INDEX), "write")
                        && !has(fields.get(CATEGORIES_INDEX), "@write"))
                .map(fields -> " -" + fields.getFirst().name().orElse(""))
                .collect(Collectors.joining());
        recallBackups(layout);
        record(layout, user -> Optional.of(user).filter(any -> !MigrationUsers.contains(user)));
    }

    /** Copies the previous rights from the backup users on the servers into the record. */
    void recallBackups(Layout layout) {
        record(layout, MigrationUsers::originalOf);
    }

    /**
     * Adds the rights of users to the record, unless it has them already.
     *
     * @param owner maps a user name to the user whose rights it holds; empty to skip it
     */
    private void record(Layout layout, Function<String, Optional<String>> owner) {
        List<Rights> all = new ArrayList<>(folder.record().closed());
        for (NodeAddress server : layout.servers()) {
            Set<String> known = savedRightsAt(server).map(Rights::user).collect(Collectors.toSet());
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

    private Stream<Rights> savedRightsAt(NodeAddress server) {
        return closed().stream().filter(rights -> rights.server().equals(server.hostAndPort()));
    }

    /** Creates the backup users and removes the write permission. Call it after {@link #saveRights}. Administrators can still move slots. */
    void close(Layout layout) {
        change(layout, rights -> AclUser.create(MigrationUsers.backupOf(rights.user()), rights.commands()));
        layout.servers().forEach(server -> requireRights(server, MigrationUsers::backupOf));
        change(
                layout,
                rights -> AclUser.set(
                        rights.user(),
                        "-@write" + uncategorised
                                + (rights.commands().equals(ALL) ? " +migrate +restore-asking" : "")));
    }

    /** @throws MigrationException if a server would let a user run SET or FLUSHALL, apart from the excepted users */
    void requireClosed(Layout layout, Set<String> excepted, boolean hasDryRun) {
        if (!hasDryRun) {
            layout.servers().forEach(this::requireClosedByRules);
            return;
        }
        Map<NodeAddress, List<NodeCommand>> trials = new HashMap<>();
        layout.servers()
                .forEach(server -> trials.put(
                        server,
                        savedRightsAt(server)
                                .map(Rights::user)
                                .filter(user -> !excepted.contains(user) && !AclUser.isRole(user))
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

    private void requireClosedByRules(NodeAddress server) {
        if (AclUser.all(links, server).stream()
                .filter(user -> !MigrationUsers.contains(user.name()))
                .anyMatch(user -> Stream.of("set", "flushall")
                        .anyMatch(command -> writes.isPermitted(command, AclRules.of(user.commands()))))) {
            throw new MigrationException(Notice.Kind.NO_EFFECT, server.hostAndPort(), "ACL SETUSER");
        }
    }

    /** Makes a read-only deployment read-only again on all servers. A server that has restarted, or was down during the switch, would accept writes. */
    void keepClosed() {
        if (!closed().isEmpty()) {
            links.close();
            Layout layout = side.completeLayout();
            saveRights(layout);
            close(layout);
        }
    }

    /** Gives the rights back. Those of servers that do not answer stay in the record, for the next try. */
    void open() {
        if (closed().isEmpty()) {
            return;
        }
        links.close();
        Layout layout = side.poll();
        change(layout, WriteAccess::restore);
        layout.servers().forEach(server -> requireRights(server, user -> user));
        change(layout, WriteAccess::deleteBackup);
        hasOutdatedFiles = true;
        Set<Rights> given =
                layout.servers().stream().flatMap(this::savedRightsAt).collect(Collectors.toSet());
        folder.save(folder.record()
                .withClosed(folder.record().closed().stream()
                        .filter(rights -> !given.contains(rights))
                        .toList()));
    }

    /**
     * Verifies the rights on a server.
     *
     * @param holder maps a user name to the user that must have its previous rights
     */
    private void requireRights(NodeAddress server, UnaryOperator<String> holder) {
        Map<String, String> now =
                AclUser.all(links, server).stream().collect(Collectors.toMap(AclUser::name, AclUser::commands));
        // Redis 7.0 reports the rules in its own order
        Function<String, Set<String>> words = rules -> Set.copyOf(List.of(rules.split(" ")));
        if (savedRightsAt(server)
                .anyMatch(rights -> !words.apply(rights.commands())
                        .equals(words.apply(now.getOrDefault(holder.apply(rights.user()), ""))))) {
            throw new MigrationException(Notice.Kind.NO_EFFECT, server.hostAndPort(), "ACL SETUSER");
        }
    }

    /** Whether {@link #open} has given rights back since the last {@link #updateFiles}. */
    boolean hasOutdatedFiles() {
        return hasOutdatedFiles;
    }

    /** Lets the writable servers replace read-only rights in their files. Call it after {@link #deleteUser}, so that they do not save that user. */
    List<Notice> updateFiles() {
        hasOutdatedFiles = false;
        return files.save(side.lastLayout().servers().stream()
                .filter(server -> savedRightsAt(server).findAny().isEmpty())
                .toList());
    }

    /** Takes read-only rights out of the files in which they would cost keys. Looks at most once a second. */
    List<Notice> watchFiles() {
        if (Pace.millis() - watchedMillis < RETRY_MILLIS) {
            return List.of();
        }
        List<Notice> notes = keepFilesWritable(false);
        watchedMillis = Pace.millis();
        return notes;
    }

    /** Prepares a read-only deployment for the time in which no migration watches its files. Call it after the last write. */
    List<Notice> leave() {
        return keepFilesWritable(true);
    }

    private List<Notice> keepFilesWritable(boolean isLastTime) {
        List<Notice> notes = new ArrayList<>();
        for (NodeAddress server : side.lastLayout().servers()) {
            Map<String, String> previous =
                    savedRightsAt(server).collect(Collectors.toMap(Rights::user, Rights::commands));
            try {
                if (!previous.isEmpty() && files.wouldSkipTransactions(server)) {
                    files.replaceIfSaved(server, previous).ifPresent(notes::add);
                    if (isLastTime) {
                        files.dropTransactions(server);
                    }
                }
            } catch (MigrationException e) {
                LoggerFactory.getLogger(WriteAccess.class)
                        .debug("{} may have saved its rights", server.hostAndPort(), e);
                if (isLastTime) {
                    notes.add(Notice.of(Notice.Kind.SAVED_RIGHTS, server.hostAndPort()));
                }
            }
        }
        return notes;
    }

    /**
     * Restores the rights.
     *
     * @throws MigrationException unless all masters accept writes afterwards
     */
    void openMasters() {
        open();
        if (!closed().isEmpty()
                && side.completeLayout().addresses().stream()
                        .anyMatch(master -> savedRightsAt(master).findAny().isPresent())) {
            throw new MigrationException(Notice.Kind.NO_MASTER, side.name());
        }
    }

    /** Returns a notice with the servers that are still read-only, and the commands that make them writable. */
    Optional<Notice> stillClosed() {
        String servers = closed().stream().map(Rights::server).distinct().collect(Collectors.joining(", "));
        String commands = closed().stream()
                .map(rights -> OldServerFence.line(restore(rights)) + "; " + OldServerFence.line(deleteBackup(rights)))
                .distinct()
                .collect(Collectors.joining("; "));
        return Optional.of(Notice.of(Notice.Kind.STILL_READ_ONLY, servers, commands))
                .filter(any -> !servers.isEmpty());
    }

    /** Ends a pause of writes. The pause also expires automatically, so a failure does no harm. */
    void unpause() {
        sendToAllQuietly(NodeCommand.of("CLIENT", "UNPAUSE"));
    }

    /**
     * Disconnects the clients of a read-only deployment, so that they reconnect to the other one. A client blocked on a list would consume replayed elements.
     *
     * @param canPause whether the servers know CLIENT UNPAUSE
     * @return notices for commands that a server confirmed but did not count as run
     */
    List<Notice> dismissClients(boolean canPause) {
        List<NodeCommand> commands = new ArrayList<>(List.of(
                NodeCommand.of("CLIENT", "KILL", "TYPE", "normal"),
                NodeCommand.of("CLIENT", "KILL", "TYPE", "pubsub")));
        if (canPause) {
            commands.add(NodeCommand.of("CLIENT", "UNPAUSE"));
        }
        return sendToAllQuietly(commands.toArray(NodeCommand[]::new));
    }

    private List<Notice> sendToAllQuietly(NodeCommand... commands) {
        List<Notice> doubts = new ArrayList<>();
        for (NodeAddress server : side.lastLayout().servers()) {
            try {
                doubts.addAll(links.changeCounted(List.of(server), commands));
            } catch (MigrationException e) {
                LoggerFactory.getLogger(WriteAccess.class).debug("{} was not released", server.hostAndPort(), e);
            }
        }
        return doubts;
    }

    /** Retries, at most once a second, to make servers writable that did not answer earlier. They would refuse writes after a failover. */
    void retryOpen() {
        if (!closed().isEmpty() && Pace.millis() - triedMillis > RETRY_MILLIS) {
            triedMillis = Pace.millis();
            try {
                if (side.lastLayout().servers().stream()
                        .anyMatch(server -> savedRightsAt(server).findAny().isPresent())) {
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
            commands.put(server, savedRightsAt(server).map(command).toList());
        }
        links.change(commands);
    }

    private static NodeCommand restore(Rights rights) {
        return AclUser.set(rights.user(), rights.commands());
    }

    private static NodeCommand deleteBackup(Rights rights) {
        return AclUser.delete(MigrationUsers.backupOf(rights.user()));
    }

    /** Deletes the migration's ACL user on all servers. Returns a notice for each migration user that remains although it is no longer needed. */
    List<Notice> deleteUser() {
        List<Notice> left = new ArrayList<>();
        for (NodeAddress server : side.lastLayout().servers()) {
            links.tryAsk(server, NodeCommand.of("ACL", "DELUSER", USER));
            boolean needsBackups = savedRightsAt(server).findAny().isPresent();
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
