package org.clusterarium.views.migration;

import static org.clusterarium.views.migration.PageParts.column;
import static org.clusterarium.views.migration.PageParts.named;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.Notice;

/** The second step: what the migration will do, and what it can lose. */
final class PreviewPane extends VBox {
    private final MigrationViewModel model;
    private final PageParts parts;

    /** @param activity tells what the page waits for */
    PreviewPane(MigrationViewModel model, MigrationViewModel.Preview shown, PageParts parts, Node activity) {
        this.model = model;
        this.parts = parts;
        MigrationPreview preview = shown.outlook().preview();
        List<Node> refusals = of(shown, Notice.Level.REFUSAL);
        String title = !refusals.isEmpty() ? "preview.refused" : preview.isResumed() ? "preview.resume" : "preview.new";
        VBox lines = named("lines", column("migration-lines"));
        parts.keep(model.pace()
                .subscribe(pace -> lines.getChildren()
                        .setAll(parts.words.preview(preview, pace.keysPerSecond()).stream()
                                .map(PageParts::paragraph)
                                .toList())));
        getChildren()
                .add(PageParts.headline(parts.texts.get(
                        title, preview.from().name(), preview.to().name())));
        add("refusals", refusals);
        shown.stoppedBy()
                .ifPresent(risk ->
                        add("stoppedBy", List.of(parts.notice(risk), risk(risk, parts.texts.get("stoppedBy.accept")))));
        add("preview", List.of(lines));
        add("notes", of(shown, Notice.Level.NOTE));
        add("risks", of(shown, Notice.Level.RISK));
        getChildren().addAll(buttons(preview.isResumed()), activity);
    }

    private void add(String title, List<Node> content) {
        if (!content.isEmpty()) {
            getChildren().add(named("panel-" + title, parts.panel(title, content.toArray(Node[]::new))));
        }
    }

    private List<Node> of(MigrationViewModel.Preview shown, Notice.Level level) {
        return shown.notices().stream()
                .filter(notice -> notice.kind().level() == level)
                .map(notice ->
                        MigrationViewModel.isRisk(notice) ? risk(notice, parts.words.of(notice)) : parts.notice(notice))
                .toList();
    }

    private Node risk(Notice risk, String text) {
        Notice.Kind kind = risk.kind().acceptedAs();
        CheckBox box = PageParts.check("accept-" + kind, text);
        box.setSelected(model.accepted().contains(kind));
        box.selectedProperty().subscribe((before, isTicked) -> {
            if (isTicked) {
                model.accepted().add(kind);
            } else {
                model.accepted().remove(kind);
            }
        });
        return box;
    }

    private Node buttons(boolean isResumed) {
        Button start = parts.button("start", model::start, "accent");
        FlowPane row = PageParts.row(parts.button("back", model::back), start);
        if (isResumed) {
            start.setText(parts.texts.get("button.start.again"));
            row.getChildren().add(parts.button("ask-finish", model::askToFinish));
        }
        row.getChildren().add(parts.pace(model.pace()));
        Runnable update = () -> {
            start.setDisable(!model.canStart());
            row.setDisable(!model.awaited().isIdle());
        };
        parts.keep(model.accepted().subscribe(update));
        parts.keep(model.awaited().work().subscribe(any -> update.run()));
        return row;
    }
}
