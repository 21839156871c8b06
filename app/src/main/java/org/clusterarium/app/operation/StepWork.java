package org.clusterarium.app.operation;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.plan.Reason;

/** One step under way. All methods belong to the thread of the runner. */
public interface StepWork {
    /** Comes to the next safe point and begins nothing more. */
    void stop();

    /** Sends what can be sent now. */
    void send();

    /** Whether nothing is under way any more. */
    boolean isFinished();

    boolean isComplete();

    /** Why it failed, empty if it did not. */
    Optional<Reason> failure();

    default int doneSlots() {
        return 0;
    }

    default long movedKeys() {
        return 0;
    }

    /** How many keys {@link #movedKeys} will be in the end; 0 where slots tell how far it is. */
    default long expectedKeys() {
        return 0;
    }

    /** Keys that were where they should go, so that they did not have to be moved. */
    default long foundKeys() {
        return 0;
    }

    /** How many slots' worth of keys have travelled while no slot has moved, where only an estimate can be had; then the keys are one too. */
    default double travelling() {
        return 0;
    }

    /** What keeps it waiting for longer than usual; empty while nothing does. */
    default Optional<Reason> awaited() {
        return Optional.empty();
    }

    /** What it has found out since the last call, for the journal. */
    default List<OperationEvent.Noted> takeNotes() {
        return List.of();
    }

    /** Whether it goes on only when a person says so. */
    default boolean waitsForPerson() {
        return false;
    }

    /** The person has said so. */
    default void proceed() {}
}
