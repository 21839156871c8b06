package org.clusterarium.model.watch;

import org.clusterarium.model.plan.ClusterPicture.Measure;

/** Measures what slots hold as long as a view shows it; the servers are asked nothing otherwise. */
public interface SlotGauge {
    /** Measuring stops if no view asks for the figures within this time, in microseconds. */
    long IDLE_TIMEOUT_MICROS = 3_000_000;

    /**
     * The newest figures; the same object while none is newer. Measuring goes on for {@link #IDLE_TIMEOUT_MICROS} after each call, and restarts when the measure changes.
     * Never blocks; any thread.
     *
     * @param measure anything but {@link Measure#SLOTS}, which needs no measuring
     */
    SlotReadings poll(Measure measure);
}
