package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import org.clusterarium.model.plan.ReplicaPlacementPlanner.Candidate;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.scenario.ClusterLayout;

/** Sets up a lab whose nodes form a cluster. */
record ClusterSetup(LabOptions options, List<Candidate> nodes, LabTransport transport) implements LabSetup {
    @Override
    public LabCore server(NodeAddress address, Path folder) {
        return transport.serving(LabCore.ofCluster(folder, options));
    }

    @Override
    public NodeId identify(NodeAddress server) throws IOException {
        try (OperatorConnection connection = new OperatorConnection(server, transport)) {
            if (options.password().isPresent()) {
                connection.call("AUTH", options.password().get());
            }
            return new NodeId(connection.call("CLUSTER", "MYID").exact());
        }
    }

    @Override
    public void form(BiConsumer<NodeAddress, NodeId> identified)
            throws IOException, InterruptedException, LabStartException {
        if (options.isFormed()) {
            LabFormation.form(ClusterLayout.plan(nodes, options.replicas()), transport, identified);
        } else {
            for (Candidate node : nodes) {
                identified.accept(node.address(), identify(node.address()));
            }
        }
    }
}
