package org.clusterarium.views.keyspace;

import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyOrigin;
import org.clusterarium.model.keyspace.KeyReport;
import org.clusterarium.model.keyspace.KeySource;
import org.clusterarium.model.keyspace.ReadingProgress;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.jspecify.annotations.Nullable;

/** Analyses which keys use the deployment's memory. The keys are read on request and compared with the previous reading. */
public final class KeySpaceViewModel {
    private final MomentViewModel moment;
    private final Executor windowThread;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.NOTHING);
    private @Nullable Reading reading;

    /** Where the keys of the state come from. After a failed reading, this is not the origin of that reading. */
    private @Nullable KeyOrigin shownOrigin;

    /**
     * The state of the analysis.
     *
     * @param keys the result of the last reading
     * @param isOfFiles whether the keys come from files. The deployment may have other keys of the same names.
     * @param before the result of the previous reading, if there was one of the same servers
     * @param isReading whether a reading is in progress
     * @param failure why the last reading failed
     */
    public record State(
            Optional<KeyInventory> keys,
            boolean isOfFiles,
            Optional<KeyReport> before,
            boolean isReading,
            Optional<Throwable> failure) {
        static final State NOTHING = new State(Optional.empty(), false, Optional.empty(), false, Optional.empty());

        private State with(boolean reads, Optional<Throwable> why) {
            return new State(keys, isOfFiles, before, reads, why);
        }
    }

    public KeySpaceViewModel(MomentViewModel moment, Executor windowThread) {
        this.moment = moment;
        this.windowThread = windowThread;
        moment.deployment().subscribe(shown -> {
            cancel();
            reading = null;
            state.set(State.NOTHING);
        });
    }

    public ReadOnlyObjectProperty<State> state() {
        return state.getReadOnlyProperty();
    }

    /** Whether the keys come from Java nodes. Their sizes are still estimated for a real server. */
    boolean isOfLab() {
        return !state.get().isOfFiles()
                && moment.deployment().get().flatMap(Deployment::lab).isPresent();
    }

    /** Starts reading the keys; the previous result stays until the new one arrives. */
    public void read(KeyOrigin origin) {
        moment.inspection().ifPresent(port -> {
            cancel();
            Reading next = new Reading();
            Optional<KeyReport> before = state.get()
                    .keys()
                    .filter(known -> origin.equals(shownOrigin))
                    .filter(known -> known.sources().stream().allMatch(KeySource::isComplete))
                    .map(KeyInventory::report);
            reading = next;
            state.set(state.get().with(true, Optional.empty()));
            port.keySpace(origin, next)
                    .whenComplete((keys, failure) -> windowThread.execute(() -> {
                        if (reading == next) {
                            shownOrigin = failure == null ? origin : shownOrigin;
                            state.set(
                                    failure == null
                                            ? new State(
                                                    Optional.of(keys),
                                                    origin instanceof KeyOrigin.Files,
                                                    before,
                                                    false,
                                                    Optional.empty())
                                            : state.get().with(false, Optional.of(failure)));
                        }
                    }));
        });
    }

    /** Ends the reading soon; what was read until then is the result. */
    public void cancel() {
        if (reading != null) {
            reading.isWanted = false;
        }
    }

    /** The progress of the reading; empty before it has begun. */
    public Optional<ReadingProgress.ReadPosition> place() {
        return Optional.ofNullable(reading).map(now -> now.place);
    }

    private static final class Reading implements ReadingProgress {

        private volatile @Nullable ReadPosition place;
        private volatile boolean isWanted = true;

        @Override
        public void reached(ReadPosition now) {
            place = now;
        }

        @Override
        public boolean isWanted() {
            return isWanted;
        }
    }
}
