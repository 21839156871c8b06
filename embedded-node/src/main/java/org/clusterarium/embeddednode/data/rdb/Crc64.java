package org.clusterarium.embeddednode.data.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** CRC-64 "Jones" of RDB files and DUMP payloads: polynomial ad93d23594c935a9, reflected, no initial value, no final xor ({@code crc64.c}). */
public final class Crc64 {
    private static final long REFLECTED_POLYNOMIAL = 0x95ac9329ac4bc9b5L;
    private static final int SLICE_BYTES = 8;
    /** Slice-by-8 tables, indexed by the number of bytes that follow ({@code crcspeed.c}). They make the eight look-ups independent. */
    private static final long[][] TABLES = tables();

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
            crc ^= (long) LONG.get(bytes, i);
            crc = TABLES[7][(int) crc & 0xff]
                    ^ TABLES[6][(int) (crc >>> 8) & 0xff]
                    ^ TABLES[5][(int) (crc >>> 16) & 0xff]
                    ^ TABLES[4][(int) (crc >>> 24) & 0xff]
                    ^ TABLES[3][(int) (crc >>> 32) & 0xff]
                    ^ TABLES[2][(int) (crc >>> 40) & 0xff]
                    ^ TABLES[1][(int) (crc >>> 48) & 0xff]
                    ^ TABLES[0][(int) (crc >>> 56)];
        }
        for (; i < offset + length; i++) {
            crc = TABLES[0][(int) (crc ^ bytes[i]) & 0xff] ^ (crc >>> 8);
        }
        return crc;
    }

    private static long[][] tables() {
        long[][] tables = new long[SLICE_BYTES][];
        tables[0] = table();
        for (int k = 1; k < SLICE_BYTES; k++) {
            tables[k] = new long[256];
            for (int n = 0; n < 256; n++) {
                long crc = tables[k - 1][n];
                tables[k][n] = tables[0][(int) crc & 0xff] ^ (crc >>> 8);
            }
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
