package org.clusterarium.views.lesson;

import java.text.BreakIterator;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.WeakHashMap;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.clusterarium.views.formula.FormulaView;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableHead;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.BulletList;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.Emphasis;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;

/** Markdown as controls: paragraphs, lists, tables, images, formulas, and commands to type. */
final class ProseView extends VBox {
    private static final String TEXT = "lesson-text";
    /** Caches decoded images, because a page is rebuilt with each vote. Window's thread only. */
    private static final Map<org.commonmark.node.Image, Image> DECODED = new WeakHashMap<>();

    ProseView(Node node) {
        getStyleClass().add("lesson-prose");
        switch (node) {
            case BulletList list -> addItems(list, false);
            case OrderedList list -> addItems(list, true);
            case FencedCodeBlock code -> {
                Label command = new Label(code.getLiteral().stripTrailing());
                command.getStyleClass().addAll("mono", "lesson-command");
                command.setWrapText(true);
                command.setMaxWidth(Double.MAX_VALUE);
                getChildren().add(command);
            }
            case TableBlock table -> getChildren().add(new ShrinkToFit(table(table)));
            default -> getChildren().add(flow(node));
        }
    }

    private void addItems(Node list, boolean numbered) {
        int number = list instanceof OrderedList ordered ? ordered.getMarkerStartNumber() : 1;
        for (Node item = list.getFirstChild(); item != null; item = item.getNext()) {
            Label mark = new Label(numbered ? number++ + "." : "•");
            mark.getStyleClass().add(TEXT);
            mark.setMinWidth(Region.USE_PREF_SIZE);
            VBox content = new VBox();
            HBox.setHgrow(content, Priority.ALWAYS);
            for (Node part = ((ListItem) item).getFirstChild(); part != null; part = part.getNext()) {
                content.getChildren().add(part instanceof Paragraph ? flow(part) : new ProseView(part));
            }
            HBox row = new HBox(mark, content);
            row.getStyleClass().add("lesson-item");
            getChildren().add(row);
        }
    }

    private static GridPane table(TableBlock table) {
        GridPane grid = new GridPane();
        grid.getStyleClass().add("lesson-table");
        int line = 0;
        for (Node part = table.getFirstChild(); part != null; part = part.getNext()) {
            for (Node row = part.getFirstChild(); row != null; row = row.getNext()) {
                int column = 0;
                for (Node cell = row.getFirstChild(); cell != null; cell = cell.getNext()) {
                    TextFlow text = new Cell();
                    cell.accept(new Styling(text));
                    text.getStyleClass().add(part instanceof TableHead ? "lesson-table-head" : "lesson-table-cell");
                    grid.add(text, column++, line);
                }
                line++;
            }
        }
        return grid;
    }

    private static TextFlow flow(Node node) {
        TextFlow flow = new TextFlow();
        node.accept(new Styling(flow));
        return flow;
    }

    /** A cell of a table that is at least as wide as its widest word. A grid takes the same width from all columns, and would leave a short one only one letter. */
    private static final class Cell extends TextFlow {
        /** Chinese text can break after each character, so its words tell nothing. */
        private static final int MIN_CHARACTERS = 4;

        @Override
        protected double computeMinWidth(double height) {
            double widest = getChildren().stream()
                    .mapToDouble(part -> part instanceof Text text ? widestWord(text) : part.minWidth(-1))
                    .max()
                    .orElse(0);
            return snappedLeftInset() + Math.ceil(widest) + 1 + snappedRightInset();
        }

        private static double widestWord(Text text) {
            BreakIterator breaks = BreakIterator.getLineInstance(Locale.ROOT);
            breaks.setText(text.getText());
            Text word = new Text();
            word.setFont(text.getFont());
            word.setText(text.getText()
                    .substring(0, Math.min(MIN_CHARACTERS, text.getText().length())));
            double widest = word.getLayoutBounds().getWidth();
            for (int from = 0, to = breaks.next(); to != BreakIterator.DONE; from = to, to = breaks.next()) {
                word.setText(text.getText().substring(from, to));
                widest = Math.max(widest, word.getLayoutBounds().getWidth());
            }
            return widest;
        }
    }

    /** Adds each piece of text with the styles of its enclosing elements. */
    private static final class Styling extends AbstractVisitor {
        private final TextFlow flow;
        private final Deque<String> styles = new ArrayDeque<>();

        Styling(TextFlow flow) {
            this.flow = flow;
        }

        private void add(String literal) {
            Text text = new Text(literal);
            text.getStyleClass().add(TEXT);
            text.getStyleClass().addAll(styles);
            flow.getChildren().add(text);
        }

        private void add(FormulaNode formula) {
            FormulaView view = new FormulaView(formula.formula(), formula.tex());
            view.getStyleClass().add(TEXT);
            if (flow instanceof Cell) {
                // the whole table shrinks
                flow.getChildren().add(view);
                return;
            }
            ShrinkToFit fitted = new ShrinkToFit(view);
            (formula.isAlone() ? fitted.prefWidthProperty() : fitted.maxWidthProperty()).bind(flow.widthProperty());
            flow.setMinWidth(0);
            flow.getChildren().add(fitted);
        }

        private void within(String style, Node node) {
            styles.push(style);
            visitChildren(node);
            styles.pop();
        }

        @Override
        public void visit(org.commonmark.node.Text text) {
            add(text.getLiteral());
        }

        @Override
        public void visit(org.commonmark.node.Image image) {
            Image decoded = DECODED.computeIfAbsent(image, first -> new Image(first.getDestination()));
            String description = LessonReader.plain(image);
            if (decoded.isError()) {
                add(description);
                return;
            }
            ImageView view = new ImageView(decoded);
            view.setPreserveRatio(true);
            view.setAccessibleText(description);
            view.fitWidthProperty().bind(Bindings.max(1, Bindings.min(decoded.getWidth(), flow.widthProperty())));
            flow.setMinWidth(0);
            flow.getChildren().add(view);
        }

        @Override
        public void visit(CustomNode node) {
            if (node instanceof FormulaNode formula) {
                add(formula);
            } else {
                visitChildren(node);
            }
        }

        @Override
        public void visit(SoftLineBreak soft) {
            add(" ");
        }

        @Override
        public void visit(HardLineBreak hard) {
            add("\n");
        }

        @Override
        public void visit(StrongEmphasis strong) {
            within("lesson-strong", strong);
        }

        @Override
        public void visit(Emphasis emphasis) {
            within("lesson-emphasis", emphasis);
        }

        @Override
        public void visit(Code code) {
            styles.push("lesson-code");
            add(code.getLiteral());
            styles.pop();
        }
    }
}
