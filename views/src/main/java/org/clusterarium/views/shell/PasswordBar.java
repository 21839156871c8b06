package org.clusterarium.views.shell;

import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.TroubleWords;
import org.kordamp.ikonli.javafx.FontIcon;

/** A bar above every page that says that the servers reject the login, with a button to enter the password. Otherwise it takes no room. */
final class PasswordBar extends HBox {
    private final ConnectionDialogs dialogs;
    private final TroubleWords words;
    private final Label text = new Label("", new FontIcon("mdi2k-key-outline"));

    PasswordBar(ConnectionDialogs dialogs, Messages messages) {
        this.dialogs = dialogs;
        words = new TroubleWords(messages.locale());
        setId("password-bar");
        getStyleClass().add("hint-bar");
        text.setMinWidth(0);
        Button enter = Parts.button(
                "password-enter",
                messages.get("password.enter"),
                () -> dialogs.current().map(RemoteConnection::settings).ifPresent(dialogs::askForPassword),
                "accent",
                "compact");
        getChildren().setAll(text, Parts.gap(), enter);
        Parts.show(this, false);
    }

    /** Called once per frame, because servers that refuse the login cause no new snapshot. */
    void pulse(boolean isDeploymentShown) {
        Optional<Trouble> trouble =
                dialogs.current().filter(any -> isDeploymentShown).flatMap(RemoteConnection::loginTrouble);
        trouble.map(words::what).ifPresent(text::setText);
        Parts.show(this, trouble.isPresent());
    }
}
