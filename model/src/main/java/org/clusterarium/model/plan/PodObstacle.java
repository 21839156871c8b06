package org.clusterarium.model.plan;

/** Why a pod is not evicted, or why its eviction waits. */
public enum PodObstacle implements ReasonCode {
    POD_RENAMED(
            "no pod named {0} would come back after an eviction, because it belongs to no StatefulSet. Fail over, and restart the pods with kubectl"),
    POD_KNOWN_BY_IP(
            "the other servers know pod {0} by its IP address, which an eviction changes. Let each server announce the DNS name of its pod with replica-announce-ip"),
    NOT_ON_KUBERNETES("the plan evicts pod {0}, but this connection does not use Kubernetes. Connect by context"),
    NO_RIGHT_TO_EVICT(
            "you may not evict pod {0}. Ask the administrator of the cluster for this right: create pods/eviction --namespace {1}"),
    EVICTION_FAILED("the request to evict pod {0} failed: {1}"),
    POD_MISSING("the deployment has no pod {0}"),
    POD_NEEDED("pod {0} is not evicted while the shard of {1} has no other master that answers"),
    BUDGET_FORBIDS(
            "a disruption budget does not permit the eviction of pod {0} now. kubectl get pdb shows the budgets"),
    POD_ENDING("pod {0} is still shutting down"),
    POD_NOT_STARTED("the new pod {0} has not started. kubectl describe pod {0} says why");

    private final String sentence;

    PodObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
