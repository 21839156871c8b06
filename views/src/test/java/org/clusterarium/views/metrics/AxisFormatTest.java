package org.clusterarium.views.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.clusterarium.views.words.Quantities;
import org.jfree.chart.axis.TickUnitSource;
import org.junit.jupiter.api.Test;

class AxisFormatTest {
    @Test
    void theMarksOfAnAxisAreRound() {
        AxisFormat format = new AxisFormat(new Quantities(Locale.ENGLISH)::bytes);
        TickUnitSource marks = AxisFormat.byteMarks();
        List<String> units = Stream.of(700.0, 50_000.0, 950_000.0, 3_000_000.0)
                .map(size -> format.format(marks.getCeilingTickUnit(size).getSize()))
                .toList();
        assertThat(units).containsExactly("1.0 KiB", "64.0 KiB", "1.0 MiB", "4.0 MiB");
    }
}
