package org.clusterarium.views.doctor;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.ConfigurationCheck;
import org.clusterarium.model.check.ConfigurationFinding;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.PlacementFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.check.ServiceFinding;
import org.clusterarium.model.check.ShardLoads;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.LayoutPlanner;
import org.clusterarium.model.plan.RivalMasters;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.words.FindingSubjects;

/**
 * Chooses the button of each finding on any servers. {@link LabRepairs} has those of labs. A finding has none if it ends by itself, if the repair plan covers it, or if
 * its repair needs access to a host or the network.
 */
final class FindingActions {
    private final ClusterTopology cluster;
    private final Optional<ClusterObservation> observation;

    /** @param observation the figures and settings of the servers; empty if none answers */
    FindingActions(ClusterTopology cluster, Optional<ClusterObservation> observation) {
        this.cluster = cluster;
        this.observation = observation;
    }

    /** The action that repairs a finding; empty if the window has none. */
    Optional<FindingAction> of(Finding finding) {
        return switch (finding) {
            case SentinelFinding.MasterDown f
            when f.hindrance() == FailoverOutlook.Obstacle.NO_DATA
                    && !f.successors().isEmpty() ->
                Optional.of(SentinelActions.setPriority(f.successors().getFirst(), 0));
            case SentinelFinding.MasterDown f -> failOver(f.server());
            case SentinelFinding.MasterIsReplica f when f.actual().equals(f.server()) -> promoteNewest(f.server());
            case SentinelFinding.NoFitReplica _ when moveStranded().isPresent() -> moveStranded();
            case PlacementFinding.MasterWithoutReplica _ when moveStranded().isPresent() -> moveStranded();
            case PlacementFinding f
            when LayoutPlanner.repairs(f, cluster) -> openWizard(WizardKind.SPREAD, Optional.empty());
            case SentinelFinding f -> Optional.of(new SentinelActions(cluster, this::settings).of(f));
            case SlotFinding f -> ofSlots(f);
            case MembershipFinding f -> ofMembers(f);
            case ReplicationFinding f -> ofReplication(f);
            case PlacementFinding f -> ofPlacement(f);
            case ServiceFinding f -> ofService(f);
            case ConfigurationFinding f -> ofConfiguration(f);
        };
    }

    private Optional<FindingAction> ofSlots(SlotFinding finding) {
        return switch (finding) {
            // a master that answers again gets its slots back within seconds
            case SlotFinding.SlotsOfFailedOwner f when answers(f.owner()) -> failOver(f.owner());
            case SlotFinding.SlotsOfFailedOwner f -> failOverOrGiveUp(f.owner());
            case SlotFinding.SlotsOfLostOwner f -> failOverOrGiveUp(f.owner());
            case SlotFinding.MigrationTargetLost f ->
                Optional.of(answers(f.target()) ? new FindingAction.Repair() : FindingAction.Fix.GIVE_UP_SLOTS);
            case SlotFinding.StrayKeys _, SlotFinding.KeysStranded _, SlotFinding.KeysHidden _ ->
                Optional.of(FindingAction.Fix.BRING_BACK_KEYS);
            case SlotFinding.SlotsWithoutOwner _ when isUnformed() -> openWizard(WizardKind.CREATE, Optional.empty());
            case SlotFinding.CopiesHidden _ -> Optional.of(FindingAction.Fix.DELETE_COPIES);
            case SlotFinding.ReplicaEpochOld f -> failOver(f.master());
            case SlotFinding.ImportRepeats f -> send(f.node(), "CLUSTER MIGRATION CANCEL", "ID " + f.task());
            default -> Optional.empty();
        };
    }

    /** Whether no server has a slot or knows another, so that there is no cluster to repair yet. */
    private boolean isUnformed() {
        return cluster.assignedSlots().isEmpty()
                && observation.stream()
                        .flatMap(known -> known.views().stream())
                        .allMatch(view -> view.topology().nodes().size() == 1);
    }

