package org.clusterarium.model.news;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;

/**
 * One piece of news. It begins when the first node believes something that no other node has believed.
 *
 * @param slots those that the subject has got; empty unless the news is about an owner of slots. The lowest one stands for all
 * @param beganMicros on the deployment's clock
 */
public record News(NewsKind kind, NodeId subject, SlotSet slots, long beganMicros) {
    static News of(BeliefChanged first) {
        return new News(first.kind(), first.subject(), first.slots(), first.timeMicros());
    }

    /** Whether the subject is among those who can know it. Nobody tells a node that it exists, or that it has failed. */
    boolean concernsSubject() {
        return kind == NewsKind.MASTER || kind == NewsKind.SLOTS;
    }

    /** Whether a node's own CLUSTER NODES shows it. That reply hides failure reports. */
    boolean isIn(ClusterTopology view) {
        return view.node(subject)
                .filter(node -> switch (kind) {
                    case NODE -> node.isMember();
                    case SUSPICION -> node.isFlagged();
                    case FAILURE -> node.has(NodeFlag.FAIL);
                    case MASTER, SLOTS -> node.slots().contains(slots.lowest());
                    case SENTINEL, REPLICA -> false;
                })
                .isPresent();
    }

    boolean isIn(SentinelReport report) {
        return subjects(kind, report).contains(subject);
    }

    /** The Sentinels, replicas or masters that a Sentinel knows. */
    static List<NodeId> subjects(NewsKind kind, SentinelReport report) {
        return report.masters().stream()
                .flatMap(master -> switch (kind) {
                    case SENTINEL ->
                        master.sentinels().stream()
                                .map(InstanceReport::id)
                                .filter(NodeId::isValid)
                                .map(NodeId::new);
                    case REPLICA ->
                        master.replicas().stream()
                                .map(replica -> AddressId.of(replica.instance().address()));
                    case MASTER -> Stream.of(AddressId.of(master.announced().address()));
                    case NODE, SUSPICION, FAILURE, SLOTS -> Stream.<NodeId>empty();
                })
                .toList();
    }
}
