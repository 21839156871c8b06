package org.clusterarium.model.deployment;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.CommandPolicy.ArgumentLimit;
import org.clusterarium.model.deployment.RespReader.ReplyBound;

/**
 * Which commands a connection's mode permits. An allow-list: what is not named is refused, so that commands of servers newer than
 * this list are refused too.
 */
public final class CommandPolicy {
    /** Marks a command that has no sub-commands and is permitted with any arguments. */
    private static final Set<String> ANY = Set.of("");

    /**
     * Commands that do not change a server, read no user values, and cannot block it for long.
     * The slow log is an exception: it shows some arguments, which users need to find out what is slow.
     */
    private static final Map<String, Set<String>> OBSERVE = Map.ofEntries(
            Map.entry("PING", ANY),
            Map.entry("ECHO", ANY),
            Map.entry("TIME", ANY),
            Map.entry("INFO", ANY),
            Map.entry("ROLE", ANY),
            Map.entry("DBSIZE", ANY),
            Map.entry("LASTSAVE", ANY),
            Map.entry("TYPE", ANY),
            Map.entry("TTL", ANY),
            Map.entry("PTTL", ANY),
            Map.entry("EXISTS", ANY),
            Map.entry("SCAN", ANY),
            Map.entry("STRLEN", ANY),
            Map.entry("LLEN", ANY),
            Map.entry("SCARD", ANY),
            Map.entry("ZCARD", ANY),
            Map.entry("HLEN", ANY),
            Map.entry("XLEN", ANY),
            Map.entry("ARCOUNT", ANY),
            Map.entry("PHPATHCOUNT", ANY),
            Map.entry("HSTRLEN", ANY),
            // DRYRUN only tells whether a user might do something (acl.c, aclCommand)
            Map.entry(
                    "ACL",
                    Set.of(
                            "CAT", "DIGEST", "DRYRUN", "GENPASS", "GETROLE", "GETUSER", "LIST", "LOG", "ROLES", "USERS",
                            "WHOAMI")),
            Map.entry("BACKUP", Set.of("LIST", "STATUS")),
            Map.entry("BLESS", Set.of("GET", "SCAN")),
            Map.entry("COMMAND", Set.of("", "COUNT", "DOCS", "GETKEYS", "GETKEYSANDFLAGS", "INFO", "LIST")),
            Map.entry("COMMANDLOG", Set.of("GET", "LEN")),
            Map.entry("CONFIG", Set.of("GET", "INFO")),
            Map.entry("CLIENT", Set.of("ID", "INFO", "GETNAME", "GETREDIR", "LIST", "TRACKINGINFO")),
            Map.entry("FUNCTION", Set.of("DUMP", "LIST", "STATS")),
            Map.entry("HOTKEYS", Set.of("GET")),
            Map.entry("LATENCY", Set.of("DOCTOR", "GRAPH", "LATEST", "HISTORY", "HISTOGRAM")),
            Map.entry("MEMORY", Set.of("USAGE", "STATS", "DOCTOR", "MALLOC-STATS")),
            Map.entry("MODULE", Set.of("LIST")),
            Map.entry("OBJECT", Set.of("ENCODING", "FREQ", "IDLETIME", "REFCOUNT")),
            Map.entry("PUBSUB", Set.of("CHANNELS", "NUMPAT", "NUMSUB", "SHARDCHANNELS", "SHARDNUMSUB")),
            Map.entry("SCRIPT", Set.of("EXISTS", "SHOW")),
            Map.entry("SLOWLOG", Set.of("GET", "LEN")),
            Map.entry(
                    "CLUSTER",
                    Set.of(
                            "COUNT-FAILURE-REPORTS",
                            "COUNTKEYSINSLOT",
                            "GETKEYSINSLOT",
                            "GETSLOTMIGRATIONS",
                            "INFO",
                            "KEYSLOT",
                            "LINKS",
                            "MYID",
                            "MYSHARDID",
                            "NODES",
                            "REPLICAS",
                            "SHARDS",
                            "SLAVES",
                            "SLOT-STATS",
                            "SLOTS")),
            Map.entry(
                    "SENTINEL",
                    Set.of(
                            "CKQUORUM",
                            "GET-MASTER-ADDR-BY-NAME",
                            "GET-PRIMARY-ADDR-BY-NAME",
                            "INFO-CACHE",
                            "MASTER",
                            "MASTERS",
                            "MYID",
                            "PENDING-SCRIPTS",
                            "PRIMARIES",
                            "PRIMARY",
                            "REPLICAS",
                            "SENTINELS",
                            "SLAVES")));

