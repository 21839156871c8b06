package org.clusterarium.model.incident;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeId;

/** One observed event of an {@link Incident}; views turn it into a sentence. Times are microseconds of Unix time. */
public sealed interface IncidentFact {
    /** When it happened, or began. */
    long timeMicros();

    /** A fact that has a duration. */
    sealed interface Lasting extends IncidentFact {
        /** When it ended. Empty while it lasts, or if the program stopped monitoring before its end. */
        OptionalLong untilMicros();
    }

    /** An answer to "Did we lose writes?". It closes the story, so its time is that of the last fact before it. Incidents of earlier releases have none. */
    sealed interface LossAnswer extends IncidentFact {}

    /**
     * No write was lost.
     *
     * @param master empty if that holds for all masters
     */
    @WireName("NoWritesLost")
    record NoWritesLost(long timeMicros, Optional<NodeId> master) implements LossAnswer {}

    /**
     * At least so many writes that a master had accepted are lost.
     *
     * @param afterMicros no earlier write is lost; empty if that time is unknown
     * @param beforeMicros no later write is lost
     */
    @WireName("WritesLost")
    record WritesLost(long timeMicros, NodeId master, long writes, OptionalLong afterMicros, long beforeMicros)
            implements LossAnswer {}

    /**
     * Writes that a master had accepted may be lost.
     *
     * @param master empty if it concerns several masters that could not be read
     * @param afterMicros no earlier write is lost; empty if that time is unknown
     */
    @WireName("WritesMayBeLost")
    record WritesMayBeLost(long timeMicros, Optional<NodeId> master, OptionalLong afterMicros) implements LossAnswer {}

    /** The common cause of the failures on one host. */
    sealed interface OfHost extends Lasting {
        String host();

        List<NodeId> servers();
    }

    /** All servers and Sentinels of a host stopped answering together, and others have lost them too. */
    @WireName("HostDown")
    record HostDown(long timeMicros, String host, List<NodeId> servers, OptionalLong untilMicros) implements OfHost {}

    /** The servers of a host answered this program, but they and the others had lost each other. */
    @WireName("HostCutOff")
    record HostCutOff(long timeMicros, String host, List<NodeId> servers, boolean isInCluster, OptionalLong untilMicros)
            implements OfHost {}

    /** A cause that Kubernetes has reported.  */
    sealed interface OfKubernetes extends IncidentFact {
        /** No later failure has this cause. By default, an evicted pod may run for another 30 s. */
        default long lastEffectMicros() {
            return timeMicros() + (this instanceof PodEvicted ? 35_000_000 : 5_000_000);
        }
    }

    /** A container of this pod was killed because memory ran out. */
    @WireName("OomKilled")
    record OomKilled(long timeMicros, String pod) implements OfKubernetes {}

    /** @param reason the name that Kubernetes has for the kind of eviction, such as {@code PreemptionByScheduler} */
    @WireName("PodEvicted")
    record PodEvicted(long timeMicros, String pod, String reason) implements OfKubernetes {}

    /** A Kubernetes node that has pods of the deployment stopped being ready. */
    @WireName("NodeNotReady")
    record NodeNotReady(long timeMicros, String host) implements OfKubernetes {}

    /** The start or end of an outage that is dated to this moment can lie anywhere in this span. */
    @WireName("Imprecise")
    record Imprecise(long timeMicros, long earliestMicros, long latestMicros) implements IncidentFact {}

    /** A master stopped answering. */
    @WireName("MasterFailed")
    record MasterFailed(long timeMicros, NodeId master) implements IncidentFact {}

    /** A replica stopped answering. */
    @WireName("ReplicaFailed")
    record ReplicaFailed(long timeMicros, NodeId replica) implements IncidentFact {}

    /**
     * Clients could not write.
     *
     * @param slots of the failed master; 0 outside a cluster, where it means all keys of a master
     */
    @WireName("WritesRefused")
    record WritesRefused(long timeMicros, int slots, OptionalLong untilMicros) implements Lasting {}

