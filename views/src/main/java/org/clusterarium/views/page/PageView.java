package org.clusterarium.views.page;

import java.util.List;
import java.util.Locale;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.clusterarium.views.control.DetailsScroll;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * The common page layout: a headline, an explanation, a toolbar, and a body that takes the remaining room. Details of the selection open in a column at the right,
 * which its close button or Esc closes.
 */
public final class PageView extends VBox {
    /** The column's share of the width of the page, within the limits of Page.css. */
    private static final double COLUMN_SHARE = 0.3;

    private final Messages texts;
    private final Label answer = Parts.paragraph("", "page-answer");
    private final Label detail = Parts.paragraph("", "page-detail");
    private final VBox notes = Parts.column("page-notes");
    private final HBox tools = Parts.row("page-tools");
    private final VBox main = Parts.column("page-main");
    private final VBox column = new VBox();
    private final HBox below = Parts.row("page-below", main);
    private Runnable onClose = () -> {};

    /** @param body the page's main content */
    public PageView(Node body, Locale language) {
        texts = Messages.of(PageView.class, "Page", language);
        getStyleClass().add("page");
        Parts.style(this, PageView.class, "Page.css");
        answer.setId("page-answer");
        detail.setId("page-detail");
        main.getChildren().setAll(body);
        VBox.setVgrow(below, Priority.ALWAYS);
        VBox.setVgrow(body, Priority.ALWAYS);
        HBox.setHgrow(main, Priority.ALWAYS);
        main.setMinWidth(0);
        // set no minimum height: wrapped texts would ask for the height that they need at zero width
        below.setMinHeight(0);
        column.getStyleClass().addAll("panel", "page-column");
        main.setPrefWidth(0);
        column.prefWidthProperty().bind(widthProperty().multiply(COLUMN_SHARE));
        // answer and tools stand above the column too, so that nothing jumps when the column opens
        getChildren().setAll(answer, detail, notes, tools, below);
        Parts.show(notes, false);
        Parts.show(tools, false);
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && below.getChildren().contains(column)) {
                closeDetails();
                event.consume();
            }
        });
    }

    /**
     * Sets the headline.
     *
     * @param next what it means and what to do; may be empty
     */
    public void setHeadline(String sentence, String next) {
        answer.setText(sentence);
        Parts.showText(detail, next);
    }

    /** Shows notes about missing data or other remarks, one per line. They can be selected and copied. */
    public void note(List<String> lines) {
        notes.getChildren().setAll(lines.stream().map(CopyableText::new).toList());
        Parts.show(notes, !lines.isEmpty());
    }

    /** Sets the toolbar between the headline and the body; controls after {@link Parts#gap()} stand at the right. */
    public void tools(Node... controls) {
        tools.getChildren().setAll(controls);
        Parts.show(tools, true);
    }

    /** Opens the column at the right, or changes what it shows. It can be scrolled. */
    public void showDetails(String title, Node content) {
        Label name = Parts.paragraph(title, "page-column-title");
        name.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(name, Priority.ALWAYS);
        Button close = new Button("", new FontIcon("mdi2c-close"));
        close.setId("page-column-close");
        close.getStyleClass().addAll("flat", "icon-button");
        close.setAccessibleText(texts.get("details.close"));
        Hint.explain(close, texts.get("details.close"));
        close.setOnAction(event -> closeDetails());
        HBox head = new HBox(name, close);
        head.setAlignment(Pos.TOP_LEFT);
        Node whole = content instanceof Region details && !(content instanceof ScrollPane)
                ? new DetailsScroll(details)
                : content;
        VBox.setVgrow(whole, Priority.ALWAYS);
        column.getChildren().setAll(head, whole);
        if (!below.getChildren().contains(column)) {
            below.getChildren().add(column);
        }
    }

    public void closeDetails() {
        below.getChildren().remove(column);
        onClose.run();
    }

    /** Sets the action that runs when the details column is closed, such as clearing the selection. */
    public void setOnClose(Runnable action) {
        onClose = action;
    }
}
