package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.clusterarium.app.engine.operation.MoveEnds;
import org.clusterarium.app.engine.operation.ServerFeatures;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeId;

/** Looks for losses that known defects cause in a part of a move, and that no count of keys shows. Servers without such a defect are not asked. */
final class DefectWatch {

    private final StepIo io;
    private final StepContext context;
    private final SlotMove part;
    private final MoveEnds ends;
    private final boolean isAtomic;

    DefectWatch(StepIo io, SlotMove part) {
        this.io = io;
        this.part = part;
        context = io.context();
        ends = context.capabilities().ends(part);
        isAtomic = context.capabilities().driver(part).isAtomic();
    }

    /**
     * Runs the move of the part, and adds the doubts about it to the step, also if the move ends early.
     *
     * @throws RefusedException if an end has run MSETEX, so that no further slots move. A repair goes on, because it must close its slots
     */
    void around(Runnable move) {
        try {
            withMarks(move);
        } catch (RuntimeException early) {
            // an end may hang, and a stop must not wait for it
            doubtMsetex(io::askWithTimeout);
            throw early;
        }
        List<NodeId> withMsetex = doubtMsetex(io::askAll);
        if (!withMsetex.isEmpty() && context.plan().kind() != PlanKind.FIX) {
            throw new RefusedException(AtomicObstacle.MSETEX_STOPS_MOVE, withMsetex.getFirst());
        }
    }

    /** Returns the ends that have counted MSETEX. */
    private List<NodeId> doubtMsetex(Function<List<Question>, List<NodeReply>> ask) {
        List<NodeId> affected = new ArrayList<>(ends.with(KnownDefect.MSETEX_NOT_REDIRECTED));
        if (isAtomic) {
            affected.addAll(ends.with(KnownDefect.MSETEX_LOST));
        }
        if (affected.isEmpty()) {
            return List.of();
        }
        List<NodeReply> replies = ask.apply(affected.stream()
                .flatMap(node -> io.questions(node, List.of(ServerFeatures.COMMAND_COUNTS)).stream())
                .toList());
        List<NodeId> counted = new ArrayList<>();
        for (int i = 0; i < affected.size(); i++) {
            InfoReply counts = InfoReply.of(replies.get(i));
            if (ServerFeatures.countsMsetex(counts)) {
                io.progress().doubt(AtomicObstacle.CHECK_MSETEX_COUNTED, affected.get(i));
                counted.add(affected.get(i));
            } else if (counts.fields().isEmpty()) {
                io.progress().doubt(AtomicObstacle.CHECK_MSETEX_UNKNOWN, affected.get(i));
            }
        }
        return counted;
    }

    private void withMarks(Runnable move) {
        if (isAtomic || !context.capabilities().hasBless(part.source())) {
            move.run();
            return;
        }
        boolean isBegun = context.now()
                .node(part.target())
                .filter(target -> !target.slots()
                        .plus(target.markedSlots())
                        .and(part.slots())
                        .isEmpty())
                .isPresent();
        new BlessMarks(io, context.addressOf(part.source()), 0).aroundSlots(part, isBegun, move);
    }
}
