package org.clusterarium.app.servers;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.app.servers.NodeSecret.SecretSupplier;
import org.clusterarium.model.topology.NodeAddress;

/** The login of all nodes, and those of single servers that have one of their own. Kept in memory only. */
final class Logins implements SecretSupplier {
    private final SecretSupplier usual;
    private final Map<String, Optional<NodeSecret>> own = new ConcurrentHashMap<>();

    private final MemberTrust trust;

    Logins(SecretSupplier usual, MemberTrust trust) {
        this.usual = usual;
        this.trust = trust;
    }

    @Override
    public boolean isDoubtful(NodeAddress node) {
        return trust.isOnlyListed(node);
    }

    @Override
    public CompletionStage<Optional<NodeSecret>> confirmedFor(NodeAddress node) {
        Optional<NodeSecret> secret = secretFor(node);
        return secret.isEmpty()
                ? CompletableFuture.completedStage(secret)
                : trust.confirmed(node).thenApply(confirmed -> secret);
    }

    /** @param secret empty for a server that asks for none */
    void set(NodeAddress node, Optional<NodeSecret> secret) {
        own.put(node.hostAndPort(), secret);
    }

    /** Returns whether the server had a login of its own. */
    boolean forget(NodeAddress node) {
        return own.remove(node.hostAndPort()) != null;
    }

    @Override
    public Optional<NodeSecret> secretFor(NodeAddress node) {
        Optional<NodeSecret> one = own.get(node.hostAndPort());
        return one == null ? usual.secretFor(node) : one;
    }
}
