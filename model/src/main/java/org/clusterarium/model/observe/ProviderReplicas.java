package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.clusterarium.model.check.ServerState.ConfigAccess;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Finds the replicas of a managed service that only their master reaches. They are left out of the deployment, because they would count as dead. Such a replica
 * has never answered, and its master forbids CONFIG. Thread-safe.
 */
public final class ProviderReplicas {
    private final ClusterGateway gateway;

    private final Set<NodeId> everAnswered = ConcurrentHashMap.newKeySet();
    private final Set<NodeAddress> hiddenReplicas = ConcurrentHashMap.newKeySet();
    private final Map<NodeAddress, CompletableFuture<ConfigAccess>> configByMaster = new ConcurrentHashMap<>();

    public ProviderReplicas(ClusterGateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Takes a round of answers into account. It asks a master once, and only if one of its replicas is silent.
     *
     * @param isUnreached whether no connection to a replica, given by its announced address, could be made. One that hangs or refuses the login is reached
     * @return completes when {@link #all} has the result of this round
     */
    public CompletableFuture<Void> update(Collection<NodeObservation> answers, Predicate<NodeAddress> isUnreached) {
        answers.forEach(answer -> answer.id().ifPresent(everAnswered::add));
        hiddenReplicas.removeIf(replica -> everAnswered.contains(AddressId.of(replica)));
        List<CompletableFuture<Void>> questions = new ArrayList<>();
        for (NodeObservation master : answers) {
            List<NodeAddress> silent = master.info().replicas().stream()
                    .filter(replica -> !master.shape().has(Capability.BUS)
                            && !everAnswered.contains(AddressId.of(replica))
                            && isUnreached.test(replica))
                    .toList();
            if (!silent.isEmpty()) {
                questions.add(configByMaster
                        .computeIfAbsent(master.address(), this::askConfig)
                        .thenAccept(config ->
                                hiddenReplicas.addAll(config == ConfigAccess.NOT_FORBIDDEN ? List.of() : silent)));
            }
        }
        return CompletableFuture.allOf(questions.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<ConfigAccess> askConfig(NodeAddress master) {
        return gateway.send(master, ConfigAccess.question())
                .handle((reply, failure) -> reply == null ? ConfigAccess.NOT_FORBIDDEN : ConfigAccess.of(reply))
                .toCompletableFuture();
    }

    /** Returns the announced addresses of the replicas that were found. */
    public List<NodeAddress> all() {
        return List.copyOf(hiddenReplicas);
    }
}
