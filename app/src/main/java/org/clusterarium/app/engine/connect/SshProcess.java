package org.clusterarium.app.engine.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.PlainText;
import org.clusterarium.model.topology.NodeAddress;

/** A running {@code ssh}. Its log at the level DEBUG1 is the only place that tells when it is ready, and why it has failed. */
final class SshProcess implements AutoCloseable {
    /** Long enough to touch a security key, or for a ProxyCommand of a cloud. */
    private static final Duration LOGIN = Duration.ofSeconds(30);
    /** The log of an event comes within this time. */
    private static final Duration LOG_DELAY = Duration.ofSeconds(1);

    private static final int OWN_FAILURE = 255;
    private static final int MAX_LINES = 20;
    private static final Pattern OPEN_FAILED = Pattern.compile("channel (\\d+): open failed: (.*)");
    private static final Pattern FREED = Pattern.compile("debug1: channel (\\d+): free: .* for (\\S+ port \\d+),.*");
    /** What the log level adds, and the frame around warnings. */
    private static final Pattern NOISE =
            Pattern.compile("debug\\d:|OpenSSH_|Authenticated |Transferred:|Bytes per second|@@@|\\s*$");
    /** The first that matches is the cause: each later one can follow from those before. */
    private static final List<Map.Entry<Pattern, TroubleKind>> CAUSES = List.of(
            Map.entry(Pattern.compile("REVOKED HOST KEY|revoked by file"), TroubleKind.SSH_HOST_REVOKED),
            Map.entry(Pattern.compile("IDENTIFICATION HAS CHANGED"), TroubleKind.SSH_HOST_CHANGED),
            Map.entry(Pattern.compile("Host key verification failed"), TroubleKind.SSH_HOST_UNKNOWN),
            Map.entry(
                    Pattern.compile("Load key \"|Identity file .* not accessible|" + SshCommand.LOCKED_KEY),
                    TroubleKind.SSH_KEY_FILE),
            Map.entry(
                    Pattern.compile("Permission denied[ ,]|authentication failures|" + SshCommand.UNANSWERED),
                    TroubleKind.SSH_LOGIN));

    private final Process process;
    private final Runnable cleanUp;
    private final Deque<String> messages = new ArrayDeque<>();
    private final Map<String, String> failedChannels = new HashMap<>();
    /** Why the server has not connected, by {@code HOST port PORT}. */
    private final Map<String, Refusal> failedTargets = new HashMap<>();

    private boolean isListening;
    private boolean isLoggedIn;
    private boolean hasEnded;

    private record Refusal(String reason, long nanos) {}

    /** @param cleanUp removes the files that only the login needs; may run twice */
    SshProcess(Process process, Runnable cleanUp) {
        this.process = process;
        this.cleanUp = cleanUp;
        Thread reader = Thread.ofPlatform().name("ssh-log").daemon().start(this::readLog);
        // a ProxyCommand that outlives ssh keeps the log open
        var unused = process.onExit().thenRunAsync(() -> end(reader), Thread::startVirtualThread);
    }

    private void readLog() {
        try (BufferedReader log = process.errorReader(UTF_8)) {
            for (String line = log.readLine(); line != null; line = log.readLine()) {
                note(line);
            }
        } catch (IOException closed) {
            // the process has ended
        }
    }

    private void end(Thread reader) {
        try {
            reader.join(LOG_DELAY);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            hasEnded = true;
            notifyAll();
        }
    }

    private synchronized void note(String line) {
        Matcher failed = OPEN_FAILED.matcher(line);
        Matcher freed = FREED.matcher(line);
        if (isLoggedIn && failed.matches()) {
            failedChannels.put(failed.group(1), failed.group(2));
        } else if (freed.matches() && failedChannels.containsKey(freed.group(1))) {
            failedTargets.put(freed.group(2), new Refusal(failedChannels.remove(freed.group(1)), System.nanoTime()));
        } else if (line.startsWith("debug1: Local forwarding listening on ")) {
            isListening = true;
        } else if (line.startsWith("debug1: Entering interactive session") && isListening) {
            isLoggedIn = true;
        } else if (!NOISE.matcher(line).lookingAt()) {
            messages.addLast(PlainText.line(line.strip()));
            if (messages.size() > MAX_LINES) {
                messages.removeFirst();
            }
        }
        notifyAll();
    }

    /** Blocks until the dynamic forward on this port works. */
    synchronized void awaitForward(int port) throws TroubleException {
        await(() -> isLoggedIn, LOGIN);
        cleanUp.run();
        // ExitOnForwardFailure would also end ssh for a LocalForward of the user that another session has taken
        if (!isLoggedIn || messages.stream().anyMatch(line -> line.endsWith("cannot listen to port: " + port))) {
            throw trouble();
        }
        messages.clear();
    }

    /** Returns why a connection to the node has failed since this {@link System#nanoTime}; empty if ssh does not say. */
    synchronized Optional<TroubleException> whyNot(NodeAddress node, long sinceNanos) {
        String target = node.host() + " port " + node.port();
        Supplier<Optional<String>> logged = () -> Optional.ofNullable(failedTargets.get(target))
                .filter(refusal -> refusal.nanos() - sinceNanos >= 0)
                .map(refusal -> PlainText.line(refusal.reason()));
        await(() -> logged.get().isPresent(), LOG_DELAY);
        return logged.get()
                .map(reason -> reason.startsWith("connect failed")
                        ? SocksTunnel.notReached(reason)
                        : new TroubleException(TroubleKind.SSH_FAILED, reason))
                .or(() -> hasEnded ? Optional.of(trouble()) : Optional.empty());
    }

    /** Copies the output of the remote command until that has ended. */
    void copyOutput(OutputStream sink) throws IOException {
        process.getInputStream().transferTo(sink);
        int status = process.onExit().join().exitValue();
        synchronized (this) {
            await(() -> false, LOGIN);
            if (status != 0) {
                TroubleException trouble = trouble();
                throw status == OWN_FAILURE ? trouble : new IOException(trouble.getMessage());
            }
        }
    }

    private synchronized void await(BooleanSupplier condition, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (!condition.getAsBoolean() && !hasEnded && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized TroubleException trouble() {
        String text = String.join(" ", messages);
        TroubleKind kind = CAUSES.stream()
                .filter(cause -> cause.getKey().matcher(text).find())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(TroubleKind.SSH_FAILED);
        String silence = hasEnded ? "ssh has ended" : "no login within " + LOGIN.toSeconds() + " s";
        return new TroubleException(kind, text.isEmpty() ? silence : text);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        List<ProcessHandle> jumps = process.descendants().toList();
        process.destroy();
        jumps.forEach(ProcessHandle::destroy);
        cleanUp.run();
    }
}
