package org.clusterarium.views.doctor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.catalog.WizardKind;

/** Chooses the button of each finding about Sentinels. */
final class SentinelActions {
    private static final FindingAction TABLE = new FindingAction.Page("sentinels", "");

    private final ClusterTopology cluster;
    private final Function<NodeId, Map<String, String>> settings;

    /** @param settings gives the configuration of a server, as far as it is known */
    SentinelActions(ClusterTopology cluster, Function<NodeId, Map<String, String>> settings) {
        this.cluster = cluster;
        this.settings = settings;
    }

    /** The action that repairs a finding. If that needs a change on a host, it is the table that shows which Sentinel differs. */
    FindingAction of(SentinelFinding finding) {
        return switch (finding) {
            case SentinelFinding.NoFitReplica f -> provideSuccessor(f.replicas());

            case SentinelFinding.RestartsEmpty _ -> new FindingAction.Page("configuration", "appendonly");
            case SentinelFinding.DownAfterShort _ -> new FindingAction.Page("slowlog", "");
            case SentinelFinding.ListedTwice f ->
                new FindingAction.Staged(
                        picture -> SentinelPlanner.forgetDead(picture, f.master()), "action.reset", "");
            case SentinelFinding.Dead f -> forgetDead(f.master());
            case SentinelFinding.ReplicaDown f -> forgetDead(f.master());
            case SentinelFinding.QuorumTooHigh f -> set(f.master(), "quorum", Integer.toString(f.sentinels() / 2 + 1));
            case SentinelFinding.SettingsDiffer f ->
                mostCommon(f.sentinelsByValue())
                        .map(value -> set(f.master(), f.option(), value))
                        .orElse(TABLE);
            case SentinelFinding.WithoutData f -> setPriority(f.replica(), 0);
            case SentinelFinding.RightsMissing f ->
                new FindingAction.Command(f.server(), "ACL SETUSER", f.user() + " " + f.rights());
            case SentinelFinding.Idle f -> monitorAgain(f.master());
            case SentinelFinding.NothingWatched _
            when cluster.masters().size() == 1 && cluster.masters().getFirst().isUsable() ->
                new FindingAction.Staged(
                        SentinelPlanner::monitorOnlyMaster,
                        "action.monitor",
                        cluster.masters().getFirst().address().hostAndPort());
            case SentinelFinding.WatchedTwice f ->
                new FindingAction.Staged(
                        picture -> SentinelPlanner.remove(picture, f.other()), "action.unwatch", f.other());
            case SentinelFinding.FollowsOutsider f ->
                new FindingAction.Wizard(WizardKind.REPLICATE, Optional.of(f.replica()));
            case SentinelFinding.MasterUnwatched f
            when cluster.node(f.server()).filter(cluster::canFollow).isPresent()
                    && cluster.masters().size() > 1 ->
                new FindingAction.Wizard(WizardKind.REPLICATE, Optional.of(f.server()), "action.follow");
            case SentinelFinding.Refuses f
            when !f.sentinels().isEmpty() ->
                new FindingAction.Draft(f.sentinels().getFirst(), "SENTINEL SET " + f.master() + " auth-pass", "");
            case SentinelFinding.FileUnwritable f ->
                new FindingAction.Command(f.sentinel(), "SENTINEL FLUSHCONFIG", "");
            default -> TABLE;
        };
    }

    /** Lets a replica with priority 0 take over again, or adds a replica if none is alive. */
    private FindingAction provideSuccessor(List<NodeId> replicas) {
        List<NodeId> alive = replicas.stream()
                .filter(replica ->
                        cluster.node(replica).filter(ClusterNode::isUsable).isPresent())
                .toList();
        return alive.stream()
                .filter(replica -> "0".equals(settings.apply(replica).get(ConfigurationCheck.PRIORITY)))
                .findFirst()
                .map(replica -> setPriority(replica, ClusterPicture.Watching.DEFAULT_PRIORITY))
                .orElse(alive.isEmpty() ? new FindingAction.Wizard(WizardKind.ADD_NODE, Optional.empty()) : TABLE);
    }

    static FindingAction setPriority(NodeId replica, int priority) {
        return new FindingAction.Command(replica, "CONFIG SET " + ConfigurationCheck.PRIORITY + " " + priority, "");
    }

    /** The value that more Sentinels have than any other; empty if there is a tie. */
    private static Optional<String> mostCommon(Map<String, List<NodeId>> sentinelsByValue) {
        int most = sentinelsByValue.values().stream().mapToInt(List::size).max().orElse(0);
        List<String> values = sentinelsByValue.entrySet().stream()
                .filter(entry -> entry.getValue().size() == most)
                .map(Map.Entry::getKey)
                .toList();
        return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
    }

    static FindingAction monitorAgain(String master) {
        return new FindingAction.Staged(
                picture -> SentinelPlanner.monitorAgain(picture, master), "action.monitor", master);
    }

    private static FindingAction forgetDead(String master) {
        return new FindingAction.Staged(picture -> SentinelPlanner.forgetDead(picture, master), "action.forget", "");
    }

    private static FindingAction set(String master, String option, String value) {
        return new FindingAction.Staged(
                picture -> SentinelPlanner.set(picture, master, option, value), "action.set", option + " " + value);
    }
}
