package org.clusterarium.views.moment;

import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.model.trace.ShownMoments;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.scene.SlowMotion;
import org.clusterarium.views.scene.StepPace;

/**
 * The moment that the whole window shows. Live means that the moment follows the deployment's clock; otherwise it is paused or runs at a speed through the recorded
 * past. Every view draws a function of {@link #timeMicros()} and the timeline. A recording has no present: it is never live, begins with its replay, and pauses at
 * its end. The user also controls a simulation's clock: it runs at the chosen speed, and stops while paused or while its past is shown.
 */
public final class MomentViewModel {
    /** The clock of a simulation of more nodes moves in jerks: to poll them takes longer than many frames. */
    private static final int MANY_NODES = 100;

    /** The window lags behind such a simulation by this much wall time, to smooth its jerks. */
    private static final double LAG_MICROS = 500_000;

    private final ObjectProperty<Optional<Deployment>> deployment = new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyLongWrapper timeMicros = new ReadOnlyLongWrapper();
    private final ReadOnlyObjectWrapper<DeploymentSnapshot> snapshot =
            new ReadOnlyObjectWrapper<>(DeploymentSnapshot.EMPTY);
    private final BooleanProperty live = new SimpleBooleanProperty(true);
    private final BooleanProperty playing = new SimpleBooleanProperty(true);
    private final BooleanProperty unattended = new SimpleBooleanProperty();
    private final DoubleProperty speed = new SimpleDoubleProperty(1);

    private final BooleanProperty slowsElections = new SimpleBooleanProperty();
    private final ReadOnlyBooleanWrapper waiting = new ReadOnlyBooleanWrapper();
    private long messageMicros;
    private long eventMicros = Long.MIN_VALUE;
    private long latestShownMicros;
    private Optional<StepPlayback> explanation = Optional.empty();

    private Optional<ShardHistory> shards = Optional.empty();
    private final LostWriteCounts lostWrites = new LostWriteCounts();

    public MomentViewModel() {
        deployment.addListener((observable, before, after) -> {
            before.filter(any -> explainedStep().isPresent())
                    .flatMap(Deployment::clock)
                    .ifPresent(time -> time.run(1));
            // a lesson that starts again has a new simulation, and the teacher still wants its steps
            explanation = explanation.filter(any ->
                    after.isEmpty() || clock().filter(time -> time.speed() == 1).isPresent());
            explainFromPresent();
            latestShownMicros = 0;

            shards = after.map(chosen -> new ShardHistory(chosen.timeline()));
            snapshot.set(DeploymentSnapshot.EMPTY);
            timeMicros.set(0);
            if (isRecording()) {
                speed.set(1);
                playFromStart();
            } else {
                live.set(true);
                // a simulation goes on as fast as it did when it was left
                speed.set(clock().map(SimulationClock::speed)
                        .filter(now -> now > 0 && !now.isInfinite())
                        .orElse(1.0));
                playing.set(true);
                pulse(0);
            }
        });
    }

    /** The deployment in the window, empty before one is chosen. */
    public ObjectProperty<Optional<Deployment>> deployment() {
        return deployment;
    }

    /** The moment shown, on the deployment's clock. Changes once per frame while playing. */
    public ReadOnlyLongProperty timeMicros() {
        return timeMicros.getReadOnlyProperty();
    }

    /** Whether the moment waits for the messages of an election, as {@link SlowMotion} says. The present of real servers waits only for Sentinels. */
    public BooleanProperty slowsElections() {
        return slowsElections;
    }

    /** Plays at normal speed from now on, and pauses at each of these steps. */
    public void explain(StepPlayback.StepTimes steps) {
        play(1);
        explanation = Optional.of(new StepPlayback(steps, timeMicros.get()));
    }

    private void explainFromPresent() {
        deployment.get().ifPresent(shown -> explanation.ifPresent(steps -> steps.restartAt(shown.nowMicros())));
    }

    Optional<StepPlayback> explanation() {
        return explanation;
    }

    /** Ends {@link #explain}. */
    public void stopExplaining() {
        explanation = Optional.empty();
    }

    public boolean explains() {
        return explanation.isPresent();
    }

    /** The step at which playback is paused, so that the user can read its explanation. */
    public Optional<StepPace.Step> explainedStep() {
        return explanation.flatMap(StepPlayback::pausedStep);
    }

    /** Whether the picture lags behind a moment of the deployment's clock, and has never shown it or a later one. */
    public boolean hasYetToShow(long micros) {
        return (!live.get() || waiting.get() || explains()) && latestShownMicros < micros;
    }

