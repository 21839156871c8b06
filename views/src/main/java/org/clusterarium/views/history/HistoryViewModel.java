package org.clusterarium.views.history;

import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.Chronicle;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.MemoryForecast;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;

/**
 * The period and metric that the user has chosen, and their data from the history. Queries run in the background, one at a time; a user who zooms quickly gets only
 * the last result. Belongs to the window's thread.
 */
public final class HistoryViewModel {
    /** Runs each task on a platform thread: SQLite blocks in native code, which would hold up the virtual threads that watch the servers. */
    public static final Executor BACKGROUND =
            task -> Thread.ofPlatform().daemon().name("history-reader").start(task);

    /** Shorter waits show no progress, in microseconds of wall time. */
    static final long PROGRESS_DELAY_MICROS = 300_000;

    /** Half of {@link Span#MINUTES}: a history of this age fits into that span for as long again. */
    private static final long YOUNG_MICROS = 5 * Period.MINUTE;

    private static final long MIN_REFRESH_MICROS = 10_000_000;
    private static final long MAX_REFRESH_MICROS = 5 * Period.MINUTE;
    /** A period is read again when it has moved by about a pixel. */
    private static final int PIXELS = 2_000;

    /**
     * What the user wants to see.
     *
     * @param period counts only if there is no span
     * @param metric empty for the heat map of the slots
     */
    record Choice(Optional<Span> span, Period period, Optional<Metric> metric) {}

    private final Executor background;
    private final Executor windowThread;
    private final ReadOnlyObjectWrapper<Choice> choice = new ReadOnlyObjectWrapper<>(
            new Choice(Optional.of(Span.DAY), Span.DAY.before(0), Optional.of(Metric.COMMANDS)));
    private final ReadOnlyObjectWrapper<Optional<Review>> review = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<MemoryForecast>> forecast =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<String>> problem = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyBooleanWrapper slow = new ReadOnlyBooleanWrapper();
    private final BooleanProperty live = new SimpleBooleanProperty();
    private final ObjectProperty<Optional<Long>> chosenIncident = new SimpleObjectProperty<>(Optional.empty());
    private Optional<Deployment> deployment = Optional.empty();
    private Optional<Choice> queriedChoice = Optional.empty();
    private boolean isSpanChosen;
    private boolean isReading;
    private boolean isUserWaiting;
    private long waitedMicros;
    /** When the latest query began, on the deployment's clock; {@code Long.MAX_VALUE} after {@link #cancel}, which stops the periodic refresh. */
    private long queriedMicros;

    private long forecastMicros;
    private long narrowedMicros;
    private int queryNumber;

    /** @param background runs what reads the history */
    public HistoryViewModel(MomentViewModel moment, Executor background, Executor windowThread) {
        this.background = background;
        this.windowThread = windowThread;
        moment.deployment().subscribe(shown -> switchTo(shown.map(Deployment::present)));
    }

    private void switchTo(Optional<Deployment> other) {
        if (other.equals(deployment)) {
            return;
        }
        deployment = other;
        cancel();
        queriedChoice = Optional.empty();
        forecastMicros = 0;
        review.set(Optional.empty());
        forecast.set(Optional.empty());
        problem.set(Optional.empty());
        chosenIncident.set(Optional.empty());
        // a zoom into one deployment often shows nothing of another
        if (!isSpanChosen || choice.get().span().isEmpty()) {
            choice.set(new Choice(
                    Optional.of(Span.DAY), choice.get().period(), choice.get().metric()));
        }
        if (choice.get().metric().isEmpty() && !topology().has(Capability.SLOTS)) {
            choose(Optional.of(Metric.KEYS));
        }
    }

    ReadOnlyObjectProperty<Choice> choice() {
        return choice.getReadOnlyProperty();
    }

    /** The last query result; it stays while the next query runs, and if that fails. */
    public ReadOnlyObjectProperty<Optional<Review>> review() {
        return review.getReadOnlyProperty();
    }

