package org.clusterarium.model.kubernetes;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.topology.NodeAddress;

/** The pods behind a connection. Eviction is the only change that this program makes in Kubernetes. Safe to call from any thread; nothing blocks. */
public interface PodAccess {
    KubeTarget target();

    /** The pods as Kubernetes has described them last. */
    List<Pod> pods();

    /** The pods that Kubernetes has lately begun to evict, also those that are gone by now. */
    List<Pod> disrupted();

    /** The pod at an announced or reachable address, or the one that has replaced it. */
    Optional<Pod> podAt(NodeAddress address);

    /**
     * Asks Kubernetes to evict this pod, and no later one with its name. The audit log records the request.
     *
     * @return false if a disruption budget forbids it now. Fails, and sends nothing, in mode OBSERVE or if the audit log cannot be written
     */
    CompletionStage<Boolean> evict(Pod pod);

    /** Whether the user has the right to evict the pod with this name. */
    CompletionStage<Boolean> mayEvict(String pod);
}
