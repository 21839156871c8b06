package org.clusterarium.embeddednode.lua;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.core.ScriptEngine;
import org.clusterarium.embeddednode.core.ScriptException;
import org.clusterarium.embeddednode.core.ScriptFlag;
import org.clusterarium.embeddednode.core.ScriptServer;
import org.clusterarium.embeddednode.resp.ReplyWriter;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.Varargs;

/** Lua 5.1 as Redis 7.0 offers it to scripts and functions. Code reaches only the builtins of this package: no files, no processes, no Java. */
public final class LuaEngine implements ScriptEngine {
    private static final LuaString KEYS = Values.string("KEYS");
    private static final LuaString ARGV = Values.string("ARGV");

    private final Interpreter lua;
    private final RedisLibrary redis;
    private final Table scriptGlobals;
    private final Table functionGlobals;
    private final Table loadingGlobals;

    /** The globals table of function libraries. Its metatable points to the globals for loading or for calls, depending on the phase. */
    private final Table libraryView;

    private final Table libraryLookup;

    /** The functions of the library that is being loaded. */
    private @Nullable Map<String, Registration> registered;

    private LuaEngine(NodeConfig config) {
        lua = new Interpreter(config.get(Directives.CLUSTERARIUM_SCRIPT_MEMORY));
        redis = new RedisLibrary(lua, config.get(Directives.ANSWER_AS).redisVersion());
        Table strings = StringLibrary.of(lua);
        lua.operators.stringMetatable = lua.table().with("__index", strings).protect();
        scriptGlobals = globals(strings, redis.complete().with("replicate_commands", args -> LuaValue.TRUE));
        functionGlobals = globals(strings, redis.complete());
        libraryLookup = lua.table().with("__index", functionGlobals);
        libraryView = lua.table();
        libraryView.metatable = libraryLookup;
        BaseLibrary.addTo(scriptGlobals, scriptGlobals);
        BaseLibrary.addTo(functionGlobals, libraryView);
        loadingGlobals =
                strict(lua.table().with("redis", strict(redis.basics().with("register_function", this::register))));
        List.of(scriptGlobals, libraryView, loadingGlobals).forEach(Table::protect);
    }

    /** Makes the interpreter of one node. */
    public static ScriptEngine create(NodeConfig config) {
        return new LuaEngine(config);
    }

    private Table globals(Table strings, Table api) {
        return strict(lua.table()
                .with("redis", api)
                .with("string", strings)
                .with("table", TableLibrary.of(lua))
                .with("math", new MathLibrary().math(lua))
                .with("coroutine", Coroutine.library(lua))
                .with("bit", MathLibrary.bit(lua))
                .with("struct", StructLibrary.of(lua))
                .with("cjson", new JsonLibrary().library(lua))
                .with("cmsgpack", MessagePack.library(lua)));
    }

    /** Reading a field that the table does not have becomes an error. */
    private Table strict(Table table) {
        table.metatable = lua.table().with("__index", args -> {
            if (!args.get(2).isstring()) {
                throw args.error("Second argument to luaProtectedTableError must be a string or number");
            }
            throw args.error("Script attempted to access nonexistent global variable '" + args.text(2) + "'");
        });
        return table;
    }

    @Override
    public String digest(byte[] code) {
        return redis.digest(code);
    }

    @Override
    public Program compile(byte[] code) {
        Prototype script = compile(code, "user_script", "Error compiling script (new function): ");
        Program program = (name, server, keys, args, reply) -> {
            scriptGlobals.rawset(KEYS, list(keys));
            scriptGlobals.rawset(ARGV, list(args));
            try {
                return run(name, server, new Meter.Account(), reply, Chunks.closure(lua, script, scriptGlobals));
            } finally {
                scriptGlobals.rawset(KEYS, LuaValue.FALSE);
                scriptGlobals.rawset(ARGV, LuaValue.FALSE);
            }
        };
        Reachable compiled = new Reachable();
        compiled.addCode(script);
        return new Measured(program, compiled.bytes());
    }

    private record Measured(Program program, long memoryBytes) implements Program {
        @Override
        public boolean run(String name, ScriptServer server, List<byte[]> keys, List<byte[]> args, ReplyWriter reply) {
            return program.run(name, server, keys, args, reply);
        }
    }

    private static Prototype compile(byte[] code, String name, String failure) {
        try {
            return Chunks.compile(LuaString.valueUsing(code), name);
        } catch (ScriptError e) {
            throw new ScriptException("ERR " + failure + Values.text((LuaString) e.value));
        }
    }

    private Table list(List<byte[]> words) {
        Table list = new Table(lua.nextNumber(), words.size());
        for (byte[] word : words) {
            list.rawset(list.border() + 1, LuaString.valueUsing(word));
        }
        return list;
    }

    @Override
    public List<Registered> load(byte[] code, ScriptServer.Supervisor supervisor) {
        Prototype library = compile(code, "user_function", "Error compiling function: ");
        Map<String, Registration> found = new LinkedHashMap<>();
        Meter.Account account = new Meter.Account();
        registered = found;
        libraryLookup.rawset(LuaValue.INDEX, loadingGlobals);
        lua.meter.begin(account, supervisor);
        try {
            guarded(() -> lua.call(Chunks.closure(lua, library, libraryView)));
        } catch (ScriptError e) {
            throw new ScriptException("ERR Error registering functions: " + describe(e.value));
        } catch (ScriptException e) {
            throw new ScriptException("ERR Error registering functions: " + e.text());
        } finally {
            lua.meter.end();
            libraryLookup.rawset(LuaValue.INDEX, functionGlobals);
            registered = null;
        }
        Reachable kept = new Reachable();
        account.roots.forEach(kept::add);
        return found.values().stream()
                .map(function -> callable(function, account, kept.bytes() / found.size()))
                .toList();
    }

