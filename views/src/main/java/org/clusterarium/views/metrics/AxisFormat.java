package org.clusterarium.views.metrics;

import java.text.FieldPosition;
import java.text.NumberFormat;
import java.text.ParsePosition;
import java.util.function.LongFunction;
import org.jfree.chart.axis.NumberTickUnit;
import org.jfree.chart.axis.TickUnitSource;
import org.jfree.chart.axis.TickUnits;

/** Writes whole numbers in the units that people read, for the axis of a chart. Only formats. */
final class AxisFormat extends NumberFormat {
    private static final long serialVersionUID = 1L;

    private final transient LongFunction<String> words;

    AxisFormat(LongFunction<String> words) {
        this.words = words;
    }

    /** Round ticks for an axis of bytes: KiB and MiB are not powers of ten. */
    static TickUnitSource byteMarks() {
        TickUnits marks = new TickUnits();
        for (int power = 0; power < Long.SIZE - 1; power++) {
            marks.add(new NumberTickUnit(1L << power));
        }
        return marks;
    }

    @Override
    public StringBuffer format(double number, StringBuffer target, FieldPosition position) {
        return format(Math.round(number), target, position);
    }

    @Override
    public StringBuffer format(long number, StringBuffer target, FieldPosition position) {
        return target.append(words.apply(number));
    }

    @Override
    public Number parse(String source, ParsePosition position) {
        throw new UnsupportedOperationException("Only formats");
    }
}
