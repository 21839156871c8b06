package org.clusterarium.views.chart;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.util.stream.IntStream;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Token;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.DateAxis;
import org.jfree.chart.axis.DateTickUnit;
import org.jfree.chart.axis.DateTickUnitType;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.TickUnits;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleInsets;

/** Applies the window's colours and font size to a chart. */
public final class ChartTheme {
    private static final double FONT_EM = 0.85;
    private static final float LINE_WIDTH = 1.8f;
    private static final float MARKER_WIDTH = 1.4f;

    private final Palette palette;

    public ChartTheme(Palette palette) {
        this.palette = palette;
    }

    public void applyTo(JFreeChart chart) {
        chart.setBackgroundPaint(colour(Token.SURFACE));
        // leave room for the uppermost figure, and for half of the last time
        chart.setPadding(new RectangleInsets(palette.em() / 2, 0, 0, 2 * palette.em()));
        XYPlot plot = chart.getXYPlot();
        plot.setBackgroundPaint(colour(Token.SURFACE));
        plot.setOutlineVisible(false);
        plot.setDomainGridlinesVisible(false);
        plot.setRangeGridlinePaint(colour(Token.CHART_GRID));
        plot.setRangeGridlineStroke(new BasicStroke(1));
        plot.setAxisOffset(new RectangleInsets(0, 0, 0, 0));
        applyTo(plot.getDomainAxis());
        applyTo(plot.getRangeAxis());
    }

    private void applyTo(ValueAxis axis) {
        axis.setTickLabelFont(font());
        axis.setTickLabelPaint(colour(Token.MUTED));
        axis.setAxisLineVisible(axis instanceof DateAxis);
        axis.setAxisLinePaint(colour(Token.LINE));
        axis.setTickMarksVisible(false);
        if (axis instanceof NumberAxis number) {
            number.setAutoRangeIncludesZero(true);
        } else if (axis instanceof DateAxis) {
            axis.setStandardTickUnits(wholeSecondTicks());
        }
    }

    /** The distances between the labels of a time axis. The labels show whole seconds, so a shorter distance would repeat them. */
    private static TickUnits wholeSecondTicks() {
        TickUnits ticks = new TickUnits();
        IntStream.of(1, 5, 10, 30).forEach(count -> ticks.add(new DateTickUnit(DateTickUnitType.SECOND, count)));
        IntStream.of(1, 2, 5, 10, 30).forEach(count -> ticks.add(new DateTickUnit(DateTickUnitType.MINUTE, count)));
        IntStream.of(1, 2, 6, 12).forEach(count -> ticks.add(new DateTickUnit(DateTickUnitType.HOUR, count)));
        IntStream.of(1, 2, 7, 30, 365).forEach(count -> ticks.add(new DateTickUnit(DateTickUnitType.DAY, count)));
        return ticks;
    }

    public BasicStroke line() {
        return new BasicStroke(LINE_WIDTH, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND);
    }

    /** A dashed stroke for the topmost line, so that lines behind it stay visible where they overlap. */
    public BasicStroke upperLine() {
        return new BasicStroke(LINE_WIDTH, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, new float[] {7, 5}, 0);
    }

    public BasicStroke marker() {
        return new BasicStroke(MARKER_WIDTH);
    }

    public BasicStroke dashedMarker() {
        return new BasicStroke(MARKER_WIDTH, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER, 1, new float[] {4, 3}, 0);
    }

    public Color colour(Token token) {
        javafx.scene.paint.Color colour = palette.color(token);
        return new Color((float) colour.getRed(), (float) colour.getGreen(), (float) colour.getBlue(), (float)
                colour.getOpacity());
    }

    public static Token token(BusMessageType type) {
        return switch (type) {
            case PING -> Token.MESSAGE_PING;
            case PONG -> Token.MESSAGE_PONG;
            case MEET -> Token.MESSAGE_MEET;
            case FAIL -> Token.MESSAGE_FAIL;
            case FAILOVER_AUTH_REQUEST -> Token.MESSAGE_AUTH_REQUEST;
            case FAILOVER_AUTH_ACK -> Token.MESSAGE_AUTH_ACK;
            case UPDATE -> Token.MESSAGE_UPDATE;
            case PUBLISH, PUBLISHSHARD -> Token.MESSAGE_PUBLISH;
            case MFSTART, MODULE -> Token.MESSAGE_OTHER;
        };
    }

    /** The font of the chart, for the canvas below it. */
    javafx.scene.text.Font canvasFont() {
        return javafx.scene.text.Font.font(font().getFamily(), font().getSize());
    }

    /** The background, for the canvas below the chart. */
    javafx.scene.paint.Color canvasFill() {
        return palette.color(Token.SURFACE);
    }

    public Font font() {
        return new Font(Font.SANS_SERIF, Font.PLAIN, (int) Math.round(palette.em() * FONT_EM));
    }
}
