package org.clusterarium.views.topology;

import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.views.control.FittingLabel;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.Layout;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.words.Messages;

/** The row above the picture. It shows the client's write counts, or else a hint about the slot bar, and the buttons that change the view. */
final class PictureHeader extends HBox {
    private final TopologyViewModel viewModel;
    private final Messages messages;
    private final ClientField client;
    private final FittingLabel line = new FittingLabel("picture-line");
    private final Button grouping;
    private final GossipControls gossip;
    private final HBox tools;

    PictureHeader(TopologyViewModel viewModel, Messages messages, ToggleButton legend) {
        this.viewModel = viewModel;
        this.messages = messages;
        getStyleClass().add("picture-header");
        client = new ClientField(viewModel.moment(), messages);
        line.setTextId("picture-line");
        line.setPrefWidth(0);
        HBox.setHgrow(line, Priority.ALWAYS);
        grouping = Parts.button(
                "topology-grouping",
                "",
                () -> viewModel.byHost().set(!viewModel.byHost().get()));
        tools = Parts.row("picture-tools", grouping, legend);
        gossip = new GossipControls(viewModel.selection().picture(), messages);
        getChildren().setAll(client, line, gossip, tools);
    }

    void addAtEnd(Node... nodes) {
        tools.getChildren().addAll(nodes);
    }

    void showTools(boolean shown) {
        Parts.show(tools, shown);
    }

    /** @param canMoveSlots whether to explain the drag */
    void show(LiveScene scene, boolean canMoveSlots) {
        int nodes = scene.actors().size();
        Parts.show(
                grouping,
                scene.layout().grouping() != Layout.Grouping.RING
                        && nodes > Layout.MAX_BY_HOST
                        && nodes <= Layout.MAX_RING);
        grouping.setText(messages.get(viewModel.byHost().get() ? "grouping.shard" : "grouping.host"));
        Optional<ClientLine> writes = ClientLine.of(
                viewModel.moment().snapshot().get(),
                scene.isCut(),
                viewModel.moment().lostBefore(),
                messages);
        client.refresh();
        gossip.show(scene);
        pseudoClassStateChanged(
                Tone.DANGER.pseudoClass(), writes.filter(ClientLine::hasLost).isPresent());
        line.setWordings(writes.map(ClientLine::wordings).orElseGet(() -> hint(scene, canMoveSlots)));
    }

    private List<String> hint(LiveScene scene, boolean canMoveSlots) {
        SlotRange zoomed = viewModel.zoomed().get();
        boolean hasRibbons =
                !viewModel.moment().snapshot().get().topology().assignedSlots().isEmpty();
        if (scene.bar().isEmpty()
                || !hasRibbons
                || scene.layout().grouping() == Layout.Grouping.RING
                || !tools.isVisible()
                || (!canMoveSlots || viewModel.moment().isRecording()) && zoomed.equals(Focus.ALL_SLOTS)) {
            return List.of("");
        }
        return zoomed.equals(Focus.ALL_SLOTS)
                ? List.of(
                        messages.get(scene.rows().isPresent() ? "hint.short" : "hint"), messages.get("hint.short"), "")
                : List.of(
                        messages.get("hint.zoomed", Integer.toString(zoomed.first()), Integer.toString(zoomed.last())),
                        "");
    }
}
