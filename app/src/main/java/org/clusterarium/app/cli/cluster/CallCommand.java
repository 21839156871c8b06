package org.clusterarium.app.cli.cluster;

import com.fasterxml.jackson.annotation.JsonRawValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.console.ReplyText;
import org.clusterarium.model.console.TargetNodes;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.deployment.Verdict;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.words.CommandWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster call}. */
@Command(
        name = "call",
        description = {
            "Sends a command to every node, or to the master that owns its keys.",
            "Only reading commands are allowed without --operate.",
            "Invisible characters are printed as codes such as \\x1b. --json keeps them.",
            "Write options of this program before the command."
        })
public final class CallCommand extends ServerCommand {
    @Parameters(
            paramLabel = "[HOST:PORT] COMMAND ARG",
            arity = "1..*",
            preprocessor = WholeCommand.class,
            description =
                    "A node of the cluster, then the command. The node can also be given by -h and -p, or --connection.")
    private List<String> words = List.of();

    @Option(names = "--cluster-only-masters", description = "Only masters.")
    private boolean onlyMasters;

    @Option(names = "--cluster-only-replicas", description = "Only replicas.")
    private boolean onlyReplicas;

    @Option(
            names = "--operate",
            description = "Allow commands that change something. Every change is written to the audit log.")
    private boolean operate;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Override
    protected int run() throws IOException {
        int seeds = namesServers(words.get(0)) ? 1 : 0;
        if (words.size() == seeds) {
            throw usageError("Which command shall be sent? It comes last, such as: " + words.get(0) + " DBSIZE");
        }
        NodeCommand command = NodeCommand.of(
                words.get(seeds), words.subList(seeds + 1, words.size()).toArray(String[]::new));
        ConnectionMode mode = operate ? ConnectionMode.OPERATE : ConnectionMode.OBSERVE;
        return send(connect(request(words.subList(0, seeds)), mode, confirmation.name), command);
    }

    /** Returns 1 if the mode does not permit the command, or a node did not carry it out. {@code --operate} is the consent to changes. */
    private int send(Session session, NodeCommand command) {
        NodeReply described = session.ask(session.addresses().getFirst(), "COMMAND", "INFO", command.name());
        CommandTable table = CommandTable.parse(described, new NodeReply.Nil());
        Verdict verdict = Verdict.of(session.gateway().mode(), command, table.traits(command));
        if (verdict == Verdict.UNKNOWN && !described.isOk()) {
            return console.failed("The server does not describe " + command.words() + ": " + described.complaint());
        } else if (!verdict.isPermitted()) {
            String hint = verdict == Verdict.READ_ONLY ? " --operate permits it." : "";
            return console.failed(
                    new CommandWords(Locale.ENGLISH).refusal(verdict, command) + " Nothing was sent." + hint);
        }
        boolean failed = !session.troubles().isEmpty();
        List<NodeId> owners = TargetNodes.of(command, table, session.topology()).stream()
                .map(ClusterNode::id)
                .toList();
        List<Document> replies = new ArrayList<>();
        try (ClusterGateway typed = session.gateway().typed(table::traits)) {
            for (NodeObservation node : session.answers()) {
                if (isWanted(node, owners)) {
                    NodeReply reply = typed.ask(session.gateway().routes().announced(node.address()), command);
                    failed |= !reply.isOk();
                    if (console.json()) {
                        replies.add(new Document(
                                node.address(), ReplyText.exact(reply), reply.isOk(), ReplyText.json(reply, "")));
                    } else {
                        console.println(node.address().hostAndPort() + ": " + ReplyText.of(reply));
                    }
                }
            }
        }
        session.troubles().forEach(trouble -> console.note(trouble.detail()));
        console.printResult(() -> replies, () -> {});
        return failed ? 1 : 0;
    }

    record Document(
            NodeAddress node,
            String reply,
            boolean ok,
            @JsonRawValue String value) {}

    /** @param all the nodes that get the command if no role was chosen */
    private boolean isWanted(NodeObservation node, List<NodeId> all) {
        Optional<ClusterNode> self = node.self();
        if (onlyReplicas || onlyMasters) {
            return self.filter(ClusterNode::isReplica).isPresent() == onlyReplicas;
        }
        return self.isEmpty() || all.contains(self.get().id());
    }

    /** Passes everything from the command name on to the server, including words that look like options. */
    static final class WholeCommand implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> arguments, CommandSpec call, ArgSpec words, Map<String, Object> info) {
            List<String> all = new ArrayList<>();
            if (words.getValue() instanceof List<?> node) {
                node.forEach(word -> all.add(String.valueOf(word)));
            }
            boolean isNode = all.isEmpty() && isNode(arguments.peek());
            all.add(arguments.pop());
            // options of this program may stand between the node and the command
            while (!arguments.isEmpty() && !(isNode && arguments.peek().startsWith("-"))) {
                isNode = false;
                all.add(arguments.pop());
            }
            words.setValue(all);
            return true;
        }
    }

    /** Whether the word is a node address: no command name contains a colon. */
    private static boolean isNode(String word) {
        return SeedText.hasColon(word);
    }
}
