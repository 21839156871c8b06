package org.clusterarium.app.engine.connect;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.channel.ChannelDirectTcpip;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.channel.ClientChannelEvent;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.config.keys.BuiltinClientIdentitiesWatcher;
import org.apache.sshd.client.config.keys.ClientIdentityLoader;
import org.apache.sshd.client.future.OpenFuture;
import org.apache.sshd.client.keyverifier.KnownHostsServerKeyVerifier;
import org.apache.sshd.client.keyverifier.RejectAllServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.channel.ChannelListener;
import org.apache.sshd.common.channel.exception.SshChannelOpenException;
import org.apache.sshd.common.config.keys.FilePasswordProvider;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.forward.TcpipClientChannel;
import org.apache.sshd.common.keyprovider.FileKeyPairProvider;
import org.apache.sshd.common.util.io.resource.PathResource;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.apache.sshd.core.CoreModuleProperties;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * An SSH connection with one forwarded loopback port for each node. The SSH server must be in the known_hosts file; nothing is added to that file. A lost connection
 * is reopened when the next route is requested.
 */
public final class SshTunnel implements Tunnel {
    private static final Duration TIMEOUT = Duration.ofSeconds(6);
    private static final Duration HEARTBEAT = Duration.ofSeconds(15);
    private static final String LOOPBACK = "127.0.0.1";
    /** The position of the key among the words {@code @revoked}, hosts, type of the key, key. */
    private static final int KEY_DATA = 3;

    private final SshSettings settings;
    private final Path keyFolder;
    private final Supplier<Optional<char[]>> password;
    private final SshClient client = SshClient.setUpDefaultClient();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, InetSocketAddress> forwarded = new ConcurrentHashMap<>();
    /** The nodes to which the SSH server has connected at its last attempt. */
    private final Set<SshdSocketAddress> reached = ConcurrentHashMap.newKeySet();

    private volatile Optional<TroubleException> hostKeyRejection = Optional.empty();
    private @Nullable ClientSession session;
    private boolean closed;

    /** @param password of the user, or of the key file; asked for at each login */
    public SshTunnel(SshSettings settings, Supplier<Optional<char[]>> password) {
        this(settings, password, PublicKeyEntry.getDefaultKeysFolderPath());
    }

    /** @param keyFolder has the user's usual keys, which are tried if the settings name no key */
    SshTunnel(SshSettings settings, Supplier<Optional<char[]>> password, Path keyFolder) {
        this.keyFolder = keyFolder;
        this.settings = settings;
        this.password = password;
        KnownHostsServerKeyVerifier known = new KnownHostsServerKeyVerifier(this::rejectUnknown, knownHosts(settings));
        known.setModifiedServerKeyAcceptor((session, remote, entry, expected, actual) -> {
            hostKeyRejection =
                    Optional.of(new TroubleException(TroubleKind.SSH_HOST_CHANGED, hostAndFingerprint(actual)));
            return false;
        });
        client.setServerKeyVerifier(
                (session, remote, key) -> checkNotRevoked(key) && known.verifyServerKey(session, remote, key));
        client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        client.setFilePasswordProvider((session, resource, attempt) ->
                attempt > 0 ? null : password.get().map(String::new).orElse(null));
        if (!settings.keyFile().isEmpty()) {
            FileKeyPairProvider keys = new FileKeyPairProvider(Path.of(settings.keyFile()));
            keys.setPasswordFinder(
                    FilePasswordProvider.of(password.get().map(String::new).orElse("")));
            client.setKeyIdentityProvider(keys);
        } else {
            // not strict: the library would silently skip the keys in a folder that others may list, which OpenSSH
            // allows
            client.setKeyIdentityProvider(new BuiltinClientIdentitiesWatcher(
                    keyFolder, true, ClientIdentityLoader.DEFAULT, client.getFilePasswordProvider(), false));
        }
        CoreModuleProperties.HEARTBEAT_INTERVAL.set(client, HEARTBEAT);
        client.addChannelListener(new ChannelListener() {
            @Override
            public void channelStateChanged(Channel channel, String hint) {
                // the library calls channelOpenFailure only for its own errors, not for a refusal by the server
                if (channel instanceof TcpipClientChannel forwarding && "SSH_MSG_CHANNEL_OPEN_FAILURE".equals(hint)) {
                    reached.remove(forwarding.getTunnelExit());
                }
            }
        });
    }

