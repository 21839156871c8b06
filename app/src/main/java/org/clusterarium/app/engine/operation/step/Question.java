package org.clusterarium.app.engine.operation.step;

import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.NodeAddress;

/** A command for the server at an address. */
record Question(NodeAddress node, NodeCommand command) {}
