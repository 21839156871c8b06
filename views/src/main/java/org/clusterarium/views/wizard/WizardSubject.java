package org.clusterarium.views.wizard;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.plan.ClusterPicture;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.views.words.NodeNames;

/**
 * The cluster that a wizard works on, as surveyed when the wizard opened.
 *
 * @param names the display names of its nodes, as elsewhere in the window
 * @param shards the numbering by which the window colours its nodes
 * @param lab the lab that runs its nodes; empty for real servers
 * @param shown the poll that the window shows
 * @param windowThread runs a task later on the window's thread; replies of servers arrive on other threads
 */
public record WizardSubject(
        ClusterSurvey survey,
        NodeNames names,
        ShardNumbering shards,
        Inspection inspection,
        Optional<Lab> lab,
        DeploymentSnapshot shown,
        Executor windowThread) {
    public ClusterPicture picture() {
        return survey.picture();
    }

    WizardSubject with(ClusterSurvey later) {
        return new WizardSubject(later, names, shards, inspection, lab, shown, windowThread);
    }

    public List<HostStatus> hosts() {
        return shown.hosts();
    }

    /** The silent replicas and former masters outside a cluster that the window still shows, although no server lists them. */
    public List<NodeOption> lostServers() {
        return shown.topology().nodes().stream()
                .filter(node -> !shown.topology().has(Capability.BUS) && !shown.answers(node.id()))
                .filter(node -> picture().topology().node(node.id()).isEmpty())
                .map(node -> option(node.with(NodeFlag.FAIL, true)))
                .toList();
    }

    /** The members that match the filter: masters first in the order of their slots, then replicas by name. */
    public List<NodeOption> nodes(Predicate<NodeOption> filter) {
        return picture().topology().nodes().stream()
                .filter(ClusterNode::isMember)
                .sorted(Comparator.comparing(ClusterNode::isReplica)
                        .thenComparing(ClusterNode.BY_LOWEST_SLOT)
                        .thenComparing(node -> nameOf(node.id())))
                .map(this::option)
                .filter(filter)
                .toList();
    }

    /** The masters that a replica could follow. They have not failed, and in a cluster they own slots. */
    public List<NodeOption> followableMasters() {
        return nodesWhere(picture().topology()::isServing).stream()
                .filter(NodeOption::usable)
                .toList();
    }

    /** The nodes that could become the replica of another master. */
    public List<NodeOption> followers() {
        return nodesWhere(picture().topology()::canFollow).stream()
                .filter(NodeOption::usable)
                .toList();
    }

    private List<NodeOption> nodesWhere(Predicate<ClusterNode> filter) {
        Map<NodeId, ClusterNode> known = picture().topology().byId();
        return nodes(option -> filter.test(known.get(option.id())));
    }

    /** Masters that no node has declared failed, in the order of their slots. */
    public List<NodeOption> masters() {
        return nodes(node -> node.isMaster() && node.usable());
    }

    /** The Sentinels that a wizard can stop, sorted by name. Only a lab has such Sentinels. */
    public List<NodeOption> labSentinels() {
        return picture().watching().reports().all().stream()
                .filter(sentinel -> lab.isPresent())
                .map(sentinel -> new NodeOption(
                        sentinel.key(),
                        nameOf(sentinel.key()),
                        sentinel.address().hostAndPort(),
                        sentinel.address().host(),
                        Optional.empty(),
                        -1,
                        0,
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        false,
                        true))
                .sorted(Comparator.comparing(NodeOption::name))
                .toList();
    }

    public String nameOf(NodeId id) {
        return names.isKnown(id)
                ? names.of(id)
                : picture()
                        .topology()
                        .node(id)
                        .map(node -> names.ofAddress(node.address()))
                        .orElseGet(() -> names.of(id));
    }

    private NodeOption option(ClusterNode node) {
        Optional<ServerState> facts = Optional.ofNullable(picture().facts().get(node.id()));
        NodeId leader = node.masterId().orElse(node.id());
        return new NodeOption(
                node.id(),
                nameOf(node.id()),
                node.address().hostAndPort(),
                picture().hostOf(node),
                node.masterId(),
                shards.of(leader),
                node.slots().size(),
                facts.map(known -> OptionalLong.of(known.keys())).orElse(OptionalLong.empty()),
                lag(node, facts),
                node.isReplica()
                        && picture().factsOf(node.id()).mayLackKeysOf(picture().factsOf(leader)),
                node.isUsable());
    }

    private OptionalLong lag(ClusterNode node, Optional<ServerState> facts) {
        Optional<ServerState> ofMaster = node.masterId()
                .flatMap(id -> Optional.ofNullable(picture().facts().get(id)));
        if (facts.isEmpty() || ofMaster.isEmpty()) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(
                Math.max(0, ofMaster.get().replicationOffset() - facts.get().replicationOffset()));
    }
}
