package org.clusterarium.app.engine.monitor.poll;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.app.engine.monitor.survey.Inspector;
import org.clusterarium.app.engine.monitor.survey.ReadOnlyPeriods;
import org.clusterarium.app.engine.monitor.survey.Survey;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;

/**
 * The access to a session's servers that operations need.
 *
 * @param gateway of the session, whose mode decides what is allowed
 * @param secrets the logins with which servers log in to each other
 * @param guide knows the current addresses of the nodes
 * @param readOnly what the session's surveys remember of a migration
 */
public record SessionAccess(
        WorkGateway gateway, SecretSupplier secrets, Guide guide, Time time, ReadOnlyPeriods readOnly) {
    public SessionAccess(WorkGateway gateway, SecretSupplier secrets, Guide guide, Time time) {
        this(gateway, secrets, guide, time, new ReadOnlyPeriods());
    }

    /** Where the nodes are, as far as the session knows now. */
    public interface Guide {
        /** Reachable addresses of all nodes, the seeds first. */
        List<NodeAddress> nodes();

        /** One reachable address for each member among the {@link #nodes()}. A seed may be a second address of a member, such as its host name. */
        default List<NodeAddress> members() {
            return nodes();
        }

        /** The members that did not answer the latest poll, by their reachable addresses. */
        default Set<NodeAddress> silent() {
            return addressesOf(node -> node.isMember() && !node.has(NodeFlag.NOADDR) && !polled().answers(node.id()));
        }

        /** What the latest poll has shown. */
        DeploymentSnapshot polled();

        /** The reachable addresses of those nodes of the latest poll that match. */
        default Set<NodeAddress> addressesOf(Predicate<ClusterNode> filter) {
            return polled().topology().nodes().stream()
                    .filter(filter)
                    .map(node -> routes().reachable(node.id(), node.address()).withoutBus())
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        }

        AddressMap routes();

        /** Adds the route to a future member that is reachable at another address than it announces. */
        void reachedAt(AddressMap.Entry route);

        /** Returns the machines and zones that the servers do not report themselves, also of servers that are no members. */
        FailureDomains domains();

        /** Returns the {@code availability-zone} that each server has reported last. */
        default Map<NodeId, String> reportedZones() {
            return Map.of();
        }

        /** Returns the latest reports of the Sentinels that monitor the masters. */
        SentinelReports sentinels();

        /** Returns the folder for files that are deleted with the deployment; empty if its operations outlive the session. */
        Optional<Path> ownFolder();

        /** Triggers a poll now, because something has changed. Never blocks. */
        void refresh();

        /** Adds replicas to the polls that their master does not list, by their reachable addresses. */
        default void alsoPoll(List<NodeAddress> replicas) {}

        /** Forgets why a server could not be asked. Call it for one that may be no member, because no poll would ever clear its error. */
        default void forgetTrouble(NodeAddress server) {}

        /** Called before the steps of a plan start or resume. Never blocks. */
        default void starting(Plan plan) {}

        /** Called when an operation has ended or stopped. Never blocks. */
        default void stopped(OperationState operation) {}
    }

    /** Asks all nodes now. Blocks. */
    public List<NodeObservation> pollAll() {
        return new Survey(gateway.forPolling(), guide.routes(), time)
                .recalling(guide.polled().topology())
                .of(guide.nodes(), guide.sentinels());
    }

    /**
     * Makes a detailed survey with the given measures. Blocks.
     *
     * @throws IllegalStateException if no node answers
     */
    public ClusterSurvey survey(Set<Measure> measures, SurveyProgress progress) {
        return new Inspector(gateway.forPolling(), guide.routes(), time)
                .watchedBy(guide.sentinels())
                .recalling(guide.polled().topology(), guide.reportedZones())
                .recalling(readOnly)
                .withProgress(progress)
                .at(guide.nodes(), guide.domains(), measures);
    }
}
