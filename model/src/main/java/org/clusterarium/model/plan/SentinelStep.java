package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.MasterReport.MonitorSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** A plan step that involves Sentinels. Sentinels are identified by address, and masters by the name that Sentinels give them. */
public sealed interface SentinelStep extends PlanStep.OfSentinels {
    /** The lowest {@code replica-priority} with which a replica can take over. */
    int FIRST_CHOICE = 1;

    /**
     * SENTINEL FAILOVER, after which all Sentinels send clients to the replica. A living master stops taking writes until the replica has them all: Sentinels of
     * Valkey 9 see to that themselves (COORDINATED), for others the master's clients are paused.
     *
     * @param masterPriority the master's {@code replica-priority}, needed to fail back to it
     * @param isOpen whether the Sentinels choose: a different replica may be promoted, and during a rollback a different server may be the master
     * @param sentinels tried in order until one performs the failover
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
            StepRule rule = StepRule.reversible(now -> now.failOver(replica, master), undo -> undo.failBack(this));
            return isOpen ? rule : rule.needs(StepRule.replicaOf(replica, master));
        }
    }

    /**
     * Sets a {@code replica-priority} and waits until the Sentinels have read it. They promote the replica with the lowest value.
     *
     * @param before the previous priority, which is restored later
     * @param isBack whether this step restores the priority; then there is nothing to wait for
     */
    @WireName("PreferReplica")
    record Prefer(String name, NodeId replica, int priority, int before, boolean isBack, List<NodeAddress> sentinels)
            implements SentinelStep {
        public Prefer {
            sentinels = List.copyOf(sentinels);
        }

        @Override
        public StepRule rule() {
            return StepRule.reversible(Projection::noChange, undo -> undo.add(reversed()));
        }

        /** The warning for an operation that has stopped before it restored the priority. */
        public Reason warning() {
            return Reason.of(Leftover.STILL_PREFERRED, replica, Integer.toString(priority), Integer.toString(before));
        }

        Prefer reversed() {
            return new Prefer(name, replica, before, priority, !isBack, sentinels);
        }
    }

    /**
     * SENTINEL RESET at one Sentinel: it forgets a master's replicas and Sentinels. The step waits until it has rediscovered the live ones. It is refused during an
     * outage, because no failover would happen until the master returns.
     *
     * @param others minimum number of Sentinels that it must rediscover
     * @param replicas minimum number of replicas that it must rediscover
     */
    @WireName("SentinelReset")
    record Reset(String name, NodeAddress sentinel, int others, int replicas) implements SentinelStep {
        @Override
        public StepRule rule() {
            return StepRule.needsNoUndo(Projection::noChange);
        }
    }

    /**
     * A person restarts a Sentinel. The next one is not touched before this one sees the others and the replicas again: there is a majority at every moment.
     *
     * @param others Sentinels that it will find again, at least
     * @param replicas that it will find again, at least
     * @param version that it shall have then, as {@link PlanStep.VerifyRestart} has it
     * @param withHost whether it was stopped together with its host, so that the step only waits for it
     */
    @WireName("SentinelRestart")
    record Restart(String name, NodeAddress sentinel, int others, int replicas, String version, boolean withHost)
            implements SentinelStep {
        @Override
        public StepRule rule() {
            return StepRule.needsNoUndo(Projection::noChange);
        }
    }

    /** SENTINEL MONITOR: a Sentinel watches a master from now on. */
    @WireName("SentinelMonitor")
    record Monitor(String name, NodeAddress master, int quorum, NodeAddress sentinel) implements SentinelStep {
        /** Returns this step, followed by those that set the other options. */
        static List<PlanStep> with(MonitorSettings settings, String name, NodeAddress master, NodeAddress sentinel) {
            List<PlanStep> steps = new ArrayList<>();
            steps.add(new Monitor(name, master.withoutBus(), settings.quorum(), sentinel));
            settings.byOption().forEach((option, value) -> {
                if (!option.equals(SentinelPlanner.QUORUM)) {
                    steps.add(new Set(name, option, value, value, sentinel));
                }
            });
            return steps;
        }

        @Override
        public StepRule rule() {
            return StepRule.reversible(
                    Projection::noChange,
                    undo -> undo.add(new Remove(name, master, quorum, sentinel, Optional.empty())));
        }
    }

    /**
     * SENTINEL REMOVE: a Sentinel stops monitoring a master and forgets its settings.
     *
     * @param settings that an undo restores; if empty, it restores only the quorum
     */
    @WireName("SentinelRemove")
    record Remove(String name, NodeAddress master, int quorum, NodeAddress sentinel, Optional<MonitorSettings> settings)
            implements SentinelStep {
        static Remove of(MasterReport watched, NodeAddress sentinel) {
            return new Remove(
                    watched.name(),
                    watched.instance().address(),
                    watched.settings().quorum(),
                    sentinel,
                    Optional.of(watched.settings()));
        }

        @Override
        public StepRule rule() {
            List<PlanStep> back = settings.map(known -> Monitor.with(known, name, master, sentinel))
                    .orElseGet(() -> List.of(new Monitor(name, master, quorum, sentinel)));
            return StepRule.reversible(Projection::noChange, undo -> back.forEach(undo::add));
        }
    }

    /** SENTINEL SET of an option that is no secret. */
    @WireName("SentinelSet")
    record Set(String name, String option, String value, String before, NodeAddress sentinel) implements SentinelStep {
        @Override
        public StepRule rule() {
            return StepRule.reversible(
                    Projection::noChange, undo -> undo.add(new Set(name, option, before, value, sentinel)));
        }
    }
}
