package org.clusterarium.model.observe;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ClusterGateway.OwnCommands;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.loss.Reading;
import org.clusterarium.model.parse.ClusterInfo;
import org.clusterarium.model.parse.ClusterNodesParser.KnownNodeLines;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Shape;

/** Polls one node with one pipelined request, and detects whether it belongs to a cluster. If the user may not run a command, it falls back to a less detailed one. */
public final class NodeReader {
    /** Part of the error with which a server outside a cluster replies to CLUSTER commands. */
    public static final String CLUSTER_DISABLED = "cluster support disabled";

    private static final List<NodeCommand> QUESTIONS =
            List.of(NodeCommand.of("CLUSTER", "NODES"), NodeCommand.of("CLUSTER", "INFO"), NodeCommand.of("INFO"));
    private static final NodeCommand FIGURES = QUESTIONS.get(2);
    /** Servers before 7.0 take only one name of a section. */
    private static final NodeCommand FIGURES_WITH_COMMANDS = NodeCommand.of("INFO", "all");
    /** A move pauses between its parts, so it counts as going on for this long after its last key. */
    private static final long MOVE_GAP_MICROS = 5_000_000;

    private static final double MICROS_PER_SECOND = 1_000_000;

    /** Between two polls that follow each other at once, a single command would look like hundreds per second. */
    private static final long MIN_RATE_MICROS = 80_000;

    private final ClusterGateway gateway;
    private final LongSupplier nowMicros;
    private final Context context;
    private final WriteSettings settings;
    private final Map<NodeAddress, TroubleKind> troubles = new ConcurrentHashMap<>();
    private final KnownNodeLines lines = new KnownNodeLines();
    private final Map<NodeAddress, RateBase> rateBases = new ConcurrentHashMap<>();
    private final RatesDuringMoves duringMoves = new RatesDuringMoves();
    private final WriteReadings writes = new WriteReadings();
    private volatile long movingUntilMicros = Long.MIN_VALUE;

    /**
     * The poll from which the next rate of a node is measured.
     *
     * @param ours the commands that this program had sent to the node by then
     * @param asked the commands of the polls since then
     * @param rate as it was then
     */
    private record RateBase(long timeMicros, NodeInfo info, OwnCommands ours, int asked, double rate) {}

    /** Address lookups and error reporting, provided by the caller. */
    public interface Context {
        /** Returns the announced address of a server outside a cluster, given the address at which it is reached. */
        NodeAddress announced(NodeAddress reachable);

        /** The IP text of a host; the host itself if it is unknown. */
        String ipText(String host);

        /**
         * Called for every node that gave no readable answer.
         *
         * @param failure caused by a {@link MalformedReplyException} if its reply was malformed
         */
        void failed(NodeAddress node, Throwable failure);
    }

    /** @param nowMicros the deployment's clock */
    public NodeReader(ClusterGateway gateway, LongSupplier nowMicros, Context context) {
        this.gateway = gateway;
        this.nowMicros = nowMicros;
        this.context = context;
        settings = new WriteSettings(gateway);
    }

    /**
     * Polls a node. The stage never fails: the result is empty if there is no reply, an error or a malformed reply.
     *
     * @param before the last observation of the node, for rates
     */
    public CompletionStage<Optional<NodeObservation>> read(NodeAddress address, Optional<NodeObservation> before) {
        long askedMicros = nowMicros.getAsLong();
        // pipelined, so that a hanging server costs only one timeout
        return gateway.sendAll(address, List.of(QUESTIONS.get(0), QUESTIONS.get(1), figuresQuestion(address)))
                .thenCompose(
                        replies -> settings.refresh(replies.get(2), address).thenApply(any -> replies))
                .thenCompose(replies -> observation(address, replies, before, askedMicros))
                .thenCompose(found -> {
                    found.ifPresent(observation -> gateway.reportListing(address, observation.listing()));
                    ClusterTopology view = found.map(NodeObservation::view).orElse(ClusterTopology.EMPTY);
                    return gateway.learnEndpoints(address, view).thenApply(_ -> found);
                })
                .exceptionally(failure -> reportFailure(address, failure));
    }

    /**
     * Polls a cluster member with INFO only, or in full if it has restarted or changed its role since. The stage never fails.
     *
     * @param before the last observation of the node
     */
    public CompletionStage<Optional<NodeObservation>> readFigures(NodeAddress address, NodeObservation before) {
        long askedMicros = nowMicros.getAsLong();
        return gateway.send(address, figuresQuestion(address))
                .thenCompose(reply -> settings.refresh(reply, address)
                        .thenCompose(any -> figures(address, reply, before, askedMicros)))
                .exceptionally(failure -> reportFailure(address, failure));
    }

