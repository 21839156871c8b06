package org.clusterarium.views.topology;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.news.NewsHistory;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.Hearsay;
import org.clusterarium.views.scene.Layout;
import org.clusterarium.views.scene.LayoutTurn;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.MessageKind;
import org.clusterarium.views.scene.MessageSource;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.scene.RowChoice;
import org.clusterarium.views.scene.Viewport;
import org.jspecify.annotations.Nullable;

/** The live picture's model. Gathers the data of the displayed moment, and rebuilds the scene only when that data has changed. Needs no UI toolkit. */
public final class TopologyViewModel {
    /** The update interval of running stopwatch labels and of notes that expire. */
    private static final long TICK_MICROS = 100_000;
    /** The update interval with many nodes, where building a scene takes longer than a frame. */
    private static final long COARSE_TICK_MICROS = 500_000;
    /** The longest time for which a note about an event is shown. */
    private static final long NOTED_MICROS = 10_000_000;

    private final MomentViewModel moment;
    private final SelectionViewModel selection;
    private final MessageSource messages = new MessageSource();
    private final ObservableSet<MessageKind> hidden = FXCollections.observableSet(EnumSet.noneOf(MessageKind.class));
    private final BooleanProperty reduceMotion = new SimpleBooleanProperty();
    private final BooleanProperty byHost = new SimpleBooleanProperty();
    private final ObjectProperty<Optional<NodeId>> hovered = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<SlotRange> zoomed = new SimpleObjectProperty<>(Focus.ALL_SLOTS);
    private Supplier<List<SlotMove>> moves = List::of;
    private Supplier<List<SlotMove>> waiting = List::of;
    private Supplier<Optional<Plan>> planned = Optional::empty;
    private Supplier<List<Finding>> findings = List::of;
    private Supplier<OptionalLong> nodeTimeout = OptionalLong::empty;
    private Supplier<Optional<SlotReadings>> heat = Optional::empty;

    private Optional<Deployment> watched = Optional.empty();

    private Optional<NewsHistory> news = Optional.empty();
    private final LayoutTurn turn = new LayoutTurn();
    private double turned = 1;

    private ToLongFunction<NodeId> memoryLimit = node -> 0;
    private RowChoice rows = RowChoice.DEFAULT;
    private Optional<NodeId> revealed = Optional.empty();

    private @Nullable CachedScene cachedScene;
    private DeploymentSnapshot shownSnapshot = DeploymentSnapshot.EMPTY;

    /** A scene and all that it was made from. */
    private record CachedScene(LiveScene scene, Moment moment, Focus focus, Viewport viewport) {}

    public TopologyViewModel(MomentViewModel moment, SelectionViewModel selection) {
        this.moment = moment;
        this.selection = selection;
    }

    public MomentViewModel moment() {
        return moment;
    }

    public SelectionViewModel selection() {
        return selection;
    }

    /** Kinds of messages that the legend has switched off. */
    public ObservableSet<MessageKind> hidden() {
        return hidden;
    }

    /** Shows a kind of messages or hides it. */
    public void toggle(MessageKind kind) {
        if (!hidden().remove(kind)) {
            hidden().add(kind);
        }
    }

    /** Whether lines replace moving messages. */
    public BooleanProperty reduceMotion() {
        return reduceMotion;
    }

    /** Whether 13 to 60 nodes are grouped by host instead of in rows. */
    BooleanProperty byHost() {
        return byHost;
    }

    /** The node under the pointer. */
    public ObjectProperty<Optional<NodeId>> hovered() {
        return hovered;
    }

    /** The slots that fill the width of the bar. */
    ObjectProperty<SlotRange> zoomed() {
        return zoomed;
    }

    /** Sets the source of the running slot moves. Like all sources, it is called every frame. */
    public void setMoves(Supplier<List<SlotMove>> source) {
        moves = source;
    }

    /** Sets the source of the moves of an operation that are paused or wait for their turn. */
    public void setWaiting(Supplier<List<SlotMove>> source) {
        waiting = source;
    }

    /** Sets the source of the plan that waits for Apply. */
    public void setPlanned(Supplier<Optional<Plan>> source) {
        planned = source;
    }

