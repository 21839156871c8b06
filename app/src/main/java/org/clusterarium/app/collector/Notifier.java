package org.clusterarium.app.collector;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.HttpProxies;
import org.clusterarium.app.engine.connect.SystemCommands;
import org.clusterarium.app.engine.storage.Json;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.health.Notifications;
import org.clusterarium.views.words.IncidentWords;

/** Sends notifications to the desktop, a webhook and a command. Each channel has its own queue, so a dead webhook delays nothing else. */
public final class Notifier implements AutoCloseable {
    /** Delays before the retries of a webhook. The network failure that hit the servers may affect the webhook too. */
    public static final List<Duration> RETRIES =
            Stream.of(2, 10, 30, 60, 180).map(Duration::ofSeconds).toList();

    private final Supplier<IncidentWords> words;
    private final Consumer<String> complain;
    private final List<Duration> retries;
    private final ExecutorService desktop = queue();
    private final ExecutorService webhook = queue();
    private final ExecutorService command = queue();

    /** Sends a notification on one channel. */
    @FunctionalInterface
    private interface Delivery {
        void run() throws IOException, InterruptedException;
    }

    /**
     * @param words supplies the texts in the current language
     * @param retries delays between the attempts of a webhook
     * @param complain receives a message, on another thread, for each failed delivery
     */
    public Notifier(Supplier<IncidentWords> words, List<Duration> retries, Consumer<String> complain) {
        this.words = words;
        this.retries = retries;
        this.complain = complain;
    }

    private static ExecutorService queue() {
        return Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
    }

    /** Sends in the background. Never blocks. */
    public void send(Notification notification, Notifications.Channels channels) {
        deliver(notification, channels, retries)
                .forEach(result -> result.thenAccept(problem -> problem.ifPresent(complain)));
    }

    /** Sends a test notification on each channel, without retries. The result lists the failed deliveries. */
    public CompletionStage<List<String>> test(Notifications.Channels channels) {
        List<CompletableFuture<Optional<String>>> results =
                deliver(Notification.test(Time.REAL.nowMicros()), channels, List.of());
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
                .thenApply(done ->
                        results.stream().flatMap(one -> one.join().stream()).toList());
    }

    private List<CompletableFuture<Optional<String>>> deliver(
            Notification notification, Notifications.Channels channels, List<Duration> pauses) {
        IncidentWords currentWords = words.get();
        IncidentDocument.NotificationDocument document = IncidentDocument.of(notification, currentWords);
        String title = currentWords.title(notification);
        String summary = currentWords.summary(notification.incident());
        List<CompletableFuture<Optional<String>>> results = new ArrayList<>();
        if (channels.desktop()) {
            results.add(attempt(desktop, "desktop", currentWords, () -> SystemCommands.showOnDesktop(title, summary)));
        }
        if (!channels.webhook().isEmpty()) {
            results.add(attempt(
                    webhook,
                    "webhook",
                    currentWords,
                    () -> new Webhook(channels.webhook(), HttpProxies.ofProcess()).post(document, pauses)));
        }
        if (!channels.command().isEmpty()) {
            Map<String, String> variables = Map.of(
                    "CLUSTERARIUM_EVENT", notification.kind().name(),
                    "CLUSTERARIUM_DEPLOYMENT", notification.deployment(),
                    "CLUSTERARIUM_STATE", notification.state().name(),
                    "CLUSTERARIUM_TEXT", document.text());
            results.add(attempt(
                    command,
                    "command",
                    currentWords,
                    () -> SystemCommands.inShell(channels.command(), variables, Json.write(document))));
        }
        return results;
    }

    private static CompletableFuture<Optional<String>> attempt(
            ExecutorService queue, String channelName, IncidentWords currentWords, Delivery delivery) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        delivery.run();
                        return Optional.empty();
                    } catch (IOException e) {
                        return Optional.of(currentWords.undelivered(channelName, String.valueOf(e.getMessage())));
                    } catch (InterruptedException closed) {
                        Thread.currentThread().interrupt();
                        return Optional.empty();
                    }
                },
                queue);
    }

    /** Stops the queues. Notifications that are still waiting are dropped. */
    @Override
    public void close() {
        Stream.of(desktop, webhook, command).forEach(ExecutorService::shutdownNow);
    }
}
