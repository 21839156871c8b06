package org.clusterarium.views.formula;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.views.formula.Formula.Kind;
import org.clusterarium.views.formula.Formula.Symbol;

/** Parses one TeX formula from left to right. */
final class FormulaReader {
    private static final int MAX_LENGTH = InputLimit.FORMULA_LENGTH.count();
    private static final int MAX_DEPTH = InputLimit.FORMULA_NESTING.count();
    private static final Map<String, Symbol> COMMANDS = commands();

    private final String tex;
    private int at;
    private int depth;

    FormulaReader(String tex) {
        this.tex = tex;
    }

    private static Map<String, Symbol> commands() {
        Map<String, Symbol> all = new HashMap<>();
        add(all, Kind.VARIABLE, "alpha α beta β gamma γ delta δ epsilon ε eta η theta θ kappa κ lambda λ mu μ nu ν");
        add(all, Kind.VARIABLE, "pi π rho ρ sigma σ tau τ phi φ omega ω Delta Δ Theta Θ Sigma Σ Omega Ω");
        add(all, Kind.OPERATOR, "cdot ⋅ times × div ÷ pm ± le ≤ leq ≤ ge ≥ geq ≥ ne ≠ neq ≠ approx ≈ equiv ≡ to →");
        add(all, Kind.OPERATOR, "Rightarrow ⇒ in ∈ subset ⊂ cap ∩ cup ∪ land ∧ lor ∨ bmod mod mod mod");
        add(all, Kind.FENCE, "lfloor ⌊ rfloor ⌋ lceil ⌈ rceil ⌉ { { } } sum ∑ prod ∏ forall ∀ exists ∃ neg ¬");
        add(all, Kind.TEXT, "infty ∞ emptyset ∅ dots … ldots … cdots ⋯ % % _ _ # # & &");
        add(all, Kind.TEXT, "min min max max log log ln ln exp exp , \u2009 ; \u2005 quad \u2003");
        all.put(" ", new Symbol(Kind.TEXT, "\u00a0"));
        return Map.copyOf(all);
    }

    /** @param pairs each name followed by what it stands for */
    private static void add(Map<String, Symbol> all, Kind kind, String pairs) {
        List<String> words = List.of(pairs.split(" "));
        for (int i = 0; i < words.size(); i += 2) {
            all.put(words.get(i), new Symbol(kind, words.get(i + 1)));
        }
    }

    Formula whole() {
        require(tex.length() <= MAX_LENGTH, "A formula has at most " + MAX_LENGTH + " characters");
        Formula formula = row();
        require(at == tex.length(), "The formula has a } too many");
        return formula;
    }

    private Formula row() {
        List<Formula> parts = new ArrayList<>();
        while (hasMore() && tex.charAt(at) != '}') {
            parts.add(withScripts(part(true)));
        }
        return parts.size() == 1 ? parts.getFirst() : new Formula.Row(parts);
    }

    private Formula withScripts(Formula base) {
        Formula index = consume('_') ? part(false) : Formula.NOTHING;
        Formula exponent = consume('^') ? part(false) : Formula.NOTHING;
        if (index.equals(Formula.NOTHING) && consume('_')) {
            index = part(false);
        }
        boolean isPlain = index.equals(Formula.NOTHING) && exponent.equals(Formula.NOTHING);
        return isPlain ? base : new Formula.Scripts(base, index, exponent);
    }

    /** @param takesAllDigits false for an argument: as in TeX, it takes one digit only */
    private Formula part(boolean takesAllDigits) {
        require(hasMore(), "The formula ends too early");
        depth++;
        require(depth <= MAX_DEPTH, "The formula is nested too deeply: the limit is " + MAX_DEPTH + " levels");
        int first = tex.codePointAt(at);
        at += Character.charCount(first);
        Formula part = switch (first) {
            case '{' -> group();
            case '\\' -> command();
            case '}', '^', '_', '&' -> throw new IllegalArgumentException((char) first + " is not possible here");
            case '-' -> new Symbol(Kind.OPERATOR, "−");
            case '+', '=', '<', '>', '*' -> new Symbol(Kind.OPERATOR, Character.toString(first));
            default ->
                Character.isDigit(first)
                        ? number(takesAllDigits)
                        : new Symbol(Character.isLetter(first) ? Kind.VARIABLE : Kind.FENCE, Character.toString(first));
        };
        depth--;
        return part;
    }

    private Formula group() {
        Formula row = row();
        require(consume('}'), "A { of the formula is not closed");
        return row;
    }

    private Formula number(boolean takesAllDigits) {
        int start = at - 1;
        while (takesAllDigits && at < tex.length() && (Character.isDigit(tex.charAt(at)) || tex.charAt(at) == '.')) {
            at++;
        }
        return new Symbol(Kind.NUMBER, tex.substring(start, at));
    }

    private Formula command() {
        int start = at;
        while (at < tex.length() && tex.charAt(at) < 0x80 && Character.isLetter(tex.charAt(at))) {
            at++;
        }
        at = Math.min(tex.length(), Math.max(at, start + 1));
        String name = tex.substring(start, at);
        return switch (name) {
            case "frac" -> new Formula.Fraction(part(false), part(false));
            case "sqrt" -> root();
            case "text", "mathrm", "operatorname" -> text(name);
            case "left", "right" -> consume('.') ? Formula.NOTHING : part(false);
            default -> {
                Symbol symbol = COMMANDS.get(name);
                if (symbol == null) {
                    throw new IllegalArgumentException("\\" + name + " is not known in formulas: see docs/lessons.md");
                }
                yield symbol;
            }
        };
    }

    private Formula root() {
        require(!consume('['), "\\sqrt is the square root only. Write other roots as powers, such as x^{1/3}");
        return new Formula.Root(part(false));
    }

    private Formula text(String command) {
        int end = consume('{') ? tex.indexOf('}', at) : -1;
        require(end >= 0, "\\" + command + " needs its text between { and }");
        // browsers drop ordinary blanks at both ends
        String text = tex.substring(at, end).replace(' ', '\u00a0');
        at = end + 1;
        return new Symbol(Kind.TEXT, text);
    }

    private boolean consume(char wanted) {
        boolean isThere = hasMore() && tex.charAt(at) == wanted;
        at += isThere ? 1 : 0;
        return isThere;
    }

    /** Skips blanks and returns whether input remains. */
    private boolean hasMore() {
        while (at < tex.length() && Character.isWhitespace(tex.charAt(at))) {
            at++;
        }
        return at < tex.length();
    }

    private static void require(boolean condition, String complaint) {
        if (!condition) {
            throw new IllegalArgumentException(complaint);
        }
    }
}
