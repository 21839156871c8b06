package org.clusterarium.app.engine.migration;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.clusterarium.model.migration.Key;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.operation.Distance;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a migration, which lasts until the next switch: the applications use one side, and the other side follows it. The thread of the
 * {@link MigrationRun} drives it. It owns the parts that the follower, the comparison and the switch share.
 */
final class Direction implements AutoCloseable {
    private static final long IDLE_MILLIS = 50;
    private static final long RETRY_MILLIS = 300;

    final Side from;
    final Side to;
    final Values values;
    final Progress progress;
    private final WriteAccess targetAccess;
    final Streams streams;
    final Target target;
    final Links source;
    final Comparison comparison;
    final SilentChanges silentChanges;
    final Libraries libraries = new Libraries();
    /** Names of commands that the target has refused. */
    final Set<String> unknownCommands = new HashSet<>();

    private final AtomicLong rounds = new AtomicLong();
    private @Nullable Follower follower;
    private List<String> replicationIds = List.of();
    private volatile boolean isReady;
    private volatile boolean isCopying;
    private volatile long caughtUpMillis = Pace.millis();

    /** @param targetAccess access to the deployment that follows */
    Direction(Side from, WriteAccess targetAccess, Streams streams, Values values, Progress progress) {
        this.from = from;
        this.to = targetAccess.side();
        this.targetAccess = targetAccess;
        this.streams = streams;
        this.values = values;
        this.progress = progress;

        this.target = new Target(to, targetAccess::login, values::require, progress);
        this.source = new Links(from, "DUMP");
        this.silentChanges = new SilentChanges(this);
        this.comparison = new Comparison(this);
        comparison.start();
    }

    /**
     * Does one round of work, or waits a moment if there is none.
     *
     * @throws MigrationException if the migration cannot go on
     */
    void step() {
        try {
            Optional<Notice> trouble = streams.trouble();
            if (trouble.isPresent() && trouble.get().kind().level() == Notice.Level.REFUSAL) {
                throw new MigrationException(trouble.get());
            }
            boolean hasMore = !progress.isPaused() && work();
            progress.waitsFor(trouble.or(this::refusedWrites));
            if (!hasMore) {
                streams.await(IDLE_MILLIS);
            }
        } catch (MigrationException e) {
            if (!e.isTransient()) {
                throw e;
            }
            progress.waitsFor(Optional.of(e.notice()));
            Pace.sleep(RETRY_MILLIS);
        }
    }

    private Optional<Notice> refusedWrites() {
        return target.isDenying() && !targetAccess.closed().isEmpty()
                ? Optional.of(Notice.of(Notice.Kind.WRITES_REFUSED, to.name(), from.address()))
                : Optional.empty();
    }

    /** One round. Returns whether more is waiting. */
    boolean work() {
        try {
            if (follower == null) {
                to.requireNamedMaster();
                targetAccess.keepClosed();
                follower = new Follower(this);
                comparison.requestPass();
            }
            compareAfterFailover();
            boolean hasMore = follower.step();
            rounds.incrementAndGet();
            isCopying = follower.isCopying();
            isReady = !isCopying
                    && streams.isFollowing()
                    && (streams.isScanning() || streams.all().stream().allMatch(Spool::hasSnapshot));
            caughtUpMillis = Math.max(caughtUpMillis, Pace.millis() - follower.delayMillis());
            return hasMore;
        } catch (Target.UnknownCommandException unknown) {
            unknownCommands.add(String.valueOf(unknown.getMessage()));
            resetFollower();
            return true;
        } catch (MigrationException e) {
            resetFollower();
            throw e;
        }
    }

    /** A successor continues the stream of its master, but may hold other keys, for example if it took writes as a replica. */
    private void compareAfterFailover() {
        List<String> now = streams.all().stream()
                .map(spool -> spool.head().replicationId())
                .toList();
        if (!now.equals(replicationIds)) {
            replicationIds = now;
            comparison.requestPass();
        }
    }

    /** See {@link Follower#finish}. */
    boolean finish(OldServerFence stopped) {
        try {
            return follower != null && follower.finish(stopped) && comparison.isDone();
        } catch (Target.UnknownCommandException | MigrationException failed) {
            resetFollower();
            return false;
        }
    }

    /** Discards the follower and requests a new comparison. The next round reads the position from the target again. */
    void resetFollower() {
        isReady = false;
        isCopying = false;
        silentChanges.forget();
        comparison.requestPass();
        if (follower != null) {
            follower.close();
        }
        follower = null;
    }

    /**
     * Checks that the target has not changed since the last comparison.
     *
     * @throws MigrationException if that comparison may no longer be valid; a new one then begins
     */
    void requireSameTarget() {
        try {
            target.requireSameMasters();
            if (follower == null || follower.hasTargetChanged()) {
                throw new MigrationException(Notice.Kind.TARGET_CHANGED, to.name());
            }
        } catch (MigrationException changed) {
            resetFollower();
            throw changed;
        }
    }

    /** Returns a notice that says whether {@link #requireSameTarget} could verify the target. */
    Notice proof() {
        return follower != null && follower.isCountingWrites()
                ? Notice.of(Notice.Kind.TARGET_CHECKED, to.name(), progress.comparedKeys.get())
                : Notice.of(Notice.Kind.NOT_TOLD, to.name(), "INFO commandstats");
    }

    /** Has these keys read from the source again. Returns false if there is no follower now. */
    boolean copyAgain(List<Key> keys) {
        if (follower != null) {
            follower.copyAgain(keys);
        }
        return follower != null;
    }

    /** Searches for {@link SilentChanges} while clients write, at the user's pace. The streams are applied between the pages. */
    void searchSilentChanges() {
        silentChanges.search(keys -> {
            progress.pace.used(keys);
            do {
                if (!work() && progress.pace.allowed() == 0) {
                    streams.await(IDLE_MILLIS);
                }
            } while (progress.pace.allowed() == 0 && !progress.isStopping());
            return !progress.isStopping();
        });
    }

    /** Whether the target has everything that was read. */
    boolean isClean() {
        return follower != null && follower.isClean();
    }

    boolean isReadyToCompare() {
        return isReady;
    }

    /** Whether everything is copied and compared. */
    boolean isInSync() {
        return isReady && comparison.isDone();
    }

    MigrationStatus.Phase phase() {
        if (isReady) {
            return comparison.isDone() ? MigrationStatus.Phase.FOLLOWING : MigrationStatus.Phase.COMPARING;
        }
        return isCopying ? MigrationStatus.Phase.COPYING : MigrationStatus.Phase.CONNECTING;
    }

    /** How many rounds have ended. */
    long rounds() {
        return rounds.get();
    }

    /** Makes the next round compare the function libraries. */
    void compareLibraries() {
        Optional.ofNullable(follower).ifPresent(Follower::compareLibraries);
    }

    long delayBytes() {
        return streams.all().stream()
                .mapToLong(spool -> Math.max(0, spool.end() - spool.confirmed()))
                .sum();
    }

    long delayMillis() {
        return Pace.millis() - caughtUpMillis;
    }

    /** The distance to the farther side. */
    Distance distance() {
        return new Distance(
                Math.max(from.distance().roundTripNanos(), to.distance().roundTripNanos()));
    }

    @Override
    public void close() {
        resetFollower();
        comparison.close();
        streams.close();
        target.close();
        source.close();
    }
}
