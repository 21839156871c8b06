package org.clusterarium.model.kubernetes;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A deployment on Kubernetes, as a connection names it.
 *
 * @param context of the user's kubeconfig
 * @param name of the {@link Workload}
 * @param secrets what the user has agreed that this program reads; it reads nothing else
 */
public record KubeTarget(String context, String namespace, String name, Map<SecretKey.Use, SecretKey> secrets) {
    public KubeTarget {
        secrets = Collections.unmodifiableMap(new TreeMap<>(secrets));
    }

    /** Whether both name the same deployment, whatever the user has agreed to. */
    public boolean isSame(KubeTarget other) {
        return context.equals(other.context) && namespace.equals(other.namespace) && name.equals(other.name);
    }

    /** {@code context/namespace/name} */
    public String text() {
        return context + "/" + namespace + "/" + name;
    }
}
