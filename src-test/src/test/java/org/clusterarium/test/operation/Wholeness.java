package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.testservers.Await;

/** What must be true of a cluster when an operation is over, however often it was interrupted. */
final class Wholeness {
    private static final int TIMEOUT_SECONDS = 20;
    private static final int LOG_LINES = 60;

    private final List<CliNode> nodes;
    private final String password;
    private final int databases;

    Wholeness(List<CliNode> nodes, String password) {
        this(nodes, password, 1);
    }

    /** @param databases that hold keys, from 0 on */
    Wholeness(List<CliNode> nodes, String password, int databases) {
        this.nodes = List.copyOf(nodes);
        this.password = password;
        this.databases = databases;
    }

    /** All nodes agree who owns which slot, all slots are covered, none is open; no key is lost, or lies with somebody else than its owner. */
    void of(RememberingWriter writer) throws IOException {
        allAgree();
        writer.verify(this::everyKeyIsWithItsOwnerOnly);
    }

    /** The same with values of every type. */
    void of(MirroredWriter writer) throws IOException {
        allAgree();
        writer.verify(this::everyKeyIsWithItsOwnerOnly);
    }

    void allAgree() {
        Await.until("all nodes agree, and nothing is open", TIMEOUT_SECONDS, this::agree, this::evidence);
    }

    private boolean agree() {
        List<ClusterTopology> views = nodes.stream().map(this::view).toList();
        boolean same =
                views.stream().map(DeploymentIdentity::slotMapHash).distinct().count() == 1;
        boolean closed = views.stream()
                .flatMap(view -> view.nodes().stream())
                .allMatch(node -> node.openSlots().isEmpty());
        int covered = views.getFirst().masters().stream()
                .mapToInt(node -> node.slots().size())
                .sum();
        return same && closed && covered == HashSlot.COUNT;
    }

    private ClusterTopology view(CliNode node) {
        return ClusterNodesParser.parse((String) call(node, "CLUSTER", "NODES"));
    }

    /** How many slots the node says that it owns. */
    int slotsOf(CliNode node) {
        return myself(node).slots().size();
    }

    private ClusterNode myself(CliNode node) {
        return view(node).nodes().stream()
                .filter(known -> known.has(NodeFlag.MYSELF))
                .findFirst()
                .orElseThrow();
    }

    private void everyKeyIsWithItsOwnerOnly(int keys) throws IOException {
        Set<String> seen = new TreeSet<>();
        for (CliNode node : nodes) {
            ClusterNode self = myself(node);
            for (int database = 0; self.isMaster() && database < databases; database++) {
                for (String name : keys(node, database)) {
                    assertThat(self.slots().contains(HashSlot.of(name.getBytes(StandardCharsets.ISO_8859_1))))
                            .as(name + " at " + node.address())
                            .isTrue();
                    assertThat(seen.add(database + "/" + name))
                            .as(name + " twice")
                            .isTrue();
                }
            }
        }
        assertThat(seen).as("keys").hasSize(keys);
    }

    private List<String> keys(CliNode node, int database) throws IOException {
        try (RespClient client = new RespClient(node.port(), password)) {
            client.select(database);
            return ((List<?>) client.call("KEYS", "*"))
                    .stream().map(String.class::cast).toList();
        }
    }

    private Object call(CliNode node, String... command) {
        try (RespClient client = new RespClient(node.port(), password)) {
            return client.call(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String told(CliNode node) {
        try {
            return (String) call(node, "CLUSTER", "NODES");
        } catch (UncheckedIOException silent) {
            return "no answer: " + silent.getMessage();
        }
    }

    /** How each node sees the cluster. */
    String evidence() {
        List<String> all = new ArrayList<>();
        for (CliNode node : nodes) {
            all.add(node.address() + "\n" + told(node));
            List<String> log = node.log().lines().toList();
            all.addAll(log.subList(Math.max(0, log.size() - LOG_LINES), log.size()));
        }
        return all.stream().collect(Collectors.joining("\n"));
    }
}
