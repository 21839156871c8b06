package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.console.ReplyText;
import org.clusterarium.model.console.TargetNodes;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Verdict;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.words.CommandWords;

/** {@code cluster call}: one command to many nodes. */
final class ClusterCall {
    private final ClusterJob.Connected look;
    private final Jobs.Console console;
    private final ArrayNode json = new ObjectMapper().createArrayNode();

    ClusterCall(ClusterJob.Connected look, Jobs.Console console) {
        this.look = look;
        this.console = console;
    }

    /** Returns 1 if the mode does not permit the command, or a node did not carry it out. {@code --operate} is the consent to changes. */
    int send(CallRequest call) {
        List<String> words = call.words();
        NodeCommand command =
                NodeCommand.of(words.get(0), words.subList(1, words.size()).toArray(String[]::new));
        NodeReply described = describe(command);
        CommandTable table = CommandTable.parse(described, new NodeReply.Nothing());
        Verdict verdict = Verdict.of(look.gateway().mode(), command, table.traits(command));
        if (verdict == Verdict.UNKNOWN && !described.isOk()) {
            return console.failed("The server does not describe " + command.words() + ": " + described.complaint());
        } else if (!verdict.isPermitted()) {
            String wayOut = verdict == Verdict.READ_ONLY ? " --operate permits it." : "";
            return console.failed(
                    new CommandWords(Locale.ENGLISH).refusal(verdict, command) + " Nothing was sent." + wayOut);
        }
        boolean failed = !look.troubles().isEmpty();
        List<NodeId> owners = TargetNodes.of(command, table, MergedView.of(look.views())).stream()
                .map(ClusterNode::id)
                .toList();
        try (ClusterGateway typed = look.gateway().typed(table::traits)) {
            for (NodeObservation node : look.answers()) {
                if (isWanted(node, call.nodes(), owners)) {
                    NodeReply reply = typed.ask(look.gateway().routes().announced(node.address()), command);
                    failed |= !reply.isOk();
                    tell(node.address().hostAndPort(), reply);
                }
            }
        }
        look.troubles().forEach(trouble -> console.err().println(trouble.detail()));
        if (console.json()) {
            console.out().println(json);
        }
        console.out().flush();
        console.err().flush();
        return failed ? 1 : 0;
    }

    /** What the first node says of the command. */
    private NodeReply describe(NodeCommand command) {
        NodeAddress first = look.answers().getFirst().address();
        return look.gateway().watcher().ask(first, NodeCommand.of("COMMAND", "INFO", command.name()));
    }

    /** @param all who gets the command if no kind of nodes was chosen */
    private static boolean isWanted(NodeObservation node, CallRequest.Nodes nodes, List<NodeId> all) {
        Optional<ClusterNode> self = node.self();
        return switch (nodes) {
            case ALL -> self.isEmpty() || all.contains(self.get().id());
            case MASTERS -> self.filter(ClusterNode::isReplica).isEmpty();
            case REPLICAS -> self.filter(ClusterNode::isReplica).isPresent();
        };
    }

    private void tell(String node, NodeReply reply) {
        if (console.json()) {
            json.addObject()
                    .put("node", node)
                    .put("reply", ReplyText.exact(reply))
                    .put("ok", reply.isOk())
                    .putRawValue("value", new RawValue(ReplyText.json(reply, "")));
        } else {
            console.out().println(node + ": " + ReplyText.of(reply));
        }
    }
}
