package org.clusterarium.model.preview;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.SlotSet;

/**
 * The result of inspecting the slots that a plan moves.
 *
 * @param figures key counts and sizes of these slots; 0 for all other slots
 * @param risks risks that can only be found by querying the keys and the servers
 * @param areLoginsKnown whether each new replica and its master have told their logins
 * @param roundTripMicros from this program to the farthest source
 */
public record MoveContents(SlotFigures figures, List<Risk> risks, boolean areLoginsKnown, long roundTripMicros) {
    public static final MoveContents UNKNOWN = ofRisks(List.of());

    public MoveContents {
        risks = List.copyOf(risks);
    }

    /** Returns the picture with its key and byte figures replaced by these, where they were measured. */
    public ClusterPicture applyTo(ClusterPicture picture) {
        SlotFigures known = picture.figures();
        return picture.with(
                new SlotFigures(figures.keys().or(known::keys), figures.bytes().or(known::bytes), known.traffic()));
    }

    /** Returns a copy with the risks that only a check of the whole cluster finds: stray keys at a target, and an outage that blocks all moves. */
    public MoveContents withFindings(Plan plan, List<Finding> findings) {
        List<Risk> all = new ArrayList<>(risks);
        for (Finding finding : findings) {
            if (finding instanceof SlotFinding.StrayKeys stray) {
                plan.moves().stream()
                        .filter(move -> move.target().equals(stray.node()))
                        .map(move -> move.slots().and(stray.slots()))
                        .reduce(SlotSet::plus)
                        .filter(slots -> !slots.isEmpty())
                        .ifPresent(slots -> all.add(new Risk.KeysInTheWay(stray.node(), slots)));
            } else if (plan.needsWholeCluster() && finding.blocksMoves() && finding.state() == HealthState.OUTAGE) {
                all.add(new Risk.MovesBlocked(finding));
            }
        }
        return new MoveContents(figures, all, areLoginsKnown, roundTripMicros);
    }

    /** Contents with risks only, for a plan whose slots were not measured. */
    public static MoveContents ofRisks(List<Risk> risks) {
        return new MoveContents(SlotFigures.UNKNOWN, risks, false, 0);
    }
}
