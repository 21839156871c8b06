package org.clusterarium.app.console;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.FixPlanner.FixOption;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * Work for a cluster.
 *
 * @param wish what is to be done
 * @param yes whether it begins without a question
 * @param accepted harm that is done without a question too: {@link PlanObstacle#KEY_STALLS}, {@link PlanObstacle#TARGET_EVICTS}, {@link
 *     PlanObstacle#WRITES_STOP}
 * @param dryRun whether it is only planned and shown
 * @param save file that the plan is written to
 * @param openSlots most slots open at once per pair of nodes
 * @param pace of the keys
 * @param timeoutMillis for how long a node may keep silent
 * @param confirmation typed name of the connection, empty for none
 */
public record OperationRequest(
        Wish wish,
        boolean yes,
        Set<PlanObstacle> accepted,
        boolean dryRun,
        Optional<Path> save,
        int openSlots,
        OperationPace pace,
        int timeoutMillis,
        String confirmation) {
    /** What is to be done. Nodes are named by id, the unique beginning of an id, or address. */
    public sealed interface Wish {}

    /** Slots go to a master. */
    public sealed interface Reshard extends Wish {
        String to();
    }

    /**
     * So many slots.
     *
     * @param from empty for all other masters
     */
    public record ReshardNumber(List<String> from, String to, int slots) implements Reshard {
        public ReshardNumber {
            from = List.copyOf(from);
        }
    }

    /** These slots, from their owners. */
    public record ReshardChosen(String to, SlotSet slots) implements Reshard {}

    /** Slots are shared by weight, 1 where none is given. */
    public record Rebalance(
            Measure measure, Map<String, Double> weights, double thresholdPercent, boolean useEmptyMasters)
            implements Wish {
        public Rebalance {
            weights = Map.copyOf(weights);
        }
    }

    /** A cluster of empty nodes. */
    public record Create(List<NodeAddress> nodes, int replicas, long seed) implements Wish {
        public Create {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * An empty node joins.
     *
     * @param master its master; empty for the one that needs it most
     * @param rebalance whether a new master gets slots at once
     * @param discard whether a replica to be is emptied although the cluster lacks some of its keys
     */
    public record AddNode(
            NodeAddress node, boolean asReplica, Optional<String> master, boolean rebalance, boolean discard)
            implements Wish {}

    /** A node leaves. */
    public record RemoveNode(String node, Measure measure, boolean hardReset, boolean shutdown) implements Wish {}

    /** A replica takes over: this one, or the best one of this master. */
    public record Failover(String node, boolean takeover) implements Wish {}

    /** A node follows another master, or the one that needs it most. */
    public record Replicate(String node, Optional<String> master) implements Wish {}

    /** One host after the other, or one node; all if no host is named. */
    public record Maintenance(List<String> hosts, boolean failBack, boolean nodeByNode, String version)
            implements Wish {
        public Maintenance {
            hosts = List.copyOf(hosts);
        }
    }

    /**
     * Servers get a value of an option.
     *
     * @param nodes empty for all
     */
    public record Configure(String option, String value, List<String> nodes) implements Wish {
        public Configure {
            nodes = List.copyOf(nodes);
        }
    }

    /** What is wrong is repaired. */
    public record Fix(Set<FixOption> options) implements Wish {}

    /**
     * Keys come from a server outside.
     *
     * @param database of the source; empty for all that the cluster has room for
     */
    public record Import(NodeAddress source, OptionalInt database, boolean copy, boolean replace) implements Wish {}

    /** All data go into files of a folder. */
    public record Backup(Path folder, boolean fromReplicas) implements Wish {}

    /**
     * Files of a backup go into an empty cluster.
     *
     * @param withoutModules whether keys of modules are left out
     */
    public record Restore(Path folder, boolean withoutModules) implements Wish {}

    /** Work for the Sentinels that watch masters. These are called by the names that the Sentinels give them. */
    public sealed interface OfSentinels extends Wish {}

    /**
     * A replica takes over.
     *
     * @param master may be left out if there is one only, as below
     * @param replica empty for the one that the Sentinels choose
     */
    public record SentinelFailover(Optional<String> master, Optional<String> replica) implements OfSentinels {}

    /** Dead replicas and Sentinels are forgotten. */
    public record SentinelReset(Optional<String> master) implements OfSentinels {}

    /** A master is watched from now on. */
    public record SentinelMonitor(String master, NodeAddress server, int quorum) implements OfSentinels {}

    /** A master is watched no longer. */
    public record SentinelRemove(Optional<String> master) implements OfSentinels {}

    /** All Sentinels get the same value of an option. */
    public record SentinelSet(String master, String option, String value) implements OfSentinels {}

    /** A plan that was made before. */
    public record Apply(Path plan) implements Wish {}
}