    private Optional<FindingAction> ofMembers(MembershipFinding finding) {
        return switch (finding) {
            case MembershipFinding.MasterSilent f -> failOver(f.master());
            case MembershipFinding.NoMajority f ->
                f.lost().stream().flatMap(master -> failOver(master).stream()).findFirst();
            case MembershipFinding.NodeFailed f when hasStrandedReplica(f.node()) -> moveReplicaOf(f.node());
            case MembershipFinding.NodeFailed f
            when !cluster.has(Capability.BUS)
                    && cluster.masters().stream().map(ClusterNode::id).toList().equals(List.of(f.node())) ->
                failOver(f.node());
            case MembershipFinding.NodeFailed f
            when cluster.slotsOf(f.node()).isEmpty() -> openWizard(WizardKind.REMOVE_NODE, Optional.of(f.node()));
            case MembershipFinding.NotAsked _ -> showPage("connection");
            case MembershipFinding.SlowNode _ -> showPage("slowlog");
            case MembershipFinding.BusPortClosed _,
                    MembershipFinding.AddressShared _,
                    MembershipFinding.EndpointFails _,
                    MembershipFinding.LoopbackAnnounced _ -> configure("cluster-announce");
            case MembershipFinding.HostnamesMissing f ->
                f.nodes().stream().findFirst().flatMap(node -> draft(node, "CONFIG SET cluster-announce-hostname", ""));
            default -> Optional.empty();
        };
    }

    private Optional<FindingAction> ofReplication(ReplicationFinding finding) {
        return switch (finding) {
            case ReplicationFinding.ReplicationLoop f ->
                openWizard(WizardKind.REPLICATE, f.replicas().stream().findFirst());
            case ReplicationFinding.ReplicaLinkDown f -> shortenChain(f.replica());
            case ReplicationFinding.SplitMasters f -> demoteOneMaster(f.masters());
            case ReplicationFinding.SeveralMasters f -> demoteOneMaster(f.masters());
            case ReplicationFinding.ReplicaEmptied f -> failOver(f.master());
            case ReplicationFinding.LastCopy f
            when observation
                    .filter(known -> known.facts().containsKey(f.holder()))
                    .isPresent() -> send(f.holder(), "BGSAVE", "");
            case ReplicationFinding.ReplicaAclRefuses f ->
                permit(f.replica(), f.refusesWrites() ? "+@write ~*" : "+@read ~*");
            case ReplicationFinding.MasterLacksUsers f -> createUser(f.master(), f.users());
            case ReplicationFinding.PasswordsDiffer f -> createUser(f.server(), f.users());
            case ReplicationFinding.NoAutomaticFailover _ -> Optional.of(new FindingAction.AddSentinelAddresses());
            case ReplicationFinding.MasterLostKeys _ -> showPage("history");
            case ReplicationFinding.MayRetakeSlots f
            when cluster.slotsOf(f.node()).isEmpty() -> openWizard(WizardKind.REMOVE_NODE, Optional.of(f.node()));
            case ReplicationFinding.ReplicaMissing _ -> openWizard(WizardKind.ADD_NODE, Optional.empty());
            case ReplicationFinding.ReplicaLacksKeys f -> openWizard(WizardKind.REMOVE_NODE, Optional.of(f.replica()));
            case ReplicationFinding.ReplicaSendsNoAck f -> openWizard(WizardKind.REMOVE_NODE, Optional.of(f.replica()));
            case ReplicationFinding.ReplicaTooSmall _ -> configure("maxmemory");
            case ReplicationFinding.ReplicaNeedsReplicas _ -> configure("min-replicas-to-write");
            case ReplicationFinding.ReplicaDropsWrites _ -> configure("proto-max-bulk-len");
            case ReplicationFinding.BufferBelowBacklog f -> configure(f.option());
            case ReplicationFinding.BacklogFillsMemory _ -> configure("repl-backlog-size");
            case ReplicationFinding.CopyRepeats f when f.remedy() != Finding.Remedy.FIX -> configure("repl-");
            // a plan must not hold a password
            case ReplicationFinding.ReplicaLoginRefused f -> draft(f.node(), "CONFIG SET masterauth", "");
            case ReplicationFinding.ReplicaLacksUsers f -> createUser(f.replica(), f.users());
            default -> Optional.empty();
        };
    }