    /** Whether the moment is behind the messages of an election now. */
    public ReadOnlyBooleanProperty waiting() {
        return waiting.getReadOnlyProperty();
    }

    /** Whether the deployment is so large that its story takes about a frame to build. Views then update their texts less often. */
    public boolean hasManyNodes() {
        return snapshot.get().nodes().size() > MANY_NODES;
    }

    /** Whether a millisecond matters: playback is paused, or waits for an election. Otherwise a text may be a tenth of a second old. */
    public boolean isExact() {
        return !playing.get() || waiting.get();
    }

    /** The time at which labelled messages are drawn, on the deployment's clock. It is the moment, or a few seconds later in an election. */
    public long messageMicros() {
        return messageMicros;
    }

    /** The snapshot in force at the moment. */
    public ReadOnlyObjectProperty<DeploymentSnapshot> snapshot() {
        return snapshot.getReadOnlyProperty();
    }

    public BooleanProperty live() {
        return live;
    }

    /** Whether the window was not touched for a minute, and nothing has happened in it. */
    public BooleanProperty unattended() {
        return unattended;
    }

    /** False while time is paused, live or not. */
    public BooleanProperty playing() {
        return playing;
    }

    /** Microseconds of deployment time per microsecond of wall time during replay, e.g. 0.25 for slow motion. */
    public DoubleProperty speed() {
        return speed;
    }

    public Optional<Timeline> timeline() {
        return deployment.get().map(Deployment::timeline);
    }

    /** The work that can be done on the deployment; empty without servers to work on. */
    public Optional<Operations> operations() {
        return deployment.get().flatMap(Deployment::operations);
    }

    /** Reads the servers of the deployment; empty if there are none. */
    public Optional<Inspection> inspection() {
        return deployment.get().flatMap(Deployment::inspection);
    }

    /** What the connection may do; without a deployment nothing can be changed. */
    public ConnectionMode mode() {
        return deployment.get().map(Deployment::mode).orElse(ConnectionMode.OBSERVE);
    }

    /** Whether the user has labelled the connection PROD. */
    public boolean isProduction() {
        return deployment
                .get()
                .flatMap(Deployment::remote)
                .filter(remote -> remote.settings().label() == ConnectionLabel.PROD)
                .isPresent();
    }

    /** The deployment's name in confirmation prompts: "shop (PROD)" for production, otherwise its name. Empty before one is chosen. */
    public String labelledName() {
        String name = deployment.get().map(Deployment::name).orElse("");
        return isProduction() ? name + " (" + ConnectionLabel.PROD + ")" : name;
    }

    /** The shard numbers at the moment shown; every view colours nodes and slots by them. */
    public ShardNumbering shards() {
        return shardsAt(snapshot.get().timeMicros());
    }

    /** Returns the numbering of the shards at another moment of the timeline; see {@link #shards()}. */
    public ShardNumbering shardsAt(long timeMicros) {
        return shards.map(history -> history.at(timeMicros)).orElse(ShardNumbering.EMPTY);
    }

    /** How fast slots migrate in this deployment, for estimates. */
    public MoveRates moveRates() {
        return deployment.get().map(Deployment::moveRates).orElse(MoveRates.DEFAULT);
    }

    /** Whether a recording is shown, which has no present. */
    public boolean isRecording() {
        return deployment
                .get()
                .filter(chosen -> chosen.kind() == DeploymentKind.RECORDING)
                .isPresent();
    }

    /** Whether the recording comes from the history of a deployment, to whose present {@link #goLive} leads. */
    public boolean isPast() {
        return deployment
                .get()
                .filter(chosen -> !chosen.present().equals(chosen))
                .isPresent();
    }

    /** The clock of a simulation, empty for all else. */
    public Optional<SimulationClock> clock() {
        return deployment.get().flatMap(Deployment::clock);
    }

    /** Whether there is something to come from the moment shown: in the past, or in the present of a simulation. */
    public boolean hasFuture() {
        return !live.get() || clock().isPresent();
    }

    /** Follows the present again; a recording pauses at its end instead. */
    public void goLive() {
        if (isPast()) {
            deployment.set(deployment.get().map(Deployment::present));
        } else if (isRecording()) {
            seek(Long.MAX_VALUE);
        } else {
            if (!live.get()) {
                explainFromPresent();
            }
            followPresent(1);
        }
    }

