package org.clusterarium.views.inspector;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.topology.BusLink;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterNode.OpenSlot;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.inspector.InspectorViewModel.Field;
import org.clusterarium.views.inspector.InspectorViewModel.Section;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Puts a node or a hash slot into plain words. */
final class FieldWriter {
    /** The most peers without a bus link that are named; the gossip matrix shows all. */
    private static final int MAX_NAMED = 8;

    private static final int MAX_RANGES = 20;

    private final Messages messages;
    private final Quantities quantities;
    private final ToLongFunction<NodeId> memoryLimits;

    FieldWriter(Messages messages, ToLongFunction<NodeId> memoryLimits) {
        this.memoryLimits = memoryLimits;
        this.messages = messages;
        quantities = new Quantities(messages.locale());
    }

    Section describe(ClusterNode node, DeploymentSnapshot snapshot) {
        NodeNames names = NodeNames.of(snapshot);
        List<Field> fields = new ArrayList<>();
        Optional<NodeStatus> status = Optional.ofNullable(snapshot.nodes().get(node.id()));
        Optional<NodeStatus> figures = status.filter(NodeStatus::hasFigures);
        figures.ifPresent(known -> addLoad(fields, node, known, snapshot));
        status.ifPresent(known -> addProcess(fields, known, snapshot.timeMicros()));
        addRole(fields, node, snapshot, names);
        addSlots(fields, node, names);
        figures.ifPresent(known -> addReplication(fields, node, known));
        addIdentity(fields, node, snapshot);
        addClusterState(fields, node, snapshot);
        addLinks(fields, node, snapshot, names);
        return new Section(names.of(node.id()), List.copyOf(fields));
    }

    Section describe(int slot, DeploymentSnapshot snapshot) {
        NodeNames names = NodeNames.of(snapshot);
        List<Field> fields = new ArrayList<>();
        List<ClusterNode> owners = snapshot.topology().nodes().stream()
                .filter(node -> node.slots().contains(slot))
                .toList();
        String owner = owners.isEmpty()
                ? messages.get("slot.noOwner")
                : owners.stream().map(node -> names.of(node.id())).collect(Collectors.joining(", "));
        fields.add(field("slotOwner", owner));
        boolean covered = snapshot.health().coveredSlots().contains(slot);
        boolean isMisdirected = owners.stream()
                .flatMap(node -> node.openSlots().stream())
                .anyMatch(open -> open.slot() == slot && snapshot.topology().leadsToLostNode(open));
        String whenCovered = isMisdirected ? "slot.partly" : "slot.answers";
        String whenUncovered = snapshot.unreadSlots().contains(slot) ? "slot.unread" : "slot.silent";
        fields.add(field("slotAnswers", messages.get(covered ? whenCovered : whenUncovered)));
        owners.stream()
                .flatMap(node -> node.openSlots().stream())
                .filter(open -> open.slot() == slot)
                .forEach(open -> fields.add(field(open, names)));
        return new Section(messages.get("slot.title", Integer.toString(slot)), List.copyOf(fields));
    }

    Section describe(SlotSet selected, DeploymentSnapshot snapshot) {
        NodeNames names = NodeNames.of(snapshot);
        List<String> owners = new ArrayList<>();
        for (ClusterNode master : snapshot.topology().masters()) {
            int owned = selected.and(master.slots()).size();
            if (owned > 0) {
                owners.add(names.of(master.id()) + " (" + quantities.count(owned) + ")");
            }
        }
        return new Section(
                messages.get("slot.title.many", quantities.count(selected.size())),
                List.of(
                        field("selectedSlots", ranges(selected)),
                        field(
                                "slotOwners",
                                owners.isEmpty() ? messages.get("slot.noOwner") : String.join(", ", owners))));
    }

    private static String ranges(SlotSet slots) {
        return slots.ranges().stream()
                .limit(MAX_RANGES)
                .map(SlotRange::toString)
                .collect(Collectors.joining(", ", "", slots.ranges().size() > MAX_RANGES ? ", …" : ""));
    }

    private void addIdentity(List<Field> fields, ClusterNode node, DeploymentSnapshot snapshot) {
        Optional.ofNullable(snapshot.nodes().get(node.id()))
                .map(NodeStatus::version)
                .filter(version -> !version.isEmpty())
                .ifPresent(version -> fields.add(field("version", version)));
        fields.add(field("address", node.address().hostAndPort()));
        if (snapshot.topology().has(Capability.BUS)) {
            fields.add(field("busPort", Integer.toString(node.address().busPort())));
        }
        if (!node.hostname().isEmpty()) {
            fields.add(field("hostname", node.hostname()));
        }
    }

    private void addRole(List<Field> fields, ClusterNode node, DeploymentSnapshot snapshot, NodeNames names) {
        fields.add(field("role", messages.get(node.isMaster() ? "role.master" : "role.replica")));
        node.masterId().ifPresent(master -> fields.add(field("master", names.of(master))));
        List<ClusterNode> replicas = snapshot.topology().replicasOf(node.id());
        if (node.isMaster()) {
            fields.add(field(
                    "replicas",
                    replicas.isEmpty()
                            ? messages.get("none")
                            : replicas.stream()
                                    .map(replica -> names.of(replica.id()))
                                    .collect(Collectors.joining(", "))));
        }
    }

