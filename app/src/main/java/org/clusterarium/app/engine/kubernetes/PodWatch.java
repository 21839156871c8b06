package org.clusterarium.app.engine.kubernetes;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.kubernetes.KubeRight;
import org.clusterarium.model.kubernetes.KubeTarget;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.kubernetes.Workload;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The pods of one deployment, with their nodes. A watch keeps them current; without the right to watch, they are listed every few seconds. Thread-safe. */
final class PodWatch implements AutoCloseable {
    /** A short command is over before the watch begins. No change is lost, because it begins at the version of the list. */
    private static final Duration BEFORE_WATCH = Duration.ofSeconds(1);

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(3);

    /** Each refused login runs the credential plugin again. */
    private static final Duration AFTER_REFUSED_LOGIN = Duration.ofSeconds(30);

    private final KubeApi api;
    private final KubeTarget target;
    private final Consumer<Pod> listener;
    private final Thread follower = Thread.ofVirtual().name("pod-watch").unstarted(this::follow);

    /** All pods of the namespace that have a server, by name: a group is known only beside the others. */
    private final Map<String, Pod> all = new HashMap<>();

    private final Map<String, Pod.Node> nodes = new ConcurrentHashMap<>();
    private volatile Workload workload;
    private volatile String version = "";
    private volatile boolean hasAsked;
    private volatile boolean closed;
    private volatile Optional<TroubleException> failure = Optional.empty();

    /** @param listener gets each new state of a pod of the deployment, also the last one of a deleted pod */
    PodWatch(KubeApi api, KubeTarget target, Consumer<Pod> listener) {
        this.api = api;
        this.target = target;
        this.listener = listener;
        this.workload = new Workload(target.name(), List.of());
    }

    Workload workload() {
        return workload;
    }

    /** Why the last list has failed. */
    Optional<TroubleException> failure() {
        return failure;
    }

    /** Blocks until the pods were asked for once. */
    void begin() {
        if (!hasAsked) {
            synchronized (this) {
                if (!hasAsked) {
                    list();
                }
            }
        }
    }

    /** Lists the pods now. Blocks. */
    synchronized void list() {
        try {
            JsonNode list = api.list(target.namespace(), "pods");
            all.clear();
            PodJson.withServers(list).forEach(pod -> all.put(pod.name(), pod));
            version = PodJson.text(list.path("metadata"), "resourceVersion");
            failure = Optional.empty();
            readNodes(members());
            publish();
        } catch (IOException e) {
            failure = Optional.of(KubeApi.trouble(e));
        }
        if (!hasAsked) {
            hasAsked = true;
            follower.start();
        }
    }

    private void follow() {
        KubeRight watching = new KubeRight("watch", "pods", target.namespace());
        try {
            while (!closed) {
                boolean watches = failure.isEmpty() && !api.missingRights().contains(watching);
                boolean isRefused = failure.filter(trouble -> trouble.kind() == TroubleKind.KUBE_LOGIN)
                        .isPresent();
                Thread.sleep(watches ? BEFORE_WATCH : isRefused ? AFTER_REFUSED_LOGIN : AFTER_FAILURE);
                if (watches) {
                    watch();
                }
                list();
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void watch() throws InterruptedException {
        try {
            api.watchPods(target.namespace(), version, this::note);
        } catch (IOException e) {
            LoggerFactory.getLogger(PodWatch.class).debug("No watch; the next list tells what is wrong", e);
        }
    }

    private synchronized void note(JsonNode event) {
        PodJson.read(event.path("object")).ifPresent(pod -> {
            all.put(pod.name(), pod);
            if (members().contains(pod)) {
                // a node that is no longer ready changes its pods too
                readNodes(List.of(pod));
                publish();
            }
            if (PodJson.text(event, "type").equals("DELETED")) {
                all.remove(pod.name());
                publish();
            }
        });
    }

    private List<Pod> members() {
        return Workload.named(target.name(), Workload.of(all.values()))
                .map(Workload::pods)
                .orElse(List.of());
    }

    /** A node that cannot be read stays as it was; the API names a missing right. */
    private void readNodes(List<Pod> pods) {
        KubeRight right = new KubeRight("get", "nodes", "");
        if (!api.missingRights().contains(right)) {
            pods.stream()
                    .map(pod -> pod.node().name())
                    .filter(name -> !name.isEmpty())
                    .distinct()
                    .map(name -> UserKubeconfig.inBackground(() ->
                                    nodes.put(name, PodJson.node(api.get(KubeApi.path("", "nodes", name), right))))
                            .exceptionally(unread -> null))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private void publish() {
        List<Pod> before = workload.pods();
        workload = new Workload(
                target.name(),
                members().stream()
                        .map(pod -> pod.on(nodes.getOrDefault(pod.node().name(), pod.node())))
                        .toList());
        workload.pods().stream().filter(pod -> !before.contains(pod)).forEach(listener);
    }

    @Override
    public void close() {
        closed = true;
        follower.interrupt();
    }
}
