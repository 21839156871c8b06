package org.clusterarium.embeddednode.lua;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;

/** Estimates the memory of all values that are reachable from the given roots. */
final class Reachable {
    /** Strings up to this length count once per reference, because LuaJ shares some of them between nodes unpredictably. */
    private static final int SHARED_LENGTH = 64;

    private static final int NUMBER_BYTES = 16;
    private static final int OBJECT_BYTES = 64;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<LuaValue> waiting = new ArrayDeque<>();
    private long bytes;

    void add(LuaValue value) {
        if (value instanceof LuaString string) {
            boolean counted = string.m_length > SHARED_LENGTH && !seen.add(string.m_bytes);
            bytes += counted ? 0 : Meter.STRING_BYTES + string.m_length;
        } else if (value instanceof LuaNumber) {
            bytes += NUMBER_BYTES;
        } else if (value instanceof Numbered && seen.add(value)) {
            waiting.add(value);
        }
    }

    /** A frame with its callers. */
    void add(@Nullable Frame innermost) {
        for (Frame frame = innermost; frame != null && seen.add(frame); frame = frame.caller) {
            bytes += frame.ownBytes();
            add(frame.closure);
            addAll(frame.registers);
            addAll(frame.varargs);
            addAll(Values.array(frame.open));
        }
    }

    private void addAll(LuaValue[] values) {
        if (seen.add(values)) {
            for (LuaValue value : values) {
                add(value);
            }
        }
    }

    long bytes() {
        for (LuaValue value = waiting.poll(); value != null; value = waiting.poll()) {
            bytes += value instanceof Table table ? table.ownBytes() : OBJECT_BYTES;
            addParts(value);
        }
        return bytes;
    }

    private void addParts(LuaValue value) {
        if (value instanceof Table table) {
            table.forEachHeld(this::add);
        } else if (value instanceof Closure closure) {
            addCode(closure.code);
            for (Closure.Cell cell : closure.cells) {
                bytes += OBJECT_BYTES;
                addAll(cell.values);
            }
        } else if (value instanceof Builtin builtin) {
            addAll(builtin.held);
        } else if (value instanceof Coroutine coroutine) {
            add(coroutine.body);
            add(coroutine.savedFrame);
            add(coroutine.resumer == null ? Values.NIL : coroutine.resumer);
        }
    }

    void addCode(Prototype code) {
        if (seen.add(code)) {
            bytes += 4L * OBJECT_BYTES + 8L * code.code.length + (long) OBJECT_BYTES * code.locvars.length;
            addAll(code.k);
            Arrays.stream(code.p).forEach(this::addCode);
        }
    }
}
