package org.clusterarium.views.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.layout.GridPane;
import javafx.stage.Stage;
import javax.imageio.ImageIO;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProseViewTest {
    @Test
    void anImageFitsItsPageAndFormulasStayInside() throws IOException {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(1_600, 200, BufferedImage.TYPE_INT_RGB), "png", png);
        Lesson lesson = LessonReader.read("""
                # T
                ## P
                A replica needs $\\lfloor \\frac{n}{2} \\rfloor + 1$ votes. There are $2^{14}$ slots, and $t_{\\text{fail}} \\le 1.5 \\cdot T$ holds.

                $$\\text{CRC16}(k) \\bmod 16384 + \\sqrt{x_i^2 + \\frac{1}{a+b}}$$

                $$t_{failover} \\approx t_{timeout} + 500 + \\text{random}(500) + 1000 \\cdot rank + 12345678$$

                ![wide](wide.png)
                """, name -> png.toByteArray());
        for (Theme theme : List.of(Theme.DARK, Theme.LIGHT)) {
            LessonViewModel given = new LessonViewModel(
                    new MomentViewModel(), new SimpleObjectProperty<>(Optional.empty()), Runnable::run);
            LessonView view = FxStage.onFx(() -> {
                given.open(lesson);
                return new LessonView(given, Messages.of(LessonView.class, "Lesson", Locale.ENGLISH));
            });
            Stage stage = FxStage.show(view, theme, 400, 360);
            FxStage.settle(stage, () -> {});
            FxStage.picture(stage, "lesson-formulas-" + theme);

            assertThat(view.lookup(".image-view").getLayoutBounds().getWidth()).isBetween(300.0, 400.0);
            assertThat(view.lookupAll(".formula"))
                    .hasSize(5)
                    .allMatch(formula ->
                            formula.localToScene(formula.getLayoutBounds()).getMaxX() < 400);
            FxStage.onFx(stage::close);
        }
    }

    @ParameterizedTest
    @CsvSource({"Sentinel, 1", "Sentinel, 4", "哨兵模式, 1"})
    void aTableBreaksNoWordAndStaysInside(String shortCell, int longColumns) {
        Lesson lesson = LessonReader.read("# T\n\n## P\n\n| M |" + " Failover |".repeat(longColumns) + "\n|---|"
                + "---|".repeat(longColumns) + "\n| " + shortCell + " |"
                + " The Sentinels elect a leader, which promotes a replica that has the newest data |"
                        .repeat(longColumns));
        Lesson.Prose table = (Lesson.Prose) lesson.pages().getFirst().blocks().getFirst();
        ProseView view = FxStage.onFx(() -> new ProseView(table.markdown()));
        Stage stage = FxStage.show(view, Theme.LIGHT, 240, 400);
        FxStage.settle(stage, () -> {});

        Node grid = view.lookup(".lesson-table");
        Node word = view.lookup(".lesson-table-cell .lesson-text");
        assertThat(word.getLayoutBounds().getHeight())
                .isLessThan(word.getLayoutBounds().getWidth() / 2);
        assertThat(grid.localToScene(grid.getLayoutBounds()).getMaxX()).isLessThan(241);
        FxStage.onFx(stage::close);
    }

    @Test
    void aTableHasRowsAndColumns() {
        Lesson lesson = LessonReader.read("# T\n\n## P\n\n| setting | value |\n|---|---|\n| quorum | **2** |\n");
        Lesson.Prose table = (Lesson.Prose) lesson.pages().getFirst().blocks().getFirst();

        GridPane grid = FxStage.onFx(() -> (GridPane) new ProseView(table.markdown()).lookup(".lesson-table"));

        assertThat(grid.getRowCount()).isEqualTo(2);
        assertThat(grid.getColumnCount()).isEqualTo(2);
    }
}
