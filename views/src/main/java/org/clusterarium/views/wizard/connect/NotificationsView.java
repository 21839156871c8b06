package org.clusterarium.views.wizard.connect;

import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import org.clusterarium.views.control.DialogForm;
import org.clusterarium.views.control.Dialogs;
import org.clusterarium.views.control.Parts;

/** The dialog for the notification channels, over the window. Enter saves, Esc discards the changes. */
public final class NotificationsView extends StackPane {
    private final NotificationsViewModel viewModel;
    private final CheckBox desktop;

    public NotificationsView(NotificationsViewModel viewModel) {
        this.viewModel = viewModel;
        Dialogs.applyStyle(this, "notifications");
        Parts.style(this, ConnectView.class, "Connect.css");
        Label title = Parts.label(viewModel.text("title"), "dialog-title");
        DialogForm form = new DialogForm("notifications", viewModel::text);
        desktop = form.check("desktop", viewModel.desktop());
        form.text("webhook", field(), viewModel.webhook());
        form.text("command", field(), viewModel.command());
        Label result = Parts.paragraph("");
        result.setId("notifications-result");
        result.textProperty().bind(viewModel.result());
        HBox buttons = Parts.row(
                "dialog-buttons",
                form.button("test", viewModel::test),
                Parts.gap(),
                form.button("cancel", viewModel::cancel),
                form.button("save", viewModel::save, "accent"));
        getChildren().setAll(Dialogs.box(title, Parts.paragraph(viewModel.text("hint")), form, result, buttons));
        Dialogs.announce(this, title);
        Dialogs.onEscape(this, viewModel::cancel);
        visibleProperty().bind(viewModel.open());
    }

    /** Opens the dialog with the current channels. */
    public void show() {
        viewModel.show();
        desktop.requestFocus();
    }

    private TextField field() {
        TextField field = new TextField();
        field.setOnAction(event -> viewModel.save());
        return field;
    }
}
