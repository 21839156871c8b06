package org.clusterarium.embeddednode.config;

/** The directives of TLS, as in redis-server 7.0. Unlike there, CONFIG SET cannot change ports and certificates. Files are PEM. */
public final class TlsDirectives {
    /** The TLS port; 0 for no TLS. */
    public final Directive<Long> port;

    /** The node's certificate. */
    public final Identity server;

    /** The certificate that the node presents when it connects to another; {@link #server} is used if its file is not set. */
    public final Identity client;

    public final Directive<String> caCertFile;
    public final Directive<String> caCertDir;
    /** Whether clients need a certificate: {@code yes}, {@code no} or {@code optional}. The bus always needs one. */
    public final Directive<String> authClients;
    /** The enabled protocols, such as {@code TLSv1.2 TLSv1.3}; empty for those two. */
    public final Directive<String> protocols;
    /** Whether a replica or a Sentinel connects with TLS. */
    public final Directive<Boolean> replication;
    /** Whether the bus and MIGRATE use TLS. */
    public final Directive<Boolean> cluster;

    public final Directive<Long> clusterAnnouncePort;

    /** A certificate with its private key, and the password of the key. */
    public record Identity(Directive<String> certFile, Directive<String> keyFile, Directive<String> keyFilePass) {
        private static Identity named(DirectiveRegister all, String prefix) {
            return new Identity(
                    all.text(prefix + "cert-file", "").fixed(),
                    all.text(prefix + "key-file", "").fixed(),
                    all.text(prefix + "key-file-pass", "").fixed().secret());
        }
    }

    TlsDirectives(DirectiveRegister all) {
        port = all.number("tls-port", 0, 0, 65535).fixed();
        server = Identity.named(all, "tls-");
        client = Identity.named(all, "tls-client-");
        caCertFile = all.text("tls-ca-cert-file", "").fixed();
        caCertDir = all.text("tls-ca-cert-dir", "").fixed();
        authClients = all.word("tls-auth-clients", "yes", "no", "yes", "optional");
        protocols = all.text("tls-protocols", "").fixed();
        replication = all.yesNo("tls-replication", false).fixed();
        cluster = all.yesNo("tls-cluster", false).fixed();
        clusterAnnouncePort = all.number("cluster-announce-tls-port", 0, 0, 65535);
    }

    /**
     * The port at which other servers reach this node.
     *
     * @param usesTls {@link #replication} or {@link #cluster}
     */
    public int portFor(Directive<Boolean> usesTls, NodeConfig config) {
        boolean isSecured = config.get(usesTls) && config.get(port) != 0;
        return config.get(isSecured ? port : Directives.PORT).intValue();
    }

    /** {@code port}, or {@code tls-port} for a node that has no other. */
    public int anyPort(NodeConfig config) {
        return config.get(config.get(Directives.PORT) == 0 ? port : Directives.PORT)
                .intValue();
    }
}
