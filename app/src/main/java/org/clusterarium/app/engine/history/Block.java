package org.clusterarium.app.engine.history;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Rows of numbers, packed column by column: each column is delta-encoded and then deflated. A day of 20 metrics takes 50 kB instead of 240. One column can be read
 * without the others.
 *
 * <p>A block holds the number of columns, the number of rows, the byte length of each column, and then the columns. All numbers are varints.
 * The lowest bit of a length says whether the column is deflated.
 */
final class Block {
    /** Stands for a number that is not known. */
    static final long UNKNOWN = Long.MIN_VALUE;

    /** Column of the times. */
    static final int TIME = 0;

    private static final int VARINT_BITS = 7;
    private static final int SEVEN_BITS = 0x7f;
    private static final int CONTINUATION_BIT = 0x80;
    /** Maximum number of bytes of one encoded number. */
    private static final int MAX_BYTES = 10;

    private static final int MAX_COLUMNS = 1_000;
    private static final int MAX_ROWS = 100_000;
    /** Minimum column size in bytes for deflating. Deflate makes shorter data longer. */
    private static final int WORTH_DEFLATING = 32;

    private final byte[] bytes;
    private final int rows;
    private final int[] starts;
    private final boolean[] isDeflated;

    /** @throws DamagedException if these are no packed rows */
    Block(byte[] bytes) throws DamagedException {
        this.bytes = bytes;
        try {
            Cursor cursor = new Cursor(bytes);
            int columns = (int) cursor.number();
            rows = (int) cursor.number();
            if (columns > MAX_COLUMNS || rows > MAX_ROWS) {
                throw new DamagedException(new IOException(columns + " columns, " + rows + " rows"));
            }
            starts = new int[columns + 1];
            isDeflated = new boolean[columns];
            for (int column = 0; column < columns; column++) {
                int length = (int) cursor.number();
                isDeflated[column] = (length & 1) == 1;
                starts[column + 1] = starts[column] + (length >> 1);
            }
            for (int column = 0; column <= columns; column++) {
                starts[column] += cursor.at;
            }
        } catch (IndexOutOfBoundsException | NegativeArraySizeException e) {
            throw new DamagedException(e);
        }
    }

    /** @param rows numbers by time, at least one row; missing ones at the end of a row are unknown */
    static byte[] pack(SortedMap<Long, long[]> rows) {
        int columns =
                1 + rows.values().stream().mapToInt(row -> row.length).max().orElse(0);
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        putVarint(block, columns);
        putVarint(block, rows.size());
        for (int column = 0; column < columns; column++) {
            ByteArrayOutputStream deltas = new ByteArrayOutputStream();
            long previous = 0;
            for (Map.Entry<Long, long[]> row : rows.entrySet()) {
                long number = column == TIME ? row.getKey() : at(row.getValue(), column - 1);
                long delta = number - previous;
                putVarint(deltas, zigzag(delta));
                previous = number;
            }
            boolean isWorthIt = deltas.size() >= WORTH_DEFLATING;
            byte[] packed = isWorthIt ? deflate(deltas.toByteArray()) : deltas.toByteArray();
            putVarint(block, (long) packed.length << 1 | (isWorthIt ? 1 : 0));
            content.writeBytes(packed);
        }
        block.writeBytes(content.toByteArray());
        return block.toByteArray();
    }

    private static long at(long[] numbers, int place) {
        return place < numbers.length ? numbers[place] : UNKNOWN;
    }

    /** Numbers by time. */
    SortedMap<Long, long[]> rows() throws DamagedException {
        SortedMap<Long, long[]> all = new TreeMap<>();
        long[] times = column(TIME);
        for (long time : times) {
            all.put(time, new long[isDeflated.length - 1]);
        }
        for (int column = 1; column < isDeflated.length; column++) {
            long[] numbers = column(column);
            for (int row = 0; row < rows; row++) {
                Objects.requireNonNull(all.get(times[row]))[column - 1] = numbers[row];
            }
        }
        return all;
    }

    /** All numbers of a column. */
    long[] column(int column) throws DamagedException {
        long[] numbers = new long[rows];
        try {
            byte[] packed = Arrays.copyOfRange(bytes, starts[column], starts[column + 1]);
            Cursor cursor = new Cursor(isDeflated[column] ? inflate(packed) : packed);
            long previous = 0;
            for (int row = 0; row < rows; row++) {
                long delta = cursor.number();
                previous += unzigzag(delta);
                numbers[row] = previous;
            }
            return numbers;
        } catch (DataFormatException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new DamagedException(e);
        }
    }

    /** Moves the sign to the lowest bit, so that small negative numbers have short varints. */
    private static long zigzag(long number) {
        return (number << 1) ^ (number >> (Long.SIZE - 1));
    }

    private static long unzigzag(long encoded) {
        return (encoded >>> 1) ^ -(encoded & 1);
    }

    private static void putVarint(ByteArrayOutputStream out, long number) {
        long rest = number;
        while ((rest & ~SEVEN_BITS) != 0) {
            out.write((int) (rest & SEVEN_BITS | CONTINUATION_BIT));
            rest >>>= VARINT_BITS;
        }
        out.write((int) rest);
    }

    private static byte[] deflate(byte[] plain) {
        try (Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true)) {
            deflater.setInput(plain);
            deflater.finish();
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            byte[] part = new byte[plain.length];
            while (!deflater.finished()) {
                packed.write(part, 0, deflater.deflate(part));
            }
            return packed.toByteArray();
        }
    }

    private byte[] inflate(byte[] packed) throws DataFormatException {
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(packed);
            byte[] plain = new byte[rows * MAX_BYTES];
            return Arrays.copyOf(plain, inflater.inflate(plain));
        }
    }

    /** Reads numbers one after the other. */
    private static final class Cursor {
        private final byte[] bytes;
        private int at;

        Cursor(byte[] bytes) {
            this.bytes = bytes;
        }

        long number() {
            long number = 0;
            int shift = 0;
            while (bytes[at] < 0) {
                number |= (long) (bytes[at] & SEVEN_BITS) << shift;
                shift += VARINT_BITS;
                at++;
            }
            number |= (long) bytes[at] << shift;
            at++;
            return number;
        }
    }
}
