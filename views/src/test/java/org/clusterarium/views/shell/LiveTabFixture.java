package org.clusterarium.views.shell;

import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.stage.Stage;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.topology.TopologyView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A window that shows the Live tab of a sample deployment. */
abstract class LiveTabFixture {
    final SampleOperations port = new SampleOperations();
    WindowViewModel window;
    WindowView view;
    Stage stage;

    @BeforeEach
    void noServerAnswersQuestions() {
        port.refuseInvestigations();
    }

    void open(int width, int height, Locale language, Deployment shown) {
        window = new WindowViewModel(
                new WindowSettings(Theme.DARK, language, false, 100, width, height), Platform::runLater);
        view = FxStage.onFx(() -> {
            window.watch(shown);
            return new WindowView(window);
        });
        stage = FxStage.show(view, Theme.DARK, width, height);
        act(() -> {});
    }

    void openLab(int width, int height) {
        open(width, height, Locale.ENGLISH, new SampleDeployment(SampleDeployment.END).offering(port));
    }

    @AfterEach
    void close() {
        FxStage.onFx(() -> {
            view.dispose();
            stage.close();
        });
    }

    void act(Runnable action) {
        FxStage.onFx(action);
        FxStage.settle(stage, () -> view.renderFrame(0));
    }

    void press(String selector) {
        act(() -> ((ButtonBase) view.lookup(selector)).fire());
    }

    static Bounds place(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    Bounds place(String selector) {
        return FxStage.onFx(() -> place(view.lookup(selector)));
    }

    TopologyView topology() {
        return FxStage.onFx(() -> (TopologyView) view.lookupAll("*").stream()
                .filter(TopologyView.class::isInstance)
                .findFirst()
                .orElseThrow());
    }

    Bounds picture() {
        TopologyView topology = topology();
        return FxStage.onFx(() -> place(topology));
    }

    boolean isShown(String selector) {
        return FxStage.onFx(() -> view.lookupAll(selector).stream()
                .anyMatch(node ->
                        Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible)));
    }
}
