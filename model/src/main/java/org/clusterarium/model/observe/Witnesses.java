package org.clusterarium.model.observe;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.clusterarium.model.availability.Evidence.Contact;
import org.clusterarium.model.availability.Evidence.Report;
import org.clusterarium.model.availability.Evidence.Reporter;
import org.clusterarium.model.availability.Evidence.Route;
import org.clusterarium.model.availability.Evidence.Sight;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.MasterReport;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.topology.SlotSet;

/** Reads what cluster nodes, replicas and Sentinels say about masters. Their times become ages, because the clocks of other machines can be wrong. */
final class Witnesses {

    /**
     * The replication link of a replica.
     *
     * @param fedMicros its master has sent data after this moment
     */
    record Link(boolean isLost, OptionalLong fedMicros) {
        /** The link is also down during a full copy, from a master that works. */
        static Link of(NodeStatus now, Optional<NodeStatus> before) {
            return new Link(
                    !now.masterLinkUp() && !now.copying(),
                    before
                            .filter(was -> was.masterLinkUp()
                                    && now.masterLinkUp()
                                    && now.replicationOffset() > was.replicationOffset())
                            .stream()
                            .mapToLong(NodeStatus::asOfMicros)
                            .findAny());
        }

        Sight addTo(Sight sight) {
            return new Sight(
                    isLost ? Contact.LOST : sight.contact(),
                    LongStream.concat(sight.aliveMicros().stream(), fedMicros.stream())
                            .max(),
                    sight.missedMicros());
        }
    }

    private Witnesses() {}

    /** What a newcomer does not know yet proves nothing, so only a node that owns slots or follows a master reports. */
    static Report ofClusterNode(
            DeploymentSnapshot poll, ClusterNode self, Link link, Question question, Set<NodeId> heard) {
        ClusterTopology view = question.view().orElseGet(() -> poll.views().getOrDefault(self.id(), poll.topology()));
        List<Route> routes = new ArrayList<>();
        Map<NodeId, Sight> sights = new HashMap<>();
        boolean isMember = self.isReplica() || !self.slots().isEmpty();
        for (ClusterNode owner : isMember ? view.owners() : List.<ClusterNode>of()) {
            // no client can be sent to an owner without an address
            if (!heard.contains(owner.id()) && !owner.has(NodeFlag.NOADDR)) {
                routes.add(new Route("", owner.id(), owner.slots(), List.of()));
                Sight sight = question.view().isPresent() ? sight(owner, view, question.viewed()) : sight(owner);
                sights.put(owner.id(), self.masterId().equals(Optional.of(owner.id())) ? link.addTo(sight) : sight);
            }
        }
        return new Report(question.viewed(), self.id(), Reporter.CLUSTER_NODE, routes, sights);
    }

    private static Sight sight(ClusterNode master) {
        return Sight.of(master.isFlagged() || !master.linkConnected() ? Contact.LOST : Contact.WAITS);
    }

    /**
     * A flag can be hearsay, and outlasts a return, so it counts only while the node's own ping waits. The time of a pong is no sign of life: a node dates all
     * pongs to its own start, and takes over such dates from gossip.
     */
    private static Sight sight(ClusterNode master, ClusterTopology view, Span at) {
        long newestMillis = view.nodes().stream()
                .mapToLong(node -> Math.max(node.pingSentMillis(), node.pongReceivedMillis()))
                .max()
                .orElseThrow();
        boolean waits = master.pingSentMillis() != 0;
        boolean isLost = !master.linkConnected() || waits && master.isFlagged();

        return new Sight(
                isLost ? Contact.LOST : waits ? Contact.WAITS : Contact.REACHES,
                OptionalLong.empty(),
                waits ? ago(at.latestMicros(), newestMillis - master.pingSentMillis()) : OptionalLong.empty());
    }

    private static OptionalLong ago(long micros, long millis) {
        return OptionalLong.of(micros - millis * 1_000);
    }

    /** A link stays up for a minute after its master has begun to hang, so it must not outvote Sentinels. */
    static Report ofReplica(DeploymentSnapshot poll, ClusterNode self, Link link, Span at) {
        Contact linked = poll.sentinels().answering().isEmpty() ? Contact.REACHES : Contact.WAITS;
        Optional<NodeId> master = self.masterId();
        return new Report(
                at,
                self.id(),
                Reporter.REPLICA,
                master.stream()
                        .map(id -> new Route("", id, SlotSet.ALL, List.of()))
                        .toList(),
                master.map(id -> Map.of(id, link.addTo(Sight.of(linked)))).orElse(Map.of()));
    }

    static Report ofSentinel(SentinelReport sentinel, Span at) {
        List<Route> routes = new ArrayList<>();
        Map<NodeId, Sight> sights = new HashMap<>();
        for (MasterReport master : sentinel.masters()) {
            InstanceReport named = master.announced();
            NodeId id = AddressId.of(named.address());
            routes.add(new Route(
                    master.name(),
                    id,
                    SlotSet.ALL,
                    master.servers().stream().map(AddressId::of).toList()));
            Sight sight = sight(named, at);
            // its clock has jumped, so its ages are wrong
            sights.put(id, sentinel.inTilt() ? Sight.of(sight.contact()) : sight);
        }
        return new Report(at, sentinel.key(), Reporter.SENTINEL, routes, sights);
    }

    /** A Sentinel starts all ages anew when it resets a master, and has no run id until the next answer. */
    private static Sight sight(InstanceReport server, Span at) {
        // a server that answers with errors still runs
        boolean isReaching =
                server.isRefusing() || server.isUsable() && server.pendingMillis() == 0 && !server.isSilent();
        return new Sight(
                isReaching ? Contact.REACHES : server.isLost() || server.isSilent() ? Contact.LOST : Contact.WAITS,
                server.id().isEmpty() ? OptionalLong.empty() : ago(at.earliestMicros(), server.answerMillis()),
                server.pendingMillis() == 0 ? OptionalLong.empty() : ago(at.latestMicros(), server.pendingMillis()));
    }
}
