package org.clusterarium.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.HashSlot;

/**
 * A status light shown in lesson experiments: a yes/no question about a deployment and its answer at one moment.
 *
 * @param figure the number behind a NO: unserved slots, slots with several masters, masters that accept writes, or lost writes; otherwise 0
 */
public record StatusLight(Question question, Answer answer, long figure) {
    public enum Question {
        /** Whether every slot is served, or every group of servers has a master. */
        SERVED,
        /** Whether no two nodes consider themselves master of the same slots. */
        ONE_MASTER,
        /** Whether only the masters that the Sentinels name accept writes; used outside a cluster. */
        SOLE_MASTER,
        /** Whether the views of all nodes that reply agree. */
        AGREED,
        /** Whether every acknowledged write still exists. Checked after an outage, and not shown before the first one. */
        WRITES_KEPT,
        /** Whether writes are accepted now. */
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
    public static List<StatusLight> of(DeploymentSnapshot snapshot) {
        List<StatusLight> lights = new ArrayList<>();
        if (snapshot.topology().has(Capability.SLOTS)) {
            int missing = HashSlot.COUNT - snapshot.health().coveredSlots().size();
            lights.add(new StatusLight(Question.SERVED, Answer.of(missing == 0), missing));
            int doubled = RivalOwners.of(snapshot).disputed().size();
            boolean hasViews = !snapshot.views().isEmpty();
            lights.add(
                    new StatusLight(Question.ONE_MASTER, hasViews ? Answer.of(doubled == 0) : Answer.UNKNOWN, doubled));
            boolean agreed = BeliefMatrix.isAgreed(snapshot.views());
            lights.add(new StatusLight(Question.AGREED, hasViews ? Answer.of(agreed) : Answer.UNKNOWN, 0));
        } else if (!snapshot.sentinels().isEmpty()) {
            int rivals = snapshot.rivals().size();
            boolean isKnown = rivals > 0 || snapshot.services().contains(Service.SERVED);
            lights.add(
                    new StatusLight(Question.SOLE_MASTER, isKnown ? Answer.of(rivals == 0) : Answer.UNKNOWN, rivals));
        }
        if (!snapshot.probe().equals(ProbeReport.NONE)) {
            addWrites(snapshot, lights);
        }
        return lights;
    }

    /** How many acknowledged writes were lost. Empty until the deployment has recovered and the probe client has checked them. */
    public static OptionalLong lostWrites(DeploymentSnapshot snapshot) {
        // return early: computing the other lights is slow with many nodes
        if (snapshot.probe().lost().isEmpty() || snapshot.probe().isDown()) {
            return OptionalLong.empty();
        }
        return of(snapshot).stream()
                .filter(light -> light.question() == Question.WRITES_KEPT && light.answer() != Answer.UNKNOWN)
                .mapToLong(StatusLight::figure)
                .findFirst();
    }

    private static void addWrites(DeploymentSnapshot snapshot, List<StatusLight> lights) {
        ProbeReport probe = snapshot.probe();
        // an earlier check is not valid while slots are unserved again, or while a replaced master still accepts writes
        boolean isWhole = !probe.isDown()
                && Completeness.isServed(snapshot)
                && lights.stream().allMatch(light -> light.answer() == Answer.YES);
        boolean isKnown = isWhole && probe.lost().isPresent();
        long lost = isKnown ? probe.lost().getAsLong() : 0;
        if (isKnown || !isWhole || !probe.outages().isEmpty()) {
            lights.add(new StatusLight(Question.WRITES_KEPT, isKnown ? Answer.of(lost == 0) : Answer.UNKNOWN, lost));
        }
        lights.add(new StatusLight(Question.TAKES_WRITES, Answer.of(!probe.isDown()), 0));
    }
}
