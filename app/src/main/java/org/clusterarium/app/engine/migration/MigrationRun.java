package org.clusterarium.app.engine.migration;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.SystemCommands;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.Layout;
import org.clusterarium.model.migration.Migration;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.MigrationStatus.Phase;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.PositionKeys;
import org.clusterarium.model.migration.SwitchRecord;
import org.clusterarium.model.migration.WriteStop;
import org.jspecify.annotations.Nullable;

/**
 * A running migration. Its thread drives a {@link Direction}, and replaces it at each {@link Switch}.
 *
 * <pre>
 * source master ─► Receiver ─► Spool ─► Follower ─► Replay ─► Target ─► target master
 *       ▲                                  ▲                                  │
 *       └────────────── Comparison ────────┴──────────────────────────────────┘
 * </pre>
 */
public final class MigrationRun implements Migration {
    private static final int MAX_SWITCH_TRIES = 20;
    private static final int MAX_SCANS_WITH_CHANGES = 3;
    private static final int MAX_TRIES_WITH_SERVER_RISKS = 2;
    private static final long BETWEEN_TRIES_MILLIS = 2_000;
    private static final long CONNECT_MILLIS = 200;

    private final MigrationFolder folder;
    private final Set<Kind> accepted;
    private final Runnable permission;
    private final Consumer<SwitchRecord> onSwitch;
    private final Progress progress = new Progress();
    private final ClientRedirect clients;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final AtomicReference<@Nullable SwitchRequest> pendingSwitch = new AtomicReference<>();
    private WriteAccess from;
    private WriteAccess to;
    private volatile MigrationPreview preview;
    private volatile @Nullable Direction direction;
    private volatile boolean isSwitching;
    private volatile OptionalLong pauseMillis = OptionalLong.empty();

    MigrationRun(
            MigrationFolder folder,
            Side from,
            Side to,
            MigrationPreview preview,
            Set<Kind> accepted,
            Runnable permission,
            Consumer<SwitchRecord> onSwitch) {
        this.onSwitch = onSwitch;
        this.folder = folder;
        this.clients = new ClientRedirect(folder, progress);
        this.permission = permission;
        this.from = new WriteAccess(from, folder.record().from().name(), folder);
        this.to = new WriteAccess(to, folder.record().to().name(), folder);
        this.preview = preview;
        this.accepted = new HashSet<>(accepted);
        Thread.ofPlatform().name("migration").start(this::run);
    }

