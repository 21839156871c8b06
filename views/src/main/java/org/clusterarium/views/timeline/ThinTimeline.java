package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.kordamp.ikonli.javafx.FontIcon;

/** The latest failover as a line, for a class: pause, single steps and slow motion, and what happened when. */
public final class ThinTimeline extends HBox {
    private static final double SLOW = 0.25;
    private static final long FIRST_SPAN_MICROS = 10_000_000;
    private static final double BEFORE = 0.1;
    /** Without a fault, all events are read to find that out. */
    private static final long STORY_MICROS = 100_000;

    private final TimelineViewModel viewModel;
    private final Messages messages;
    private final Quantities quantities;
    private final CanvasStack canvas = new CanvasStack(1);
    private final Button play;
    private final FontIcon playIcon = new FontIcon("mdi2p-pause");
    private final Button slow;
    private final Label state = new Label();
    private TimeWindow window = new TimeWindow(0, FIRST_SPAN_MICROS);
    private Optional<FailoverStory> story = Optional.empty();
    private long storyAt = -STORY_MICROS;

    public ThinTimeline(TimelineViewModel viewModel, Locale language) {
        this.viewModel = viewModel;
        messages = Messages.of(TimelineView.class, "Timeline", language);
        quantities = new Quantities(language);
        getStyleClass().add("thin-timeline");
        getStylesheets()
                .add(Objects.requireNonNull(TimelineView.class.getResource("Timeline.css"))
                        .toExternalForm());
        MomentViewModel moment = viewModel.moment();
        play = TransportBar.button(messages, "play", playIcon, moment::togglePlaying);
        slow = TransportBar.button(messages, "slow", new FontIcon("mdi2s-speedometer-slow"), this::toggleSlow);
        slow.setText("¼×");
        state.getStyleClass().add("thin-state");
        HBox.setHgrow(canvas, Priority.ALWAYS);
        canvas.setFocusTraversable(false);
        canvas.addEventHandler(MouseEvent.MOUSE_PRESSED, this::seek);
        canvas.setOnMouseDragged(this::seek);
        getChildren()
                .setAll(
                        TransportBar.button(
                                messages, "previous", new FontIcon("mdi2s-skip-previous"), viewModel::toPreviousEvent),
                        play,
                        TransportBar.button(messages, "next", new FontIcon("mdi2s-skip-next"), viewModel::toNextEvent),
                        slow,
                        state,
                        canvas);
    }

    /** For a picture, in which nothing can be pressed. */
    public void hideControls() {
        getChildren().setAll(canvas);
    }

    private void toggleSlow() {
        viewModel.setSpeed(viewModel.moment().speed().get() == SLOW ? 1 : SLOW);
    }

    private void seek(MouseEvent event) {
        viewModel.seek(window.time(event.getX(), canvas.canvasWidth()));
    }

    /** Draws the moment; called once per frame. */
    public void renderFrame() {
        MomentViewModel moment = viewModel.moment();
        boolean isPlaying = moment.playing().get();
        playIcon.setIconLiteral(isPlaying ? "mdi2p-pause" : "mdi2p-play");
        boolean isSlow = moment.speed().get() == SLOW;
        slow.getStyleClass().remove("accent");
        if (isSlow) {
            slow.getStyleClass().add("accent");
        }
        state.setText(messages.get(isPlaying ? moment.live().get() ? "thin.live" : "thin.replay" : "thin.paused"));
        long now = moment.timeMicros().get();
        long end = Math.max(
                now, moment.deployment().get().map(one -> one.nowMicros()).orElse(now));
        // in slow motion and single steps, a millisecond can matter
        double pace = moment.clock().isEmpty()
                ? 1
                : isPlaying ? Math.min(1, moment.speed().get()) : 0;
        if (Math.abs(end - storyAt) >= Math.max(1, STORY_MICROS * pace)) {
            storyAt = end;
            story = moment.timeline().flatMap(past -> FailoverStory.latest(past, end));
        }
        window = window(story, end);
        draw(canvas.wiped(0), story, now);
    }

