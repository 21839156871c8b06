package org.clusterarium.views.migration;

import static org.clusterarium.views.migration.PageParts.named;
import static org.clusterarium.views.migration.PageParts.paragraph;
import static org.clusterarium.views.migration.PageParts.row;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.migration.MigrationRecord;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;

/** The first step: source and target, or a migration that has begun. */
final class ChoicePane extends VBox {
    private final MigrationViewModel model;
    private final PageParts parts;

    /** @param activity shows what the page waits for */
    ChoicePane(MigrationViewModel model, PageParts parts, Node activity, Runnable connectNew, Runnable leave) {
        this.model = model;
        this.parts = parts;
        HBox sides = Parts.row("migration-sides", side("source", model.source()), side("target", model.target()));
        Label same = parts.notice(Notice.of(Notice.Kind.SAME_DEPLOYMENT));
        Button preview = parts.button("preview", model::preview, "accent");
        Runnable update = () -> {
            preview.setDisable(!model.canPreview());
            sides.setDisable(!model.awaited().isIdle());
            Parts.show(same, model.isSame());
        };
        parts.keep(model.source().subscribe(update));
        parts.keep(model.target().subscribe(update));
        parts.keep(model.awaited().work().subscribe(any -> update.run()));
        getChildren()
                .setAll(
                        PageParts.headline(parts.texts.get("title")),
                        paragraph(parts.texts.get(model.connections().size() < 2 ? "intro.few" : "intro")),
                        sides,
                        same,
                        row(parts.button("back", leave), preview, parts.button("connect", connectNew)),
                        activity,
                        unfinished());
    }

    private Node side(String name, SideChoice choice) {
        List<ConnectionSettings> saved = model.connections();
        ChoiceBox<String> connection = named(name, new ChoiceBox<>());
        ScreenReaderText.name(connection, parts.texts.get(name));
        connection
                .getItems()
                .setAll(saved.stream().map(ConnectionSettings::name).toList());
        connection.setMaxWidth(Double.MAX_VALUE);
        Label servers = paragraph("", "muted");
        TextField nameField = named(name + "-name", new TextField());
        nameField.textProperty().bindBidirectional(choice.typedName);
        nameField.setOnAction(event -> model.preview());
        Label question = paragraph("");
        question.setLabelFor(nameField);
        VBox production = Parts.column("migration-lines", question, nameField);
        parts.keep(choice.connection.subscribe(chosen -> {
            connection.setValue(chosen.map(ConnectionSettings::name).orElse(null));
            servers.setText(chosen.flatMap(one -> one.seeds().stream().findFirst())
                    .map(NodeAddress::hostAndPort)
                    .orElse(parts.texts.get(name + ".hint")));
            question.setText(parts.texts.get("production", choice.name()));
            Parts.show(production, choice.isProduction());
        }));
        connection
                .valueProperty()
                .subscribe((before, chosen) -> choice.connection.set(
                        saved.stream().filter(one -> one.name().equals(chosen)).findFirst()));
        return PageParts.share(parts.panel(name, connection, servers, master(name, choice), production));
    }

    private Node master(String name, SideChoice choice) {
        ChoiceBox<String> master = named(name + "-master", new ChoiceBox<>());
        master.setMaxWidth(Double.MAX_VALUE);
        Label label = paragraph(parts.texts.get("master"));
        label.setLabelFor(master);
        VBox box = Parts.column("migration-lines", label, master);
        parts.keep(choice.masters.subscribe(masters -> {
            master.getItems().setAll(masters);
            master.setValue(masters.contains(choice.master.get()) ? choice.master.get() : null);
            Parts.show(box, !masters.isEmpty());
        }));
        master.valueProperty()
                .subscribe((before, chosen) ->
                        choice.master.set(Optional.ofNullable(chosen).orElse("")));
        return box;
    }

    private Node unfinished() {
        VBox list = Parts.column("migration-lines");
        VBox panel = named("unfinished", parts.panel("unfinished", list));
        parts.keep(model.unfinished().subscribe(records -> {
            list.getChildren().setAll(records.stream().map(this::unfinishedRow).toList());
            Parts.show(panel, !records.isEmpty());
        }));
        parts.keep(model.awaited().work().subscribe(work -> list.setDisable(work != PendingTask.Work.NONE)));
        return panel;
    }

    private Node unfinishedRow(MigrationRecord record) {
        String what = parts.texts.get(
                "unfinished.one", record.from().name(), record.to().name());
        Optional<MigrationRecord.Side> unknown = Stream.of(record.from(), record.to())
                .filter(side -> model.connectionTo(side).isEmpty())
                .findFirst();
        if (unknown.isPresent()) {
            return paragraph(what + " "
                    + parts.texts.get("unfinished.unknown", unknown.get().name()));
        }
        Button open = parts.button("open", () -> model.choose(record));
        open.setAccessibleText(open.getText() + " " + what);
        open.setMinWidth(USE_PREF_SIZE);
        return Parts.row("migration-line", open, paragraph(what));
    }
}
