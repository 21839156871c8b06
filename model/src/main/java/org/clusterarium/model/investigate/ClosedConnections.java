package org.clusterarium.model.investigate;

import java.util.Map;
import org.clusterarium.model.topology.NodeAddress;

/** @param refusals the error message of each node that refused to close connections */
public record ClosedConnections(int closed, Map<NodeAddress, String> refusals) {}
