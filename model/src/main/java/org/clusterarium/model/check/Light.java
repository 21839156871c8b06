package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.HashSlot;

/**
 * A question about a deployment that a class asks in every experiment, and its answer at a moment.
 *
 * @param figure what is missing: slots without a master that answers, slots of several masters, masters that take writes though there should be fewer, writes
 *     that were lost; otherwise 0
 */
public record Light(Question question, Answer answer, long figure) {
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
    public static List<Light> of(DeploymentSnapshot snapshot) {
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
            addWrites(snapshot, lights);
        }
        return lights;
    }

    /** How many acknowledged writes are gone. Empty until the client has looked for them in a deployment that is whole again. */
    public static OptionalLong lostWrites(DeploymentSnapshot snapshot) {
        // the other answers take long for many nodes
        if (snapshot.probe().lost().isEmpty() || snapshot.probe().isDown()) {
            return OptionalLong.empty();
        }
        return of(snapshot).stream()
                .filter(light -> light.question() == Question.WRITES_KEPT && light.answer() != Answer.UNKNOWN)
                .mapToLong(Light::figure)
                .findFirst();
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

    private static void addWrites(DeploymentSnapshot snapshot, List<Light> lights) {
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
        lights.add(new Light(Question.TAKES_WRITES, Answer.of(!probe.isDown()), 0));
    }
}
