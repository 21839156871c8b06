package org.clusterarium.views.scene;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.LabelPlacer.Box;
import org.clusterarium.views.scene.Figure.Face;
import org.clusterarium.views.scene.Figure.Ink;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;
import org.jspecify.annotations.Nullable;

/** The texts of one scene, in the language of the window, and their widths. */
final class SceneWords {
    private final Messages texts;
    private final Quantities quantities;
    private final NodeNames names;
    private final DeploymentSnapshot snapshot;

    /** Hundreds of nodes say the same few things, and formatting them is most of a large scene's work. */
    private final Map<List<Object>, Actor.Phrase> phrases = new HashMap<>();

    private @Nullable Abbreviations serverNames;
    private @Nullable Abbreviations hostNames;

    SceneWords(DeploymentSnapshot snapshot, Locale language) {
        texts = Messages.of(SceneWords.class, "Scene", language);
        quantities = new Quantities(language);
        names = NodeNames.of(snapshot);
        this.snapshot = snapshot;
    }

    String text(String key, Object... arguments) {
        return texts.get(key, arguments);
    }

    /** Looks up a phrase. Its text in the bundle lists the wordings from the longest to the shortest, separated by " ¦ ". */
    Actor.Phrase phrase(Token ink, String key, Object... arguments) {
        return phrases.computeIfAbsent(
                List.of(ink, key, List.of(arguments)),
                first -> new Actor.Phrase(ink, List.of(texts.get(key, arguments).split(" ¦ ", -1))));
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

    String state(HealthState state) {
        return Messages.of(FindingWords.class, "Finding", language()).get("state." + state + ".name");
    }

    /** The part of its limit that a master uses, or without a limit its bytes. */
    String memory(Loads.Load load) {
        return load.limitBytes() > 0 ? 100 * load.bytes() / load.limitBytes() + " %" : quantities.bytes(load.bytes());
    }

    Abbreviations serverNames() {
        if (serverNames == null) {
            serverNames = new Abbreviations(snapshot.topology().nodes().stream()
                    .map(node -> name(node.id()))
                    .toList());
        }
        return serverNames;
    }

    /** The text inside the shape of a node. A port is enough, because the host is named beside it. */
    String mark(Actor actor) {
        String port = Integer.toString(actor.address().port());
        return actor.hasLabName()
                ? actor.name()
                : actor.name().endsWith(":" + port)
                        ? port
                        : serverNames().of(actor.name()).getLast();
    }

    String hostName(HostStatus host) {
        return names.ofHost(host);
    }

    /** The name of a host, and shorter forms by which it still differs from the others. */
    Actor.Phrase host(Token ink, HostStatus host) {
        if (hostNames == null) {
            hostNames = new Abbreviations(
                    snapshot.hosts().stream().map(this::hostName).toList());
        }
        return new Actor.Phrase(ink, hostNames.of(hostName(host)));
    }

    /** What the names of real servers leave out; empty if that is nothing. */
    Optional<Actor.Phrase> omitted() {
        String prefix = names.real().prefix();
        String suffix = names.real().suffix();
        if (prefix.isEmpty() && suffix.isEmpty()
                || snapshot.hosts().stream().anyMatch(host -> host.names().isPresent())) {
            return Optional.empty();
        }
        return Optional.of(phrase(
                Token.MUTED,
                prefix.isEmpty() ? "names.end" : suffix.isEmpty() ? "names.begin" : "names.both",
                prefix,
                suffix));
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
