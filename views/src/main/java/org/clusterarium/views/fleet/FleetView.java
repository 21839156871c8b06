package org.clusterarium.views.fleet;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.doctor.HealthMark;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;

/** The overview page of all deployments: a headline about the worst state, and a row for each deployment. */
public final class FleetView extends VBox {
    /** What the page leads to. */
    public interface Navigation {
        /** Shows a deployment; connects first if that is necessary. */
        void open(FleetRow row);

        /** Shows the history of a deployment, with an incident selected. */
        void open(FleetRow row, Incident incident);

        void connectNew();

        void startLab();

        void chooseNotifications();

        /** Opens the page of a migration, with this source. */
        void migrate(ConnectionSettings source);

        void edit(ConnectionSettings settings);

        void askForPassword(ConnectionSettings settings);

        void copy(ConnectionSettings settings);

        void disconnect(String name);

        void forget(String name);
    }

    private static final double MIN_WIDTH_FOR_BUTTON_TEXT_EM = 80;

    /** The font size of the headline, as in base.css. */
    private static final double HEADLINE_EM = 1.85;

    private final FleetViewModel viewModel;
    private final FleetWords words;
    private final Navigation navigation;
    private final StackPane sign = new StackPane();
    private final Label headline = Parts.paragraph("", "page-answer");
    private final Label rest = Parts.paragraph("", "page-detail");
    private final ChoiceBox<String> groups = new ChoiceBox<>();
    private final ObservableList<FleetRow> rows = FXCollections.observableArrayList();
    private final FleetTable table;
    private final FleetIncidents incidents;
    private final ToggleButton toIncidents = new ToggleButton();

    private final Subscription updates;

    public FleetView(FleetViewModel viewModel, Navigation navigation, Locale language) {
        this.viewModel = viewModel;
        this.navigation = navigation;
        words = new FleetWords(language, ZoneId.systemDefault());
        table = new FleetTable(words, language, navigation);
        incidents = new FleetIncidents(words, language, navigation);
        setId("fleet");
        getStyleClass().add("fleet");
        Parts.style(this, FleetView.class, "Fleet.css");
        sign.getStyleClass().add("answer-sign");
        headline.setId("fleet-answer");
        VBox sentences = new VBox(headline, rest, incidents.sentences());
        sentences.getStyleClass().add("fleet-sentences");
        HBox.setHgrow(sentences, Priority.ALWAYS);
        groups.setId("fleet-groups");
        ScreenReaderText.name(groups, words.text("group.all"));
        groups.setConverter(new GroupName());
        groups.setOnAction(event -> Optional.ofNullable(groups.getValue()).ifPresent(viewModel.group()::set));
        Button connect = Parts.button(
                "fleet-connect", words.text("connect"), new FontIcon("mdi2p-plus"), navigation::connectNew);
        Button notify = Parts.button(
                "fleet-notifications",
                words.text("notifications"),
                new FontIcon("mdi2b-bell-outline"),
                navigation::chooseNotifications);
        Button lab =
                Parts.button("fleet-lab", words.text("lab"), new FontIcon("mdi2f-flask-outline"), navigation::startLab);
        HBox head = new HBox(sign, sentences, groups, toIncidents, notify, lab, connect);
        head.getStyleClass().add("answer");
        // show only the icons in a narrow window or with large text, to leave room for the headline
        for (Button button : List.of(notify, lab, connect)) {
            Hint.explain(button, button.getText());
            button.contentDisplayProperty()
                    .bind(Bindings.createObjectBinding(
                            () -> getWidth()
                                            < MIN_WIDTH_FOR_BUTTON_TEXT_EM
                                                    * button.getFont().getSize()
                                    ? ContentDisplay.GRAPHIC_ONLY
                                    : ContentDisplay.LEFT,
                            widthProperty(),
                            button.fontProperty()));
        }

        table.setItems(rows);
        table.setContextMenu(menu());

        getChildren().setAll(head, pages());
        updates = Subscription.combine(
                viewModel.rows().subscribe(now -> show()),
                viewModel.group().subscribe(now -> show()),
                headline.fontProperty().subscribe(font -> table.fit(font.getSize() / HEADLINE_EM)));
    }

    /** The incidents take the place of the deployments while their button is pressed. */
    private Node pages() {
        toIncidents.setId("fleet-to-incidents");
        toIncidents.setGraphic(new FontIcon("mdi2h-history"));
        toIncidents.setMinWidth(USE_PREF_SIZE);
        toIncidents.setOnAction(event -> takeFocus());
        incidents.list().visibleProperty().bind(toIncidents.selectedProperty());
        table.visibleProperty().bind(toIncidents.selectedProperty().not());
        StackPane pages = new StackPane(table, incidents.list());
        VBox.setVgrow(pages, Priority.ALWAYS);
        return pages;
    }