    /** Whether the last {@link #read} of this address could make no connection. */
    public boolean wasUnreached(NodeAddress address) {
        return troubles.getOrDefault(address, TroubleKind.OTHER).isUnreached();
    }

    /** Whether the connection of the last {@link #read} of this address was closed before the answer came. */
    public boolean wasDisconnected(NodeAddress address) {
        return troubles.get(address) == TroubleKind.LOST;
    }

    private CompletionStage<Optional<NodeObservation>> figures(
            NodeAddress address, NodeReply reply, NodeObservation before, long askedMicros) {
        long now = nowMicros.getAsLong();
        if (isDenied(reply)) {
            // INFO is denied, but the node is alive
            return CompletableFuture.completedFuture(
                    Optional.of(before.withFigures(now, before.info(), before.opsPerSecond())));
        }
        if (!(reply instanceof NodeReply.Text text)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        InfoReply figures = settings.addTo(InfoReply.parse(text.utf8()), address);
        NodeInfo info = NodeInfo.of(figures);
        boolean hasRestartedOrChangedRole = info.master() != before.info().master()
                || !info.runId().equals(before.info().runId())
                || info.commandsProcessed() < before.info().commandsProcessed();
        return hasRestartedOrChangedRole
                ? read(address, Optional.of(before))
                : CompletableFuture.completedFuture(Optional.of(
                        before.withFigures(now, info, opsPerSecond(address, figures, info, now, Optional.of(before), 1))
                                .withWrites(writes.read(address, figures, askedMicros, now))));
    }

    private CompletionStage<Optional<NodeObservation>> observation(
            NodeAddress address, List<NodeReply> replies, Optional<NodeObservation> before, long askedMicros) {
        NodeReply nodes = replies.get(0);
        NodeReply cluster = replies.get(1);
        NodeReply info = replies.get(2);
        troubles.put(
                address,
                nodes instanceof NodeReply.Unreachable lost
                        ? lost.kind()
                        : info instanceof NodeReply.Unreachable lost ? lost.kind() : TroubleKind.OTHER);
        boolean unreachable = Stream.of(nodes, cluster, info).anyMatch(reply -> !reply.answered());
        boolean hasUnusableInfo = !(info instanceof NodeReply.Text) && !isDenied(info);
        if (unreachable || hasUnusableInfo) {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        InfoReply figures = settings.addTo(InfoReply.of(info), address);
        Optional<Reading> reading = writes.read(address, figures, askedMicros, nowMicros.getAsLong());
        return observe(address, nodes, cluster, figures, before)
                .thenApply(found -> found.map(one -> one.withWrites(reading)));
    }

    private CompletionStage<Optional<NodeObservation>> observe(
            NodeAddress address,
            NodeReply nodes,
            NodeReply cluster,
            InfoReply figures,
            Optional<NodeObservation> before) {
        if (nodes instanceof NodeReply.Text text) {
            ClusterTopology view = lines.parse(text.utf8());
            return CompletableFuture.completedFuture(
                    Optional.of(observeClusterNode(address, view, cluster, figures, before)));
        }
        // if CLUSTER is unknown, trust cluster_enabled in INFO: some managed services and operators block CLUSTER.
        // A Sentinel lacks the command too, but has no such field
        boolean isBlocked = nodes instanceof NodeReply.Error
                && !isDenied(nodes)
                && figures.number("cluster_enabled").orElse(1) == 0;
        if (isBlocked
                || nodes instanceof NodeReply.Error failure && failure.message().contains(CLUSTER_DISABLED)) {
            return CompletableFuture.completedFuture(Optional.of(observeServer(address, figures, before)));
        }
        if (!isDenied(nodes)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return new RestrictedView(gateway, address)
                .read()
                .thenApply(view -> view.map(known -> observeClusterNode(address, known, cluster, figures, before)));
    }

    private NodeObservation observeClusterNode(
            NodeAddress address,
            ClusterTopology view,
            NodeReply cluster,
            InfoReply figures,
            Optional<NodeObservation> before) {
        NodeInfo info = NodeInfo.of(figures);
        long now = nowMicros.getAsLong();
        ClusterInfo state =
                cluster instanceof NodeReply.Text text ? ClusterInfo.parse(text.utf8()) : RestrictedView.stateOf(view);
        return new NodeObservation(
                address,
                now,
                withOwnAddress(withShape(view, info, state), address),
                info,
                state,
                opsPerSecond(address, figures, info, now, before, QUESTIONS.size()));
    }

    /** CLUSTER NODES looks the same, however the nodes decide on their roles. */
    private static ClusterTopology withShape(ClusterTopology view, NodeInfo info, ClusterInfo state) {
        if (info.platform().isOtherProduct()) {
            return new ClusterTopology(Shape.CONTROLLED, view.nodes());
        }
        return state.usesRaft() ? new ClusterTopology(Shape.RAFT, view.nodes()) : view;
    }

    /** Fills in the address of a node that has never met another and so does not know its own. It must be an IP address, as CLUSTER MEET accepts no names. */
    private ClusterTopology withOwnAddress(ClusterTopology view, NodeAddress address) {
        if (view.nodes().size() != 1 || !view.nodes().get(0).address().host().isEmpty()) {
            return view;
        }
        ClusterNode alone = view.nodes().get(0);
        String host = context.ipText(context.announced(address).host());
        return view.with(List.of(alone.at(
                new NodeAddress(host, alone.address().port(), alone.address().busPort()))));
    }

    private NodeObservation observeServer(NodeAddress address, InfoReply figures, Optional<NodeObservation> before) {
        NodeInfo info = NodeInfo.of(figures);
        ReplicationView view = new ReplicationView(context.announced(address), info, figures);
        long now = nowMicros.getAsLong();
        double ops = opsPerSecond(address, figures, info, now, before, QUESTIONS.size());
        return NodeObservation.ofServer(address, now, view, info, ops);
    }

    private static boolean isDenied(NodeReply reply) {
        return reply instanceof NodeReply.Error failure && failure.code().equals("NOPERM");
    }

    private Optional<NodeObservation> reportFailure(NodeAddress address, Throwable failure) {
        context.failed(address, failure);
        return Optional.empty();
    }

    /**
     * Computes the rate of client commands. Excludes this program's commands, which would dominate an idle cluster, and replicated writes, which would count twice.
     *
     * @param asked number of commands in this poll; used where the gateway does not count
     */
    private double opsPerSecond(
            NodeAddress address,
            InfoReply figures,
            NodeInfo info,
            long now,
            Optional<NodeObservation> before,
            int asked) {
        OwnCommands ours = gateway.ownCommands(address);
        RateBase base = before.map(last -> rateBase(address, last, ours)).orElse(null);
        if (base != null && now - base.timeMicros() < MIN_RATE_MICROS) {
            // keep the base: during an operation, every poll can follow the last one this soon
            rateBases.put(
                    address,
                    new RateBase(base.timeMicros(), base.info(), base.ours(), base.asked() + asked, base.rate()));
            return base.rate();
        }
        double besideMove = duringMoves.next(address, figures, now);
        double rate = info.master() ? info.opsPerSecond() : Double.NaN;
        if (base != null) {
            NodeInfo last = base.info();
            double commands = info.commandsProcessed()
                    - last.commandsProcessed()
                    - Math.max(base.asked() + asked, ours.since(base.ours()));
            if (Double.isNaN(commands) && ours.byServers() == base.ours().byServers()) {
                commands = besideMove * (now - base.timeMicros()) / MICROS_PER_SECOND;
            }
            double byClients = info.master() ? commands : Math.min(commands, info.keysRead() - last.keysRead());
            rate = Math.max(0, byClients * MICROS_PER_SECOND / (now - base.timeMicros()));
        }
        rateBases.put(address, new RateBase(now, info, ours, 0, rate));
        return rate;
    }

    /** Asks for the statistics of commands only while keys move or writes may get lost, because they make the reply much longer. */
    private NodeCommand figuresQuestion(NodeAddress address) {
        RateBase base = rateBases.get(address);
        long now = nowMicros.getAsLong();
        if (base != null && Double.isNaN(gateway.ownCommands(address).since(base.ours()))) {
            movingUntilMicros = now + MOVE_GAP_MICROS;
        }
        return now < movingUntilMicros || writes.needsCounts(address, now) ? FIGURES_WITH_COMMANDS : FIGURES;
    }

    /** The last poll, or an earlier one if the polls since have followed it too soon for a rate. */
    private RateBase rateBase(NodeAddress address, NodeObservation last, OwnCommands ours) {
        RateBase kept = rateBases.get(address);
        return kept != null && kept.asked() > 0
                ? kept
                : new RateBase(
                        last.timeMicros(), last.info(), kept == null ? ours : kept.ours(), 0, last.opsPerSecond());
    }
}
