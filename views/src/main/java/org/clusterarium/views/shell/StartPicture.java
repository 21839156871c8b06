package org.clusterarium.views.shell;

import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.chaos.MomentView;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.topology.TopologyView;
import org.clusterarium.views.topology.TopologyViewModel;
import org.clusterarium.views.words.Messages;

/** The picture on the start page: the replay of a simulated failover, again and again, with the sentence of each moment. */
final class StartPicture extends VBox {
    private final MomentViewModel moment = new MomentViewModel();
    private final TopologyView picture;
    private final MomentView sentence;
    private final WindowViewModel window;
    private long playedMicros;

    StartPicture(WindowViewModel window, Messages texts) {
        this.window = window;
        TopologyViewModel model = new TopologyViewModel(moment, new SelectionViewModel());
        model.reduceMotion().bind(window.appearance().reduceMotion());
        moment.slowsElections().bind(window.moment().slowsElections());
        picture = new TopologyView(model, texts.locale());
        picture.setPresented(true);
        picture.setMouseTransparent(true);
        picture.removeClient();
        VBox.setVgrow(picture, Priority.ALWAYS);
        sentence = new MomentView(moment, UnaryOperator.identity(), texts.locale());
        setId("start-picture");
        getStyleClass().add("start-picture");
        getChildren().setAll(picture, sentence, Parts.paragraph(texts.get("start.picture"), "muted"));
        setVisible(false);
    }

    /** Shows a simulation that has ended. */
    void show(Deployment played) {
        moment.deployment().set(Optional.of(played));
        setVisible(true);
    }

    /** Advances the picture. With reduced motion, or while the user is away, it shows only the first moment, so that an idle window costs little. */
    void pulse(long elapsedWallMicros) {
        boolean plays = isVisible()
                && !window.appearance().reduceMotion().get()
                && !window.moment().unattended().get();
        playedMicros = plays ? playedMicros + elapsedWallMicros : 0;
    }

    void draw() {
        moment.timeline().ifPresent(past -> {
            moment.playAt(past.startMicros() + playedMicros % Math.max(1, past.endMicros() - past.startMicros()));
            picture.renderFrame();
            sentence.refresh();
        });
    }
}
