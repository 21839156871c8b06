package org.clusterarium.views.shell;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.util.Subscription;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.shell.DeploymentPage.Place;

/** The navigation state: which tab and pages are shown, and which panels are open. It survives a change of language, and needs no UI toolkit. */
final class Navigation {
    private final ObjectProperty<List<DeploymentPage>> offered = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<Map<Place, DeploymentPage>> chosen = new SimpleObjectProperty<>(Map.of());
    private final ObjectProperty<Place> tab = new SimpleObjectProperty<>(Place.LIVE);
    private final ObjectProperty<Measure> slotColour = new SimpleObjectProperty<>(Measure.SLOTS);
    private final BooleanProperty column = new SimpleBooleanProperty(true);
    private final BooleanProperty chaos = new SimpleBooleanProperty(true);
    private final BooleanProperty slotMap = new SimpleBooleanProperty();
    private final BooleanProperty tables = new SimpleBooleanProperty();
    private final BooleanProperty console = new SimpleBooleanProperty();
    private final Map<String, StringProperty> filters = new HashMap<>();

    Navigation(MomentViewModel moment) {
        moment.snapshot()
                .map(now -> List.of(now.topology().shape(), now.sentinels().isEmpty()))
                .subscribe(kind -> offer(DeploymentPages.of(moment)));
        moment.deployment().subscribe(shown -> {
            offer(DeploymentPages.of(moment));
            selectDefaultPage(
                    shown.flatMap(Deployment::lab).isPresent() && moment.clock().isEmpty());
        });
    }

    private void offer(List<DeploymentPage> pages) {
        if (!pages.equals(offered.get())) {
            offered.set(pages);
        }
        if (pages(tab.get()).isEmpty()) {
            tab.set(Place.LIVE);
        }
    }

    /** Selects a new deployment's default page: chaos for a lab, state otherwise. Other pages stay selected, so the user can compare deployments. A lab of running nodes also replaces the forecast. */
    private void selectDefaultPage(boolean isRunningLab) {
        chaos.set(true);
        if (isShown("state") || isShown("chaos") || isRunningLab && isShown("whatif")) {
            choose(pages(Place.LIVE).getFirst());
        }
    }

    /** Selects the column's first page in place of the forecast, which would hide the story of a new lab or simulation. */
    void leaveForecast() {
        if (isShown("whatif")) {
            choose(pages(Place.LIVE).getFirst());
        }
    }

    /** Runs the action now, and whenever the navigation state changes. */
    Subscription follow(Runnable action) {
        return Changes.follow(action, offered, chosen, tab, column, chaos, slotMap, tables, console);
    }

    /** The pages of a place that apply to the current deployment. */
    List<DeploymentPage> pages(Place place) {
        return offered.get().stream().filter(page -> page.place() == place).toList();
    }

    /** The page that was chosen for a place, or else its first one; empty if it has none. */
    Optional<DeploymentPage> page(Place place) {
        List<DeploymentPage> pages = pages(place);
        return Optional.ofNullable(chosen.get().get(place))
                .filter(pages::contains)
                .or(() -> pages.stream().findFirst());
    }

    /** Whether this is the selected page of the side column. */
    boolean isShown(String id) {
        return page(Place.LIVE).filter(page -> page.id().equals(id)).isPresent();
    }

    /** Shows a page by its id, {@code topology}, {@code slotmap}, or the slot map in the colours of a {@link Measure}. Other names do nothing. */
    void show(String name) {
        Optional<Measure> colour = Stream.of(Measure.values())
                .filter(measure -> measure.name().equalsIgnoreCase(name))
                .findFirst();
        colour.ifPresent(slotColour::set);
        boolean isAboutSlots = colour.isPresent() || name.equals("slotmap");
        if (isAboutSlots || name.equals("topology")) {
            slotMap.set(slotMap.get() || isAboutSlots);
            tables.set(false);
            tab.set(Place.LIVE);
        }
        offered.get().stream()
                .filter(page -> page.id().equals(name))
                .findFirst()
                .ifPresent(this::show);
    }

    /** Shows a page with a table, filtered to the rows that contain a text. */
    void show(String id, String rows) {
        filter(id).set(rows);
        show(id);
    }

    /** The filter text of a page's table; empty shows all rows. */
    StringProperty filter(String id) {
        return filters.computeIfAbsent(id, page -> new SimpleStringProperty(""));
    }

    private void show(DeploymentPage page) {
        choose(page);
        switch (page.place()) {
            case DRAWER -> console.set(true);
            case TABLES -> {
                tables.set(true);
                tab.set(Place.LIVE);
            }
            case LIVE -> {
                column.set(true);
                tab.set(Place.LIVE);
            }
            default -> tab.set(page.place());
        }
    }

    private void choose(DeploymentPage page) {
        Map<Place, DeploymentPage> next = new HashMap<>(chosen.get());
        next.put(page.place(), page);
        chosen.set(next);
    }

    /** The selected tab, one of {@link Place#TABS}. */
    ObjectProperty<Place> tab() {
        return tab;
    }

    /** The measure by which the slot map is coloured. */
    ObjectProperty<Measure> slotColour() {
        return slotColour;
    }

    /** Whether the column stands at the right of the picture. */
    BooleanProperty column() {
        return column;
    }

    /** Whether the chaos panel stands above the story. */
    BooleanProperty chaos() {
        return chaos;
    }

    /** Whether the slot map is unfolded below the picture. */
    BooleanProperty slotMap() {
        return slotMap;
    }

    /** Whether the tables replace the picture. */
    BooleanProperty tables() {
        return tables;
    }

    /** Whether the drawer of the console is open. */
    BooleanProperty console() {
        return console;
    }
}
