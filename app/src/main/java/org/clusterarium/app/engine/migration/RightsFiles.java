package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.topology.NodeAddress;
import org.slf4j.LoggerFactory;

/**
 * Writes restored rights into the files in which servers may have saved the read-only ones. A restart with those would refuse writes, and can lose keys
 * (findings/read-only-default-user-loses-transactions-at-a-restart.sh).
 *
 * <p>A server saves only if INFO commandstats shows that it has saved before. Otherwise its operator may keep that file by hand, and gets a warning instead.
 */
final class RightsFiles {
    private static final NodeCommand ACL_SAVE = NodeCommand.of("ACL", "SAVE");

    private final Links links;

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
        // servers before 7.0 do not count subcommands, and all servers forget the counts at a restart
        long calls = links.info(server, "commandstats")
                .part("cmdstat_" + command.aclName(), "calls")
                .orElse(0);
        if (calls == 0) {
            return Kind.SAVED_RIGHTS;
        }
        links.change(Links.each(List.of(server), command));
        return Kind.FILES_UPDATED;
    }
}
