package org.clusterarium.app.engine.session;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;

/** Replaces node ids in a text with addresses, for display. Reasons store ids, because journals outlive addresses. */
public final class PlainNames {
    /** The id in the name of a backup file stays, so that the user finds the file. */
    private static final Pattern ID = Pattern.compile("\\b[0-9a-f]{40}\\b(?!\\.rdb)");

    private final Map<String, String> names = new TreeMap<>();

    /** @param newcomers that the topology may not have yet */
    public PlainNames(ClusterTopology topology, List<PlannedNode> newcomers) {
        newcomers.forEach(node -> put(node.id().value(), node.address()));
        topology.nodes().forEach(node -> put(node.id().value(), node.address()));
    }

    private void put(String id, NodeAddress address) {
        if (!address.host().isEmpty()) {
            names.put(id, address.hostAndPort());
        }
    }

    /** The text with addresses in the place of known ids. */
    public String in(String text) {
        return ID.matcher(text).replaceAll(id -> Matcher.quoteReplacement(names.getOrDefault(id.group(), id.group())));
    }
}
