package org.clusterarium.views.shell;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** What a text typed into the search can mean besides an action: a node, a slot or a key. */
final class Search {
    private static final int MAX_NODES = 8;

    private final WindowViewModel window;
    private final Messages messages;

    Search(WindowViewModel window, Messages messages) {
        this.window = window;
        this.messages = messages;
    }

    List<WindowAction> results(String text) {
        DeploymentSnapshot now = window.moment().snapshot().get();
        NodeNames names = NodeNames.of(now);
        List<WindowAction> results = new ArrayList<>();
        if (now.topology().has(Capability.SLOTS)
                && text.matches("[0-9]{1,5}")
                && Integer.parseInt(text) < HashSlot.COUNT) {
            results.add(slot(text, Integer.parseInt(text), now));
        }
        nodes(text, now)
                .forEach(node -> results.add(action(
                        "node." + node.getKey().value(),
                        messages.get(
                                "action.node",
                                names.of(node.getKey()),
                                node.getValue().hostAndPort()),
                        () -> select(Optional.of(node.getKey())))));
        if (window.keys().chosen().isAvailable()) {
            results.add(action("key", messages.get("action.key", text), () -> {
                window.navigation().show("keysearch");
                window.keys().chosen().open(text, 0);
            }));
        }
        return results;
    }

    /** Selects the slot or the node that the text names best, and returns whether there is one. */
    boolean showNodeOrSlot(String text) {
        return !text.isEmpty()
                && results(text).stream()
                        .filter(result -> !result.id().equals("key"))
                        .findFirst()
                        .map(WindowAction::runIfPossible)
                        .orElse(false);
    }

    /** The servers and Sentinels with this text in their name or address, or at the start of their id. A whole name comes first. */
    static Stream<Map.Entry<NodeId, NodeAddress>> nodes(String text, DeploymentSnapshot now) {
        NodeNames names = NodeNames.of(now);
        String wanted = text.toLowerCase(Locale.ROOT);
        Map<NodeId, ClusterNode> servers = now.topology().byId();
        Map<NodeId, NodeAddress> all = new HashMap<>(now.sentinels().addresses());
        servers.forEach((id, node) -> all.put(id, node.address()));
        Predicate<String> hasText = word -> word.toLowerCase(Locale.ROOT).contains(wanted);
        return all.entrySet().stream()
                .filter(node -> hasText.test(names.of(node.getKey()))
                        || hasText.test(node.getValue().hostAndPort())
                        || Stream.ofNullable(servers.get(node.getKey()))
                                .anyMatch(server ->
                                        hasText.test(server.lastingAddress().hostAndPort()))
                        || wanted.length() > 3 && node.getKey().value().startsWith(wanted))
                .sorted(Comparator.comparing((Map.Entry<NodeId, NodeAddress> node) ->
                                !names.of(node.getKey()).equalsIgnoreCase(text)
                                        && !node.getValue().hostAndPort().equals(text))
                        .thenComparing(node -> names.of(node.getKey())))
                .limit(MAX_NODES);
    }

    private WindowAction slot(String text, int slot, DeploymentSnapshot now) {
        Optional<NodeId> owner = now.topology().masters().stream()
                .filter(master -> master.slots().contains(slot))
                .map(ClusterNode::id)
                .findFirst();
        String name = owner.map(node ->
                        messages.get("action.slot", text, NodeNames.of(now).of(node)))
                .orElseGet(() -> messages.get("action.slot.unowned", text));
        return action("slot", name, () -> {
            select(owner);
            window.selection().slots().set(SlotSet.ofSlots(List.of(slot)));
        });
    }

    private void select(Optional<NodeId> node) {
        window.navigation().show("topology");
        window.selection().node().set(node);
    }

    private static WindowAction action(String id, String name, Runnable run) {
        return new WindowAction(id, name, List.of(), Optional.empty(), run);
    }
}
