package org.clusterarium.views.keyspace;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.TreeItem;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.PrefixNode;
import org.clusterarium.views.words.KeySpaceWords;
import org.clusterarium.views.words.Messages;
import org.controlsfx.control.BreadCrumbBar;
import org.kordamp.ikonli.javafx.FontIcon;

/** A treemap of key prefixes, with breadcrumbs from all keys to the prefix that is shown. */
final class PrefixPane extends VBox {
    private final KeySpaceWords words;
    private final Messages texts;
    private final BreadCrumbBar<PrefixNode> breadcrumbs = new BreadCrumbBar<>();
    private final TreemapView map;
    private List<KeyGroup> prefixes = List.of();

    PrefixPane(KeySpaceWords words, Messages texts) {
        this.words = words;
        this.texts = texts;
        map = new TreemapView(words, this::enter, this::back);
        breadcrumbs.getStyleClass().add("key-way");
        breadcrumbs.setFocusTraversable(false);
        breadcrumbs.setCrumbFactory(this::crumb);
        breadcrumbs.selectedCrumbProperty().subscribe((before, now) -> map.show(now.getValue()));
        VBox.setVgrow(map, Priority.ALWAYS);
        getChildren().setAll(breadcrumbs, map);
    }

    void show(List<KeyGroup> some) {
        if (!some.equals(prefixes)) {
            prefixes = some;
            breadcrumbs.setSelectedCrumb(new TreeItem<>(PrefixNode.of(some)));
        }
    }

    private void enter(PrefixNode node) {
        if (!node.children().isEmpty()) {
            TreeItem<PrefixNode> inner = new TreeItem<>(node);
            breadcrumbs.getSelectedCrumb().getChildren().setAll(List.of(inner));
            breadcrumbs.setSelectedCrumb(inner);
        }
    }

    private void back() {
        Optional.ofNullable(breadcrumbs.getSelectedCrumb())
                .map(TreeItem::getParent)
                .ifPresent(breadcrumbs::setSelectedCrumb);
    }

    private Button crumb(TreeItem<PrefixNode> item) {
        TreeItem<PrefixNode> parent = item.getParent();
        Button crumb = parent == null
                ? new Button(texts.get("all"))
                : new Button(words.name(item.getValue(), parent.getValue()), new FontIcon("mdi2c-chevron-right"));
        crumb.setMnemonicParsing(false);
        crumb.getStyleClass().add("flat");
        return crumb;
    }

    void pulse() {
        map.pulse();
    }
}
