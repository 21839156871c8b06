package org.clusterarium.views.doctor;

import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** Accepts a risk: a link that opens a field for the reason. */
final class RiskForm extends VBox {
    /** @param accept takes the reason, which must be given: a colleague will read it */
    RiskForm(Messages texts, Consumer<String> accept) {
        getStyleClass().add("doctor-risk");
        Hyperlink open = new Hyperlink(texts.get("accept"));
        open.getStyleClass().add("doctor-accept");
        TextField reason = new TextField();
        reason.setPromptText(texts.get("accept.reason"));
        reason.getStyleClass().add("doctor-reason");
        HBox.setHgrow(reason, Priority.ALWAYS);
        Runnable send = () -> {
            // an open form keeps the findings from changing
            getChildren().setAll(open);
            accept.accept(reason.getText());
        };
        Button confirm = Parts.button(texts.get("accept.do"), send, "compact", "doctor-accept-do");
        confirm.disableProperty().bind(reason.textProperty().map(String::isBlank));
        reason.setOnAction(event -> confirm.fire());
        Button cancel =
                Parts.button(texts.get("accept.cancel"), () -> getChildren().setAll(open), "compact", "flat");
        HBox form = Parts.row("doctor-head", reason, confirm, cancel);
        open.setOnAction(event -> {
            getChildren().setAll(form);
            reason.requestFocus();
        });
        getChildren().setAll(open);
    }

    /** Whether the reason field is open; it must not vanish while the user is typing. */
    boolean isOpen() {
        return getChildren().getFirst() instanceof HBox;
    }
}
