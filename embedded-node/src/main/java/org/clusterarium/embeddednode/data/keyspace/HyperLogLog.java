package org.clusterarium.embeddednode.data.keyspace;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A HyperLogLog in the string form of redis-server, bit for bit (hyperloglog.c): a header, then either 16384 registers of six bits (dense) or
 * runs of equal registers (sparse, {@link SparseRegisters}). Works on a copy of a value's bytes, made when the first register changes.
 */
public final class HyperLogLog {
    static final int REGISTERS = 1 << 14;
    static final int HEADER = 16;
    static final int LARGEST_SPARSE = 32;

    private static final int INDEX_BITS = 14;
    private static final int REGISTER_BITS = 6;
    private static final int REGISTER_MASK = 63;
    private static final int DENSE_BYTES = HEADER + REGISTERS * REGISTER_BITS / 8;
    private static final int ENCODING_OFFSET = 4;
    private static final int DENSE = 0;
    private static final int SPARSE = 1;
    private static final int CARDINALITY_OFFSET = 8;
    private static final int STALE = 0x80;
    private static final byte[] MAGIC = {'H', 'Y', 'L', 'L'};

    private byte[] bytes;
    private boolean ownsBytes;

    private HyperLogLog(byte[] bytes, boolean ownsBytes) {
        this.bytes = bytes;
        this.ownsBytes = ownsBytes;
    }

    /** An empty HyperLogLog in the sparse encoding. */
    public static HyperLogLog empty() {
        byte[] bytes = Arrays.copyOf(MAGIC, HEADER + 2);
        bytes[ENCODING_OFFSET] = SPARSE;
        SparseRegisters.writeZeros(bytes, HEADER, REGISTERS);
        return new HyperLogLog(bytes, true);
    }

    /** Wraps a string value without modifying it; null if it has no valid HyperLogLog header. */
    public static @Nullable HyperLogLog of(byte[] string) {
        boolean fits = string.length >= HEADER
                && Arrays.equals(string, 0, MAGIC.length, MAGIC, 0, MAGIC.length)
                && (string[ENCODING_OFFSET] == SPARSE
                        || (string[ENCODING_OFFSET] == DENSE && string.length == DENSE_BYTES));
        return fits ? new HyperLogLog(string, false) : null;
    }

    /** Whether the registers can be read: the runs of the sparse encoding must cover exactly all registers. */
    public boolean isValid() {
        return isDense() || SparseRegisters.isValid(bytes);
    }

    /** The string; not to be modified. */
    public byte[] bytes() {
        ownsBytes = false;
        return bytes;
    }

    public boolean isDense() {
        return bytes[ENCODING_OFFSET] == DENSE;
    }

    private void copyOnWrite() {
        if (!ownsBytes) {
            bytes = bytes.clone();
            ownsBytes = true;
        }
    }

    /**
     * Adds an element. Requires {@link #isValid}.
     *
     * @param sparseBytes the maximum size of the sparse encoding
     * @return whether a register changed
     */
    public boolean add(byte[] element, long sparseBytes) {
        long hash = MurmurHash64.of(element);
        int index = (int) hash & (REGISTERS - 1);
        int zeros = Long.numberOfTrailingZeros(hash >>> INDEX_BITS | 1L << (Long.SIZE - INDEX_BITS));
        return raise(index, zeros + 1, sparseBytes);
    }

    /** Raises a register to a value; false when it is as high already. */
    private boolean raise(int index, int value, long sparseBytes) {
        if (!isDense()) {
            // The result is the same array if nothing changed, and null if only the dense encoding can hold the value.
            byte[] changed = SparseRegisters.raise(bytes, index, value, sparseBytes);
            if (changed == bytes) {
                return false;
            }
            if (changed != null) {
                bytes = changed;
                ownsBytes = true;
                return true;
            }
            toDense();
        }
        if (getDense(index) >= value) {
            return false;
        }
        copyOnWrite();
        setDense(index, value);
        return true;
    }

    private int getDense(int index) {
        int at = HEADER + index * REGISTER_BITS / 8;
        int shift = index * REGISTER_BITS & 7;
        int next = at + 1 < bytes.length ? bytes[at + 1] & 0xff : 0;
        return ((bytes[at] & 0xff | next << 8) >>> shift) & REGISTER_MASK;
    }

    private void setDense(int index, int value) {
        int at = HEADER + index * REGISTER_BITS / 8;
        int shift = index * REGISTER_BITS & 7;
        int next = at + 1 < bytes.length ? bytes[at + 1] & 0xff : 0;
        int both = (bytes[at] & 0xff | next << 8) & ~(REGISTER_MASK << shift) | value << shift;
        bytes[at] = (byte) both;
        if (at + 1 < bytes.length) {
            bytes[at + 1] = (byte) (both >>> 8);
        }
    }

    private void toDense() {
        byte[] registers = new byte[REGISTERS];
        mergeInto(registers);
        bytes = Arrays.copyOf(Arrays.copyOf(bytes, HEADER), DENSE_BYTES);
        bytes[ENCODING_OFFSET] = DENSE;
        ownsBytes = true;
        for (int index = 0; index < REGISTERS; index++) {
            setDense(index, registers[index]);
        }
    }

    /** A new array of zeroed registers, for merging several HyperLogLogs. */
    public static byte[] emptyRegisters() {
        return new byte[REGISTERS];
    }

