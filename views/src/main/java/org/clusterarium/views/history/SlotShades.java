package org.clusterarium.views.history;

import java.util.List;
import java.util.LongSummaryStatistics;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.views.theme.Token;

/** The colours of a heat map: equal steps between the lowest and the highest figure, because ranges of slots usually differ by a few per cent only. */
final class SlotShades {
    private final long min;
    private final long max;

    SlotShades(List<SlotSample> samples) {
        LongSummaryStatistics filled = samples.stream()
                .flatMapToLong(sample -> sample.keys().stream().mapToLong(Long::longValue))
                .filter(keys -> keys > 0)
                .summaryStatistics();
        min = filled.getCount() == 0 ? 1 : filled.getMin();
        max = Math.max(min, filled.getMax());
    }

    /** 0 for no keys, then 1 … {@link Token#HEAT_COLOURS}. */
    int level(long keys) {
        return keys <= 0 ? 0 : 1 + (int) ((keys - min) * Token.HEAT_COLOURS / (max - min + 1));
    }

    /** The lowest key count that has this level (1 or more) or a higher one. */
    long from(int level) {
        return min + Math.ceilDiv((level - 1) * (max - min + 1), Token.HEAT_COLOURS);
    }
}
