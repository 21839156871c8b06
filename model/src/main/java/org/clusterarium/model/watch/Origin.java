package org.clusterarium.model.watch;

/**
 * The point at which a simulation was forked from another.
 *
 * @param from the simulation with the same past
 * @param atMicros the time of the fork, on the clock of both
 */
public record Origin(Deployment from, long atMicros) {}