    /** A replica became master in the place of another. */
    @WireName("TookOver")
    record TookOver(long timeMicros, NodeId replica, NodeId master) implements IncidentFact {}

    /**
     * After a failure, the master of a shard had less than a tenth of the shard's keys, as after a restart without data. A loss of more than a tenth counts
     * after a restart, and if a replica took over that had not received all writes.
     *
     * @param keys how many it had when it first answered
     * @param formerKeys how many the shard had before the failure
     */
    @WireName("KeysLost")
    record KeysLost(long timeMicros, NodeId master, long keys, long formerKeys) implements IncidentFact {}

    /** A master had lost its last replica, or had taken over without one. */
    @WireName("WithoutReplica")
    record WithoutReplica(long timeMicros, NodeId master, OptionalLong untilMicros) implements Lasting {}

    /** A server that had failed answered again. */
    @WireName("Returned")
    record Returned(long timeMicros, NodeId node) implements IncidentFact {}

    /** A master answered from a new process. Its restart may have been too quick for a poll to miss it. */
    @WireName("Restarted")
    record Restarted(long timeMicros, NodeId master) implements IncidentFact {}

    /** Other servers or Sentinels reported a server as down that still answered this program. The time is that of their report. */
    @WireName("CutOff")
    record CutOff(long timeMicros, NodeId node) implements IncidentFact {}

    /** A Sentinel did not answer. The period also ends if the other Sentinels forget it. */
    @WireName("SentinelSilent")
    record SentinelSilent(long timeMicros, NodeId sentinel, OptionalLong untilMicros) implements Lasting {}

    /** A server ran, but refused the login of this program, as after a change of the password. */
    @WireName("LoginRefused")
    record LoginRefused(long timeMicros, NodeId node, OptionalLong untilMicros) implements Lasting {}

    /** Nodes reported {@code cluster_state:fail}. */
    @WireName("ClusterDown")
    record ClusterDown(long timeMicros, OptionalLong untilMicros) implements Lasting {}

    /** No server answered this program. */
    @WireName("NoAnswer")
    record NoAnswer(long timeMicros, OptionalLong untilMicros) implements Lasting {}

    /** The health check found something new that the failure of a server does not explain. */
    @WireName("Found")
    record NewFinding(long timeMicros, Finding finding, OptionalLong untilMicros) implements Lasting {}

    /**
     * The user began an operation shortly before the incident, or during it. It is added when the history is read.
     *
     * @param setting the option that it has set, with its new value; otherwise the nodes that it has changed, unless it moved slots
     * @param slots how many it was to move
     */
    @WireName("OwnChange")
    record OwnChange(long timeMicros, PlanKind kind, String setting, int slots) implements IncidentFact {}

    /** As {@link OwnChange}, for an operation that was completed before the incident began. The time is that of its end. */
    @WireName("OwnChangeDone")
    record OwnChangeDone(long timeMicros, PlanKind kind, String setting, int slots) implements IncidentFact {}

    /** The program stopped watching before the incident was over. */
    @WireName("NotWatched")
    record NotWatched(long timeMicros) implements IncidentFact {}

    /**
     * The program has not watched for a while, for example because the computer slept or no server could be read. The facts of this moment began at an unknown time within that gap.
     *
     * @param timeMicros the end of the gap
     * @param fromMicros the last poll before it; 0 if there was none, or if it did not show the servers at work
     */
    @WireName("Gap")
    record Gap(long timeMicros, long fromMicros) implements IncidentFact {
        /** A gap without a known beginning. */
        static Gap before(long pollMicros) {
            return new Gap(pollMicros, 0);
        }

        /** Whether no poll before this gap has shown the servers at work. */
        public boolean hasUnknownStart() {
            return fromMicros == 0;
        }
    }
}
