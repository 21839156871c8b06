package org.clusterarium.app.cli.cluster;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.operation.preflight.Rights;
import org.clusterarium.app.engine.operation.run.ConfigurationChange;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.ResultVerdict;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code cluster set-timeout}: the plan of {@link SetConfigCommand}, in the form of redis-cli. */
@Command(
        name = "set-timeout",
        description = {
            "Sets cluster-node-timeout on every node, or on none if one does not answer.",
            "The nodes also save it in their configuration files."
        })
public final class SetTimeoutCommand extends OperationCommand {
    /** With a shorter node timeout, a cluster fails over whenever one of its machines is busy. */
    private static final int MIN_TIMEOUT_MILLIS = 100;

    private static final String NAME = "cluster-node-timeout";

    @Parameters(
            paramLabel = "[HOST:PORT] MILLIS",
            arity = "1..*",
            description = "A node of the cluster, then the timeout in milliseconds (at least 100).")
    private List<String> words = List.of();

    /** Where this program reaches each node. */
    private Map<NodeId, NodeAddress> addresses = Map.of();

    @Override
    protected ConnectionRequest servers() {
        String typed = words.getLast();
        if (!typed.matches("[0-9]{1,9}") || millis() < MIN_TIMEOUT_MILLIS) {
            throw usageError(
                    "The node timeout comes last, as milliseconds from " + MIN_TIMEOUT_MILLIS + " on: " + typed);
        }
        return request(beforeLast(words));
    }

    private long millis() {
        return Long.parseLong(words.getLast());
    }

    /** Like redis-cli, this command does not ask. */
    @Override
    protected boolean isConfirmed() {
        return true;
    }

    /** Nodes with different timeouts disagree on which node has failed, so the plan must reach all of them. */
    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        Session session = cluster.session();
        if (!cluster.topology().has(Capability.BUS)) {
            throw new RefusedException(PlanObstacle.NO_CLUSTER);
        }
        requireNone(session.troubles().stream().map(trouble -> trouble.node()));
        ClusterGateway gateway = session.gateway().forPolling();
        // without CONFIG GET, a node would only seem not to answer
        Rights.require(
                gateway, session.secrets(), session.addresses(), List.of("config|get", "config|rewrite", "config|set"));
        Plan plan = ConfigurationChange.planForEach(
                gateway, cluster.picture(), session.answers(), NAME, Long.toString(millis()));
        addresses = session.answers().stream()
                .collect(Collectors.toMap(
                        answer -> answer.id().orElseThrow(), NodeObservation::address, (first, _) -> first));
        Set<NodeId> planned = steps(plan).map(PlanStep.Configure::node).collect(Collectors.toSet());
        requireNone(addresses.entrySet().stream()
                .filter(node -> !planned.contains(node.getKey()))
                .map(Map.Entry::getValue));
        return cluster.with(plan);
    }

    private static void requireNone(Stream<NodeAddress> silent) {
        String names = silent.map(NodeAddress::hostAndPort).collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            throw new RefusedException(PlanObstacle.NOT_ALL_ANSWER, names);
        }
    }

    private static Stream<PlanStep.Configure> steps(Plan plan) {
        return plan.steps().stream()
                .filter(PlanStep.Configure.class::isInstance)
                .map(PlanStep.Configure.class::cast);
    }

    @Override
    protected Optional<Object> ownDocument(OperationState end) {
        if (end.result().verdict() != ResultVerdict.VERIFIED && end.result().verdict() != ResultVerdict.NOT_SAVED) {
            return Optional.empty();
        }
        List<Node> nodes = steps(end.operation().plan())
                .map(step -> new Node(
                        Objects.requireNonNull(addresses.get(step.node())),
                        Long.parseLong(step.before()),
                        end.result().unsaved().stream()
                                .noneMatch(why -> why.facts().getFirst() instanceof List<?> unsaved
                                        && unsaved.contains(step.node()))))
                .toList();
        return Optional.of(new Document(true, millis(), nodes));
    }

    record Document(boolean ok, long millis, List<Node> nodes) {}

    record Node(NodeAddress node, long before, boolean saved) {}
}
