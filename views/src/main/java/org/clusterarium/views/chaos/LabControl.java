package org.clusterarium.views.chaos;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.SimulationClock;
import org.clusterarium.views.moment.MomentViewModel;

/** The views' access to the lab: checks whether faults are possible, injects them, and reports the ones that failed. */
public final class LabControl {
    /** Why no fault can be injected now. */
    public enum Obstacle {
        NO_DEPLOYMENT,
        NOT_A_LAB,
        NOT_LIVE
    }

    private final MomentViewModel moment;
    private final Executor windowThread;
    private final BiConsumer<Optional<Fault>, String> onFailure;
    private final PlacementRepair placement;

    /** @param onFailure called on the window's thread with the fault that could not be injected, or none for a fail back, and the reason */
    public LabControl(MomentViewModel moment, Executor windowThread, BiConsumer<Optional<Fault>, String> onFailure) {
        this.moment = moment;
        this.windowThread = windowThread;
        this.onFailure = onFailure;
        placement = new PlacementRepair(
                moment, windowThread, failure -> onFailure.accept(Optional.empty(), Failures.message(failure)));
    }

    MomentViewModel moment() {
        return moment;
    }

    /** Why no fault can be injected now; empty if faults can be injected. */
    public Optional<Obstacle> obstacle() {
        Optional<Deployment> deployment = moment.deployment().get();
        if (deployment.isEmpty()) {
            return Optional.of(Obstacle.NO_DEPLOYMENT);
        }
        if (deployment.get().lab().isEmpty()) {
            return Optional.of(Obstacle.NOT_A_LAB);
        }
        return moment.live().get() ? Optional.empty() : Optional.of(Obstacle.NOT_LIVE);
    }

    /** Whether the lab that is shown supports the fault. */
    public boolean isPossible(Fault fault) {
        return moment.deployment()
                .get()
                .filter(deployment -> fault.isPossibleIn(deployment.kind()))
                .isPresent();
    }

    /** Makes the first masters masters again as soon as all nodes are back, unless a fault comes before. Does nothing while there is an obstacle. */
    public void failBack() {
        if (obstacle().isEmpty()) {
            placement.begin();
            moment.resumeSimulation();
        }
    }

    /** Injects a fault without waiting; does nothing while there is an obstacle, or if this kind of deployment cannot carry it out. */
    public void inject(Fault fault) {
        if (obstacle().isPresent()) {
            return;
        }
        Optional<Lab> lab = moment.deployment()
                .get()
                .filter(deployment -> fault.isPossibleIn(deployment.kind()))
                .flatMap(Deployment::lab);
        if (fault.healedBy().isPresent()) {
            placement.cancel();
        }
        lab.ifPresent(port -> port.inject(fault).whenComplete((done, failure) -> {
            if (failure == null) {
                windowThread.execute(this::showEffect);
            } else {
                windowThread.execute(() -> onFailure.accept(Optional.of(fault), Failures.message(failure)));
            }
        }));
    }

    /** Lets a paused simulation run until its next snapshot. The picture would otherwise show a killed host as up. */
    private void showEffect() {
        moment.deployment()
                .get()
                .ifPresent(shown -> moment.advance(clock -> {
                    // the mode that explains steps would take a running clock for the end of the pause
                    if (clock.speed() == 0 && !moment.explains()) {
                        clock.runTo(shown.nowMicros() + SimulationClock.POLL_DURATION_MICROS);
                    }
                }));
    }
}
