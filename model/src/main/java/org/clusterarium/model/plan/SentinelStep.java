package org.clusterarium.model.plan;

import java.util.List;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Something that Sentinels are told to do, or that is done for them. They are named by address, masters by the name that Sentinels give them. */
public sealed interface SentinelStep extends PlanStep.OfSentinels {
    /** The lowest {@code replica-priority} with which a replica can take over. */
    int FIRST_CHOICE = 1;

    /**
     * SENTINEL FAILOVER, after which all Sentinels send clients to the replica. A living master stops taking writes until the replica has them all: Sentinels of
     * Valkey 9 see to that themselves (COORDINATED), for others the master's clients are paused.
     *
     * @param masterPriority {@code replica-priority} of the master, which counts when it shall be master again
     * @param isOpen whether the Sentinels choose: another replica than this may take over, and on the way back another server than this be the master
     * @param sentinels the first that can does it
     */
    @WireName("SentinelFailover")
    record FailOver(
            String name,
            NodeId replica,
            NodeId master,
            FailoverMode mode,
            int masterPriority,
            boolean isOpen,
            List<NodeAddress> sentinels)
            implements SentinelStep {
        public FailOver {
            sentinels = List.copyOf(sentinels);
        }

        @Override
        public StepRule rule() {
            StepRule rule = StepRule.comesBack(now -> now.failOver(replica, master), undo -> undo.failBack(this));
            return isOpen ? rule : rule.needs(StepRule.replicaOf(replica, master));
        }
    }

    /**
     * Sentinels promote the replica with the lowest {@code replica-priority}: it is set, and they are waited for until they have read it.
     *
     * @param before to which it is set back
     * @param isBack whether this sets it back, so that there is nothing to wait for
     */
    @WireName("PreferReplica")
    record Prefer(String name, NodeId replica, int priority, int before, boolean isBack, List<NodeAddress> sentinels)
            implements SentinelStep {
        public Prefer {
            sentinels = List.copyOf(sentinels);
        }

        @Override
        public StepRule rule() {
            return StepRule.comesBack(
                    Projection::stay,
                    undo -> undo.add(new Prefer(name, replica, before, priority, !isBack, sentinels)));
        }
    }

    /**
     * SENTINEL RESET at one Sentinel: it forgets the replicas and Sentinels of a master, and finds again those that are alive, for which is waited. Where this is
     * done during an outage there will be no failover until the master lives again, so that it is refused then.
     *
     * @param others Sentinels that it will find again, at least
     * @param replicas that it will find again, at least
     */
    @WireName("SentinelReset")
    record Reset(String name, NodeAddress sentinel, int others, int replicas) implements SentinelStep {
        @Override
        public StepRule rule() {
            return StepRule.leavesNothing(Projection::stay);
        }
    }

    /**
     * A person restarts a Sentinel. The next one is not touched before this one sees the others and the replicas again: there is a majority at every moment.
     *
     * @param others Sentinels that it will find again, at least
     * @param replicas that it will find again, at least
     * @param version that it shall have then, as {@link PlanStep.VerifyRestart} has it
     * @param withHost whether it was away together with the servers of its host, and is only waited for
     */
    @WireName("SentinelRestart")
    record Restart(String name, NodeAddress sentinel, int others, int replicas, String version, boolean withHost)
            implements SentinelStep {
        @Override
        public StepRule rule() {
            return StepRule.leavesNothing(Projection::stay);
        }
    }

    /** SENTINEL MONITOR: a Sentinel watches a master from now on. */
    @WireName("SentinelMonitor")
    record Monitor(String name, NodeAddress master, int quorum, NodeAddress sentinel) implements SentinelStep {
        @Override
        public StepRule rule() {
            return StepRule.comesBack(Projection::stay, undo -> undo.add(new Remove(name, master, quorum, sentinel)));
        }
    }

    /** SENTINEL REMOVE: a Sentinel watches a master no longer, and forgets how it did. */
    @WireName("SentinelRemove")
    record Remove(String name, NodeAddress master, int quorum, NodeAddress sentinel) implements SentinelStep {
        @Override
        public StepRule rule() {
            return StepRule.comesBack(Projection::stay, undo -> undo.add(new Monitor(name, master, quorum, sentinel)));
        }
    }

    /** SENTINEL SET of an option that is no secret. */
    @WireName("SentinelSet")
    record Set(String name, String option, String value, String before, NodeAddress sentinel) implements SentinelStep {
        @Override
        public StepRule rule() {
            return StepRule.comesBack(
                    Projection::stay, undo -> undo.add(new Set(name, option, before, value, sentinel)));
        }
    }
}
