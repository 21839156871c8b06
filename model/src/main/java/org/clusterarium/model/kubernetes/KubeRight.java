package org.clusterarium.model.kubernetes;

/**
 * A right in Kubernetes, in the words of a Role.
 *
 * @param resource such as {@code pods/portforward}
 * @param namespace empty for a right on the whole cluster
 */
public record KubeRight(String verb, String resource, String namespace) {
    /** Such as {@code list pods --namespace shop}. */
    public String text() {
        return verb + " " + resource + (namespace.isEmpty() ? "" : " --namespace " + namespace);
    }
}
