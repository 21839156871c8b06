package org.clusterarium.views.shell;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The tabs in the top bar. A tab without a page for the current deployment is disabled, and its hint says why. */
final class TabBar extends HBox {
    private static final List<String> ICONS = List.of(
            "mdi2g-graph-outline", "mdi2s-speedometer", "mdi2d-database-outline", "mdi2h-history", "mdi2t-tune");

    private final Map<Place, ToggleButton> tabs = new EnumMap<>(Place.class);
    private final Subscription updates;

    TabBar(Navigation navigation, Messages texts) {
        setId("page-tabs");
        getStyleClass().add("page-tabs");
        setMinWidth(USE_PREF_SIZE);
        for (Place place : Place.TABS) {
            ToggleButton tab = new ToggleButton(texts.get("place." + place.id()), new FontIcon(ICONS.get(tabs.size())));
            tab.setId("tab-" + place.id());
            tab.setMaxHeight(Double.MAX_VALUE);
            Hint.explain(tab, tab.getText());
            tab.setOnAction(event -> {
                tab.setSelected(true);
                navigation.tab().set(place);
            });
            tabs.put(place, tab);
        }
        getChildren().setAll(tabs.values());
        // a disabled tab passes the mouse on to the bar
        Hint.explain(this, texts.get("place.needsServers"));
        updates = navigation.follow(() -> tabs.forEach((place, tab) -> {
            tab.setDisable(navigation.pages(place).isEmpty());
            tab.setSelected(navigation.tab().get() == place);
        }));
    }

    /** Shows icons instead of the tabs' names, for a narrow window. */
    void setTerse(boolean isTerse) {
        tabs.values()
                .forEach(
                        tab -> tab.setContentDisplay(isTerse ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.TEXT_ONLY));
    }

    void dispose() {
        updates.unsubscribe();
    }
}
