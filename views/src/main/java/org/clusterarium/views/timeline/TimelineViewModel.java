package org.clusterarium.views.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.chaos.ExplainedSteps;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.moment.TimelineSteps;

/** The timeline's model: the recorded past as lanes, the visible time window, and seeking, zooming and playback speed. Needs no UI toolkit. */
public final class TimelineViewModel {
    /** Speeds of replay that are offered. */
    public static final List<Double> SPEEDS = List.of(0.1, 0.25, 0.5, 1.0, 2.0);

    /** The pseudo-speed for <i>Explain steps</i>, in which time pauses at each step. */
    public static final double EXPLAIN = 0;

    /** The speeds offered for simulations; they apply to live time as well as to replay. */
    private static final List<Double> SIMULATION_SPEEDS =
            List.of(0.01, 0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0, 60.0, SimulationClock.AS_FAST_AS_POSSIBLE);

    private static final long FIRST_SPAN_MICROS = 30_000_000;
    private static final long STEP_MICROS = 100_000;
    /** While live, the window advances in steps of about its length divided by this number. */
    private static final int STEPS_PER_SPAN = 300;

    private final MomentViewModel moment;
    private final SelectionViewModel selection;

    private TimeWindow window = new TimeWindow(0, FIRST_SPAN_MICROS);
    private boolean isPanned;

    private IntConsumer onBeyondRange = direction -> {};
    private Supplier<Map<Long, String>> notes = Map::of;
    private Optional<LaneHistory> history = Optional.empty();
    private LanesKey lanesKey = new LanesKey(window, -1, -1);
    private List<Lane> lanes = List.of();

    /** The inputs of the cached lanes. {@code step} is the time in units of {@link #STEP_MICROS}; -1 forces a rebuild. */
    private record LanesKey(TimeWindow window, long revision, long step) {}

    public TimelineViewModel(MomentViewModel moment, SelectionViewModel selection) {
        this.moment = moment;
        this.selection = selection;
        moment.deployment().subscribe(chosen -> {
            history = chosen.map(deployment -> new LaneHistory(deployment.timeline(), moment::shardsAt));
            lanesKey = new LanesKey(window, -1, -1);
            lanes = List.of();

            isPanned = false;
            if (moment.isRecording()) {
                chosen.map(Deployment::timeline).ifPresent(past -> window = TimeWindow.around(past));
            }
        });
        moment.live().subscribe(live -> {
            if (live) {
                isPanned = false;
            }
        });
    }

    public MomentViewModel moment() {
        return moment;
    }

    public SelectionViewModel selection() {
        return selection;
    }

    /** The visible time window. It follows the present while live, in steps of a tenth of a second; otherwise it moves only to keep the moment inside. */
    public TimeWindow window() {
        long now = moment.timeMicros().get();
        if (!isPanned) {
            window = moment.live().get() ? window.following(scrubberMicros()) : window.containing(now);
        }
        return window;
    }

    /** Where the scrubber stands: at the moment, in the same steps as the window while both follow the present. */
    long scrubberMicros() {
        long now = moment.timeMicros().get();
        long step = Math.max(Math.min(STEP_MICROS, window.spanMicros() / STEPS_PER_SPAN), window.spanMicros() / 2_000);
        return moment.live().get() ? Math.floorDiv(now, step) * step : now;
    }

    /** The lanes in the window. Returns the same list until something changes, which is checked ten times per second. */
    public List<Lane> lanes() {
        TimeWindow shown = window();
        history.ifPresent(past -> {
            long revision = past.timeline().revision();
            long step = moment.deployment()
                    .get()
                    .map(deployment -> Math.floorDiv(deployment.nowMicros(), STEP_MICROS))
                    .orElse(0L);
            boolean grown = revision != lanesKey.revision() && step != lanesKey.step();
            if (grown || !shown.equals(lanesKey.window())) {
                lanes = TimelineLanes.of(
                        past,
                        shown,
                        moment.live().get() ? scrubberMicros() : past.timeline().endMicros());
                lanesKey = new LanesKey(shown, revision, step);
            }
        });
        return lanes;
    }

    /** The last addresses of the nodes that are no longer members. */
    Map<NodeId, NodeAddress> removed() {
        return history.map(LaneHistory::removed).orElse(Map.of());
    }