    /** The memory forecast; empty until it has been read, which follows the first review. */
    public ReadOnlyObjectProperty<Optional<MemoryForecast>> forecast() {
        return forecast.getReadOnlyProperty();
    }

    /** Why the history could not be read the last time. */
    ReadOnlyObjectProperty<Optional<String>> problem() {
        return problem.getReadOnlyProperty();
    }

    /** Whether the user has been waiting for an answer for a noticeable time. */
    ReadOnlyBooleanProperty slow() {
        return slow.getReadOnlyProperty();
    }

    /** Whether the charts of the last minute are shown instead. */
    BooleanProperty live() {
        return live;
    }

    /** The start of the incident that is selected. */
    public ObjectProperty<Optional<Long>> chosenIncident() {
        return chosenIncident;
    }

    /** The newest state of the deployment. */
    DeploymentSnapshot present() {
        return deployment.map(one -> one.timeline().snapshotAt(one.nowMicros())).orElse(DeploymentSnapshot.EMPTY);
    }

    private ClusterTopology topology() {
        return present().topology();
    }

    long nowMicros() {
        return deployment.map(Deployment::nowMicros).orElse(0L);
    }

    /** The period that is chosen. */
    public Period period() {
        return choice.get()
                .span()
                .map(span -> span.before(nowMicros()))
                .orElse(choice.get().period());
    }

    public void choose(Span span) {
        isSpanChosen = true;
        live.set(false);
        choice.set(new Choice(
                Optional.of(span), choice.get().period(), choice.get().metric()));
    }

    /** Chooses an arbitrary period; it is moved into the last year if necessary. */
    void choose(Period period) {
        show(period.zoomed(1, period.at(0.5)).inYearBefore(nowMicros()));
    }

    /** Chooses a whole day from midnight to midnight, even if the day is not over. */
    void choose(LocalDate day, ZoneId zone) {
        show(new Period(
                Times.micros(day.atStartOfDay(zone)),
                Times.micros(day.plusDays(1).atStartOfDay(zone))));
    }

    /** @param metric empty for the heat map of the slots */
    void choose(Optional<Metric> metric) {
        choice.set(new Choice(choice.get().span(), choice.get().period(), metric));
    }

    private void show(Period period) {
        live.set(false);
        choice.set(new Choice(Optional.empty(), period, choice.get().metric()));
    }

    /** Chooses the shortest span that contains the incident, and selects the incident. */
    public void showIncident(long startMicros) {
        choose(Stream.of(Span.DAY, Span.WEEK, Span.MONTH)
                .filter(span -> span.before(nowMicros()).fromMicros() <= startMicros)
                .findFirst()
                .orElse(Span.YEAR));
        chosenIncident.set(Optional.of(startMicros));
    }

    /** @param factor above 1 shows more time */
    void zoom(double factor, long aroundMicros) {
        choose(period().zoomed(factor, aroundMicros));
    }

    /** Moves to the previous (-1) or next (1) period; a calendar day moves by one calendar day. */
    void shiftPeriod(int direction, ZoneId zone) {
        Optional<LocalDate> next = Times.wholeDay(period(), zone).map(day -> day.plusDays(direction));
        if (next.isEmpty()) {
            choose(period().shifted(direction * period().spanMicros()));
        } else if (hasDay(next.get(), zone)) {
            choose(next.get(), zone);
        }
    }

    /** Whether a day lies within the last year, so that the history can have data for it. */
    boolean hasDay(LocalDate day, ZoneId zone) {
        return !day.isAfter(Times.at(nowMicros(), zone).toLocalDate())
                && !day.isBefore(Times.at(nowMicros() - Period.YEAR, zone).toLocalDate());
    }

    /** Reads again with the next frame. */
    void retry() {
        queriedChoice = Optional.empty();
    }

    /** Stops waiting. The next choice, or {@link #retry}, asks again. */
    void cancel() {
        queryNumber++;
        isReading = false;
        queriedMicros = Long.MAX_VALUE;
        slow.set(false);
    }

