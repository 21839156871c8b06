package org.clusterarium.app.collector;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.clusterarium.app.engine.connect.SystemCommands;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.health.Notifications;
import org.clusterarium.model.text.OperatingSystem;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.words.IncidentWords;
import org.junit.jupiter.api.Test;

class NotifierTest {
    @Test
    void aWebhookThatIsBusyIsTriedAgainAndOneThatRefusesIsNot() throws IOException {
        Queue<Integer> answers = new ConcurrentLinkedQueue<>(List.of(503, 429, 200, 403, 200));
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(answers.remove(), -1);
            exchange.close();
        });
        webhook.start();
        List<String> complaints = new CopyOnWriteArrayList<>();
        IncidentWords words = new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC);
        try (Notifier notifier = new Notifier(() -> words, Collections.nCopies(5, Duration.ZERO), complaints::add)) {
            Notifications.Channels channels = new Notifications.Channels(
                    false, "http://127.0.0.1:" + webhook.getAddress().getPort(), "");
            notifier.send(Notification.test(0), channels);
            notifier.send(Notification.test(1), channels);

            Await.until("the refusal is told", () -> !complaints.isEmpty());
        } finally {
            webhook.stop(0);
        }
        assertThat(complaints).singleElement().asString().contains("403");
        assertThat(answers).containsExactly(200);
    }

    @Test
    void textsOfServersAreNeverPartOfAScript() {
        for (OperatingSystem system : List.of(OperatingSystem.LINUX, OperatingSystem.MACOS)) {
            assertThat(SystemCommands.onDesktop(system, "-title", "\" & text")).containsSequence("--", "-title");
        }
        assertThat(SystemCommands.onDesktop(OperatingSystem.LINUX, "title", "<b>"))
                .endsWith("&lt;b&gt;");
        assertThat(SystemCommands.onDesktop(OperatingSystem.WINDOWS, "orders", "db1"))
                .noneMatch(word -> word.matches(".*(orders|db1).*"));
    }
}
