package org.clusterarium.views.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.history.MemoryForecast;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleHistory;
import org.clusterarium.views.moment.MomentViewModel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HistoryViewModelTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private final SampleHistory shop = new SampleHistory();
    private final MomentViewModel moment = new MomentViewModel();
    private final Deque<Runnable> background = new ArrayDeque<>();
    private final HistoryViewModel viewModel = new HistoryViewModel(moment, background::add, Runnable::run);
    private final HistoryWords words = new HistoryWords(Locale.ENGLISH, BERLIN);

    @BeforeEach
    void connect() {
        moment.deployment().set(Optional.of(shop));
    }

    private Review read() {
        viewModel.pulse(0);
        background.remove().run();
        return viewModel.review().get().orElseThrow();
    }

    @Test
    void aSilenceFromBeforeTheStartGetsNoTimeOfLoss() {
        List<IncidentFact> facts =
                List.of(new IncidentFact.Gap(1_000_000, 0), new IncidentFact.NoAnswer(1_000_000, OptionalLong.empty()));
        Incident silence = new Incident(1_000_000, OptionalLong.empty(), HealthState.UNKNOWN, facts, Map.of());

        assertThat(words.headline(silence, 0)).startsWith("no server answered").endsWith("possibly before");
    }

    @Test
    void theLongerOfTwoSilencesIsWorse() {
        List<Incident> newestFirst = Stream.of(31_000_000L, 45_000_000L)
                .map(OptionalLong::of)
                .map(end ->
                        new Incident(0, end, HealthState.UNKNOWN, List.of(new IncidentFact.NoAnswer(0, end)), Map.of()))
                .toList();

        assertThat(newestFirst.stream().min(Review.WORST_FIRST)).contains(newestFirst.getLast());
    }

    @Test
    void aSplitBrainIsWorseThanARefusalOfWrites() {
        OptionalLong end = OptionalLong.of(30_000_000);
        Incident refusal =
                new Incident(0, end, HealthState.OUTAGE, List.of(new IncidentFact.WritesRefused(0, 1, end)), Map.of());
        Incident split = new Incident(
                0,
                end,
                HealthState.OUTAGE,
                List.of(new IncidentFact.NewFinding(0, new ReplicationFinding.SplitMasters(List.of()), end)),
                Map.of());

        assertThat(Stream.of(refusal, split).min(Review.WORST_FIRST)).contains(split);
        assertThat(words.headline(split, 0)).startsWith("two servers were masters");
    }

    @Test
    void theHeadlineOfASplitBrainHasItsTimeAndNotThatOfAnEarlierOutage() {
        OptionalLong end = OptionalLong.of(900_000_000);
        List<IncidentFact> facts = List.of(
                new IncidentFact.WritesRefused(0, 1, OptionalLong.of(5_000_000)),
                new IncidentFact.NewFinding(600_000_000, new ReplicationFinding.SplitMasters(List.of()), end));

        assertThat(words.headline(new Incident(0, end, HealthState.OUTAGE, facts, Map.of()), 0))
                .startsWith("two servers were masters")
                .endsWith("01:10");
    }

    @Test
    void theFirstSentenceSaysWhatHappenedLastNight() {
        Review review = read();

        assertThat(words.answer(review))
                .isEqualTo("One incident in the last 24 hours: writes stopped for 5.9 s on 14 Nov at 23:13.");
        assertThat(words.detail(review))
                .isEqualTo(
                        "The whole incident ended on 14 Nov at 23:13. The figures cover 15 h of 24 h. The rest is unknown.");
        assertThat(new HistoryWords(Locale.SIMPLIFIED_CHINESE, BERLIN).answer(review))
                .isEqualTo("最近 24 小时发生 1 起事故：11月14日 23:13 写入中断 5.9 s。");
        assertThat(viewModel.forecast().get()).contains(new MemoryForecast.TooEarly(1));
    }

    @Test
    void aCalmPeriodIsDistinguishedFromOneThatWasNotRecorded() {
        viewModel.choose(Span.HOUR);
        assertThat(words.answer(read())).isEqualTo("No incident in the last hour.");

        viewModel.choose(Period.before(SampleHistory.FIRST + Period.HOUR, 2 * Period.HOUR));
        assertThat(words.answer(read())).isEqualTo("No incident was recorded between 14 Nov 12:13 and 14 Nov 14:13.");

        viewModel.choose(LocalDate.of(2023, 10, 28), BERLIN);
        viewModel.shiftPeriod(1, BERLIN);
        assertThat(words.answer(read())).isEqualTo("Nothing was recorded on 29 Oct.");
        assertThat(viewModel.period().spanMicros())
                .as("daylight saving time ended")
                .isEqualTo(25 * Period.HOUR);
    }

    @Test
    void onlyOneQueryRunsAndTheLastChoiceWins() {
        viewModel.pulse(0);
        viewModel.choose(Span.WEEK);
        viewModel.pulse(HistoryViewModel.PROGRESS_DELAY_MICROS - 1);
        assertThat(viewModel.slow().get()).isFalse();
        viewModel.choose(Span.HOUR);
        viewModel.pulse(1);
        assertThat(viewModel.slow().get()).isTrue();
        assertThat(background).hasSize(1);

        background.remove().run();

        assertThat(read().span()).contains(Span.HOUR);
        assertThat(viewModel.slow().get()).isFalse();
    }

    @Test
    void thePresentIsReadAgainAndThePastIsNot() {
        read();
        viewModel.pulse(0);
        assertThat(background).isEmpty();
        shop.setNow(SampleHistory.NOW + Period.MINUTE);
        assertThat(read().period().toMicros()).isEqualTo(shop.nowMicros());

        viewModel.shiftPeriod(-1, BERLIN);
        read();
        shop.setNow(SampleHistory.NOW + Period.HOUR);
        viewModel.pulse(0);
        assertThat(background).isEmpty();
    }

    @Test
    void aFailureKeepsTheLastAnswerAndCanBeRetried() {
        Review before = read();
        shop.setFailing(true);
        viewModel.choose(Span.WEEK);

        assertThat(read()).isSameAs(before);
        assertThat(viewModel.problem().get()).contains("The disk is gone.");

        shop.setFailing(false);
        viewModel.retry();
        assertThat(read().span()).contains(Span.WEEK);
        assertThat(viewModel.problem().get()).isEmpty();
    }

    @Test
    void anAnswerAboutAnotherDeploymentIsDropped() {
        viewModel.pulse(0);
        moment.deployment().set(Optional.of(new SampleHistory()));
        background.remove().run();

        assertThat(viewModel.review().get()).isEmpty();
        assertThat(read().incidents()).hasSize(1);
    }

    @Test
    void anOldIncidentChoosesAPeriodThatHasIt() {
        shop.setNow(SampleHistory.NOW + 9 * Period.DAY);
        viewModel.showIncident(shop.incident().startMicros());

        assertThat(read().span()).contains(Span.MONTH);
    }

    @Test
    void aForecastNamesNoDayBeyondWhatItHasSeen() {
        ClusterTopology topology = viewModel.present().topology();
        MemoryForecast.Filling soon = new MemoryForecast.Filling(
                SampleDeployment.HOST01_6381,
                1 << 30,
                10 << 20,
                5,
                new MemoryForecast.DaysLeft(15, 20, 30),
                Optional.of(new MemoryForecast.DaysLeft(45, 60, 90)));

        List<String> told = words.forecast(soon, topology, SampleHistory.NOW);

        assertThat(told.getFirst()).endsWith("will be full in about 20 days, on 5 Dec.");
        assertThat(told.getLast()).contains("10.0 MiB a day", "15 to 30 days", "more than 50 days");
    }

    @Test
    void marksAreRound() {
        Review review = read();

        assertThat(Axes.values(review.chart(), words))
                .extracting(Axes.Tick::label)
                .containsExactly("0", "200", "400", "600", "800", "1,000");
        assertThat(Axes.times(review.period(), 4, words))
                .extracting(Axes.Tick::label)
                .containsExactly("06:00", "12:00", "18:00", "15 Nov");
        assertThat(Axes.times(Span.YEAR.before(SampleHistory.NOW), 4, words))
                .extracting(Axes.Tick::label)
                .containsExactly("Feb 2023", "May 2023", "Aug 2023", "Nov 2023");
    }

    @Test
    void aTypedTimeIsTheLastOneOfItsKind() {
        assertThat(Times.parse("23:13:30", SampleHistory.NOW, BERLIN)).contains(SampleDeployment.KILL);
        assertThat(Times.parse(" 2023-11-14 23:13:30 ", 0, BERLIN)).contains(SampleDeployment.KILL);
        assertThat(Times.parse("25:00", SampleHistory.NOW, BERLIN)).isEmpty();
        assertThat(Times.parse("yesterday", SampleHistory.NOW, BERLIN)).isEmpty();
    }

    @Test
    void aYoungHistoryOpensOnTheLastHourUnlessTheUserChoosesTheDay() {
        shop.setNow(SampleHistory.FIRST + 19 * Period.MINUTE);
        read();
        assertThat(read().span()).contains(Span.HOUR);

        viewModel.choose(Span.DAY);
        read();
        assertThat(viewModel.choice().get().span()).contains(Span.DAY);
    }

    @Test
    void aHistoryOfMinutesFillsTheChartAndDoesNotOutgrowIt() {
        shop.setNow(SampleHistory.FIRST + 3 * Period.MINUTE);
        read();
        read();
        assertThat(read().span()).contains(Span.MINUTES);

        shop.setNow(SampleHistory.FIRST + 9 * Period.MINUTE);
        read();
        read();
        assertThat(read().span()).contains(Span.HOUR);
    }

    @Test
    void aFullMasterIsToldWithTheTimeOfItsRecord() {
        MemoryForecast full = new MemoryForecast.Full(SampleDeployment.HOST01_6381, 1 << 20, SampleHistory.NOW);

        assertThat(words.forecast(full, viewModel.present().topology(), SampleHistory.NOW)
                        .getFirst())
                .containsPattern("was at its limit of 1.0.MiB at [0-9]{2}:[0-9]{2}");
    }
}
