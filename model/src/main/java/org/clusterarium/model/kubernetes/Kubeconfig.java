package org.clusterarium.model.kubernetes;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * What the user's kubeconfig leads to. Safe to call from any thread; nothing blocks. A stage fails with a {@code TroubleException} as its cause. For a missing
 * right, its message is the {@link KubeRight#text}.
 */
public interface Kubeconfig {
    /**
     * A context of the kubeconfig.
     *
     * @param namespace the one that it names, or {@code default}
     */
    record Context(String name, String namespace, boolean isCurrent) {}

    /** All contexts by name. It contacts no cluster, and runs no credential plugin. */
    CompletionStage<List<Context>> contexts();

    /** The namespaces by name. Many users lack this right, and can still work in a namespace that they know. */
    CompletionStage<List<String>> namespaces(String context);

    /** The deployments of a namespace. It reads no Secret. */
    CompletionStage<List<Workload>> workloads(String context, String namespace);
}