    private Registered callable(Registration function, Meter.Account account, long bytes) {
        Program program = (name, server, keys, args, reply) ->
                run(name, server, account, reply, function.callback, list(keys), list(args));
        return new Registered(function.name, function.description, function.flags, new Measured(program, bytes));
    }

    private Varargs register(Args args) {
        if (registered == null) {
            throw RedisLibrary.failure(lua, "redis.register_function can only be called on FUNCTION LOAD command");
        }
        Registration function = new Registration(args);
        if (registered.putIfAbsent(function.name, function) != null) {
            throw RedisLibrary.failure(lua, "Function already exists in the library");
        }
        lua.meter.keep(
                function.callback,
                function.name.length() + (function.description == null ? 0L : function.description.length));
        return LuaValue.NONE;
    }

    private boolean run(
            String name,
            ScriptServer server,
            Meter.Account account,
            ReplyWriter reply,
            LuaValue function,
            LuaValue... args) {
        redis.server = server;
        lua.meter.begin(account, server.supervisor());
        try {
            LuaValue result = guarded(() -> lua.call(function, args)).arg1();
            int mark = reply.length();
            try {
                new Results(lua.meter, reply, server.protocol()).write(result, 0);
            } catch (ScriptException e) {
                reply.truncate(mark);
                throw e;
            }
            return !isCounted(result);
        } catch (ScriptError e) {
            String origin = e.origin.isEmpty() ? "" : " script: " + name + ", on " + e.origin + ".";
            reply.error((describe(e.value) + origin).getBytes(StandardCharsets.ISO_8859_1));
            return !isCounted(e.value);
        } catch (ScriptException e) {
            reply.error(e.text() + " script: " + name + ".");
            return true;
        } finally {
            lua.meter.end();
            redis.server = null;
        }
    }

    /** Turns a Java stack overflow into a script error. Each recursion is bounded, but together they could exceed a small stack and crash the node. */
    private Varargs guarded(Supplier<Varargs> code) {
        try {
            return code.get();

        } catch (StackOverflowError e) {
            throw new ScriptError(Values.string("stack overflow"), "");
        }
    }

    private static boolean isCounted(LuaValue error) {
        return error instanceof Table table && table.rawget(Replies.COUNTED).toboolean();
    }

    /** The error line of a value that was raised. */
    private static String describe(LuaValue error) {
        LuaString text = Values.asString(error instanceof Table table ? table.rawget(Replies.ERR) : error);
        if (error instanceof Table) {
            return text == null ? "ERR unknown error" : Values.text(text);
        }
        return "ERR " + (text != null ? Values.text(text) : error.isboolean() ? error.tojstring() : error.typename());
    }

    /** The arguments of one call of {@code redis.register_function} (function_lua.c). */
    static final class Registration {
        private final Interpreter lua;
        final Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
        String name = "";
        LuaValue callback = Values.NIL;
        byte @Nullable [] description;
        private boolean named;

        /**
         * Parses the arguments.
         *
         * @throws ScriptError if they are not valid
         */
        Registration(Args args) {
            lua = args.lua;
            require(args.count() == 1 || args.count() == 2, "wrong number of arguments to redis.register_function");
            if (args.count() == 2) {
                name = Values.text(string(args.get(1), "first"));
                callback = function(args.get(2), "second");
            } else {
                require(
                        args.get(1).istable(),
                        "calling redis.register_function with a single argument is only applicable to Lua table (representing named arguments).");
                args.table(1).forEach(this::parseNamedArgument);
                require(named, "redis.register_function must get a function name argument");
                require(!callback.isnil(), "redis.register_function must get a callback argument");
            }
            require(
                    name.matches("\\w+"),
                    "Library names can only contain letters, numbers, or underscores(_) and must be at least one character long");
        }

        private void parseNamedArgument(LuaValue key, LuaValue value) {
            require(key.isstring(), "named argument key given to redis.register_function is not a string");
            switch (key.tojstring().toLowerCase(Locale.ROOT)) {
                case "function_name" -> {
                    name = Values.text(string(value, "function_name"));
                    named = true;
                }
                case "description" -> description = Values.bytes(string(value, "description"));
                case "callback" -> callback = function(value, "callback");
                case "flags" -> parseFlags(value);
                default -> throw RedisLibrary.failure(lua, "unknown argument given to redis.register_function");
            }
        }

        private void parseFlags(LuaValue words) {
            require(
                    words.istable(),
                    "flags argument to redis.register_function must be a table representing function flags");
            for (int i = 1; !words.rawget(i).isnil(); i++) {
                ScriptFlag flag = words.rawget(i) instanceof LuaString word
                        ? ScriptFlag.of(Values.text(word).toLowerCase(Locale.ROOT))
                        : null;
                require(flag != null, "unknown flag given");
                flags.add(flag);
            }
        }

        private LuaString string(LuaValue value, String argument) {
            require(value.isstring(), about(argument) + " must be a string");
            return Objects.requireNonNull(Values.asString(value));
        }

        private LuaValue function(LuaValue value, String argument) {
            require(value.type() == LuaValue.TFUNCTION, about(argument) + " must be a function");
            return value;
        }

        private static String about(String argument) {
            boolean positional = argument.equals("first") || argument.equals("second");
            return argument + (positional ? " argument to" : " argument given to") + " redis.register_function";
        }

        private void require(boolean condition, String problem) {
            if (!condition) {
                throw RedisLibrary.failure(lua, problem);
            }
        }
    }
}
