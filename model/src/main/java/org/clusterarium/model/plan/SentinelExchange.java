package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.Opinion;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/**
 * The Sentinels' part in the replacement of a host: new ones begin to watch, those on the host stop, and the others forget all that ran there.
 *
 * @param coming those that watch already get no steps
 */
record SentinelExchange(ClusterPicture picture, String host, List<NodeAddress> coming) {
    /** The Sentinels on the host, dead or alive. */
    List<NodeAddress> leaving() {
        SentinelReports reports = picture.watching().reports();
        return reports.all().stream()
                .map(SentinelReport::address)
                .filter(this::leaves)
                .toList();
    }

    private boolean leaves(NodeAddress sentinel) {
        return picture.isOn(sentinel, host) && coming.stream().noneMatch(other -> isSame(other, sentinel));
    }

    private boolean isReplaced(ClusterNode server) {
        return picture.topology().node(server.id()).isPresent()
                && picture.hostOf(server).equals(host);
    }

    private static boolean isSame(NodeAddress one, NodeAddress other) {
        return one.hostAndPort().equals(other.hostAndPort());
    }

    /**
     * @param then the servers after the failovers, with those that leave
     * @throws RefusedException if no Sentinel would be left, or a new one would need the password
     */
    List<PlanStep> steps(ClusterTopology then) {
        SentinelReports reports = picture.watching().reports();
        if (reports.masterNames().isEmpty() && !coming.isEmpty()) {
            throw new RefusedException(SentinelObstacle.NO_SENTINEL);
        }
        List<PlanStep> steps = new ArrayList<>();
        for (String name : reports.masterNames()) {
            reports.leading(name)
                    .ifPresent(leading -> steps.addAll(steps(leading.master(), reports.opinions(name), then)));
        }
        return steps;
    }

    private List<PlanStep> steps(MasterReport group, List<Opinion> opinions, ClusterTopology then) {
        ClusterNode master = masterAfter(group, then);
        List<Opinion> staying = opinions.stream()
                .filter(one -> !leaves(one.sentinel().address()))
                .toList();
        List<NodeAddress> joining = coming.stream()
                .filter(sentinel ->
                        opinions.stream().noneMatch(one -> isSame(one.sentinel().address(), sentinel)))
                .toList();
        int count = staying.size() + joining.size();
        if (count == 0) {
            throw new RefusedException(SentinelObstacle.LAST_SENTINEL, group.name());
        }
        List<PlanStep> steps = new ArrayList<>();
        for (NodeAddress sentinel : joining) {
            if (group.servers().stream()
                    .anyMatch(server ->
                            picture.factsOf(AddressId.of(server)).logins().needsPassword())) {
                throw new RefusedException(
                        SentinelObstacle.SENTINEL_NEEDS_PASSWORD, sentinel.hostAndPort(), group.name());
            }
            steps.addAll(SentinelStep.Monitor.with(group.settings(), group.name(), master.address(), sentinel));
        }
        if (leaving().isEmpty() && group.servers().stream().noneMatch(server -> picture.isOn(server, host))) {
            return steps;
        }
        staying.forEach(one -> SentinelPlanner.limitQuorum(one, count).ifPresent(steps::add));
        opinions.stream()
                .filter(one -> leaves(one.sentinel().address()))
                .forEach(one -> steps.add(
                        SentinelStep.Remove.of(one.master(), one.sentinel().address())));
        int replicas = (int) then.replicasOf(master.id()).stream()
                .filter(replica -> !isReplaced(replica)
                        && TargetLayout.isCopy(picture, replica)
                        && picture.watching().priorityOf(replica.id()) > 0)
                .count();
        Stream.concat(staying.stream().map(one -> one.sentinel().address()), joining.stream())
                .forEach(sentinel -> steps.add(new SentinelStep.Reset(group.name(), sentinel, count - 1, replicas)));
        return steps;
    }

    private ClusterNode masterAfter(MasterReport group, ClusterTopology then) {
        return group.servers().stream()
                .map(server -> then.topMaster(AddressId.of(server)))
                .flatMap(master -> then.node(master).stream())
                .filter(master -> master.isMaster() && !picture.isDown(master))
                .findFirst()
                .orElseThrow(() -> new RefusedException(SentinelObstacle.NO_RESET_NOW, group.name()));
    }
}
