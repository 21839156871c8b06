package org.clusterarium.views.formula;

import java.util.Objects;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;

/** A formula in the window. It stands on the baseline of the text around it, and has the size of its font. */
public final class FormulaView extends HBox {
    /** How far the middle of a line of text is above its baseline. */
    private static final double AXIS = 0.25;

    /** @param spoken the text for screen readers */
    public FormulaView(Formula formula, String spoken) {
        super(draw(formula));
        getStyleClass().add("formula");
        getStylesheets()
                .add(Objects.requireNonNull(FormulaView.class.getResource("Formula.css"))
                        .toExternalForm());
        setAlignment(Pos.BASELINE_CENTER);
        setAccessibleRole(AccessibleRole.TEXT);
        setAccessibleText(spoken);
    }

    private static Node draw(Formula formula) {
        return switch (formula) {
            case Formula.Row row ->
                row(row.parts().stream().map(FormulaView::draw).toArray(Node[]::new));
            case Formula.Symbol symbol -> symbol(symbol.kind(), symbol.text());
            case Formula.Fraction it ->
                new Stack(styled("formula-above", it.above()), styled("formula-below", it.below()));
            case Formula.Root root -> row(symbol(Formula.Kind.FENCE, "√"), styled("formula-root", root.of()));
            case Formula.Scripts it -> row(draw(it.base()), new Stack(script(it.exponent()), script(it.index())));
        };
    }

    private static Text symbol(Formula.Kind kind, String text) {
        Text symbol = new Text(kind == Formula.Kind.OPERATOR ? "\u2005" + text + "\u2005" : text);
        symbol.getStyleClass().add(kind == Formula.Kind.VARIABLE ? "formula-variable" : "formula-symbol");
        return symbol;
    }

    /** Draws a subscript or an exponent. A missing one keeps its line, so that the other stays in place. */
    private static HBox script(Formula script) {
        HBox box = styled(
                "formula-script", script.equals(Formula.NOTHING) ? new Formula.Symbol(Formula.Kind.TEXT, "") : script);
        box.setAlignment(Pos.BASELINE_LEFT);
        return box;
    }

    private static HBox styled(String style, Formula formula) {
        HBox box = row(draw(formula));
        box.getStyleClass().add(style);
        return box;
    }

    private static HBox row(Node... parts) {
        HBox row = new Line(parts);
        row.setAlignment(Pos.BASELINE_CENTER);
        return row;
    }

    @Override
    public double getBaselineOffset() {
        return getChildren().getFirst().getBaselineOffset();
    }

    /** A row that computes its baseline before layout, because the surrounding text needs it that early. */
    private static final class Line extends HBox {
        Line(Node... parts) {
            super(parts);
        }

        @Override
        public double getBaselineOffset() {
            return getInsets().getTop()
                    + getChildren().stream()
                            .mapToDouble(Node::getBaselineOffset)
                            .max()
                            .orElse(0);
        }
    }

    /** Two lines that meet at the height of a minus sign. */
    private static final class Stack extends VBox {
        private final Region upper;
        /** Never shown; it only measures the font size. */
        private final Text measure = new Text();

        Stack(Region upper, Region lower) {
            super(upper, lower);
            this.upper = upper;
            measure.setManaged(false);
            getChildren().add(measure);
        }

        @Override
        public double getBaselineOffset() {
            return upper.prefHeight(-1) + AXIS * measure.getLayoutBounds().getHeight();
        }
    }
}