    /** Called once per frame while the page is shown, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        boolean isNew = !queriedChoice.equals(Optional.of(choice.get()));
        if (isReading) {
            waitedMicros += elapsedWallMicros;
            slow.set((isUserWaiting || isNew) && waitedMicros >= PROGRESS_DELAY_MICROS);
        } else if (!live.get() && (isNew || isStale())) {
            isUserWaiting = isNew;
            deployment.ifPresent(one -> one.history().ifPresent(history -> query(history, one.name())));
        }
    }

    /** Whether there were events since shortly before the last query. An incident is recorded some seconds after its events. */
    private boolean hasRecentEvents() {
        return deployment
                .filter(one -> !one.timeline()
                        .events(queriedMicros - MIN_REFRESH_MICROS, Long.MAX_VALUE)
                        .isEmpty())
                .isPresent();
    }

    private boolean isStale() {
        long refreshIntervalMicros = Math.clamp(period().spanMicros() / PIXELS, MIN_REFRESH_MICROS, MAX_REFRESH_MICROS);
        boolean isRefreshDue = nowMicros() - refreshIntervalMicros >= queriedMicros
                || (nowMicros() - MIN_REFRESH_MICROS >= queriedMicros && hasRecentEvents());
        // do not read a period again that was already over at the last query, unless that query failed
        return isRefreshDue
                && (period().toMicros() > queriedMicros || problem.get().isPresent());
    }

    private void query(History history, String name) {
        Choice wanted = choice.get();
        Period period = period();
        ClusterTopology topology = topology();
        long now = nowMicros();
        int mine = ++queryNumber;
        queriedChoice = Optional.of(wanted);
        queriedMicros = now;
        isReading = true;
        waitedMicros = 0;
        boolean isForecastDue =
                now - forecastMicros >= MAX_REFRESH_MICROS && !topology.nodes().isEmpty();
        background.execute(() -> {
            try {
                Review read = new Review(
                        wanted.span(),
                        Chart.read(history, name, wanted.metric().orElse(Metric.KEYS), period, topology),
                        Chronicle.read(history, name, period.fromMicros(), period.toMicros()),
                        wanted.metric().isPresent()
                                ? Optional.empty()
                                : Optional.of(
                                        history.slots(name, period.fromMicros() - Period.HOUR + 1, period.toMicros())),
                        now);
                deliverIfCurrent(mine, () -> {
                    isUserWaiting = false;
                    problem.set(Optional.empty());
                    review.set(Optional.of(read));
                    fitDefaultSpan(read);
                });
                if (isForecastDue) {
                    MemoryForecast made = MemoryForecast.read(history, name, topology, now);
                    deliverIfCurrent(mine, () -> {
                        forecastMicros = now;
                        forecast.set(Optional.of(made));
                    });
                }
            } catch (IOException | RuntimeException failure) {
                deliverIfCurrent(mine, () -> problem.set(Optional.of(Failures.message(failure))));
            }
            deliverIfCurrent(mine, () -> {
                isReading = false;
                slow.set(false);
            });
        });
    }

    /** Narrows the default span for a young history, which would otherwise be one thin spike. */
    private void fitDefaultSpan(Review read) {
        if (isSpanChosen
                || read.span().isEmpty()
                || !read.span().equals(choice.get().span())) {
            return;
        }
        long now = read.nowMicros();
        Span span = read.span().get();
        Span fitting = switch (span) {
            case DAY -> read.isAllAfter(now - Period.HOUR) ? Span.HOUR : span;
            case HOUR -> read.isAllAfter(now - YOUNG_MICROS) ? Span.MINUTES : span;
            case MINUTES -> now - narrowedMicros >= YOUNG_MICROS ? Span.DAY : span;
            default -> span;
        };
        if (fitting != span) {
            narrowedMicros = now;
            choice.set(new Choice(
                    Optional.of(fitting), choice.get().period(), choice.get().metric()));
        }
    }

    private void deliverIfCurrent(int expectedQuery, Runnable news) {
        windowThread.execute(() -> {
            if (expectedQuery == queryNumber) {
                news.run();
            }
        });
    }
}
