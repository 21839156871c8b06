package org.clusterarium.simulator.engine;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Effect.AofIncrement;
import org.clusterarium.embeddednode.core.StoredDataset;
import org.jspecify.annotations.Nullable;

/** The files of a simulated node. They outlive its process, except for what was appended to the AOF after the last flush. */
public final class SimulatedDisk {
    /** The text of nodes.conf from the last {@link Effect.SaveClusterConfig}. It is rendered only when the process ends, because nothing reads it before. */
    private @Nullable Supplier<String> clusterConfig;

    private @Nullable String configFile;
    private byte @Nullable [] rdb;
    private byte @Nullable [] aofBase;
    private final ByteArrayOutputStream aofFlushed = new ByteArrayOutputStream();
    private final ByteArrayOutputStream aofUnflushed = new ByteArrayOutputStream();
    /** The RDB file or AOF base that is being written. */
    private final ByteArrayOutputStream image = new ByteArrayOutputStream();

    /** Null unless the image is an AOF base. */
    private @Nullable AofIncrement increment;
    /** How many bytes of the AOF predate the image that is being written. They are dropped when the image is complete. */
    private int olderThanImage;

    /** Text of nodes.conf, null before the first start. */
    public @Nullable String clusterConfig() {
        return clusterConfig == null ? null : clusterConfig.get();
    }

    /** Text of the configuration file as a process wrote it last, null if none did. */
    public @Nullable String configFile() {
        return configFile;
    }

    void saveConfigFile(String text) {
        configFile = text;
    }

    /** What a process finds when it starts now. */
    public StoredDataset dataset() {
        List<StoredDataset.AofPart> aof = new ArrayList<>();
        if (aofBase != null) {
            aof.add(new StoredDataset.AofPart("appendonly.aof.1.base.rdb", aofBase));
        }
        if (aofFlushed.size() > 0) {
            aof.add(new StoredDataset.AofPart("appendonly.aof.1.incr.aof", aofFlushed.toByteArray()));
        }
        return new StoredDataset(rdb, aof);
    }

    boolean isEmpty() {
        return rdb == null && aofBase == null && aofFlushed.size() == 0;
    }

    /** Deletes the data, but not the configuration. */
    public void empty() {
        rdb = null;
        aofBase = null;
        aofFlushed.reset();
        aofUnflushed.reset();
    }

    void saveClusterConfig(Supplier<String> text) {
        clusterConfig = text;
    }

    void beginRdb() {
        increment = null;
        image.reset();
    }

    void beginAof(AofIncrement continued) {
        flush();
        increment = continued;
        olderThanImage = aofFlushed.size();
        image.reset();
    }

    void addToImage(byte[] part) {
        image.writeBytes(part);
    }

    void completeImage() {
        if (increment == null) {
            rdb = image.toByteArray();
        } else {
            flush();
            byte[] commands = aofFlushed.toByteArray();
            aofBase = image.toByteArray();
            aofFlushed.reset();
            aofFlushed.write(commands, olderThanImage, commands.length - olderThanImage);
        }
        increment = null;
    }

    /** Discards the unfinished image, and an AOF increment that was to follow it. */
    void abandonImage() {
        if (increment == AofIncrement.AFTERWARDS) {
            aofUnflushed.reset();
            byte[] commands = aofFlushed.toByteArray();
            aofFlushed.reset();
            aofFlushed.write(commands, 0, olderThanImage);
        }
        increment = null;
    }

    void append(byte[] commands) {
        aofUnflushed.writeBytes(commands);
    }

    /** What {@code appendfsync} does: everything appended so far survives from now on. */
    void flush() {
        aofFlushed.writeBytes(aofUnflushed.toByteArray());
        aofUnflushed.reset();
    }

    /** The process is gone: what was not flushed never reached the disk, and an image that was being made is lost. */
    void crash() {
        String text = clusterConfig();
        clusterConfig = text == null ? null : () -> text;
        aofUnflushed.reset();
        abandonImage();
    }
}
