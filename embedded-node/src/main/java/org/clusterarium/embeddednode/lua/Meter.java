package org.clusterarium.embeddednode.lua;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.ScriptException;
import org.clusterarium.embeddednode.core.ScriptServer;
import org.luaj.vm2.LuaValue;

/**
 * Counts the steps and the memory of running code. It adds up allocations. When the sum passes the limit, it measures what is still reachable. The
 * result does not depend on Java's garbage collector, so a script fails at the same point in every run.
 */
final class Meter {
    /** Copying or comparing so many bytes counts as one step. */
    static final int BYTES_PER_STEP = 64;

    static final int STRING_BYTES = 48;

    /** Near the limit, memory is measured again only after it has grown by 1/SLACK of the limit, not at each allocation. */
    private static final int SLACK = 4;

    /** The memory of one run of a script, or of a library, whose variables outlive a call. */
    static final class Account {
        final List<LuaValue> roots = new ArrayList<>();
        private long bytes;
        private long measureAbove;
    }

    private static final ScriptServer.Supervisor IDLE = new ScriptServer.Supervisor() {
        @Override
        public void check() {}

        @Override
        public void log(LogLevel level, String text) {}
    };

    private final long maxBytes;
    private final Interpreter lua;
    private ScriptServer.Supervisor supervisor = IDLE;
    private Account account = new Account();
    private long steps;

    /** Bytes that the node holds for the script until it ends. */
    private long held;

    /** Bytes allocated by running builtins that no variable references yet. */
    long unfinished;

    Meter(long maxBytes, Interpreter lua) {
        this.maxBytes = maxBytes;
        this.lua = lua;
    }

    void begin(Account charged, ScriptServer.Supervisor watching) {
        account = charged;
        account.measureAbove = Math.max(account.measureAbove, maxBytes);
        supervisor = watching;
        steps = ScriptServer.Supervisor.STEPS;
        held = 0;
        unfinished = 0;
    }

    void end() {
        begin(new Account(), IDLE);
    }

    void log(LogLevel level, String text) {
        hold(STRING_BYTES + 2L * text.length());
        supervisor.log(level, text);
    }

    void work(long count) {
        steps -= count;
        while (steps < 0) {
            steps += ScriptServer.Supervisor.STEPS;
            supervisor.check();
        }
    }

    /** Counts new memory that is immediately reachable from a variable. */
    void grow(long bytes) {
        account.bytes += bytes;
        if (account.bytes > account.measureAbove) {
            account.bytes = measure() + bytes;
            if (account.bytes > maxBytes) {
                throw new ScriptException("ERR Script used more than " + maxBytes
                        + " bytes of memory and was ended. The limit is 'clusterarium-script-memory'.");
            }
            account.measureAbove = Math.max(maxBytes, account.bytes + maxBytes / SLACK);
        }
        work(bytes / BYTES_PER_STEP);
    }

    /** Counts memory that a builtin makes; call it before the allocation. */
    void allocate(long bytes) {
        grow(bytes);
        unfinished += bytes;
    }

    void allocateString(long length) {
        allocate(STRING_BYTES + length);
    }

    /** Counts memory that the node keeps until the script ends. */
    void hold(long bytes) {
        grow(bytes);
        held += bytes;
    }

    /** Adds a value as a root of the library's memory, and counts the bytes that the node stores about it. */
    void keep(LuaValue value, long bytes) {
        hold(Table.ENTRY_BYTES + bytes);
        account.roots.add(value);
    }

    /** Bytes that are in use now, estimated. */
    long measure() {
        Reachable reachable = new Reachable();
        account.roots.forEach(reachable::add);
        reachable.add(lua.frame);
        if (lua.coroutine != null) {
            reachable.add(lua.coroutine);
        }
        long bytes = reachable.bytes();
        work(bytes / BYTES_PER_STEP);
        return bytes + held + unfinished;
    }
}
