package org.clusterarium.model.keyspace;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Extracts the prefix of a key name: everything up to the last separator, with a star in place of each id. So {@code user:17:cart} and {@code user:18:cart} are both
 * {@code user:*:cart}. Holds one prefix at a time, without allocating.
 */
final class NamePrefix {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    /** Maximum length of a prefix. Longer ones are cut at the last separator that fits. */
    private static final int MAX_LENGTH = 120;

    // Kinds of characters, as bits. A part is the text between two separators; partKinds combines its bits.
    private static final int DIGIT = 1;
    private static final int HEX = 2;
    private static final int LETTER = 4;
    private static final int SEPARATOR = 8;
    /** A part of at least this many hexadecimal digits is an id. */
    private static final int MIN_HEX_ID_LENGTH = 8;
    /** A part of at least this length is an id if it contains a digit. */
    private static final int MIN_MIXED_ID_LENGTH = 16;

    private static final long MIX = 0x9e3779b97f4a7c15L;
    private static final byte[] KINDS = kinds();

    private final byte[] own = new byte[MAX_LENGTH + Long.BYTES];
    /** The array that holds the prefix: the array of names itself if the prefix has no star. Spare bytes follow the prefix. */
    byte[] text = own;

    int start;
    int length;

    private static byte[] kinds() {
        byte[] kinds = new byte[256];
        Arrays.fill(kinds, (byte) LETTER);
        Arrays.fill(kinds, '0', '9' + 1, (byte) DIGIT);
        Arrays.fill(kinds, 'a', 'f' + 1, (byte) HEX);
        Arrays.fill(kinds, 'A', 'F' + 1, (byte) HEX);
        for (char other : "-{}".toCharArray()) {
            kinds[other] = 0;
        }
        for (char separator : ":/|.".toCharArray()) {
            kinds[separator] = SEPARATOR;
        }
        return kinds;
    }

    /**
     * Fast path: selects the name without its last part, keeping a word before a trailing number. Ids are not replaced, so this is only valid if it equals a known
     * prefix.
     */
    void beforeLast(byte[] name, int from, int to) {
        int part = to;
        int partKinds = 0;
        while (part > from && KINDS[name[part - 1] & 0xff] != SEPARATOR) {
            part--;
            partKinds |= KINDS[name[part] & 0xff];
        }
        text = name;
        start = from;
        length = (partKinds == DIGIT || (partKinds & DIGIT) == 0 ? part : endOfWord(name, part, to, false)) - from;
    }

    /** Sets this to the prefix of a name. The array must have eight more bytes after the name. */
    void of(byte[] name, int from, int to) {
        boolean hasId = false;
        boolean isAfterId = false;
        int part = from;
        int partKinds = 0;
        for (int i = from; i < to; i++) {
            int kind = KINDS[name[i] & 0xff];
            if (kind == SEPARATOR) {
                isAfterId = isId(partKinds, i - part);
                hasId |= isAfterId;
                part = i + 1;
                partKinds = 0;
            } else {
                partKinds |= kind;
            }
        }
        boolean isWordWithoutDigits = partKinds != 0 && (partKinds & DIGIT) == 0;
        boolean dropsLastPart = partKinds == DIGIT || isWordWithoutDigits && !isAfterId;
        int end = dropsLastPart ? part : endOfWord(name, part, to, isAfterId);
        if (hasId || end - from > MAX_LENGTH) {
            copyWithStars(name, from, end);
        } else {
            text = name;
            start = from;
            length = end - from;
        }
    }

    private static boolean isId(int partKinds, int length) {
        return (partKinds & DIGIT) != 0
                && (partKinds == DIGIT
                        || length >= MIN_HEX_ID_LENGTH && (partKinds & LETTER) == 0
                        || length >= MIN_MIXED_ID_LENGTH);
    }

    /** Returns where the prefix ends in the last part. It keeps a word that follows an id or precedes a number; any other last part is dropped. */
    private static int endOfWord(byte[] name, int part, int to, boolean isAfterId) {
        int end = to;
        while (end > part && KINDS[name[end - 1] & 0xff] == DIGIT) {
            end--;
        }
        for (int i = part; i < end; i++) {
            if (KINDS[name[i] & 0xff] == DIGIT) {
                return part;
            }
        }
        return end < to || isAfterId ? end : part;
    }

    /** Copies the prefix into the own buffer, replacing each id with a star. */
    private void copyWithStars(byte[] name, int from, int to) {
        text = own;
        start = 0;
        length = 0;
        int part = from;
        int partKinds = 0;
        for (int i = from; i < to; i++) {
            int kind = KINDS[name[i] & 0xff];
            partKinds |= kind;
            if (kind == SEPARATOR || i == to - 1) {
                int end = i + 1;
                if (length + end - part > MAX_LENGTH) {
                    return;
                }
                boolean isId = kind == SEPARATOR && isId(partKinds & ~SEPARATOR, i - part);
                if (isId) {
                    star(name, part, i);
                    part = i;
                }
                System.arraycopy(name, part, own, length, end - part);
                length += end - part;
                part = end;
                partKinds = 0;
            }
        }
    }

    /** Writes a star for an id. Braces are kept, because hash tags decide the slot. */
    private void star(byte[] name, int from, int to) {
        if (name[from] == '{') {
            own[length++] = '{';
        }
        own[length++] = '*';
        if (name[to - 1] == '}') {
            own[length++] = '}';
        }
    }

    /** Loads a prefix that was extracted earlier. */
    void set(byte[] from, int at, int size) {
        System.arraycopy(from, at, own, 0, size);
        text = own;
        start = 0;
        length = size;
    }

    /** Removes the last part of the prefix. A prefix with a single part becomes empty. */
    void shorten() {
        length--;
        while (length > 0 && !isSeparator(length - 1)) {
            length--;
        }
    }

    /** The prefix without its last part; empty if it has only one. */
    static String parent(String prefix) {
        int end = prefix.length() - 1;
        while (end > 0 && KINDS[Math.min(prefix.charAt(end - 1), 0xff)] != SEPARATOR) {
            end--;
        }
        return prefix.substring(0, Math.max(0, end));
    }

    /** Number of its parts. */
    int depth() {
        int depth = length > 0 && !isSeparator(length - 1) ? 1 : 0;
        for (int i = 0; i < length; i++) {
            depth += isSeparator(i) ? 1 : 0;
        }
        return depth;
    }

    private boolean isSeparator(int index) {
        return KINDS[text[start + index] & 0xff] == SEPARATOR;
    }

    long hash() {
        long hash = length;
        int end = start + length;
        int i = start;
        for (; i <= end - Long.BYTES; i += Long.BYTES) {
            hash = mixed(hash ^ (long) LONG.get(text, i));
        }
        long last = (long) LONG.get(text, i) & (1L << Byte.SIZE * (end - i)) - 1;
        return mixed(hash ^ last);
    }

    private static long mixed(long bits) {
        long product = bits * MIX;
        return product ^ product >>> 32;
    }

    @Override
    public String toString() {
        return new String(text, start, length, StandardCharsets.UTF_8);
    }
}
