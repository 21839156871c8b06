package org.clusterarium.embeddednode.lua;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.clusterarium.embeddednode.core.ScriptFlag;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** The arguments of one call of {@code redis.register_function} (function_lua.c). */
final class Registration {
    private final Interpreter lua;
    final Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
    String name = "";
    LuaValue callback = Values.NIL;
    byte @Nullable [] description;
    private boolean named;

    /** @throws ScriptError if they are not valid */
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
            args.table(1).forEach(this::take);
            require(named, "redis.register_function must get a function name argument");
            require(!callback.isnil(), "redis.register_function must get a callback argument");
        }
        require(
                name.matches("\\w+"),
                "Library names can only contain letters, numbers, or underscores(_) and must be at least one character long");
    }

    private void take(LuaValue key, LuaValue value) {
        require(key.isstring(), "named argument key given to redis.register_function is not a string");
        switch (key.tojstring().toLowerCase(Locale.ROOT)) {
            case "function_name" -> {
                name = Values.text(string(value, "function_name"));
                named = true;
            }
            case "description" -> description = Values.bytes(string(value, "description"));
            case "callback" -> callback = function(value, "callback");
            case "flags" -> takeFlags(value);
            default -> throw RedisLibrary.failure(lua, "unknown argument given to redis.register_function");
        }
    }

    private void takeFlags(LuaValue words) {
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
