package org.clusterarium.views.topology;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.beans.property.ObjectProperty;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.lesson.PictureChoice.Follow;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.scene.Layout;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.SceneNews;
import org.clusterarium.views.words.Messages;

/** The controls above the picture that choose the layout, the news to follow, and the node whose view is shown. */
final class GossipControls extends HBox {
    private final ObjectProperty<PictureChoice> choice;
    private final Messages messages;
    private final ToggleButton ring;
    private final MenuButton follow = new MenuButton();
    private final MenuButton seenBy = new MenuButton();
    private List<SceneNews.Offer> offers = List.of();
    private List<String> viewers = List.of();

    GossipControls(ObjectProperty<PictureChoice> choice, Messages messages) {
        this.choice = choice;
        this.messages = messages;
        getStyleClass().add("picture-tools");
        setMinWidth(USE_PREF_SIZE);
        ring = Parts.toggle("picture-gossip", messages.get("gossip"));
        Hint.explain(ring, messages.get("gossip.help"));
        ring.setOnAction(event -> choice.set(choice.get().withRing(ring.isSelected())));
        follow.setId("picture-follow");
        follow.setText(messages.get("follow"));
        follow.setOnShowing(event -> fillFollow());
        seenBy.setId("picture-seen-by");
        seenBy.setMnemonicParsing(false);
        seenBy.setOnShowing(event -> fillSeenBy());
        // a menu without items does not open
        fillFollow();
        fillSeenBy();
        getChildren().setAll(follow, seenBy, ring);
    }

    /** Called with each new scene. */
    void show(LiveScene scene) {
        offers = scene.news().offers();
        viewers = scene.news().viewers();
        PictureChoice now = choice.get();
        ring.setSelected(now.isRing());
        seenBy.setText(
                now.seenBy().map(name -> messages.get("seenBy.node", name)).orElseGet(() -> messages.get("seenBy")));
        boolean fits = scene.actors().size() <= Layout.MAX_RING;
        Parts.show(ring, now.isRing() || fits && !viewers.isEmpty());
        Parts.show(follow, now.isRing() || !now.news().equals(Follow.LATEST));
        Parts.show(seenBy, now.seenBy().isPresent() || fits && !viewers.isEmpty());
    }

    private void fillFollow() {
        follow.getItems()
                .setAll(
                        item("follow-latest", messages.get("follow.latest"), now -> now.withNews(Follow.LATEST)),
                        item("follow-none", messages.get("follow.none"), now -> now.withNews(Follow.NONE)));
        offers.forEach(offer -> follow.getItems()
                .add(item(
                        "follow-" + offer.follow().kinds().getFirst().name().toLowerCase(Locale.ROOT),
                        offer.text(),
                        now -> now.withNews(offer.follow()))));
    }

    private void fillSeenBy() {
        seenBy.getItems()
                .setAll(item("seen-by-all", messages.get("seenBy.all"), now -> now.withSeenBy(Optional.empty())));
        viewers.forEach(name ->
                seenBy.getItems().add(item("seen-by-" + name, name, now -> now.withSeenBy(Optional.of(name)))));
    }

    private MenuItem item(String id, String text, UnaryOperator<PictureChoice> change) {
        RadioMenuItem item = new RadioMenuItem(text);
        item.setId(id);
        item.setMnemonicParsing(false);
        item.setSelected(
                change.apply(choice.get()).withMessage(0).equals(choice.get().withMessage(0)));
        item.setOnAction(event -> choice.set(change.apply(choice.get())));
        return item;
    }
}
