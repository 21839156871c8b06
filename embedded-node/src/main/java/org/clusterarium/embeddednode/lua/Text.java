package org.clusterarium.embeddednode.lua;

import java.util.Arrays;
import org.luaj.vm2.LuaString;

/** A byte string builder for builtins. Its growth counts towards the memory limit. */
final class Text {
    private final Meter meter;
    private byte[] bytes = new byte[64];
    private int length;

    Text(Interpreter lua) {
        meter = lua.meter;
    }

    int length() {
        return length;
    }

    Text add(int letter) {
        reserve(1);
        bytes[length++] = (byte) letter;
        return this;
    }

    Text add(String text) {
        reserve(text.length());
        for (int i = 0; i < text.length(); i++) {
            bytes[length++] = (byte) text.charAt(i);
        }
        return this;
    }

    Text add(LuaString string) {
        return add(string, 0, string.m_length);
    }

    Text add(LuaString string, int from, int to) {
        reserve(to - from);
        string.copyInto(from, bytes, length, to - from);
        length += to - from;
        return this;
    }

    /** The lowest {@code size} bytes of a number; a size above 8 repeats its sign. */
    Text addNumber(long number, int size, boolean bigEndian) {
        for (int i = 0; i < size; i++) {
            add((int) (number >> Math.min(63, 8 * (bigEndian ? size - 1 - i : i))));
        }
        return this;
    }

    private void reserve(int more) {
        long needed = (long) length + more;
        if (needed > bytes.length) {
            long capacity = Math.max(needed, bytes.length * 3L / 2);
            meter.allocate(capacity - bytes.length);
            bytes = Arrays.copyOf(bytes, (int) capacity);
        }
    }

    LuaString string() {
        meter.allocate(Meter.STRING_BYTES + Math.min(length, 64));
        return LuaString.valueUsing(length == bytes.length ? bytes : Arrays.copyOf(bytes, length));
    }
}