    /** Ten seconds from shortly before the fault on, and twice as much each time that this is too short. */
    private static TimeWindow window(Optional<FailoverStory> story, long end) {
        long span = FIRST_SPAN_MICROS;
        long start = story.map(FailoverStory::startMicros).orElse(end);
        while (end - start > span * (1 - 2 * BEFORE)) {
            span *= 2;
        }
        return new TimeWindow(start - Math.round(span * BEFORE), span);
    }

    private void draw(GraphicsContext graphics, Optional<FailoverStory> story, long now) {
        Brush brush = canvas.brush();
        double zoom = brush.zoom();
        double width = canvas.canvasWidth();
        double track = 5 * zoom;
        double y = 9 * zoom;
        graphics.setFill(brush.palette().color(Token.LINE_STRONG));
        graphics.fillRoundRect(0, y - track / 2, width, track, track, track);
        List<StoryStep> steps = story.map(ThinTimeline::turns).orElse(List.of());
        double at = Math.clamp(window.x(now, width), 0, width);
        if (!steps.isEmpty()) {
            long mended = steps.stream()
                    .filter(step -> step.kind() == StoryKind.PROMOTED || step.kind() == StoryKind.ALL_RETURNED)
                    .mapToLong(StoryStep::timeMicros)
                    .findFirst()
                    .orElse(now);
            double from = window.x(steps.getFirst().timeMicros(), width);
            graphics.setFill(brush.palette().color(Token.DANGER));
            graphics.fillRect(from, y - track / 2, Math.max(0, window.x(Math.min(now, mended), width) - from), track);
        }
        String time = story.map(known -> quantities.roughSeconds(now - known.startMicros()))
                .filter(text -> !text.startsWith("-"))
                .orElse("");
        double half = brush.width(time, Lettering.TITLE) / 2;
        double words = y + 18 * zoom;
        double middle = Math.clamp(at, half, Math.max(half, width - half));
        double free = width;
        // the latest words matter most
        for (StoryStep step : steps.reversed()) {
            double x = window.x(step.timeMicros(), width);
            graphics.setFill(brush.palette().color(Token.BACKGROUND));
            graphics.fillOval(x - 4 * zoom, y - 4 * zoom, 8 * zoom, 8 * zoom);
            graphics.setStroke(brush.palette().color(Token.TEXT));
            graphics.setLineWidth(1.6 * zoom);
            graphics.strokeOval(x - 4 * zoom, y - 4 * zoom, 8 * zoom, 8 * zoom);
            String word = messages.get("thin." + step.kind().name());
            double reach = brush.width(word, Lettering.BODY) / 2 + 4 * zoom;
            if (x - reach >= 0 && Math.abs(x - middle) > reach + half && x + reach <= free) {
                graphics.setFill(brush.palette().color(Token.MUTED));
                brush.text(graphics, word, x, words, Lettering.BODY, TextAlignment.CENTER);
                free = x - reach;
            }
        }
        graphics.setFill(brush.palette().color(Token.TEXT));
        graphics.fillRect(at - zoom, y - 8 * zoom, 2 * zoom, 16 * zoom);
        brush.text(graphics, time, middle, words, Lettering.TITLE, TextAlignment.CENTER);
    }

    /** Each fault and repair, and the first of every other kind that has a word. */
    private static List<StoryStep> turns(FailoverStory story) {
        List<StoryStep> turns = new ArrayList<>();
        for (StoryStep step : story.steps()) {
            boolean isTold = switch (step.kind()) {
                case FAULT, REPAIR -> true;
                case SILENT, PFAIL, FAIL_AGREED, PROMOTED, ALL_RETURNED ->
                    turns.stream().noneMatch(other -> other.kind() == step.kind());
                default -> false;
            };
            if (isTold) {
                turns.add(step);
            }
        }
        return turns;
    }
}
