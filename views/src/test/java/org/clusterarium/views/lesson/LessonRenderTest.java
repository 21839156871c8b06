package org.clusterarium.views.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.stage.Stage;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class LessonRenderTest {
    @Test
    void aPageWithTheAnswersOfTheClassInBothThemesAndLanguages() {
        render("lesson-question-dark", Theme.DARK, Locale.ENGLISH, 1);
        render("lesson-why-light-zh", Theme.LIGHT, Locale.SIMPLIFIED_CHINESE, 2);
    }

    private static void render(String name, Theme theme, Locale locale, int page) {
        LessonViewModel lesson =
                new LessonViewModel(new MomentViewModel(), new SimpleObjectProperty<>(Optional.empty()), Runnable::run);
        LessonView view = FxStage.onFx(() -> {
            lesson.open(LessonCatalog.lesson("a-host-dies", locale));
            lesson.turnPage(page);
            return new LessonView(lesson, Messages.of(LessonView.class, "Lesson", locale));
        });
        Stage stage = FxStage.show(view, theme, 400, 720);
        FxStage.settle(stage, () -> lesson.pulse(16_667));
        if (view.lookup("#lesson-answer-1") instanceof Button answer) {
            FxStage.onFx(answer::fire);
            FxStage.onFx(((Button) view.lookup("#lesson-answer-1"))::fire);
            FxStage.settle(stage, () -> lesson.pulse(16_667));
            assertThat(lesson.votes()
                            .of(((Lesson.Question) lesson.current().blocks().get(1))
                                    .choices()
                                    .get(1)))
                    .isEqualTo(2);
        }
        assertThat(view.lookupAll(".accent"))
                .as("where there is something to try, that comes first")
                .hasSize(1);
        FxStage.picture(stage, name);
        FxStage.onFx(stage::close);
    }
}
