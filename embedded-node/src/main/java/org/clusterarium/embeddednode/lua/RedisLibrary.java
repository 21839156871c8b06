package org.clusterarium.embeddednode.lua;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ScriptServer;
import org.clusterarium.embeddednode.resp.Decimal;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code redis} (script_lua.c). */
final class RedisLibrary {
    private static final List<LogLevel> LEVELS =
            List.of(LogLevel.DEBUG, LogLevel.VERBOSE, LogLevel.NOTICE, LogLevel.WARNING);
    private static final int TO_AOF = 1;
    private static final int TO_REPLICAS = 2;

    private final Interpreter lua;
    private final String version;
    private final MessageDigest sha1;

    /** The server of the running script; null between scripts and while a library is loaded. */
    @Nullable
    ScriptServer server;

    /**
     * Creates the library.
     *
     * @param version the Redis version to report, such as {@code 7.0.15}
     */
    RedisLibrary(Interpreter lua, String version) {
        this.lua = lua;
        this.version = version;
        try {
            sha1 = MessageDigest.getInstance("SHA-1");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }

    /** The part of the {@code redis} table that is available while a function library is loaded. */
    Table basics() {
        int number = Arrays.stream(version.split("\\."))
                .mapToInt(Integer::parseInt)
                .reduce(0, (sum, part) -> sum << 8 | part);
        Table redis = lua.table()
                .with("log", this::log)
                .with("REDIS_VERSION", Values.string(version))
                .with("REDIS_VERSION_NUM", LuaValue.valueOf(number));
        LEVELS.forEach(level -> redis.with("LOG_" + level.name(), LuaValue.valueOf(LEVELS.indexOf(level))));
        return redis;
    }

    Table complete() {
        return basics().with("call", args -> call(args, true))
                .with("pcall", args -> call(args, false))
                .with("sha1hex", this::sha1hex)
                .with("error_reply", this::errorReply)
                .with(
                        "status_reply",
                        args -> isOneString(args) ? Replies.wrapped(lua, Replies.OK, args.get(1)) : wrongArguments())
                .with("setresp", this::setProtocol)
                .with("set_repl", this::setPropagation)
                .with("acl_check_cmd", this::mayRun)
                .with("REPL_NONE", LuaValue.ZERO)
                .with("REPL_AOF", LuaValue.valueOf(TO_AOF))
                .with("REPL_SLAVE", LuaValue.valueOf(TO_REPLICAS))
                .with("REPL_REPLICA", LuaValue.valueOf(TO_REPLICAS))
                .with("REPL_ALL", LuaValue.valueOf(TO_AOF | TO_REPLICAS));
    }

    String digest(byte[] code) {
        return HexFormat.of().formatHex(sha1.digest(code));
    }

    /** An error in the form of Redis: a table with the field {@code err}. */
    static ScriptError failure(Interpreter lua, String text) {
        return lua.raise(Replies.wrapped(lua, Replies.ERR, lua.string("ERR " + text)));
    }

    private ScriptServer server() {
        return Objects.requireNonNull(server, "loading code cannot reach these functions");
    }

    private Varargs call(Args args, boolean raises) {
        byte[][] command;
        try {
            command = command(args);
        } catch (ScriptError e) {
            if (raises) {
                throw e;
            }
            return e.value;
        }
        long held = server().heldBytes();
        byte[] reply = server().call(command);
        lua.meter.hold(server().heldBytes() - held);
        LuaValue value = Replies.read(lua, reply);
        if (raises && reply.length > 0 && reply[0] == '-') {
            throw lua.raise(value);
        }
        return value;
    }

    private byte[][] command(Args args) {
        if (args.count() == 0) {
            throw failure(lua, "Please specify at least one argument for this redis lib call");
        }
        byte[][] command = new byte[args.count()][];
        for (int i = 0; i < command.length; i++) {
            LuaValue word = args.get(i + 1);
            if (word instanceof LuaString string) {
                lua.meter.allocateString(string.m_length);
                command[i] = Values.bytes(string);
            } else if (word instanceof LuaNumber) {
                command[i] = word.isinttype()
                        ? Decimal.text(word.toint())
                        : Printf.general(word.todouble(), 17, false).getBytes(StandardCharsets.US_ASCII);
            } else {
                throw failure(lua, "Lua redis lib command arguments must be strings or integers");
            }
        }
        return command;
    }

    private Varargs mayRun(Args args) {
        Boolean allowed = server().mayRun(command(args));
        if (allowed == null) {
            throw failure(lua, "Invalid command passed to redis.acl_check_cmd()");
        }
        return LuaValue.valueOf(allowed);
    }

    private Varargs sha1hex(Args args) {
        if (args.count() != 1) {
            throw failure(lua, "wrong number of arguments");
        }
        LuaString text = Objects.requireNonNullElse(Values.asString(args.get(1)), LuaValue.EMPTYSTRING);
        lua.meter.allocateString(text.m_length);
        return lua.string(digest(Values.bytes(text)));
    }

    private static boolean isOneString(Args args) {
        return args.count() == 1 && args.get(1) instanceof LuaString;
    }

    private LuaValue wrongArguments() {
        return failure(lua, "wrong number or type of arguments").value;
    }

    private Varargs errorReply(Args args) {
        if (!isOneString(args)) {
            return wrongArguments();
        }
        String text = args.text(1).replaceFirst("^-", "");
        int space = text.indexOf(' ');
        int from = space + 1;
        int to = text.length();
        while (from < to && isLineEnd(text.charAt(from))) {
            from++;
        }
        while (to > from && isLineEnd(text.charAt(to - 1))) {
            to--;
        }
        String code = space < 0 ? "ERR" : text.substring(0, space);
        return Replies.wrapped(lua, Replies.ERR, lua.string(code + " " + text.substring(from, to)));
    }

    private static boolean isLineEnd(char letter) {
        return letter == '\r' || letter == '\n';
    }

    private Varargs setProtocol(Args args) {
        if (args.count() != 1) {
            throw failure(lua, "redis.setresp() requires one argument.");
        }
        int protocol = args.get(1).toint();
        if (protocol != 2 && protocol != 3) {
            throw failure(lua, "RESP version must be 2 or 3.");
        }
        server().protocol(protocol);
        return LuaValue.NONE;
    }

    private Varargs setPropagation(Args args) {
        if (args.count() != 1) {
            throw failure(lua, "redis.set_repl() requires two arguments.");
        }
        int targets = args.get(1).toint();
        if ((targets & ~(TO_AOF | TO_REPLICAS)) != 0) {
            throw failure(lua, "Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        server().propagateTo((targets & TO_AOF) != 0, (targets & TO_REPLICAS) != 0);
        return LuaValue.NONE;
    }

    private Varargs log(Args args) {
        if (args.count() < 2) {
            throw failure(lua, "redis.log() requires two arguments or more.");
        } else if (Values.asNumber(args.get(1)) == null) {
            throw failure(lua, "First argument must be a number (log level).");
        }
        int level = args.integer(1);
        if (level < 0 || level >= LEVELS.size()) {
            throw failure(lua, "Invalid debug level.");
        }
        Text line = new Text(lua);
        for (int i = 2; i <= args.count(); i++) {
            LuaString word = Values.asString(args.get(i));
            if (word != null) {
                line.add(i > 2 ? " " : "").add(word);
            }
        }
        // a script must not forge lines of the log or send control codes to a terminal
        String text = new String(Values.bytes(line.string()), StandardCharsets.UTF_8).replaceAll("\\p{Cc}", " ");
        lua.meter.log(LEVELS.get(level), text);
        return LuaValue.NONE;
    }
}
