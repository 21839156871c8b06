package org.clusterarium.views.shell;

import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.css.PseudoClass;
import javafx.scene.Scene;
import javafx.scene.image.Image;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.scene.SlowMotion;
import org.clusterarium.views.theme.Theme;
import org.clusterarium.views.timeline.TimelineViewModel;
import org.clusterarium.views.topology.TopologyView;
import org.clusterarium.views.topology.TopologyViewModel;

/** Renders the presentation view (topology, sentence and timeline) off-screen at 1280 × 720 pixels, so the user can keep working. Use on the window's thread. */
public final class Slide {
    private static final int WIDTH = 1280;
    private static final int HEIGHT = 720;

    private final MomentViewModel moment = new MomentViewModel();
    private final Timeline timeline;
    private final TopologyView topology;
    private final PresentationFoot foot;
    private final Scene scene;
    private final WritableImage image = new WritableImage(WIDTH, HEIGHT);

    public Slide(Deployment recording, Theme theme, Locale language) {
        moment.deployment().set(Optional.of(recording));
        moment.slowsElections().set(true);
        timeline = recording.timeline();
        SelectionViewModel nothing = new SelectionViewModel();
        topology = new TopologyView(new TopologyViewModel(moment, nothing), language);
        topology.setPresented(true);
        foot = new PresentationFoot(
                new TimelineViewModel(moment, nothing), UnaryOperator.identity(), new Region(), language);
        foot.hideControls();
        StackPane picture = new StackPane(topology);
        picture.getStyleClass().add("deployment");
        BorderPane page = new BorderPane(picture, null, null, foot, null);
        page.getStyleClass().addAll("window-content", "window-page");
        page.pseudoClassStateChanged(PseudoClass.getPseudoClass("presented"), true);
        Parts.style(page, Slide.class, "Shell.css");
        scene = new Scene(new StackPane(page), WIDTH, HEIGHT);
        theme.applyTo(scene);
        scene.getStylesheets().add(WindowView.zoomSheet(Appearance.PRESENTED_ZOOM_PERCENT / 100.0));
        // canvases need their size and colours before they draw
        scene.getRoot().applyCss();
        scene.getRoot().layout();
    }

    /** The picture of a moment of the recording; the next call paints over it. An election is slowed down, so that its messages arrive before its result. */
    public Image at(long micros) {
        moment.seek(SlowMotion.moment(timeline, micros));
        topology.renderFrame();
        foot.renderFrame();
        return scene.snapshot(image);
    }
}