    /** Sets the sources of the current findings and of the servers' {@code cluster-node-timeout} in milliseconds. */
    public void setChecks(Supplier<List<Finding>> found, Supplier<OptionalLong> timeoutMillis) {
        findings = found;
        nodeTimeout = timeoutMillis;
    }

    /** Sets the source of each node's {@code maxmemory} in bytes, which is 0 without a limit or if it is unknown. */
    public void setMemoryLimits(ToLongFunction<NodeId> source) {
        memoryLimit = source;
    }

    /** Sorts or scrolls the rows, or chooses among the masters of Sentinels. */
    public void choose(RowChoice choice) {
        rows = choice;
    }

    /** Scrolls the rows down by so many lines. */
    public void scroll(int lines) {
        // several turns of the wheel can come between two frames
        Optional.ofNullable(cachedScene)
                .flatMap(last -> scene(last.viewport()).rows())
                .ifPresent(shown -> rows = shown.scrolledBy(lines));
    }

    /** Brings a node into view when it has just been selected, wherever that was done. */
    private void revealSelection() {
        Optional<NodeId> selected = selection.node().get();
        if (cachedScene == null || revealed.equals(selected)) {
            return;
        }
        revealed = selected;
        LiveScene last = cachedScene.scene();
        if (selected.isPresent() && last.actor(selected.get()).isEmpty()) {
            rows = RowChoice.DEFAULT;
        } else if (rows.revealed().isPresent()) {
            rows = last.rows().map(shown -> shown.scrolledBy(0)).orElse(rows);
        }
        rows = rows.revealing(selected);
    }

    /** Sets the source of the slot readings, which is empty unless the user has selected a heat map. */
    public void setHeat(Supplier<Optional<SlotReadings>> source) {
        heat = source;
    }

    /** Moves the nodes on their way to the other layout. Call it before {@link #scene} in each frame. */
    void turnAt(long wallMicros) {
        double progress = turn.progress(selection.picture().get().isRing(), wallMicros);
        turned = reduceMotion.get() ? 1 : progress;
    }

    /** The scene at the window's moment: the same object as long as it would look the same. */
    public LiveScene scene(Viewport viewport) {
        if (!watched.equals(moment.deployment().get())) {
            watched = moment.deployment().get();
            news = watched.map(shown -> new NewsHistory(shown.timeline()));
            revealed = selection.node().get();
            rows = RowChoice.DEFAULT.revealing(revealed);
            zoomed.set(Focus.ALL_SLOTS);
        }
        revealSelection();
        Focus focus = new Focus(
                selection.node().get(),
                hovered.get(),
                selection.host().get(),
                selection.whatIfHosts().get(),
                selection.slots().get(),
                selection.slot().get(),
                zoomed.get(),
                moment.live().get() ? planned.get() : Optional.empty(),
                waiting.get(),
                byHost.get(),
                rows,
                heat.get(),
                // these modes stop at a promotion, which would freeze the ribbon at the dead master
                reduceMotion.get()
                        || moment.explains()
                        || moment.restsAtEvent()
                        || moment.live().get() && !moment.playing().get(),
                selection.picture().get(),
                turned);
        CachedScene last = cachedScene;
        if (last == null || !last.focus().equals(focus) || !last.viewport().equals(viewport) || isOutdated(last)) {
            Moment now = gather();
            Hearsay hearsay = news.map(history -> Hearsay.of(history, now, focus.picture()))
                    .orElse(Hearsay.NONE);
            last = new CachedScene(new LiveScene(now, hearsay, focus, viewport), now, focus, viewport);
            cachedScene = last;
        }
        return last.scene();
    }

