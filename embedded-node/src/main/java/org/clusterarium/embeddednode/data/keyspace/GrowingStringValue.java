package org.clusterarium.embeddednode.data.keyspace;

import java.util.Arrays;

/** A string with spare capacity, as left by APPEND or SETRANGE. As in Redis, its encoding is raw at any length. */
public final class GrowingStringValue extends StringValue {
    private static final int MAX_SPARE = 1 << 20;

    private final int length;

    /** The string is the first {@code length} bytes of the array. */
    public GrowingStringValue(byte[] array, int length) {
        super(array);
        this.length = length;
    }

    /** Returns the string with the bytes appended. The old value stays valid, but its spare capacity may be reused. */
    public static GrowingStringValue append(StringValue old, byte[] more) {
        int length = old.length() + more.length;
        byte[] array = old.array();
        if (array.length < length || !(old instanceof GrowingStringValue)) {
            long room = length + Math.min(length, (long) MAX_SPARE);
            array = Arrays.copyOf(array, (int) Math.min(room, Integer.MAX_VALUE - 16));
        }
        System.arraycopy(more, 0, array, old.length(), more.length);
        return new GrowingStringValue(array, length);
    }

    @Override
    public byte[] bytes() {
        return length == array().length ? array() : Arrays.copyOf(array(), length);
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public String encoding() {
        return "raw";
    }
}
