package org.clusterarium.model.operation;

import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.text.WireName;
import org.clusterarium.model.topology.NodeId;

/** What happens to an operation; its journal is a list of these. */
public sealed interface OperationEvent {
    /** A step begins; journalled before its first command is sent. */
    @WireName("Begun")
    record Begun(int step) implements OperationEvent {}

    /**
     * From now on keys are copied before the source marks their slot ({@link org.clusterarium.model.deployment.SlotRelay}): what a target has of such a
     * slot may be thrown away.
     */
    @WireName("Copying")
    record Copying() implements OperationEvent {}

    /**
     * How fast keys move from now on.
     *
     * @param keysPerSecond as {@link OperationPace} has it
     */
    @WireName("Paced")
    record Paced(long keysPerSecond) implements OperationEvent {}

    /**
     * How a server was before it was handed over for a restart, or how it came back. A server that is seen without keys in between is noted, too.
     *
     * @param returned whether it had been restarted and accepted by then
     * @param runId of its process
     * @param version product and number, such as {@code redis 7.0.15}
     * @param keys of all databases
     * @param settings answers of CONFIG GET as {@link RestartCheck#text} writes them; never secrets
     */
    @WireName("Noted")
    record Noted(NodeId node, boolean returned, String runId, String version, long keys, String settings)
            implements OperationEvent {}

    /** The servers were asked for the result of a step, or of the part of it that was carried out. */
    @WireName("Verified")
    record Verified(int step, Verification result) implements OperationEvent {}

    /** A step is complete. */
    @WireName("Done")
    record Done(int step) implements OperationEvent {}

    /** A step stopped at a safe point before it was complete: nothing of it is open; what it did so far it will find done. */
    @WireName("Stopped")
    record Stopped(int step) implements OperationEvent {}

    /** A step failed and may have left something open. */
    @WireName("Failed")
    record Failed(int step, Reason reason) implements OperationEvent {}

    /** A person wants it to stop at the next safe point, to go on later. */
    @WireName("Pause")
    record Pause() implements OperationEvent {}

    /** It goes on: after a pause, a failure, or an interruption. */
    @WireName("Resume")
    record Resume() implements OperationEvent {}

    /** A person wants it to stop at the next safe point for good. */
    @WireName("Cancel")
    record Cancel() implements OperationEvent {}

    /** The application ended without a word; noted by the next one. Steps that were under way may have left something open. */
    @WireName("Interrupted")
    record Interrupted() implements OperationEvent {}
}
