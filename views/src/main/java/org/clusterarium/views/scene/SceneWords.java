package org.clusterarium.views.scene;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** The texts of one scene, in the language of the window, and their widths. */
final class SceneWords {
    private final Messages texts;
    private final Quantities quantities;
    private final NodeNames names;

    SceneWords(DeploymentSnapshot snapshot, Locale language) {
        texts = Messages.of(SceneWords.class, "Scene", language);
        quantities = new Quantities(language);
        names = NodeNames.of(snapshot);
    }

    String text(String key, Object... arguments) {
        return texts.get(key, arguments);
    }

    /** Looks up a phrase. Its text in the bundle lists the wordings from the longest to the shortest, separated by " ¦ ". */
    Actor.Phrase phrase(Token ink, String key, Object... arguments) {
        return new Actor.Phrase(ink, List.of(texts.get(key, arguments).split(" ¦ ", -1)));
    }

    NodeNames names() {
        return names;
    }

    String name(NodeId node) {
        return names.of(node);
    }

    /** Formats an elapsed time; only short times show tenths of a second. */
    String age(long micros) {
        return micros < Moment.LOOK_BACK_MICROS
                ? quantities.roughSeconds(Math.max(0, micros))
                : quantities.duration(micros / 1_000);
    }

    Quantities quantities() {
        return quantities;
    }

    Locale language() {
        return texts.locale();
    }

    /** The name of a host, and shorter forms by which it still differs from its neighbours: the first label of a DNS name, and the last digits. */
    static Actor.Phrase host(Token ink, String name) {
        String label = name.replaceFirst("^([A-Za-z][^.]*)\\..*", "$1");
        return Actor.Phrase.of(ink, name, label, NodeNames.shorten(label), label.replaceFirst("^.*?(\\d+)$", "$1"));
    }

    /**
     * The longest wording that fits into a room; empty if none does, because no text is ever cut off.
     *
     * @param align 0 for the left edge of the room, 0.5 for its middle, 1 for its right edge
     */
    Optional<Figure.Text> fit(Actor.Phrase phrase, Face face, Box room, double align) {
        if (room.height() < face.lineHeight()) {
            return Optional.empty();
        }
        for (String text : phrase.wordings()) {
            double width = Math.ceil(TextWidths.of(text, face));
            if (width <= room.width() && !text.isEmpty()) {
                Box box = Box.around(
                        room.left() + width / 2 + (room.width() - width) * align,
                        room.middleY(),
                        width,
                        face.lineHeight());
                return Optional.of(new Figure.Text(text, box, face, Ink.of(phrase.ink())));
            }
        }
        return Optional.empty();
    }
}