    /** Ends the updates. */
    public void dispose() {
        updates.unsubscribe();
    }

    /** Gives the keyboard focus to the table, or to the incident list if that is shown. */
    public void takeFocus() {
        (table.isVisible() ? table : incidents.list()).requestFocus();
    }

    private void show() {
        List<FleetRow> all = viewModel.rows().get();
        List<String> names = new ArrayList<>(List.of(""));
        names.addAll(viewModel.groups());
        if (!names.equals(groups.getItems())) {
            groups.getItems().setAll(names);
        }
        String group =
                names.contains(viewModel.group().get()) ? viewModel.group().get() : "";
        groups.setValue(group);
        Parts.show(groups, names.size() > 1);
        List<FleetRow> chosen = all.stream()
                .filter(row -> group.isEmpty() || row.group().equals(group))
                .toList();
        List<FleetRow> shown = FleetRow.byMaster(chosen);
        List<FleetRow> summarized = FleetRow.summarized(shown);
        headline.setText(
                all.isEmpty() && viewModel.isStarting() ? words.text("connecting") : words.headline(summarized));
        rest.setText(words.otherStates(shown));
        Parts.show(rest, !rest.getText().isEmpty());
        toIncidents.setText(words.text("incidents.button", incidents.show(chosen)));
        sign.getChildren()
                .setAll(
                        summarized.stream()
                                .flatMap(row -> row.mark().stream())
                                .findFirst()
                                .map(FleetView::icon)
                                .stream()
                                .toList());
        update(shown);
    }

    private static Node icon(HealthMark mark) {
        FontIcon icon = mark.icon();
        Pill.setTone(icon, mark.tone());
        return icon;
    }

    private void update(List<FleetRow> now) {
        table.updateRows(now);
        Map<String, FleetRow> byName = new HashMap<>();
        now.forEach(row -> byName.put(row.name(), row));
        boolean hasSameDeployments =
                rows.size() == now.size() && rows.stream().allMatch(row -> byName.containsKey(row.name()));
        String chosen = Optional.ofNullable(table.getSelectionModel().getSelectedItem())
                .map(FleetRow::name)
                .orElse("");
        for (int at = 0; at < now.size(); at++) {
            // under the pointer rows keep their places, so that a click does not hit another deployment
            FleetRow next = hasSameDeployments && table.isPointedAt()
                    ? byName.getOrDefault(rows.get(at).name(), now.get(at))
                    : now.get(at);
            if (at >= rows.size()) {
                rows.add(next);
            } else if (needsReplacing(rows.get(at), next)) {
                rows.set(at, next);
            }
        }
        rows.remove(now.size(), rows.size());
        rows.stream().filter(row -> row.name().equals(chosen)).findFirst().ifPresent(table.getSelectionModel()::select);
    }

    /** Whether a row must be replaced in the table. Changed metrics reach the cells without that, through {@link FleetTable#updateRows}. */
    private boolean needsReplacing(FleetRow shown, FleetRow next) {
        return next != shown
                && (!words.next(next).isEmpty()
                        || !words.problem(next).equals(words.problem(shown))
                        || !next.outline().equals(shown.outline()));
    }

    private ContextMenu menu() {
        ContextMenu menu = new ContextMenu(new MenuItem());
        menu.setOnShowing(event -> menu.getItems()
                .setAll(Optional.ofNullable(table.getSelectionModel().getSelectedItem())
                        .map(this::items)
                        .orElse(List.of())));
        return menu;
    }

    private List<MenuItem> items(FleetRow row) {
        boolean isOpen = row.deployment().isPresent();
        List<MenuItem> items = new ArrayList<>();
        items.add(item(isOpen ? "open" : "connect", () -> navigation.open(row)));
        row.lastIncident().ifPresent(last -> items.add(item("incident", () -> navigation.open(row, last))));
        row.settings().ifPresent(settings -> {
            if (isOpen) {
                items.add(item("disconnect", () -> navigation.disconnect(settings.name())));
            }
            items.add(item("edit", () -> navigation.edit(settings)));
            items.add(item("copy", () -> navigation.copy(settings)));
            items.add(item("migrate", () -> navigation.migrate(settings)));
            if (!isOpen) {
                items.add(item("forget", () -> navigation.forget(settings.name())));
            }
        });
        return items;
    }

    private MenuItem item(String name, Runnable action) {
        MenuItem item = new MenuItem(words.text("menu." + name));
        item.setId("fleet-menu-" + name);
        item.setOnAction(event -> {
            action.run();
            viewModel.refresh();
        });
        return item;
    }

    private final class GroupName extends StringConverter<String> {
        @Override
        public String toString(@Nullable String group) {
            return group == null || group.isEmpty() ? words.text("group.all") : group;
        }

        @Override
        public String fromString(String text) {
            return text;
        }
    }
}
