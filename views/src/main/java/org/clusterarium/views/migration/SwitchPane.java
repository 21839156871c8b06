package org.clusterarium.views.migration;

import static org.clusterarium.views.migration.PageParts.named;
import static org.clusterarium.views.migration.PageParts.paragraph;

import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.migration.MigrationPreview;

/** The plan of a switch, before the user agrees. Enter in its field does not switch. */
final class SwitchPane extends VBox {
    private final TextField command = named("redirect", new TextField());
    private final Subscription updates;

    SwitchPane(RunningMigrationViewModel model, MigrationPreview plan, PageParts parts) {
        named("plan", this).getStyleClass().addAll("panel", "migration-plan");
        VBox steps = PageParts.column("migration-lines");
        command.textProperty().bindBidirectional(model.redirect());
        command.setPromptText(parts.texts.get("redirect.prompt"));
        Label label = paragraph(parts.texts.get("redirect", plan.to().name()), "strong");
        label.setLabelFor(command);
        getChildren().add(steps);
        plan.notices().forEach(notice -> getChildren().add(parts.notice(notice)));
        getChildren().addAll(label, command, paragraph(parts.texts.get("redirect.help"), "muted"));
        plan.switchRisk().ifPresent(risk -> {
            CheckBox stopped = PageParts.check(
                    "writes-stopped",
                    parts.texts.get("writesStopped", plan.from().name()));
            stopped.selectedProperty().bindBidirectional(model.areWritesStopped());
            getChildren().addAll(parts.notice(risk), stopped);
        });
        Button go = parts.button("switch", model::switchOver, "accent");
        go.setText(parts.texts.get("button.switch.to", plan.to().name()));
        getChildren().add(PageParts.row(parts.button("cancel-switch", model::cancelSwitch), go));
        Runnable update = () -> go.setDisable(!model.canSwitch());
        updates = Subscription.combine(
                model.subscribe(update),
                model.areWritesStopped().subscribe(any -> update.run()),
                model.redirect().subscribe(typed -> {
                    steps.getChildren()
                            .setAll(parts.words.switchPlan(plan, typed).stream()
                                    .map(line -> paragraph(line.strip()))
                                    .toList());
                    steps.getChildren().getFirst().getStyleClass().add("panel-title");
                }));
    }

    void takeFocus() {
        command.requestFocus();
    }

    void dispose() {
        updates.unsubscribe();
    }
}
