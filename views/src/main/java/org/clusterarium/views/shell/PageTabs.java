package org.clusterarium.views.shell;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.Region;
import org.clusterarium.views.control.Spoken;
import org.clusterarium.views.words.Messages;
import org.jspecify.annotations.Nullable;

/**
 * The tabs of the pages that fit the deployment shown. Their contents stand elsewhere. A page is made when it is selected first: JavaFX goes through all
 * controls of a window for each picture, hidden ones as well.
 */
final class PageTabs extends TabPane {
    private final Map<Tab, DeploymentPage> all = new LinkedHashMap<>();
    private final Map<Tab, DeploymentPage.Content> made = new HashMap<>();
    private final DeploymentPage.Context context;
    private BiConsumer<DeploymentPage, Region> onSelect = (page, view) -> {};

    /** @param names of the tabs */
    PageTabs(List<DeploymentPage> pages, DeploymentPage.Context context, Messages names) {
        this.context = context;
        setId("page-tabs");
        Spoken.name(this, names.get("tab.name"));
        getStyleClass().add("page-tabs");
        setMaxHeight(USE_PREF_SIZE);
        for (DeploymentPage page : pages) {
            Tab tab = new Tab(names.get("tab." + page.id()));
            tab.setId("tab-" + page.id());
            tab.setClosable(false);
            all.put(tab, page);
        }
        getTabs().setAll(all.keySet());
        getSelectionModel().selectedItemProperty().subscribe((before, now) -> open(now));
    }

    /** Who shows the selected page, from now on. */
    void setOnSelect(BiConsumer<DeploymentPage, Region> action) {
        onSelect = action;
        open(getSelectionModel().getSelectedItem());
    }

    private void open(@Nullable Tab tab) {
        if (tab != null) {
            DeploymentPage page = page(tab);
            onSelect.accept(
                    page,
                    made.computeIfAbsent(tab, first -> page.make().apply(context))
                            .view());
        }
    }

    /** Shows these pages only. */
    void offer(List<DeploymentPage> pages) {
        int next = 0;
        for (Map.Entry<Tab, DeploymentPage> one : all.entrySet()) {
            boolean isOffered = pages.contains(one.getValue());
            if (!isOffered) {
                if (one.getKey().isSelected()) {
                    // otherwise its neighbour would be selected
                    getSelectionModel().selectFirst();
                }
                getTabs().remove(one.getKey());
            } else if (!getTabs().contains(one.getKey())) {
                getTabs().add(next, one.getKey());
            }
            next += isOffered ? 1 : 0;
        }
    }

    private DeploymentPage page(Tab tab) {
        return Objects.requireNonNull(all.get(tab));
    }

    /** The page that is shown. */
    String selected() {
        return page(getSelectionModel().getSelectedItem()).id();
    }

    /** Selects a page, if it is here. */
    void select(String id) {
        getTabs().stream().filter(tab -> page(tab).id().equals(id)).findFirst().ifPresent(getSelectionModel()::select);
    }

    /** Tells the selected page how many microseconds have passed. */
    void pulse(long elapsedWallMicros) {
        Optional.ofNullable(made.get(getSelectionModel().getSelectedItem()))
                .ifPresent(shown -> shown.pulse().accept(elapsedWallMicros));
    }

    void dispose() {
        made.values().forEach(page -> page.dispose().run());
    }
}
