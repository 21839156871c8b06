package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.Failures;
import org.jspecify.annotations.Nullable;

/** A shell command that prints a password in its first line. Logins that come together, as to all nodes of a cluster, share one run. */
final class PasswordCommand {
    /** A failure lasts this long, so that retries do not flood a vault. */
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final String line;
    private @Nullable CompletableFuture<char[]> latest;
    private volatile long endedNanos;

    PasswordCommand(String line) {
        this.line = line;
    }

    /** Returns a password that is at most this old. Never blocks, and fails with a {@link TroubleException}. */
    synchronized CompletionStage<char[]> password(Duration maxAge) {
        CompletableFuture<char[]> run = latest;
        if (run == null
                || (run.isDone()
                        && System.nanoTime() - endedNanos
                                > (run.isCompletedExceptionally() ? RETRY : maxAge).toNanos())) {
            run = CompletableFuture.supplyAsync(this::run, Thread::startVirtualThread);
            latest = run;
        }
        return run.copy();
    }

    private char[] run() {
        try {
            return SystemCommands.outputOf(line)
                    .lines()
                    .findFirst()
                    .filter(first -> !first.isEmpty())
                    .orElseThrow(() -> new IOException("its first line is empty"))
                    .toCharArray();
        } catch (IOException | InterruptedException e) {
            throw new CompletionException(new TroubleException(TroubleKind.PASSWORD_COMMAND, Failures.message(e)));
        } finally {
            endedNanos = System.nanoTime();
        }
    }
}
