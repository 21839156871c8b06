package org.clusterarium.views.timeline;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.TextAlignment;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.Brush.Lettering;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** Draws the latest incident as a bar of named phases, with a mark at the moment shown. A click or a drag goes to another moment. */
final class PhaseBar {
    /** The phases are recomputed only this often, because finding the incident reads all events. */
    private static final long READ_EVERY_MICROS = 100_000;

    private static final double MAX_SPEED = 10;

    private final TimelineViewModel viewModel;
    private final Messages messages;
    private final Quantities quantities;
    private final CanvasStack canvas = new CanvasStack(1);
    private List<Phase> phases = List.of(new Phase(Phase.Kind.CALM, 0, 0));
    private List<Phase> shown = phases;

    private List<Phase> earlier = List.of();
    private PhaseScale scale = PhaseScale.of(phases, phase -> 1, 1);
    private Optional<Timeline> phasesTimeline = Optional.empty();
    private OptionalLong incidentStartMicros = OptionalLong.empty();
    private List<Object> drawnState = List.of();

    PhaseBar(TimelineViewModel viewModel, Messages messages) {
        this.viewModel = viewModel;
        this.messages = messages;
        quantities = new Quantities(messages.locale());
        canvas.setId("timeline-phases");
        // not focusable: the window's own shortcuts move through time
        canvas.setFocusTraversable(false);
        canvas.setOnMousePressed(event -> viewModel.seek(scale.time(event.getX())));
        canvas.setOnMouseDragged(canvas.getOnMousePressed());
    }

    Node node() {
        return canvas;
    }

    /** The start time of the incident's whole story; empty without an incident. */
    OptionalLong startMicros() {
        return incidentStartMicros;
    }

    /** Draws only what has changed; called once per frame. */
    void renderFrame() {
        MomentViewModel moment = viewModel.moment();
        readPhases(moment);
        Brush brush = canvas.brush();
        double width = canvas.canvasWidth();
        ToDoubleFunction<Phase> labelWidth = phase -> brush.width(name(phase), Lettering.BODY) + 8 * brush.zoom();
        shown = Phase.fitting(phases, labelWidth, width);
        scale = PhaseScale.of(shown, labelWidth, width);
        long mark = Math.round(
                moment.live().get() ? width : scale.x(moment.timeMicros().get()));
        List<String> labels =
                IntStream.range(0, shown.size()).mapToObj(this::label).toList();
        List<Object> next = List.of(
                labels,
                earlier,
                scale.edges().stream().map(Math::round).toList(),
                mark,
                canvas.palette().revision().get());
        if (!next.equals(drawnState)) {
            drawnState = next;
            draw(canvas.clearLayer(0), labels, mark);
            canvas.setAccessibleText(messages.get("phases", String.join(", ", labels)));
        }
    }

    private void readPhases(MomentViewModel moment) {
        long end = Math.max(
                moment.timeMicros().get(),
                // a live view that is slowed for an election must not reveal the result early
                moment.deployment()
                        .get()
                        .filter(any -> !moment.live().get())
                        .map(Deployment::nowMicros)
                        .orElse(0L));
        boolean isStale = Math.abs(end - phases.getLast().toMicros()) >= readEveryMicros(moment);
        if (isStale || hasNewEvents(moment, end) || !phasesTimeline.equals(moment.timeline())) {
            phasesTimeline = moment.timeline();
            phasesTimeline.ifPresent(timeline -> {
                phases = Phase.of(timeline, end);
                earlier = Phase.outagesWithin(phases.getFirst(), timeline);
                // count from the same moment as the story, even if the bar leaves out its first steps
                incidentStartMicros = phases.size() > 1
                        ? OptionalLong.of(FailoverStory.wholeStartMicros(
                                timeline,
                                FailoverStory.latestStartMicros(timeline, end)
                                        .orElse(phases.get(1).fromMicros())))
                        : OptionalLong.empty();
            });
        }
    }

