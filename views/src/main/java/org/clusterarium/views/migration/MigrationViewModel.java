package org.clusterarium.views.migration;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationRecord;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.Migrations;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.UnusableSideException;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.migration.PendingTask.Work;

/** The steps of a migration: choice, preview, run, finish. It outlives its page and a change of language. Belongs to the window's thread. */
public final class MigrationViewModel {
    /** What the page shows. */
    sealed interface Step {}

    record Choice() implements Step {}

    /**
     * The preview of a migration before its start.
     *
     * @param notices without the risks that were accepted earlier
     * @param stoppedBy the risk that stopped the last run; accepting it is optional, because its cause may be gone
     */
    record Preview(Migrations.Outlook outlook, List<Notice> notices, Optional<Notice> stoppedBy) implements Step {}

    record Running(RunningMigrationViewModel migration) implements Step {}

    /**
     * The confirmation before finishing.
     *
     * @param canReopen whether a switch may have made {@code to} read-only
     */
    record Finishing(String from, String to, boolean canReopen, Step before) implements Step {}

    record Finished(List<Notice> notes) implements Step {}

    private final Migrations port;
    private final PendingTask awaited;
    private final SideChoice source = new SideChoice();
    private final SideChoice target = new SideChoice();
    private final ReadOnlyObjectWrapper<Step> step = new ReadOnlyObjectWrapper<>(new Choice());
    private final ReadOnlyObjectWrapper<List<MigrationRecord>> unfinished = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<RunningMigrationViewModel>> running =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ObservableSet<Notice.Kind> accepted = FXCollections.observableSet();
    private final ObjectProperty<OperationPace> pace = new SimpleObjectProperty<>(OperationPace.FULL);
    private final BooleanProperty reopens = new SimpleBooleanProperty();
    private Optional<Migrations.Sides> sides = Optional.empty();

    /** @param windowThread runs a task later on the thread of the window */
    public MigrationViewModel(Migrations port, Executor windowThread) {
        this.port = port;
        awaited = new PendingTask(windowThread);
        pace.subscribe(now -> running.get().ifPresent(migration -> migration.limit(now)));
    }

    /** Called once per frame, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        running.get().ifPresent(migration -> {
            migration.pulse(elapsedWallMicros);
            var status = migration.status().get();
            if (status.phase() == MigrationStatus.Phase.STOPPED
                    && status.isFinished()
                    && awaited.isIdle()
                    && awaited.problem().get().isEmpty()) {
                disconnect();
                step.set(new Finished(status.notes()));
            }
        });
    }

    /** Preselects the source, unless the user is beyond that step. */
    public void propose(ConnectionSettings from) {
        if (step.get() instanceof Choice && awaited.isIdle()) {
            source.connection.set(Optional.of(from));
        }
    }

    ReadOnlyObjectProperty<Step> step() {
        return step.getReadOnlyProperty();
    }

    PendingTask awaited() {
        return awaited;
    }

    SideChoice source() {
        return source;
    }

    SideChoice target() {
        return target;
    }

    List<ConnectionSettings> connections() {
        return port.connections();
    }

    ReadOnlyObjectProperty<List<MigrationRecord>> unfinished() {
        return unfinished.getReadOnlyProperty();
    }

    /** The migration that was started, also after it has stopped. */
    ReadOnlyObjectProperty<Optional<RunningMigrationViewModel>> running() {
        return running.getReadOnlyProperty();
    }

    /** The risks that the user has ticked in this preview. */
    ObservableSet<Notice.Kind> accepted() {
        return accepted;
    }

    ObjectProperty<OperationPace> pace() {
        return pace;
    }

    /** Reads connections and unfinished migrations again: the user may have changed them elsewhere. */
    void refresh() {
        for (SideChoice side : List.of(source, target)) {
            side.connection.set(named(side.name()));
        }
        awaited.whenDone(port.unfinished(), unfinished::set, awaited::fail);
    }

