package org.clusterarium.views.scene;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.theme.Typeface;
import org.clusterarium.views.topology.TopologyViewModel;

/** Scenes of sample deployments. */
public final class Scenes {
    private Scenes() {}

    /** The picture's canvas in a window of 1280 × 720. */
    public static Viewport small(Locale language) {
        return viewport(920, 420, language);
    }

    public static Viewport viewport(double width, double height, Locale language) {
        return new Viewport(width, height, language, true, true);
    }

    /** The width of a text as the window paints it. */
    public static double measure(String words, Face face) {
        return FxStage.onFx(() -> {
            Text text = new Text(words);
            text.setFont(Typeface.of(face.isBold() ? FontWeight.BOLD : FontWeight.NORMAL, face.size()));
            return text.getLayoutBounds().getWidth();
        });
    }

    /** The view model of a deployment that rests at a moment. */
    public static TopologyViewModel at(Deployment deployment, long micros) {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(deployment));
        moment.seek(micros);
        return new TopologyViewModel(moment, new SelectionViewModel());
    }

    /** All texts of a scene. */
    public static List<Figure.Text> words(LiveScene scene) {
        return Stream.concat(scene.figures().stream(), scene.labels().stream())
                .flatMap(figure -> figure instanceof Figure.Text words ? Stream.of(words) : Stream.empty())
                .toList();
    }

    public static List<String> texts(LiveScene scene) {
        return words(scene).stream().map(Figure.Text::text).toList();
    }

    /** The words on the messages. */
    public static List<String> texts(Motion motion) {
        return motion.sprites().stream()
                .flatMap(sprite -> sprite.figures().stream())
                .flatMap(figure -> figure instanceof Figure.Text words ? Stream.of(words.text()) : Stream.empty())
                .toList();
    }
}
