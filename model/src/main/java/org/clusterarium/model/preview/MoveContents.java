package org.clusterarium.model.preview;

import java.util.List;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;

/**
 * The result of inspecting the slots that a plan moves.
 *
 * @param figures key counts and sizes of these slots; 0 for all other slots
 * @param risks risks that can only be found by querying the keys and the servers
 */
public record MoveContents(SlotFigures figures, List<Risk> risks) {
    public static final MoveContents UNKNOWN = new MoveContents(SlotFigures.UNKNOWN, List.of());

    public MoveContents {
        risks = List.copyOf(risks);
    }

    /** Returns the picture with its key and byte figures replaced by these, where they were measured. */
    public ClusterPicture applyTo(ClusterPicture picture) {
        SlotFigures known = picture.figures();
        return picture.with(
                new SlotFigures(figures.keys().or(known::keys), figures.bytes().or(known::bytes), known.traffic()));
    }

    /** Contents with risks only, for a plan whose slots were not measured. */
    public static MoveContents ofRisks(List<Risk> risks) {
        return new MoveContents(SlotFigures.UNKNOWN, risks);
    }
}
