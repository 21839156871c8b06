package org.clusterarium.app.servers.survey;

import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.clusterarium.app.servers.survey.NodeQueries.RequestPace;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Counts the keys of all slots once, slowly, for the history. It does not disturb what {@link SlotRounds} measures for a view. */
public final class SlotCensus {
    /** Commands per second for all masters together. A server without CLUSTER SLOT-STATS needs one for each slot, so a count takes half a minute. */
    private static final int PER_SECOND = 500;

    private SlotCensus() {}

    /**
     * Blocks. Slots of masters that do not answer are unknown.
     *
     * @param watcher whose addresses are reachable ones
     * @param reachable where a node is asked, from its id and what it announces
     * @param goesOn asked again and again; the slots that are left after a no are unknown
     */
    public static SlotSample take(
            ClusterGateway watcher,
            BiFunction<NodeId, NodeAddress, NodeAddress> reachable,
            DeploymentSnapshot now,
            BooleanSupplier goesOn) {
        SlotBoard board = new SlotBoard(Measure.KEYS);
        new SlotRound(board, watcher, RequestPace.of(PER_SECOND, SlotRounds.AT_ONCE), WallClock::micros)
                .walk(SlotRound.owners(now.topology(), reachable), goesOn);
        return SlotSample.of(now.timeMicros(), board.readings()::value);
    }
}
