package org.clusterarium.views.chart;

import java.awt.geom.Rectangle2D;
import javafx.scene.layout.Region;
import org.jfree.chart.ChartRenderingInfo;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.fx.ChartCanvas;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYItemRenderer;
import org.jfree.data.xy.XYDataset;

/** A chart that fills its place. */
public class ChartPane extends Region {
    public final JFreeChart chart = new JFreeChart(null, null, new XYPlot(), false);
    private final ChartCanvas canvas = new ChartCanvas(chart);

    /** Sets the chart's dataset, axes and renderer; call it once. */
    public final void plot(XYDataset figures, ValueAxis x, ValueAxis y, XYItemRenderer renderer) {
        XYPlot plot = chart.getXYPlot();
        plot.setDomainAxis(x);
        plot.setRangeAxis(y);
        plot.setRenderer(renderer);
        plot.setDataset(figures);
        canvas.setMouseTransparent(true);
        canvas.setManaged(false);
        getChildren().add(canvas);
    }

    /** Applies the theme's colours and font. */
    public final void applyTheme(ChartTheme theme) {
        // FXGraphics2D forgets font and fill whenever it restores a clip, and then believes that they are still set
        canvas.getGraphicsContext2D().setFont(theme.canvasFont());
        canvas.getGraphicsContext2D().setFill(theme.canvasFill());
        // drawn once for all changes
        chart.setNotify(false);
        theme.applyTo(chart);
        chart.setNotify(true);
    }

    /** Where the figures were drawn last, in pixels. */
    public final Rectangle2D dataArea() {
        ChartRenderingInfo drawn = canvas.getRenderingInfo();
        return drawn == null ? new Rectangle2D.Double() : drawn.getPlotInfo().getDataArea();
    }

    @Override
    protected void layoutChildren() {
        canvas.relocate(snappedLeftInset(), snappedTopInset());
        canvas.setWidth(Math.max(1, getWidth() - snappedLeftInset() - snappedRightInset()));
        canvas.setHeight(Math.max(1, getHeight() - snappedTopInset() - snappedBottomInset()));
    }
}