    /** Merges this HyperLogLog into the given registers, keeping the maximum of each. Requires {@link #isValid}. */
    public void mergeInto(byte[] registers) {
        if (!isDense()) {
            SparseRegisters.forEachRun(bytes, (from, count, value) -> {
                for (int index = from; index < from + count; index++) {
                    registers[index] = (byte) Math.max(registers[index], value);
                }
            });
            return;
        }
        for (int index = 0; index < REGISTERS; index++) {
            registers[index] = (byte) Math.max(registers[index], getDense(index));
        }
    }

    /**
     * Raises this HyperLogLog's registers to the given values.
     *
     * @param dense whether to convert to the dense encoding first
     */
    public void mergeFrom(byte[] registers, boolean dense, long sparseBytes) {
        if (dense && !isDense()) {
            toDense();
        }
        for (int index = 0; index < REGISTERS; index++) {
            if (registers[index] > 0) {
                raise(index, registers[index], sparseBytes);
            }
        }
    }

    /** The estimate cached in the header; -1 if it is stale. */
    public long cachedCardinality() {
        if ((bytes[CARDINALITY_OFFSET + Long.BYTES - 1] & STALE) != 0) {
            return -1;
        }
        long cardinality = 0;
        for (int at = Long.BYTES - 1; at >= 0; at--) {
            cardinality = cardinality << Byte.SIZE | (bytes[CARDINALITY_OFFSET + at] & 0xff);
        }
        return cardinality;
    }

    /** Estimates how many distinct elements were added. Requires {@link #isValid}. */
    public long cardinality() {
        byte[] registers = emptyRegisters();
        mergeInto(registers);
        return cardinality(registers);
    }

    /** Estimates the number of distinct elements from an array of registers. */
    public static long cardinality(byte[] registers) {
        int[] registersWith = new int[REGISTER_MASK + 1];
        for (byte value : registers) {
            registersWith[value]++;
        }
        return CardinalityEstimate.of(registersWith);
    }

    /** Puts an estimate into the header. */
    public void cacheCardinality(long cardinality) {
        copyOnWrite();
        for (int at = 0; at < Long.BYTES; at++) {
            bytes[CARDINALITY_OFFSET + at] = (byte) (cardinality >>> (Byte.SIZE * at));
        }
    }

    /** Marks the estimate of the header as out of date. */
    public void invalidateCardinality() {
        copyOnWrite();
        bytes[CARDINALITY_OFFSET + Long.BYTES - 1] |= (byte) STALE;
    }

    /** MurmurHash2 by Austin Appleby in the form for 64-bit machines, little endian, with the seed of redis' HyperLogLog (hyperloglog.c). */
    private static final class MurmurHash64 {
        private static final long SEED = 0xadc83b19L;
        private static final long FACTOR = 0xc6a4a7935bd1e995L;
        private static final int SHIFT = 47;

        private MurmurHash64() {}

        static long of(byte[] bytes) {
            long hash = SEED ^ (bytes.length * FACTOR);
            int at = 0;
            for (; at + Long.BYTES <= bytes.length; at += Long.BYTES) {
                long block = littleEndian(bytes, at, Long.BYTES) * FACTOR;
                block ^= block >>> SHIFT;
                hash = (hash ^ (block * FACTOR)) * FACTOR;
            }
            if (at < bytes.length) {
                hash = (hash ^ littleEndian(bytes, at, bytes.length - at)) * FACTOR;
            }
            hash = (hash ^ (hash >>> SHIFT)) * FACTOR;
            return hash ^ (hash >>> SHIFT);
        }

        private static long littleEndian(byte[] bytes, int from, int count) {
            long number = 0;
            for (int at = count - 1; at >= 0; at--) {
                number = number << Byte.SIZE | (bytes[from + at] & 0xff);
            }
            return number;
        }
    }

    /** Estimates the cardinality with Ertl's estimator, using the same floating-point steps as hllCount (hyperloglog.c). */
    static final class CardinalityEstimate {
        private static final double ALPHA = 0.721347520444481703680;
        private static final int LARGEST_COUNT = 50;

        private CardinalityEstimate() {}

        /**
         * Estimates the cardinality.
         *
         * @param registersWith a histogram with 64 entries: the number of registers that have each value
         */
        static long of(int[] registersWith) {
            double registers = HyperLogLog.REGISTERS;
            double sum = registers * tau((registers - registersWith[LARGEST_COUNT + 1]) / registers);
            for (int value = LARGEST_COUNT; value >= 1; value--) {
                sum += registersWith[value];
                sum *= 0.5;
            }
            sum += registers * sigma(registersWith[0] / registers);
            return Math.round(ALPHA * registers * registers / sum);
        }

        private static double sigma(double share) {
            if (share == 1) {
                return Double.POSITIVE_INFINITY;
            }
            double power = share;
            double weight = 1;
            double sum = share;
            double before;
            do {
                power *= power;
                before = sum;
                sum += power * weight;
                weight += weight;
            } while (before != sum);
            return sum;
        }

        private static double tau(double share) {
            if (share == 0 || share == 1) {
                return 0;
            }
            double root = share;
            double weight = 1;
            double sum = 1 - share;
            double before;
            do {
                root = Math.sqrt(root);
                before = sum;
                weight *= 0.5;
                sum -= (1 - root) * (1 - root) * weight;
            } while (before != sum);
            return sum / 3;
        }
    }
}
