package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology.Voters;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotSet;

/** Words the stretches of a snapshot as findings. Whether clients are served is the ledger's decision, so these take the place of what the checks make of single answers. */
public final class OutageCheck {
    private final DeploymentSnapshot now;
    private final List<Finding> checked;

    /** @param checked findings of the checks, which know some details; may be empty */
    public OutageCheck(DeploymentSnapshot now, List<Finding> checked) {
        this.now = now;
        this.checked = checked;
    }

    /** Whether a finding says that a master refuses clients, or that two accept them. */
    public static boolean isOfLedger(Finding finding) {
        return !withoutOutage(finding).equals(Optional.of(finding));
    }

    /** What remains of a finding if the ledger does not confirm its outage. */
    private static Optional<Finding> withoutOutage(Finding finding) {
        return switch (finding) {
            case ServiceFinding.DiskRefused f -> Optional.of(new ServiceFinding.DiskRefused(f.node(), false));
            case ServiceFinding.ClientsRefused f -> Optional.of(new ServiceFinding.ClientsRefused(f.node(), false));
            case ServiceFinding.RefusesCommands f ->
                Optional.of(new ServiceFinding.RefusesCommands(f.node(), f.error(), false));
            case ReplicationFinding.SplitMasters f -> Optional.of(new ReplicationFinding.SeveralMasters(f.masters()));
            case SlotFinding.SlotsWithoutOwner _,
                    SlotFinding.SlotsOfFailedOwner _,
                    SlotFinding.SlotsOfLostOwner _,
                    SlotFinding.SlotsClaimedTwice _,
                    SlotFinding.ClusterDown _,
                    MembershipFinding.MasterSilent _,
                    SentinelFinding.MasterDown _,
                    SentinelFinding.MasterIsReplica _,
                    ServiceFinding.NoMaster _,
                    ServiceFinding.AllStopped _,
                    ServiceFinding.TooFewReplicas _,
                    ServiceFinding.MemoryFull _,
                    ServiceFinding.ClientsPaused _,
                    ServiceFinding.AclRefusesWrites _,
                    ServiceFinding.AclRefusesReads _ -> Optional.empty();
            default -> Optional.of(finding);
        };
    }

    /** The outages of the ledger, and then the other findings of the checks. */
    public List<Finding> findings() {
        Set<Finding> all = new LinkedHashSet<>();
        now.stretches().stream()
                .sorted(Comparator.comparing(
                        stretch -> stretch.service() instanceof Service.Refused refused ? refused.cause() : Cause.LOST))
                .flatMap(stretch -> Stream.of(
                                flaggedOwners(stretch),
                                describe(stretch).stream(),
                                furtherCauses(stretch),
                                haltedOwner(stretch))
                        .<Finding>flatMap(some -> some))
                .forEach(all::add);
        now.stretches().stream().flatMap(this::unasked).forEach(all::add);
        List<Finding> said =
                all.stream().flatMap(outage -> withoutOutage(outage).stream()).toList();
        checked.stream()
                .flatMap(finding -> withoutOutage(finding).stream())
                .filter(finding -> !said.contains(finding))
                .filter(finding -> !(finding instanceof ReplicationFinding.SeveralMasters several
                        && contested().containsAll(several.masters())))
                // one of two rivals must become a replica, so neither needs a new one yet
                .filter(finding -> !(finding instanceof PlacementFinding.MasterWithoutReplica lone
                        && !hasSlots()
                        && contested().contains(lone.master())))
                .forEach(all::add);
        return new ArrayList<>(all);
    }

    /** The finding of a refused or contested stretch; empty for others. */
    public Optional<Finding> describe(Stretch stretch) {
        return switch (stretch.service()) {
            case Service.Contested(NodeId one, NodeId other) ->
                Optional.of(
                        hasSlots()
                                ? new SlotFinding.SlotsClaimedTwice(List.of(one, other), slotsOf(stretch))
                                : new ReplicationFinding.SplitMasters(inOrder(Set.of(one, other))));
            case Service.Refused(Cause cause, Optional<NodeId> master) ->
                Optional.of(master.map(id -> refusal(cause, id, stretch))
                        .orElseGet(() ->
                                hasSlots() ? withoutOwner(slotsOf(stretch)).getFirst() : noMaster(stretch)));
            case Service.Served _, Service.Unknown _ -> Optional.empty();
        };
    }

