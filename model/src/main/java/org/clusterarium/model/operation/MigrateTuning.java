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
 * A clock of this program would also count the round trip and its jitter, which can be a hundred times as long.
 *
 * <p>The source's time includes its own round trip to the target, which fewer keys do not shorten. So when batches become tiny, commands with single keys
 * measure that part, and only the rest sizes the batches. Not thread-safe.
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

    /** Commands that were cut earlier are still under way when a probe begins. It is given up after so many replies. */
    private static final int PROBE_REPLIES = 4;

    private final long roundTripMicros;
    private final long nodeTimeoutMillis;
    private BatchSize size;
    private long commandMicros = BatchLimits.DEFAULT.targetMicros();
    private int listedKeys = BatchLimits.DEFAULT.listedKeys();
    /** What a command costs whatever its keys, as far as that is known. */
    private long fixedMicros;

    private int probeRepliesLeft;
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
        probeRepliesLeft = Math.max(0, probeRepliesLeft - 1);
        if (stats.isPresent() && lastStats.isPresent() && keysSinceStats > 0) {
            long calls = stats.get().calls() - lastStats.get().calls();
            long micros = stats.get().micros() - lastStats.get().micros();
            // other counts come from a failed command, another client or CONFIG RESETSTAT
            if (calls == commandsSinceStats && micros > 0) {
                commandMicros = micros / groupsSinceStats;
                learn((int) (keysSinceStats / groupsSinceStats), micros);
            }
        }

        lastStats = stats;
        groupsSinceStats = 0;
        commandsSinceStats = 0;
        keysSinceStats = 0;
    }

    private void learn(int keysInCommand, long totalMicros) {
        if (probeRepliesLeft == 0) {
            fixedMicros = Math.min(fixedMicros, commandMicros);
            BatchSize next = size.after(keysInCommand, commandMicros - fixedMicros);
            if (next.keys() < Math.min(size.keys(), size.limits().fewKeys())) {
                probeRepliesLeft = PROBE_REPLIES;
            }
            size = next;
            listedKeys = Math.clamp(keysSinceStats * LIST_MICROS / totalMicros, 1, MAX_LISTED_KEYS);
        } else if (keysInCommand
                <= size(OperationPace.FULL).forList(Integer.MAX_VALUE).keys()) {
            fixedMicros = commandMicros;
            probeRepliesLeft = 0;
        }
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
                probeRepliesLeft > 0 ? 1 : Math.min(size.keys(), pace.keysPerBatch()),
                size.timeoutMillis() / limits.minTimeoutMillis() * timeout);
    }
}
