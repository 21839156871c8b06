package org.clusterarium.model.topology;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** The hash slot of a key: CRC16-XMODEM of the key or of its hash tag, modulo 16384 (cluster specification, "Key distribution model"). */
public final class HashSlot {
    /** Number of hash slots of every cluster. */
    public static final int COUNT = 16_384;

    private static final int WORD_BYTES = Long.BYTES;
    private static final long ONE_IN_EACH_BYTE = 0x0101010101010101L;
    private static final VarHandle WORD_VIEW =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    /** Slicing-by-8 tables: 256 entries for each number of following bytes, so that the look-ups for eight bytes are independent. */
    private static final char[] CRC_TABLE = crcTable();

    private HashSlot() {}

    /** Slot of a whole key, honouring the hash tag between the first <code>{</code> and the next <code>}</code> if it is not empty. */
    public static int of(byte[] key) {
        return of(key, 0, key.length);
    }

    /** The slot of a key that lies in a part of a larger array. */
    public static int of(byte[] bytes, int from, int to) {
        if (mayHave('{', bytes, from, to)) {
            int open = indexOf(bytes, '{', from, to);
            int close = open < 0 ? open : indexOf(bytes, '}', open + 1, to);
            if (close > open + 1) {
                return crc16(bytes, open + 1, close) & (COUNT - 1);
            }
        }
        return crc16(bytes, from, to) & (COUNT - 1);
    }

    /** Quick test whether the range may contain the character. Scans eight bytes at a time; the last word may overlap the one before. */
    private static boolean mayHave(char wanted, byte[] bytes, int from, int to) {
        if (to - from < WORD_BYTES) {
            return true;
        }
        // XOR with this pattern turns each byte that equals the character into 0
        long pattern = ONE_IN_EACH_BYTE * wanted;
        long found = 0;
        for (int i = from; i < to - WORD_BYTES; i += WORD_BYTES) {
            found |= zeroByteFlags((long) WORD_VIEW.get(bytes, i) ^ pattern);
        }
        return (found | zeroByteFlags((long) WORD_VIEW.get(bytes, to - WORD_BYTES) ^ pattern)) != 0;
    }

    /** Returns a value other than 0 if one of the eight bytes is 0. */
    private static long zeroByteFlags(long word) {
        long highBits = ONE_IN_EACH_BYTE << 7;
        return (word - ONE_IN_EACH_BYTE) & ~word & highBits;
    }

    private static int indexOf(byte[] bytes, char wanted, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    private static int crc16(byte[] bytes, int from, int to) {
        if (from == to) {
            return 0;
        }
        // begin with a head of one to eight bytes, so that only whole words are left
        int headBytes = (to - from - 1) % WORD_BYTES + 1;
        int i = from + headBytes;
        long word = i < WORD_BYTES ? packWord(bytes, from, i) : (long) WORD_VIEW.get(bytes, i - WORD_BYTES);
        long headMask = -1L << Long.SIZE - Byte.SIZE * headBytes;
        int crc = crc16(word & headMask);
        for (; i < to; i += WORD_BYTES) {
            int byteSwappedCrc = crc >>> 8 ^ (crc & 0xff) << 8;
            crc = crc16((long) WORD_VIEW.get(bytes, i) ^ byteSwappedCrc);
        }
        return crc;
    }

    /** Packs up to eight bytes into a word, the last byte highest. The zero padding before the first byte does not change the checksum. */
    private static long packWord(byte[] bytes, int from, int to) {
        long word = 0;
        for (int i = from; i < to; i++) {
            word = word >>> Byte.SIZE | (long) bytes[i] << Long.SIZE - Byte.SIZE;
        }
        return word;
    }

    /** The CRC16 of eight bytes, the first of which is the lowest. */
    private static int crc16(long word) {
        return CRC_TABLE[(7 << 8) + ((int) word & 0xff)]
                ^ CRC_TABLE[(6 << 8) + ((int) (word >>> 8) & 0xff)]
                ^ CRC_TABLE[(5 << 8) + ((int) (word >>> 16) & 0xff)]
                ^ CRC_TABLE[(4 << 8) + ((int) (word >>> 24) & 0xff)]
                ^ CRC_TABLE[(3 << 8) + ((int) (word >>> 32) & 0xff)]
                ^ CRC_TABLE[(2 << 8) + ((int) (word >>> 40) & 0xff)]
                ^ CRC_TABLE[(1 << 8) + ((int) (word >>> 48) & 0xff)]
                ^ CRC_TABLE[(int) (word >>> 56)];
    }

    private static char[] crcTable() {
        char[] table = new char[WORD_BYTES << 8];
        for (int i = 0; i < table.length; i++) {
            boolean isFirst = i < 1 << 8;
            int crc = isFirst ? i << 8 : table[i - (1 << 8)];
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) != 0 ? (crc << 1) ^ 0x1021 : crc << 1;
            }
            table[i] = (char) crc;
        }
        return table;
    }
}
