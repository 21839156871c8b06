package org.clusterarium.model.deployment;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds commands that test an ACL permission without side effects, and the line that grants missing ones.
 * Rights are named as in ACL rules, such as {@code cluster|setslot}. Tests use the key {@code ~}, which hardly any pattern but "all keys" matches.
 */
public final class AclRights {
    /** Tells whether a server has SYNC, even without COMMAND. With an argument too many, it fails before it starts a copy. */
    public static final NodeCommand MALFORMED_SYNC = NodeCommand.of("SYNC", "value");

    /** Rights that are useful only together with access to keys and databases. */
    private static final Set<String> ON_DATA = Set.of(
            "bless|set",
            "cluster|migrateslots",
            "del",
            "dump",
            "exists",
            "mget",
            "migrate",
            "msetnx",
            "pttl",
            "restore",
            "restore-asking",
            "scan",
            "select",
            "type",
            "watch");

    /** A script that checks a permission without executing the command. It is the only script that a read-only connection may run. */
    static final String SCRIPT = "return redis.acl_check_cmd(unpack(ARGV)) and 1 or 0";

    private static final String NODE = "0000000000000000000000000000000000000000";

    /** A command for each right, for ACL DRYRUN. It is not executed, so only the number of arguments must be right. */
    private static final Map<String, String> DRYRUN_COMMANDS = byRight(
            "acl list",
            "acl setuser value",
            "asking",
            "bless set ~ NO-EVICT",
            "client kill type normal",
            "client list",
            "client pause 0 write",
            "client unpause",
            "cluster addslotsrange 0 0",
            "cluster bumpepoch",
            "cluster cancelslotmigrations",
            "cluster countkeysinslot 0",
            "cluster delslotsrange 0 0",
            "cluster failover",
            "cluster forget " + NODE,
            "cluster getkeysinslot 0 1",
            "cluster getslotmigrations",
            "cluster info",
            "cluster meet 127.0.0.1 1",
            "cluster migrateslots slotsrange 0 0 node " + NODE,
            "cluster migration status all",
            "cluster myid",
            "cluster nodes",
            "cluster replicate " + NODE,
            "cluster reset",
            "cluster set-config-epoch 1",
            "cluster setslot 0 stable",
            "cluster shards",
            "cluster slots",
            "command info",
            "config get port",
            "config rewrite",
            "config set port 1",
            "dbsize",
            "del ~",
            "dump ~",
            "eval return 0",
            "exec",
            "exists ~",
            "failover abort",
            "flushall",
            "function list",
            "function load value",
            "info",
            "mget ~",
            "migrate 127.0.0.1 1 ~ 0 1",
            "msetnx ~ value",
            "multi",
            "ping",
            "pttl ~",
            "publish " + SentinelChannels.HELLO + " value",
            "replicaof no one",
            "restore ~ 0 value",
            "restore-asking ~ 0 value",
            "role",
            "scan 0",
            "select 0",
            "shutdown",
            "slaveof no one",
            "subscribe " + SentinelChannels.HELLO,
            "sync",
            "type ~",
            "unwatch",
            "watch ~");

    /**
     * A harmless command for each right, for servers without ACL DRYRUN. Each only reads, or fails after the ACL check.
     * The keys, nodes and slots do not exist, nothing listens on port 1, port 0 is invalid, and {@code value} is no valid dump, port, parameter or option.
     */
    private static final Map<String, String> HARMLESS_COMMANDS = byRight(
            "bless set ~ value",
            "cluster addslotsrange 16384 16384",
            "cluster countkeysinslot 0",
            "cluster delslotsrange 16384 16384",
            "cluster failover value",
            "cluster forget " + NODE,
            "cluster getkeysinslot 0 1",
            "cluster getslotmigrations",
            "cluster meet 127.0.0.1 0",
            "cluster migration status all",
            "cluster nodes",
            "cluster replicate " + NODE,
            "cluster reset value",
            "cluster set-config-epoch -1",
            "cluster setslot 16384 stable",
            "config get port",
            "config set value value",
            "dump ~",
            "exists ~",
            "failover value",
            "function list",
            "info",
            "migrate 127.0.0.1 1 ~ 0 1",
            "pttl ~",
            "replicaof value value",
            "restore ~ 0 value",
            "restore-asking ~ 0 value",
            "scan 0",
            "select 0",
            "slaveof value value",
            "type ~");

    private AclRights() {}

    private static Map<String, String> byRight(String... commands) {
        return Stream.of(commands)
                .collect(Collectors.toUnmodifiableMap(text -> command(text).aclName(), Function.identity()));
    }

    private static NodeCommand command(String text) {
        return NodeCommand.of((Object[]) text.split(" "));
    }

    /**
     * The ACL DRYRUN command that tests whether a user has a right; servers support it since 7.0.
     *
     * @throws IllegalArgumentException if no test command is known for the right
     */
    public static NodeCommand dryRun(String user, String right) {
        return NodeCommand.of(
                "ACL",
                Stream.concat(Stream.of("DRYRUN", user), words(right).stream()).toArray(String[]::new));
    }

    /**
     * Asks for a right by a script, for users who may run scripts, but not ACL DRYRUN. The answer is 1 or 0, or an error if there is no such command
     * ({@code script_lua.c}, luaRedisAclCheckCmdPermissionsCommand, since 7.0).
     */
    public static NodeCommand script(String right) {
        return NodeCommand.of(
                "EVAL",
                Stream.concat(Stream.of(SCRIPT, "0"), words(right).stream()).toArray(String[]::new));
    }

    private static List<String> words(String right) {
        String command = DRYRUN_COMMANDS.get(right);
        if (command == null) {
            throw new IllegalArgumentException("No question is known for the right " + right);
        }
        return List.of(command.split(" "));
    }

    /** A harmless command that needs the right; empty if the right cannot be tested this way. */
    public static Optional<NodeCommand> harmless(String right) {
        return Optional.ofNullable(HARMLESS_COMMANDS.get(right)).map(AclRights::command);
    }

    /** Whether the right is subject to the user's key and database restrictions. */
    public static boolean isOnData(String right) {
        return ON_DATA.contains(right);
    }

    /**
     * The ACL SETUSER line that grants a user exactly these rights. Data commands go into a selector with all keys and databases.
     * Changing the user's own patterns and {@code db=} would also affect its other commands, and {@code db=} replaces the earlier permission.
     *
     * @param rights named as in ACL rules, such as {@code cluster|setslot}
     * @param hasSelectors whether the server has selectors, as since 7.0
     */
    public static String grant(String user, Collection<String> rights, boolean hasSelectors) {
        Set<String> sorted = new TreeSet<>(rights);
        String plain = rules(sorted, false);
        String onData = rules(sorted, true);
        if (!onData.isEmpty()) {
            onData = hasSelectors ? " (~*" + onData + ")" : " ~*" + onData;
        }
        return "ACL SETUSER " + user + plain + onData;
    }

    private static String rules(Set<String> rights, boolean onData) {
        return rights.stream()
                .filter(right -> isOnData(right) == onData)
                .map(right -> " +" + right)
                .collect(Collectors.joining());
    }
}