    /** Whether events have occurred since the last reading. Otherwise a slowed lab could show a whole election between two readings. */
    private boolean hasNewEvents(MomentViewModel moment, long endMicros) {
        long known = phases.getLast().toMicros();
        return known < endMicros
                && !moment.hasManyNodes()
                && phasesTimeline
                        .filter(past -> !past.events(known + 1, endMicros + 1).isEmpty())
                        .isPresent();
    }

    /** The interval between readings. It is shorter in slow motion, where a millisecond matters, and longer with many nodes, where a reading exceeds a frame. */
    private static double readEveryMicros(MomentViewModel moment) {
        double speed =
                moment.playing().get() ? Math.min(MAX_SPEED, moment.speed().get()) : 0;
        long usual = moment.hasManyNodes() ? 5 * READ_EVERY_MICROS : READ_EVERY_MICROS;
        return moment.clock().isEmpty() ? usual : Math.max(1, usual * speed);
    }

    private String name(Phase phase) {
        // the story can begin before the phases do, as with a cut that a kill follows
        long storyMicros = incidentStartMicros.orElse(Long.MAX_VALUE);
        boolean hasFailures = phase.kind() == Phase.Kind.BEFORE
                && earlier.stream().anyMatch(failure -> failure.fromMicros() < storyMicros);
        return messages.get(
                hasFailures
                        ? "phase.earlierFailures"
                        : phase.kind().textKey(viewModel.moment().snapshot().get()));
    }

    /** A phase's label. The bar is not to scale, so a finished phase also shows its duration if there is room. */
    private String label(int index) {
        Phase phase = shown.get(index);
        Brush brush = canvas.brush();
        double room = scale.width(index) - 4 * brush.zoom();
        boolean mayBeOlder = phase.mayBeOlder();
        // polls of real servers see the ends of a phase up to two seconds late
        boolean isPolled = viewModel
                .moment()
                .deployment()
                .get()
                .filter(one -> one.present().kind() == DeploymentKind.REMOTE)
                .isPresent();
        String length = quantities.seconds(phase.micros());
        if (isPolled && phase.micros() >= TimeUnit.SECONDS.toMicros(1)) {
            length = messages.get(mayBeOlder ? "phase.aboutOrMore" : "phase.about", Math.round(phase.micros() / 1e6));
        } else if (mayBeOlder) {
            length = messages.get("phase.atLeast", length);
        }
        String timed = name(phase) + " · " + length;
        boolean isOver =
                index > 0 && index < shown.size() - 1 && phase.micros() > 0 && phase.kind() != Phase.Kind.EMPTIED;
        return isOver && brush.width(timed, Lettering.BODY) <= room
                ? timed
                : brush.cut(name(phase), room, Lettering.BODY);
    }

    private void draw(GraphicsContext graphics, List<String> labels, double mark) {
        Brush brush = canvas.brush();
        double zoom = brush.zoom();
        double top = 21 * zoom;
        for (int i = 0; i < shown.size(); i++) {
            double x = Math.round(scale.edges().get(i));
            graphics.setFill(brush.palette().color(shown.get(i).colour()));
            graphics.fillRoundRect(x, top, Math.max(1, scale.width(i) - 2 * zoom), 11 * zoom, 5 * zoom, 5 * zoom);
            graphics.setFill(brush.palette().color(Token.MUTED));
            brush.text(graphics, labels.get(i), x, 8 * zoom, Lettering.BODY, TextAlignment.LEFT);
        }
        graphics.setFill(brush.palette().color(Token.DANGER));
        for (Phase failure : earlier) {
            double right = Math.min(scale.x(failure.toMicros()), scale.width(0) - 2 * zoom);
            double left = Math.max(0, Math.min(scale.x(failure.fromMicros()), right - 3 * zoom));
            graphics.fillRect(left, top, Math.max(3 * zoom, right - left), 11 * zoom);
        }
        graphics.setFill(brush.palette().color(Token.TEXT));
        graphics.fillRect(
                Math.max(0, Math.min(mark - zoom, canvas.canvasWidth() - 3 * zoom)),
                top - 5 * zoom,
                3 * zoom,
                21 * zoom);
    }
}
