package org.clusterarium.views.timeline;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.trace.PastEvents;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;

/** What happened to the nodes of the deployment shown, newest first, each with its moment. Needs no toolkit. */
public final class EventsViewModel {
    private static final int MAX_MARKS = 5_000;
    private static final long REFRESH_INTERVAL_MICROS = 500_000;
    /** Events from servers can arrive this late, so each refresh reads this period again. */
    private static final long LATE_MICROS = 3_000_000;

    /**
     * An event in words.
     *
     * @param isRecorded whether the deployment can be shown as it was then; otherwise the event is from an earlier connection
     */
    public record Entry(long timeMicros, MarkKind kind, String text, boolean isRecorded) {}

    private final MomentViewModel moment;
    private final MarkWords words;
    private final DateTimeFormatter clock =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());
    private final StringProperty filter = new SimpleStringProperty("");
    private final ReadOnlyObjectWrapper<List<Entry>> entries = new ReadOnlyObjectWrapper<>(List.of());
    private final List<Mark> marks = new ArrayList<>();
    private List<Mark> marksOfEarlierConnections = List.of();
    private Optional<Deployment> shown = Optional.empty();
    private long readUntilMicros;
    private long untilRefreshMicros;

    public EventsViewModel(MomentViewModel moment, MarkWords words) {
        this.moment = moment;
        this.words = words;
        filter.subscribe(value -> publishEntries());
    }

    /** Only events with this text or time are shown; case does not matter. */
    public StringProperty filter() {
        return filter;
    }

    public ReadOnlyObjectProperty<List<Entry>> entries() {
        return entries.getReadOnlyProperty();
    }

    /** Shows the deployment as it was then, if that was recorded. */
    public void goTo(Entry entry) {
        if (entry.isRecorded()) {
            moment.seek(entry.timeMicros());
        }
    }

    /** Refreshes the list every 500 ms; called while the events are shown. */
    public void pulse(long elapsedWallMicros) {
        untilRefreshMicros -= elapsedWallMicros;
        if (untilRefreshMicros <= 0) {
            untilRefreshMicros = REFRESH_INTERVAL_MICROS;
            refresh();
        }
    }

    private void refresh() {
        Optional<Deployment> now = moment.deployment().get();
        if (!now.equals(shown)) {
            shown = now;
            readUntilMicros = 0;
            marks.clear();
            marksOfEarlierConnections = Mark.of(
                            shown.map(Deployment::past).orElse(PastEvents.NONE).events())
                    .reversed();
        }
        if (shown.isEmpty()) {
            publishEntries();
            return;
        }
        Deployment deployment = shown.get();
        long from = readUntilMicros - LATE_MICROS;
        marks.removeIf(mark -> mark.timeMicros() >= from);
        readUntilMicros = deployment.nowMicros();
        marks.addAll(Mark.of(deployment.timeline().events(Math.max(0, from), readUntilMicros + 1)));
        if (marks.size() > MAX_MARKS) {
            marks.subList(0, marks.size() - MAX_MARKS).clear();
        }
        marks.replaceAll(mark -> mark.explainedBy(deployment.timeline()));
        words.nameNodesAsIn(
                deployment.timeline().snapshotAt(readUntilMicros),
                deployment.past().addresses());
        words.nameRemovedNodes(marks, deployment.timeline());
        publishEntries();
    }

    String time(Entry entry) {
        return clock.format(Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(entry.timeMicros())));
    }

    private Entry entry(Mark mark, boolean isRecorded) {
        return new Entry(mark.timeMicros(), mark.kind(), words.full(mark), isRecorded);
    }

    private void publishEntries() {
        String wanted = filter.get().strip().toLowerCase(Locale.ROOT);
        List<Entry> matching = Stream.concat(
                        marks.reversed().stream().map(mark -> entry(mark, true)),
                        marksOfEarlierConnections.stream().map(mark -> entry(mark, false)))
                .filter(entry -> entry.text().toLowerCase(Locale.ROOT).contains(wanted)
                        || time(entry).contains(wanted))
                .toList();
        if (!matching.equals(entries.get())) {
            entries.set(matching);
        }
    }
}
