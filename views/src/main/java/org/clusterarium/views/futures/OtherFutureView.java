package org.clusterarium.views.futures;

import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.FrameTimer;
import org.clusterarium.views.control.FrameView;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.topology.TopologyView;
import org.clusterarium.views.topology.TopologyViewModel;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows a second simulation beside the current one, at the same moment. If it lags behind, it is fast-forwarded. */
public final class OtherFutureView extends VBox implements FrameView {
    /** How far the simulation runs ahead, so that it need not be advanced on every frame. */
    private static final long AHEAD_MICROS = 200_000;

    private final MomentViewModel main;
    private final MomentViewModel other = new MomentViewModel();
    private final TopologyView topology;
    private final Label name = Parts.label("", "futures-shown");

    /**
     * @param main the moment of the window
     * @param texts of the bundle {@code Futures}
     * @param onClose closes this view
     */
    public OtherFutureView(
            MomentViewModel main,
            SelectionViewModel selection,
            BooleanProperty reduceMotion,
            Messages texts,
            Runnable onClose) {
        this.main = main;
        TopologyViewModel model = new TopologyViewModel(other, selection);
        model.reduceMotion().bind(reduceMotion);
        Locale language = texts.locale();
        topology = new TopologyView(model, language);
        setId("other-future");
        Button close = new Button("", new FontIcon("mdi2c-close"));
        close.setId("other-future-close");
        close.getStyleClass().addAll("flat", "compact");
        close.setAccessibleText(texts.get("uncompare"));
        Hint.explain(close, texts.get("uncompare.help"));
        close.setOnAction(event -> onClose.run());
        name.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(name, Priority.ALWAYS);
        HBox title = new HBox(name, close);
        title.getStyleClass().add("futures-title");
        VBox.setVgrow(topology, Priority.ALWAYS);
        getChildren().setAll(title, topology);
        Parts.style(this, FuturesView.class, "Futures.css");
    }

    /** Shows another simulation. */
    public void show(Deployment simulation) {
        name.setText(simulation.name());
        other.deployment().set(Optional.of(simulation));
        other.clock().ifPresent(clock -> clock.run(0));
    }

    @Override
    public void renderFrame() {
        long now = main.timeMicros().get();
        other.deployment().get().ifPresent(simulation -> {
            if (simulation.nowMicros() < now) {
                simulation.clock().ifPresent(clock -> clock.runTo(now + AHEAD_MICROS));
            }
        });
        other.showAt(now);
        topology.renderFrame();
    }

    @Override
    public FrameTimer frameTimer() {
        return topology.frameTimer();
    }
}
