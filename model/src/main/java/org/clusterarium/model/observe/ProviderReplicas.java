package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.clusterarium.model.check.ServerState.ConfigAccess;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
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
    private final UnaryOperator<NodeAddress> reachable;
    private final Set<NodeId> everAnswered = ConcurrentHashMap.newKeySet();
    private final Set<NodeAddress> hiddenReplicas = ConcurrentHashMap.newKeySet();
    private final Map<NodeAddress, CompletableFuture<ConfigAccess>> configByMaster = new ConcurrentHashMap<>();
    private final Map<NodeAddress, CompletableFuture<Boolean>> isUnreachable = new ConcurrentHashMap<>();

    /** @param reachable turns an announced address into one that the gateway takes */
    public ProviderReplicas(ClusterGateway gateway, UnaryOperator<NodeAddress> reachable) {
        this.reachable = reachable;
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
            for (NodeAddress replica : silent) {
                questions.add(isHidden(master.address(), replica).thenAccept(isHidden -> {
                    if (isHidden) {
                        hiddenReplicas.add(replica);
                    }
                }));
            }
        }
        return CompletableFuture.allOf(questions.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Boolean> isHidden(NodeAddress master, NodeAddress replica) {
        return configByMaster
                .computeIfAbsent(master, this::askConfig)
                .thenCompose(config -> config == ConfigAccess.NOT_FORBIDDEN
                        ? CompletableFuture.completedFuture(false)
                        : isUnreachable.computeIfAbsent(replica, this::askIfUnreachable));
    }

    private CompletableFuture<ConfigAccess> askConfig(NodeAddress master) {
        return gateway.send(master, ConfigAccess.question())
                .handle((reply, failure) -> reply == null ? ConfigAccess.NOT_FORBIDDEN : ConfigAccess.of(reply))
                .toCompletableFuture();
    }

    /** A replica that hangs or refuses the login can be reached. It is then in trouble, and no sign of a provider. */
    private CompletableFuture<Boolean> askIfUnreachable(NodeAddress replica) {
        return gateway.send(reachable.apply(replica).withoutBus(), NodeCommand.of("PING"))
                .handle((reply, failure) -> reply instanceof NodeReply.Unreachable lost
                        && lost.kind().isUnreached())
                .toCompletableFuture();
    }

    /** Returns the announced addresses of the replicas that were found. */
    public List<NodeAddress> all() {
        return List.copyOf(hiddenReplicas);
    }
}
