package org.clusterarium.views.wizard.connect;

import javafx.beans.property.StringProperty;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.clusterarium.views.control.Dialogs;
import org.clusterarium.views.control.Parts;

/** The dialog that says where notifications go, over the window. Enter saves, Esc leaves everything as it was. */
public final class NotificationsView extends StackPane {
    private final NotificationsViewModel viewModel;
    private final GridPane form = new GridPane();
    private final CheckBox desktop = new CheckBox();

    public NotificationsView(NotificationsViewModel viewModel) {
        this.viewModel = viewModel;
        setId("notifications");
        getStyleClass().add("dialog-veil");
        Dialogs.dress(this);
        Parts.style(this, ConnectView.class, "Connect.css");
        Label title = Parts.label(viewModel.text("title"), "dialog-title");
        desktop.setId("notifications-desktop");
        desktop.setText(viewModel.text("desktop"));
        desktop.selectedProperty().bindBidirectional(viewModel.desktop());
        form.getStyleClass().add("dialog-form");
        form.add(desktop, 1, 0);
        field("webhook", viewModel.webhook());
        field("command", viewModel.command());
        Label result = Parts.paragraph("");
        result.setId("notifications-result");
        result.textProperty().bind(viewModel.result());
        VBox box = new VBox(title, Parts.paragraph(viewModel.text("hint")), form, result, buttons());
        box.getStyleClass().add("dialog-box");
        box.setMaxHeight(USE_PREF_SIZE);
        getChildren().setAll(box);
        addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
        visibleProperty().bind(viewModel.open());
    }

    /** Opens it with the ways that are in use. */
    public void show() {
        viewModel.show();
        desktop.requestFocus();
    }

    private void field(String name, StringProperty value) {
        TextField field = new TextField();
        field.setId("notifications-" + name);
        field.setPromptText(viewModel.text(name + ".prompt"));
        field.textProperty().bindBidirectional(value);
        field.setOnAction(event -> viewModel.save());
        Label label = Parts.label(viewModel.text(name), "dialog-label");
        label.setLabelFor(field);
        label.setMinWidth(USE_PREF_SIZE);
        GridPane.setHgrow(field, Priority.ALWAYS);
        form.addRow(form.getRowCount(), label, field);
    }

    private HBox buttons() {
        Button save = button("save", viewModel::save);
        save.getStyleClass().add("accent");
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        HBox row = new HBox(button("test", viewModel::test), gap, button("cancel", viewModel::cancel), save);
        row.getStyleClass().add("dialog-buttons");
        return row;
    }

    private Button button(String name, Runnable action) {
        Button button = new Button(viewModel.text(name));
        button.setId("notifications-" + name);
        button.setOnAction(event -> action.run());
        return button;
    }

    private void onKey(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE) {
            viewModel.cancel();
            event.consume();
        }
    }
}
