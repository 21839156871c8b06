package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.HashSlot;

/**
 * A question about a deployment that a class asks in every experiment, and its answer at a moment.
 *
 * @param figure what is missing: slots without a master that answers, slots of several masters, masters that take writes though there should be fewer, writes
 *     that were lost, microseconds of the present outage; 0 if
 *     all is well
 * @param isPartial whether only some writes fail; the figure then tells of the oldest outage, and otherwise how long no slot has taken a write
 */
public record Light(Question question, Answer answer, long figure, boolean isPartial) {
    /** An answer about the whole deployment. */
    public Light(Question question, Answer answer, long figure) {
        this(question, answer, figure, false);
    }

    public enum Question {
        /** Whether every slot is served, or every group of servers has a master. */
        SERVED,
        /** Whether no two nodes hold themselves for the master of the same slots. */
        ONE_MASTER,
        /** Whether no server but those that the Sentinels watch as masters takes writes; outside a cluster. */
        SOLE_MASTER,
        /** Whether all nodes that answer believe the same. */
        AGREED,
        /** Whether every acknowledged write is still there; found out after an outage, and not asked before the first one. */
        WRITES_KEPT,
        /** Whether writes are taken now. */
        TAKES_WRITES
    }

    public enum Answer {
        YES,
        NO,
        UNKNOWN;

        static Answer of(boolean yes) {
            return yes ? YES : NO;
        }
    }

    /** The answers that can be given about this deployment, in the order of the questions. */
    public static List<Light> of(DeploymentSnapshot snapshot, long nowMicros) {
        List<Light> lights = new ArrayList<>();
        if (snapshot.topology().has(Capability.SLOTS)) {
            int missing = HashSlot.COUNT - snapshot.health().coveredSlots().size();
            lights.add(new Light(Question.SERVED, Answer.of(missing == 0), missing));
            int doubled = RivalOwners.of(snapshot).disputed().size();
            boolean isTold = !snapshot.views().isEmpty();
            lights.add(new Light(Question.ONE_MASTER, isTold ? Answer.of(doubled == 0) : Answer.UNKNOWN, doubled));
            boolean agreed = BeliefMatrix.isAgreed(snapshot.views());
            lights.add(new Light(Question.AGREED, isTold ? Answer.of(agreed) : Answer.UNKNOWN, 0));
        } else if (!snapshot.sentinels().isEmpty()) {
            boolean isSplit = isSplit(snapshot);
            Answer sole = answeringMasters(snapshot) == 0 ? Answer.UNKNOWN : Answer.of(!isSplit);
            lights.add(new Light(Question.SOLE_MASTER, sole, isSplit ? answeringMasters(snapshot) : 0));
        }
        if (!snapshot.probe().equals(ProbeReport.NONE)) {
            addWrites(snapshot, nowMicros, lights);
        }
        return lights;
    }

    /** Whether the Sentinels have replaced a master that still takes writes. */
    public static boolean isSplit(DeploymentSnapshot snapshot) {
        int watched = snapshot.sentinels().masterNames().size();
        return !snapshot.topology().has(Capability.SLOTS) && watched > 0 && answeringMasters(snapshot) > watched;
    }

    private static long answeringMasters(DeploymentSnapshot snapshot) {
        return snapshot.topology().masters().stream()
                .filter(master -> snapshot.answers(master.id()))
                .count();
    }

    private static void addWrites(DeploymentSnapshot snapshot, long nowMicros, List<Light> lights) {
        ProbeReport probe = snapshot.probe();
        // what an earlier check found says nothing while slots are away again, or while a master that was replaced
        // still takes writes
        boolean isWhole = !probe.isDown()
                && Completeness.isServed(snapshot)
                && lights.stream().allMatch(light -> light.answer() == Answer.YES);
        boolean isKnown = isWhole && probe.lost().isPresent();
        long lost = isKnown ? probe.lost().getAsLong() : 0;
        if (isKnown || !isWhole || !probe.outages().isEmpty()) {
            lights.add(new Light(Question.WRITES_KEPT, isKnown ? Answer.of(lost == 0) : Answer.UNKNOWN, lost));
        }
        lights.add(takesWrites(probe, nowMicros));
    }

    private static Light takesWrites(ProbeReport probe, long nowMicros) {
        List<ProbeReport.Outage> open =
                probe.outages().stream().filter(one -> one.toMicros().isEmpty()).toList();
        if (open.isEmpty()) {
            return new Light(Question.TAKES_WRITES, Answer.YES, 0);
        }
        boolean isPartial = open.stream().mapToInt(one -> one.slots().size()).sum() < HashSlot.COUNT;
        LongStream starts = open.stream().mapToLong(ProbeReport.Outage::fromMicros);
        long sinceMicros = (isPartial ? starts.min() : starts.max()).orElseThrow();
        return new Light(Question.TAKES_WRITES, Answer.NO, Math.max(0, nowMicros - sinceMicros), isPartial);
    }
}
