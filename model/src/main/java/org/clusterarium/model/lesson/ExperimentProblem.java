package org.clusterarium.model.lesson;

/** Thrown for an invalid line in an experiment or challenge. */
public final class ExperimentProblem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int line;

    /** @param line 1 for the first */
    public ExperimentProblem(int line, String message) {
        super(message);
        this.line = line;
    }

    public int line() {
        return line;
    }
}
