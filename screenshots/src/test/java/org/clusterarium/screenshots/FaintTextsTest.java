package org.clusterarium.screenshots;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class FaintTextsTest {
    @BeforeAll
    static void startToolkit() {
        Painter.startToolkit();
    }

    @Test
    void textsWithTooLittleContrastAreNamedUnlessTheyAreHiddenOrDisabled() {
        Text off = text("switched off", Color.LIGHTGRAY);
        off.setDisable(true);
        VBox page = new VBox(text("clear", Color.BLACK), text("faint", Color.web("#999999")), off);

        assertThat(found(new StackPane(page))).singleElement().asString().contains("2.8 : 1 \"faint\"");

        Region shade = new Region();
        shade.setStyle("-fx-background-color: rgba(0, 0, 0, 0.3)");
        assertThat(found(new StackPane(new VBox(text("behind", Color.LIGHTGRAY)), shade)))
                .isEmpty();
    }

    private static Text text(String words, Color colour) {
        Text text = new Text(words);
        text.setFill(colour);
        return text;
    }

    private static List<String> found(StackPane root) {
        CompletableFuture<List<String>> found = new CompletableFuture<>();
        Platform.runLater(() -> {
            Scene scene = new Scene(root, 200, 100, Color.WHITE);
            root.setStyle("-fx-background-color: white");
            found.complete(FaintTexts.in(root, scene.snapshot(null)));
        });
        return found.join();
    }
}
