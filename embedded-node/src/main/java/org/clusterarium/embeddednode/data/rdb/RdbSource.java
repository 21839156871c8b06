package org.clusterarium.embeddednode.data.rdb;

import java.io.IOException;

/** Random access to an RDB image that may be too large for memory, such as a file. */
public interface RdbSource {
    /** The image's size in bytes. */
    long size() throws IOException;

    /**
     * Reads at least one byte.
     *
     * @param offset in the image
     * @return number of bytes read; negative at the end
     */
    int read(long offset, byte[] into, int from, int maxLength) throws IOException;

    /** Reads {@code length} bytes, and fewer only at the end. Returns their number. */
    default int readFully(long offset, byte[] into, int from, int length) throws IOException {
        int done = 0;
        while (done < length) {
            int read = read(offset + done, into, from + done, length - done);
            if (read < 0) {
                break;
            }
            done += read;
        }
        return done;
    }
}
