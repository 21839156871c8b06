package org.clusterarium.app.engine.operation.run;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.ClusterLock;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.app.engine.monitor.poll.SessionAccess;
import org.clusterarium.app.engine.monitor.survey.NodeQueries;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.LockRival;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Takes the {@link ClusterLock} for plans that need it. Views from before the lock may be outdated by the program that has just released it. All methods block.
 *
 * @param servers the reachable addresses of the members that answer; a silent one would cost a timeout
 */
public record PlanLock(WorkGateway gateway, AddressMap routes, Collection<NodeAddress> servers) {
    /** For the servers that have answered the last poll of a session. */
    static PlanLock of(SessionAccess session) {
        SessionAccess.Guide guide = session.guide();
        Collection<NodeAddress> answering =
                guide.addressesOf(node -> guide.polled().answers(node.id()));
        return new PlanLock(session.gateway(), guide.routes(), answering.isEmpty() ? guide.nodes() : answering);
    }

    /** See {@link WorkGateway#lock}. It includes the servers that join by this plan. */
    public ClusterLock take(Plan plan, boolean takesFromSilent) {
        if (!LockClaim.isNeededFor(plan)) {
            return ClusterLock.NONE;
        }
        List<Plan.PlannedNode> joining = plan.kind() == PlanKind.CREATE ? plan.nodes() : plan.newcomers();
        List<NodeAddress> all = Stream.concat(
                        servers.stream(), joining.stream().map(node -> routes.reachable(node.address())))
                .toList();
        return gateway.lock(all, ClusterLock.claimFor(plan.kind()), takesFromSilent);
    }

    /** The program that has the lock now. Only asks, so it also works for an observer. */
    public Optional<LockRival> holder() {
        return LockRival.in(NodeQueries.each(
                        Time.REAL, servers, server -> gateway.forPolling().send(server, LockRival.QUESTION)))
                .stream()
                .filter(LockRival::holds)
                .findFirst();
    }
}
