package org.clusterarium.embeddednode.data.persistence;

import static org.clusterarium.embeddednode.data.command.InfoSections.field;

import java.util.function.Consumer;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.LogLevel;
import org.clusterarium.embeddednode.core.NodeEnvironment;
import org.clusterarium.embeddednode.data.rdb.DatasetParts;
import org.jspecify.annotations.Nullable;

/** Writes the RDB file on command and by save points. */
final class RdbSaver {
    private static final long RETRY_SECONDS = 5;

    private final NodeEnvironment node;
    private final ImageProducer images;
    private String savePointsText = "";
    private SavePoints savePoints = SavePoints.parse("");
    private long changes;
    private long lastSaveMillis;
    private long lastTryMillis;
    private long lastBackgroundSeconds = -1;
    private boolean scheduled;
    private boolean lastSucceeded = true;
    private long saves;

    RdbSaver(NodeEnvironment node, ImageProducer images) {
        this.node = node;
        this.images = images;
    }

    void changed() {
        changes++;
    }

    boolean hasSavePoints() {
        return !savePoints().points().isEmpty();
    }

    /** Whether the last save failed, so that writes would not be saved either ({@code writeCommandsDeniedByDiskError}). */
    boolean blocksWrites() {
        return !lastSucceeded && hasSavePoints() && node.config().get(Directives.STOP_WRITES_ON_BGSAVE_ERROR);
    }

    /** Saves synchronously, cancelling any image in progress. The callback gets null, or the reason for a failure. */
    void saveSynchronously(Consumer<@Nullable String> onDone) {
        images.abandon();
        start(true, failure -> {
            if (failure == null) {
                lastSucceeded = true;
            }
            onDone.accept(failure);
        });
    }

    /** Starts a background save. No other image may be in progress. */
    void saveInBackground() {
        scheduled = false;
        long began = node.nowMillis();
        start(false, failure -> {
            lastBackgroundSeconds = (node.nowMillis() - began) / 1000;
            lastSucceeded = failure == null;
            node.log(
                    failure == null ? LogLevel.NOTICE : LogLevel.WARNING,
                    failure == null ? "Background saving terminated with success" : "Background saving error");
        });
    }

    /** Schedules a background save for when no other image is in progress. */
    void schedule() {
        scheduled = true;
    }

    private void start(boolean synchronous, Consumer<@Nullable String> onDone) {
        lastTryMillis = node.nowMillis();
        long saved = changes;
        DatasetParts image = DatasetImage.file(node);
        images.start(ImageProducer.Purpose.RDB, Effect.BeginRdb::new, image, synchronous, failure -> {
            answered(saved, failure);
            onDone.accept(failure);
        });
    }

    private void answered(long changesSaved, @Nullable String failure) {
        if (failure == null) {
            changes -= changesSaved;
            lastSaveMillis = node.nowMillis();
            saves++;
            node.log(LogLevel.NOTICE, "DB saved on disk");
        } else {
            node.log(LogLevel.WARNING, "Error moving or writing the DB file on the final destination: " + failure);
        }
    }

    /** Saves when a save point is reached, after a failure not more often than every 5 seconds. */
    void tick() {
        if (lastSaveMillis == 0) {
            lastSaveMillis = node.nowMillis();
        }
        boolean mayTry = lastSucceeded || node.nowMillis() - lastTryMillis > RETRY_SECONDS * 1000;
        if (images.isBusy() || !mayTry) {
            return;
        }
        SavePoints.Point point = savePoints().reached((node.nowMillis() - lastSaveMillis) / 1000, changes);
        if (scheduled) {
            saveInBackground();
        } else if (point != null) {
            node.log(LogLevel.NOTICE, point.changes() + " changes in " + point.seconds() + " seconds. Saving...");
            saveInBackground();
        }
    }

    /** The parsed {@code save} directive. It is cached, because this is called ten times a second. */
    private SavePoints savePoints() {
        String text = node.config().get(Directives.SAVE);
        if (!text.equals(savePointsText)) {
            savePointsText = text;
            savePoints = SavePoints.parse(text);
        }
        return savePoints;
    }

    long lastSaveSeconds() {
        return (lastSaveMillis == 0 ? node.nowMillis() : lastSaveMillis) / 1000;
    }

    void info(StringBuilder text) {
        long[] progress = images.progress();
        field(text, "current_save_keys_processed", progress[0]);
        field(text, "current_save_keys_total", progress[1]);
        field(text, "rdb_changes_since_last_save", changes);
        field(text, "rdb_bgsave_in_progress", images.isBusyWith(ImageProducer.Purpose.RDB) ? 1 : 0);
        field(text, "rdb_last_save_time", lastSaveSeconds());
        field(text, "rdb_last_bgsave_status", lastSucceeded ? "ok" : "err");
        field(text, "rdb_last_bgsave_time_sec", lastBackgroundSeconds);
        field(text, "rdb_current_bgsave_time_sec", images.seconds(ImageProducer.Purpose.RDB));
        field(text, "rdb_saves", saves);
        field(text, "rdb_last_cow_size", 0);
    }
}
