package org.clusterarium.embeddednode.lua;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** A coroutine and the library {@code coroutine}. It needs no thread: its frames wait until it is resumed. */
final class Coroutine extends Numbered {
    private static final int OWN_BYTES = 128;

    /** Thrown by a yield to unwind {@link Interpreter#run}. No builtin is on the stack in between, because a coroutine cannot yield across one. */
    private static final class Yield extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient Varargs values;

        Yield(Varargs values) {
            super(null, null, false, false);
            this.values = values;
        }
    }

    final Closure body;

    /** The coroutine's innermost frame while it is suspended, and that of its resumer while it runs. */
    @Nullable
    Frame savedFrame;

    @Nullable
    Coroutine resumer;

    private String status = "suspended";
    private int nesting;

    private Coroutine(int number, Closure body) {
        super(number, TTHREAD);
        this.body = body;
    }

    static Table library(Interpreter lua) {
        return lua.table()
                .with("create", Coroutine::create)
                .with("resume", Coroutine::resumeProtected)
                .with("running", args -> lua.coroutine == null ? NIL : lua.coroutine)
                .with("status", args -> Values.string(first(args).statusFor(lua)))
                .with("wrap", Coroutine::wrap)
                .with("yield", Coroutine::suspend);
    }

    private String statusFor(Interpreter lua) {
        return status.equals("running") && !equals(lua.coroutine) ? "normal" : status;
    }

    private static Coroutine first(Args args) {
        args.check(args.get(1) instanceof Coroutine, 1, "coroutine expected");
        return (Coroutine) args.get(1);
    }

    private static Coroutine create(Args args) {
        args.check(args.get(1) instanceof Closure, 1, "Lua function expected");
        args.lua.meter.allocate(OWN_BYTES);
        return new Coroutine(args.lua.nextNumber(), (Closure) args.get(1));
    }

    private static Varargs wrap(Args args) {
        Coroutine coroutine = create(args);
        return new Builtin(
                "?",
                call -> {
                    try {
                        return coroutine.resume(call.lua, call.from(1));
                    } catch (ScriptError e) {
                        throw e.value instanceof LuaString text
                                ? call.error(Values.text(text))
                                : call.lua.raise(e.value);
                    }
                },
                coroutine);
    }

    private static Varargs resumeProtected(Args args) {
        Coroutine coroutine = first(args);
        try {
            return varargsOf(TRUE, coroutine.resume(args.lua, args.from(2)));
        } catch (ScriptError e) {
            return varargsOf(FALSE, e.value);
        }
    }

    private static Varargs suspend(Args args) {
        Coroutine running = args.lua.coroutine;
        if (running == null || running.nesting != args.lua.nesting) {
            throw args.lua.raise(Values.string("attempt to yield across metamethod/C-call boundary"));
        }
        throw new Yield(varargsOf(args.from(1)));
    }

    private Varargs resume(Interpreter lua, LuaValue[] values) {
        if (!status.equals("suspended")) {
            throw lua.raise(Values.string("cannot resume " + statusFor(lua) + " coroutine"));
        }
        lua.nest();
        Frame suspended = savedFrame;
        Frame outer = lua.frame;
        savedFrame = outer;
        resumer = lua.coroutine;
        nesting = lua.nesting;
        status = "running";
        lua.coroutine = this;
        lua.frame = suspended;
        Frame stopped = null;
        try {
            if (suspended == null) {
                lua.enter(body, values, null, true);
            } else {
                suspended.receive(varargsOf(values));
            }
            return lua.run();
        } catch (Yield yielded) {
            stopped = lua.frame;
            return yielded.values;
        } finally {
            status = stopped == null ? "dead" : "suspended";
            savedFrame = stopped;
            lua.coroutine = resumer;
            resumer = null;
            lua.frame = outer;
            lua.nesting--;
        }
    }
}
