package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.ReplicaSettingCheck;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationEvent.Noted;
import org.clusterarium.model.operation.RestartCheck;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.NodeId;

/** Reads the state and settings of a server that a restart must not change by mistake. */
final class ServerNotes {
    /** Settings that no check reads, but that operators often change with CONFIG SET. A restart loses them without CONFIG REWRITE. */
    private static final List<String> OFTEN_TUNED =
            List.of("maxclients", "appendfsync", "notify-keyspace-events", "repl-timeout", "timeout");

    /** INFO, and one CONFIG GET per setting: servers before 7.0 accept only one parameter at a time. */
    static final List<NodeCommand> QUESTIONS = Stream.concat(
                    Stream.of(NodeCommand.of("INFO")),
                    Stream.of(ConfigurationCheck.polledParameters(), ReplicaSettingCheck.PARAMETERS, OFTEN_TUNED)
                            .flatMap(List::stream)
                            .map(parameter -> NodeCommand.of("CONFIG", "GET", parameter)))
            .toList();

    private ServerNotes() {}

    /** Sends the same commands to all nodes at once, and returns the replies of each node. A server that hangs is not waited for. */
    static List<List<NodeReply>> ask(StepIo io, List<NodeId> nodes, List<NodeCommand> commands) {
        List<NodeReply> replies = io.askWithTimeout(nodes.stream()
                .flatMap(node -> io.questions(node, commands).stream())
                .toList());
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> replies.subList(i * commands.size(), (i + 1) * commands.size()))
                .toList();
    }

    /** Builds the note from the replies; empty if the server did not answer. Without the right to CONFIG GET, only the settings are missing. */
    static Optional<Noted> read(NodeId node, boolean returned, List<NodeReply> replies) {
        return replies.get(0).text().map(text -> {
            InfoReply info = InfoReply.parse(text);
            NodeInfo nodeInfo = NodeInfo.of(info);
            Map<String, String> settings = new LinkedHashMap<>(ServerQuery.settings(replies));
            if (info.number("cluster_enabled").orElse(0) == 1) {
                // do not compare it: a cluster node ignores it, and from 7.2 on reports 1 in place of the configured
                // value
                settings.remove("databases");
            }
            return new Noted(
                    node,
                    returned,
                    info.text("run_id").orElse(""),
                    nodeInfo.version(),
                    nodeInfo.keys(),
                    RestartCheck.text(settings));
        });
    }

    /** Notes the servers that are about to restart, and returns all notes. It keeps those from before an interruption: a server may have restarted since. */
    static List<Noted> beforeRestart(StepIo io, List<NodeId> nodes) {
        List<Noted> known = new ArrayList<>(io.context().notes());
        List<NodeId> unknown = nodes.stream()
                .filter(node -> known.stream().noneMatch(note -> note.node().equals(node)))
                .toList();
        List<List<NodeReply>> replies = ask(io, unknown, QUESTIONS);
        for (int i = 0; i < unknown.size(); i++) {
            read(unknown.get(i), false, replies.get(i)).ifPresent(server -> {
                known.add(server);
                io.journal(server);
            });
        }
        return known;
    }

    /** Whether the server is still reading its keys. */
    static boolean isLoading(List<NodeReply> replies) {
        return InfoReply.of(replies.get(0)).number("loading").orElse(0) != 0;
    }
}