    private Optional<ConnectionSettings> named(String name) {
        return connections().stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /** Finds a side's saved connection by name, or else by its servers: the command line names a side by its address, and connections can be renamed. */
    Optional<ConnectionSettings> connectionTo(MigrationRecord.Side side) {
        return Stream.concat(
                        named(side.name()).stream(),
                        connections().stream()
                                .filter(one -> !Collections.disjoint(
                                        side.servers(),
                                        one.known().stream()
                                                .map(NodeAddress::hostAndPort)
                                                .toList())))
                .findFirst();
    }

    /** Chooses the sides of an earlier migration, and goes on to the preview unless a production name must be typed. */
    void choose(MigrationRecord earlier) {
        source.connection.set(connectionTo(earlier.from()));
        target.connection.set(connectionTo(earlier.to()));
        preview();
    }

    boolean isSame() {
        return !source.name().isEmpty() && source.name().equals(target.name());
    }

    boolean canPreview() {
        return awaited.isIdle() && source.end().isPresent() && target.end().isPresent() && !isSame();
    }

    void preview() {
        if (canPreview()) {
            sides = Optional.of(
                    port.open(source.end().orElseThrow(), target.end().orElseThrow()));
            loadPreview(Optional.empty());
        }
    }

    /** Shows the preview again for a migration that has stopped or failed. */
    void resume() {
        running.get()
                .filter(migration -> migration.hasEnded() && awaited.isIdle())
                .ifPresent(migration -> loadPreview(migration.status().get().trouble()));
    }

    private void loadPreview(Optional<Notice> trouble) {
        awaited.await(Work.LOOK, sides.orElseThrow().inspect(), outlook -> show(outlook, trouble), this::previewFailed);
    }

    private void show(Migrations.Outlook outlook, Optional<Notice> trouble) {
        Set<Notice.Kind> acceptedEarlier =
                outlook.earlier().map(MigrationRecord::accepted).orElse(Set.of());
        List<Notice> allNotices = outlook.preview().notices();
        accepted.clear();
        step.set(new Preview(
                outlook,
                allNotices.stream()
                        .filter(notice -> !acceptedEarlier.contains(notice.kind()))
                        .toList(),
                trouble.filter(MigrationViewModel::isRisk)
                        .filter(risk -> allNotices.stream()
                                .noneMatch(
                                        notice -> notice.kind() == risk.kind().acceptedAs()))));
    }

    static boolean isRisk(Notice notice) {
        return notice.kind().level() == Notice.Level.RISK;
    }

    private void previewFailed(Throwable failure) {
        if (failure instanceof UnusableSideException side && !side.masters().isEmpty()) {
            SideChoice asked = side.connection().equals(source.name()) ? source : target;
            asked.master.set("");
            asked.masters.set(side.masters());
        }
        if (step.get() instanceof Choice) {
            disconnect();
        }
    }

    /** Whether nothing refuses the migration, and each risk is ticked. */
    boolean canStart() {
        return awaited.isIdle()
                && step.get() instanceof Preview shown
                && shown.notices().stream()
                        .allMatch(notice -> isRisk(notice)
                                ? accepted.contains(notice.kind().acceptedAs())
                                : notice.kind().level() != Notice.Level.REFUSAL);
    }

    void start() {
        if (!canStart() || !(step.get() instanceof Preview shown)) {
            return;
        }
        Migrations.Sides open = sides.orElseThrow();
        awaited.await(
                Work.START,
                open.start(Set.copyOf(accepted), pace.get().keysPerSecond()),
                started -> {
                    RunningMigrationViewModel migration = new RunningMigrationViewModel(
                            started, open, shown.outlook().preview(), awaited);
                    migration.limit(pace.get());
                    running.set(Optional.of(migration));
                    step.set(new Running(migration));
                },
                failure -> {
                    // add the risk to the preview, so that the user can accept it: the sides have changed since
                    if (failure instanceof MigrationException known && isRisk(known.notice())) {
                        step.set(new Preview(
                                shown.outlook(),
                                Stream.concat(Stream.of(known.notice()), shown.notices().stream())
                                        .toList(),
                                shown.stoppedBy()));
                    }
                });
    }

    void askToFinish() {
        if (!awaited.isIdle()) {
            return;
        }
        reopens.set(false);
        Step before = step.get();
        if (before instanceof Running(RunningMigrationViewModel migration) && !migration.isSwitching()) {
            var status = migration.status().get();
            step.set(new Finishing(status.from(), status.to(), status.switches() > 0, before));
        } else if (before instanceof Preview shown) {
            var preview = shown.outlook().preview();
            shown.outlook()
                    .earlier()
                    .ifPresent(record -> step.set(
                            new Finishing(preview.from().name(), preview.to().name(), record.switches() > 0, before)));
        }
    }

    /** Whether finishing makes the deployment that the applications have left writable again. */
    BooleanProperty reopens() {
        return reopens;
    }

    void finish() {
        if (awaited.isIdle() && step.get() instanceof Finishing) {
            awaited.await(
                    Work.FINISH,
                    sides.orElseThrow().finish(reopens.get()),
                    notes -> {
                        disconnect();
                        step.set(new Finished(notes));
                    },
                    failure -> {});
        }
    }

    /** Cancels loading a preview, or goes one step back. It never stops a migration. */
    void back() {
        Work work = awaited.work().get();
        if (work == Work.LOOK) {
            awaited.clear();
            if (step.get() instanceof Choice) {
                disconnect();
            }
        } else if (work == Work.NONE) {
            switch (step.get()) {
                case Choice first -> {}
                case Preview shown -> go(running.get().<Step>map(Running::new).orElseGet(Choice::new));
                case Running(RunningMigrationViewModel migration) -> migration.cancelSwitch();
                case Finishing asked -> go(asked.before());
                case Finished done -> go(new Choice());
            }
        }
    }

    /** Leaves a migration that has stopped. It stays among the unfinished ones. */
    void leave() {
        if (awaited.isIdle()
                && running.get().filter(RunningMigrationViewModel::hasEnded).isPresent()) {
            go(new Choice());
        }
    }

    private void go(Step next) {
        awaited.clear();
        if (next instanceof Choice) {
            disconnect();
            source.typedName.set("");
            target.typedName.set("");
            refresh();
        }
        step.set(next);
    }

    private void disconnect() {
        sides.ifPresent(Migrations.Sides::close);
        sides = Optional.empty();
        running.set(Optional.empty());
    }
}
