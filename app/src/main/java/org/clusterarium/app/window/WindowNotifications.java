package org.clusterarium.app.window;

import java.io.IOException;
import java.nio.channels.Channels;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.clusterarium.app.collector.Notifier;
import org.clusterarium.app.engine.storage.ChannelsFile;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.NotificationPolicy;
import org.clusterarium.model.health.Notifications;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.IncidentWords;

/** Sends notifications about the user's own servers while the window is open. Labs and simulations fail on purpose, so they are left out. */
final class WindowNotifications implements Notifications, AutoCloseable {
    private final WindowViewModel window;
    private final ChannelsFile file;
    private final Predicate<String> isConnection;
    private final NotificationPolicy policy = new NotificationPolicy();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final Notifier notifier = new Notifier(this::words, Notifier.RETRIES, this::warn);
    private final ExecutorService writing =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
    private volatile Channels channels = Channels.DEFAULT;
    private volatile Locale language = Locale.ENGLISH;

    /** @param isConnection whether the deployment of a name is a connection */
    WindowNotifications(WindowViewModel window, ChannelsFile file, Predicate<String> isConnection) {
        this.window = window;
        this.file = file;
        this.isConnection = isConnection;
        try {
            channels = file.load();
        } catch (IOException e) {
            warn(String.valueOf(e.getMessage()));
        }
        window.onWindowThread(() -> {
            window.appearance().language().subscribe(chosen -> language = chosen);
            window.fleet().notifications().set(Optional.of(this));
        });
    }

    /** Sends the notifications that a new status calls for. Called on the fleet's thread. */
    void note(DeploymentStatus status) {
        if (isConnection.test(status.name())) {
            policy.next(status).forEach(news -> notifier.send(news, channels));
        }
    }

    @Override
    public Channels channels() {
        return channels;
    }

    @Override
    public void use(Channels chosen) {
        channels = chosen;
        writing.execute(() -> {
            try {
                file.save(chosen);
            } catch (IOException e) {
                warn(String.valueOf(e.getMessage()));
            }
        });
    }

    @Override
    public CompletionStage<List<String>> test(Channels tried) {
        return notifier.test(tried);
    }

    private IncidentWords words() {
        return new IncidentWords(language, ZoneId.systemDefault());
    }

    /** Shows each problem only once: a broken channel fails at every state change, and its notice would cover the window during each incident. */
    private void warn(String problem) {
        if (warned.add(problem)) {
            window.onWindowThread(() -> window.showNotice(new Notice(Notice.Severity.WARNING, problem)));
        }
    }

    @Override
    public void close() {
        notifier.close();
        writing.close();
    }
}
