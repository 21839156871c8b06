package org.clusterarium.views.shell;

import java.util.Optional;
import javafx.animation.PauseTransition;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.util.Duration;
import javafx.util.Subscription;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows the newest notice. It never takes the focus, and disappears automatically unless it has a follow-up action. */
final class NoticeView extends HBox {
    /** A notice's time is counted in ticks, so that a window that freezes while it builds a view loses only one tick. */
    private static final Duration TICK = Duration.millis(250);

    private static final int TICKS_SHOWN = 32;
    private static final PseudoClass SLIM = PseudoClass.getPseudoClass("slim");

    private final WindowViewModel window;
    private final Label text = new Label();
    private final Button step = new Button();
    private final PauseTransition timer = new PauseTransition(TICK);
    private final Subscription updates;
    private int ticksLeft;

    NoticeView(WindowViewModel window, Messages messages) {
        this.window = window;
        setId("notice");
        getStyleClass().add("notice");
        setMaxSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
        // its bounds include the shadow, which would take the clicks of the controls below
        setPickOnBounds(false);
        setAccessibleRole(AccessibleRole.TEXT);
        text.setWrapText(true);
        Button close = new Button();
        close.getStyleClass().addAll("flat", "icon-button", "compact");
        close.setGraphic(new FontIcon("mdi2c-close"));
        close.setFocusTraversable(false);
        Hint.explain(close, messages.get("notice.close"));
        close.setAccessibleText(messages.get("notice.close"));
        close.setOnAction(event -> window.dismissNotice());
        FontIcon icon = new FontIcon("mdi2i-information-outline");
        step.setId("notice-step");
        step.getStyleClass().add("compact");
        step.setMinWidth(USE_PREF_SIZE);
        getChildren().setAll(icon, text, step, close);
        timer.setOnFinished(event -> {
            boolean isHovered = isHover();
            if (!isHovered) {
                ticksLeft--;
            }
            if (isHovered || ticksLeft > 0) {
                timer.playFromStart();
            } else {
                window.dismissNotice();
            }
        });
        updates = window.notice().subscribe(this::show);
    }

    /** Moves the notice to the upper edge of a node, or without one to the bottom of the window. */
    void placeOver(Optional<Node> line) {
        pseudoClassStateChanged(SLIM, line.isPresent());
        Insets margin = line.map(text ->
                        getParent().sceneToLocal(text.localToScene(0, 0)).getY())
                .map(top -> new Insets(Math.max(0, top), 0, 0, 0))
                .orElse(Insets.EMPTY);
        Pos side = line.isPresent() ? Pos.TOP_CENTER : Pos.BOTTOM_CENTER;
        // each change asks for a layout of the whole window
        if (!margin.equals(StackPane.getMargin(this)) || side != StackPane.getAlignment(this)) {
            StackPane.setMargin(this, margin);
            StackPane.setAlignment(this, side);
        }
    }

    void dispose() {
        timer.stop();
        updates.unsubscribe();
    }

    private void show(Optional<Notice> notice) {
        Parts.show(this, notice.isPresent());
        timer.stop();
        ticksLeft = TICKS_SHOWN;
        notice.ifPresent(news -> {
            text.setText(news.text());
            setAccessibleText(news.text());
            Pill.setTone(this, news.severity() == Notice.Severity.WARNING ? Pill.Tone.WARN : Pill.Tone.INFO);
            Parts.show(step, news.step().isPresent());
            news.step()
                    .ifPresentOrElse(
                            next -> {
                                step.setText(next.name());
                                step.setOnAction(event -> {
                                    window.dismissNotice();
                                    next.run().run();
                                });
                            },
                            timer::playFromStart);
        });
    }
}