    /** The silent masters of a stretch whose service is unknown. */
    private Stream<Finding> unasked(Stretch stretch) {
        return stretch.service().equals(Service.UNKNOWN)
                ? now.topology().masters().stream()
                        .filter(master -> !now.answers(master.id())
                                && (stretch.shard().servers().contains(master.id())
                                        || !master.slots().and(stretch.slots()).isEmpty()))
                        .map(master -> new MembershipFinding.NotAsked(master.id()))
                : Stream.empty();
    }

    /** A master that the others count as failed is the reason why a cluster is down, also if it answers. */
    private Stream<? extends Finding> flaggedOwners(Stretch stretch) {
        return stretch.service() instanceof Service.Refused refused && refused.cause() == Cause.CLUSTER_DOWN
                ? checked(SlotFinding.SlotsOfFailedOwner.class).filter(slots -> now.answers(slots.owner()))
                : Stream.empty();
    }

    /** A stretch names the first cause. The user has to remove all. */
    private Stream<Finding> furtherCauses(Stretch stretch) {
        if (hasSlots() && stretch.service().equals(new Service.Refused(Cause.NO_MASTER, Optional.empty()))) {
            return withoutOwner(slotsOf(stretch)).stream();
        }
        return stretch.service() instanceof Service.Refused(Cause _, Optional<NodeId> master)
                ? master.filter(now::answers).map(now.nodes()::get).stream()
                        .flatMap(status -> status.causes().stream().map(cause -> refusal(cause, status.id(), stretch)))
                : Stream.empty();
    }

    /** A lab need not wait until the cluster agrees on a failure. */
    private Stream<Finding> haltedOwner(Stretch stretch) {
        return hasSlots() && stretch.service() instanceof Service.Refused(Cause _, Optional<NodeId> master)
                ? master.filter(id -> now.process(id).isHalted()).stream()
                        .map(id -> new SlotFinding.SlotsOfFailedOwner(id, slotsOf(stretch)))
                : Stream.empty();
    }

    private Finding refusal(Cause cause, NodeId master, Stretch stretch) {
        return switch (cause) {
            case LOST -> hasSlots() ? lostOwner(master, slotsOf(stretch)) : lostMaster(master, stretch);
            case NO_MASTER -> noMaster(stretch);
            case READ_ONLY ->
                new SentinelFinding.MasterIsReplica(stretch.shard().name(), master, followedBy(master));
            case LOADING, BUSY ->
                new ServiceFinding.RefusesCommands(master, errorOf(master).orElse(cause.name()), true);
            case CONNECTIONS ->
                errorOf(master)
                        .<Finding>map(error -> new ServiceFinding.RefusesCommands(master, error, true))
                        .orElseGet(() -> new ServiceFinding.ClientsRefused(master, true));
            case CLUSTER_DOWN ->
                new SlotFinding.ClusterDown(now.nodes().keySet().stream()
                        .filter(now::saysClusterDown)
                        .toList());
            case MEMORY ->
                new ServiceFinding.MemoryFull(
                        master,
                        Optional.ofNullable(now.nodes().get(master))
                                .map(NodeStatus::usedMemoryBytes)
                                .orElse(0L));
            case DISK -> new ServiceFinding.DiskRefused(master, true);
            case REPLICAS -> new ServiceFinding.TooFewReplicas(master);
            case PAUSED -> new ServiceFinding.ClientsPaused(master);
            case ACL -> new ServiceFinding.AclRefusesWrites(master);
            case ACL_READS -> new ServiceFinding.AclRefusesReads(master);
        };
    }

    private Set<NodeId> contested() {
        return now.stretches().stream()
                .flatMap(one -> one.service() instanceof Service.Contested pair
                        ? Stream.of(pair.one(), pair.other())
                        : Stream.empty())
                .collect(Collectors.toSet());
    }

    private boolean hasSlots() {
        return now.topology().has(Capability.SLOTS);
    }

    /** All slots with this service, whenever it began for each. */
    private SlotSet slotsOf(Stretch stretch) {
        return SlotSet.union(now.stretches().stream()
                .filter(one -> one.service().equals(stretch.service()))
                .map(Stretch::slots));
    }

