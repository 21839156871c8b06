package org.clusterarium.app.engine.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.MigrationUsers;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A user as ACL GETUSER reports it, without its passwords. A role of Valkey counts as a user too, because a switch treats both alike.
 *
 * @param name that of a role begins with {@link MigrationUsers#ROLE}
 * @param commands its command rules, such as {@code +@all -debug}
 * @param selectors the command rules of each of its selectors
 * @param roles the names of its roles. It may do whatever one of them permits
 */
record AclUser(String name, List<String> flags, String commands, List<String> selectors, List<String> roles) {
    private static final NodeCommand ROLES = NodeCommand.of("ACL", "ROLES");

    /**
     * Reads all users and roles of a server.
     *
     * @throws MigrationException if the server does not report them
     */
    static List<AclUser> all(Links links, NodeAddress server) {
        List<String> names = texts(links.ask(server, NodeCommand.of("ACL", "USERS")));
        List<NodeReply> users = get(links, server, names);
        List<AclUser> all = new ArrayList<>(of(names, users));
        if (users.stream().anyMatch(user -> user.fields().containsKey("roles"))) {
            // a role that nobody has lets nobody write, so the right to list roles is needed only where they are used
            boolean areUsed = all.stream().anyMatch(user -> !user.roles.isEmpty());
            List<String> roles = roles(areUsed ? links.ask(server, ROLES) : links.tryAsk(server, ROLES));
            all.addAll(of(roles, get(links, server, roles)));
        }
        return all;
    }

    private static List<NodeReply> get(Links links, NodeAddress server, List<String> names) {
        List<NodeCommand> questions =
                names.stream().map(name -> command("GET", name, Stream.empty())).toList();
        List<NodeReply> replies = links.send(server, questions);
        IntStream.range(0, names.size()).forEach(i -> Links.required(server, questions.get(i), replies.get(i)));
        return replies;
    }

    private static List<AclUser> of(List<String> names, List<NodeReply> replies) {
        return IntStream.range(0, names.size())
                .mapToObj(i -> of(names.get(i), replies.get(i)))
                .toList();
    }

    static AclUser of(String name, NodeReply reply) {
        Map<String, NodeReply> fields = reply.fields();
        NodeReply none = new NodeReply.Nil();
        return new AclUser(
                name,
                texts(fields.getOrDefault("flags", none)),
                commands(reply),
                fields.getOrDefault("selectors", none).items().stream()
                        .map(AclUser::commands)
                        .toList(),
                roles(fields.getOrDefault("roles", none)));
    }

    private static List<String> roles(NodeReply list) {
        return texts(list).stream().map(MigrationUsers.ROLE::concat).toList();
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

    /** The command that applies rules to a user or a role. */
    static NodeCommand set(String name, String rules) {
        return command("SET", name, Stream.of(rules.split(" ")));
    }

    /** The command that creates a backup. A role cannot be reset, and has no password that would need it. */
    static NodeCommand create(String name, String commands) {
        return set(name, isRole(name) ? commands : "reset " + commands);
    }

    static NodeCommand delete(String name) {
        return command("DEL", name, Stream.empty());
    }

    private static NodeCommand command(String verb, String name, Stream<String> rules) {
        Stream<String> start = isRole(name)
                ? Stream.of("ACL", verb + "ROLE", name.substring(MigrationUsers.ROLE.length()))
                : Stream.of("ACL", verb + "USER", name);
        return NodeCommand.of(Stream.concat(start, rules).toArray());
    }

    static boolean isRole(String name) {
        return name.startsWith(MigrationUsers.ROLE);
    }

    /** Its own selectors, and those of its roles among these. */
    Stream<String> selectorsWith(List<AclUser> all) {
        return Stream.concat(Stream.of(this), all.stream().filter(role -> roles.contains(role.name)))
                .flatMap(holder -> holder.selectors.stream());
    }

    boolean isOn() {
        return flags.contains("on");
    }
}
