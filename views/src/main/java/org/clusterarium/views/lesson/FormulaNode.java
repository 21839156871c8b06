package org.clusterarium.views.lesson;

import java.util.Set;
import org.clusterarium.views.formula.Formula;
import org.commonmark.node.CustomNode;
import org.commonmark.parser.beta.InlineContentParser;
import org.commonmark.parser.beta.InlineContentParserFactory;
import org.commonmark.parser.beta.ParsedInline;
import org.commonmark.parser.beta.Position;
import org.commonmark.parser.beta.Scanner;

/** A formula in Markdown: between {@code $} within a line, between {@code $$} on a line of its own. */
final class FormulaNode extends CustomNode {
    private static final char MARK = '$';

    private final String tex;
    private final boolean isAlone;

    private FormulaNode(String tex, boolean isAlone) {
        this.tex = tex;
        this.isAlone = isAlone;
    }

    /** @throws IllegalArgumentException if it cannot be read; the message is for its author */
    Formula formula() {
        return Formula.read(tex);
    }

    String tex() {
        return tex;
    }

    boolean isAlone() {
        return isAlone;
    }

    /** Finds formulas by the rules of Pandoc, so that "$5 or $10" stays text. */
    static final class Finder implements InlineContentParserFactory {
        @Override
        public Set<Character> getTriggerCharacters() {
            return Set.of(MARK);
        }

        @Override
        public InlineContentParser create() {
            return state -> find(state.scanner());
        }

        private static ParsedInline find(Scanner scanner) {
            int marks = scanner.matchMultiple(MARK);
            Position start = scanner.position();
            if (marks > 2 || scanner.find(MARK) < 0) {
                return ParsedInline.none();
            }
            String tex = scanner.getSource(start, scanner.position()).getContent();
            boolean isClosed = scanner.matchMultiple(MARK) == marks;
            // the formula must not begin or end with a space, and no digit may follow the closing mark
            boolean isValidInline = tex.equals(tex.strip()) && !Character.isDigit(scanner.peek());
            return isClosed && !tex.contains("`") && (marks == 2 || isValidInline)
                    ? ParsedInline.of(new FormulaNode(tex, marks == 2), scanner.position())
                    : ParsedInline.none();
        }
    }
}
