package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import javafx.scene.Scene;
import javafx.scene.layout.Region;
import javafx.stage.Stage;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.MaintenancePlanner;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Test;

class StripPlaceTest {
    private final SampleOperations port = new SampleOperations();

    @Test
    void aLongStoryLeavesTheStepsOfAnOperationTheirRoom() {
        WindowViewModel window = new WindowViewModel(
                new WindowSettings(Theme.DARK, Locale.ENGLISH, false, 100, 1440, 900, Map.of()), Runnable::run);
        Stage stage = FxStage.onFx(() -> {
            window.watch(new SampleDeployment(SampleDeployment.END).offering(port));
            Stage made = new Stage();
            made.setScene(new Scene(new WindowView(window), 1440, 900));
            made.show();
            ClusterSurvey now =
                    SampleOperations.survey(window.moment().snapshot().get());
            port.showing(now);
            window.staged().stage(MaintenancePlanner.plan(now.picture(), List.of("host01"), true));
            window.operations().apply();
            port.happens(new OperationEvent.Begun(0));
            return made;
        });
        WindowView view = (WindowView) stage.getScene().getRoot();
        FxStage.settle(stage, () -> view.renderFrame(200_000));

        Region strip = (Region) view.lookup("#operation-strip");
        assertThat(strip.getHeight()).isGreaterThan(0.9 * Math.min(strip.prefHeight(-1), strip.getMaxHeight()));
        FxStage.onFx(() -> {
            view.dispose();
            stage.close();
        });
    }
}
