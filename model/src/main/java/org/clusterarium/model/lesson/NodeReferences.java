package org.clusterarium.model.lesson;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;

/**
 * Resolves placeholders for nodes in commands that are written before their lab exists. {@code {1}} is {@code ip:port} of the first node, counted host by host, and
 * {@code {1.ip}}, {@code {1.port}} and {@code {1.id}} are its parts. {@code {s1}} is the first Sentinel, and {@code {new}} the server that was started last.
 */
public final class NodeReferences {
    private static final Pattern REFERENCE = Pattern.compile("\\{(?:new|(s?)(\\d{1,3}))(?:\\.(ip|port|id))?}");

    private NodeReferences() {}

    record Place(NodeAddress address, String id) {}

    /**
     * Replaces the placeholders with their current values.
     *
     * @param nodes of the lab: a server that is in no cluster yet has a number, too
     * @param now for the Sentinels
     * @param started the server that was started last, which may be no member yet
     * @throws IllegalArgumentException if a node is not there
     */
    public static String resolve(
            String line, List<LabNode> nodes, DeploymentSnapshot now, Optional<NodeAddress> started) {
        Matcher names = REFERENCE.matcher(line);
        return names.replaceAll(name -> Matcher.quoteReplacement(value(name, nodes, now, started)));
    }

    /** Resolves the placeholders for display, before the line is typed. A node that is not started yet is shown as dots. */
    public static String preview(String line, Deployment lab, Optional<NodeAddress> started) {
        return REFERENCE.matcher(line).replaceAll(name -> {
            try {
                return Matcher.quoteReplacement(
                        value(name, ExperimentDriver.nodes(lab), ExperimentDriver.latest(lab), started));
            } catch (IllegalArgumentException notYet) {
                return "…";
            }
        });
    }

    /** Whether a word is the placeholder of a server or Sentinel with a number, such as {@code {3}}. */
    static boolean isNode(String word) {
        return word.matches("\\{s?\\d{1,3}}");
    }

    static boolean isIn(String text) {
        return REFERENCE.matcher(text).find();
    }

    /** The servers and Sentinels by the names inside their placeholders, such as {@code 3} and {@code s1}. */
    static Map<String, Place> places(List<LabNode> nodes, DeploymentSnapshot now) {
        Map<String, Place> places = new LinkedHashMap<>();
        hostByHost(nodes).forEach(place -> places.put(Integer.toString(places.size() + 1), place));
        sentinels(now).forEach(place -> places.put("s" + (places.size() - nodes.size() + 1), place));
        return places;
    }

    /** Returns the text with dots in place of each reference. */
    public static String blank(String text) {
        return REFERENCE.matcher(text).replaceAll("…");
    }

    private static String value(
            MatchResult name, List<LabNode> nodes, DeploymentSnapshot now, Optional<NodeAddress> started) {
        Place place = name.group(2) == null
                ? started.map(address -> new Place(address, ""))
                        .orElseThrow(() -> new IllegalArgumentException("No server was started yet"))
                : numbered(name, nodes, now);
        return switch (name.group(3) == null ? "" : name.group(3)) {
            case "ip" -> place.address().host();
            case "port" -> Integer.toString(place.address().port());
            case "id" -> place.id();
            default -> place.address().hostAndPort();
        };
    }

    private static Place numbered(MatchResult name, List<LabNode> nodes, DeploymentSnapshot now) {
        boolean isSentinel = !name.group(1).isEmpty();
        List<Place> places = isSentinel ? sentinels(now) : hostByHost(nodes);
        int number = Integer.parseInt(name.group(2));
        if (number < 1 || number > places.size()) {
            throw new IllegalArgumentException(
                    "There is no " + (isSentinel ? "Sentinel " : "node ") + number + " in this lab");
        }
        return places.get(number - 1);
    }

    private static List<Place> hostByHost(List<LabNode> nodes) {
        return nodes.stream()
                .map(LabNode::host)
                .distinct()
                .flatMap(host -> on(host.name(), nodes).stream())
                .map(node -> new Place(node.address(), node.id().value()))
                .toList();
    }

    /** The nodes of a host, in the order of their ports. */
    static List<LabNode> on(String host, List<LabNode> nodes) {
        return nodes.stream()
                .filter(node -> node.host().name().equals(host))
                .sorted(Comparator.comparingInt(node -> node.address().port()))
                .toList();
    }

    private static List<Place> sentinels(DeploymentSnapshot now) {
        return now.sentinels().all().stream()
                .map(report -> new Place(
                        report.address(), report.id().map(NodeId::value).orElse("")))
                .toList();
    }
}
