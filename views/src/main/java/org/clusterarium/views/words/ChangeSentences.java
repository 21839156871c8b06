package org.clusterarium.views.words;

import java.util.stream.Collectors;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Says what has changed in a deployment, without the time. */
final class ChangeSentences {
    private final Messages texts;

    ChangeSentences(Messages texts) {
        this.texts = texts;
    }

    String sentence(Change change) {
        return switch (change) {
            case Change.Operated c ->
                texts.get(c.isDone() ? "own.done" : "own.open", operation(c.kind(), c.setting(), c.slots()));
            case Change.MasterReplaced c ->
                texts.get(
                        "change.master", c.successor().hostAndPort(), c.former().hostAndPort());
            case Change.ReplicaMoved c ->
                texts.get(
                        "change.replica",
                        c.replica().hostAndPort(),
                        c.master().hostAndPort(),
                        c.former().hostAndPort());
            case Change.NodeAdded c -> texts.get("change.added", c.node().hostAndPort());
            case Change.NodeRemoved c -> texts.get("change.removed", c.node().hostAndPort());
            case Change.NodesReturned c ->
                texts.get(
                        "change.returned",
                        c.nodes().stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(", ")),
                        c.nodes().size());
            case Change.NodesSilent c ->
                texts.get(
                        "change.silent",
                        c.nodes().stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(", ")));
            case Change.NodesMissing c ->
                texts.get(
                        "change.missing",
                        c.nodes().stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(", ")));
            case Change.ShardEmptied c -> texts.get("change.emptied", c.master().hostAndPort(), c.keys(), c.keysLeft());
            case Change.SlotsMoved c -> texts.get("change.slots", c.slots().size());
        };
    }

    String operation(PlanKind kind, String setting, int slots) {
        String name = new PlanWords(texts.locale(), NodeId::shortForm).kind(kind);
        if (!setting.isEmpty()) {
            return texts.get("own.detail", name, setting);
        }
        return slots == 0 ? name : texts.get("own.detail", name, texts.get("own.slots", slots));
    }
}
