package org.clusterarium.model.check;

import java.util.List;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.Judgement.Area;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Findings about how masters, replicas and slots are spread over hosts and zones. */
public sealed interface PlacementFinding extends Finding {
    /** A replica whose master is unknown, or in a cluster a replica itself. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.REPLICATE)
    @WireName("ReplicaOfNoMaster")
    record ReplicaOfNoMaster(NodeId replica, NodeId master) implements PlacementFinding {}

    /** A master with slots that has no replica, or whose replicas have all failed or are cut off from it. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.ADD_REPLICA)
    @WireName("MasterWithoutReplica")
    record MasterWithoutReplica(NodeId master) implements PlacementFinding {}

    /** If this host dies, the master's slots are gone: all its live replicas are on its own host. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.REPLICATE)
    @WireName("ReplicasOnHostOfMaster")
    record ReplicasOnHostOfMaster(NodeId master, String host) implements PlacementFinding {}

    /** All servers are on one host. On a loopback address this is no risk, because the clients would fail with the host too. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.REPLICATE)
    @WireName("OneHost")
    record OneHost(String host) implements PlacementFinding {
        @Override
        public HealthState state() {
            return NodeAddress.isLoopback(host) ? HealthState.HEALTHY : HealthState.AT_RISK;
        }
    }

    /** A replica on the host of its master, which has others elsewhere. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.HEALTHY, remedy = Remedy.REPLICATE)
    @WireName("ReplicaBesideMaster")
    record ReplicaBesideMaster(NodeId master, NodeId replica, String host) implements PlacementFinding {}

    /** Several replicas of one master on one other host, which die together. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.HEALTHY, remedy = Remedy.REPLICATE)
    @WireName("ReplicasShareHost")
    record ReplicasShareHost(NodeId master, String host, List<NodeId> replicas) implements PlacementFinding {
        public ReplicasShareHost {
            replicas = List.copyOf(replicas);
        }
    }

    /** If this host dies, no majority of the masters with slots is left for an election. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.FAIL_OVER)
    @WireName("MajorityOnOneHost")
    record MajorityOnOneHost(String host, int masters, int allMasters) implements PlacementFinding {}

    /** If this zone fails, the master's slots are gone: all its live replicas are in its own zone. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("ReplicasInZoneOfMaster")
    record ReplicasInZoneOfMaster(NodeId master, String zone) implements PlacementFinding {}

    /** If this zone fails, no majority of the masters with slots is left for an election. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("MajorityInOneZone")
    record MajorityInOneZone(String zone, int masters, int allMasters) implements PlacementFinding {}

    /** All servers are in one zone, on several hosts. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("OneZone")
    record OneZone(String zone) implements PlacementFinding {}

    /** These servers have no zone, while others have one. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("ZoneUnknown")
    record ZoneUnknown(List<NodeId> nodes) implements PlacementFinding {
        public ZoneUnknown {
            nodes = List.copyOf(nodes);
        }
    }

    /** One master has clearly more slots than an equal share. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("SlotsUneven")
    record SlotsUneven(NodeId master, int owned, int share) implements PlacementFinding {}

    /** This master uses far more memory than the usual other one. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("ShardLarger")
    record ShardLarger(NodeId master, long usedBytes, long usualBytes) implements PlacementFinding {}

    /** This master runs far more commands than the usual other one. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.HEALTHY, remedy = Remedy.REPAIR)
    @WireName("ShardBusier")
    record ShardBusier(NodeId master, long commandsPerSecond, long usualPerSecond) implements PlacementFinding {}

    /** With fewer than three masters with slots no majority is left when one fails, and no replica is promoted. */
    @Judgement(area = Area.PLACEMENT, state = HealthState.AT_RISK, remedy = Remedy.REPAIR)
    @WireName("FewMasters")
    record FewMasters(int masters) implements PlacementFinding {}
}
