package org.clusterarium.views.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;

/** Chooses the advice that fits a deployment: its product, its shape, and who runs it. The window and the command line share it. */
public final class Advice {
    private final FindingWords words;
    private final Messages texts;
    private final Health health;
    private final ClusterTopology topology;
    private final Map<NodeId, String> versions;
    private final boolean isLab;

    private Advice(
            FindingWords words, Health health, ClusterTopology topology, Map<NodeId, String> versions, boolean isLab) {
        this.words = words;
        this.texts = words.texts();
        this.health = health;
        this.topology = topology;
        this.versions = versions;
        this.isLab = isLab;
    }

    /** The advice for a deployment that is watched. Its snapshot also knows the versions of nodes that no longer answer. */
    public static Advice of(FindingWords words, Health health, DeploymentSnapshot snapshot) {
        Map<NodeId, String> versions =
                snapshot.nodes().values().stream().collect(Collectors.toMap(NodeStatus::id, NodeStatus::version));
        return new Advice(
                words,
                health,
                snapshot.topology(),
                versions,
                NodeNames.of(snapshot).isOfLab());
    }

    /** The advice for real servers that were checked once. */
    public static Advice of(FindingWords words, Health health, ClusterTopology topology, Map<NodeId, String> versions) {
        return new Advice(words, health, topology, versions, false);
    }

    /** The remedy for findings that are described in one sentence. */
    public String on(List<Finding> alike) {
        Finding finding = alike.getFirst();
        if (health.isLeftToProvider(finding)) {
            return texts.get("help.provider");
        }
        List<String> variants = new ArrayList<>();
        if (isLab) {
            variants.add(".lab");
        }
        if (health.isProvided()) {
            variants.add(".provider");
        }
        if (topology.has(Capability.SLOTS)) {
            variants.add(".cluster");
        }
        return finding instanceof MembershipFinding.NodeFailed && !isLab
                ? restart(FindingSubjects.nodes(alike))
                : words.help(finding, variants);
    }

    /** How to bring failed nodes back, with the precautions that these nodes need. */
    private String restart(List<NodeId> failed) {
        List<ClusterNode> nodes =
                failed.stream().flatMap(id -> topology.node(id).stream()).toList();
        boolean mayServe = nodes.size() < failed.size()
                || nodes.stream().anyMatch(node -> node.isMaster() && topology.isServing(node));
        List<Boolean> areValkey = nodes.stream()
                .filter(node -> topology.has(Capability.BUS) && node.slots().isEmpty())
                .flatMap(node -> mayBeValkey(node.id()))
                .distinct()
                .toList();
        String marks = areValkey.size() > 1 ? "NodeFailed.marks.unknown" : "NodeFailed.marks";
        return texts.get(
                "NodeFailed.restart",
                mayServe ? texts.get("NodeFailed.master") : "",
                areValkey.contains(true) ? texts.get(marks) : "");
    }

    /** Whether a node runs Valkey; both answers if that is unknown. A node that has never answered is taken to run what the others run. */
    private Stream<Boolean> mayBeValkey(NodeId node) {
        String own = versions.getOrDefault(node, "");
        List<Boolean> answers = (own.isEmpty() ? versions.values().stream() : Stream.of(own))
                .flatMap(version -> ReportedVersion.named(version).stream())
                .map(version -> version.product() == ReportedVersion.Product.VALKEY)
                .toList();
        return answers.isEmpty() ? Stream.of(true, false) : answers.stream();
    }
}