    /** The last fault that was injected up to the moment, from which the axis counts. */
    public Optional<TraceEvent> lastFault() {
        return moment.timeline()
                .flatMap(timeline -> timeline
                        .events(Long.MIN_VALUE, moment.timeMicros().get() + 1)
                        .reversed()
                        .stream()
                        .filter(TimelineViewModel::isBreakingFault)
                        .findFirst());
    }

    /** The earliest time on the axis: the start of a simulation, or {@code Long.MIN_VALUE} for other deployments. */
    long beginMicros() {
        return moment.clock()
                .flatMap(clock -> moment.timeline())
                .map(Timeline::startMicros)
                .orElse(Long.MIN_VALUE);
    }

    private static boolean isBreakingFault(TraceEvent event) {
        return event instanceof TraceEvent.FaultInjected injected
                && injected.fault().healedBy().isPresent();
    }

    /** Jumps to a past moment and pauses there, e.g. while the scrubber is dragged. */
    public void seek(long micros) {
        isPanned = isPanned && micros >= window.fromMicros() && micros <= window.toMicros();
        moment.seek(micros);
    }

    /** Pauses at a moment, and shows a window of this length with a quarter of it before the moment. */
    public void showAround(long micros, long spanMicros) {
        moment.seek(micros);
        isPanned = false;
        window = new TimeWindow(moment.timeMicros().get() - spanMicros / 4, spanMicros);
    }

    /** Sets the handler for stepping to an event before (-1) or after (1) the range that the timeline holds. */
    public void setOnBeyondRange(IntConsumer action) {
        onBeyondRange = action;
    }

    /** Moves to the event before the moment, if there is one. */
    public void toPreviousEvent() {
        moment.timeline()
                .ifPresent(timeline -> stops(
                                timeline, Long.MIN_VALUE, moment.timeMicros().get())
                        .reversed()
                        .stream()
                        .findFirst()
                        .ifPresentOrElse(this::seek, () -> onBeyondRange.accept(-1)));
    }

    /** Moves to the event after the moment, if there is one; a simulation goes on until there is. */
    public void toNextEvent() {
        TimelineSteps steps = new TimelineSteps(moment);
        if (steps.followsExplainedSteps()) {
            steps.forward();
            return;
        }
        moment.timeline()
                .flatMap(timeline -> stops(timeline, moment.timeMicros().get() + 1, Long.MAX_VALUE).stream()
                        .findFirst())
                .ifPresentOrElse(this::seek, () -> {
                    if (moment.clock().isPresent()) {
                        moment.live().set(true);
                        moment.advance(SimulationClock::runToNextEvent);
                    } else {
                        onBeyondRange.accept(1);
                    }
                });
    }

    /** Sets the source of the notes on the axis, keyed by their time. It is called every frame. */
    public void setNotes(Supplier<Map<Long, String>> source) {
        notes = source;
    }

    Map<Long, String> notes() {
        return notes.get();
    }

    /** The speeds that are offered for what is shown. */
    List<Double> speeds() {
        return Stream.concat(Stream.of(EXPLAIN), (moment.clock().isPresent() ? SIMULATION_SPEEDS : SPEEDS).stream())
                .toList();
    }

    /** One of {@link #speeds}. */
    double speed() {
        if (moment.explains()) {
            return EXPLAIN;
        }
        // the search for the next event runs at full speed, and leaves the chosen speed as it is
        return moment.clock()
                .map(SimulationClock::speed)
                .filter(speed -> speed == SimulationClock.AS_FAST_AS_POSSIBLE)
                .orElse(moment.speed().get());
    }

    /** The moments that show the events of a period. Their pictures must lie in the period too, so that a step always moves. */
    private static List<Long> stops(Timeline timeline, long fromMicros, long toMicros) {
        return Mark.of(timeline.events(fromMicros, toMicros)).stream()
                .map(mark -> ShownMoments.afterStops(timeline, mark.timeMicros()))
                .filter(micros -> micros < toMicros)
                .toList();
    }

    /** Sets the playback speed. A live view switches to slow-motion replay below 1, and cannot run faster than 1. A simulation itself runs at the speed. */
    public void setSpeed(double speed) {
        if (speed == EXPLAIN) {
            moment.explain(new ExplainedSteps()::since);
            return;
        }
        moment.stopExplaining();
        if (moment.clock().isPresent()) {
            moment.play(speed);
            return;
        }
        if (moment.live().get() && speed < 1) {
            moment.live().set(false);
            moment.playing().set(true);
        }
        moment.speed().set(moment.live().get() ? 1 : speed);
    }

