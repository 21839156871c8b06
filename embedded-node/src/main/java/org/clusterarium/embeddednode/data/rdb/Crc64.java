package org.clusterarium.embeddednode.data.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** CRC-64 "Jones" of RDB files and DUMP payloads: polynomial ad93d23594c935a9, reflected, no initial value, no final xor ({@code crc64.c}). */
public final class Crc64 {
    private static final long REFLECTED_POLYNOMIAL = 0x95ac9329ac4bc9b5L;
    private static final int SLICE_BYTES = 16;
    /** One table of 256 entries for each number of bytes that follow in a slice. They make the look-ups of a slice independent. */
    private static final long[] TABLES = tables();

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private Crc64() {}

    /** Checksum of a part of an array. */
    public static long of(byte[] bytes, int offset, int length) {
        return of(0, bytes, offset, length);
    }

    /** Continues the checksum {@code before} with a part of an array. */
    static long of(long before, byte[] bytes, int offset, int length) {
        long crc = before;
        int i = offset;
        for (; i <= offset + length - SLICE_BYTES; i += SLICE_BYTES) {
            crc = word(crc ^ (long) LONG.get(bytes, i), Long.BYTES) ^ word((long) LONG.get(bytes, i + Long.BYTES), 0);
        }
        for (; i < offset + length; i++) {
            crc = TABLES[(int) (crc ^ bytes[i]) & 0xff] ^ (crc >>> 8);
        }
        return crc;
    }

    /** The checksum of eight bytes that are followed by so many zeros. */
    private static long word(long word, int zeros) {
        return entry(zeros + 7, word)
                ^ entry(zeros + 6, word >>> 8)
                ^ (entry(zeros + 5, word >>> 16) ^ entry(zeros + 4, word >>> 24))
                ^ (entry(zeros + 3, word >>> 32)
                        ^ entry(zeros + 2, word >>> 40)
                        ^ (entry(zeros + 1, word >>> 48) ^ entry(zeros, word >>> 56)));
    }

    private static long entry(int zeros, long lowestByte) {
        return TABLES[256 * zeros + ((int) lowestByte & 0xff)];
    }

    private static long[] tables() {
        long[] tables = Arrays.copyOf(table(), 256 * SLICE_BYTES);
        for (int n = 256; n < tables.length; n++) {
            long crc = tables[n - 256];
            tables[n] = tables[(int) crc & 0xff] ^ (crc >>> 8);
        }
        return tables;
    }

    private static long[] table() {
        long[] table = new long[256];
        for (int n = 0; n < table.length; n++) {
            long crc = n;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 1) == 1 ? (crc >>> 1) ^ REFLECTED_POLYNOMIAL : crc >>> 1;
            }
            table[n] = crc;
        }
        return table;
    }
}
