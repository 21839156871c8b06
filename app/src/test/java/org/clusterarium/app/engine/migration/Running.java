package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.model.migration.Migration;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.MigrationStatus.Phase;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.testservers.Await;

/** A migration in the process of a test. */
final class Running implements AutoCloseable {
    private final ServerGateway first = Client.gateway();
    private final ServerGateway second = Client.gateway();
    private final Migration migration;

    /** Starts or resumes it, as soon as all masters answer. */
    Running(Path folder, MigrationServers source, MigrationServers target, Kind... accepted) {
        this(folder, source::side, target, accepted);
    }

    Running(Path folder, Function<ServerGateway, Side> source, MigrationServers target, Kind... accepted) {
        Side from = source.apply(first);
        Side to = target.side(second);
        AtomicReference<Migration> started = new AtomicReference<>();
        Await.until("the migration starts", () -> {
            try {
                MigrationService desk = new MigrationService(folder, from, to);
                started.set(desk.start(desk.preview(), Set.of(accepted), 0, () -> {}));
                return true;
            } catch (MigrationException e) {
                assertThat(e.isTransient()).as(e.getMessage()).isTrue();
                return false;
            }
        });
        migration = started.get();
    }

    Migration migration() {
        return migration;
    }

    MigrationStatus status() {
        return migration.status();
    }

    List<Kind> notes() {
        return status().notes().stream().map(Notice::kind).toList();
    }

    void await(String what, BooleanSupplier condition) {
        Await.until(() -> what + ": " + status(), () -> {
            assertThat(migration.ended().toCompletableFuture())
                    .as(() -> status().toString())
                    .isNotDone();
            return condition.getAsBoolean();
        });
    }

    void awaitFollowing() {
        await("following", () -> status().phase() == Phase.FOLLOWING);
    }

    /** Until both sides have the same keys, without any help of a comparison. */
    void awaitEqual(MigrationServers source, MigrationServers target) {
        boolean isExact = source.tellsExpiryTimes() && target.tellsExpiryTimes();
        try {
            await(
                    "equal",
                    () -> status().delayBytes() == 0 && source.content(isExact).equals(target.content(isExact)));
        } catch (AssertionError e) {
            assertThat(target.content(isExact)).as(e.getMessage()).isEqualTo(source.content(isExact));
        }
    }

    /** Why it has ended by itself. */
    Kind failure() {
        Await.until(() -> "it fails: " + status(), () -> status().phase() == Phase.FAILED);
        return status().trouble().orElseThrow().kind();
    }

    void switchOver(Kind... accepted) {
        CompletableFuture<Void> done =
                migration.switchOver("", Set.of(accepted)).toCompletableFuture();
        Await.until(() -> "switched: " + status(), done::isDone);
        done.join();
    }

    @Override
    public void close() {
        migration.stop();
        Await.until(() -> "it stops: " + status(), migration.ended().toCompletableFuture()::isDone);
        first.close();
        second.close();
    }
}
