package org.clusterarium.views.doctor;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook.Obstacle;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.views.wizard.catalog.WizardKind;

/** Chooses the buttons that tell Sentinels which master to watch. They come before those of {@link FindingActions}, because Sentinels undo what is done without them. */
final class RepointActions {
    private final ClusterTopology cluster;
    private final Optional<ClusterObservation> observation;
    private final SentinelReports sentinels;

    /** @param observation the figures of the servers; empty if none answers */
    RepointActions(ClusterTopology cluster, Optional<ClusterObservation> observation, SentinelReports sentinels) {
        this.cluster = cluster;
        this.observation = observation;
        this.sentinels = sentinels;
    }

    /** Returns empty if the finding needs another repair. */
    Optional<FindingAction> of(Finding finding) {
        return switch (finding) {
            case SentinelFinding.MasterIsReplica f ->
                watchOneOf(f.master(), namedBySentinels(f.master()))
                        .or(() -> onlyName()
                                .flatMap(name -> watchOneOf(
                                        name,
                                        runningMasters().map(ClusterNode::id).toList())));
            case SentinelFinding.Disagree f -> watchOneOf(f.master(), namedBySentinels(f.master()));
            case SentinelFinding.NameUsedTwice f -> watchOneOf(f.master(), namedBySentinels(f.master()));
            case SentinelFinding.MasterDown f
            when f.hindrance() != Obstacle.NONE && f.hindrance() != Obstacle.UNDER_WAY ->
                onlyName().flatMap(name -> adoptSuccessor(f));
            case ReplicationFinding.SplitMasters _,
                    ReplicationFinding.SeveralMasters _,
                    SentinelFinding.MasterUnwatched _ -> onlyName().flatMap(this::endRivalry);
            case SentinelFinding.QuorumLost f -> enlistIdle(f.master());
            case SentinelFinding.MajorityLost f -> enlistIdle(f.master());
            case SentinelFinding.QuorumTooHigh f -> enlistIdle(f.master());
            case SentinelFinding.Few f -> enlistIdle(f.master());
            default -> Optional.empty();
        };
    }

    /** Empty with several names, because nothing tells then to which of them a further master belongs. */
    private Optional<String> onlyName() {
        List<String> names = sentinels.masterNames();
        return names.stream()
                .filter(name -> names.size() == 1 && sentinels.leading(name).isPresent())
                .findFirst();
    }

    private List<NodeId> namedBySentinels(String name) {
        return sentinels.opinions(name).stream()
                .map(one -> AddressId.of(one.master().instance().address()))
                .toList();
    }

    /** Offers a master that a person has promoted. It may be an older one instead, so a failover keeps its button if the Sentinels know a replica. */
    private Optional<FindingAction> adoptSuccessor(SentinelFinding.MasterDown down) {
        return runningMasters()
                .filter(master -> !master.id().equals(down.server()))
                .findFirst()
                .map(master -> watch(
                        down.master(),
                        master,
                        new FindingActions(cluster, observation)
                                .of(down)
                                .filter(any -> !down.successors().isEmpty())));
    }

    /** Proposes to keep the master to which the Sentinels send clients, unless only its rival has keys. Empty if a Sentinel lists one of them as a replica, because it then decides within seconds. */
    private Optional<FindingAction> endRivalry(String name) {
        List<ClusterNode> masters = runningMasters().toList();
        if (masters.stream()
                .anyMatch(master -> sentinels.demoting(master.address()).isPresent())) {
            return Optional.empty();
        }
        List<NodeId> named = namedBySentinels(name);
        List<ClusterNode> watched =
                masters.stream().filter(master -> named.contains(master.id())).toList();
        if (watched.size() != 1) {
            return watchOneOf(name, masters.stream().map(ClusterNode::id).toList());
        }
        return masters.stream()
                .filter(master -> !watched.contains(master))
                .findFirst()
                .map(rival -> keys(watched.getFirst()) == 0 && keys(rival) > 0
                        ? watch(name, rival, Optional.of(demote(rival, Optional.empty())))
                        : demote(rival, Optional.of(watch(name, rival, Optional.empty()))));
    }

    /** A master can follow another one only after its replicas have left it. */
    private FindingAction demote(ClusterNode master, Optional<FindingAction> alternative) {
        return cluster.canFollow(master)
                ? new FindingAction.Wizard(WizardKind.REPLICATE, Optional.of(master.id()), "action.follow", alternative)
                : new FindingAction.Wizard(
                        WizardKind.REPLICATE,
                        cluster.replicasOf(master.id()).stream()
                                .map(ClusterNode::id)
                                .findFirst(),
                        "action.REPLICATE",
                        alternative);
    }

    /** The others no longer list a Sentinel that watches nothing once they have been reset, so it has no finding of its own. */
    private Optional<FindingAction> enlistIdle(String name) {
        boolean isAnyIdle = sentinels.all().stream()
                .anyMatch(one -> one.answers() && one.masters().isEmpty());
        return isAnyIdle ? Optional.of(SentinelActions.monitorAgain(name)) : Optional.empty();
    }

    /** Offers the first two running masters among or above these servers. */
    private Optional<FindingAction> watchOneOf(String name, List<NodeId> servers) {
        List<ClusterNode> masters = runningMasters()
                .filter(master -> servers.contains(master.id())
                        || servers.stream().flatMap(cluster::mastersAbove).anyMatch(master.id()::equals))
                .toList();
        Optional<FindingAction> second =
                masters.stream().skip(1).findFirst().map(master -> watch(name, master, Optional.empty()));
        return masters.stream().findFirst().map(master -> watch(name, master, second));
    }

    /** Those with the most replicas come first, and empty ones last. */
    private Stream<ClusterNode> runningMasters() {
        return cluster.masters().stream()
                .filter(ClusterNode::isUsable)
                .sorted(Comparator.comparing((ClusterNode master) -> keys(master) > 0)
                        .thenComparingInt(this::replicas)
                        .thenComparingLong(this::keys)
                        .reversed());
    }

    private int replicas(ClusterNode master) {
        return cluster.replicasOf(master.id()).size();
    }

    private long keys(ClusterNode server) {
        return observation.map(known -> known.factsOf(server.id()).keys()).orElse(0L);
    }

    private static FindingAction watch(String name, ClusterNode master, Optional<FindingAction> alternative) {
        return new FindingAction.Staged(
                picture -> SentinelPlanner.repoint(picture, name, master.id()),
                "action.monitor",
                master.address().hostAndPort(),
                alternative);
    }
}
