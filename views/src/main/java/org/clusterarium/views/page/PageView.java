package org.clusterarium.views.page;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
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
 * A page. It begins with its answer, in the largest letters. A line below says what it means. Then come tools, and the evidence, which takes the room that is
 * left. Details of what the user has chosen stand in a column at the right, which the cross or Esc closes.
 */
public final class PageView extends HBox {
    private final Messages texts;
    private final Label answer = new Label();
    private final Label detail = new Label();
    private final VBox notes = new VBox();
    private final HBox tools = new HBox();
    private final VBox main = new VBox();
    private final VBox column = new VBox();
    private Runnable onClose = () -> {};

    /** @param body the evidence */
    public PageView(Node body, Locale language) {
        texts = Messages.of(PageView.class, "Page", language);
        getStyleClass().add("page");
        getStylesheets()
                .add(Objects.requireNonNull(PageView.class.getResource("Page.css"))
                        .toExternalForm());
        answer.getStyleClass().add("page-answer");
        answer.setId("page-answer");
        detail.getStyleClass().add("page-detail");
        notes.getStyleClass().add("page-notes");
        tools.getStyleClass().add("page-tools");
        List.of(answer, detail).forEach(line -> {
            line.setWrapText(true);
            line.setMinHeight(USE_PREF_SIZE);
        });
        main.getStyleClass().add("page-main");
        main.getChildren().setAll(answer, detail, notes, tools, body);
        VBox.setVgrow(body, Priority.ALWAYS);
        HBox.setHgrow(main, Priority.ALWAYS);
        main.setMinWidth(0);
        column.getStyleClass().addAll("panel", "page-column");
        getChildren().setAll(main);
        Parts.show(notes, false);
        Parts.show(tools, false);
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && getChildren().contains(column)) {
                closeDetails();
                event.consume();
            }
        });
    }

    /**
     * Puts the answer into words.
     *
     * @param next what it means and what to do; may be empty
     */
    public void say(String sentence, String next) {
        answer.setText(sentence);
        detail.setText(next);
        Parts.show(detail, !next.isEmpty());
    }

    /** What is missing or worth knowing besides, a line each. They can be selected and copied. */
    public void note(List<String> lines) {
        notes.getChildren().setAll(lines.stream().map(CopyableText::new).toList());
        Parts.show(notes, !lines.isEmpty());
    }

    /** Controls between the answer and the evidence; those after {@link #gap()} stand at the right. */
    public void tools(Node... controls) {
        tools.getChildren().setAll(controls);
        Parts.show(tools, true);
    }

    /** Room between the tools at the left and those at the right. */
    public static Region gap() {
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        return gap;
    }

    /** Opens the column at the right, or changes what it shows. It can be scrolled. */
    public void showDetails(String title, Node content) {
        Label name = new Label(title);
        name.getStyleClass().add("page-column-title");
        name.setWrapText(true);
        name.setMinHeight(USE_PREF_SIZE);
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
        if (!getChildren().contains(column)) {
            getChildren().add(column);
        }
    }

    public void closeDetails() {
        getChildren().remove(column);
        onClose.run();
    }

    /** What is done when the user has closed the column, such as to choose no row any more. */
    public void setOnClose(Runnable action) {
        onClose = action;
    }
}
