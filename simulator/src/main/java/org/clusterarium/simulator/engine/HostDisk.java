package org.clusterarium.simulator.engine;

import org.clusterarium.model.deployment.Fault;

/**
 * The condition of a host's disk, in a simulation or in a lab on real sockets.
 *
 * @param isFull whether there is no room left on it
 * @param syncMicros how long an fsync blocks a node
 */
public record HostDisk(boolean isFull, long syncMicros) {
    /** A healthy disk: not full and not slow. Healing a disk keeps its contents. */
    public static final HostDisk GOOD = new HostDisk(false, 0);

    /** The condition of the disk after a fault. */
    public static HostDisk after(Fault.OfDisk fault) {
        return switch (fault) {
            case Fault.FullDisk full -> new HostDisk(true, 0);
            case Fault.SlowDisk slow -> new HostDisk(false, slow.syncMicros());
            case Fault.HealDisk heal -> GOOD;
        };
    }
}
