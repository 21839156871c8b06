package org.clusterarium.model.preview;

import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.text.LineReader;
import org.clusterarium.model.text.RecordFile;

/**
 * A plan as a document. Since format 3, a cover stands before the lines of the plan.
 *
 * @param cover empty for a file of an earlier format
 */
public record SavedPlan(Plan plan, Optional<Cover> cover) {
    private static final int FORMAT_WITH_COVER = 3;

    /**
     * What a reviewer needs to know without a connection. It is never used to decide: a plan is assessed again before it runs.
     *
     * @param deployment the name of the connection
     * @param wayBack the steps that undo the whole plan
     * @param lasting the steps of the plan that nothing undoes
     */
    public record Cover(
            String deployment,
            long savedMillis,
            List<Caution> cautions,
            List<Sentence> wayBack,
            List<Sentence> lasting) {
        public Cover {
            cautions = List.copyOf(cautions);
            wayBack = List.copyOf(wayBack);
            lasting = List.copyOf(lasting);
        }
    }

    /** A risk that the preview showed. It is kept in words, so that it stays as the author read it. */
    public record Caution(Risk.Level level, String text) {}

    /** A step in words. */
    public record Sentence(String text) {}

    /** Reads a file of any format. */
    public static SavedPlan read(Reader source) throws IOException {
        RecordFile<Plan> steps = Plan.file();
        LineReader lines = steps.open(source, FORMAT_WITH_COVER);
        Optional<Cover> cover = lines.version() == FORMAT_WITH_COVER
                ? Optional.of(steps.withPreface(Cover.class, FORMAT_WITH_COVER).readPrefix(lines))
                : Optional.empty();
        return new SavedPlan(steps.readRest(lines), cover);
    }

    /** Writes the file. Without a cover it has format 2. */
    public void write(Appendable out) throws IOException {
        RecordFile<Plan> steps = Plan.file();
        if (cover.isPresent()) {
            steps.withPreface(Cover.class, FORMAT_WITH_COVER).write(cover.get(), out);
            steps.append(plan, out);
        } else {
            steps.write(plan, out);
        }
    }
}