    /** Lets a paused simulation run again, because its nodes answer only while its time goes by. Does nothing else. */
    public void resumeSimulation() {
        if (live.get() && clock().isPresent() && !playing.get()) {
            togglePlaying();
        }
    }

    private void followPresent(double presentSpeed) {
        explanation.filter(any -> live.get()).ifPresent(StepPlayback::cancelPause);
        live.set(true);
        playing.set(true);
        speed.set(presentSpeed);
        clock().ifPresent(time -> time.run(presentSpeed));
        pulse(0);
    }

    /**
     * Plays at a speed. While live, only a simulation can run at a speed other than 1.
     *
     * @param wanted deployment time per wall time, or {@link SimulationClock#AS_FAST_AS_POSSIBLE}
     */
    public void play(double wanted) {
        if (live.get()) {
            followPresent(clock().isPresent() ? wanted : 1);
        } else {
            speed.set(wanted);
            playing.set(true);
        }
    }

    /** Lets {@code until} advance a live simulation's clock to some event, where it pauses. Does nothing in the past, or for other deployments. */
    public void advance(Consumer<SimulationClock> until) {
        if (live.get()) {
            clock().ifPresent(until);
        }
    }

    /** Shows a moment without changing the playback state, to mirror another view model. */
    public void showAt(long micros) {
        deployment
                .get()
                .ifPresent(current -> show(
                        current.timeline(),
                        Math.max(current.timeline().startMicros(), Math.min(micros, current.nowMicros()))));
    }

    /** Shows a moment of a replay whose time the caller keeps. Unlike {@link #showAt}, it waits for the messages of an election. */
    public void playAt(long micros) {
        timeline().ifPresent(timeline -> showPlayback(timeline, micros));
    }

    /** Shows the moment of an event and pauses there. Real servers are only drawn as polls saw them, so the first poll from then on is shown. */
    public void seekEvent(long micros) {
        deployment.get().ifPresent(shown -> {
            long stopped = ShownMoments.afterStops(shown.timeline(), micros);
            seek(
                    shown.remote().isEmpty()
                            ? Math.max(stopped, ShownMoments.afterChanges(shown.timeline(), micros))
                            : ShownMoments.nextPoll(shown.timeline(), stopped, ShownMoments.NEXT_POLL_MICROS)
                                    .orElse(stopped));
            eventMicros = timeMicros.get();
        });
    }

    /** Whether playback rests at the moment that {@link #seekEvent} has chosen, or at the last event of a recording. */
    public boolean restsAtEvent() {
        return !playing.get() && (timeMicros.get() == eventMicros || isAtEndOfRecording());
    }

    private boolean isAtEndOfRecording() {
        return isRecording()
                && timeline()
                        .filter(past -> timeMicros.get() >= past.endMicros())
                        .isPresent();
    }

    /** Shows a past moment and pauses there; it is clamped to the start and end of the timeline. */
    public void seek(long micros) {
        clock().ifPresent(time -> time.run(0));
        timeline().ifPresent(timeline -> {
            live.set(false);
            playing.set(false);
            show(timeline, Math.max(timeline.startMicros(), Math.min(micros, timeline.endMicros())));
            explanation.ifPresent(steps -> steps.restartAt(timeMicros.get() + 1));
        });
    }

    /**
     * Pauses or continues; continuing after a pause of the live view replays from the moment at which it was paused,
     * at the end of a recording from its start.
     */
    public void togglePlaying() {
        explanation.ifPresent(StepPlayback::cancelPause);
        if (live.get() && clock().isPresent()) {
            SimulationClock time = clock().get();
            time.run(time.speed() > 0 ? 0 : speed.get());
            playing.set(time.speed() > 0);
        } else if (live.get()) {
            live.set(false);
            playing.set(false);
        } else if (isAtEndOfRecording() && !playing.get()) {
            playFromStart();
        } else {
            playing.set(!playing.get());
        }
    }

    private void playFromStart() {
        seek(Long.MIN_VALUE);
        playing.set(true);
    }

    /** Called once per frame with the wall time since the last frame. */
    public void pulse(long elapsedWallMicros) {
        deployment.get().ifPresent(current -> {
            if (live.get()) {
                current.clock().ifPresent(time -> playing.set(time.speed() > 0));
            }
            if (explanation.isPresent() && playing.get()) {
                advanceExplanation(current, explanation.get(), elapsedWallMicros);
            } else if (live.get() && explainedStep().isEmpty()) {
                showPlayback(current.timeline(), smoothedLiveMicros(current, elapsedWallMicros));
            } else if (playing.get()) {
                advanceReplay(current, elapsedWallMicros);
            }
        });
    }

