package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterarium.app.operation.preflight.Rights;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;

/** {@code cluster set-timeout}: nodes that do not wait equally long disagree on who has failed, so that all are changed or none. */
final class NodeTimeoutChange {
    private static final String NAME = "cluster-node-timeout";
    private static final String INTERRUPTED =
            "not all nodes have answered in time, so some may have the new timeout and others the old one. Run clusterarium"
                    + " cluster set-timeout again.";
    private static final NodeReply OK = NodeReply.Text.of("OK");

    private final ClusterJob.Connected look;
    private final ClusterGateway gateway;
    private final Jobs.Console console;

    NodeTimeoutChange(ClusterJob.Connected look, Jobs.Console console) {
        this.look = look;
        this.gateway = look.gateway().watcher();
        this.console = console;
    }

    /**
     * Returns 0; what is refused leaves everything as it was.
     *
     * @throws IllegalStateException if a node does not answer or refuses
     */
    int to(long millis) {
        List<NodeAddress> nodes = requireAll();
        Map<NodeAddress, String> before = new LinkedHashMap<>();
        nodes.forEach(node -> before.put(node, timeoutOf(node)));
        // a command that is stopped in the middle finishes first, which takes a moment
        try (SafeStop ignored = new SafeStop(() -> {}, INTERRUPTED)) {
            change(before, millis);
            List<NodeAddress> unsaved = nodes.stream()
                    .filter(node ->
                            !send(node, NodeCommand.of("CONFIG", "REWRITE")).equals(OK))
                    .toList();
            tell(millis, before, unsaved);
        }
        return 0;
    }

    /** All nodes, each of which answers and lets this user do it. */
    private List<NodeAddress> requireAll() {
        if (!MergedView.of(look.views()).has(Capability.BUS)) {
            throw new RefusedException(PlanObstacle.NO_CLUSTER);
        }
        if (!look.troubles().isEmpty()) {
            throw new RefusedException(
                    PlanObstacle.NOT_ALL_ANSWER,
                    look.troubles().stream()
                            .map(trouble -> trouble.node().hostAndPort())
                            .collect(Collectors.joining(", ")));
        }
        List<NodeAddress> nodes =
                look.answers().stream().map(NodeObservation::address).toList();
        Rights.require(gateway, look.secrets(), nodes, List.of("config|get", "config|rewrite", "config|set"));
        return nodes;
    }

    private void change(Map<NodeAddress, String> before, long millis) {
        Map<NodeAddress, String> changed = new LinkedHashMap<>();
        before.forEach((node, old) -> {
            NodeReply reply = set(node, Long.toString(millis));
            if (!reply.equals(OK)) {
                // one that gave no answer may have done it
                changed.put(node, old);
                throw takenBack(node, reply, changed);
            }
            changed.put(node, old);
        });
    }

    private String timeoutOf(NodeAddress node) {
        NodeReply reply = send(node, NodeCommand.of("CONFIG", "GET", NAME));
        if (reply instanceof NodeReply.Sequence pair && pair.items().size() == 2) {
            return pair.items().get(1).text().orElseThrow();
        }
        throw new RefusedException(PlanObstacle.TELLS_NOTHING, node.hostAndPort(), reply.complaint());
    }

    private RefusedException takenBack(NodeAddress node, NodeReply reply, Map<NodeAddress, String> changed) {
        List<String> left = new ArrayList<>();
        changed.forEach((one, old) -> {
            if (!set(one, old).equals(OK)) {
                left.add(one.hostAndPort());
            }
        });
        RefusedException refused =
                new RefusedException(PlanObstacle.REFUSES, node.hostAndPort(), "CONFIG SET " + NAME, reply.complaint());
        String rest = left.isEmpty()
                ? " All nodes have their former timeout."
                : " These could not be set back and may have the new one: " + String.join(", ", left) + ".";
        return new RefusedException(refused.getMessage() + rest, refused.reason());
    }

    private NodeReply set(NodeAddress node, String millis) {
        return send(node, NodeCommand.of("CONFIG", "SET", NAME, millis));
    }

    private NodeReply send(NodeAddress node, NodeCommand command) {
        return gateway.ask(node, command);
    }

    private void tell(long millis, Map<NodeAddress, String> before, List<NodeAddress> unsaved) {
        if (console.json()) {
            ObjectNode json =
                    new ObjectMapper().createObjectNode().put("ok", true).put("millis", millis);
            before.forEach((node, old) -> json.withArrayProperty("nodes")
                    .addObject()
                    .put("node", node.hostAndPort())
                    .put("before", Long.parseLong(old))
                    .put("saved", !unsaved.contains(node)));
            console.out().println(json);
        } else {
            before.forEach((node, old) ->
                    console.out().println(node.hostAndPort() + ": " + old + " ms before, now " + millis + " ms"));
            if (!unsaved.isEmpty()) {
                console.out()
                        .println("Until they restart, for they could not write a configuration file: "
                                + unsaved.stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(", ")));
            }
            console.out().println("[OK] All nodes have the same node timeout.");
        }
        console.out().flush();
    }
}
