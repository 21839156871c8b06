package org.clusterarium.embeddednode.data.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** The checksum of LZ4 frames: XXH32 with the seed 0. */
final class XxHash32 {
    private static final int PRIME_1 = 0x9e3779b1;
    private static final int PRIME_2 = 0x85ebca77;
    private static final int PRIME_3 = 0xc2b2ae3d;
    private static final int PRIME_4 = 0x27d4eb2f;
    private static final int PRIME_5 = 0x165667b1;
    private static final int STRIPE = 16;
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private final int[] lanes = {(int) ((long) PRIME_1 + PRIME_2), PRIME_2, 0, -PRIME_1};
    /** The bytes after the last whole stripe. */
    private final byte[] rest = new byte[STRIPE];

    private long total;

    static int of(byte[] bytes, int from, int length) {
        XxHash32 hash = new XxHash32();
        hash.add(bytes, from, length);
        return hash.value();
    }

    void add(byte[] bytes, int from, int length) {
        int held = (int) (total % STRIPE);
        total += length;
        int first = Math.min(length, STRIPE - held);
        System.arraycopy(bytes, from, rest, held, first);
        if (held + first == STRIPE) {
            stripes(rest, 0, STRIPE);
            int last = (int) (total % STRIPE);
            stripes(bytes, from + first, from + length - last);
            System.arraycopy(bytes, from + length - last, rest, 0, last);
        }
    }

    private void stripes(byte[] bytes, int from, int end) {
        for (int at = from; at < end; at += STRIPE) {
            for (int lane = 0; lane < 4; lane++) {
                lanes[lane] =
                        Integer.rotateLeft(lanes[lane] + (int) INT.get(bytes, at + 4 * lane) * PRIME_2, 13) * PRIME_1;
            }
        }
    }

    int value() {
        int hash = total < STRIPE
                ? PRIME_5
                : Integer.rotateLeft(lanes[0], 1)
                        + Integer.rotateLeft(lanes[1], 7)
                        + Integer.rotateLeft(lanes[2], 12)
                        + Integer.rotateLeft(lanes[3], 18);
        hash += (int) total;
        int held = (int) (total % STRIPE);
        int at = 0;
        for (; at + Integer.BYTES <= held; at += Integer.BYTES) {
            hash = Integer.rotateLeft(hash + (int) INT.get(rest, at) * PRIME_3, 17) * PRIME_4;
        }
        for (; at < held; at++) {
            hash = Integer.rotateLeft(hash + (rest[at] & 0xff) * PRIME_5, 11) * PRIME_1;
        }
        hash = (hash ^ hash >>> 15) * PRIME_2;
        hash = (hash ^ hash >>> 13) * PRIME_3;
        return hash ^ hash >>> 16;
    }
}
