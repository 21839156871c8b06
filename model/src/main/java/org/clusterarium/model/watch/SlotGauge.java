package org.clusterarium.model.watch;

import org.clusterarium.model.plan.ClusterPicture.Measure;

/** Measures what slots hold as long as a view shows it; the servers are asked nothing otherwise. */
public interface SlotGauge {
    /** Who does not look again within this time is taken to have gone, in microseconds. */
    long GLANCE_MICROS = 3_000_000;

    /**
     * The newest figures; the same object while none is newer. Measuring goes on for {@link #GLANCE_MICROS} after each look, and begins anew
     * with another measure. Never blocks; any thread.
     *
     * @param measure anything but {@link Measure#SLOTS}, which needs no measuring
     */
    SlotReadings look(Measure measure);
}
