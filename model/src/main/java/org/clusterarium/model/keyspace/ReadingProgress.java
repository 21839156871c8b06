package org.clusterarium.model.keyspace;

/** Receives progress while keys are read, and can cancel the reading. Called from any thread. */
public interface ReadingProgress {
    /**
     * The current position of the reading.
     *
     * @param source file or server that is being read
     * @param number of this source, from 1
     * @param total total number of sources
     * @param bytes read from this source so far
     */
    record ReadPosition(String source, int number, int total, long bytes) {}

    /** Called often; must be quick. */
    void reached(ReadPosition place);

    /** Whether to continue. Once this is false, the result covers only what was read so far. */
    boolean isWanted();
}
