package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.plan.ClusterPicture.Watching;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaReport;
import org.clusterarium.model.topology.SentinelReports;

/** Plans failovers through the Sentinels. Bypassing them would leave clients at a server that refuses writes, and the Sentinels would change the roles again. */
final class SentinelFailover {
    private final Watching watching;
    private final String name;
    private final NodeId former;
    private final MasterReport group;
    private final List<NodeAddress> sentinels;

    private SentinelFailover(Watching watching, String name, NodeId former, MasterReport group) {
        this.watching = watching;
        this.name = name;
        this.former = former;
        this.group = group;
        this.sentinels = watching.reports().opinions(name).stream()
                // a Sentinel in TILT mode accepts a failover, but does not carry it out for up to 30 seconds
                .sorted(Comparator.comparing((SentinelReports.Opinion opinion) ->
                                opinion.master().replicas().isEmpty())
                        .thenComparing(opinion -> opinion.sentinel().inTilt()))
                .map(opinion -> opinion.sentinel().address())
                .toList();
    }

    /**
     * Creates the planner for a master; empty if no Sentinel monitors it.
     *
     * @param former the master at the time of the step; in a plan with several failovers, it may not be the current one
     * @throws RefusedException if Sentinels monitor it under two names: each would get its own failover. Also if they list a server twice
     */
    static Optional<SentinelFailover> of(ClusterPicture picture, ClusterNode former) {
        SentinelReports reports = picture.watching().reports();
        Optional<String> name = reports.nameOf(former.address());
        name.ifPresent(known -> requireOneName(
                reports,
                known,
                former.address())); // while the master is down, the Sentinels cannot be reset, and a failover is the
        // only way out
        name.filter(known -> reports.opinions(known).stream()
                        .allMatch(one -> one.master().instance().isUsable()))
                .flatMap(reports::listedTwice)
                .ifPresent(both -> {
                    throw new RefusedException(SentinelObstacle.LISTED_TWICE, both.getFirst(), both.getLast());
                });
        return name.flatMap(known -> reports.leading(known)
                .map(opinion -> new SentinelFailover(picture.watching(), known, former.id(), opinion.master())));
    }

    static void requireOneName(SentinelReports reports, String name, NodeAddress server) {
        reports.otherName(name, server).ifPresent(other -> {
            throw new RefusedException(SentinelObstacle.WATCHED_TWICE, name, other);
        });
    }

    /**
     * Refuses if no Sentinel knows a replica, as after SENTINEL RESET. They find replicas only through the master. A promotion without them is no way out: the reset has
     * also erased the Sentinels that are down, and one of those would later turn the new master back into a replica.
     */
    void requireKnown(NodeId replica) {
        if (watching.reports().opinions(name).stream()
                .allMatch(one -> one.master().replicas().isEmpty())) {
            throw new RefusedException(SentinelObstacle.REPLICAS_FORGOTTEN, replica, former);
        }
    }

    /** The replica that Sentinels would choose among some. */
    Optional<ClusterNode> successor(ClusterPicture picture, Predicate<ClusterNode> filter) {
        return Stream.concat(
                        group.promotableReplicas().stream().map(ReplicaReport::instance), Stream.of(group.instance()))
                .map(SentinelFailover::idOf)
                .filter(id -> !id.equals(former))
                .flatMap(id -> picture.topology().node(id).stream())
                .filter(filter)
                .findFirst();
    }

    /**
     * Lets the Sentinels choose the replica. That is faster, because they need ten seconds to read a changed priority.
     *
     * @param expected the replica that they would choose now
     */
    List<PlanStep> promoteAny(NodeId expected, FailoverMode mode) {
        return List.of(failOver(expected, mode, !isFirstChoice(expected)));
    }

    private PlanStep failOver(NodeId replica, FailoverMode mode, boolean allowsAnyReplica) {
        return new SentinelStep.FailOver(
                name, replica, former, mode, watching.priorityOf(former), allowsAnyReplica, sentinels);
    }

    /** Promotes a specific replica. If it is not the Sentinels' first choice, priorities are changed first and restored afterwards. */
    List<PlanStep> promote(NodeId replica, FailoverMode mode) {
        List<SentinelStep.Prefer> preferences = isFirstChoice(replica) ? List.of() : priorityChanges(replica);
        List<PlanStep> steps = new ArrayList<>(preferences);
        steps.add(failOver(replica, mode, false));
        for (SentinelStep.Prefer preference : preferences) {
            steps.add(preference.reversed());
        }
        return steps;
    }

    /** Whether the replica alone has the best priority. With equal priorities the replication offset decides, which changes all the time. */
    private boolean isFirstChoice(NodeId replica) {
        List<ReplicaReport> successors = group.promotableReplicas();
        return idOf(group.instance()).equals(former)
                && !successors.isEmpty()
                && idOf(successors.getFirst().instance()).equals(replica)
                && (successors.size() == 1
                        || successors.getFirst().priority() < successors.get(1).priority());
    }

    /** Returns the steps that give the chosen replica the best priority, and demote all other servers that have it. */
    private List<SentinelStep.Prefer> priorityChanges(NodeId chosen) {
        Map<NodeId, Integer> priorities = new LinkedHashMap<>();
        NodeId master = idOf(group.instance());
        priorities.put(master, watching.priorityOf(master));
        group.replicas().forEach(replica -> priorities.put(idOf(replica.instance()), replica.priority()));
        // a server that joins by the same plan
        priorities.putIfAbsent(chosen, watching.priorityOf(chosen));
        priorities.remove(former);
        List<SentinelStep.Prefer> preferences = new ArrayList<>();
        priorities.forEach((server, priority) -> {
            boolean isChosen = server.equals(chosen);
            boolean isFirst = priority == SentinelStep.FIRST_CHOICE;
            if (isChosen != isFirst) {
                int wanted = isChosen ? SentinelStep.FIRST_CHOICE : SentinelStep.FIRST_CHOICE + 1;
                preferences.add(new SentinelStep.Prefer(name, server, wanted, priority, false, sentinels));
            }
        });
        return preferences;
    }

    private static NodeId idOf(InstanceReport server) {
        return AddressId.of(server.address());
    }
}