    private void run() {
        try (folder) {
            try {
                Direction current = newDirection(startStreams());
                // allow writes and run a pending redirect, because the last process may have died during a switch
                retryTransient(from::openMasters);
                clients.noteMovedMaster(
                        from.side(),
                        from.side().movedMaster().filter(any -> folder.record().switches() > 0));
                clients.redirect(from, to, preview);
                if (folder.record().switches() > 0) {
                    cleanUpAfterSwitch(current);
                }
                while (!progress.isStopping()) {
                    Objects.requireNonNull(direction).step();
                    permission.run();
                    switchIfDue(Objects.requireNonNull(direction));
                    clients.followMaster(from.side());
                    from.retryOpen();
                    to.watchFiles().forEach(progress::note);
                    // a server that returns after the switch is made read-only later
                    progress.renew(
                            Kind.STILL_READ_ONLY,
                            Stream.of(to, from)
                                    .flatMap(side -> side.stillClosed().stream())
                                    .toList());
                    if (from.hasOutdatedFiles()) {
                        from.updateFiles().forEach(progress::note);
                    }
                }
                // a failover may have happened since the switch
                clients.noteMovedMaster(from.side(), from.side().movedMaster());
            } finally {
                Optional.ofNullable(direction).ifPresent(Direction::close);
                to.leave().forEach(progress::note);
                from.close();
                to.close();
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            progress.waitsFor(Optional.of(
                    e instanceof MigrationException known ? known.notice() : Notice.of(Kind.FAILED, e.toString())));
            ended.completeExceptionally(e);
        }
        ended.complete(null);
    }

    private Streams startStreams() {
        Streams streams = new Streams(
                from.side(), folder, preview.from().refusedReplication().isPresent(), progress::note);
        streams.start();
        return streams;
    }

    private Direction newDirection(Streams streams) {
        Direction next = new Direction(
                from.side(),
                to,
                streams,
                new Values(
                        preview.from(),
                        preview.to(),
                        Set.copyOf(accepted),
                        folder.record().switches() > 0),
                progress);
        direction = next;
        return next;
    }

    private void switchIfDue(Direction current) {
        SwitchRequest wanted = pendingSwitch.get();
        if (wanted == null || !current.isInSync() || progress.isPaused() || Pace.millis() < wanted.notBeforeMillis) {
            return;
        }
        int switchesBefore = folder.record().switches();
        try {
            if (!wanted.hasSearchedSilentChanges) {
                // the pause is then left only with the changes of a moment
                current.searchSilentChanges();
                wanted.hasSearchedSilentChanges = true;
            } else if (checkReadyToSwitch(current, wanted)) {
                isSwitching = true;
                SwitchLock.during(from.side(), to.side(), () -> switchNow(current, wanted));
                pendingSwitch.set(null);
                wanted.done.complete(null);
            }
        } catch (MigrationException e) {
            if (e.notice().kind() == Kind.TARGET_CHANGED && ++wanted.targetChanges == MAX_SCANS_WITH_CHANGES) {
                pendingSwitch.set(null);
                wanted.done.completeExceptionally(
                        new MigrationException(Kind.STILL_WRITTEN, to.side().name()));
            } else if (e.notice().kind().isOfServers() && ++wanted.serverRisks < MAX_TRIES_WITH_SERVER_RISKS) {
                // a server is also silent for a moment after a failover
                wanted.notBeforeMillis = Pace.millis() + BETWEEN_TRIES_MILLIS;
            } else if (e.isTransient()
                    && folder.record().switches() == switchesBefore
                    && ++wanted.tries < MAX_SWITCH_TRIES) {
                progress.note(e.notice());
                wanted.notBeforeMillis = Pace.millis() + BETWEEN_TRIES_MILLIS;
            } else {
                pendingSwitch.set(null);
                wanted.done.completeExceptionally(
                        e.isTransient() && folder.record().switches() == switchesBefore
                                ? new MigrationException(
                                        Kind.SWITCH_FAILED, from.side().name())
                                : e);
            }
        } finally {
            isSwitching = false;
        }
    }

    /** Returns whether the switch may start. In scan mode, it requests comparisons until one that began after the request finds no change. */
    private boolean checkReadyToSwitch(Direction current, SwitchRequest wanted) {
        if (!current.streams.isScanning()) {
            return true;
        } else if (!wanted.areWritesStopped()) {
            throw new MigrationException(Kind.WRITES_NOT_STOPPED, from.side().name(), "PSYNC");
        } else if (wanted.tries > 0 && current.comparison.lastChanges() == 0) {
            return true;
        } else if (wanted.tries++ >= MAX_SCANS_WITH_CHANGES) {
            throw new MigrationException(Kind.STILL_WRITTEN, from.side().name());
        }
        current.comparison.requestPass();
        return false;
    }

    private void recordSwitch(long beganMicros) {
        onSwitch.accept(new SwitchRecord(
                beganMicros,
                Time.REAL.nowMicros(),
                from.side().name() + " → " + to.side().name(),
                Stream.concat(from.side().nodes().stream(), to.side().nodes().stream())
                        .toList()));
    }

    private void switchNow(Direction current, SwitchRequest wanted) {
        MigrationPreview now =
                MigrationPreview.of(InventoryReader.of(from.side()), InventoryReader.of(to.side()), true);
        Optional<Notice> risk = now.switchRisk();
        if (risk.isPresent() && !wanted.areWritesStopped()) {
            throw new MigrationException(risk.get());
        }
        now.notices().stream()
                .filter(notice -> notice.kind().level() == Notice.Level.REFUSAL)
                .findFirst()
                .ifPresent(refusal -> {
                    throw new MigrationException(refusal);
                });
        Switch change = new Switch(current, from, to, folder, now.from());
        boolean hasWayBack = now.from().writeStop().usesRights();
        // before the pause, because a dead seed takes seconds to ask
        Optional<String> moved = to.side().movedMaster();
        long beganMicros = Time.REAL.nowMicros();
        change.run(wanted.redirect, hasWayBack && now.to().refusedReplication().isEmpty(), wanted.accepted);
        recordSwitch(beganMicros);
        reportSwitchChecks(current, now);
        change.missedServers().ifPresent(progress::note);
        WriteAccess left = from;
        from = to;
        to = left;
        clients.noteMovedMaster(from.side(), moved);
        accepted.removeAll(MigrationService.ACCEPTED_ONCE);
        preview = MigrationPreview.of(now.to(), now.from(), true);
        if (!hasWayBack) {
            finishWithoutWayBack(current, change, now);
            return;
        }
        // start the streams before applications write, because the backlog may hold only a moment of their writes
        Streams streams = startStreams();
        Direction next = newDirection(streams);
        try {
            retryTransient(from::openMasters);
            Pace.await(CONNECT_MILLIS, streams::isFollowing);
            clients.redirect(from, to, preview);
        } finally {
            pauseMillis = OptionalLong.of(change.millis());
            current.close();
            folder.deleteOtherStreams();
        }
        // check the replicas only after the pause, because one can need seconds to catch up
        from.side().replicaWarnings().forEach(progress::note);
        cleanUpAfterSwitch(next);
    }

    /** Ends the migration with its switch, because the old side cannot follow. */
    private void finishWithoutWayBack(Direction current, Switch change, MigrationPreview before) {
        try {
            clients.redirect(from, to, preview);
        } finally {
            pauseMillis = OptionalLong.of(change.millis());
            current.close();
            direction = null;
            from.side().replicaWarnings().forEach(progress::note);
            if (before.from().writeStop() == WriteStop.MIN_REPLICAS
                    && mayHaveRunScripts(before.from().layout())) {
                progress.note(Notice.of(Kind.LATE_SCRIPT, to.side().name()));
            }
            retryTransient(() -> deletePositions(
                    from, PositionKeys.count(before.from().layout(), before.to().layout())));
            folder.delete().ifPresent(progress::note);
            progress.note(Notice.of(Kind.FINISHED, to.side().name()));
            progress.stop();
        }
    }

    private boolean mayHaveRunScripts(Layout left) {
        try {
            return InventoryReader.hasRunScripts(to.links(), left);
        } catch (MigrationException silent) {
            return true;
        }
    }

    private void reportSwitchChecks(Direction current, MigrationPreview now) {
        if (pauseMillis.isPresent()) {
            // what the switch before has checked is now the other way round
            progress.withdraw(Set.of(
                    Kind.MASTER_MOVED,
                    Kind.SOURCE_CHECKED,
                    Kind.CLOSE_FOR_GOOD,
                    Kind.SOURCE_STOPPED,
                    Kind.STILL_WRITABLE,
                    Kind.SERVERS_MISSED,
                    Kind.STILL_READ_ONLY));
        }
        // earlier attempts at this switch have noted what they waited for
        progress.withdraw(Set.of(Kind.NO_ANSWER, Kind.NO_MASTER, Kind.SEVERAL_MASTERS, Kind.NOT_NOW));
        progress.note(current.proof());
        for (Inventory side : List.of(now.from(), now.to())) {
            if (side.clocks().size() < side.layout().masters().size()) {
                progress.note(Notice.of(Kind.NOT_TOLD, side.name(), "TIME"));
            }
        }
        progress.note(Notice.of(
                now.switchRisk().isPresent()
                        ? Kind.STILL_WRITABLE
                        : now.from().writeStop().usesRights() ? Kind.SOURCE_CHECKED : Kind.SOURCE_STOPPED,
                now.from().name()));
        if (now.from().writeStop().usesRights()) {
            progress.note(Notice.of(Kind.CLOSE_FOR_GOOD, now.from().name()));
        }
        from.stillClosed().ifPresent(progress::note);
    }

    /** Repeats work that must be done although a server is failing over. */
    private void retryTransient(Runnable work) {
        while (true) {
            try {
                work.run();
                return;
            } catch (MigrationException e) {
                if (!e.isTransient() || progress.isStopping()) {
                    throw e;
                }
                progress.waitsFor(Optional.of(e.notice()));
                Pace.sleep(CONNECT_MILLIS);
            }
        }
    }

    /** Deletes the position keys on the side that the applications now use. Waits until the deletions are spooled, so that they do not fill the backlog later. */
    private void cleanUpAfterSwitch(Direction current) {
        from.stillClosed().ifPresent(progress::note);
        retryTransient(() -> {
            deletePositions(
                    from, PositionKeys.count(from.side().lastLayout(), to.side().lastLayout()));
            from.deleteUser().forEach(progress::note);
            current.streams.goal(from.links()).ifPresent(goal -> Pace.await(BETWEEN_TRIES_MILLIS, goal::isOnDisk));
            if (folder.record().switches() > 1) {
                from.updateFiles().forEach(progress::note);
            }
        });
    }

    static void deletePositions(WriteAccess at, int slots) {
        try (Target target = new Target(at.side(), at::login, (risk, facts) -> {}, new Progress())) {
            target.connect();
            target.deletePositions(slots);
        }
    }

    @Override
    public MigrationStatus status() {
        Optional<Direction> current = Optional.ofNullable(direction);
        MigrationPreview sides = preview;
        return new MigrationStatus(
                sides.from().name(),
                sides.to().name(),
                phase(current),
                progress.copiedKeys(),
                sides.from().allKeys(),
                progress.writtenBytes(),
                current.map(Direction::delayBytes).orElse(0L),
                current.map(Direction::delayMillis).orElse(0L),
                progress.pace.limit(),
                progress.comparison(),
                progress.awaited(),
                progress.notes(),
                folder.record().switches(),
                pauseMillis);
    }

    private Phase phase(Optional<Direction> current) {
        if (ended.isDone()) {
            return ended.isCompletedExceptionally() ? Phase.FAILED : Phase.STOPPED;
        } else if (isSwitching || progress.isPaused()) {
            return isSwitching ? Phase.SWITCHING : Phase.PAUSED;
        }
        return current.map(Direction::phase).orElse(Phase.CONNECTING);
    }

    @Override
    public void pause(boolean isPaused) {
        progress.pause(isPaused);
    }

    @Override
    public void limit(long keysPerSecond) {
        progress.pace.limit(keysPerSecond);
    }

    @Override
    public void compare() {
        Optional.ofNullable(direction).ifPresent(current -> current.comparison.requestPass());
    }

    @Override
    public CompletionStage<Void> switchOver(String redirect, Set<Kind> risks) {
        Optional<String> missing = SystemCommands.missingScript(redirect);
        if (missing.isPresent()) {
            return CompletableFuture.failedStage(new MigrationException(Kind.REDIRECT_MISSING, missing.get()));
        }
        SwitchRequest wanted = Objects.requireNonNull(
                pendingSwitch.updateAndGet(open -> open == null ? new SwitchRequest(redirect, risks) : open));
        return wanted.done.applyToEither(
                ended.thenRun(() -> {
                    throw new CancellationException();
                }),
                done -> done);
    }

    @Override
    public void stop() {
        progress.stop();
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended.minimalCompletionStage();
    }
}