    /** What administration needs beyond {@link #OBSERVE}; never commands that drop data. */
    private static final Map<String, Set<String>> OPERATE = Map.ofEntries(
            Map.entry("ASKING", ANY),
            Map.entry("BGREWRITEAOF", ANY),
            Map.entry("BGSAVE", ANY),
            Map.entry("FAILOVER", ANY),
            Map.entry("MIGRATE", ANY),
            Map.entry("REPLICAOF", ANY),
            Map.entry("SLAVEOF", ANY),
            Map.entry("WAIT", ANY),
            Map.entry("ACL", Set.of("DELUSER", "LOAD", "LOG", "SAVE", "SETUSER")),
            Map.entry("CLIENT", Set.of("UNBLOCK", "UNPAUSE")),
            Map.entry("COMMANDLOG", Set.of("RESET")),
            Map.entry("CONFIG", Set.of("RESETSTAT", "REWRITE", "SET")),
            // servers refuse to kill a script or function that has written
            Map.entry("FUNCTION", Set.of("KILL")),
            Map.entry("SCRIPT", Set.of("KILL")),
            Map.entry("HOTKEYS", Set.of("RESET", "START", "STOP")),
            Map.entry("LATENCY", Set.of("RESET")),
            Map.entry("SENTINEL", Set.of("FAILOVER", "FLUSHCONFIG", "MONITOR", "REMOVE", "RESET", "SET")),
            Map.entry("SLOWLOG", Set.of("RESET")),
            Map.entry(
                    "CLUSTER",
                    Set.of(
                            "ADDSLOTS",
                            "ADDSLOTSRANGE",
                            "BUMPEPOCH",
                            "CANCELSLOTMIGRATIONS",
                            "DELSLOTS",
                            "DELSLOTSRANGE",
                            "FAILOVER",
                            "FORGET",
                            "MEET",
                            "MIGRATESLOTS",
                            "MIGRATION",
                            "REPLICATE",
                            "SAVECONFIG",
                            "SET-CONFIG-EPOCH",
                            "SETSLOT")));

    /**
     * Commands that only the steps of a journalled plan may send, never a user's single command.
     * They end a process, drop copies of data, load functions, restore a backup, or select the database of a shared connection.
     * They also copy keys, compare the values of two keys with the same name, and delete one of the two.
     */
    private static final Map<String, Set<String>> STEPS = Map.ofEntries(
            Map.entry("MSETNX", ANY),
            Map.entry("BLESS", Set.of("SET")),
            Map.entry("CLUSTER", Set.of("RESET")),
            Map.entry("SENTINEL", Set.of("CONFIG")),
            Map.entry("FUNCTION", Set.of("LOAD")),
            Map.entry("CLIENT", Set.of("KILL", "PAUSE", "UNPAUSE")),
            Map.entry("DEL", ANY),
            Map.entry("DUMP", ANY),
            Map.entry("FLUSHALL", ANY),
            Map.entry("RESTORE", ANY),
            Map.entry("RESTORE-ASKING", ANY),
            Map.entry("SELECT", ANY),
            Map.entry("SHUTDOWN", ANY));

    /** Commands that read part of a key's value, or prepare such a read. */
    private static final Set<String> VALUES = Set.of(
            "ARSCAN",
            "ASKING",
            "BITRANGEINTARRAY",
            "GETRANGE",
            "HGET",
            "HPEXPIRETIME",
            "HSCAN",
            "LINDEX",
            "LRANGE",
            "PEXPIRETIME",
            "PHPATHSCAN",
            "SISMEMBER",
            "SPEXPIRETIME",
            "SSCAN",
            "UNWATCH",
            "WATCH",
            "XRANGE",
            "ZRANGE",
            "ZSCORE");

    /** Commands that edit a single key, and those that take and restore its undo copy. */
    private static final Set<String> EDITS = Set.of(
            "BLESS SET",
            "DUMP",
            "EXEC",
            "HDEL",
            "HPEXPIREAT",
            "HSET",
            "LSET",
            "MULTI",
            "PERSIST",
            "PEXPIRE",
            "PEXPIREAT",
            "RENAMENX",
            "RESTORE",
            "SADD",
            "SET",
            "SPEXPIREAT",
            "SREM",
            "UNLINK",
            "ZADD",
            "ZREM");

