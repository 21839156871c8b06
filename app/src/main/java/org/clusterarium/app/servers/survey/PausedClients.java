package org.clusterarium.app.servers.survey;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.NodeAddress;

/** Finds out whether writes are paused, which most servers do not tell. Clients may also wait for data, as BLPOP does. */
final class PausedClients {
    /** A blocked client whose last command is none of those that wait for data or for replicas. Modules let clients wait for their threads. */
    static final Pattern PAUSED = Pattern.compile(
            "(?m)^(?=.* flags=\\S*b)(?!.* cmd=(b[lrz]\\w+|xread\\w*|wait\\w*|migrate|debug|module|shutdown|client|\\w+\\.\\w+|(?i:vadd|vsim))\\b).* cmd=\\w");

    /** Servers before 7.0 count all sub-commands of CLIENT as one. */
    private static final Pattern PAUSED_ONCE = Pattern.compile("(?m)^cmdstat_client(\\|pause)?:");

    private PausedClients() {}

    /** What keeps this master from taking writes. */
    static Set<WriteObstacle> obstacles(NodeQueries questions, NodeObservation master) {
        Set<WriteObstacle> known = master.info().obstacles();
        if (known.contains(WriteObstacle.PAUSED) || known.contains(WriteObstacle.UNTOLD)) {
            return known;
        }
        NodeAddress node = master.address();
        boolean isPaused = known.contains(WriteObstacle.CLIENTS_WAIT) && has(questions, node, PAUSED, "CLIENT", "LIST")
                || has(questions, node, PAUSED_ONCE, "INFO", "commandstats") && isHeldBack(questions, node);
        if (!isPaused) {
            return known;
        }
        Set<WriteObstacle> all = EnumSet.of(WriteObstacle.PAUSED);
        all.addAll(known);
        return all;
    }

    private static boolean has(NodeQueries questions, NodeAddress node, Pattern sign, String command, String argument) {
        return questions.ask(node, List.of(NodeCommand.of(command, argument))).stream()
                .anyMatch(reply -> sign.matcher(reply.text().orElse("")).find());
    }

    /** A pause of writes holds scripts back too, also one that only asks something. */
    private static boolean isHeldBack(NodeQueries questions, NodeAddress node) {
        return questions
                        .askAside(node, AclRights.script("ping"))
                        .exceptionally(refused -> NodeReply.Text.of(""))
                        .toCompletableFuture()
                        .join()
                instanceof NodeReply.Nothing;
    }
}
