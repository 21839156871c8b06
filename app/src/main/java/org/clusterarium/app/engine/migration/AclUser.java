package org.clusterarium.app.engine.migration;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A user as ACL GETUSER reports it, without its passwords.
 *
 * @param commands its command rules, such as {@code +@all -debug}
 * @param selectors the command rules of each of its selectors
 */
record AclUser(String name, List<String> flags, String commands, List<String> selectors) {
    /**
     * Reads all users of a server.
     *
     * @throws MigrationException if the server does not report them
     */
    static List<AclUser> all(Links links, NodeAddress server) {
        List<String> names = texts(links.ask(server, NodeCommand.of("ACL", "USERS")));
        List<NodeCommand> questions = names.stream()
                .map(name -> NodeCommand.of("ACL", "GETUSER", name))
                .toList();
        List<NodeReply> replies = links.send(server, questions);
        return IntStream.range(0, names.size())
                .mapToObj(i -> of(names.get(i), Links.required(server, questions.get(i), replies.get(i))))
                .toList();
    }

    private static AclUser of(String name, NodeReply reply) {
        Map<String, NodeReply> fields = reply.fields();
        NodeReply none = new NodeReply.Nil();
        return new AclUser(
                name,
                texts(fields.getOrDefault("flags", none)),
                commands(reply),
                fields.getOrDefault("selectors", none).items().stream()
                        .map(AclUser::commands)
                        .toList());
    }

    private static String commands(NodeReply rules) {
        return rules.fields()
                .getOrDefault("commands", new NodeReply.Nil())
                .text()
                .orElse("-@all");
    }

    private static List<String> texts(NodeReply list) {
        return list.items().stream().flatMap(item -> item.text().stream()).toList();
    }

    boolean isOn() {
        return flags.contains("on");
    }
}
