package org.clusterarium.app.engine.monitor.poll;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.app.engine.monitor.survey.Inspector;
import org.clusterarium.app.engine.monitor.survey.Survey;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/**
 * What a session offers to work on its servers.
 *
 * @param gateway of the session, whose mode says what may be done
 * @param secrets with which servers log in at each other
 * @param guide knows the ways now
 * @param nowMicros the deployment's clock
 */
public record SessionAccess(WorkGateway gateway, SecretSupplier secrets, Guide guide, LongSupplier nowMicros) {
    /** Where the nodes are, as far as the session knows now. */
    public interface Guide {
        /** Reachable addresses of all nodes, the seeds first. */
        List<NodeAddress> nodes();

        AddressMap routes();

        /** A server will be a member, and is reached where it does not say. */
        void reachedAt(AddressMap.Entry way);

        /** What dies together; nodes that are absent stand for the host of their address. */
        Map<NodeId, String> hosts();

        /** What dies together with a server at an address, be it a member or not. */
        String hostOf(NodeAddress address);

        /** What the Sentinels say that watch the masters. */
        SentinelReports sentinels();

        /** Where files belong that end together with the deployment; empty if its operations outlive the session. */
        Optional<Path> ownFolder();

        /** Something has changed: look again now. Never blocks. */
        void refresh();

        /** Adds replicas to the polls that their master does not list, by their reachable addresses. */
        default void alsoPoll(List<NodeAddress> replicas) {}

        /** Hears of an operation that has ended or stands still. Never blocks. */
        default void stopped(OperationState operation) {}
    }

    /** Asks all nodes now. Blocks. */
    public List<NodeObservation> look() {
        return NodeObservation.inGroups(
                new Survey(gateway.forPolling(), guide.routes()).of(guide.nodes()), guide.sentinels());
    }

    /**
     * Looks closely. Blocks.
     *
     * @throws IllegalStateException if no node answers
     */
    public ClusterSurvey survey(Set<Measure> measures, SurveyProgress progress) {
        return new Inspector(gateway.forPolling(), guide.routes(), nowMicros)
                .watchedBy(guide.sentinels())
                .followedBy(progress)
                .at(guide.nodes(), guide.hosts(), measures);
    }
}
