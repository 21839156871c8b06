package org.clusterarium.app.launch;

import java.nio.file.Path;
import org.clusterarium.app.engine.storage.RecordingStore;

/** The kinds of files that the window saves and opens. The lower-case name is the prefix of a kind's message keys. */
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
    /** Certificates and private keys, which have no fixed suffix. */
    CREDENTIAL(""),
    EXPERIMENT(".clusterarium-experiment");

    private final String suffix;

    FileKind(String suffix) {
        this.suffix = suffix;
    }

    public String suffix() {
        return suffix;
    }

    /** The glob pattern for a file dialog. Logs have no fixed suffix. */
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