    /** Read-only commands whose reply size depends on what clients do. */
    private static final Set<String> GROWING =
            Set.of("CLUSTER GETKEYSINSLOT", "SCAN", "BLESS SCAN", "CLIENT LIST", "FUNCTION LIST", "FUNCTION DUMP");

    private CommandPolicy() {}

    /** Whether a connection in this mode may send the command, with counts small enough not to block the server for long. */
    public static boolean permits(ConnectionMode mode, NodeCommand command) {
        return isListed(mode, command) && ArgumentLimit.exceeded(mode, command).isEmpty();
    }

    private static boolean isListed(ConnectionMode mode, NodeCommand command) {
        switch (mode) {
            case LAB:
                return true;
            case OPERATE:
                return isNamed(OPERATE, command) || isHarmless(command);
            default:
                return isHarmless(command);
        }
    }

    /** Like {@link #permits}, but also allows SELECT, which a read-only connection needs to count the keys of every database. */
    public static boolean permitsWithSelect(ConnectionMode mode, NodeCommand command) {
        return permits(mode, command) || command.name().equals("SELECT");
    }

    /** Whether a plan step may send the command in this mode. Argument limits do not apply, because steps size their batches by the server's response time. */
    public static boolean permitsStep(ConnectionMode mode, NodeCommand command) {
        boolean hasNoShutdownOptions = !command.name().equals("SHUTDOWN") || command.size() == 1;
        return isListed(mode, command)
                || mode == ConnectionMode.OPERATE && isNamed(STEPS, command) && hasNoShutdownOptions;
    }

    /** Whether a person who has asked to see or change a single key may send the command. The program chooses how much of a value it reads. */
    public static boolean permitsOnKey(ConnectionMode mode, NodeCommand command) {
        return permitsWithSelect(mode, command)
                || VALUES.contains(command.name())
                || mode != ConnectionMode.OBSERVE && EDITS.contains(command.words());
    }

    /** Whether the command changes nothing on any server. All else is worth an audit. */
    public static boolean changesNothing(NodeCommand command) {
        return isHarmless(command) || VALUES.contains(command.name());
    }

    /** Whether the reply can contain user values, which must not be logged. */
    public static boolean returnsValues(NodeCommand command) {
        return VALUES.contains(command.name()) || EDITS.contains(command.name());
    }

    /** The size limit for the reply to a command. */
    public static ReplyBound bound(NodeCommand command) {
        boolean isShort = changesNothing(command) && !returnsValues(command) && !GROWING.contains(command.words());
        return isShort || isGreeting(command) ? ReplyBound.QUESTION : ReplyBound.DATA;
    }

    /** Whether a command is one of those that begin each connection. Any program that listens on the port can answer them. */
    private static boolean isGreeting(NodeCommand command) {
        return command.name().equals("AUTH")
                || command.name().equals("HELLO")
                || command.words().equals("CLIENT SETINFO");
    }

    private static boolean isNamed(Map<String, Set<String>> list, NodeCommand command) {
        Set<String> permitted = list.getOrDefault(command.name(), Set.of());
        return permitted.contains(command.subcommand());
    }

    /** Whether a read-only connection may send the command without a special permission. */
    static boolean isHarmless(NodeCommand command) {
        return isNamed(OBSERVE, command) && !clearsLog(command)
                || command.subcommand().equals("HELP")
                || isMigrationStatus(command)
                || subscribesToSentinelChannels(command)
                || isRightsScript(command)
                || isMalformedSync(command)
                || countsAllBits(command);
    }

    /** With a range, BITCOUNT would tell single bits of a value. */
    private static boolean countsAllBits(NodeCommand command) {
        return command.name().equals("BITCOUNT") && command.size() == 2;
    }

    /** Whether this is {@link AclRights#MALFORMED_SYNC}. */
    private static boolean isMalformedSync(NodeCommand command) {
        return command.name().equals("SYNC")
                && command.size() == 2
                && command.text(1).equals(AclRights.MALFORMED_SYNC.text(1));
    }

    /** Whether this is EVAL of the program's own {@link AclRights#SCRIPT}, without keys. */
    private static boolean isRightsScript(NodeCommand command) {
        return command.name().equals("EVAL")
                && command.text(1).equals(AclRights.SCRIPT)
                && command.text(2).equals("0");
    }

    /** ACL LOG RESET. */
    private static boolean clearsLog(NodeCommand command) {
        return command.name().equals("ACL") && command.text(2).equalsIgnoreCase("RESET");
    }

