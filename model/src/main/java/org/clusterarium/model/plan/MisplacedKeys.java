package org.clusterarium.model.plan;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.plan.ClusterSurvey.SlotHoldings;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** Finds keys that clients cannot reach, for the findings of a check. {@link FixPlanner} plans their repair. */
public final class MisplacedKeys {
    private MisplacedKeys() {}

    /** Returns the {@link #strayKeys}, and findings for the keys that some servers list in no slot. */
    public static List<Finding> keysLeft(ClusterObservation observation, SlotHoldings holdings) {
        List<Finding> left = new ArrayList<>(strayKeys(observation, holdings));
        observation
                .facts()
                .forEach((node, facts) -> SlotFinding.KeysHidden.of(node, facts).ifPresent(left::add));
        return left;
    }

    /** Returns findings for keys on masters that do not own their slot, as far as keys were counted. */
    public static List<Finding> strayKeys(ClusterObservation observation, SlotHoldings holdings) {
        SlotDamage damage = new SlotDamage(observation, holdings);
        List<Finding> findings = new ArrayList<>();
        for (NodeId node : damage.masters.keySet()) {
            SlotSet slots = SlotSet.union(damage.strays(node).values().stream());
            if (!slots.isEmpty()) {
                findings.add(new SlotFinding.StrayKeys(node, slots, damage.keys(slots, node)));
            }
        }
        return findings;
    }

    /**
     * Returns findings for open slots whose source and target no longer agree, so that clients miss keys. Every survey counts the keys of open slots.
     *
     * @param stalled slots that no move is passing through. In a running move, answers of different moments can disagree without any harm
     */
    public static List<Finding> brokenMoves(ClusterObservation observation, SlotHoldings holdings, SlotSet stalled) {
        SlotDamage damage = new SlotDamage(observation, holdings);
        List<Finding> findings = new ArrayList<>();
        for (NodeId node : damage.masters.keySet()) {
            damage.unawaited(node, stalled)
                    .forEach((target, slots) -> findings.add(new SlotFinding.MigrationTargetLost(node, target, slots)));
            damage.stranded(node, stalled)
                    .forEach((owner, slots) ->
                            findings.add(new SlotFinding.KeysStranded(node, owner, slots, damage.keys(slots, node))));
        }
        return findings;
    }
}
