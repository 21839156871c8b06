package org.clusterarium.app.console;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.migration.Side;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.migration.Migrations;
import org.clusterarium.model.migration.UnusableSideException;

/** One side of a migration for the window. It connects as {@code clusterarium migrate} does, and stays connected until it is closed. */
public final class HeldSide implements AutoCloseable {
    private final CompletableFuture<Side> connected = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Migrations.End end;

    /** Begins to connect, and returns at once. */
    public HeldSide(RemoteAccess access, Migrations.End end, CompletableFuture<Secrets> secrets) {
        this.end = end;
        Thread.ofVirtual().name("migration-side").start(() -> {
            try {
                hold(access.with(secrets.join()));
            } catch (RuntimeException e) {
                connected.completeExceptionally(e);
            }
        });
    }

    private void hold(RemoteAccess access) {
        ConnectionRequest request = new ConnectionRequest(
                Optional.empty(),
                end.connection(),
                List.of(),
                Optional.empty(),
                false,
                Optional.empty(),
                new ConnectionRequest.SentinelLogin("", Optional.empty()));
        StringWriter complaints = new StringWriter();
        MigrationSides.side(
                new ClusterJob(
                        access,
                        new Jobs.Console(new PrintWriter(Writer.nullWriter()), new PrintWriter(complaints), false)),
                request,
                end,
                masters -> fail("", masters),
                side -> {
                    connected.complete(side);
                    closed.join();
                    return 0;
                });
        fail(complaints.toString().replace("clusterarium: ", "").strip(), List.of());
    }

    /** Does nothing after the side was connected. */
    private int fail(String why, List<String> masters) {
        connected.completeExceptionally(
                new UnusableSideException(end.connection().name(), why, List.of(), masters));
        return 1;
    }

    /** Fails with an {@link UnusableSideException}. */
    public CompletableFuture<Side> side() {
        return connected.copy();
    }

    @Override
    public void close() {
        closed.complete(null);
    }
}
