package org.clusterarium.app.engine.connect;

import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings.Verification;
import org.clusterarium.model.deployment.ServerCertificate;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.kubernetes.SecretKey;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeAddress.IpText;
import org.jspecify.annotations.Nullable;

/** The certificates and the key of a connection, for plain sockets and for lettuce. The files are read once, and again when they are renewed. Thread-safe. */
public final class TlsMaterial {
    private static final long RECENT_MILLIS = 60_000;

    private final TlsSettings tls;
    private final Supplier<Map<SecretKey.Use, String>> texts;
    private final Map<String, ServerCertificate> presented = new ConcurrentHashMap<>();
    private @Nullable Loaded loaded;

    /** @param stamps the times and sizes of the files when they were read */
    private record Loaded(
            List<Long> stamps, KeyManagerFactory keys, TrustManagerFactory authorities, SSLContext context) {}

    /** @param texts stand in for the files that the settings do not name */
    TlsMaterial(TlsSettings tls, Supplier<Map<SecretKey.Use, String>> texts) {
        this.tls = tls;
        this.texts = texts;
    }

    /** @throws TroubleException if TLS is on, and a file is unusable */
    void requireUsable() throws TroubleException {
        if (tls.enabled()) {
            load();
        }
    }

    private synchronized Loaded load() throws TroubleException {
        Map<SecretKey.Use, String> now = texts.get();
        PemFiles.Source authority = source(tls.caFile(), now.get(SecretKey.Use.AUTHORITY));
        PemFiles.Source certificate = source(tls.certificateFile(), now.get(SecretKey.Use.CERTIFICATE));
        PemFiles.Source key = source(tls.keyFile(), now.get(SecretKey.Use.PRIVATE_KEY));
        List<Long> stamps = Stream.of(authority, certificate, key)
                .flatMap(PemFiles.Source::stamps)
                .toList();
        if (loaded == null || !loaded.stamps().equals(stamps)) {
            try {
                KeyManagerFactory keys = keys(certificate, key);
                TrustManagerFactory authorities = authorities(authority);
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(keys.getKeyManagers(), authorities.getTrustManagers(), null);
                loaded = new Loaded(stamps, keys, authorities, context);
            } catch (TroubleException unusable) {
                throw unusable;
            } catch (GeneralSecurityException | IOException e) {
                throw new TroubleException(TroubleKind.TLS_FILE, Failures.message(e));
            }
        }
        return loaded;
    }

    private static PemFiles.Source source(String file, @Nullable String text) {
        return file.isEmpty() && text != null
                ? new PemFiles.Source("the Secret", Optional.of(text))
                : new PemFiles.Source(file, Optional.empty());
    }

    private static KeyManagerFactory keys(PemFiles.Source certificate, PemFiles.Source key)
            throws GeneralSecurityException, IOException {
        if (certificate.file().isEmpty() != key.file().isEmpty()) {
            throw PemFiles.unusable(
                    certificate.file() + key.file(),
                    key.file().isEmpty() ? "needs its key file" : "needs its certificate file");
        }
        KeyStore store = emptyStore();
        if (!key.file().isEmpty()) {
            List<X509Certificate> chain = PemFiles.certificates(certificate);
            store.setKeyEntry(
                    "client", PemFiles.key(key, chain.getFirst()), new char[0], chain.toArray(X509Certificate[]::new));
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        return keys;
    }

    private TrustManagerFactory authorities(PemFiles.Source trusted) throws GeneralSecurityException, IOException {
        if (tls.verification() == Verification.NOTHING) {
            return InsecureTrustManagerFactory.INSTANCE;
        }
        KeyStore store = null;
        if (!trusted.file().isEmpty()) {
            store = emptyStore();
            for (X509Certificate authority : PemFiles.certificates(trusted)) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
        }
        TrustManagerFactory authorities = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        authorities.init(store);
        return authorities;
    }

    /** It never leaves the memory. PKCS#12 would spend a tenth of a second on protecting the key. */
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    /** Lettuce's options, which take the files as they are at each connect. */
    SslOptions options() {
        return SslOptions.builder()
                .jdkSslProvider()
                .sslContext(context -> {
                    try {
                        Loaded now = load();
                        context.keyManager(now.keys()).trustManager(now.authorities());
                    } catch (TroubleException unusable) {
                        throw new UncheckedIOException(unusable);
                    }
                })
                .build();
    }

    /**
     * The socket with TLS on it; the handshake has been made.
     *
     * @param announcedName see {@link #withServerName}
     */
    Socket secured(Socket plain, NodeAddress endpoint, String announcedName) throws IOException {
        SSLSocket socket = (SSLSocket)
                load().context().getSocketFactory().createSocket(plain, endpoint.host(), endpoint.port(), true);
        SSLParameters parameters = withServerName(socket.getSSLParameters(), announcedName);
        if (tls.verification() == Verification.FULL) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    SslVerifyMode verification() {
        return switch (tls.verification()) {
            case FULL -> SslVerifyMode.FULL;
            case CHAIN -> SslVerifyMode.CA;
            case NOTHING -> SslVerifyMode.NONE;
        };
    }

    /**
     * Sets the name for SNI. Java accepts a certificate for that name, or for the host of the endpoint.
     *
     * @param announcedName the node's host name, or empty; a name that the user has given comes first
     */
    SSLParameters withServerName(SSLParameters parameters, String announcedName) {
        String name = tls.serverName().isEmpty() ? announcedName : tls.serverName();
        if (!name.isEmpty() && !IpText.isAddress(name)) {
            try {
                parameters.setServerNames(List.of(new SNIHostName(name)));
            } catch (IllegalArgumentException noDnsName) {
                // containers can have names with an underscore, which SNI does not allow
            }
        }
        return parameters;
    }

    /** Notes the certificate that a node has presented on a socket. */
    void notePeer(NodeAddress node, SSLSocket socket) throws IOException {
        X509Certificate peer = (X509Certificate) socket.getSession().getPeerCertificates()[0];
        presented.put(
                node.hostAndPort(),
                new ServerCertificate(
                        peer.getIssuerX500Principal() + " " + peer.getSerialNumber(),
                        peer.getNotAfter().toInstant().toEpochMilli(),
                        System.currentTimeMillis()));
    }

    /** The certificate of a node, if a handshake of the last minute has shown it. */
    Optional<ServerCertificate> recentCertificate(NodeAddress node) {
        return Optional.ofNullable(presented.get(node.hostAndPort()))
                .filter(seen -> System.currentTimeMillis() - seen.seenMillis() < RECENT_MILLIS);
    }
}
