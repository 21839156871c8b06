package org.clusterarium.views.formula;

import java.util.stream.Collectors;

/** Formulas for web pages. Browsers draw MathML without scripts or fonts from elsewhere. */
public final class MathMl {
    private MathMl() {}

    /** @param isAlone whether the formula stands on its own line */
    public static String of(Formula formula, boolean isAlone) {
        return (isAlone ? "<math display=\"block\">" : "<math>") + write(formula) + "</math>";
    }

    private static String write(Formula formula) {
        return switch (formula) {
            case Formula.Row row ->
                element("mrow", row.parts().stream().map(MathMl::write).collect(Collectors.joining()));
            case Formula.Fraction it -> element("mfrac", write(it.above()) + write(it.below()));
            case Formula.Root root -> element("msqrt", write(root.of()));
            case Formula.Scripts it -> element("msubsup", write(it.base()) + write(it.index()) + write(it.exponent()));
            case Formula.Symbol symbol ->
                element(
                        switch (symbol.kind()) {
                            case VARIABLE -> "mi";
                            case NUMBER -> "mn";
                            case OPERATOR, FENCE -> "mo";
                            case TEXT -> "mtext";
                        },
                        symbol.text().replace("&", "&amp;").replace("<", "&lt;"));
        };
    }

    private static String element(String name, String content) {
        return "<" + name + ">" + content + "</" + name + ">";
    }
}
