package org.clusterarium.views.chaos;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.kubernetes.Pod;
import org.clusterarium.model.kubernetes.PodAccess;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.TroubleWords;

/** The chaos panel of a deployment on Kubernetes: it evicts a pod after a confirmation. Use on the window's thread. */
public final class EvictionViewModel {
    private final MomentViewModel moment;
    private final Messages texts;
    private final LatestRequest eviction;
    private final ReadOnlyObjectWrapper<List<PodChoice>> pods = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyStringWrapper obstacle = new ReadOnlyStringWrapper("");
    private final ReadOnlyStringWrapper question = new ReadOnlyStringWrapper("");
    private final ReadOnlyStringWrapper outcome = new ReadOnlyStringWrapper("");
    private final Subscription updates;

    /** The pod that the question is about. The consent holds for no later pod with its name. */
    private Optional<Pod> asked = Optional.empty();

    /** @param text its name, and what runs in it */
    public record PodChoice(String name, String text) {}

    /** What runs in a pod. The first that applies decides what its eviction does. */
    private enum Role {
        ONLY_MASTER,
        MASTER,
        REPLICA,
        SENTINEL,
        UNKNOWN
    }

    public EvictionViewModel(MomentViewModel moment, Executor windowThread, Messages texts) {
        this.moment = moment;
        this.texts = texts;
        eviction = new LatestRequest(windowThread);
        updates = moment.snapshot()
                .subscribe(_ -> updatePods())
                .and(moment.deployment().subscribe(_ -> {
                    eviction.cancel();
                    cancel();
                    outcome.set("");
                    updatePods();
                }));
    }

    /** The pods that Kubernetes replaces after an eviction. */
    public ReadOnlyObjectProperty<List<PodChoice>> pods() {
        return pods.getReadOnlyProperty();
    }

    /** Why no pod can be evicted now; empty if one can. */
    public ReadOnlyStringProperty obstacle() {
        return obstacle.getReadOnlyProperty();
    }

    /** What the user must confirm; empty while nothing is asked. */
    public ReadOnlyStringProperty question() {
        return question.getReadOnlyProperty();
    }

    /** What came of the last request. */
    public ReadOnlyStringProperty outcome() {
        return outcome.getReadOnlyProperty();
    }

    /** Asks whether to evict a pod. Does nothing while there is an obstacle. */
    public void ask(String name) {
        outcome.set("");
        asked = evictable().filter(pod -> pod.name().equals(name)).findFirst();
        refresh();
    }

    public void cancel() {
        asked = Optional.empty();
        question.set("");
    }

    /** Evicts the pod of the question. */
    public void confirm() {
        refresh();
        asked.ifPresent(pod -> access().ifPresent(access -> eviction.await(
                access.evict(pod),
                isEvicted -> outcome.set(texts.get(isEvicted ? "evict.done" : "evict.budget", pod.name())),
                failure -> outcome.set(texts.get(
                        "evict.failed", pod.name(), new TroubleWords(texts.locale()).ofKubernetes(failure))))));
        cancel();
    }

    /** Follows the mode of the connection, which is no property. */
    public void refresh() {
        boolean mayChange = moment.deployment()
                .get()
                .filter(shown -> shown.mode() == ConnectionMode.OPERATE)
                .isPresent();
        obstacle.set(
                !mayChange ? texts.get("evict.observe") : moment.live().get() ? "" : texts.get("obstacle.not_live"));
        asked = asked.filter(_ -> obstacle.get().isEmpty());
        question.set(asked.map(pod -> texts.get(
                        "evict.question." + role(pod), pod.name(), pod.node().name()))
                .orElse(""));
    }

    public void dispose() {
        eviction.cancel();
        updates.unsubscribe();
    }

    private void updatePods() {
        List<PodChoice> now = evictable()
                .map(pod -> new PodChoice(pod.name(), texts.get("evict.pod." + role(pod), pod.name())))
                .toList();
        if (!now.equals(pods.get())) {
            pods.set(now);
        }
        refresh();
    }

    private Stream<Pod> evictable() {
        return access().stream()
                .flatMap(access -> access.pods().stream())
                .filter(pod -> !pod.owners().isEmpty());
    }

    private Role role(Pod pod) {
        DeploymentSnapshot now = moment.snapshot().get();
        return now.topology().nodes().stream()
                .filter(node -> access().flatMap(access -> access.podAt(node.address()))
                        .filter(found -> found.name().equals(pod.name()))
                        .isPresent())
                .map(node -> role(node, now))
                .min(Comparator.naturalOrder())
                .orElse(pod.containers().stream().allMatch(Pod.Container::isSentinel) ? Role.SENTINEL : Role.UNKNOWN);
    }

    private static Role role(ClusterNode node, DeploymentSnapshot now) {
        if (!now.topology().isServing(node)) {
            return node.isReplica() ? Role.REPLICA : Role.UNKNOWN;
        }
        boolean canFailOver = (now.topology().has(Capability.BUS)
                        || !now.sentinels().answering().isEmpty())
                && now.topology().replicasOf(node.id()).stream().anyMatch(replica -> now.hasLink(replica.id()));
        return canFailOver ? Role.MASTER : Role.ONLY_MASTER;
    }

    private Optional<PodAccess> access() {
        return moment.deployment().get().flatMap(Deployment::remote).flatMap(RemoteConnection::podAccess);
    }
}