    /** Shows more time (factor above 1) or less, around a time that stays in place. */
    public void zoom(double factor, long aroundMicros) {
        window = window.zoomed(factor, moment.live().get() && !isPanned ? window.toMicros() : aroundMicros);
    }

    /** Shows earlier (negative) or later times, by a part of what is shown; stays there until the moment is moved out of it or goes live. */
    public void pan(double part) {
        window = window.panned(part);
        isPanned = true;
    }

    /**
     * Makes the rows of the timeline for a window of time. Snapshots are taken a few times per second, events are exact: where an event
     * explains a change that a snapshot shows later, the change is drawn at the event.
     */
    static final class TimelineLanes {
        /** A change is explained by an event at most so long before the snapshot that shows it. */
        private static final long EXPLAINED_WITHIN_MICROS = 3_000_000;

        private TimelineLanes() {}

        /** @param end the time up to which each lane's last known state is extended */
        static List<Lane> of(LaneHistory history, TimeWindow window, long end) {
            Map<NodeId, List<Mark>> marks = Mark.of(history.timeline()
                            .events(
                                    window.fromMicros() - EXPLAINED_WITHIN_MICROS,
                                    window.toMicros() + EXPLAINED_WITHIN_MICROS))
                    .stream()
                    .map(mark -> mark.explainedBy(history.timeline()))
                    .collect(Collectors.groupingBy(Mark::lane));
            List<Lane> lanes = new ArrayList<>();
            history.changes().forEach((node, changes) -> {
                Map.Entry<Long, LaneState> last = changes.lastEntry();
                if (last.getValue().phase() == LaneState.Phase.REMOVED && last.getKey() < window.fromMicros()) {
                    return;
                }
                List<Mark> own = marks.getOrDefault(node, List.of());
                lanes.add(new Lane(node, segments(changes, own, end), inside(own, window)));
            });
            return lanes;
        }

        private static List<Mark> inside(List<Mark> marks, TimeWindow window) {
            return marks.stream()
                    .filter(mark -> mark.timeMicros() >= window.fromMicros() && mark.timeMicros() <= window.toMicros())
                    .toList();
        }

        private static List<Lane.Segment> segments(TreeMap<Long, LaneState> changes, List<Mark> marks, long end) {
            TreeMap<Long, LaneState> exact = new TreeMap<>();
            for (Map.Entry<Long, LaneState> change : changes.entrySet()) {
                Map.Entry<Long, LaneState> before = changes.lowerEntry(change.getKey());
                long from = before == null
                        ? change.getKey()
                        : exactChangeMicros(change.getKey(), before.getKey(), change.getValue(), marks);
                exact.put(from, change.getValue());
            }
            List<Lane.Segment> segments = new ArrayList<>();
            for (Map.Entry<Long, LaneState> entry : exact.entrySet()) {
                Long next = exact.higherKey(entry.getKey());
                long to = next == null ? Math.max(end, entry.getKey()) : next;
                if (entry.getValue().phase() != LaneState.Phase.REMOVED) {
                    segments.add(new Lane.Segment(entry.getKey(), to, entry.getValue()));
                }
            }
            return segments;
        }

        /** The time of the latest event that caused a change, or else the time of the snapshot that first showed it. */
        private static long exactChangeMicros(long shownAt, long previousChange, LaneState state, List<Mark> marks) {
            // search further back for a failure, because a snapshot may show it only after the connection has timed out
            long earliest = state.phase() == LaneState.Phase.FAILED
                    ? previousChange
                    : Math.max(previousChange, shownAt - EXPLAINED_WITHIN_MICROS);
            for (int i = marks.size() - 1; i >= 0; i--) {
                Mark mark = marks.get(i);
                if (mark.timeMicros() <= shownAt
                        && mark.timeMicros() > earliest
                        && explains(mark.kind(), state.phase())) {
                    return mark.timeMicros();
                }
            }
            return shownAt;
        }

        private static boolean explains(MarkKind kind, LaneState.Phase phase) {
            return switch (phase) {
                case KILLED -> kind == MarkKind.KILLED || kind == MarkKind.REMOVED;
                case PAUSED -> kind == MarkKind.PAUSED;
                case MASTER -> kind == MarkKind.PROMOTED || kind == MarkKind.RUNNING;
                case REPLICA -> kind == MarkKind.REPLICA || kind == MarkKind.RUNNING;
                case FAILED -> kind == MarkKind.SILENT;
                case UNKNOWN, REMOVED -> false;
            };
        }
    }
}
