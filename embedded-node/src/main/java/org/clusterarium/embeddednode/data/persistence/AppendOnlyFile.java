package org.clusterarium.embeddednode.data.persistence;

import static org.clusterarium.embeddednode.data.command.InfoSections.field;

import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Effect.AofIncrement;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.core.StoredDataset;
import org.clusterarium.embeddednode.data.rdb.DatasetParts;
import org.clusterarium.embeddednode.resp.CommandEncoder;
import org.jspecify.annotations.Nullable;

/** Appends commands to the AOF and decides when to rewrite it ({@code aof.c}). */
final class AppendOnlyFile {
    private static final int FAILURES_WITHOUT_DELAY = 3;
    private static final long FIRST_DELAY_MILLIS = 60_000;
    private static final long LONGEST_DELAY_MILLIS = 3_600_000;

    private final NodeEnvironment node;
    private final ImageProducer images;
    private State state = State.OFF;
    /** The database of the last SELECT in the AOF; -1 makes the next command write a SELECT. */
    private int selectedDb = -1;

    private long size;
    private long baseSize;
    private boolean rewriteScheduled;
    private boolean lastRewriteSucceeded = true;
    private long lastRewriteSeconds = -1;
    private long rewrites;
    private long consecutiveFailures;
    private long mayRewriteAtMillis;
    private @Nullable String writeFailure;

    AppendOnlyFile(NodeEnvironment node, ImageProducer images) {
        this.node = node;
        this.images = images;
    }

    private enum State {
        OFF,
        /** Waiting for the first rewrite, which creates the AOF. Writes made meanwhile become part of it ({@code AOF_WAIT_REWRITE}). */
        OPENING,
        ON
    }

    void append(int db, byte[][] command) {
        boolean inFirstRewrite = state == State.OPENING && images.isBusyWith(ImageProducer.Purpose.AOF);
        if (state == State.ON || inFirstRewrite) {
            if (db != selectedDb) {
                selectedDb = db;
                append(CommandEncoder.encode("SELECT", Integer.toString(db)));
            }
            append(CommandEncoder.encode(command));
        }
    }

    private void append(byte[] bytes) {
        size += bytes.length;
        node.emit(new Effect.AppendAof(bytes));
    }

    /** Continues appending to an AOF that was loaded at startup. */
    void loaded(StoredDataset dataset) {
        state = State.ON;
        for (StoredDataset.AofPart part : dataset.aof()) {
            size += part.content().length;
            if (!part.name().contains(".incr.")) {
                baseSize = part.content().length;
            }
        }
    }

    /** Writes a new AOF from the dataset synchronously. The node exits if that fails. */
    void startOver() {
        images.abandon();
        state = State.OPENING;
        rewrite(true);
    }

    void turnOn() {
        if (state == State.OFF) {
            state = State.OPENING;
            rewriteOrSchedule();
        }
    }

    void turnOff() {
        if (images.isBusyWith(ImageProducer.Purpose.AOF)) {
            images.abandon();
        }
        rewriteScheduled = false;
        state = State.OFF;
    }

    /**
     * Records the outcome of an AOF write.
     *
     * @param failure why it failed; null if it succeeded
     */
    void written(@Nullable String failure) {
        writeFailure = failure;
    }

    @Nullable
    String refusalOfWrites() {
        return state == State.OFF || writeFailure == null
                ? null
                : "MISCONF Errors writing to the AOF file: " + writeFailure;
    }

    boolean isOff() {
        return state == State.OFF;
    }

    /** Starts a rewrite, or schedules it if another image is being written. Returns whether it started now. */
    boolean rewriteOrSchedule() {
        if (images.isBusy()) {
            schedule();
            return false;
        }
        rewrite(false);
        return true;
    }

    void schedule() {
        rewriteScheduled = true;
        mayRewriteAtMillis = 0;
    }

    void tick() {
        if (images.isBusy() || node.nowMillis() < mayRewriteAtMillis) {
            return;
        }
        if (rewriteScheduled || state == State.OPENING) {
            rewrite(false);
        } else if (state == State.ON && hasGrown()) {
            node.log(LogLevel.NOTICE, "Starting automatic rewriting of AOF on " + growth() + "% growth");
            rewrite(false);
        }
    }

