package org.clusterarium.app.servers.watch;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/**
 * Which nodes a poller asks, how often, and what it makes of the answers.
 *
 * @param seeds reachable addresses as of now, asked first; further nodes are found through them
 * @param reachable where a node is asked, from its id and what it announces
 * @param announced what a server outside a cluster is called that is reached there
 * @param lens sees the answers of each round first and may complete them
 */
public record PollPlan(
        Supplier<List<NodeAddress>> seeds,
        PollRhythm rhythm,
        BiFunction<NodeId, NodeAddress, NodeAddress> reachable,
        UnaryOperator<NodeAddress> announced,
        UnaryOperator<List<NodeObservation>> lens) {
    /** For nodes that are where they say. */
    public static PollPlan of(List<NodeAddress> seeds, PollRhythm rhythm) {
        return new PollPlan(
                () -> seeds, rhythm, (id, announced) -> announced, reachable -> reachable, answers -> answers);
    }
}
