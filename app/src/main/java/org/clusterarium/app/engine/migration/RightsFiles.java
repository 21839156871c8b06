package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationUsers;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.NodeAddress;
import org.slf4j.LoggerFactory;

/**
 * Writes restored rights into the files in which servers may have saved the read-only ones. A restart with those would refuse writes, and can lose keys
 * (findings/read-only-default-user-loses-transactions-at-a-restart.sh).
 *
 * <p>A server saves only if INFO commandstats shows that it has saved before. Otherwise its operator may keep that file by hand, and gets a warning instead.
 * The count can have been reset, so a server that would lose keys saves restored rights in any case.
 */
final class RightsFiles {
    private static final NodeCommand ACL_SAVE = NodeCommand.of("ACL", "SAVE");

    private final Links links;
    /** How often each server had saved when its file last got the previous rights. */
    private final Map<NodeAddress, Long> replacedAt = new HashMap<>();

    RightsFiles(Links links) {
        this.links = links;
    }

    /** Returns a notice of the servers that have saved their rights, and one of those that may still have others in a file. */
    List<Notice> save(List<NodeAddress> servers) {
        Map<Kind, List<String>> results = new EnumMap<>(Kind.class);
        for (NodeAddress server : servers) {
            save(server)
                    .ifPresent(result -> results.computeIfAbsent(result, first -> new ArrayList<>())
                            .add(server.hostAndPort()));
        }
        return results.entrySet().stream()
                .map(result -> Notice.of(result.getKey(), String.join(", ", result.getValue())))
                .toList();
    }

    /** Returns empty for a server without a file. */
    private Optional<Kind> save(NodeAddress server) {
        try {
            return saveCommand(server).map(command -> repeat(server, command));
        } catch (MigrationException e) {
            LoggerFactory.getLogger(RightsFiles.class).debug("{} has not saved its rights", server.hostAndPort(), e);
            return Optional.of(Kind.SAVED_RIGHTS);
        }
    }

    /** CONFIG REWRITE leaves the users out if there is an ACL file. */
    private Optional<NodeCommand> saveCommand(NodeAddress server) {
        boolean hasAclFile = links.tryAsk(server, NodeCommand.of("CONFIG", "GET", "aclfile")).texts().stream()
                .skip(1)
                .anyMatch(path -> path.length > 0);
        if (hasAclFile) {
            return Optional.of(ACL_SAVE);
        }
        boolean hasConfigFile = links.info(server, "server").hasConfigFile().orElse(false);
        return hasConfigFile ? Optional.of(ServerRole.CONFIG_REWRITE) : Optional.empty();
    }

    private Kind repeat(NodeAddress server, NodeCommand command) {
        if (calls(server, command) == 0 && !wouldSkipTransactions(server)) {
            return Kind.SAVED_RIGHTS;
        }
        links.change(Links.each(List.of(server), command));
        return Kind.FILES_UPDATED;
    }

    /** Servers before 7.0 do not count subcommands, and all servers forget the counts at a restart. */
    private long calls(NodeAddress server, NodeCommand command) {
        return links.info(server, "commandstats")
                .part("cmdstat_" + command.aclName(), "calls")
                .orElse(0);
    }

    /** Whether the server would lose keys if it restarted with read-only rights. */
    boolean wouldSkipTransactions(NodeAddress server) {
        InfoReply info = links.info(server, "default");
        return info.number("aof_enabled").orElse(0) == 1
                && ReportedVersion.of(info)
                        .map(version -> KnownDefect.TRANSACTIONS_SKIPPED_BY_REDIS.affects(version)
                                || KnownDefect.TRANSACTIONS_SKIPPED_BY_VALKEY.affects(version))
                        .orElse(true);
    }

    /**
     * Saves the previous rights of a read-only server that has saved since the last call. It is one transaction, so no client can write meanwhile.
     *
     * @param previous the command rules of each user before the switch
     */
    Optional<Notice> replaceIfSaved(NodeAddress server, Map<String, String> previous) {
        Optional<NodeCommand> save = saveCommand(server);
        long calls = save.map(command -> calls(server, command)).orElse(0L);
        if (calls == 0 || calls == replacedAt.getOrDefault(server, 0L)) {
            return Optional.empty();
        }
        List<NodeCommand> commands = new ArrayList<>();
        List<NodeCommand> back = new ArrayList<>();
        for (AclUser user : AclUser.all(links, server)) {
            String rules = previous.get(user.name());
            if (rules != null) {
                commands.add(AclUser.set(user.name(), rules));
                back.add(AclUser.set(user.name(), user.commands()));
            } else if (MigrationUsers.originalOf(user.name()).isPresent()) {
                // after a restart, a backup user would claim that the server is still read-only
                commands.add(AclUser.delete(user.name()));
                back.add(AclUser.create(user.name(), user.commands()));
            }
        }
        commands.add(save.orElseThrow());
        commands.addAll(back);
        links.transact(server, commands);
        boolean isFirst = replacedAt.put(server, calls + 1) == null;
        return Optional.of(Notice.of(Kind.FILES_KEPT_WRITABLE, server.hostAndPort()))
                .filter(any -> isFirst);
    }

    /** Rewrites the append-only file of a server that can save its users. The new file has no transactions, so rights that are saved later cost no keys. */
    void dropTransactions(NodeAddress server) {
        if (saveCommand(server).isPresent()) {
            links.change(Links.each(List.of(server), NodeCommand.of("BGREWRITEAOF")));
        }
    }
}
