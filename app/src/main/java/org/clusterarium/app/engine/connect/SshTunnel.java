package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;

/** One process of the user's {@code ssh} with a dynamic forward, which serves all nodes. If it ends, the next route starts another. */
public final class SshTunnel implements Tunnel {
    /** Waits after a failed login. They double, and are long after a refusal, because servers ban clients that keep trying. */
    private static final Backoff UNREACHED = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

    private static final Backoff REFUSED = new Backoff(Duration.ofSeconds(30), Duration.ofMinutes(10));

    private final SshCommand command;
    private final Login login = new Login();
    private final SocksTunnel socks = new SocksTunnel(login);

    private record Backoff(Duration first, Duration longest) {
        long nanosAfter(long nanosBefore) {
            return Math.clamp(2 * nanosBefore, first.toNanos(), longest.toNanos());
        }
    }

    /** @param password of the user, or of a key; asked for at each login */
    public SshTunnel(SshSettings settings, Supplier<Optional<char[]>> password) {
        this(settings, password, Path.of(System.getProperty("user.home")));
    }

    /** @param home has the folder {@code .ssh} */
    SshTunnel(SshSettings settings, Supplier<Optional<char[]>> password, Path home) {
        command = new SshCommand(settings, password, home);
    }

    /** Returns the tunnel that the settings name: through SSH, through a SOCKS5 proxy, or none. */
    public static Tunnel of(SshSettings settings, Supplier<Optional<char[]>> password) {
        if (settings.isProxy()) {
            return new SocksTunnel(() -> InetSocketAddress.createUnresolved(settings.host(), settings.port()));
        }
        return settings.enabled() ? new SshTunnel(settings, password) : Tunnel.NONE;
    }

    /** Fails as {@link SocksTunnel} describes. */
    @Override
    public CompletionStage<InetSocketAddress> route(NodeAddress node) {
        return socks.route(node);
    }

    /**
     * Copies a file of the SSH server. Blocks until its end.
     *
     * @throws IOException if it cannot be read; the message says what the server says
     */
    public void copy(String file, OutputStream sink) throws IOException {
        try (SshProcess ssh = command.start(List.of(), List.of("cat '" + file.replace("'", "'\\''") + "'"))) {
            ssh.copyOutput(sink);
        }
    }

    @Override
    public void close() {
        socks.close();
    }

    /** All routes share one login, and its failure. */
    private final class Login implements SocksTunnel.Gate {
        private volatile Optional<SshProcess> process = Optional.empty();
        private volatile boolean closed;
        private Optional<TroubleException> failure = Optional.empty();
        private int port;
        private long pauseNanos;
        private long failedNanos;

        @Override
        public synchronized InetSocketAddress proxy() throws TroubleException {
            if (failure.isPresent() && System.nanoTime() - failedNanos < pauseNanos) {
                throw failure.get();
            }
            if (failure.isPresent() || process.filter(SshProcess::isAlive).isEmpty()) {
                try {
                    logIn();
                    failure = Optional.empty();
                    pauseNanos = 0;
                } catch (IOException e) {
                    process.ifPresent(SshProcess::close);
                    TroubleException trouble = e instanceof TroubleException known
                            ? known
                            : new TroubleException(TroubleKind.SSH_FAILED, Failures.message(e));
                    failure = Optional.of(trouble);
                    pauseNanos = (trouble.kind() == TroubleKind.SSH_LOGIN ? REFUSED : UNREACHED).nanosAfter(pauseNanos);
                    failedNanos = System.nanoTime();
                    throw trouble;
                }
            }
            return new InetSocketAddress(LoopbackRelay.LOOPBACK, port);
        }

        private void logIn() throws IOException {
            requireOpen();
            // ssh cannot choose the port of a dynamic forward itself
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral(LoopbackRelay.LOOPBACK))) {
                port = free.getLocalPort();
            }
            SshProcess ssh = command.start(List.of("-N", "-D", LoopbackRelay.LOOPBACK + ":" + port), List.of());
            process = Optional.of(ssh);
            requireOpen();
            ssh.awaitForward(port);
        }

        private void requireOpen() throws IOException {
            if (closed) {
                throw new IOException("the tunnel was closed");
            }
        }

        @Override
        public TroubleException explain(NodeAddress node, long beganNanos, IOException cause) {
            return process.flatMap(ssh -> ssh.whyNot(node, beganNanos))
                    .orElseGet(() -> new TroubleException(TroubleKind.SSH_FAILED, Failures.message(cause)));
        }

        @Override
        public void close() {
            closed = true;
            process.ifPresent(SshProcess::close);
        }
    }
}
