package org.clusterarium.embeddednode.data.rdb;

/** Decompression of LZF, the format of long strings in RDB files ({@code lzf_d.c}). */
final class Lzf {
    /** The longest back-reference: two or three input bytes expand to at most this many bytes. */
    static final int LONGEST_COPY = 264;

    /** The lowest control byte of a back-reference; lower ones introduce literal bytes. */
    static final int FIRST_COPY = 32;

    private Lzf() {}

    /** Decompresses only the first {@code count} bytes. They take at most twice as many bytes of input. */
    static void head(byte[] in, int offset, int length, byte[] out, int count) {
        int end = offset + length;
        int from = offset;
        int to = 0;
        while (to < count) {
            if (end - from < 2) {
                throw new RdbFormatException("Invalid LZF compressed string", offset);
            }
            int control = in[from++] & 0xff;
            if (control < FIRST_COPY) {
                for (int left = control + 1; left > 0 && to < count && from < end; left--) {
                    out[to++] = in[from++];
                }
            } else {
                int left = 2 + (control >>> 5) + (control >>> 5 == 7 ? in[from++] & 0xff : 0);
                int source = from < end ? to - ((control & 0x1f) << 8) - (in[from++] & 0xff) - 1 : -1;
                if (source < 0) {
                    throw new RdbFormatException("Invalid LZF compressed string", offset);
                }
                for (; left > 0 && to < count; left--) {
                    out[to++] = out[source++];
                }
            }
        }
    }

    /**
     * Decompresses to exactly {@code plainLength} bytes.
     *
     * @throws RdbFormatException if the data is not LZF or has another length
     */
    static byte[] decompress(byte[] in, int offset, int length, int plainLength) {
        if (plainLength > (long) length * LONGEST_COPY) {
            throw new RdbFormatException("Invalid LZF compressed string", offset);
        }
        byte[] out = new byte[plainLength];
        try {
            int end = offset + length;
            int from = offset;
            int to = 0;
            while (from < end) {
                int control = in[from++] & 0xff;
                if (control < FIRST_COPY) {
                    System.arraycopy(in, from, out, to, control + 1);
                    from += control + 1;
                    to += control + 1;
                } else {
                    int count = control >>> 5;
                    if (count == 7) {
                        count += in[from++] & 0xff;
                    }
                    int source = to - ((control & 0x1f) << 8) - (in[from++] & 0xff) - 1;
                    for (int i = 0; i < count + 2; i++) {
                        out[to++] = out[source++];
                    }
                }
            }
            if (from == end && to == plainLength) {
                return out;
            }
        } catch (IndexOutOfBoundsException e) {
            throw new RdbFormatException("Invalid LZF compressed string", offset);
        }
        throw new RdbFormatException("Invalid LZF compressed string", offset);
    }
}
