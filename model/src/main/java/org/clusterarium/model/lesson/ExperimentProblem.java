package org.clusterarium.model.lesson;

import java.util.List;
import org.clusterarium.model.text.Placeholders;

/** Thrown for an invalid line in an experiment or challenge. */
public final class ExperimentProblem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final Mistake mistake;
    private final transient List<String> facts;

    /**
     * @param line 1 for the first
     * @param facts in the order of the placeholders in the mistake's sentence
     */
    public ExperimentProblem(int line, Mistake mistake, String... facts) {
        super(Placeholders.fill(mistake.sentence(), List.of(facts)));
        this.line = line;
        this.mistake = mistake;
        this.facts = List.of(facts);
    }

    public Mistake mistake() {
        return mistake;
    }

    public List<String> facts() {
        return facts;
    }

    public int line() {
        return line;
    }
}
