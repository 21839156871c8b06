package org.clusterarium.embeddednode.data.keyspace;

/** A mutable number that holds a string value used by INCR and DECR. Only {@link Entry} sees it; other code gets a string. */
final class Counter {
    long number;

    Counter(long number) {
        this.number = number;
    }
}
