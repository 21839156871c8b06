package org.clusterarium.views.wizard.connect;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.health.Notifications;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.words.Messages;

/** The model of the dialog for the notification channels: desktop, webhook and command. Use on the window's thread. */
public final class NotificationsViewModel {
    private final Notifications notifications;
    private final LatestRequest testRequest;
    private final Messages texts;
    private final BooleanProperty desktop = new SimpleBooleanProperty();
    private final StringProperty webhook = new SimpleStringProperty("");
    private final StringProperty command = new SimpleStringProperty("");
    private final ReadOnlyBooleanWrapper open = new ReadOnlyBooleanWrapper();
    private final ReadOnlyStringWrapper result = new ReadOnlyStringWrapper("");

    /** @param windowThread runs a task later on the window's thread */
    public NotificationsViewModel(Notifications notifications, Executor windowThread, Locale language) {
        this.notifications = notifications;
        testRequest = new LatestRequest(windowThread);
        texts = Messages.of(NotificationsViewModel.class, "Notifications", language);
    }

    /** Opens the dialog with the current channels. */
    public void show() {
        Notifications.Channels now = notifications.channels();
        desktop.set(now.desktop());
        webhook.set(now.webhook());
        command.set(now.command());
        result.set("");
        open.set(true);
    }

    void cancel() {
        testRequest.cancel();
        open.set(false);
    }

    void save() {
        validateChannels().ifPresent(channels -> {
            notifications.use(channels);
            cancel();
        });
    }

    /** Sends a test notification to the entered channels, and shows the result. */
    void test() {
        testRequest.cancel();
        validateChannels().ifPresent(channels -> {
            if (channels.equals(new Notifications.Channels(false, "", ""))) {
                result.set(texts.get("nowhere"));
                return;
            }
            result.set(texts.get("sending"));
            testRequest.await(
                    notifications.test(channels),
                    problems -> result.set(problems.isEmpty() ? texts.get("sent") : String.join("\n", problems)));
        });
    }

    private Optional<Notifications.Channels> validateChannels() {
        Notifications.Channels entered = new Notifications.Channels(
                desktop.get(), webhook.get().strip(), command.get().strip());
        result.set(entered.hasUsableWebhook() ? "" : texts.get("badWebhook"));
        return Optional.of(entered).filter(Notifications.Channels::hasUsableWebhook);
    }

    String text(String key) {
        return texts.get(key);
    }

    public ReadOnlyBooleanProperty open() {
        return open.getReadOnlyProperty();
    }

    /** The result of the last test, or the validation error of the form. */
    ReadOnlyStringProperty result() {
        return result.getReadOnlyProperty();
    }

    BooleanProperty desktop() {
        return desktop;
    }

    StringProperty webhook() {
        return webhook;
    }

    StringProperty command() {
        return command;
    }
}
