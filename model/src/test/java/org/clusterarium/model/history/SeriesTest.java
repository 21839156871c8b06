package org.clusterarium.model.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.history.Period.HOUR;
import static org.clusterarium.model.history.Period.MINUTE;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SeriesTest {
    private static List<Point> at(long... minutes) {
        return LongStream.of(minutes)
                .mapToObj(minute -> new Point(minute * MINUTE, minute, minute))
                .toList();
    }

    @Test
    void hoursGoOverIntoMinutesWithoutAGap() {
        Series series = Series.of(at(0, 60, 120, 180, 181, 182), 1);

        assertThat(series.stretches()).hasSize(1);
        assertThat(series.at(119 * MINUTE)).map(Point::average).contains(60L);
        assertThat(series.at(183 * MINUTE)).isEmpty();
    }

    @Test
    void unrecordedTimesStayEmpty() {
        Series minutes = Series.of(at(58, 59, 60, 120, 121), 1);
        Series hours = Series.of(at(0, 60, 180, 240), 1);

        assertThat(minutes.at(90 * MINUTE))
                .as("a minute at the full hour is no hour")
                .isEmpty();
        assertThat(hours.at(150 * MINUTE)).isEmpty();
        assertThat(Series.recordedMicros(List.of(minutes), new Period(0, 5 * HOUR)))
                .isEqualTo(5 * MINUTE);
        assertThat(Series.recordedMicros(List.of(minutes, hours), new Period(HOUR, 5 * HOUR)))
                .isEqualTo(3 * HOUR + 2 * MINUTE);
    }

    @Test
    void aMinuteInWhichTheServerDidNotAnswerHasNoValue() {
        Series series = Series.of(at(1, 2, 4), 1);

        assertThat(series.stretches()).hasSize(2);
        assertThat(series.at(3 * MINUTE)).isEmpty();
    }

    @Test
    void aPeakSurvivesThinning() {
        List<Point> points = new ArrayList<>(LongStream.range(0, 600)
                .mapToObj(minute -> new Point(minute * MINUTE, 10, 10))
                .toList());
        points.set(333, new Point(333 * MINUTE, 610, 610));

        Series series = Series.of(points, HOUR);

        assertThat(series.stretches().getFirst().points()).hasSize(10);
        assertThat(series.at(333 * MINUTE)).contains(new Point(5 * HOUR, 20, 610));
    }

    @Test
    void zoomingKeepsItsPlaceAndStaysInTheYear() {
        long now = 400 * Period.DAY;
        Period day = Period.before(now, Period.DAY);

        assertThat(day.zoomed(0.5, day.at(0.25))).isEqualTo(new Period(now - 21 * HOUR, now - 9 * HOUR));
        assertThat(day.zoomed(1e-9, now).spanMicros()).isEqualTo(10 * MINUTE);
        assertThat(day.zoomed(1e9, day.at(0.5)).inYearBefore(now)).isEqualTo(Period.before(now, Period.YEAR));
        assertThat(day.shifted(-2 * Period.YEAR).inYearBefore(now).fromMicros()).isEqualTo(now - Period.YEAR);
    }

    @Test
    void aRangeWithOneUncountedSlotIsUnknown() {
        SlotSample sample = SlotSample.of(HOUR + MINUTE, slot -> slot == 256 ? -1 : 2);

        assertThat(sample.timeMicros()).isEqualTo(HOUR);
        assertThat(sample.keys()).startsWith(512L, SlotSample.UNKNOWN, 512L);
    }
}
