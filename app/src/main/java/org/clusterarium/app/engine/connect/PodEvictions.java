package org.clusterarium.app.engine.connect;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.engine.kubernetes.KubeApi;
import org.clusterarium.app.engine.kubernetes.KubeDeployment;
import org.clusterarium.model.deployment.CommandText;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.kubernetes.KubeRight;
import org.clusterarium.model.kubernetes.KubeTarget;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.kubernetes.PodAccess;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;
import tools.jackson.databind.json.JsonMapper;

/** The pods of a gateway. An eviction passes the same mode and audit log as the commands of that gateway. */
final class PodEvictions implements PodAccess {
    /** Kubernetes answers so while a disruption budget forbids an eviction. */
    private static final int TOO_MANY_REQUESTS = 429;

    /** These reasons of the kubelet end a pod without deleting it. */
    private static final List<String> ENDED_BY_KUBELET = List.of("Evicted", "TerminationByKubelet");

    private static final int MAX_DISRUPTED = 200;

    private final ServerGateway gateway;
    private final KubeDeployment deployment;

    /** By uid, the oldest first. */
    private final SequencedMap<String, Pod> disrupted = new LinkedHashMap<>();

    PodEvictions(ServerGateway gateway, KubeDeployment deployment) {
        this.gateway = gateway;
        this.deployment = deployment;
        deployment.onChange(this::note);
    }

    private synchronized void note(Pod pod) {
        String reason = pod.status().disruption();
        if (!reason.isEmpty() && (pod.status().isEnding() || ENDED_BY_KUBELET.contains(reason))) {
            disrupted.putIfAbsent(pod.uid(), pod);
        }
        if (disrupted.size() > MAX_DISRUPTED) {
            disrupted.pollFirstEntry();
        }
    }

    @Override
    public KubeTarget target() {
        return deployment.target();
    }

    @Override
    public List<Pod> pods() {
        return deployment.pods();
    }

    @Override
    public synchronized List<Pod> disrupted() {
        return List.copyOf(disrupted.values());
    }

    @Override
    public Optional<Pod> podAt(NodeAddress address) {
        return deployment.podAt(gateway.routes().reachable(address));
    }

    @Override
    public CompletionStage<Boolean> evict(Pod pod) {
        NodeCommand logged = NodeCommand.of(CommandText.EVICT, target().context(), target().namespace(), pod.name());
        return inBackground(() -> {
            gateway.requireOperating(logged);
            if (gateway.isClosed()) {
                throw new GatewayClosedException();
            }
            return gateway.exchanges
                    .run(pod.address(pod.containers().getFirst()), logged, reply -> reply, () -> request(pod))
                    .isOk();
        });
    }

    private NodeReply request(Pod pod) throws IOException {
        String namespace = target().namespace();
        Map<String, Object> eviction = Map.of(
                "apiVersion",
                "policy/v1",
                "kind",
                "Eviction",
                "metadata",
                Map.of("name", pod.name(), "namespace", namespace),
                "deleteOptions",
                Map.of("preconditions", Map.of("uid", pod.uid())));
        try {
            deployment
                    .api()
                    .post(
                            KubeApi.path(namespace, "pods", pod.name(), "eviction"),
                            JsonMapper.shared().writeValueAsString(eviction),
                            new KubeRight("create", "pods/eviction", namespace));
            return NodeReply.Text.OK;
        } catch (KubeApi.StatusException refused) {
            if (refused.code() != TOO_MANY_REQUESTS) {
                throw refused;
            }
            return new NodeReply.Error(Failures.message(refused));
        }
    }

    @Override
    public CompletionStage<Boolean> mayEvict(String pod) {
        Map<String, String> right = Map.of(
                "namespace",
                target().namespace(),
                "verb",
                "create",
                "resource",
                "pods",
                "subresource",
                "eviction",
                "name",
                pod);
        String review = JsonMapper.shared().writeValueAsString(Map.of("spec", Map.of("resourceAttributes", right)));
        return inBackground(() -> deployment
                .api()
                .post(
                        "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                        review,
                        new KubeRight("create", "selfsubjectaccessreviews", ""))
                .path("status")
                .path("allowed")
                .asBoolean(false));
    }

    private static <T> CompletionStage<T> inBackground(ExchangeLog.SocketWork<T> request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return request.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                Thread::startVirtualThread);
    }
}
