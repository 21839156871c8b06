package org.clusterarium.app.engine.storage;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.input.SequenceReader;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.preview.SavedPlan;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.MalformedTextException;

/** Plans as files. */
public final class PlanStore {
    private PlanStore() {}

    /** Writes a plan to a file. */
    public static void save(SavedPlan plan, Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        plan.write(text);
        AtomicFile.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a plan without a cover. */
    public static void save(Plan plan, Path file) throws IOException {
        save(new SavedPlan(plan, Optional.empty()), file);
    }

    /** A plan from a file. */
    public static Plan load(Path file) throws IOException {
        return read(file).plan();
    }

    /** A plan from a file, with its cover. */
    public static SavedPlan read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a folder, not a plan.");
        }
        // Pasting drops the last line end. A plan that is cut off is still refused: it counts its steps, and they are
        // not last.
        try {
            return TextFiles.read(
                    file,
                    InputLimit.PLAN_SIZE,
                    text -> SavedPlan.read(new SequenceReader(text, new StringReader("\n"))));
        } catch (MalformedTextException e) {
            throw e.in(file.toString());
        }
    }
}
