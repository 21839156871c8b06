package org.clusterarium.views.slotmap;

import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.SlotGauge;
import org.clusterarium.model.watch.SlotReadings;
import org.clusterarium.views.moment.MomentViewModel;

/** By what the slot map is coloured. Looks at the deployment's gauge only while it is coloured by what slots hold, live and not paused. Needs no toolkit. */
public final class HeatViewModel {
    /** Time between two refreshes. Figures grow by a few slots at a time, and each refresh colours the whole map anew. */
    static final long REFRESH_MICROS = 300_000;

    private final MomentViewModel moment;
    private final ObjectProperty<Measure> measure = new SimpleObjectProperty<>(Measure.SLOTS);
    private final BooleanProperty paused = new SimpleBooleanProperty();
    private final ReadOnlyObjectWrapper<Optional<SlotHeat>> heat = new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Deployment> lookedAt = Optional.empty();
    private long refreshedMicros;

    /** Why the map is not coloured by what slots hold though it was asked for. */
    enum Obstacle {
        /** What slots held is not recorded: only the present can be measured. */
        LIVE_ONLY,
        /** There is no node to ask, or there are no slots. */
        NOT_MEASURED
    }

    HeatViewModel(MomentViewModel moment) {
        this.moment = moment;
        measure.subscribe(() -> {
            paused.set(false);
            heat.set(Optional.empty());
            refreshedMicros = 0;
        });
    }

    /** {@link Measure#SLOTS} colours by owner. */
    public ObjectProperty<Measure> measure() {
        return measure;
    }

    /** Whether the servers are left alone; what was measured stays. */
    public BooleanProperty paused() {
        return paused;
    }

    /** What slots hold; empty while the map is coloured by owner, and where nothing can be told. */
    ReadOnlyObjectProperty<Optional<SlotHeat>> heat() {
        return heat.getReadOnlyProperty();
    }

    boolean isByOwner() {
        return measure.get() == Measure.SLOTS;
    }

    Optional<Obstacle> obstacle() {
        if (isByOwner()) {
            return Optional.empty();
        }
        if (gauge().isEmpty()) {
            return Optional.of(moment.isRecording() ? Obstacle.LIVE_ONLY : Obstacle.NOT_MEASURED);
        }
        return moment.live().get() ? Optional.empty() : Optional.of(Obstacle.LIVE_ONLY);
    }

    private Optional<SlotGauge> gauge() {
        return moment.deployment().get().flatMap(Deployment::slotGauge);
    }

    /** What the slots hold, for a view that asks with every frame; empty while that is not wanted, or cannot be told. */
    public Optional<SlotReadings> look() {
        pulse();
        return heat.get().map(SlotHeat::readings);
    }

    /** Called once per frame. */
    void pulse() {
        if (!moment.deployment().get().equals(lookedAt)) {
            lookedAt = moment.deployment().get();
            heat.set(Optional.empty());
            refreshedMicros = 0;
        }
        if (isByOwner()) {
            return;
        }
        if (obstacle().isPresent()) {
            heat.set(Optional.empty());
            refreshedMicros = 0;
            return;
        }
        long now = moment.timeMicros().get();
        if (!paused.get() && now - refreshedMicros >= REFRESH_MICROS) {
            refreshedMicros = now;
            gauge().map(gauge -> gauge.look(measure.get()))
                    .filter(readings -> heat.get()
                            .filter(shown -> shown.readings() == readings)
                            .isEmpty())
                    .ifPresent(readings -> heat.set(Optional.of(
                            SlotHeat.of(readings, moment.snapshot().get().topology()))));
        }
    }
}
