package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.parse.SentinelReplyParser;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/** Queries a Sentinel for the state of every master that it monitors. */
public final class SentinelReader {
    /** The first round of queries; details of each master follow in a second. */
    public static final List<NodeCommand> QUESTIONS = List.of(
            NodeCommand.of("SENTINEL", "MASTERS"),
            NodeCommand.of("SENTINEL", "MYID"),
            NodeCommand.of("INFO", "server"),
            NodeCommand.of("INFO", "sentinel"));

    private final ClusterGateway gateway;
    private final LongSupplier nowMicros;

    /** @param nowMicros the deployment's clock */
    public SentinelReader(ClusterGateway gateway, LongSupplier nowMicros) {
        this.gateway = gateway;
        this.nowMicros = nowMicros;
    }

    /** Queries a Sentinel that is reachable at its announced address. Empty if there is no answer, or it is not a Sentinel. */
    public CompletionStage<Optional<SentinelReport>> read(NodeAddress address) {
        return gateway.sendAll(address, QUESTIONS).thenCompose(replies -> report(address, address, replies));
    }

    /**
     * Queries the replicas and Sentinels of each master, and completes the report.
     *
     * @param address by which the Sentinel is known
     * @param reachableAddress the address at which it is reached
     * @param replies to {@link #QUESTIONS}
     * @return empty if it is not a Sentinel
     */
    public CompletionStage<Optional<SentinelReport>> report(
            NodeAddress address, NodeAddress reachableAddress, List<NodeReply> replies) {
        if (!(replies.getFirst() instanceof NodeReply.Array)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Map<String, Map<String, String>> masters = SentinelReplyParser.masters(replies.getFirst());
        List<NodeCommand> detailQueries = new ArrayList<>();
        for (String name : masters.keySet()) {
            detailQueries.add(NodeCommand.of("SENTINEL", "SLAVES", name));
            detailQueries.add(NodeCommand.of("SENTINEL", "SENTINELS", name));
        }
        InfoReply server = InfoReply.of(replies.get(2));
        boolean inTilt = replies.get(3).text().orElse("").contains("sentinel_tilt:1");
        CompletionStage<List<NodeReply>> answers = detailQueries.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : gateway.sendAll(reachableAddress, detailQueries);
        return answers.thenApply(details -> Optional.of(new SentinelReport(
                address,
                replies.get(1).text().filter(NodeId::isValid).map(NodeId::new),
                server.text("run_id").orElse(""),
                true,
                nowMicros.getAsLong(),
                inTilt,
                NodeInfo.of(server).version(),
                masters(masters, details))));
    }

    private static List<MasterReport> masters(Map<String, Map<String, String>> masters, List<NodeReply> details) {
        Map<String, MasterReport> reports = new TreeMap<>();
        int next = 0;
        for (Map.Entry<String, Map<String, String>> master : masters.entrySet()) {
            NodeReply replicas = details.get(next++);
            NodeReply sentinels = details.get(next++);
            try {
                reports.put(master.getKey(), SentinelReplyParser.master(master.getValue(), replicas, sentinels));
            } catch (MalformedReplyException unreadable) {
                // this master is left out until the next poll
            }
        }
        return List.copyOf(reports.values());
    }
}
