package org.clusterarium.model.operation;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Pacing;
import org.clusterarium.model.operation.MigrateCommand.BatchLimits;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;

/**
 * Sizes and paces the MIGRATE commands of one source by the time for which they block it. The source reports that time itself, in {@code INFO commandstats}.
 * A clock of this program would also count the round trip and its jitter, which can be a hundred times as long. Not thread-safe.
 */
public final class MigrateTuning {
    /** Asks for the time that MIGRATE has taken so far. */
    public static final NodeCommand QUESTION = NodeCommand.of("INFO", "commandstats");

    private static final Pattern MIGRATE_STATS = Pattern.compile("cmdstat_migrate:calls=(\\d{1,18}),usec=(\\d{1,18})");

    /** The keys that a step has open, or lists at once, keep the source busy for this long. */
    private static final long LIST_MICROS = 200_000;

    /** The reply to GETKEYSINSLOT blocks the source too: about 2 ms for so many keys. */
    private static final int MAX_LISTED_KEYS = 20_000;

    /** At a limited pace, a step has the keys of this part of a second open. */
    private static final int LISTS_PER_SECOND = 4;

    /** Even from the other side of the world, clients wait no longer for one command. */
    private static final long MAX_TARGET_MICROS = 10_000;

    private final long roundTripMicros;
    private final long nodeTimeoutMillis;
    private BatchSize size;
    private long commandMicros = BatchLimits.DEFAULT.targetMicros();
    private int listedKeys = BatchLimits.DEFAULT.listedKeys();
    private Optional<Stats> lastStats = Optional.empty();
    private long groupsSinceStats;
    private long commandsSinceStats;
    private long keysSinceStats;

    private record Stats(long calls, long micros) {
        static Stats of(String info) {
            Matcher line = MIGRATE_STATS.matcher(info);
            return line.find()
                    ? new Stats(Long.parseLong(line.group(1)), Long.parseLong(line.group(2)))
                    : new Stats(0, 0);
        }
    }

    /** @param nodeTimeoutMillis the {@code cluster-node-timeout} of the source */
    public MigrateTuning(long roundTripMicros, long nodeTimeoutMillis) {
        this.roundTripMicros = roundTripMicros;
        this.nodeTimeoutMillis = nodeTimeoutMillis;
        BatchLimits usual = BatchLimits.DEFAULT;
        size = BatchSize.of(usual.withTarget(
                Math.clamp(pacing().fillingMicros(roundTripMicros), usual.targetMicros(), MAX_TARGET_MICROS)));
    }

    /** Takes the reply to {@link #QUESTION}. It covers the commands that were reported by {@link #moved} since the last one. */
    public void measured(NodeReply commandStats) {
        Optional<Stats> stats = commandStats.text().map(Stats::of);
        if (stats.isPresent() && lastStats.isPresent() && keysSinceStats > 0) {
            long calls = stats.get().calls() - lastStats.get().calls();
            long micros = stats.get().micros() - lastStats.get().micros();
            // other counts come from a failed command, another client or CONFIG RESETSTAT
            if (calls == commandsSinceStats && micros > 0) {
                commandMicros = micros / groupsSinceStats;
                size = size.after((int) (keysSinceStats / groupsSinceStats), commandMicros);
                listedKeys = Math.clamp(keysSinceStats * LIST_MICROS / micros, 1, MAX_LISTED_KEYS);
            }
        }
        lastStats = stats;
        groupsSinceStats = 0;
        commandsSinceStats = 0;
        keysSinceStats = 0;
    }

    /** Notes MIGRATE commands that were sent together. */
    public void moved(int commands, int keys) {
        groupsSinceStats++;
        commandsSinceStats += commands;
        keysSinceStats += keys;
    }

    /** Notes that the source has given up waiting for the target. */
    public void timedOut() {
        size = size.afterTimeout();
    }

    public Pacing pacing() {
        return Pacing.of(roundTripMicros, commandMicros, nodeTimeoutMillis);
    }

    /** The size of the next commands at this pace. */
    public BatchSize size(OperationPace pace) {
        BatchLimits limits = size.limits();
        int timeout = pacing().timeoutMillis(limits.minTimeoutMillis());
        int listed = pace.isLimited() ? Math.clamp(pace.keysPerSecond() / LISTS_PER_SECOND, 1, listedKeys) : listedKeys;
        return new BatchSize(
                limits.with(listed, timeout),
                Math.min(size.keys(), pace.keysPerBatch()),
                size.timeoutMillis() / limits.minTimeoutMillis() * timeout);
    }
}
