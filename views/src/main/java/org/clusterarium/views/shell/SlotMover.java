package org.clusterarium.views.shell;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.DisabledHints;
import org.clusterarium.views.investigate.Row;
import org.clusterarium.views.keyspace.KeySpaceView;
import org.clusterarium.views.operation.DragContent;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** Offers a button that stages the move of a heavy slot to the master that uses the least memory. */
final class SlotMover {
    private final WindowViewModel window;
    private final Messages texts;

    SlotMover(WindowViewModel window, Locale language) {
        this.window = window;
        texts = Messages.of(KeySpaceView.class, "Keyspace", language);
    }

    /** The button for the slot of a table row; empty if there are no slots to move, or only one master. */
    List<Node> buttonsFor(Row row) {
        DeploymentSnapshot now = window.moment().snapshot().get();
        // rows of large keys get no button; the user chooses on the slots page
        String slot = row.text("type").isEmpty() ? row.text("slot") : "";
        if (slot.isEmpty() || !now.topology().has(Capability.SLOTS)) {
            return List.of();
        }
        int number = Integer.parseInt(slot);
        DragContent moved = new DragContent.Slots(SlotSet.ofSlots(List.of(number)));
        return emptiest(now, number)
                .map(target -> {
                    Button plan =
                            new Button(texts.get("move", slot, NodeNames.of(now).of(target.id())));
                    plan.setId("keys-move");
                    plan.setOnAction(event -> window.operations().drag().put(moved, target.id()));
                    HBox box = new HBox(plan);
                    DisabledHints.explain(box, plan, texts.get("move.help"));
                    return List.<Node>of(box);
                })
                .orElse(List.of());
    }

    private static Optional<ClusterNode> emptiest(DeploymentSnapshot now, int slot) {
        return now.topology().masters().stream()
                .filter(master -> now.topology().isServing(master))
                .filter(master -> !now.topology().slotsOf(master.id()).contains(slot))
                .filter(master -> now.nodes().containsKey(master.id()))
                .min(Comparator.comparingLong(master ->
                        Objects.requireNonNull(now.nodes().get(master.id())).usedMemoryBytes()));
    }
}
