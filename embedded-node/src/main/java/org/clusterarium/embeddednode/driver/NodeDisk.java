package org.clusterarium.embeddednode.driver;

import java.io.IOException;

/** A hook that lets labs simulate a full or slow disk. It is called on the writing thread, which may be any of the node's threads. */
public interface NodeDisk {
    /** The machine's real disk, without faults. */
    NodeDisk REAL = new NodeDisk() {};

    /**
     * Called before each write.
     *
     * @throws IOException with the operating system's message if the disk is full
     */
    default void requireFreeSpace() throws IOException {}

    /** Called after each fsync; may block to simulate a slow disk. */
    default void awaitSync() {}
}
