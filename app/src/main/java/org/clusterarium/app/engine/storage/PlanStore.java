package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.input.SequenceReader;
import org.clusterarium.model.plan.Plan;

/** Plans as files. */
public final class PlanStore {
    private PlanStore() {}

    /** Writes a plan to a file. */
    public static void save(Plan plan, Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        Plan.file().write(plan, text);
        AtomicFile.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** A plan from a file. */
    public static Plan load(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a folder, not a plan.");
        }
        // Pasting drops the last line end. A plan that is cut off is still refused: it counts its steps, and they are
        // not last.
        return TextFiles.read(file, text -> Plan.file().read(new SequenceReader(text, new StringReader("\n"))));
    }
}
