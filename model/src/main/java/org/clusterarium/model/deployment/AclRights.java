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
 * Asks a server for a right without changing anything, and grants missing rights. Rights have the words of ACL rules, such as {@code cluster|setslot}. The key
 * {@code ~} is one that hardly any pattern has but that of all keys.
 */
public final class AclRights {
    /** Rights that are worth something only together with those to keys and databases. */
    private static final Set<String> ON_DATA = Set.of(
            "cluster|migrateslots",
            "del",
            "dump",
            "exists",
            "mget",
            "migrate",
            "mset",
            "pttl",
            "restore",
            "restore-asking",
            "scan",
            "select",
            "type",
            "watch");

    /** Carries nothing out. It is the only script that a read-only connection may run. */
    static final String SCRIPT = "return redis.acl_check_cmd(unpack(ARGV)) and 1 or 0";

    private static final String NODE = "0000000000000000000000000000000000000000";

    /** A command for each right, for ACL DRYRUN. That carries nothing out, so the arguments only have to be as many as the server expects. */
    private static final Map<String, String> ASKED = byRight(
            "asking",
            "client kill type normal",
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
            "mset ~ value",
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
     * A harmless command for each right, for servers without ACL DRYRUN. Each only reads, or is refused after the ACL has let it pass: there is no such key,
     * node or slot, no server listens at port 1, port 0 is none, and {@code value} is no dump, port, parameter or option.
     */
    private static final Map<String, String> SENT = byRight(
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
            "type ~");

    private AclRights() {}

    private static Map<String, String> byRight(String... commands) {
        return Stream.of(commands)
                .collect(Collectors.toUnmodifiableMap(text -> command(text).right(), Function.identity()));
    }

    private static NodeCommand command(String text) {
        return NodeCommand.of((Object[]) text.split(" "));
    }

    /**
     * The question whether a user has a right; servers answer it since 7.0.
     *
     * @throws IllegalArgumentException for a right of which is not known how to ask for it
     */
    public static NodeCommand question(String user, String right) {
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
        String command = ASKED.get(right);
        if (command == null) {
            throw new IllegalArgumentException("No question is known for the right " + right);
        }
        return List.of(command.split(" "));
    }

    /** What needs the right and does no harm; empty for rights that cannot be tried. */
    public static Optional<NodeCommand> harmless(String right) {
        return Optional.ofNullable(SENT.get(right)).map(AclRights::command);
    }

    /** Whether the right is limited to some keys or databases where the user is. */
    public static boolean isOnData(String right) {
        return ON_DATA.contains(right);
    }

    /**
     * The line of ACL SETUSER that gives a user these rights and no others. What is done to data becomes a selector, which has all keys and databases for these commands alone: the patterns and the
     * {@code db=} of the user itself would open them to all its other commands, too, and {@code db=} replaces what was permitted before.
     *
     * @param rights in the words of ACL rules, such as {@code cluster|setslot}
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
