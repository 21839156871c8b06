package org.clusterarium.embeddednode.data.keyspace;

import java.util.Arrays;

/** A string whose bits are set one by one: unlike other strings it is changed in place, so that a large one need not be copied for a bit. */
public final class BitmapValue extends StringValue {
    private static final int MAX_SPARE = 1 << 20;

    private final int length;

    private BitmapValue(byte[] array, int length) {
        super(array);
        this.length = length;
    }

    /** The string as a bitmap, padded with zeros to the minimum length. Returns the same object if it already is a long enough bitmap. */
    public static BitmapValue of(StringValue old, int minLength) {
        int length = Math.max(old.length(), minLength);
        if (old instanceof BitmapValue bitmap && bitmap.length == length) {
            return bitmap;
        }
        byte[] array = old.array();
        if (!(old instanceof BitmapValue) || array.length < length) {
            long room = old.length() == 0 ? length : length + Math.min(length, (long) MAX_SPARE);
            array = Arrays.copyOf(Arrays.copyOf(array, old.length()), (int) Math.min(room, Integer.MAX_VALUE - 16));
        }
        return new BitmapValue(array, length);
    }

    /** The backing array; the caller may modify its first {@code length()} bytes. */
    public byte[] writable() {
        return array();
    }

    /** A copy, since the value changes. */
    @Override
    public byte[] bytes() {
        return Arrays.copyOf(array(), length);
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public String encoding() {
        return "raw";
    }

    @Override
    public Value copy() {
        return new BitmapValue(Arrays.copyOf(array(), length), length);
    }
}
