package org.clusterarium.simulator.lab;

import static org.clusterarium.embeddednode.config.Directives.TLS;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.driver.EmbeddedNode;
import org.clusterarium.embeddednode.driver.Tls;

/**
 * A lab whose clients, replication, bus and Sentinels use TLS, and nothing else. All nodes have the same certificate. Clients need none.
 *
 * @param folder with three PEM files, named as the script gen-test-certs.sh of Redis names them
 */
public record LabTls(Path folder) implements LabTransport {
    /** The CA certificate that clients must trust. */
    public Path authority() {
        return folder.resolve("ca.crt").toAbsolutePath();
    }

    public Path certificate() {
        return folder.resolve("redis.crt").toAbsolutePath();
    }

    /** The private key, in PKCS#8 without a password. */
    public Path key() {
        return folder.resolve("redis.key").toAbsolutePath();
    }

    @Override
    public LabCore serving(LabCore core) {
        return (tap, address) -> {
            EmbeddedNode.Start start = core.next(tap, address);
            ConfigStore config = start.config();
            config.set(Directives.PORT, 0L);
            config.set(TLS.port, (long) address.port());
            config.set(TLS.caCertFile, authority().toString());
            config.set(TLS.server.certFile(), certificate().toString());
            config.set(TLS.server.keyFile(), key().toString());
            config.set(TLS.authClients, "optional");
            config.set(TLS.replication, true);
            config.set(TLS.cluster, true);
            return start;
        };
    }

    @Override
    public Socket newSocket() throws IOException {
        return Tls.clientSocket(authority());
    }
}
