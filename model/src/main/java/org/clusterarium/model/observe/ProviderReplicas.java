package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Finds the replicas of a managed service that only their master reaches. They are left out of the deployment, because they would count as dead. Such a replica
 * has never answered, and its master does not know CONFIG. Thread-safe.
 */
public final class ProviderReplicas {
    private final ClusterGateway gateway;
    private final Set<NodeId> everAnswered = ConcurrentHashMap.newKeySet();
    private final Set<NodeAddress> hiddenReplicas = ConcurrentHashMap.newKeySet();
    private final Map<NodeAddress, CompletableFuture<Boolean>> lacksConfig = new ConcurrentHashMap<>();

    public ProviderReplicas(ClusterGateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Takes a round of answers into account. It asks a master once, and only if one of its replicas is silent.
     *
     * @param hasFailed whether an attempt to reach a replica, given by its announced address, has failed
     * @return completes when {@link #all} has the result of this round
     */
    public CompletableFuture<Void> update(Collection<NodeObservation> answers, Predicate<NodeAddress> hasFailed) {
        answers.forEach(answer -> answer.id().ifPresent(everAnswered::add));
        hiddenReplicas.removeIf(replica -> everAnswered.contains(AddressId.of(replica)));
        List<CompletableFuture<Void>> questions = new ArrayList<>();
        for (NodeObservation master : answers) {
            List<NodeAddress> silent = master.info().replicas().stream()
                    .filter(replica -> !master.shape().has(Capability.BUS)
                            && !everAnswered.contains(AddressId.of(replica))
                            && hasFailed.test(replica))
                    .toList();
            if (!silent.isEmpty()) {
                questions.add(lacksConfig
                        .computeIfAbsent(master.address(), this::askIfConfigIsUnknown)
                        .thenAccept(isManaged -> hiddenReplicas.addAll(isManaged ? silent : List.of())));
            }
        }
        return CompletableFuture.allOf(questions.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Boolean> askIfConfigIsUnknown(NodeAddress master) {
        return gateway.send(master, NodeCommand.of("CONFIG", "GET", "port"))
                .handle((reply, failure) -> reply != null && reply.isUnknownCommand())
                .toCompletableFuture();
    }

    /** Returns the announced addresses of the replicas that were found. */
    public List<NodeAddress> all() {
        return List.copyOf(hiddenReplicas);
    }
}
