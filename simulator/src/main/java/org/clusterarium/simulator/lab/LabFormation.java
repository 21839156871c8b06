package org.clusterarium.simulator.lab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.simulator.scenario.ClusterLayout;

/** Makes a cluster of running, empty nodes with the commands that an operator would use. */
public final class LabFormation {
    private static final long LIMIT_SECONDS = 30;
    private static final long POLL_MILLIS = 5;
    /** After this time the MEETs are repeated. On a busy machine one side may abandon a handshake that the other has finished. */
    private static final long MEET_RETRY_NANOS = TimeUnit.SECONDS.toNanos(4);

    private final ClusterLayout layout;
    private final LabTransport transport;
    private final List<OperatorConnection> connections = new ArrayList<>();
    private final Map<NodeAddress, NodeId> ids = new LinkedHashMap<>();
    private final long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
    private long introducedNanos = System.nanoTime();

    private LabFormation(ClusterLayout layout, LabTransport transport) {
        this.layout = layout;
        this.transport = transport;
    }

    /**
     * Forms the cluster and waits until every node says that its state is ok.
     *
     * @param identified receives every node's id before any bus message is sent
     */
    public static void form(ClusterLayout layout, LabTransport transport, BiConsumer<NodeAddress, NodeId> identified)
            throws IOException, InterruptedException, LabStartException {
        LabFormation formation = new LabFormation(layout, transport);
        try {
            formation.claim(identified);
            formation.introduce(layout::meets);
            formation.awaitAcquainted();
            formation.replicate();
            formation.introduce(layout::secondMeets);
            formation.awaitOk();
        } finally {
            for (OperatorConnection connection : formation.connections) {
                connection.close();
            }
        }
    }

    private void claim(BiConsumer<NodeAddress, NodeId> identified) throws IOException, LabStartException {
        for (NodeAddress member : layout.members()) {
            OperatorConnection connection = new OperatorConnection(member, transport);
            connections.add(connection);
            NodeId id = new NodeId(connection.call("CLUSTER", "MYID").exact());
            ids.put(member, id);
            identified.accept(member, id);
        }
        for (int i = 0; i < connections.size(); i++) {
            for (String[] claim : layout.claims(i)) {
                require(i, claim);
            }
        }
    }

    private void introduce(IntFunction<List<String[]>> introductions) throws IOException, LabStartException {
        for (int i = 0; i < connections.size(); i++) {
            for (String[] introduction : introductions.apply(i)) {
                require(i, introduction);
            }
        }
    }

    private void awaitAcquainted() throws IOException, InterruptedException, LabStartException {
        for (int i = 0; i < connections.size(); i++) {
            String nodes = connections.get(i).call("CLUSTER", "NODES").exact();
            while (!ids.values().stream().map(NodeId::value).allMatch(nodes::contains)) {
                pause("CLUSTER NODES", i, nodes);
                nodes = connections.get(i).call("CLUSTER", "NODES").exact();
            }
        }
    }

    private void require(int member, String[] command) throws IOException, LabStartException {
        NodeReply reply = connections.get(member).call(command);
        if (!reply.isOk()) {
            throw new LabStartException("Node " + layout.members().get(member).hostAndPort() + " answered "
                    + reply.complaint() + " to " + String.join(" ", command));
        }
    }

    private void replicate() throws IOException, InterruptedException, LabStartException {
        for (int i = 0; i < connections.size(); i++) {
            Optional<NodeAddress> master = layout.masterOf(i);
            if (master.isPresent()) {
                NodeId id = ids.get(master.get());
                NodeReply reply = connections.get(i).call("CLUSTER", "REPLICATE", String.valueOf(id));
                while (!reply.isOk()) {
                    pause("CLUSTER REPLICATE", i, reply.complaint());
                    reply = connections.get(i).call("CLUSTER", "REPLICATE", String.valueOf(id));
                }
            }
        }
    }

    private void awaitOk() throws IOException, InterruptedException, LabStartException {
        String knowsAll = "cluster_known_nodes:" + layout.members().size() + "\r";
        for (int i = 0; i < connections.size(); i++) {
            String info = connections.get(i).call("CLUSTER", "INFO").exact();
            while (!info.contains("cluster_state:ok") || !info.contains(knowsAll)) {
                pause("CLUSTER INFO", i, info);
                info = connections.get(i).call("CLUSTER", "INFO").exact();
            }
        }
    }

    private void pause(String what, int member, String last)
            throws IOException, InterruptedException, LabStartException {
        if (System.nanoTime() > deadlineNanos) {
            throw new LabStartException("The cluster was not formed within " + LIMIT_SECONDS + " s: node "
                    + layout.members().get(member).hostAndPort() + " last answered to " + what + ": " + last);
        }
        if (System.nanoTime() - introducedNanos > MEET_RETRY_NANOS) {
            introduce(layout::meets);
            introducedNanos = System.nanoTime();
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
}