    private Optional<FindingAction> ofPlacement(PlacementFinding finding) {
        return switch (finding) {
            case PlacementFinding.MasterWithoutReplica f
            when cluster.replicasOf(f.master()).stream()
                    .anyMatch(replica -> replica.isUsable() && replica.has(NodeFlag.NOFAILOVER)) ->
                configure("cluster-replica-no-failover");
            case PlacementFinding.MasterWithoutReplica f ->
                cluster.replicasOf(f.master()).stream()
                        .flatMap(middle -> cluster.replicasOf(middle.id()).stream())
                        .flatMap(replica -> shortenChain(replica.id()).stream())
                        .findFirst()
                        .or(() -> addReplica(f.master()));
            case PlacementFinding.ShardLarger _ ->
                Optional.of(new FindingAction.Rebalance(ClusterPicture.Measure.BYTES, Optional.empty()));
            case PlacementFinding.ShardBusier _ ->
                Optional.of(new FindingAction.Rebalance(ClusterPicture.Measure.TRAFFIC, Optional.empty()));
            case PlacementFinding.SlotsUneven _ -> openWizard(WizardKind.REBALANCE, Optional.empty());
            case PlacementFinding.FewMasters _
            when cluster.masters().stream()
                    .anyMatch(master -> master.isUsable() && master.slots().isEmpty()) ->
                openWizard(WizardKind.REBALANCE, Optional.empty());
            case PlacementFinding.FewMasters _ -> Optional.of(FindingAction.Wizard.ADD_MASTER);
            case PlacementFinding.ZoneUnknown _ -> Optional.empty();
            case PlacementFinding.ReplicasInZoneOfMaster f -> moveReplicaOf(f.master());
            case PlacementFinding.OneHost _, PlacementFinding.OneZone _ ->
                openWizard(WizardKind.ADD_NODE, Optional.empty());
            case PlacementFinding.MajorityOnOneHost _, PlacementFinding.MajorityInOneZone _ ->
                openWizard(WizardKind.FAILOVER, Optional.empty());
            case PlacementFinding.ReplicasOnHostOfMaster f -> moveReplicaOf(f.master());
            case PlacementFinding.ReplicaOfNoMaster _,
                    PlacementFinding.ReplicaBesideMaster _,
                    PlacementFinding.ReplicasShareHost _ ->
                moveReplica(FindingSubjects.nodes(finding).stream().findFirst());
        };
    }

    private Optional<FindingAction> ofService(ServiceFinding finding) {
        return switch (finding) {
            case ServiceFinding.NoMaster f ->
                replaceMaster(f.servers())
                        .or(() -> cluster.masters().isEmpty()
                                ? cluster.replicationLoop().stream().findFirst().flatMap(this::promoteNewest)
                                : Optional.empty());
            case ServiceFinding.MemoryAlmostFull _
            when hasMasterWithRoom() ->
                Optional.of(new FindingAction.Rebalance(ClusterPicture.Measure.BYTES, configure("maxmemory")));
            case ServiceFinding.MemoryAlmostFull _, ServiceFinding.MemoryFull _ -> configure("maxmemory");
            case ServiceFinding.TooFewReplicas f -> addReplica(f.master());
            case ServiceFinding.NoSpareReplica f -> addReplica(f.master());
            case ServiceFinding.ClientsPaused f -> send(f.master(), "CLIENT UNPAUSE", "");
            case ServiceFinding.AclRefusesWrites f -> permit(f.master(), "+@write ~*");
            case ServiceFinding.AclRefusesReads f -> permit(f.master(), "+@read ~*");
            case ServiceFinding.DiskRefused f -> send(f.node(), "BGSAVE", "");
            case ServiceFinding.AofRewriteFailed f -> send(f.node(), "BGREWRITEAOF", "");
            case ServiceFinding.ClientsAlmostFull _, ServiceFinding.ClientsRefused _ -> configure("maxclients");
            case ServiceFinding.RefusesCommands f
            when f.error().startsWith("BUSY") ->
                send(f.node(), f.error().contains("FUNCTION KILL") ? "FUNCTION KILL" : "SCRIPT KILL", "");
            case ServiceFinding.LabClientRefused _ -> showPage("console");
            case ServiceFinding.FiguresHidden _ -> showPage("connection");
            default -> Optional.empty();
        };
    }

