package org.clusterarium.app.engine.operation.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.operation.OperationContext;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerCapabilities;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandPolicy;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.FailoverMode;
import org.clusterarium.model.plan.PasswordStage;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RequiredRightsTest {
    private static final List<NodeId> NODES = List.of(new NodeId("a".repeat(40)), new NodeId("b".repeat(40)));
    private static final ClusterTopology CLUSTER =
            ClusterNodesParser.parse(NODES.get(0) + " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383\n"
                    + NODES.get(1) + " 10.0.0.2:6379@16379 slave " + NODES.get(0) + " 0 0 1 connected\n");

    /** They have connections of their own, or the source of a MIGRATE sends them. */
    private static final Set<String> SENT_OTHERWISE = Set.of("sync", "msetnx", "restore", "restore-asking", "select");

    @ParameterizedTest
    @EnumSource(
            value = Shape.class,
            names = {"CLUSTER", "REPLICATION"})
    void everyCommandOfAStepIsAllowedAndItsRightCanBeChecked(Shape shape) {
        List<PlanStep> steps = WireNames.kinds(PlanStep.class).values().stream()
                .map(kind -> (PlanStep) value(kind, 0))
                .toList();
        Plan plan = new Plan(PlanKind.FIX, DeploymentIdentity.of(CLUSTER), List.of(), steps);
        OperationContext servers =
                new OperationContext(new TellsOnlyItsVersion(), SecretSupplier.NONE, (node, sink) -> 0, Path.of(""));
        StepContext context = new StepContext(
                servers,
                plan,
                new ClusterTopology(shape, CLUSTER.nodes()),
                ServerCapabilities.MINIMAL,
                RunnerOptions.DEFAULT);

        List<String> rights = RequiredRights.of(context, steps).values().stream()
                .flatMap(need -> need.rights().stream())
                .toList();

        assertThat(rights).contains("migrate", "shutdown", shape == Shape.CLUSTER ? "cluster|failover" : "failover");
        for (String right : rights) {
            assertThatCode(() -> AclRights.dryRun("default", right))
                    .describedAs("AclRights knows how to ask for " + right)
                    .doesNotThrowAnyException();
            String[] words = right.split("\\|");
            NodeCommand command = NodeCommand.of(words[0], Arrays.copyOfRange(words, 1, words.length));
            assertThat(SENT_OTHERWISE.contains(right) || CommandPolicy.permitsStep(ConnectionMode.OPERATE, command))
                    .describedAs("CommandPolicy lets steps send " + right)
                    .isTrue();
        }
    }

    /** Any value of a type, so that new kinds of steps are tested without a line here. */
    private static Object value(Class<?> type, int position) {
        Map<Class<?>, Object> simple = Map.of(
                NodeId.class,
                NODES.get(position % 2),
                NodeAddress.class,
                NodeAddress.of("10.0.0.9", 6_379),
                SlotSet.class,
                SlotSet.ofSlots(List.of(7)),
                String.class,
                "a",
                boolean.class,
                false,
                int.class,
                0,
                long.class,
                1L,
                FailoverMode.class,
                FailoverMode.ORDERLY,
                PasswordStage.class,
                PasswordStage.ADD);
        if (!type.isRecord() || simple.containsKey(type)) {
            return Objects.requireNonNull(simple.get(type), type.getName());
        }
        RecordComponent[] parts = type.getRecordComponents();
        Object[] values = new Object[parts.length];
        Arrays.setAll(
                values,
                i -> parts[i].getType() == Optional.class
                        ? Optional.empty()
                        : parts[i].getGenericType() instanceof ParameterizedType list
                                ? List.of(value((Class<?>) list.getActualTypeArguments()[0], i))
                                : value(parts[i].getType(), i));
        try {
            return type.getConstructor(
                            Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("No value of " + type, e);
        }
    }

    private record TellsOnlyItsVersion() implements ClusterGateway {
        @Override
        public ConnectionMode mode() {
            return ConnectionMode.OPERATE;
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            return CompletableFuture.completedFuture(
                    command.name().equals("INFO") ? NodeReply.Text.of("redis_version:7.0.15") : new NodeReply.Nil());
        }

        @Override
        public void close() {
            // nothing is open
        }
    }
}
