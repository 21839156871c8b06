package org.clusterarium.embeddednode.data.keyspace;

/** A boundary in the order of a sorted set, defined by which members come before it. */
@FunctionalInterface
public interface ScoreBound {
    /** Whether this bound lies after the given member. If so, it must also lie after all earlier members. */
    boolean isAfter(double score, byte[] member);
}