    private void addClusterState(List<Field> fields, ClusterNode node, DeploymentSnapshot snapshot) {
        fields.add(field("id", node.id().value()));
        fields.add(field(
                "flags", node.flags().stream().sorted().map(NodeFlag::wireText).collect(Collectors.joining(", "))));
        if (snapshot.topology().has(Capability.EPOCHS)) {
            fields.add(field("configEpoch", Long.toString(node.configEpoch())));
            fields.add(field("currentEpoch", Long.toString(snapshot.health().currentEpoch())));
        }
        if (snapshot.topology().has(Capability.BUS)) {
            fields.add(field("busLink", messages.get(node.linkConnected() ? "link.up" : "link.down")));
        }
    }

    /** Adds the fields about cluster bus links, if the node reports them. */
    private void addLinks(List<Field> fields, ClusterNode node, DeploymentSnapshot snapshot, NodeNames names) {
        List<BusLink> links = snapshot.links().getOrDefault(node.id(), List.of());
        if (links.isEmpty()) {
            return;
        }
        long out = links.stream().filter(BusLink::outgoing).count();
        String missing = snapshot.topology().nodes().stream()
                .map(ClusterNode::id)
                .filter(peer -> !peer.equals(node.id())
                        && snapshot.link(node.id(), peer).isEmpty())
                .limit(MAX_NAMED)
                .map(names::of)
                .collect(Collectors.joining(", "));
        String count = messages.get("links.value", quantities.count(out), quantities.count(links.size() - out));
        fields.add(field("links", missing.isEmpty() ? count : count + "; " + messages.get("links.missing", missing)));
        BusLink fullest = Collections.max(links, Comparator.comparingLong(BusLink::waitingBytes));
        long waiting = links.stream().mapToLong(BusLink::waitingBytes).sum();
        String bytes = waiting == 0 ? messages.get("sendBuffers.empty") : quantities.bytes(waiting);
        boolean standsOut = 2 * fullest.waitingBytes() > waiting;
        fields.add(field(
                "sendBuffers", standsOut ? messages.get("sendBuffers.value", bytes, names.of(fullest.peer())) : bytes));
    }

    private void addSlots(List<Field> fields, ClusterNode node, NodeNames names) {
        if (!node.slots().isEmpty()) {
            fields.add(field(
                    "slots",
                    messages.get("slots.value", quantities.count(node.slots().size()), ranges(node.slots()))));
        }
        // a repair opens thousands of slots at once, and a row for each would freeze the window
        node.openSlots().stream()
                .collect(Collectors.groupingBy(
                        open -> List.of(open.direction(), open.peer()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(alike -> fields.add(field(alike, names)));
    }

    private Field field(OpenSlot open, NodeNames names) {
        String key = "openSlot." + open.direction().name().toLowerCase(Locale.ROOT);
        return field("openSlot", messages.get(key, Integer.toString(open.slot()), names.of(open.peer())));
    }

    private void addProcess(List<Field> fields, NodeStatus status, long nowMicros) {
        fields.add(field(
                "process", messages.get("process." + status.process().name().toLowerCase(Locale.ROOT))));
        String answer;
        if (status.asOfMicros() == 0) {
            answer = messages.get("answers.never");
        } else if (status.reachable()) {
            answer = messages.get("answers.yes");
        } else {
            answer = messages.get("answers.no", quantities.roughSeconds(nowMicros - status.asOfMicros()));
        }
        fields.add(field("answers", answer));
    }

    private void addLoad(List<Field> fields, ClusterNode node, NodeStatus status, DeploymentSnapshot snapshot) {
        String used = quantities.bytes(status.usedMemoryBytes());
        long limit = memoryLimits.applyAsLong(node.id());
        fields.add(field("memory", limit > 0 ? messages.get("memory.of", used, quantities.bytes(limit)) : used));
        fields.add(field("ops", messages.get("perSecond", quantities.rate(status.opsPerSecond()))));
        fields.add(field(
                "clients",
                status.usage().map(usage -> quantities.count(usage.clients())).orElse(Quantities.UNKNOWN)));
        if (node.isReplica()) {
            fields.add(field("lag", largestLag(List.of(node), snapshot)));
        } else if (!snapshot.topology().replicasOf(node.id()).isEmpty()) {
            fields.add(field("replicaLag", largestLag(snapshot.topology().replicasOf(node.id()), snapshot)));
        }
        fields.add(field("keys", quantities.count(status.keys())));
    }

    /** The lag of a replica that does not answer is unknown, and may be the largest. */
    private String largestLag(List<ClusterNode> replicas, DeploymentSnapshot snapshot) {
        long[] lags = replicas.stream()
                .flatMap(replica -> Optional.ofNullable(snapshot.nodes().get(replica.id())).stream())
                .filter(NodeStatus::reachable)
                .flatMapToLong(replica -> replica.lagBytes().stream())
                .sorted()
                .toArray();
        return lags.length < replicas.size() ? Quantities.UNKNOWN : quantities.bytes(lags[lags.length - 1]);
    }

    private void addReplication(List<Field> fields, ClusterNode node, NodeStatus status) {
        fields.add(field("offset", quantities.count(status.replicationOffset())));
        if (node.isReplica()) {
            fields.add(field(
                    "masterLink",
                    messages.get(status.masterLinkUp() ? "link.up" : status.copying() ? "link.copying" : "link.down")));
        }
    }

    private Field field(String key, String value) {
        return new Field(messages.get("field." + key), value, messages.get("help." + key));
    }

    /** One field for slots that are open in the same direction and with the same peer. */
    private Field field(List<OpenSlot> alike, NodeNames names) {
        OpenSlot first = alike.getFirst();
        String key = "openSlots." + first.direction().name().toLowerCase(Locale.ROOT);
        return alike.size() == 1
                ? field(first, names)
                : field("openSlot", messages.get(key, quantities.count(alike.size()), names.of(first.peer())));
    }
}
