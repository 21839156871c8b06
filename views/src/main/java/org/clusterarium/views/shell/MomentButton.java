package org.clusterarium.views.shell;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.Button;
import javafx.util.Subscription;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.shell.TopBarViewModel.MomentKind;
import org.clusterarium.views.shell.TopBarViewModel.Pills;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.kordamp.ikonli.javafx.FontIcon;

/** A button that shows the playback state and the displayed time. In a replay it returns to live; otherwise it pauses and resumes. */
final class MomentButton extends Button {
    private final MomentViewModel moment;
    private final Messages texts;
    private final TopBarViewModel viewModel;
    private final DateTimeFormatter clock;
    private final DateTimeFormatter dayAndClock;
    private final Subscription updates;

    MomentButton(MomentViewModel moment, Messages texts) {
        this.moment = moment;
        this.texts = texts;
        viewModel = new TopBarViewModel(moment);
        clock = Quantities.timeOfDay(ZoneId.systemDefault());
        dayAndClock = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", texts.locale())
                .withZone(ZoneId.systemDefault());
        setId("moment-pill");
        getStyleClass().addAll("pill", "pill-button");
        setMinWidth(USE_PREF_SIZE);
        setOnAction(event -> toggle());
        updates = Subscription.combine(
                viewModel.pills().subscribe(this::show),
                moment.timeMicros()
                        .map(micros -> TimeUnit.MICROSECONDS.toSeconds(micros.longValue()))
                        .subscribe(second -> updateText(viewModel.pills().get())));
    }

    void dispose() {
        updates.unsubscribe();
        viewModel.dispose();
    }

    private void toggle() {
        if (moment.live().get() || moment.isRecording() && !moment.isPast()) {
            moment.togglePlaying();
        } else {
            moment.goLive();
        }
    }

    private static String key(Pills pills) {
        return "moment." + pills.moment().name().toLowerCase(Locale.ROOT);
    }

    private void updateText(Pills pills) {
        boolean hasSpeed = pills.moment() == MomentKind.REPLAY || pills.moment() == MomentKind.PAUSED;
        String speed = !hasSpeed || pills.replaySpeed() == 1 ? "" : " " + SpeedText.of(pills.replaySpeed());
        Instant time = Instant.ofEpochMilli(
                TimeUnit.MICROSECONDS.toMillis(moment.timeMicros().get()));
        setText(texts.get(key(pills)) + speed + "  " + (moment.isPast() ? dayAndClock : clock).format(time));
    }

    private void show(Pills pills) {
        updateText(pills);
        setVisible(pills.mode().isPresent());
        String kind = moment.isPast() ? "moment.past" : moment.isRecording() ? "moment.recording" : key(pills);
        Hint.explain(this, texts.get(kind + ".help"));
        setGraphic(new FontIcon(
                switch (pills.moment()) {
                    case LIVE -> "mdi2r-record";
                    case SILENT -> "mdi2l-lan-disconnect";
                    case DELAYED -> "mdi2t-timer-sand";
                    case SLOWED -> "mdi2m-motion-play-outline";
                    case REPLAY -> "mdi2h-history";
                    case PAUSED -> "mdi2p-pause";
                }));
        Pill.setTone(
                this,
                switch (pills.moment()) {
                    case LIVE, SILENT -> Tone.MUTED;
                    case DELAYED, SLOWED, REPLAY, PAUSED -> Tone.INFO;
                });
    }

    /** Speeds of replay as people write them. */
    static final class SpeedText {
        private SpeedText() {}

        /** E.g. {@code ¼×}, {@code 2×}. */
        static String of(double speed) {
            if (Double.isInfinite(speed)) {
                return "»";
            } else if (speed == 0.25) {
                return "¼×";
            } else if (speed == 0.5) {
                return "½×";
            }
            return speed == Math.rint(speed) ? (long) speed + "×" : speed + "×";
        }
    }
}
