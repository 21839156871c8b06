package org.clusterarium.app.servers.survey;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.investigate.HotKey;
import org.clusterarium.model.investigate.HotKeys;
import org.clusterarium.model.topology.NodeAddress;

/** Asks a node how often each of its keys is used. Blocks. Reads database 0, as {@code redis-cli --hotkeys} does. */
final class FrequencyScan {
    private static final String AT_ONCE = "500";
    /** Times as long as the questions took: others have the server for so much of the time. */
    private static final int REST = 4;

    private final ClusterGateway gateway;
    private final NodeAddress node;
    private final PriorityQueue<HotKey> most = new PriorityQueue<>(Comparator.comparingLong(HotKey::load));

    FrequencyScan(ClusterGateway gateway, NodeAddress node) {
        this.gateway = gateway;
        this.node = node;
    }

    /** Returns the last answer, which is an error if the node did not let us look at all keys. */
    NodeReply run(BooleanSupplier isStopped) {
        String cursor = "0";
        NodeReply answer;
        do {
            long began = System.nanoTime();
            answer = gateway.ask(node, NodeCommand.of("SCAN", cursor, "COUNT", AT_ONCE));
            if (!(answer instanceof NodeReply.Sequence page && page.items().size() == 2)) {
                return answer;
            }
            cursor = page.items().getFirst().name().orElse("0");
            rate(page.items().getLast().texts());
            LockSupport.parkNanos(REST * (System.nanoTime() - began));
        } while (!cursor.equals("0") && !isStopped.getAsBoolean());
        return answer;
    }

    private void rate(List<byte[]> names) {
        List<NodeCommand> questions = names.stream()
                .map(name -> NodeCommand.ofBytes(List.of(
                        "OBJECT".getBytes(StandardCharsets.US_ASCII),
                        "FREQ".getBytes(StandardCharsets.US_ASCII),
                        name)))
                .toList();
        List<NodeReply> frequencies =
                gateway.sendAll(node, questions).toCompletableFuture().join();
        for (int i = 0; i < frequencies.size(); i++) {
            // keys that are gone meanwhile have none
            if (frequencies.get(i) instanceof NodeReply.Whole frequency) {
                most.add(HotKey.of(node, questions.get(i).text(2), frequency.value()));
                if (most.size() > HotKeys.MOST) {
                    most.remove();
                }
            }
        }
    }

    List<HotKey> keys() {
        return new ArrayList<>(most);
    }
}