    private boolean isOutdated(CachedScene last) {
        Moment before = last.moment();
        long now = moment.timeMicros().get();
        if (shownSnapshot != moment.snapshot().get()
                || !before.moving().equals(moves.get())
                || !before.findings().equals(findings.get())) {
            return true;
        }
        if (now == before.nowMicros()) {
            return false;
        }
        if (now < before.nowMicros() || !moment.playing().get() || last.scene().isSwinging()) {
            return true;
        }
        boolean areMany = last.scene().actors().size() > Layout.MAX_RING;
        boolean hasNews = last.scene().actors().size() <= Layout.MAX_BY_HOST
                && moment.timeline()
                        .filter(past ->
                                !past.beliefs(before.nowMicros() + 1, now + 1).isEmpty())
                        .isPresent();
        if (hasNews || !areMany && !events(before.nowMicros() + 1, now).isEmpty()) {
            return true;
        }
        long tick = areMany ? COARSE_TICK_MICROS : TICK_MICROS;
        return Math.floorDiv(now, tick) != Math.floorDiv(before.nowMicros(), tick)
                && (last.scene().showsStopwatch()
                        || !events(before.nowMicros() - NOTED_MICROS, now).isEmpty());
    }

    private List<TraceEvent> events(long fromMicros, long nowMicros) {
        return moment.timeline()
                .map(past -> past.events(fromMicros, nowMicros + 1))
                .orElse(List.of());
    }

    private Moment gather() {
        DeploymentSnapshot snapshot = moment.snapshot().get();

        shownSnapshot = snapshot;
        long now = moment.timeMicros().get();

        Moment base =
                watched.map(shown -> Moment.of(shown, now, moment.shards())).orElse(Moment.NONE);
        Map<NodeId, Long> limits = new HashMap<>();
        snapshot.topology().masters().forEach(master -> limits.put(master.id(), memoryLimit.applyAsLong(master.id())));
        return base.with(limits, findings.get(), nodeTimeout.get(), moves.get());
    }

    /**
     * Builds the animation of the latest scene at the displayed moment.
     *
     * @param stepWords supplies the label of the one message that is shown when a simulation is paused after a single step
     */
    public Motion motion(Function<Particle, String> stepWords) {
        CachedScene last = Objects.requireNonNull(cachedScene, "No scene was made yet");
        long now = moment.timeMicros().get();
        Motion motion = new Motion(last.scene(), now);
        if (!reduceMotion.get()) {
            motion.addMigratingKeys();
        }
        motion.addReplication(!reduceMotion.get() && !isIdle());
        motion.addFollowedKey();
        Optional<Particle> step = step();
        if (step.isPresent()) {
            motion.addMessage(step.get(), stepWords.apply(step.get()));
        } else if (!isIdle()) {
            MessageSource.DisplayOptions options = new MessageSource.DisplayOptions(
                    hovered.get().or(selection.node()::get), hidden, reduceMotion.get());
            moment.timeline().ifPresent(past -> messages.addTo(motion, past, moment.messageMicros(), options));
        }
        return motion;
    }

    /** The message that a simulation has just sent or delivered, if it is paused after that step. */
    private Optional<Particle> step() {
        boolean isPaused = moment.live().get()
                // a slowed election and an explained step keep all their messages
                && (!moment.waiting().get() || moment.explains())
                && moment.explainedStep().isEmpty()
                && moment.clock().filter(clock -> clock.speed() == 0).isPresent();
        return moment.timeline()
                .filter(any -> isPaused)
                .flatMap(past -> MessageSource.step(past, moment.timeMicros().get()));
    }

    /** Whether messages are left out to save CPU, because the window watches real servers live and unattended. Any change ends this. */
    private boolean isIdle() {
        return moment.unattended().get()
                && moment.live().get()
                && moment.deployment().get().flatMap(Deployment::remote).isPresent();
    }

    /** Selects the nearest node in a direction from the selected one (dx, dy: -1, 0 or 1), or the first when none is selected. */
    public void moveSelection(int dx, int dy) {
        Optional.ofNullable(cachedScene).map(CachedScene::scene).ifPresent(scene -> {
            Layout layout = scene.layout();
            Optional<Layout.Spot> current = selection.node().get().flatMap(layout::spot);
            Optional<NodeId> next = current.isEmpty()
                    ? layout.byId().keySet().stream().findFirst()
                    : dy != 0 && scene.rows().isPresent()
                            ? scene.rows().get().beyond(current.get().id(), dy)
                            : layout.neighbour(current.get(), dx, dy);
            next.ifPresent(id -> selection.node().set(next));
        });
    }
}
