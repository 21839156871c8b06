package org.clusterarium.views.shell;

import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.PastReader;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.views.history.HistoryView;
import org.clusterarium.views.history.HistoryViewModel;
import org.clusterarium.views.history.HistoryWords;
import org.clusterarium.views.history.MomentField;
import org.clusterarium.views.moment.MomentViewModel;

/**
 * Jumps to any past moment in the timeline. A moment that is still in memory is shown with all details. An older one is read from the history and replayed like a
 * recording.
 */
final class TimeTravel implements HistoryView.Navigation {
    private static final long READ_MARGIN_MICROS = 5 * Period.MINUTE;
    /** The time span that the timeline shows after a jump. */
    private static final long SHOWN_MICROS = Period.MINUTE;
    /** The first sign of an incident is stored no later than this after its start. */
    private static final long FIRST_SIGN_MICROS = 30_000_000;

    private final WindowViewModel window;
    private final MomentViewModel moment;
    private int latestRequest;

    /** A background read of the history. It returns the action to run afterwards on the window's thread. */
    private interface Reading {
        Runnable read(History history) throws IOException;
    }

    TimeTravel(WindowViewModel window) {
        this.window = window;
        moment = window.moment();
    }

    /** The field of the timeline in which the user types a moment. */
    MomentField field() {
        MomentField field = new MomentField(
                words(), () -> liveDeployment().map(Deployment::nowMicros).orElse(0L), this::open, this::showWarning);
        field.visibleProperty()
                .bind(moment.deployment()
                        .map(shown -> shown.flatMap(Deployment::history).isPresent()));
        field.managedProperty().bind(field.visibleProperty());
        return field;
    }

    @Override
    public void open(Incident incident) {
        // a risk can begin long before the outage that the title names
        boolean isLate = incident.headlineMicros() - incident.startMicros() > FIRST_SIGN_MICROS;
        long start = isLate ? incident.headlineMicros() : incident.startMicros();
        jumpTo(start, Math.min(incident.endMicros().orElse(Long.MAX_VALUE), start + Period.HOUR), FIRST_SIGN_MICROS);
    }

    @Override
    public void open(long micros) {
        jumpTo(micros, micros, 0);
    }

    @Override
    public void saveReport(boolean asMarkdown) {
        window.files(asMarkdown ? FileAction.SAVE_MARKDOWN : FileAction.SAVE_REPORT)
                .get()
                .ifPresent(Runnable::run);
    }

    /** Jumps to the nearest topology change before (-1) or after (1) the range that the timeline holds. */
    void jumpBeyondTimeline(int direction) {
        liveDeployment().ifPresent(present -> {
            Timeline shown = moment.timeline().orElseThrow();
            long now = present.nowMicros();
            if (direction > 0 && !moment.isPast()) {
                return;
            }
            Period rest = direction < 0
                    ? Period.before(shown.startMicros(), Period.YEAR)
                    : new Period(shown.endMicros() + 1, now + Period.MINUTE);
            readInBackground(present, history -> {
                List<Long> changes = history.changes(present.name(), rest.fromMicros(), rest.toMicros());
                return changes.isEmpty()
                        ? () -> showWarning(words().text("travel.none"))
                        : () -> open(direction < 0 ? changes.getLast() : changes.getFirst());
            });
        });
    }

    /** @param slackMicros if an event occurs within this time after the moment, the timeline shows that event instead */
    private void jumpTo(long micros, long untilMicros, long slackMicros) {
        liveDeployment().ifPresent(present -> {
            long now = present.nowMicros();
            boolean isInMemory = micros >= present.timeline().startMicros()
                    && present.timeline().startMicros() > 0;
            if (isInMemory || micros >= now) {
                // discard the result of a read that is still running
                latestRequest++;
                showMoment(present, micros, slackMicros);
                return;
            }
            Period around = new Period(micros - READ_MARGIN_MICROS, Math.min(now, untilMicros + READ_MARGIN_MICROS));
            readInBackground(
                    present,
                    history -> PastReader.read(history, present.name(), around, micros)
                            .map(recording -> new RecordedDeployment(recording, present))
                            .<Runnable>map(past -> () -> showMoment(past, micros, slackMicros))
                            .orElse(() -> showWarning(words().text("travel.unknown", words().minute(micros)))));
        });
    }

    private void showMoment(Deployment shown, long micros, long slackMicros) {
        moment.deployment().set(Optional.of(shown));
        long sign = shown.timeline().events(micros, micros + slackMicros).stream()
                .findFirst()
                .map(TraceEvent::timeMicros)
                .orElse(micros);
        // real servers are only drawn as polls saw them, and the poll before a failure is healthy
        long polled = shown.lab().isEmpty()
                ? ShownMoments.nextPoll(shown.timeline(), sign, slackMicros).orElse(sign)
                : ShownMoments.afterStops(shown.timeline(), sign);
        window.timeline().showAround(polled, SHOWN_MICROS);
        window.navigation().show("state");
    }

    private void readInBackground(Deployment present, Reading reading) {
        int request = ++latestRequest;
        present.history()
                .ifPresent(history -> HistoryViewModel.BACKGROUND.execute(() -> {
                    Runnable next = outcome(reading, history);
                    window.onWindowThread(() -> {
                        if (request == latestRequest && liveDeployment().equals(Optional.of(present))) {
                            next.run();
                        }
                    });
                }));
    }

    private Runnable outcome(Reading reading, History history) {
        try {
            return reading.read(history);
        } catch (IOException | RuntimeException failure) {
            return () -> showWarning(words().text("travel.failed", Failures.message(failure)));
        }
    }

    private Optional<Deployment> liveDeployment() {
        return moment.deployment().get().map(Deployment::present);
    }

    private HistoryWords words() {
        return new HistoryWords(window.appearance().language().get(), ZoneId.systemDefault());
    }

    private void showWarning(String text) {
        window.showNotice(new Notice(Notice.Severity.WARNING, text));
    }
}
