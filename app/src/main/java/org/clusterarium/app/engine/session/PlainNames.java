package org.clusterarium.app.engine.session;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ShortNames;

/** Replaces node ids in a text with their {@link ShortNames}, for display. Reasons store ids, because journals outlive addresses. */
public final class PlainNames {
    /** The id in the name of a backup file stays, so that the user finds the file. */
    private static final Pattern ID = Pattern.compile("\\b[0-9a-f]{40}\\b(?!\\.rdb)");

    private final Map<String, String> names = new TreeMap<>();

    /** @param newcomers that the topology may not have yet */
    public PlainNames(ClusterTopology topology, List<PlannedNode> newcomers) {
        Map<NodeId, NodeAddress> joining = new HashMap<>();
        newcomers.stream()
                .filter(node -> !node.address().host().isEmpty())
                .forEach(node -> joining.put(node.id(), node.address()));
        ShortNames.of(topology, joining).all().forEach((id, name) -> names.put(id.value(), name));
    }

    /** The text with names in the place of known ids. */
    public String in(String text) {
        return ID.matcher(text).replaceAll(id -> Matcher.quoteReplacement(names.getOrDefault(id.group(), id.group())));
    }
}