    private static Optional<FindingAction> ofConfiguration(ConfigurationFinding finding) {
        return switch (finding) {
            case ConfigurationFinding.ConfigurationDiffers f -> configure(f.parameter());
            case ConfigurationFinding.NoMemoryLimit _ -> configure("maxmemory");
            case ConfigurationFinding.NodeTimeoutShort _ -> configure("cluster-node-timeout");
            case ConfigurationFinding.NothingSaved _ -> configure("appendonly");
            case ConfigurationFinding.CertificateEnds _ -> openWizard(WizardKind.CERTIFICATES, Optional.empty());
            case ConfigurationFinding.SettingsHidden _ -> Optional.empty();
        };
    }

    private static Optional<FindingAction> createUser(NodeId server, String users) {
        return draft(server, "ACL SETUSER", users.split(",", 2)[0] + " on");
    }

    /** Proposes these rights for the only user. With several users, a person must decide which of them gets them. */
    private Optional<FindingAction> permit(NodeId server, String rights) {
        String users = settings(server).getOrDefault(ConfigurationCheck.USERS, "");
        return draft(server, "ACL SETUSER", users.equals("default") ? "default " + rights : "");
    }

    /** Lets the replica of a replica follow the master. Empty for other nodes, and if it or the master is down. */
    private Optional<FindingAction> shortenChain(NodeId replica) {
        boolean hasMasterFurtherUp = cluster.mastersAbove(replica)
                .skip(1)
                .flatMap(above -> cluster.node(above).stream())
                .anyMatch(above -> above.isMaster() && above.isUsable());
        return hasMasterFurtherUp && cluster.isUsable(replica)
                ? openWizard(WizardKind.REPLICATE, Optional.of(replica))
                : Optional.empty();
    }

    /** Empty for a dead master, which cannot fill a new replica. */
    private Optional<FindingAction> addReplica(NodeId master) {
        return cluster.node(master).filter(node -> !node.isUsable()).isPresent()
                ? Optional.empty()
                : openWizard(WizardKind.ADD_NODE, Optional.of(master));
    }

    /** Whether a replica follows this dead master, while there is another master for the same data. */
    private boolean hasStrandedReplica(NodeId master) {
        return !cluster.has(Capability.SHARDS)
                && cluster.masters().size() > 1
                && !cluster.replicasOf(master).isEmpty();
    }

    private Optional<FindingAction> failOver(NodeId master) {
        return cluster.heirsOf(master).stream().anyMatch(ClusterNode::isUsable)
                ? openWizard(WizardKind.FAILOVER, Optional.of(master))
                : Optional.empty();
    }

    private Optional<FindingAction> failOverOrGiveUp(NodeId master) {
        return failOver(master).or(() -> Optional.of(FindingAction.Fix.GIVE_UP_SLOTS));
    }

    /** Fails over the master of these replicas. Empty if they only follow each other, so that there is no master to replace. */
    private Optional<FindingAction> replaceMaster(List<NodeId> replicas) {
        return cluster.masters().stream()
                .map(ClusterNode::id)
                .filter(master -> replicas.stream()
                        .anyMatch(replica -> cluster.mastersAbove(replica).anyMatch(master::equals)))
                .findFirst()
                .flatMap(master -> failOver(master));
    }

    /**
     * Proposes a master for replicas that have none: the one with the newest data among those connected to this server. The others will copy it, and this server may have
     * restarted with old data or none.
     */
    private Optional<FindingAction> promoteNewest(NodeId server) {
        List<NodeId> chain =
                Stream.concat(Stream.of(server), cluster.mastersAbove(server)).toList();
        Stream<NodeId> others = cluster.nodes().stream()
                .filter(ClusterNode::isUsable)
                .map(ClusterNode::id)
                .filter(other -> cluster.mastersAbove(other).anyMatch(chain::contains));
        return Stream.concat(Stream.of(server), others)
                .max(Comparator.comparing((NodeId one) -> keys(one) > 0)
                        .thenComparingLong(this::offset)
                        .thenComparingLong(this::keys))
                .flatMap(newest -> send(newest, "REPLICAOF NO ONE", ""));
    }

