package org.clusterarium.model.keyspace;

/**
 * A file or a server whose keys were read.
 *
 * @param bytes that could be read
 * @param problem why it was not read to its end, and where; empty if it was
 */
public record KeySource(String name, long bytes, long keys, String problem) {
    public boolean isComplete() {
        return problem.isEmpty();
    }
}
