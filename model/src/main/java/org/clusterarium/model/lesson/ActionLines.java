package org.clusterarium.model.lesson;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.SecretParameters;
import org.clusterarium.model.topology.NodeAddress;

/** Writes actions as lines of an experiment, with the placeholders that the nodes of a lab have at one moment. */
final class ActionLines {
    private final List<LabNode> servers;
    private final Map<String, NodeReferences.Place> places;
    private final Optional<String> password;

    /** @param started the node that was started last. No snapshot lists a Sentinel before it watches a master */
    ActionLines(
            List<LabNode> servers, DeploymentSnapshot now, Optional<NodeAddress> started, Optional<String> password) {
        this.servers = servers;
        this.password = password;
        places = NodeReferences.places(servers, now);
        started.ifPresent(address -> places.put("new", new NodeReferences.Place(address, "")));
    }

    /** A comment in place of something that no line can repeat. */
    static String leftOut(String what) {
        return "# not repeated: " + what;
    }

    String fault(Fault fault) {
        if (!(fault instanceof Fault.OfNode ofNode)) {
            return FaultLines.write(fault);
        }
        for (LabNode server : servers) {
            if (server.id().equals(ofNode.node())) {
                String host = server.host().name();
                return FaultLines.write(
                        ofNode, host, NodeReferences.on(host, servers).indexOf(server) + 1);
            }
        }
        return withNode(
                FaultLines.verb(fault), place -> place.id().equals(ofNode.node().value()));
    }

    String removal(NodeAddress node) {
        return withNode("remove", place -> place.address().hostAndPort().equals(node.hostAndPort()));
    }

    private String withNode(String verb, Predicate<NodeReferences.Place> isWanted) {
        return places.entrySet().stream()
                .filter(place -> isWanted.test(place.getValue()))
                .map(place -> verb + " {" + place.getKey() + "}")
                .findFirst()
                .orElseGet(() -> leftOut(verb));
    }

    String migration(Experiment.Migrate step) {
        String slots = step.slots().ranges().stream()
                .map(range -> range.first() + "-" + range.last())
                .collect(Collectors.joining(","));
        return withPlaceholders("migrate " + slots + " from " + step.source() + " to " + step.target());
    }

    /**
     * The line that sends a command to a node. A command with a password is left out, because lessons are passed on.
     *
     * @param options of {@code redis-cli}, each with a blank behind it
     */
    String command(String options, NodeAddress node, NodeCommand command) {
        if (!SecretParameters.in(command.size(), command::text, SecretParameters::isSecret)
                .isEmpty()) {
            return leftOut("a command with a password");
        }
        String login = password.map(
                        text -> "-a " + quoted(text.getBytes(StandardCharsets.UTF_8)) + " --no-auth-warning ")
                .orElse("");
        String words = command.arguments().stream().map(ActionLines::quoted).collect(Collectors.joining(" "));
        return withPlaceholders(
                "redis-cli " + options + "-h " + node.host() + " -p " + node.port() + " " + login + words);
    }

    /** A hash tag such as {@code {1}} is escaped, or it would be read as a placeholder. */
    private static String quoted(byte[] word) {
        String text = new String(word, StandardCharsets.ISO_8859_1);
        boolean looksLikeNode = NodeReferences.isIn(text);
        // the web page's regular expressions refuse a range that ends in an ampersand
        if (text.matches("[!-~]+") && !text.contains("\"") && !text.contains("'") && !looksLikeNode) {
            return text;
        }
        StringBuilder quoted = new StringBuilder("\"");
        for (char next : text.toCharArray()) {
            boolean isPlain =
                    next >= ' ' && next <= '~' && next != '"' && next != '\\' && !(next == '{' && looksLikeNode);
            quoted.append(isPlain ? String.valueOf(next) : (next < 16 ? "\\x0" : "\\x") + Integer.toHexString(next));
        }
        return quoted + "\"";
    }

    /** Replaces the addresses and ids of nodes by their placeholders. */
    String withPlaceholders(String line) {
        String written = line + " ";
        for (Map.Entry<String, NodeReferences.Place> place : places.entrySet()) {
            String name = place.getKey();
            NodeAddress at = place.getValue().address();
            for (String between : List.of(" ", " -p ")) {
                written = written.replace(
                        " " + at.host() + between + at.port() + " ",
                        " {" + name + ".ip}" + between + "{" + name + ".port} ");
            }
            written = written.replace(" " + at.hostAndPort() + " ", " {" + name + "} ");
            if (!place.getValue().id().isEmpty()) {
                written = written.replace(place.getValue().id(), "{" + name + ".id}");
            }
        }
        return written.strip();
    }
}
