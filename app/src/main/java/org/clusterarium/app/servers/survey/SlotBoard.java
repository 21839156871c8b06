package org.clusterarium.app.servers.survey;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.watch.GrowthRate;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.model.watch.SlotReadings.Gap;

/** The newest figure of every slot by one measure, written down as it comes. Traffic is told as a sum since the server counts; kept is its rate. */
final class SlotBoard {
    private final Measure measure;
    private final long[] values = new long[HashSlot.COUNT];
    private final long[] takenMicros = new long[HashSlot.COUNT];
    private final long[] sums = new long[HashSlot.COUNT];
    private final long[] sumMicros = new long[HashSlot.COUNT];
    private boolean estimate;
    private Optional<Gap> gap = Optional.empty();
    private SlotReadings told;
    private boolean isNewer;

    SlotBoard(Measure measure) {
        this.measure = measure;
        Arrays.fill(values, SlotReadings.UNKNOWN);
        told = SlotReadings.none(measure);
    }

    Measure measure() {
        return measure;
    }

    /** The same object while nothing was written. */
    synchronized SlotReadings readings() {
        if (isNewer) {
            told = new SlotReadings(measure, values, takenMicros, estimate, gap);
            isNewer = false;
        }
        return told;
    }

    /** @param sampled whether the figures follow from samples */
    synchronized void write(Map<Integer, Long> figures, long nowMicros, boolean sampled) {
        figures.forEach((slot, figure) -> {
            if (measure == Measure.TRAFFIC) {
                writeSum(slot, figure, nowMicros);
            } else {
                values[slot] = figure;
                takenMicros[slot] = nowMicros;
            }
        });
        estimate |= sampled;
        gap = Optional.empty();
        isNewer = true;
    }

    private void writeSum(int slot, long sum, long nowMicros) {
        if (sumMicros[slot] > 0) {
            GrowthRate.perSecond(sums[slot], sum, nowMicros - sumMicros[slot]).ifPresent(rate -> {
                values[slot] = rate;
                takenMicros[slot] = nowMicros;
            });
        }
        sums[slot] = sum;
        sumMicros[slot] = nowMicros;
    }

    synchronized void miss(Gap why) {
        isNewer |= !gap.equals(Optional.of(why));
        gap = Optional.of(why);
    }
}