    private List<NodeId> inOrder(Set<NodeId> servers) {
        return now.nodes().keySet().stream().filter(servers::contains).toList();
    }

    private <F extends Finding> Stream<F> checked(Class<F> kind) {
        return checked.stream().filter(kind::isInstance).map(kind::cast);
    }

    private Optional<String> errorOf(NodeId server) {
        return checked(ServiceFinding.RefusesCommands.class)
                .filter(refusal -> refusal.node().equals(server))
                .map(ServiceFinding.RefusesCommands::error)
                .findFirst();
    }

    private NodeId followedBy(NodeId replica) {
        return now.topology()
                .node(replica)
                .flatMap(ClusterNode::masterId)
                .flatMap(now.topology()::node)
                .filter(master -> master.isMaster() && now.answers(master.id()))
                .map(ClusterNode::id)
                .orElse(replica);
    }

    /** Slots that the nodes still give to a master without an address need another repair than those that they give to none. */
    private List<Finding> withoutOwner(SlotSet slots) {
        List<Finding> ghosts = checked(SlotFinding.SlotsOfLostOwner.class)
                .filter(ghost -> ghost.slots().minus(slots).isEmpty())
                .map(Finding.class::cast)
                .toList();
        SlotSet rest = slots.minus(SlotSet.union(ghosts.stream().map(Finding::slots)));
        return Stream.concat(
                        Stream.of(rest).filter(some -> !some.isEmpty()).map(SlotFinding.SlotsWithoutOwner::new),
                        ghosts.stream())
                .toList();
    }

    /** Until the cluster has agreed on the failure, the finding says which replicas can take over. */
    private Finding lostOwner(NodeId master, SlotSet slots) {
        // the display counts the seconds itself
        return checked(MembershipFinding.MasterSilent.class)
                .filter(silent -> silent.master().equals(master))
                .<Finding>map(silent -> mayElect()
                        ? new MembershipFinding.MasterSilent(master, silent.replicas(), 0, silent.withinSeconds())
                        : new MembershipFinding.MasterSilent(master, List.of(), 0, 0))
                .findFirst()
                .orElseGet(() -> new SlotFinding.SlotsOfFailedOwner(master, slots));
    }

    /** Whether most masters can vote. One that has stopped answering this program cannot, although its replicas notice a hang only later. */
    private boolean mayElect() {
        return Voters.of(
                        now.topology(),
                        master -> Stream.ofNullable(now.nodes().get(master.id()))
                                .noneMatch(status -> !status.reachable() && status.asOfMicros() > 0))
                .hasMajority();
    }

    private Finding lostMaster(NodeId master, Stretch stretch) {
        SentinelReports reports = now.sentinels();
        String name = stretch.shard().name();
        return reports.leading(name)
                .<Finding>map(leading -> {
                    SentinelFinding.MasterDown down = WatchedServerCheck.down(reports, name, leading.master());
                    FailoverOutlook.Obstacle hindrance =
                            down.hindrance() == FailoverOutlook.Obstacle.NONE && hasPromoted(name, master)
                                    ? FailoverOutlook.Obstacle.UNDER_WAY
                                    : down.hindrance();
                    return new SentinelFinding.MasterDown(
                            name, master, hindrance, down.successors(), down.downAfterMillis());
                })
                .orElseGet(() -> noMaster(stretch));
    }

    /** The polls can see the promotion before the Sentinels report it. */
    private boolean hasPromoted(String name, NodeId lost) {
        return now.sentinels().opinions(name).stream()
                .map(SentinelReports.Opinion::master)
                .filter(master -> master.instance().state() != InstanceReport.DownState.UP)
                .map(MasterReport::servers)
                .flatMap(List::stream)
                .map(AddressId::of)
                .filter(server -> !server.equals(lost) && now.answers(server))
                .anyMatch(server -> now.topology()
                        .node(server)
                        .filter(ClusterNode::isMaster)
                        .isPresent());
    }

    private Finding noMaster(Stretch stretch) {
        List<NodeId> servers = inOrder(Set.copyOf(stretch.shard().servers()));
        List<NodeId> answering = servers.stream().filter(now::answers).toList();
        return answering.isEmpty() ? new ServiceFinding.AllStopped(servers) : new ServiceFinding.NoMaster(answering);
    }
}
