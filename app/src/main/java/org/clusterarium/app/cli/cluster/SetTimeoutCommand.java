package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.cli.base.Verdicts;
import org.clusterarium.app.engine.operation.preflight.Rights;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.launch.SafeStop;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.ResultVerdict;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster set-timeout}. */
@Command(
        name = "set-timeout",
        description = {
            "Sets cluster-node-timeout on every node, or on none if one does not answer.",
            "The nodes also save it in their configuration files."
        })
public final class SetTimeoutCommand extends ServerCommand {
    /** With a shorter node timeout, a cluster fails over whenever one of its machines is busy. */
    private static final int MIN_TIMEOUT_MILLIS = 100;

    private static final String NAME = "cluster-node-timeout";
    private static final String INTERRUPTED =
            "not all nodes have answered in time, so some may have the new timeout and others the old one. Run clusterarium"
                    + " cluster set-timeout again.";
    /** A server that was started without a configuration file has no place to save the timeout. */
    private static final String NO_FILE = "without a config file";

    private static final NodeReply OK = NodeReply.Text.of("OK");

    @Parameters(
            paramLabel = "[HOST:PORT] MILLIS",
            arity = "1..*",
            description = "A node of the cluster, then the timeout in milliseconds (at least 100).")
    private List<String> words = List.of();

    // this command never asks, but scripts pass --yes to every command that changes something
    @Option(
            names = {"--yes", "--cluster-yes"},
            hidden = true)
    @SuppressWarnings("UnusedVariable")
    private boolean yes;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    /** Nodes with different timeouts disagree on which node has failed, so all are changed or none. */
    @Override
    protected int run() throws IOException {
        String typed = words.getLast();
        if (!typed.matches("[0-9]{1,9}") || Integer.parseInt(typed) < MIN_TIMEOUT_MILLIS) {
            throw usageError(
                    "The node timeout comes last, as milliseconds from " + MIN_TIMEOUT_MILLIS + " on: " + typed);
        }
        long millis = Long.parseLong(typed);
        Session session = connect(request(beforeLast(words)), ConnectionMode.OPERATE, confirmation.name);

        List<NodeAddress> nodes = requireAll(session);
        Map<NodeAddress, String> before = new LinkedHashMap<>();
        nodes.forEach(node -> before.put(node, timeoutOf(session, node)));
        // delay Ctrl-C until all nodes are changed, which takes only a moment
        try (SafeStop ignored = new SafeStop(() -> {}, INTERRUPTED)) {
            change(session, before, millis);
            Map<NodeAddress, NodeReply> unsaved = new LinkedHashMap<>();
            nodes.forEach(node -> unsaved.put(node, session.ask(node, "CONFIG", "REWRITE")));
            unsaved.values().removeIf(OK::equals);
            ResultVerdict verdict = unsaved.values().stream()
                            .allMatch(reply -> reply.complaint().contains(NO_FILE))
                    ? ResultVerdict.VERIFIED
                    : ResultVerdict.NOT_SAVED;
            printResult(millis, before, List.copyOf(unsaved.keySet()), verdict);
            return Verdicts.exitCode(verdict);
        }
    }

    /** Returns the addresses of all nodes. Refuses unless this is a cluster, every node answers, and the user may run the CONFIG commands. */
    private static List<NodeAddress> requireAll(Session session) {
        if (!session.topology().has(Capability.BUS)) {
            throw new RefusedException(PlanObstacle.NO_CLUSTER);
        }
        if (!session.troubles().isEmpty()) {
            throw new RefusedException(
                    PlanObstacle.NOT_ALL_ANSWER,
                    session.troubles().stream()
                            .map(trouble -> trouble.node().hostAndPort())
                            .collect(Collectors.joining(", ")));
        }
        List<NodeAddress> nodes = session.addresses();
        Rights.require(
                session.gateway().forPolling(),
                session.secrets(),
                nodes,
                List.of("config|get", "config|rewrite", "config|set"));
        return nodes;
    }

    private static void change(Session session, Map<NodeAddress, String> before, long millis) {
        Map<NodeAddress, String> changed = new LinkedHashMap<>();
        before.forEach((node, old) -> {
            NodeReply reply = session.ask(node, "CONFIG", "SET", NAME, Long.toString(millis));
            // include this node in a rollback even if it did not reply: it may still have applied the change
            changed.put(node, old);
            if (!reply.equals(OK)) {
                throw rollBack(session, node, reply, changed);
            }
        });
    }

    private static String timeoutOf(Session session, NodeAddress node) {
        NodeReply reply = session.ask(node, "CONFIG", "GET", NAME);
        if (reply instanceof NodeReply.Array pair && pair.items().size() == 2) {
            return pair.items().get(1).text().orElseThrow();
        }
        throw new RefusedException(PlanObstacle.TELLS_NOTHING, node.hostAndPort(), reply.complaint());
    }

    private static RefusedException rollBack(
            Session session, NodeAddress node, NodeReply reply, Map<NodeAddress, String> changed) {
        List<String> notRestored = new ArrayList<>();
        changed.forEach((one, old) -> {
            if (!session.ask(one, "CONFIG", "SET", NAME, old).equals(OK)) {
                notRestored.add(one.hostAndPort());
            }
        });
        RefusedException refused =
                new RefusedException(StepObstacle.REFUSES, node.hostAndPort(), "CONFIG SET " + NAME, reply.complaint());
        String rest = notRestored.isEmpty()
                ? " All nodes have their former timeout."
                : " These could not be set back and may have the new one: " + String.join(", ", notRestored) + ".";
        return new RefusedException(refused.getMessage() + rest, refused.reason());
    }

    private void printResult(
            long millis, Map<NodeAddress, String> before, List<NodeAddress> unsaved, ResultVerdict verdict) {
        console.printResult(
                () -> new Document(
                        true,
                        millis,
                        before.entrySet().stream()
                                .map(old -> new Node(
                                        old.getKey(), Long.parseLong(old.getValue()), !unsaved.contains(old.getKey())))
                                .toList()),
                () -> {
                    before.forEach((node, old) ->
                            console.println(node.hostAndPort() + ": " + old + " ms before, now " + millis + " ms"));
                    if (!unsaved.isEmpty()) {
                        console.println(
                                "These nodes could not save the setting, and will lose it at their next restart:  "
                                        + unsaved.stream()
                                                .map(NodeAddress::hostAndPort)
                                                .collect(Collectors.joining(", ")));
                    }
                    console.println(Verdicts.mark(verdict) + " All nodes have the same node timeout.");
                });
    }

    record Document(boolean ok, long millis, List<Node> nodes) {}

    record Node(NodeAddress node, long before, boolean saved) {}
}
