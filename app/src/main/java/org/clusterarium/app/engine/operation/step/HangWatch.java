package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Pacing;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;

/**
 * The gateway of one attempt at an operation. It stops waiting for an end of a move that hangs, once the cluster has given it up.
 *
 * <p>A target ignores gossip about slots that it imports, and may serve no key while it assigns them to a failed master.
 * So the move must end without the timeout of each request, and go on with the successor.
 */
final class HangWatch implements ClusterGateway {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final NodeReply GIVEN_UP = new NodeReply.Unreachable("no answer in time", TroubleKind.NO_ANSWER);

    private final ClusterGateway gateway;
    private final Map<String, Requests> ends = new ConcurrentHashMap<>();

    /** The requests to one node. The threads of the connections change it too. */
    private static final class Requests {
        private final Set<CompletionStage<?>> pending = ConcurrentHashMap.newKeySet();
        private volatile boolean hasTimedOut;
        private volatile boolean isGivenUp;
    }

    HangWatch(ClusterGateway gateway) {
        this.gateway = gateway;
    }

    /** Watches both ends of a move until it has ended. Asks only when a reply is late. For the runner's thread. */
    void watch(StepContext context, SlotMove move, Future<?> ended) {
        watch(context, move, move.source(), ended);
        watch(context, move, move.target(), ended);
    }

    private void watch(StepContext context, SlotMove move, NodeId node, Future<?> ended) {
        Requests end = ends.computeIfAbsent(context.addressOf(node).hostAndPort(), first -> new Requests());
        Set<CompletionStage<?>> earlier = Set.copyOf(end.pending);
        Runnable look = () -> {
            if (ended.isDone()) {
                return;
            }
            boolean isLate = !Collections.disjoint(earlier, end.pending);
            CompletionStage<?> judged =
                    isLate ? askOtherEnd(context, move, node, end) : CompletableFuture.completedStage(null);
            judged.thenRunAsync(() -> watch(context, move, node, ended), context.inbox());
        };
        context.time().after(INTERVAL, () -> context.inbox().execute(look));
    }

    private CompletionStage<Void> askOtherEnd(StepContext context, SlotMove move, NodeId node, Requests end) {
        boolean isSource = node.equals(move.source());
        NodeAddress other = context.addressOf(isSource ? move.target() : move.source());
        return gateway.send(other, ServerQuery.VIEW).thenAccept(reply -> {
            for (NodeView view : ServerQuery.views(List.of(reply))) {
                // without a successor it gets its full time, because it may only be busy with a big key
                boolean isHopeless = context.isReplaced(node, view.topology()) || isSource && end.hasTimedOut;
                if (isHopeless && hasFailed(node, view.topology())) {
                    end.isGivenUp = true;
                    gateway.abort(context.addressOf(node));
                }
            }
        });
    }

    static boolean hasFailed(NodeId node, ClusterTopology view) {
        return view.node(node).filter(entry -> entry.has(NodeFlag.FAIL)).isPresent();
    }

    /** Whether this gateway no longer waits for a node. */
    boolean isGivenUp(NodeAddress node) {
        Requests end = ends.get(node.hostAndPort());
        return end != null && end.isGivenUp;
    }

    private CompletionStage<List<NodeReply>> watched(
            NodeAddress node, int replies, Supplier<CompletionStage<List<NodeReply>>> send) {
        Requests end = ends.get(node.hostAndPort());
        if (end == null) {
            return send.get();
        } else if (end.isGivenUp) {
            return CompletableFuture.completedStage(Collections.nCopies(replies, GIVEN_UP));
        }
        CompletionStage<List<NodeReply>> sent = send.get();
        end.pending.add(sent);
        return sent.whenComplete((answers, failure) -> {
            end.pending.remove(sent);
            end.hasTimedOut = answers != null
                    && !answers.isEmpty()
                    && answers.getLast() instanceof NodeReply.Unreachable silence
                    && MigrateCommand.isTimeout(silence);
        });
    }

    @Override
    public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
        return watched(node, 1, () -> gateway.send(node, command).thenApply(List::of))
                .thenApply(List::getFirst);
    }

    @Override
    public CompletionStage<List<NodeReply>> sendAll(NodeAddress node, List<NodeCommand> commands) {
        return watched(node, commands.size(), () -> gateway.sendAll(node, commands));
    }

    @Override
    public CompletionStage<List<NodeReply>> sendPaced(NodeAddress node, List<List<NodeCommand>> groups, Pacing pacing) {
        return watched(node, groups.getFirst().size(), () -> gateway.sendPaced(node, groups, pacing));
    }

    @Override
    public CompletionStage<Long> roundTripMicros(NodeAddress node) {
        return gateway.roundTripMicros(node);
    }

    @Override
    public CompletionStage<NodeReply> sendOnSeparateConnection(NodeAddress node, NodeCommand question) {
        return gateway.sendOnSeparateConnection(node, question);
    }

    @Override
    public void reconnect(NodeAddress node) {
        gateway.reconnect(node);
    }

    @Override
    public int maxPipeline() {
        return gateway.maxPipeline();
    }

    @Override
    public ConnectionMode mode() {
        return gateway.mode();
    }

    @Override
    public void close() {
        gateway.close();
    }
}
