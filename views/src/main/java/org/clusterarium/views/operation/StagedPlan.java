package org.clusterarium.views.operation;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanDraft;
import org.clusterarium.model.plan.PlanStaleness;
import org.clusterarium.model.plan.Premises;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.preview.MoveContents;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.MoveRates.Estimate;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SlotSet;

/**
 * A plan that waits for Apply, and what is known about it.
 *
 * @param picture of the cluster at the last survey
 * @param staleness how the cluster differs from the one the plan was made for
 */
public record StagedPlan(Plan plan, ClusterPicture picture, PlanPreview preview, PlanStaleness staleness) {
    static StagedPlan of(Plan plan, ClusterPicture picture, MoveRates rates) {
        return new StagedPlan(
                plan,
                picture,
                PlanPreview.of(plan, picture, rates),
                PlanStaleness.of(plan, picture.topology(), picture.facts()::containsKey));
    }

    /** Adds a plan to the staged one if both are drafts. Empty if it would replace the staged one. */
    static Optional<Plan> merged(Optional<Plan> now, Plan plan, ClusterPicture picture) {
        Optional<PlanDraft> earlier = now.flatMap(PlanDraft::of);
        Optional<PlanDraft> later = PlanDraft.of(plan);
        return earlier.isPresent() && later.isPresent()
                ? Optional.of(earlier.get().with(later.get()).plan(picture))
                : Optional.of(plan).filter(any -> now.isEmpty() || now.get().equals(plan));
    }

    StagedPlan seenWith(DeploymentSnapshot snapshot) {
        // compare with each node's view of itself, as the planner does: other nodes may still name the old owner of a
        // slot
        ClusterTopology now = PlanStaleness.withoutSilentStrangers(
                plan, ClusterObservation.mergedTopology(snapshot), snapshot::answers);
        return new StagedPlan(
                plan,
                picture,
                preview,
                PlanStaleness.of(plan, now, snapshot::answers).withPolls(plan, picture, snapshot));
    }

    /** Whether the servers can tell of risks that a survey does not show: in the keys that move, in the version of a new node, or in the login of a new replica. */
    boolean needsLookAtServers() {
        return !plan.moves().isEmpty()
                || !plan.newcomers().isEmpty()
                || !plan.newReplicas(picture.topology()).isEmpty();
    }

    /** Returns a copy whose preview includes the scanned contents of the slots that move. */
    StagedPlan with(MoveContents found, MoveRates rates) {
        PlanPreview refined =
                PlanPreview.of(plan, found.applyTo(picture), rates).with(found);
        return new StagedPlan(plan, picture, refined, staleness);
    }

    /** The plan as an editable draft; empty if changes cannot be added to it or removed one by one. */
    public Optional<PlanDraft> draft() {
        return PlanDraft.of(plan);
    }

    /** Whether this program moves any slots itself. The rate limit does not apply to slots that the servers move. */
    boolean hasPace() {
        SlotSet byServers = SlotSet.union(preview.risks().stream()
                .map(risk -> risk instanceof Risk.ByServers moved ? moved.slots() : SlotSet.EMPTY));
        return !plan.movedSlots().minus(byServers).isEmpty();
    }

    /** Whether its risks depend on how many keys and how much free memory the servers have, or on a login that the user may have corrected. */
    boolean dependsOnFigures() {
        return !plan.moves().isEmpty()
                || plan.kind() == Plan.PlanKind.REPLICATE
                || plan.kind().addsNodes();
    }

    /** How long it takes at a pace. */
    Estimate time(OperationPace pace) {
        long keysMillis = pace.isLimited() ? preview.movedKeys().orElse(0) * 1_000 / pace.keysPerSecond() : 0;
        long millis = Math.max(keysMillis, pace.millisFor(plan.movedSlots().size()));
        return millis > 0 ? preview.time().atLeast(millis) : preview.time();
    }

    /** The risks by which data can be lost, or the plan is likely to fail. */
    List<Risk> dangers() {
        return preview.risks().stream()
                .filter(risk -> risk.level() == Risk.Level.HIGH)
                .toList();
    }

    /** Whether it has dangers that an earlier preview did not show. Numbers alone do not count, because clients change them all the time. */
    boolean isWorseThan(StagedPlan earlier) {
        return dangers().size() > earlier.dangers().size()
                || !Premises.keysChangedSince(plan, earlier.picture, picture).isEmpty();
    }

    /** What the user must accept before the plan can be applied. */
    public List<Harm> harms() {
        return preview.risks().stream()
                .flatMap(risk -> Harm.of(risk, plan, picture.topology()).stream())
                .distinct()
                .sorted()
                .toList();
    }

    long risks(Risk.Level level) {
        return preview.risks().stream().filter(risk -> risk.level() == level).count();
    }
}
