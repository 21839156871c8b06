package org.clusterarium.app.engine.connect;

import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.NetUtil;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings;
import org.clusterarium.model.deployment.ConnectionSettings.TlsSettings.Verification;
import org.clusterarium.model.topology.NodeAddress;

/** Converts TLS settings into lettuce's options, and applies them to plain sockets. */
final class TlsMaterial {
    /** A chain of certificates can come before the key. */
    private static final int MAX_KEY_FILE_BYTES = 1 << 18;

    private TlsMaterial() {}

    /** Whether the file has a PKCS#8 key without a password (RFC 7468, 10). With any other key, the server would seem to refuse the certificate. */
    static boolean hasReadableKey(String file) {
        if (!new File(file).isFile()) {
            return false;
        }
        try (InputStream pem = new FileInputStream(file)) {
            return new String(pem.readNBytes(MAX_KEY_FILE_BYTES), StandardCharsets.ISO_8859_1)
                    .contains("BEGIN PRIVATE KEY");
        } catch (IOException unreadable) {
            return false;
        }
    }

    static SslOptions options(TlsSettings tls) {
        SslOptions.Builder options = SslOptions.builder().jdkSslProvider();
        if (!tls.caFile().isEmpty()) {
            options.trustManager(new File(tls.caFile()));
        }
        if (!tls.certificateFile().isEmpty()) {
            options.keyManager(new File(tls.certificateFile()), new File(tls.keyFile()), new char[0]);
        }
        if (hasSniName(tls)) {
            options.sslParameters(() -> withSniName(new SSLParameters(), tls));
        }
        return options.build();
    }

    /** The socket with TLS on it; the handshake has been made. */
    static Socket secured(Socket plain, NodeAddress node, TlsSettings tls) throws IOException {
        try {
            SslContextBuilder context = options(tls).createSslContextBuilder();
            if (tls.verification() == Verification.NOTHING) {
                context.trustManager(InsecureTrustManagerFactory.INSTANCE);
            }
            SSLContext made = ((JdkSslContext) context.build()).context();
            SSLSocket socket = (SSLSocket) made.getSocketFactory().createSocket(plain, node.host(), node.port(), true);
            SSLParameters parameters = withSniName(socket.getSSLParameters(), tls);
            if (tls.verification() == Verification.FULL) {
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
            }
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    static SslVerifyMode verification(TlsSettings tls) {
        return switch (tls.verification()) {
            case FULL -> SslVerifyMode.FULL;
            case CHAIN -> SslVerifyMode.CA;
            case NOTHING -> SslVerifyMode.NONE;
        };
    }

    private static boolean hasSniName(TlsSettings tls) {
        return !tls.serverName().isEmpty() && !NetUtil.isValidIpV4Address(tls.serverName());
    }

    /** Adds the name for SNI. */
    private static SSLParameters withSniName(SSLParameters parameters, TlsSettings tls) {
        if (hasSniName(tls)) {
            parameters.setServerNames(List.of(new SNIHostName(tls.serverName())));
        }
        return parameters;
    }
}