    private boolean hasGrown() {
        long percentage = node.config().get(Directives.AUTO_AOF_REWRITE_PERCENTAGE);
        return percentage > 0
                && size > node.config().get(Directives.AUTO_AOF_REWRITE_MIN_SIZE)
                && growth() >= percentage;
    }

    private long growth() {
        return size * 100 / Math.max(1, baseSize) - 100;
    }

    private void rewrite(boolean synchronous) {
        rewriteScheduled = false;
        selectedDb = -1;
        boolean rdbPreamble = node.config().get(Directives.AOF_USE_RDB_PREAMBLE);
        AofIncrement increment = state == State.ON
                ? AofIncrement.CONTINUED
                : state == State.OPENING ? AofIncrement.AFTERWARDS : AofIncrement.NONE;
        DatasetParts parts = rdbPreamble ? DatasetImage.base(node) : new AofCommands();
        node.functions().code().forEach(parts::library);
        long began = node.nowMillis();
        long sizeBefore = increment == AofIncrement.AFTERWARDS ? 0 : size;
        size = sizeBefore;
        images.start(
                ImageProducer.Purpose.AOF,
                number -> new Effect.BeginAof(number, rdbPreamble, increment),
                parts,
                synchronous,
                failure -> {
                    if (!synchronous) {
                        lastRewriteSeconds = (node.nowMillis() - began) / 1000;
                        rewrites += failure == null ? 1 : 0;
                    }
                    if (failure == null) {
                        succeeded(sizeBefore);
                    } else {
                        failed(failure, synchronous);
                    }
                });
    }

    private void succeeded(long sizeBefore) {
        node.log(LogLevel.NOTICE, "Background AOF rewrite finished successfully");
        // The new AOF is the new base plus the commands appended during the rewrite.
        size = images.bytes() + size - sizeBefore;
        baseSize = images.bytes();
        lastRewriteSucceeded = true;
        consecutiveFailures = 0;
        if (state == State.OPENING) {
            state = State.ON;
        }
    }

    private void failed(String reason, boolean synchronous) {
        node.log(LogLevel.WARNING, "Error trying to rewrite the append only file: " + reason);
        lastRewriteSucceeded = false;
        consecutiveFailures++;
        if (synchronous) {
            node.log(LogLevel.WARNING, "The AOF of the dataset can't be written. Exiting...");
            node.emit(new Effect.Exit(1));
        } else if (consecutiveFailures >= FAILURES_WITHOUT_DELAY) {
            long doublings = Math.min(consecutiveFailures - FAILURES_WITHOUT_DELAY, 10);
            mayRewriteAtMillis = node.nowMillis() + Math.min(LONGEST_DELAY_MILLIS, FIRST_DELAY_MILLIS << doublings);
        }
    }

    void info(StringBuilder text) {
        boolean rewriting = images.isBusyWith(ImageProducer.Purpose.AOF);
        field(text, "aof_enabled", state == State.OFF ? 0 : 1);
        field(text, "aof_rewrite_in_progress", rewriting ? 1 : 0);
        field(text, "aof_rewrite_scheduled", rewriteScheduled ? 1 : 0);
        field(text, "aof_last_rewrite_time_sec", lastRewriteSeconds);
        field(text, "aof_current_rewrite_time_sec", images.seconds(ImageProducer.Purpose.AOF));
        field(text, "aof_last_bgrewrite_status", lastRewriteSucceeded ? "ok" : "err");
        field(text, "aof_rewrites", rewrites);
        field(text, "aof_rewrites_consecutive_failures", consecutiveFailures);
        field(text, "aof_last_write_status", writeFailure == null ? "ok" : "err");
        field(text, "aof_last_cow_size", 0);
    }

    /** Appends the AOF's size and buffer fields to INFO, unless the AOF is off. */
    void sizes(StringBuilder text) {
        if (state != State.OFF) {
            field(text, "aof_current_size", size);
            field(text, "aof_base_size", baseSize);
            field(text, "aof_pending_rewrite", 0);
            field(text, "aof_buffer_length", 0);
            field(text, "aof_pending_bio_fsync", 0);
            field(text, "aof_delayed_fsync", 0);
        }
    }
}
