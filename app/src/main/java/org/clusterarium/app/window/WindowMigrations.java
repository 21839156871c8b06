package org.clusterarium.app.window;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.clusterarium.app.engine.migration.MigrationService;
import org.clusterarium.app.engine.migration.Side;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.session.MigrationSide;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.launch.SafeStop;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.migration.Migration;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationRecord;
import org.clusterarium.model.migration.Migrations;
import org.clusterarium.model.migration.Migrations.Outlook;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.UnusableSideException;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.words.TroubleWords;

/** The migrations of the window. They have connections of their own, but change nothing unless the window has both sides in mode OPERATE. */
final class WindowMigrations implements Migrations, AutoCloseable {
    /** How long closing waits for a migration. A switchover in progress is completed first, and the user's command may take 30 s. */
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final Environment access;
    private final RemoteConnections connections;
    private final Set<OpenSides> open = ConcurrentHashMap.newKeySet();

    WindowMigrations(Environment access, RemoteConnections connections) {
        this.access = access;
        this.connections = connections;
    }

    @Override
    public List<ConnectionSettings> connections() {
        return connections.saved();
    }

    @Override
    public CompletionStage<List<MigrationRecord>> unfinished() {
        return CompletableFuture.supplyAsync(
                () -> MigrationService.unfinished(access.migrations()), Thread::startVirtualThread);
    }

    @Override
    public Sides open(End source, End target) {
        OpenSides sides = new OpenSides(new SideConnection(source), new SideConnection(target));
        open.add(sides);
        return sides;
    }

    /** Whether a migration was started from or to the connection of this name, and is still open. */
    boolean uses(String name) {
        return open.stream()
                .filter(sides -> sides.wasStarted)
                .anyMatch(sides -> sides.source.settings.name().equals(name)
                        || sides.target.settings.name().equals(name));
    }

    /** Stops all migrations, and waits for those that run. */
    @Override
    public void close() {
        List<OpenSides> all = List.copyOf(open);
        all.forEach(OpenSides::close);
        all.stream()
                .filter(sides -> sides.wasStarted)
                .forEach(sides -> sides.closed
                        .completeOnTimeout(null, TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .join());
    }

    /** The connection to one side. */
    private final class SideConnection {
        private final ConnectionSettings settings;
        private final CompletableFuture<Secrets> secrets;
        private final CompletableFuture<MigrationSide> connectedSide;

        SideConnection(End end) {
            settings = end.connection();
            secrets = connections.secretsInUse(settings).toCompletableFuture();
            connectedSide = secrets.thenApplyAsync(
                    known -> {
                        try {
                            return MigrationSide.connect(
                                    new Sessions(access.with(known), warning -> {}, TroubleWords::inEnglish), end);
                        } catch (IOException e) {
                            throw new CompletionException(e);
                        }
                    },
                    Thread::startVirtualThread);
        }

        /** Waits for the connection, and returns the side. */
        Side side() {
            return connectedSide
                    .thenApply(MigrationSide::side)
                    .exceptionally(failure -> {
                        throw explained(failure);
                    })
                    .join();
        }

        /** Explains a failure by testing the connection. The test gives structured reasons; the original message is English text for the command line. */
        private UnusableSideException explained(Throwable failure) {
            if (Failures.cause(failure) instanceof UnusableSideException known
                    && !known.masters().isEmpty()) {
                return known;
            }
            ConnectReport report = connections
                    .test(settings, secrets.join())
                    .toCompletableFuture()
                    .join();
            return new UnusableSideException(
                    settings.name(),
                    Failures.message(failure),
                    report.usable()
                            ? List.of()
                            : report.seeds().stream()
                                    .flatMap(seed -> seed.trouble().stream())
                                    .toList(),
                    List.of());
        }
    }

    /** The open source and target of one migration. Their tasks run one after the other. */
    private final class OpenSides implements Sides {
        private final ExecutorService work =
                Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
        private final CompletableFuture<Void> closed = new CompletableFuture<>();
        private final SideConnection source;
        private final SideConnection target;
        private volatile Optional<Migration> running = Optional.empty();
        private volatile boolean wasStarted;

        OpenSides(SideConnection source, SideConnection target) {
            this.source = source;
            this.target = target;
        }

        /** Creates a new service each time: a service reads the migration record only once, and each switchover changes it. */
        private MigrationService service() {
            return new MigrationService(access.migrations(), source.side(), target.side())
                    .withJournals(access.journals());
        }

        private void requireOperating() {
            for (SideConnection connection : List.of(source, target)) {
                if (!connections.isOperating(connection.settings)) {
                    throw new MigrationException(Notice.Kind.OBSERVE, connection.settings.name());
                }
            }
        }

        /** Queues a task. After {@link #close}, the task does not run and its future never completes. */
        private synchronized <T> CompletableFuture<T> enqueue(Supplier<T> task) {
            return work.isShutdown() ? new CompletableFuture<>() : CompletableFuture.supplyAsync(task, work);
        }

        @Override
        public CompletionStage<Outlook> inspect() {
            return enqueue(() -> {
                MigrationService service = service();
                return new Outlook(service.preview(), service.earlier());
            });
        }

        @Override
        public CompletionStage<Migration> start(Set<Notice.Kind> accepted, long keysPerSecond) {
            wasStarted = true;
            return enqueue(() -> {
                requireOperating();
                stopAndWait();
                MigrationService service = service();
                Migration migration = service.start(service.preview(), accepted, keysPerSecond, this::requireOperating);
                running = Optional.of(migration);
                SafeStop onSignal = new SafeStop(
                        migration::stop, "The migration did not stop in time. Nothing is lost: you can resume it.");
                migration.ended().whenComplete((done, failure) -> onSignal.close());
                return migration;
            });
        }

        @Override
        public CompletionStage<List<Notice>> finish(boolean reopens) {
            wasStarted = true;
            return enqueue(() -> {
                requireOperating();
                stopAndWait();
                return service().finish(reopens);
            });
        }

        /** Stops the running migration and waits for it. A failure is not thrown, because the migration's status shows it. */
        private void stopAndWait() {
            running.ifPresent(migration -> {
                migration.stop();
                migration
                        .ended()
                        .handle((done, failure) -> true)
                        .toCompletableFuture()
                        .join();
            });
        }

        @Override
        public synchronized void close() {
            if (work.isShutdown()) {
                return;
            }
            running.ifPresent(Migration::stop);
            work.execute(() -> {
                stopAndWait();
                source.connectedSide.thenAccept(MigrationSide::close);
                target.connectedSide.thenAccept(MigrationSide::close);
                open.remove(this);
                closed.complete(null);
            });
            work.shutdown();
        }
    }
}
