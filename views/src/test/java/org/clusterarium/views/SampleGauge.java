package org.clusterarium.views;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.watch.SlotGauge;
import org.clusterarium.model.watch.SlotReadings;

/** What slots hold, made up by a rule; remembers who looked. */
public final class SampleGauge implements SlotGauge {
    private final List<Measure> looks = new ArrayList<>();
    private SlotReadings readings = SlotReadings.none(Measure.KEYS);

    /** @param amounts by slot; -1 for those that were not measured yet */
    public SampleGauge holding(Measure measure, long takenMicros, IntToLongFunction amounts) {
        long[] values = IntStream.range(0, HashSlot.COUNT)
                .mapToLong(amounts::applyAsLong)
                .toArray();
        long[] taken = IntStream.range(0, HashSlot.COUNT)
                .mapToLong(slot -> takenMicros)
                .toArray();
        readings = new SlotReadings(measure, values, taken, measure == Measure.BYTES, Optional.empty());
        return this;
    }

    public SampleGauge missing(Measure measure, SlotReadings.Gap gap) {
        SlotReadings none = SlotReadings.none(measure);
        long[] nothing =
                IntStream.range(0, HashSlot.COUNT).mapToLong(none::value).toArray();
        readings = new SlotReadings(measure, nothing, new long[HashSlot.COUNT], false, Optional.of(gap));
        return this;
    }

    @Override
    public SlotReadings poll(Measure measure) {
        looks.add(measure);
        return readings;
    }

    public List<Measure> looks() {
        return List.copyOf(looks);
    }
}
