package org.clusterarium.embeddednode.driver;

import static org.clusterarium.embeddednode.config.Directives.TLS;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.clusterarium.embeddednode.config.Directive;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.NodeConfig;
import org.clusterarium.embeddednode.config.TlsDirectives.Identity;
import org.jspecify.annotations.Nullable;

/** The certificates of a node, and TLS for its connections. As in redis-server, a peer's certificate must have a trusted signature; its host name is not checked. */
public final class Tls {
    private static final String FAILED = "Failed to configure TLS. ";

    private final NodeConfig config;
    private final SslContext accepting;
    private final SslContext connecting;

    private Tls(NodeConfig config) throws IOException, CertificateException, NodeStartException {
        this.config = config;
        List<X509Certificate> trusted = authorities();
        Identity outward = config.get(TLS.client.certFile()).isEmpty() ? TLS.server : TLS.client;
        accepting = build(
                SslContextBuilder.forServer(
                        file(TLS.server.certFile()), file(TLS.server.keyFile()), password(TLS.server)),
                trusted);
        connecting = build(
                SslContextBuilder.forClient()
                        .keyManager(file(outward.certFile()), file(outward.keyFile()), password(outward))
                        .endpointIdentificationAlgorithm(null),
                trusted);
    }

    /**
     * Reads the certificates.
     *
     * @return null for a node that uses no TLS
     * @throws NodeStartException if a file is not named, or cannot be used
     */
    static @Nullable Tls of(NodeConfig config) throws NodeStartException {
        if (config.get(TLS.port) == 0 && !config.get(TLS.replication) && !config.get(TLS.cluster)) {
            return null;
        }
        try {
            return new Tls(config);
        } catch (IOException | CertificateException e) {
            throw new NodeStartException(FAILED + e, e);
        } catch (IllegalArgumentException e) {
            throw new NodeStartException(
                    FAILED + e.getMessage() + ". Files must be PEM, and keys PKCS#8. This converts a key:"
                            + " openssl pkcs8 -topk8 -nocrypt -in old.key -out new.key",
                    e);
        }
    }

    /**
     * An unconnected TLS socket for a client of such nodes.
     *
     * @param authority the PEM file of the trusted certificates
     */
    public static Socket clientSocket(Path authority) throws IOException {
        SslContextBuilder trust =
                SslContextBuilder.forClient().sslProvider(SslProvider.JDK).trustManager(authority.toFile());
        return ((JdkSslContext) trust.build()).context().getSocketFactory().createSocket();
    }

    private File file(Directive<String> directive) throws NodeStartException {
        if (config.get(directive).isEmpty()) {
            throw new NodeStartException(FAILED + "No " + directive.name() + " configured!");
        }
        Path path = Path.of(config.get(Directives.DIR)).resolve(config.get(directive));
        if (!Files.isReadable(path)) {
            throw new NodeStartException(FAILED + "Cannot read " + directive.name() + " " + path);
        }
        return path.toFile();
    }

    private @Nullable String password(Identity identity) {
        String password = config.get(identity.keyFilePass());
        return password.isEmpty() ? null : password;
    }

    private List<X509Certificate> authorities() throws IOException, CertificateException, NodeStartException {
        List<Path> files = new ArrayList<>();
        if (!config.get(TLS.caCertFile).isEmpty()) {
            files.add(file(TLS.caCertFile).toPath());
        }
        if (!config.get(TLS.caCertDir).isEmpty()) {
            // OpenSSL reads only the names that "openssl rehash" gives
            try (Stream<Path> all = Files.list(file(TLS.caCertDir).toPath())) {
                all.filter(path -> path.toString().matches(".*[0-9a-f]{8}\\.\\d+"))
                        .forEach(files::add);
            }
        }
        List<X509Certificate> trusted = new ArrayList<>();
        for (Path path : files) {
            try (InputStream in = Files.newInputStream(path)) {
                CertificateFactory.getInstance("X.509")
                        .generateCertificates(in)
                        .forEach(certificate -> trusted.add((X509Certificate) certificate));
            }
        }
        boolean checksPeers =
                !config.get(TLS.authClients).equals("no") || config.get(TLS.cluster) || config.get(TLS.replication);
        if (trusted.isEmpty() && checksPeers) {
            throw new NodeStartException(FAILED + "Either tls-ca-cert-file or tls-ca-cert-dir must be specified when"
                    + " tls-cluster, tls-replication or tls-auth-clients are enabled!");
        }
        return trusted;
    }

    private SslContext build(SslContextBuilder builder, List<X509Certificate> trusted)
            throws IOException, NodeStartException {
        String protocols = config.get(TLS.protocols).trim();
        if (!protocols.matches("(TLSv1(\\.[123])?( +|$))*")) {
            throw new NodeStartException(FAILED + "Invalid tls-protocols specified: " + protocols);
        }
        // set the trust list even if it is empty: without one, Java would trust all public authorities
        return builder.sslProvider(SslProvider.JDK)
                .trustManager(trusted)
                .protocols((protocols.isEmpty() ? "TLSv1.2 TLSv1.3" : protocols).split(" +"))
                .build();
    }

    /** The TLS handler of a connection to {@code tls-port}. */
    ChannelHandler ofClient(Channel channel) {
        return accepted(channel, config.get(TLS.authClients));
    }

    /** The TLS handler of a link that another node has opened. */
    ChannelHandler ofBus(Channel channel) {
        return accepted(channel, "yes");
    }

    private ChannelHandler accepted(Channel channel, String needsCertificate) {
        SSLEngine engine = accepting.newEngine(channel.alloc());
        if (needsCertificate.equals("optional")) {
            engine.setWantClientAuth(true);
        } else {
            engine.setNeedClientAuth(needsCertificate.equals("yes"));
        }
        return handler(engine);
    }

    /** The TLS handler of a connection that this node opens. */
    ChannelHandler ofOutbound(Channel channel) {
        return handler(connecting.newEngine(channel.alloc()));
    }

    /** A TLS handler without a handshake timeout, because the core's own timeouts cover the handshake. */
    private static ChannelHandler handler(SSLEngine engine) {
        SslHandler handler = new SslHandler(engine);
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }
}
