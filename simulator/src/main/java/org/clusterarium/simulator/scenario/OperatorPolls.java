package org.clusterarium.simulator.scenario;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;

/** Repeats commands to several nodes until each gives the expected reply. */
public final class OperatorPolls {
    private final Simulation simulation;
    private int pending;

    OperatorPolls(Simulation simulation) {
        this.simulation = simulation;
    }

    /**
     * Runs until each of these nodes says that the cluster is fine: state ok, all slots covered, all nodes known, every replica in sync.
     *
     * @param known nodes that each must know, itself included
     * @return false if it was not so within the virtual time
     */
    public static boolean awaitHealthy(Simulation simulation, List<SimulatedNode> nodes, int known, long limitMicros) {
        OperatorPolls questions = new OperatorPolls(simulation);
        List<NodeConversation> operators = nodes.stream()
                .map(node -> new NodeConversation(simulation, node))
                .toList();
        for (NodeConversation operator : operators) {
            questions.ask(operator, reply -> isHealthy(reply, known), reply -> {}, "CLUSTER", "INFO");
            questions.ask(operator, OperatorPolls::isInSync, reply -> {}, "ROLE");
        }
        boolean healthy = questions.settle(limitMicros);
        operators.forEach(NodeConversation::close);
        return healthy;
    }

    void ask(NodeConversation operator, Predicate<NodeReply> wanted, Consumer<NodeReply> done, String... command) {
        pending++;
        operator.until(
                wanted,
                reply -> {
                    done.accept(reply);
                    pending--;
                },
                command);
    }

    /** Runs until all questions are answered; false if they were not within the virtual time. */
    boolean settle(long limitMicros) {
        boolean settled = simulation.runUntil(() -> pending == 0, limitMicros);
        pending = settled ? pending : Integer.MIN_VALUE / 2;
        return settled;
    }

    static boolean isHealthy(NodeReply reply, int known) {
        String text = reply.exact();
        return text.contains("cluster_state:ok")
                && text.contains("cluster_slots_ok:16384")
                && text.contains("cluster_known_nodes:" + known + "\r");
    }

    private static boolean isInSync(NodeReply reply) {
        return reply instanceof NodeReply.Array role
                && (role.items().getFirst().exact().equals("master")
                        || role.items().size() > 3
                                && role.items().get(3).exact().equals("connected"));
    }
}
