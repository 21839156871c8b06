package org.clusterarium.model.preview;

import java.util.List;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterPicture.SlotFigures;

/**
 * What a look at the slots that a plan moves has shown.
 *
 * @param figures of these slots; 0 for all others
 * @param risks that only the keys and the servers themselves can tell
 */
public record MoveContents(SlotFigures figures, List<Risk> risks) {
    public static final MoveContents UNKNOWN = new MoveContents(SlotFigures.UNKNOWN, List.of());

    public MoveContents {
        risks = List.copyOf(risks);
    }

    /** The cluster with these figures, where they were taken. */
    public ClusterPicture in(ClusterPicture picture) {
        SlotFigures known = picture.figures();
        return picture.with(
                new SlotFigures(figures.keys().or(known::keys), figures.bytes().or(known::bytes), known.traffic()));
    }

    /** Contents with risks only, for a plan whose slots were not measured. */
    public static MoveContents ofRisks(List<Risk> risks) {
        return new MoveContents(SlotFigures.UNKNOWN, risks);
    }
}
