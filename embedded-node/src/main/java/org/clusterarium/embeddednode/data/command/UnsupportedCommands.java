package org.clusterarium.embeddednode.data.command;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.CommandFlag;
import org.clusterarium.embeddednode.core.CommandSpec;

/**
 * Stubs for the commands of the emulated server version (redis-server 7.0 or newer) that this node does not implement. They reply with a clear error, and COMMAND
 * does not list them. ACL rules may name them, so users can be copied from a redis-server unchanged.
 */
public final class UnsupportedCommands {
    /** Group, then names with their flags: w write, r readonly, f fast, a admin, n noscript, b blocking. */
    private static final List<String> GROUPS = List.of(
            "cluster: failover/a cluster|addslots/a cluster|addslotsrange/a cluster|bumpepoch/a cluster|count-failure-reports/a "
                    + "cluster|countkeysinslot cluster|delslots/a cluster|delslotsrange/a cluster|failover/a cluster|flushslots/a "
                    + "cluster|forget/a cluster|getkeysinslot cluster|help cluster|info cluster|keyslot cluster|links cluster|meet/a "
                    + "cluster|myid cluster|nodes cluster|replicas/a cluster|replicate/a cluster|reset/an cluster|saveconfig/a "
                    + "cluster|set-config-epoch/a cluster|setslot/a cluster|shards cluster|slaves/a cluster|slots",
            "hyperloglog: pfdebug/wa pfselftest/a",
            "scripting: script|debug",
            "server: latency|graph/a lolwut/rf memory|doctor memory|malloc-stats "
                    + "memory|purge module module|help module|list/a module|load/a module|loadex/a module|unload/a");

    private static final List<String> AFTER_REDIS_7 = List.of("cluster: cluster|myshardid", "generic: waitaof/b");

    private static final List<String> OF_REDIS_8 =
            List.of("module: vadd/w vcard/rf vdim/rf vemb/rf vgetattr/rf vinfo/rf "
                    + "vismember/r vlinks/rf vrandmember/r vrem/w vsetattr/wf vsim/r");

    private static final List<String> OF_VALKEY = List.of(
            "cluster: cluster|cancelslotmigrations/a cluster|flushslot/wa cluster|getslotmigrations/a "
                    + "cluster|migrateslots/a cluster|slot-stats cluster|syncslots/a clusterscan/r",
            "connection: client|import-source",
            "server: commandlog commandlog|get/a commandlog|help commandlog|len/a commandlog|reset/a",
            "string: delifeq/wf msetex/w");

    private UnsupportedCommands() {}

    /** Stubs for the listed commands of that server version that are not among the implemented ones. */
    public static List<CommandSpec> missingFrom(List<CommandSpec> implemented, ServerVersion version) {
        Set<String> known = new TreeSet<>();
        implemented.forEach(row -> known.add(row.name()));
        List<String> groups = new ArrayList<>(GROUPS);
        if (version.isNewerThanRedis7()) {
            groups.addAll(AFTER_REDIS_7);
            groups.addAll(version.isValkey() ? OF_VALKEY : OF_REDIS_8);
        }
        List<CommandSpec> rows = new ArrayList<>();
        for (String line : groups) {
            int colon = line.indexOf(':');
            for (String word : line.substring(colon + 2).split(" ")) {
                int slash = word.indexOf('/');
                String name = slash < 0 ? word : word.substring(0, slash);
                if (!known.contains(name)) {
                    rows.add(row(name, line.substring(0, colon), slash < 0 ? "" : word.substring(slash + 1)));
                }
            }
        }
        return rows;
    }

    private static CommandSpec row(String name, String group, String letters) {
        Set<CommandFlag> flags = EnumSet.of(CommandFlag.NOT_OFFERED);
        for (char letter : letters.toCharArray()) {
            flags.add(
                    switch (letter) {
                        case 'w' -> CommandFlag.WRITE;
                        case 'r' -> CommandFlag.READONLY;
                        case 'f' -> CommandFlag.FAST;
                        case 'a' -> CommandFlag.ADMIN;
                        case 'n' -> CommandFlag.NOSCRIPT;
                        default -> CommandFlag.BLOCKING;
                    });
        }
        return new CommandSpec(name, -1, flags, CommandSpec.Keys.NONE, new CommandSpec.Doc(group, "", ""), call -> {
            throw new CommandError(refusal(name));
        });
    }

    /** The error reply for an unsupported command. */
    public static String refusal(String name) {
        return name.startsWith("cluster|")
                ? DisabledClusterCommands.REFUSAL
                : "ERR the command '" + name + "' of redis-server is not offered by this node";
    }
}