    private static Path knownHosts(SshSettings settings) {
        return settings.knownHostsFile().isEmpty()
                ? Path.of(System.getProperty("user.home"), ".ssh", "known_hosts")
                : Path.of(settings.knownHostsFile());
    }

    /**
     * Returns false if a {@code @revoked} line in known_hosts has this key, for any host and port. The library's verifier matches such lines with port 22 only,
     * but a stolen key can be used anywhere.
     */
    private boolean checkNotRevoked(PublicKey key) {
        Path file = knownHosts(settings);
        String text = PublicKeyEntry.toString(key);
        try (Stream<String> lines = Files.exists(file) ? Files.lines(file, StandardCharsets.ISO_8859_1) : Stream.of()) {
            boolean isRevoked = lines.map(line -> line.strip().split("\\s+"))
                    .anyMatch(words -> words.length > KEY_DATA
                            && words[0].equals("@revoked")
                            && text.equals(words[KEY_DATA - 1] + " " + words[KEY_DATA]));
            if (isRevoked) {
                hostKeyRejection =
                        Optional.of(new TroubleException(TroubleKind.SSH_HOST_REVOKED, hostAndFingerprint(key)));
            }
            return !isRevoked;
        } catch (IOException | UncheckedIOException unreadable) {
            hostKeyRejection = Optional.of(new TroubleException(TroubleKind.SSH_FAILED, "cannot read " + file));
            return false;
        }
    }

    private boolean rejectUnknown(ClientSession session, java.net.SocketAddress remote, PublicKey key) {
        hostKeyRejection = Optional.of(new TroubleException(TroubleKind.SSH_HOST_UNKNOWN, hostAndFingerprint(key)));
        return RejectAllServerKeyVerifier.INSTANCE.verifyServerKey(session, remote, key);
    }

    private String hostAndFingerprint(PublicKey key) {
        return settings.host() + " " + KeyUtils.getFingerPrint(key);
    }

