package org.clusterarium.views.wizard.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.Channels;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.health.Notifications;
import org.junit.jupiter.api.Test;

class NotificationsViewModelTest {
    private final CompletableFuture<List<String>> trial = new CompletableFuture<>();
    private Notifications.Channels used = Notifications.Channels.DEFAULT;
    private final NotificationsViewModel dialog = new NotificationsViewModel(
            new Notifications() {
                @Override
                public Channels channels() {
                    return used;
                }

                @Override
                public void use(Channels channels) {
                    used = channels;
                }

                @Override
                public CompletionStage<List<String>> test(Channels channels) {
                    return trial;
                }
            },
            Runnable::run,
            Locale.ENGLISH);

    @Test
    void aWebhookThatCannotBeUsedIsNotSaved() {
        dialog.show();
        dialog.webhook().set("chat.example.org");
        dialog.save();

        assertThat(dialog.result().get()).contains("https://");
        assertThat(dialog.open().get()).isTrue();

        dialog.webhook().set(" https://chat.example.org/hook ");
        dialog.save();

        assertThat(used).isEqualTo(new Notifications.Channels(true, "https://chat.example.org/hook", ""));
        assertThat(dialog.open().get()).isFalse();
    }

    @Test
    void aTestSaysWhatDidNotArriveAndSavesNothing() {
        dialog.show();
        dialog.command().set("page-me");
        dialog.test();
        trial.complete(List.of("The command failed."));

        assertThat(dialog.result().get()).isEqualTo("The command failed.");

        dialog.cancel();
        dialog.show();

        assertThat(dialog.command().get()).isEmpty();
    }
}
