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
}
