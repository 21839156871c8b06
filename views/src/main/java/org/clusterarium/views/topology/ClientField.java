package org.clusterarium.views.topology;

import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import org.clusterarium.model.lesson.KeyClient;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The client above the picture of a lab. A click writes the followed key; the field takes another command. */
final class ClientField extends HBox {
    private static final int MAX_COLUMNS = 12;

    private final MomentViewModel moment;
    private final TextField line = new TextField();
    private Optional<Deployment> typedFor = Optional.empty();

    ClientField(MomentViewModel moment, Messages messages) {
        this.moment = moment;
        getStyleClass().add("picture-client");
        Button client = Parts.button("picture-client", messages.get("client"), new FontIcon("mdi2s-send"), this::send);
        Hint.explain(client, messages.get("client.help"));
        line.setId("picture-command");
        line.prefColumnCountProperty().bind(line.promptTextProperty().map(ClientField::columnsFor));
        line.setOnAction(event -> send());
        line.textProperty()
                .subscribe(text -> line.pseudoClassStateChanged(
                        Tone.DANGER.pseudoClass(), !text.isBlank() && !KeyClient.accepts(text)));
        ScreenReaderText.name(line, messages.get("client.command"));
        Hint.explain(line, messages.get("client.command"));
        getChildren().setAll(client, line);
    }

    /** Called with each new scene. */
    void refresh() {
        Optional<Deployment> lab =
                moment.deployment().get().filter(shown -> shown.follower().isPresent());
        if (!lab.equals(typedFor)) {
            typedFor = lab;
            line.clear();
        }
        Parts.show(this, lab.isPresent());
        lab.map(KeyClient::suggestion).ifPresent(line::setPromptText);
    }

    private void send() {
        moment.deployment().get().ifPresent(lab -> {
            String command = line.getText().isBlank() ? KeyClient.suggestion(lab) : line.getText();
            if (KeyClient.accepts(command)) {
                // a simulation answers only while its time goes by
                if (!moment.live().get() || !moment.playing().get()) {
                    moment.goLive();
                }
                KeyClient.send(lab, command);
                line.clear();
            } else {
                Hint.showBelow(line);
            }
        });
    }

    /** A column is as wide as a W, and so holds about one and a half letters. */
    private static int columnsFor(String command) {
        return Math.min(MAX_COLUMNS, Math.ceilDiv(2 * command.length(), 3));
    }
}
