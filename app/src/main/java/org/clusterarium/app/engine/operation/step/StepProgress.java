package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.verify.MoveCheck;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** What a running step has done, checked and noted so far. The step writes it, and the runner reads it while the step waits. */
public final class StepProgress {
    int doneSlots;
    long movedKeys;
    long expectedKeys;
    long foundKeys;
    double travelling;
    boolean waitsForPerson;
    Optional<Reason> awaited = Optional.empty();
    /** The ends of a move that do not answer; see {@link StallWatch}. */
    Optional<Reason> stalled = Optional.empty();

    List<Verification> verifications = List.of();
    private final List<Verification> doubts = new ArrayList<>();
    final List<MoveCheck> checks = new ArrayList<>();
    final List<OperationEvent> notes = new ArrayList<>();

    SlotSet leftOpen = SlotSet.EMPTY;

    /** The slots inside which the step has stopped. */
    public SlotSet leftOpen() {
        return leftOpen;
    }

    /** Slots that are with their new owner. */
    public int doneSlots() {
        return doneSlots;
    }

    /** Keys that have moved. An estimate while {@link #travelling} is above 0. */
    public long movedKeys() {
        return movedKeys;
    }

    /** The total number of keys to move; 0 if progress is measured in slots. */
    public long expectedKeys() {
        return expectedKeys;
    }

    /** Keys that were already at their destination, and did not have to be moved. */
    public long foundKeys() {
        return foundKeys;
    }

    /** An estimate of how many slots' worth of keys an atomic migration has sent, before any slot has changed its owner. */
    public double travelling() {
        return travelling;
    }

    /** Whether the step goes on only when a person says so. */
    public boolean waitsForPerson() {
        return waitsForPerson;
    }

    /** What the step has checked itself. The runner also reads back the result of each step that moves no slots. */
    public List<Verification> verifications() {
        return Stream.concat(doubts.stream(), verifications.stream()).toList();
    }

    /** Marks the result as unverified because of a node, even if all checks pass. */
    void doubt(ReasonCode why, NodeId node) {
        doubt(Verification.unverified(why, node));
    }

    /** Adds a doubt, unless the step has it already. */
    void doubt(Verification doubt) {
        if (!doubts.contains(doubt)) {
            doubts.add(doubt);
        }
    }

    /** The checks that a later attempt should repeat. */
    public List<MoveCheck> openChecks() {
        return checks.stream().filter(MoveCheck::isWorthRepeating).toList();
    }

    /** Returns what the step has found out about servers, or is about to change there, since the last call, for the journal. */
    public List<OperationEvent> takeNotes() {
        List<OperationEvent> taken = List.copyOf(notes);
        notes.clear();
        return taken;
    }
}