    private void advanceExplanation(Deployment current, StepPlayback steps, long elapsedWallMicros) {
        Timeline timeline = current.timeline();
        long targetMicros =
                Math.min(current.nowMicros(), live.get() ? Long.MAX_VALUE : timeMicros.get() + elapsedWallMicros);
        long shown = steps.advance(timeline, targetMicros, elapsedWallMicros);
        boolean isAhead = steps.pausedStep().isPresent() || waiting.get();
        show(timeline, shown, isAhead ? SlowMotion.messageTime(timeline, shown) : shown);
        if (steps.mustPause()) {
            togglePlaying();
        } else if (live.get()) {
            current.clock().ifPresent(steps::hold);
        } else if (shown >= current.nowMicros() && steps.pausedStep().isEmpty()) {
            advanceReplay(current, 0);
        }
    }

    /** The live moment to show. It trails a large running simulation and makes up part of its lag in each frame, so messages keep moving during a long step. */
    private long smoothedLiveMicros(Deployment current, long elapsedWallMicros) {
        long now = current.nowMicros();
        boolean isJerky = hasManyNodes()
                && current.clock().filter(time -> time.speed() > 0).isPresent();
        double remainingLagShare = isJerky && elapsedWallMicros > 0 ? Math.exp(-elapsedWallMicros / LAG_MICROS) : 0;
        return now - (long) (remainingLagShare * Math.max(0, now - timeMicros.get()));
    }

    private void advanceReplay(Deployment current, long elapsedWallMicros) {
        double next = messageMicros + elapsedWallMicros * speed.get();
        if (next < current.nowMicros()) {
            showPlayback(current.timeline(), Math.round(next));
        } else if (current.clock().isPresent()) {
            followPresent(speed.get());
        } else if (isRecording()) {
            seek(Long.MAX_VALUE);
        } else {
            goLive();
        }
    }

    /** Shows a moment reached by playback, slowed during elections. A simulation that is paused in an election keeps its picture, unless a fault is injected. */
    private void showPlayback(Timeline timeline, long micros) {
        boolean isStepping =
                clock().filter(time -> Double.isInfinite(time.speed())).isPresent();
        boolean maySlowDown = playing.get() && !isStepping
                ? speed.get() <= 1
                : waiting.get() && !ShownMoments.hasFault(timeline, timeMicros.get(), micros);
        if (maySlowDown && isSlowed()) {
            // the user may have stepped a simulation further than the messages have come
            long earliest = live.get() && clock().isPresent() ? Math.min(timeMicros.get(), micros) : Long.MIN_VALUE;
            long slowed = SlowMotion.moment(timeline, micros);
            long ofMessages = earliest > slowed ? Math.max(micros, SlowMotion.messageTime(timeline, earliest)) : micros;
            show(timeline, Math.max(earliest, slowed), ofMessages);
        } else {
            show(timeline, micros, micros);
        }
    }

    private boolean isSlowed() {
        // Slow down live real servers only if they have Sentinels, which publish each step with its time.
        // The election of a real cluster is only inferred afterwards.
        boolean isRealPresent =
                live.get() && deployment.get().flatMap(Deployment::remote).isPresent();
        return slowsElections.get()
                && snapshot.get().nodes().size() <= SlowMotion.MAX_NODES
                && (!isRealPresent || !snapshot.get().sentinels().isEmpty());
    }

    private void show(Timeline timeline, long micros) {
        show(timeline, micros, isSlowed() ? SlowMotion.messageTime(timeline, micros) : micros);
    }

    private void show(Timeline timeline, long micros, long ofMessages) {
        messageMicros = ofMessages;
        latestShownMicros = Math.max(latestShownMicros, micros);
        waiting.set(ofMessages > micros);
        snapshot.set(timeline.snapshotAt(micros));
        timeMicros.set(micros);
        lostWrites.note(timeline, snapshot.get());
    }

    /** The lost writes by the last count that the window has shown up to this moment; 0 without one. */
    public long lostBefore() {
        return timeline().map(past -> lostWrites.at(past, timeMicros.get())).orElse(0L);
    }

    /** The topology shown, with each node at the address at which it is asked. */
    public ClusterTopology reachableTopology() {
        return deployment()
                .get()
                .map(Deployment::routes)
                .orElse(AddressMap.EMPTY)
                .reachable(snapshot().get().topology());
    }
}
