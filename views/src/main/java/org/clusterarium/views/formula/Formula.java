package org.clusterarium.views.formula;

import java.util.List;

/** The syntax tree of a formula. Its node types follow MathML. */
public sealed interface Formula {
    Formula NOTHING = new Row(List.of());

    /** Parts beside each other. */
    record Row(List<Formula> parts) implements Formula {
        public Row {
            parts = List.copyOf(parts);
        }
    }

    record Symbol(Kind kind, String text) implements Formula {}

    record Fraction(Formula above, Formula below) implements Formula {}

    record Root(Formula of) implements Formula {}

    /** An index or an exponent that is missing is {@link #NOTHING}. */
    record Scripts(Formula base, Formula index, Formula exponent) implements Formula {}

    /** How a symbol is typeset. */
    enum Kind {
        VARIABLE,
        NUMBER,
        /** An operator, which is drawn with room on both sides. */
        OPERATOR,
        /** Brackets and punctuation. */
        FENCE,
        TEXT
    }

    /**
     * Reads TeX, as far as {@code docs/lessons.md} describes it. There are no macros, so a formula cannot read files or run for long.
     *
     * @throws IllegalArgumentException if it cannot be read; the message is for its author
     */
    static Formula read(String tex) {
        return new FormulaReader(tex).whole();
    }
}
