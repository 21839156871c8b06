package org.clusterarium.app.engine.operation.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerRole;
import org.clusterarium.model.check.ClusterObservation.NodeView;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Checks that masters have admitted their new replicas, where no step waits for the sync. A replica with a wrong login, or without the right to PSYNC, reports
 * the planned role and copies nothing. A master lists a replica as soon as it has accepted PSYNC, so the check does not wait for the copy.
 */
final class ReplicaLinks {
    /** A replica tries to connect once a second. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final StepIo io;
    private final Deadline deadline;

    ReplicaLinks(StepIo io) {
        this.io = io;
        deadline = io.deadline(TIMEOUT);
    }

    /** Checks the old master of a failover, and its other replicas. Those that were down before it are left out. */
    void checkFailover(NodeId former, NodeAddress successor) {
        StepContext context = io.context();
        check(
                successor,
                Stream.concat(context.now().node(former).stream(), context.now().heirsOf(former).stream())
                        .filter(ClusterNode::isUsable)
                        .map(ClusterNode::id)
                        .toList());
    }

    /** Checks the replicas that these views of a cluster show at the chosen masters. */
    void checkCluster(List<NodeView> views, Predicate<NodeId> isChosen) {
        views.stream()
                .flatMap(view -> view.topology().myself().stream())
                .filter(node -> node.masterId().filter(isChosen).isPresent())
                .collect(Collectors.groupingBy(
                        node -> node.masterId().orElseThrow(),
                        TreeMap::new,
                        Collectors.mapping(ClusterNode::id, Collectors.toList())))
                .forEach((master, replicas) -> check(io.context().addressOf(master), replicas));
    }

    /** Marks the step as not verified for each of these nodes that follows the master, but gets no link. All calls share one timeout. */
    private void check(NodeAddress master, List<NodeId> nodes) {
        List<NodeAddress> servers = nodes.stream().map(io.context()::addressOf).toList();
        List<NodeAddress> awaited = awaitedByPlan();
        List<NodeAddress> unlinked = unlinked(master, servers);
        while (!awaited.containsAll(unlinked) && !deadline.isOver()) {
            io.sleepThroughStop(io.shortPause());
            unlinked = unlinked(master, servers);
        }
        unlinked.stream()
                .filter(replica -> !awaited.contains(replica))
                .forEach(replica -> io.progress()
                        .doubt(Verification.unverified(
                                StepObstacle.NO_LINK, replica.hostAndPort(), master.hostAndPort())));
    }

    /** These replicas have a step of their own, which can be resumed after a repair. */
    private List<NodeAddress> awaitedByPlan() {
        return io.context().plan().steps().stream()
                .flatMap(
                        step -> step instanceof PlanStep.AwaitReplica wait ? Stream.of(wait.replica()) : Stream.empty())
                .map(io.context()::addressOf)
                .toList();
    }

    /** Counts the master's replicas instead of matching them, because it may list them under other addresses. */
    private List<NodeAddress> unlinked(NodeAddress master, List<NodeAddress> servers) {
        List<Optional<NodeInfo>> infos = io
                .askWithTimeout(Stream.concat(servers.stream(), Stream.of(master))
                        .map(server -> new Question(server, StepIo.INFO))
                        .toList())
                .stream()
                .map(reply -> reply.text().map(NodeInfo::parse))
                .toList();
        List<Integer> followers = IntStream.range(0, servers.size())
                .filter(i -> infos.get(i).filter(info -> follows(info, master)).isPresent())
                .boxed()
                .toList();
        int admitted = infos.getLast().map(info -> info.replicas().size()).orElse(0);
        return followers.stream()
                .filter(i -> admitted < followers.size()
                        && !infos.get(i).orElseThrow().masterLinkUp())
                .map(servers::get)
                .toList();
    }

    /** A cluster node names its master by the announced address, which may differ from ours. */
    private boolean follows(NodeInfo server, NodeAddress master) {
        return io.context().isCluster() ? !server.master() : ServerRole.follows(server, master);
    }
}
