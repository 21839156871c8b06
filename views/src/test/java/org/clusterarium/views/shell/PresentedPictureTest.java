package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.scene.Layout;
import org.clusterarium.views.topology.TopologyView;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a class sees of the picture on a projector of 1280 × 720. */
@Tag("slow")
class PresentedPictureTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePictureHasMostOfTheScreenAndLargerNodesThanInTheWindow(boolean hasLesson) {
        FxStage.onFx(() -> {
            WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Platform::runLater);
            window.watch(new SampleDeployment(SampleDeployment.KILL + 1_000_000));
            WindowView view = new WindowView(window);
            Stage stage = new Stage();
            stage.setScene(new Scene(view, 1280, 720));
            stage.show();
            try {
                double inWindow = nodeRadius(drawn(view));
                if (hasLesson) {
                    window.lesson().open(LessonCatalog.lesson("a-host-dies", Locale.ENGLISH));
                }
                window.appearance().togglePresentation();
                TopologyView picture = drawn(view);

                assertThat(view.lookup("#lesson") != null).isEqualTo(hasLesson);
                assertThat(picture.getWidth() * picture.getHeight() / (1280 * 720))
                        .isGreaterThanOrEqualTo(0.6);
                assertThat(nodeRadius(picture)).isGreaterThan(1.1 * inWindow);
                CanvasStack canvas = canvas(picture);
                assertThat(canvas.canvasWidth() / canvas.palette().zoom())
                        .as("room for the ring and its panel")
                        .isGreaterThan(600);
                assertThat(canvas.canvasHeight() / canvas.palette().zoom()).isGreaterThan(360);
            } finally {
                view.dispose();
                stage.close();
            }
        });
    }

    private static TopologyView drawn(WindowView view) {
        for (int pass = 0; pass < 3; pass++) {
            view.applyCss();
            view.layout();
            view.renderFrame(0);
        }
        return (TopologyView) view.lookup("#picture");
    }

    private static CanvasStack canvas(TopologyView picture) {
        return (CanvasStack) picture.lookup(".canvas-view");
    }

    /** Of the largest node, in pixels of the screen. */
    private static double nodeRadius(TopologyView picture) {
        return canvas(picture).palette().zoom()
                * picture.scene().layout().spots().stream()
                        .mapToDouble(Layout.Spot::radius)
                        .max()
                        .orElseThrow();
    }
}
