package org.clusterarium.views.keyspace;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.PrefixNode;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.KeySpaceWords;
import org.clusterarium.views.words.Messages;

/** A map of prefixes, with the way from all keys to the prefix that is shown. */
final class PrefixPane extends VBox {
    private final KeySpaceWords words;
    private final Messages texts;
    private final HBox way = Parts.row("key-way");
    private final TreemapView map;
    private final List<PrefixNode> path = new ArrayList<>();
    private List<KeyGroup> prefixes = List.of();

    PrefixPane(KeySpaceWords words, Messages texts) {
        this.words = words;
        this.texts = texts;
        map = new TreemapView(words, this::enter, this::back);
        VBox.setVgrow(map, Priority.ALWAYS);
        getChildren().setAll(way, map);
    }

    void show(List<KeyGroup> some) {
        if (!some.equals(prefixes)) {
            prefixes = some;
            path.clear();
            path.add(PrefixNode.of(some));
            update();
        }
    }

    private void enter(PrefixNode node) {
        if (!node.children().isEmpty()) {
            path.add(node);
            update();
        }
    }

    private void back() {
        if (path.size() > 1) {
            path.removeLast();
            update();
        }
    }

    private void update() {
        way.getChildren().clear();
        for (int i = 0; i < path.size(); i++) {
            PrefixNode node = path.get(i);
            String name = i == 0 ? texts.get("all") : words.name(node, path.get(i - 1));
            if (i == path.size() - 1) {
                way.getChildren().add(new Label(name + "   " + words.size(node.bytes())));
            } else {
                Hyperlink link = new Hyperlink(name);
                link.setOnAction(event -> {
                    path.subList(path.indexOf(node) + 1, path.size()).clear();
                    update();
                });
                way.getChildren().addAll(link, new Label("›"));
            }
        }
        map.show(path.getLast());
    }

    void pulse() {
        map.pulse();
    }
}