    /** Whether this is CLUSTER MIGRATION STATUS, the only read-only sub-command of CLUSTER MIGRATION. */
    private static boolean isMigrationStatus(NodeCommand command) {
        return command.name().equals("CLUSTER")
                && command.subcommand().equals("MIGRATION")
                && command.size() > 2
                && command.text(2).equalsIgnoreCase("STATUS");
    }

    /** Whether the command subscribes only to Sentinel channels. Other channels may carry user data. */
    private static boolean subscribesToSentinelChannels(NodeCommand command) {
        Set<String> channels = switch (command.name()) {
            case "SUBSCRIBE" -> Set.of(SentinelChannels.HELLO);
            case "PSUBSCRIBE" -> Set.copyOf(SentinelChannels.EVENTS);
            default -> Set.of();
        };
        boolean areAllPermitted = command.size() > 1;
        for (int i = 1; i < command.size(); i++) {
            areAllPermitted &= channels.contains(command.text(i));
        }
        return areAllPermitted;
    }

    /**
     * The limit for a numeric argument that decides how long a command blocks the server. Plan steps pace themselves instead.
     *
     * @param what the name of the argument in the command's documentation
     * @param most the largest value that the mode permits
     */
    record ArgumentLimit(String what, int most) {
        private static final int OBSERVE = 1_000;
        private static final int OPERATE = 10_000;

        /** The limited argument of each command. SCAN visits COUNT buckets per call (db.c, scanGenericCommand); SAMPLES 0 means all elements (object.c, memoryCommand). */
        private static final Map<String, Option> OPTIONS = Map.of(
                "SCAN", new Option("COUNT", 2, 0),
                "HSCAN", new Option("COUNT", 3, 0),
                "SSCAN", new Option("COUNT", 3, 0),
                "ZSCAN", new Option("COUNT", 3, 0),
                // a negative count repeats elements, so that even a small key gives any number of them
                "HRANDFIELD", new Option("", 1, -OBSERVE),
                "SRANDMEMBER", new Option("", 1, -OBSERVE),
                "ZRANDMEMBER", new Option("", 1, -OBSERVE),
                "MEMORY USAGE", new Option("SAMPLES", 3, 1),
                "CLUSTER GETKEYSINSLOT", new Option("", 2, 0),
                // -1 means all entries
                "SLOWLOG GET", new Option("", 1, 0));

        /**
         * Describes a numeric argument of a command.
         *
         * @param word the keyword before the number; empty for a positional argument
         * @param first the position where the keyword and value pairs begin
         * @param min the smallest permitted value; smaller ones would request too much or everything
         */
        private record Option(String word, int first, int min) {}

        /** The limit that a command exceeds; empty if it exceeds none. Labs have no limits. */
        static Optional<ArgumentLimit> exceeded(ConnectionMode mode, NodeCommand command) {
            int max = mode == ConnectionMode.OPERATE ? OPERATE : OBSERVE;
            if (mode == ConnectionMode.LAB) {
                return Optional.empty();
            }
            Option option = OPTIONS.get(command.words());
            if (option == null) {
                return Optional.empty();
            }
            for (int i = option.first();
                    i + 1 < command.size();
                    i += isFlag(command.text(i)) && !option.word().isEmpty() ? 1 : 2) {
                boolean isLimitedArgument =
                        option.word().isEmpty() || command.text(i).equalsIgnoreCase(option.word());
                int number = command.text(i + 1).matches("-?[0-9]{1,9}")
                        ? Integer.parseInt(command.text(i + 1))
                        : Integer.MAX_VALUE;
                if (isLimitedArgument && (number < option.min() || number > max)) {
                    return Optional.of(new ArgumentLimit(option.word().isEmpty() ? "the count" : option.word(), max));
                }
            }
            return Optional.empty();
        }

        /** Options of the scans that have no value. */
        private static boolean isFlag(String word) {
            return word.equalsIgnoreCase("NOVALUES") || word.equalsIgnoreCase("NOSCORES");
        }
    }

    /** The connection's mode does not permit a command; nothing was sent. */
    public static final class CommandRefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public CommandRefusedException(NodeCommand command, ConnectionMode mode) {
            super(ArgumentLimit.exceeded(mode, command)
                    .map(ceiling ->
                            command.words() + " could keep the server from its clients for long: " + ceiling.what()
                                    + " may be at most " + ceiling.most() + " in mode " + mode + "; nothing was sent")
                    .orElseGet(() -> command.words() + " is not permitted on a connection in mode " + mode
                            + "; nothing was sent"));
        }
    }
}
