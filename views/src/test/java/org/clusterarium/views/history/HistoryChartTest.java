package org.clusterarium.views.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.LongStream;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.history.Series;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleHistory;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HistoryChartTest {
    private Review day;
    private HistoryChart chart;
    private Stage stage;

    @BeforeEach
    void open() {
        MomentViewModel moment = new MomentViewModel();
        HistoryViewModel viewModel = new HistoryViewModel(moment, Runnable::run, Runnable::run);
        moment.deployment().set(Optional.of(new SampleHistory()));
        viewModel.pulse(0);
        day = viewModel.review().get().orElseThrow();
        Palette palette = FxStage.onFx(() -> new Palette());
        chart = FxStage.onFx(
                () -> new HistoryChart(palette, new HistoryWords(Locale.SIMPLIFIED_CHINESE, ZoneOffset.UTC)));
        stage = FxStage.show(FxStage.onFx(() -> new StackPane(chart, palette)), Theme.LIGHT, 640, 360);
    }

    @AfterEach
    void close() {
        FxStage.onFx(stage::close);
    }

    private void show(Chart lines, Optional<List<SlotSample>> slots, String picture) {
        FxStage.settle(stage, () -> {});
        FxStage.onFx(() -> chart.show(new Review(day.span(), lines, day.chronicle(), slots, day.nowMicros()), lines));
        FxStage.picture(stage, picture);
    }

    @Test
    void aPositionOnTheHeatMapNamesItsSlots() {
        List<SlotSample> samples = LongStream.range(0, 15)
                .mapToObj(hour -> SlotSample.of(SampleHistory.FIRST + hour * Period.HOUR, slot -> hour + slot / 1_000))
                .toList();
        show(day.chart(), Optional.of(samples), "history-heat-light-zh");

        assertThat(chart.rangeAt(chart.dataArea().getMaxY() - 1)).isZero();
        assertThat(chart.rangeAt(chart.dataArea().getMinY())).isEqualTo(SlotSample.RANGES - 1);
    }

    @Test
    void aPositionOnLinesWithPeaksAndGapsNamesItsMoment() {
        List<Point> points = LongStream.range(0, 900)
                .filter(minute -> minute / 100 != 3)
                .mapToObj(minute -> new Point(SampleHistory.FIRST + minute * Period.MINUTE, 100 + minute % 90, 300))
                .toList();
        Chart.Line line = new Chart.Line(
                SampleDeployment.HOST02_6381, Optional.empty(), 0, true, Series.of(points, Period.MINUTE));
        show(new Chart(day.period(), day.chart().metric(), List.of(line)), Optional.empty(), "history-peaks-light-zh");

        assertThat(chart.partAt(chart.dataArea().getCenterX())).isCloseTo(0.5, within(0.001));
        assertThat(chart.x(1)).isEqualTo(chart.dataArea().getMaxX());
    }
}
