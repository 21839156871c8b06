package org.clusterarium.app.launch;

import java.nio.file.Path;
import org.clusterarium.app.engine.storage.RecordingStore;

/** What the window saves and opens; the name in small letters is the first part of its texts. */
public enum FileKind {
    RECORDING(RecordingStore.SUFFIX),
    PLAN(".clusterarium-plan"),
    SIMULATION(".clusterarium-simulation"),
    LESSON(".md"),
    HANDOUT(".html"),
    PAGE(".html"),
    REPORT(".html"),
    MARKDOWN(".md"),
    LOG(".log"),
    PICTURE(".png"),
    FILM(".gif"),
    TABLE(".csv"),
    DATA(".rdb"),
    EXPERIMENT(".clusterarium-experiment");

    private final String suffix;

    FileKind(String suffix) {
        this.suffix = suffix;
    }

    public String suffix() {
        return suffix;
    }

    /** What a dialog shows. Logs have no fixed suffix. */
    public String pattern() {
        return this == LOG ? "*" : "*" + suffix;
    }

    public boolean isNameOf(Path file) {
        return file.getFileName().toString().endsWith(suffix);
    }

    /** The file with the suffix, whether it was typed or not. */
    public Path withSuffix(Path file) {
        return isNameOf(file) ? file : file.resolveSibling(file.getFileName() + suffix);
    }
}
