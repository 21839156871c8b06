package org.clusterarium.views.migration;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import javafx.util.Subscription;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Migration;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.MigrationStatus.Phase;
import org.clusterarium.model.migration.Migrations;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.views.control.Changes;

/** A migration that was started, and its switches. Belongs to the window's thread. */
final class RunningMigrationViewModel {
    private static final long PACE_MICROS = 500_000;
    private static final long SECOND_MICROS = 1_000_000;
    /** The number of keys is an estimate, so a bar is full only when its phase is over. */
    private static final double MAX_UNFINISHED_SHARE = 0.99;

    /**
     * What is computed from several statuses.
     *
     * @param copied 0 … 1
     * @param compared 0 … 1
     */
    record Figures(double copied, double compared, long bytesPerSecond) {}

    /** What the user has asked for, and the migration has not done yet. */
    enum Action {
        NONE,
        SWITCH,
        STOP
    }

    private final Migration migration;
    private final Migrations.Sides sides;
    private final List<Inventory> inventories;
    private final PendingTask awaited;
    private final ReadOnlyObjectWrapper<MigrationStatus> status;
    private final ObjectProperty<Figures> figures = new SimpleObjectProperty<>(new Figures(0, 0, 0));
    private final ObjectProperty<Action> requestedAction = new SimpleObjectProperty<>(Action.NONE);
    private final ReadOnlyObjectWrapper<Optional<MigrationPreview>> plan =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final StringProperty redirect = new SimpleStringProperty("");
    private final ObservableSet<Notice.Kind> accepted = FXCollections.observableSet(EnumSet.noneOf(Notice.Kind.class));
    /** The redirect commands, by the name of the side they lead to. The command of one direction must never run for the other. */
    private final Map<String, String> redirects = new HashMap<>();

    private long sinceReadMicros;
    private long sinceRateMicros;
    private long bytesBefore;

    RunningMigrationViewModel(
            Migration migration, Migrations.Sides sides, MigrationPreview preview, PendingTask awaited) {
        this.migration = migration;
        this.sides = sides;
        this.inventories = List.of(preview.from(), preview.to());
        this.awaited = awaited;
        status = new ReadOnlyObjectWrapper<>(migration.status());
        read();
        awaited.whenDone(migration.ended(), done -> read(), failure -> read());
    }

    void pulse(long elapsedWallMicros) {
        sinceReadMicros += elapsedWallMicros;
        sinceRateMicros += elapsedWallMicros;
        if (sinceReadMicros >= PACE_MICROS) {
            read();
        }
    }

    private void read() {
        sinceReadMicros = 0;
        MigrationStatus now = migration.status();
        Figures before = figures.get();
        long rate = before.bytesPerSecond();
        if (sinceRateMicros >= SECOND_MICROS) {
            rate = (now.writtenBytes() - bytesBefore) * SECOND_MICROS / sinceRateMicros;
            bytesBefore = now.writtenBytes();
            sinceRateMicros = 0;
        }
        status.set(now);
        figures.set(
                switch (now.phase()) {
                    case COPYING -> new Figures(share(now.copiedKeys(), now), 0, rate);
                    case COMPARING -> new Figures(1, share(now.comparison().keys(), now), rate);
                    case FOLLOWING -> new Figures(1, 1, rate);
                    case CONNECTING, SWITCHING, PAUSED -> new Figures(before.copied(), before.compared(), rate);
                    case STOPPED, FAILED -> new Figures(before.copied(), before.compared(), 0);
                });
        if (hasEnded()) {
            requestedAction.set(Action.NONE);
            plan.set(Optional.empty());
        }
    }

    private static double share(long keys, MigrationStatus now) {
        return Math.min(MAX_UNFINISHED_SHARE, keys / (double) Math.max(1, now.sourceKeys()));
    }

    /** Calls back at once, and after each change. */
    Subscription subscribe(Runnable changed) {
        return Changes.follow(changed, status, figures, requestedAction, plan, awaited.work());
    }

    ReadOnlyObjectProperty<MigrationStatus> status() {
        return status.getReadOnlyProperty();
    }

    Figures figures() {
        return figures.get();
    }

    Action requestedAction() {
        return requestedAction.get();
    }

    /** Both sides as they were at the start. They keep their order after a switch. */
    List<Inventory> inventories() {
        return inventories;
    }

    boolean hasEnded() {
        return status.get().phase() == Phase.STOPPED || status.get().phase() == Phase.FAILED;
    }

    boolean isPaused() {
        return status.get().phase() == Phase.PAUSED;
    }

    /** Whether a switch is asked for or under way. */
    boolean isSwitching() {
        return requestedAction.get() == Action.SWITCH || status.get().phase() == Phase.SWITCHING;
    }

    /** Whether the next switch leads to where the applications were at first. */
    boolean isSwitchBack() {
        return status.get().switches() % 2 == 1;
    }

    boolean canPause() {
        return !hasEnded() && requestedAction.get() == Action.NONE;
    }

    void togglePause() {
        if (canPause()) {
            migration.pause(!isPaused());
            read();
        }
    }

    void limit(OperationPace pace) {
        migration.limit(pace.keysPerSecond());
    }

    boolean canCompare() {
        return status.get().phase() == Phase.FOLLOWING && requestedAction.get() == Action.NONE;
    }

    void compare() {
        migration.compare();
        read();
    }

    void stop() {
        requestedAction.set(Action.STOP);
        plan.set(Optional.empty());
        migration.stop();
        read();
    }

    boolean canPlanSwitch() {
        return canPause() && !isPaused() && awaited.isIdle();
    }

    /** Prepares a switch for confirmation. It inspects both sides again, because permissions and users may have changed since the start. */
    void planSwitch() {
        if (canPlanSwitch()) {
            awaited.await(
                    PendingTask.Work.LOOK,
                    sides.inspect(),
                    outlook -> {
                        redirect.set(
                                redirects.getOrDefault(outlook.preview().to().name(), ""));
                        accepted.clear();
                        plan.set(Optional.of(outlook.preview()).filter(any -> canPause()));
                    },
                    failure -> {});
        }
    }

    /** The switch that waits for the user's answer. */
    ReadOnlyObjectProperty<Optional<MigrationPreview>> plan() {
        return plan.getReadOnlyProperty();
    }

    /** The shell command that sends the applications to the other side; empty for none. */
    StringProperty redirect() {
        return redirect;
    }

    /** The risks of the planned switch that the user has accepted. */
    ObservableSet<Notice.Kind> accepted() {
        return accepted;
    }

    boolean canSwitch() {
        return canPlanSwitch()
                && plan.get()
                        .filter(shown -> shown.switchRisks().stream()
                                .allMatch(risk -> accepted.contains(risk.kind().acceptedAs())))
                        .isPresent();
    }

    void cancelSwitch() {
        plan.set(Optional.empty());
    }

    void switchOver() {
        if (!canSwitch()) {
            return;
        }
        String command = redirect.get().strip();
        redirects.put(plan.get().orElseThrow().to().name(), command);
        requestedAction.set(Action.SWITCH);
        plan.set(Optional.empty());
        awaited.whenDone(migration.switchOver(command, Set.copyOf(accepted)), done -> switched(), failure -> {
            switched();
            // do not report the error of a failed migration here: its status already shows it
            if (!(failure instanceof CancellationException) && status.get().phase() != Phase.FAILED) {
                awaited.fail(failure);
            }
        });
    }

    private void switched() {
        read();
        if (requestedAction.get() == Action.SWITCH) {
            requestedAction.set(Action.NONE);
        }
    }
}
