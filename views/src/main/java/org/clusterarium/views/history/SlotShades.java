package org.clusterarium.views.history;

import java.util.List;
import java.util.LongSummaryStatistics;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.views.theme.Token;

/** The colours of a heat map: equal steps between the lowest and the highest figure, because ranges of slots usually differ by a few per cent only. */
final class SlotShades {
    private final long least;
    private final long most;

    SlotShades(List<SlotSample> samples) {
        LongSummaryStatistics filled = samples.stream()
                .flatMapToLong(sample -> sample.keys().stream().mapToLong(Long::longValue))
                .filter(keys -> keys > 0)
                .summaryStatistics();
        least = filled.getCount() == 0 ? 1 : filled.getMin();
        most = Math.max(least, filled.getMax());
    }

    /** 0 for no keys, then 1 … {@link Token#HEAT_COLOURS}. */
    int level(long keys) {
        return keys <= 0 ? 0 : 1 + (int) ((keys - least) * Token.HEAT_COLOURS / (most - least + 1));
    }

    /** The lowest key count that has this level (1 or more) or a higher one. */
    long from(int level) {
        return least + Math.ceilDiv((level - 1) * (most - least + 1), Token.HEAT_COLOURS);
    }
}