    @Override
    public CompletionStage<InetSocketAddress> route(NodeAddress node) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        InetSocketAddress entrance = open(node);
                        requireReached(new SshdSocketAddress(node.host(), node.port()));
                        return entrance;
                    } catch (TroubleException e) {
                        throw new CompletionException(e);
                    }
                },
                threads);
    }

    private synchronized InetSocketAddress open(NodeAddress node) throws TroubleException {
        ClientSession open = session();
        InetSocketAddress known = forwarded.get(node.hostAndPort());
        if (known != null) {
            return known;
        }
        try {
            SshdSocketAddress bound = open.startLocalPortForwarding(
                    new SshdSocketAddress(LOOPBACK, 0), new SshdSocketAddress(node.host(), node.port()));
            InetSocketAddress localAddress = new InetSocketAddress(LOOPBACK, bound.getPort());
            forwarded.put(node.hostAndPort(), localAddress);
            return localAddress;
        } catch (IOException e) {
            throw new TroubleException(TroubleKind.SSH_FAILED, Failures.message(e));
        }
    }

    /** A forwarded port accepts a connection and then closes it if the node is down. Only the reply of the SSH server tells why. */
    private void requireReached(SshdSocketAddress node) throws TroubleException {
        if (reached.contains(node)) {
            return;
        }
        ClientSession open = session();
        try {
            ChannelDirectTcpip probe = open.createDirectTcpipChannel(new SshdSocketAddress(LOOPBACK, 0), node);
            // only a graceful close tells the SSH server to end its connection to the node
            OpenFuture opening = probe.open().addListener(opened -> probe.close(false));
            if (!opening.await(GatewayLimits.REMOTE.connectTimeout())) {
                throw new TroubleException(TroubleKind.TIMED_OUT, "no connection in time");
            } else if (!opening.isOpened()) {
                throw forwardingTrouble(opening.getException());
            }
            reached.add(node);
        } catch (TroubleException trouble) {
            throw trouble;
        } catch (IOException e) {
            throw new TroubleException(TroubleKind.SSH_FAILED, Failures.message(e));
        }
    }

    /** RFC 4254, 5.1 has one code for all failures to connect, so only the text tells that nothing listens. */
    private static TroubleException forwardingTrouble(Throwable failure) {
        String text = Failures.message(failure);
        if (failure instanceof SshChannelOpenException refusal
                && refusal.getReasonCode() == SshConstants.SSH_OPEN_CONNECT_FAILED) {
            return new TroubleException(
                    text.contains("refused") ? TroubleKind.REFUSED : TroubleKind.SSH_NO_CONNECTION, text);
        }
        return new TroubleException(TroubleKind.SSH_FAILED, text);
    }

    private synchronized ClientSession session() throws TroubleException {
        if (closed) {
            throw new TroubleException(TroubleKind.SSH_FAILED, "the tunnel was closed");
        }
        ClientSession open = session;
        if (open == null || !open.isOpen() || !open.isAuthenticated()) {
            forwarded.clear();
            open = login();
            session = open;
        }
        return open;
    }

    /**
     * Copies a file of the SSH server. Blocks until its end.
     *
     * @throws IOException if it cannot be read; the message says what the server says
     */
    public void copy(String file, OutputStream sink) throws IOException {
        ByteArrayOutputStream errorOutput = new ByteArrayOutputStream();
        ClientSession open = session();
        try (ChannelExec channel = open.createExecChannel("cat '" + file.replace("'", "'\\''") + "'")) {
            channel.setOut(sink);
            channel.setErr(errorOutput);
            channel.open().verify(TIMEOUT);
            channel.waitFor(EnumSet.of(ClientChannelEvent.CLOSED), 0);
            @Nullable Integer status = channel.getExitStatus();
            if (status == null || status != 0) {
                String reason = errorOutput.toString(StandardCharsets.UTF_8).strip();
                throw new IOException(reason.isEmpty() ? "The SSH connection ended before the file was read" : reason);
            }
        }
    }

    private ClientSession login() throws TroubleException {
        hostKeyRejection = Optional.empty();
        if (!client.isStarted()) {
            client.start();
        }
        try {
            ClientSession fresh = client.connect(settings.user(), settings.host(), settings.port())
                    .verify(TIMEOUT)
                    .getSession();
            return authenticated(fresh);
        } catch (TroubleException trouble) {
            throw trouble;
        } catch (IOException | UnresolvedAddressException e) {
            throw hostKeyRejection.orElseGet(() -> trouble(e, false));
        }
    }

    private ClientSession authenticated(ClientSession fresh) throws TroubleException {
        try {
            if (settings.keyFile().isEmpty()) {
                password.get()
                        .map(String::new)
                        .filter(secret -> !isPassphrase(secret))
                        .ifPresent(fresh::addPasswordIdentity);
            }
            fresh.auth().verify(TIMEOUT);
            return fresh;
        } catch (IOException e) {
            fresh.close(true);
            throw hostKeyRejection.or(this::unreadableKey).orElseGet(() -> trouble(e, true));
        }
    }

    /** Whether the secret unlocks one of the user's usual keys. It then stays on this computer, also if the server refuses that key. */
    private boolean isPassphrase(String secret) {
        return BuiltinClientIdentitiesWatcher.getDefaultBuiltinIdentitiesPaths(keyFolder).stream()
                .filter(Files::isRegularFile)
                .anyMatch(
                        key -> !opens(key, FilePasswordProvider.EMPTY) && opens(key, FilePasswordProvider.of(secret)));
    }

    private static boolean opens(Path key, FilePasswordProvider passphrase) {
        try {
            Iterable<KeyPair> keys =
                    ClientIdentityLoader.DEFAULT.loadClientIdentities(null, new PathResource(key), passphrase);
            return keys != null && keys.iterator().hasNext();
        } catch (IOException | GeneralSecurityException | RuntimeException locked) {
            return false;
        }
    }

    /** The library reports a key that it cannot load as a login that the server has refused. */
    private Optional<TroubleException> unreadableKey() {
        if (settings.keyFile().isEmpty()) {
            return Optional.empty();
        }
        try {
            if (client.getKeyIdentityProvider().loadKeys(null).iterator().hasNext()) {
                return Optional.empty();
            }
        } catch (IOException | GeneralSecurityException | RuntimeException unreadable) {
            // its message can quote the file, so only the name is reported
        }
        return Optional.of(new TroubleException(TroubleKind.SSH_KEY_FILE, settings.keyFile()));
    }

    private static TroubleException trouble(Exception failure, boolean connected) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException
                    || cause instanceof UnknownHostException
                    || cause instanceof UnresolvedAddressException) {
                return new TroubleException(TroubleKind.SSH_FAILED, Failures.message(cause));
            }
            if (cause instanceof GeneralSecurityException) {
                return new TroubleException(TroubleKind.SSH_LOGIN, Failures.message(cause));
            }
        }
        return new TroubleException(
                connected ? TroubleKind.SSH_LOGIN : TroubleKind.SSH_FAILED, Failures.message(failure));
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        client.stop();
        threads.shutdownNow();
    }
}
