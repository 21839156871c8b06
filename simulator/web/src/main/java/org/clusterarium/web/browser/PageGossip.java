package org.clusterarium.web.browser;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.lesson.PictureChoice.Follow;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.Layout;
import org.clusterarium.views.scene.LayoutTurn;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Motion;
import org.clusterarium.views.scene.Particle;
import org.clusterarium.views.scene.SceneNews;
import org.clusterarium.views.words.Messages;

/** The reader's choice of layout, news and viewer, and the controls and clicks that change it. They are those of the window. */
final class PageGossip {
    /** Extra hit area around messages, which are small and moving, and may be hit by a finger; in the pixels of the scene. */
    private static final double MESSAGE_REACH = 10;

    private final LayoutTurn turn = new LayoutTurn();
    private PictureChoice choice = PictureChoice.DEFAULT;
    private double turned = 1;

    PictureChoice choice() {
        return choice;
    }

    void choose(PictureChoice wanted) {
        choice = wanted;
    }

    /** Moves the nodes on their way to the other layout; returns whether they have yet to arrive. */
    boolean turnAt(long wallMicros, boolean reducesMotion) {
        double progress = turn.progress(choice.isRing(), wallMicros);
        turned = reducesMotion ? 1 : progress;
        return turned < 1;
    }

    Focus applyTo(Focus focus) {
        return focus.showing(choice, turned);
    }

    /** Writes the controls. Each has the lines of the choice that it leads to. */
    void writeControls(JsonText json, LiveScene scene, Messages texts) {
        SceneNews news = scene.news();
        json.name("controls").begin('{');
        json.put(
                "isOffered",
                !news.viewers().isEmpty() && scene.actors().size() <= Layout.MAX_RING
                        || !choice.equals(PictureChoice.DEFAULT));
        json.put("isRing", choice.isRing())
                .put("turned", choice.withRing(!choice.isRing()).text());

        Map<Follow, String> follows = new LinkedHashMap<>();
        follows.put(Follow.LATEST, texts.get("follow.latest"));
        follows.put(Follow.NONE, texts.get("follow.none"));
        news.offers().forEach(offer -> follows.putIfAbsent(offer.follow(), offer.text()));
        json.name("follow").begin('[');
        follows.forEach((follow, text) -> writeOption(json, text, choice.withNews(follow)));
        json.end(']').name("seenBy").begin('[');
        writeOption(json, texts.get("seenBy.all"), choice.withSeenBy(Optional.empty()));
        news.viewers()
                .forEach(name ->
                        writeOption(json, texts.get("seenBy.node", name), choice.withSeenBy(Optional.of(name))));
        json.end(']').end('}');
    }

    private void writeOption(JsonText json, String text, PictureChoice wanted) {
        json.begin('{')
                .put("text", text)
                .put("choice", wanted.text())
                .put("isChosen", wanted.withMessage(0).equals(choice.withMessage(0)))
                .end('}');
    }

    /** Takes a click in the picture. Returns what a message there carries; empty if there is none, or the picture shows that itself. */
    Optional<String> click(LiveScene scene, Motion motion, double x, double y, Function<Particle, String> card) {
        boolean isOnLabel = motion.hasLabelAt(x, y);
        Optional<NodeId> node = scene.layout().nodeAt(x, y).filter(any -> !isOnLabel);
        if (node.isPresent()) {
            // one click goes from one world to the next
            node.flatMap(scene::actor)
                    .map(Actor::name)
                    .filter(name -> choice.seenBy().isPresent()
                            && scene.news().viewers().contains(name))
                    .ifPresent(name -> choice = choice.withSeenBy(Optional.of(name)));
            return Optional.empty();
        }
        Optional<Integer> arrow = scene.news().arrowAt(x, y).filter(any -> !isOnLabel);
        if (arrow.isPresent() && scene.news().hasPanel()) {
            choice = choice.withMessage(choice.message() == arrow.get() ? 0 : arrow.get());
            return Optional.empty();
        }
        return arrow.map(scene.news()::card)
                .or(() -> motion.messageAt(x, y, MESSAGE_REACH).map(card));
    }
}
