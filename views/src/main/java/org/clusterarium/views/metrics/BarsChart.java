package org.clusterarium.views.metrics;

import java.awt.geom.Rectangle2D;
import java.text.NumberFormat;
import java.util.function.IntConsumer;
import javafx.scene.Cursor;
import org.clusterarium.model.forecast.Histogram;
import org.clusterarium.views.chart.ChartPane;
import org.clusterarium.views.chart.ChartTheme;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.renderer.xy.StandardXYBarPainter;
import org.jfree.chart.renderer.xy.XYBarRenderer;
import org.jfree.data.xy.DefaultXYDataset;
import org.jfree.data.xy.XYBarDataset;

/** A histogram of run durations, with a clickable bar for each interval of seconds. */
public final class BarsChart extends ChartPane {
    private static final double MICROS_PER_SECOND = 1e6;
    private static final double GAP = 0.12;

    private final Palette palette;
    private final ChartTheme theme;
    private final DefaultXYDataset runs = new DefaultXYDataset();
    private final NumberAxis seconds = new NumberAxis();
    private final XYBarRenderer renderer = new XYBarRenderer(GAP);
    private IntConsumer onBar = bar -> {};
    private double stretchSeconds = 1;
    private int bars;

    /** @param palette must be in the same scene */
    public BarsChart(Palette palette, NumberFormat counts) {
        this.palette = palette;
        theme = new ChartTheme(palette);
        NumberAxis values = new NumberAxis();
        values.setNumberFormatOverride(counts);
        values.setStandardTickUnits(NumberAxis.createIntegerTickUnits());
        renderer.setBarPainter(new StandardXYBarPainter());
        renderer.setShadowVisible(false);
        plot(new XYBarDataset(runs, 1), seconds, values, renderer);
        applyTheme();
        setCursor(Cursor.HAND);
        setOnMouseClicked(event -> {
            int bar = barAt(event.getX());
            if (bar >= 0) {
                onBar.accept(bar);
            }
        });
        palette.revision().subscribe(value -> applyTheme());
    }

    /** What a click on a bar does. */
    public void setOnBar(IntConsumer action) {
        onBar = action;
    }

    private void applyTheme() {
        applyTheme(theme);
        seconds.setAxisLineVisible(true);
        renderer.setSeriesPaint(0, theme.colour(Token.ACCENT));
    }

    /** Shows other runs. */
    public void show(Histogram histogram) {
        int[] counts = histogram.bars();
        bars = counts.length;
        stretchSeconds = histogram.barWidthMicros() / MICROS_PER_SECOND;
        double[][] columns = new double[2][bars];
        int first = bars;
        for (int i = 0; i < bars; i++) {
            columns[0][i] = (i + 0.5) * stretchSeconds;
            columns[1][i] = counts[i];
            first = counts[i] > 0 ? Math.min(first, i) : first;
        }
        chart.setNotify(false);
        runs.addSeries("runs", columns);
        chart.getXYPlot().setDataset(new XYBarDataset(runs, stretchSeconds));
        // a little room at the left, so that the first bar is seen to be the first
        seconds.setRange(Math.max(0, first - 1) * stretchSeconds, Math.max(1, bars) * stretchSeconds);
        seconds.setAutoRangeIncludesZero(false);
        chart.setNotify(true);
    }

    private int barAt(double x) {
        Rectangle2D area = dataArea();
        if (area.getWidth() <= 0 || !area.contains(x, area.getCenterY())) {
            return -1;
        }
        double value = seconds.java2DToValue(x, area, chart.getXYPlot().getDomainAxisEdge());
        int bar = (int) (value / stretchSeconds);
        return bar < bars ? bar : -1;
    }

    @Override
    protected double computePrefHeight(double width) {
        return 7.5 * palette.em();
    }

    @Override
    protected double computeMinHeight(double width) {
        return 6 * palette.em();
    }
}
