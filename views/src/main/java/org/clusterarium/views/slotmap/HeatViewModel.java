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

/** The model of the slot map's colouring. It polls the deployment's slot gauge only while a heat measure is selected, live and not paused. Needs no UI toolkit. */
public final class HeatViewModel {
    /** Time between two refreshes. Readings arrive a few slots at a time, and each refresh recolours the whole map. */
    static final long REFRESH_MICROS = 300_000;

    private final MomentViewModel moment;
    private final ObjectProperty<Measure> measure = new SimpleObjectProperty<>(Measure.SLOTS);
    private final BooleanProperty paused = new SimpleBooleanProperty();
    private final ReadOnlyObjectWrapper<Optional<SlotHeat>> heat = new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Deployment> polledDeployment = Optional.empty();
    private long refreshedMicros;

    /** Why the requested heat map cannot be shown. */
    enum Obstacle {
        /** Slot readings are not recorded: only the present can be measured. */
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

    /** The selected measure; {@link Measure#SLOTS} colours by owner. */
    public ObjectProperty<Measure> measure() {
        return measure;
    }

    /** Whether measuring is paused. The servers are then not queried, and the last readings stay. */
    public BooleanProperty paused() {
        return paused;
    }

    /** The heat map's data; empty while the map is coloured by owner, or if no readings are available. */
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

    /** Refreshes the slot readings if due, and returns them. For views that call it every frame; empty if no heat map is selected or available. */
    public Optional<SlotReadings> poll() {
        pulse();
        return heat.get().map(SlotHeat::readings);
    }

    /** Called once per frame. */
    void pulse() {
        if (!moment.deployment().get().equals(polledDeployment)) {
            polledDeployment = moment.deployment().get();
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
            gauge().map(gauge -> gauge.poll(measure.get()))
                    .filter(readings -> heat.get()
                            .filter(shown -> shown.readings() == readings)
                            .isEmpty())
                    .ifPresent(readings -> heat.set(Optional.of(
                            SlotHeat.of(readings, moment.snapshot().get().topology()))));
        }
    }
}
