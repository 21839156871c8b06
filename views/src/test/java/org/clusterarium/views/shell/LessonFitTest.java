package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.lesson.LessonViewModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a presentation at 1280 × 720, a class sees question, answers and <i>Start</i> without scrolling. */
@Tag("slow")
class LessonFitTest {
    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void everyPageWithAnExperiment(String tag) {
        Locale language = Locale.forLanguageTag(tag);
        List<String> hidden = FxStage.onFx(() -> {
            WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Platform::runLater);
            window.appearance().language().set(language);
            window.watch(new SampleDeployment(SampleDeployment.KILL - 1));
            WindowView view = new WindowView(window);
            Stage stage = new Stage();
            stage.setScene(new Scene(view, 1280, 720));
            stage.show();
            window.appearance().togglePresentation();
            try {
                return LessonCatalog.IDS.stream()
                        .flatMap(id -> hiddenStarts(id, view).stream())
                        .toList();
            } finally {
                view.dispose();
                stage.close();
            }
        });

        assertThat(hidden).isEmpty();
    }

    private static List<String> hiddenStarts(String id, WindowView view) {
        LessonViewModel lesson = view.viewModel().lesson();
        Lesson given = LessonCatalog.lesson(
                id, view.viewModel().appearance().language().get());
        List<String> hidden = new ArrayList<>();
        lesson.open(given);
        for (int page = 1; page <= given.pages().size(); page++, lesson.turnPage(1)) {
            if (lesson.current().experiment().isPresent()) {
                view.applyCss();
                view.layout();
                view.layout();
                double below = bottom(view.lookup("#lesson-begin")) - bottom(view.lookup("#lesson .scroll-pane"));
                if (below > 0) {
                    hidden.add(id + ", page " + page + ": by " + Math.round(below) + " px");
                }
            }
        }
        return hidden;
    }

    private static double bottom(Node node) {
        return node.localToScene(node.getLayoutBounds()).getMaxY();
    }
}
