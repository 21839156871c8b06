package org.clusterarium.model.operation;

import java.util.Optional;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** What happens to an operation; its journal is a list of these. */
public sealed interface OperationEvent {
    /** A step begins; journalled before its first command is sent. */
    @WireName("Begun")
    record Begun(int step) implements OperationEvent {}

    /**
     * In journals of version 1.0: a target may have {@link RelayCopies}, which may be discarded.
     */
    @WireName("Copying")
    record Copying() implements OperationEvent {}

    /** The user has chosen {@link MoveMethod#ATOMIC}. Without this event, slots move key by key. */
    @WireName("Atomic")
    record Atomic() implements OperationEvent {}

    /**
     * How fast keys move from now on.
     *
     * @param keysPerSecond as {@link OperationPace} has it
     */
    @WireName("Paced")
    record Paced(long keysPerSecond) implements OperationEvent {}

    /**
     * The state of a server before it was handed over for a restart, or after it came back. A server that is seen without keys in between is noted, too.
     *
     * @param returned whether it had been restarted and accepted by then
     * @param runId of its process
     * @param version product and number, such as {@code redis 7.0.15}; empty for a Sentinel, which has no data to compare
     * @param keys of all databases
     * @param settings answers of CONFIG GET as {@link RestartCheck#text} writes them; never secrets
     */
    @WireName("Noted")
    record Noted(NodeId node, boolean returned, String runId, String version, long keys, String settings)
            implements OperationEvent {}

    /**
     * The identity of a master before its slots move, or of a server before an import.
     *
     * @param runId its {@code run_id}; another one at a later attempt proves a restart
     * @param replicationId its {@code master_replid}; a successor that does not know it may have copied the master after a restart
     */
    @WireName("Identified")
    record Identified(NodeId master, String runId, Optional<String> replicationId) implements OperationEvent {}

    /** The absolute path of the folder that a backup writes to. A later process resumes it there. */
    @WireName("Saving")
    record Saving(String folder) implements OperationEvent {}

    /** A node is about to get a {@link RolePin}, or no longer has it. */
    @WireName("Pinned")
    record Pinned(NodeId node, boolean isPinned) implements OperationEvent {}

    /** The servers were asked for the result of a step, or of the part of it that was carried out. */
    @WireName("Verified")
    record Verified(int step, Verification result) implements OperationEvent {}

    /** A step is complete. */
    @WireName("Done")
    record Done(int step) implements OperationEvent {}

    /** A step stopped early at a safe point. It left nothing open, and skips its finished work when it is resumed. */
    @WireName("Stopped")
    record Stopped(int step) implements OperationEvent {}

    /** A step stopped early inside large slots. They stay open with both marks, so clients find each key, until the step is resumed or rolled back. */
    @WireName("Suspended")
    record Suspended(int step, SlotSet open) implements OperationEvent {}

    /** A step failed and may have left something open. */
    @WireName("Failed")
    record Failed(int step, Reason reason) implements OperationEvent {}

    /** The user asks to pause the operation at the next safe point. */
    @WireName("Pause")
    record Pause() implements OperationEvent {}

    /** The operation continues after a pause, a failure or an interruption. */
    @WireName("Resume")
    record Resume() implements OperationEvent {}

    /** The user asks to cancel the operation at the next safe point. */
    @WireName("Cancel")
    record Cancel() implements OperationEvent {}

    /** The application ended unexpectedly; recorded by the next process. Steps that were under way may have left something open. */
    @WireName("Interrupted")
    record Interrupted() implements OperationEvent {}
}
