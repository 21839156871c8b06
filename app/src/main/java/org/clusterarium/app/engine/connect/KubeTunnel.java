package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.kubernetes.KubeDeployment;
import org.clusterarium.app.engine.kubernetes.PodForward;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.kubernetes.SecretKey.Use;
import org.clusterarium.model.topology.NodeAddress;

/** Reaches the pods of a deployment through the API of Kubernetes. Each connection has a forward of its own, so that no failure outlasts it. */
public final class KubeTunnel implements Tunnel {
    private final KubeDeployment deployment;
    private final LoopbackRelay relay = new LoopbackRelay(this::connect, TroubleKind.KUBE_FAILED);
    private volatile Map<Use, String> certificates = Map.of();

    /** @param deployment belongs to the tunnel from now on */
    public KubeTunnel(KubeDeployment deployment) {
        this.deployment = deployment;
    }

    /** Fails as {@link KubeDeployment#forward} describes. */
    @Override
    public CompletionStage<InetSocketAddress> route(NodeAddress node) {
        return relay.route(node);
    }

    private LoopbackRelay.Far connect(NodeAddress node) throws TroubleException {
        PodForward forward = deployment.forward(node, GatewayLimits.REMOTE.connectTimeout());
        try {
            Map<Use, String> read = new EnumMap<>(Use.class);
            for (Use use : Use.values()) {
                if (use.isForTls()) {
                    deployment.secret(use).ifPresent(text -> read.put(use, text));
                }
            }
            certificates = read;
        } catch (TroubleException unread) {
            forward.close();
            throw unread;
        }
        return new LoopbackRelay.Far(
                client -> forward.send(client.getInputStream()),
                client -> forward.receive(client.getOutputStream()),
                forward);
    }

    @Override
    public Optional<KubeDeployment> kubernetes() {
        return Optional.of(deployment);
    }

    @Override
    public Map<Use, String> certificates() {
        return certificates;
    }

    @Override
    public SecretSupplier serverLogin(SecretSupplier given) {
        if (!deployment.target().secrets().containsKey(Use.PASSWORD)) {
            return given;
        }
        Map<Optional<String>, NodeSecret> byUser = new ConcurrentHashMap<>();
        return node -> {
            Optional<NodeSecret> own = given.secretFor(node);
            return own.filter(NodeSecret::hasPassword)
                    .or(() -> Optional.of(
                            byUser.computeIfAbsent(own.flatMap(NodeSecret::user), user -> login(user, Use.PASSWORD))));
        };
    }

    @Override
    public Optional<NodeSecret> sentinelLogin(Optional<NodeSecret> given) {
        return given.filter(NodeSecret::hasPassword).isPresent()
                        || !deployment.target().secrets().containsKey(Use.SENTINEL_PASSWORD)
                ? given
                : Optional.of(login(given.flatMap(NodeSecret::user), Use.SENTINEL_PASSWORD));
    }

    private NodeSecret login(Optional<String> user, Use use) {
        return NodeSecret.from(
                user,
                _ -> CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                // Sentinels without a password of their own have that of the servers
                                Optional<String> own = deployment.secret(use);
                                return (own.isPresent() ? own : deployment.secret(Use.PASSWORD))
                                        .orElseThrow(
                                                () -> new NodeSecret.LoginRefusedException(
                                                        "NOAUTH no key of the Secret is clearly the password, so no login was tried"))
                                        .toCharArray();
                            } catch (IOException e) {
                                throw new CompletionException(e);
                            }
                        },
                        Thread::startVirtualThread));
    }

    @Override
    public void close() {
        relay.close();
        deployment.close();
    }
}
