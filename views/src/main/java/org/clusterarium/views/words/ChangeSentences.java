package org.clusterarium.views.words;

import java.util.stream.Collectors;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;

/** Says what has changed in a deployment, without the time. */
final class ChangeSentences {
    private final Messages texts;

    ChangeSentences(Messages texts) {
        this.texts = texts;
    }

    String sentence(Change change, NodeNaming names) {
        return switch (change) {
            case Change.Operated c ->
                texts.get(c.isDone() ? "own.done" : "own.open", operation(c.kind(), c.setting(), c.slots()));
            case Change.MasterReplaced c ->
                texts.get("change.master", names.ofAddress(c.successor()), names.ofAddress(c.former()));
            case Change.ReplicaMoved c ->
                texts.get(
                        "change.replica",
                        names.ofAddress(c.replica()),
                        names.ofAddress(c.master()),
                        names.ofAddress(c.former()));
            case Change.NodeAdded c -> texts.get("change.added", names.ofAddress(c.node()));
            case Change.NodeRemoved c -> texts.get("change.removed", names.ofAddress(c.node()));
            case Change.NodesReturned c ->
                texts.get(
                        "change.returned",
                        c.nodes().stream().map(names::ofAddress).collect(Collectors.joining(", ")),
                        c.nodes().size());
            case Change.NodesSilent c ->
                texts.get(
                        "change.silent",
                        c.nodes().stream().map(names::ofAddress).collect(Collectors.joining(", ")));
            case Change.NodesMissing c ->
                texts.get(
                        "change.missing",
                        c.nodes().stream().map(names::ofAddress).collect(Collectors.joining(", ")));
            case Change.ShardEmptied c ->
                texts.get("change.emptied", names.ofAddress(c.master()), c.keys(), c.keysLeft());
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