    /** Moves a running replica of a dead master, if another master runs. That is simpler than a new replica. */
    private Optional<FindingAction> moveStranded() {
        return cluster.masters().stream()
                .filter(master -> !master.isUsable() && hasStrandedReplica(master.id()))
                .flatMap(dead -> cluster.replicasOf(dead.id()).stream())
                .filter(replica ->
                        replica.isUsable() && cluster.masters().stream().anyMatch(ClusterNode::isUsable))
                .findFirst()
                .flatMap(replica -> moveReplica(Optional.of(replica.id())));
    }

    /** Proposes to keep the master that clients are sent to, and to make another one its replica. The user can choose otherwise. */
    private Optional<FindingAction> demoteOneMaster(List<NodeId> masters) {
        List<NodeId> rivals = masters.stream()
                .sorted(RivalMasters.keptFirst(cluster, this::facts))
                .skip(1)
                .toList()
                .reversed();
        return rivals.stream()
                .filter(master ->
                        cluster.node(master).filter(cluster::canFollow).isPresent())
                .findFirst()
                .<FindingAction>map(
                        master -> new FindingAction.Wizard(WizardKind.REPLICATE, Optional.of(master), "action.follow"))
                // a master can follow another one only after its replicas have left it
                .or(() -> rivals.stream().findFirst().flatMap(this::moveReplicaOf));
    }

    private Optional<FindingAction> moveReplicaOf(NodeId master) {
        return moveReplica(
                cluster.replicasOf(master).stream().map(ClusterNode::id).findFirst());
    }

    /** Returns the action that moves a replica. With only one master it has no other place, and only a further replica helps. */
    private Optional<FindingAction> moveReplica(Optional<NodeId> replica) {
        return cluster.masters().size() > 1
                ? openWizard(WizardKind.REPLICATE, replica)
                : openWizard(WizardKind.ADD_NODE, replica.flatMap(cluster::node).flatMap(ClusterNode::masterId));
    }

    private boolean answers(NodeId node) {
        return observation.stream()
                .flatMap(known -> known.views().stream())
                .anyMatch(view -> view.observer().equals(node));
    }

    private boolean hasMasterWithRoom() {
        return cluster.has(Capability.SLOTS)
                && cluster.masters().stream()
                        .map(master -> facts(master.id()))
                        .anyMatch(state -> state.usedMemoryBytes() > 0
                                && !ShardLoads.isNearLimit(state.usedMemoryBytes(), state.maxMemoryBytes()));
    }

    private ServerState facts(NodeId node) {
        return observation.map(known -> known.factsOf(node)).orElse(ServerState.UNKNOWN);
    }

    private long offset(NodeId node) {
        return facts(node).replicationOffset();
    }

    private long keys(NodeId node) {
        return facts(node).keys();
    }

    private Map<String, String> settings(NodeId node) {
        return observation.map(known -> known.settingsOf(node)).orElse(Map.of());
    }

    private static Optional<FindingAction> send(NodeId server, String command, String arguments) {
        return Optional.of(new FindingAction.Command(server, command, arguments));
    }

    private static Optional<FindingAction> draft(NodeId server, String command, String arguments) {
        return Optional.of(new FindingAction.Draft(server, command, arguments));
    }

    private static Optional<FindingAction> configure(String parameter) {
        return Optional.of(new FindingAction.Page("configuration", parameter));
    }

    private static Optional<FindingAction> openWizard(WizardKind wizard, Optional<NodeId> node) {
        return Optional.of(new FindingAction.Wizard(wizard, node));
    }

    private static Optional<FindingAction> showPage(String page) {
        return Optional.of(new FindingAction.Page(page, ""));
    }
}
