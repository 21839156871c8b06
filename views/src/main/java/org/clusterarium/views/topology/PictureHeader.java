package org.clusterarium.views.topology;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.clusterarium.model.check.Light;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.views.control.FittingLabel;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.Layout;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** The row above the picture: what has become of the client's writes, or else how to use the slot bar; and the buttons that change the view. */
final class PictureHeader extends HBox {
    private final TopologyViewModel viewModel;
    private final Messages messages;
    private final Quantities quantities;
    private final Label client;
    private final FittingLabel line = new FittingLabel("picture-line");
    private final Button grouping;
    private final HBox tools;

    PictureHeader(TopologyViewModel viewModel, Messages messages, ToggleButton legend) {
        this.viewModel = viewModel;
        this.messages = messages;
        quantities = new Quantities(messages.locale());
        getStyleClass().add("picture-header");
        client = Parts.fixedLabel(messages.get("client"), "picture-client");
        line.setTextId("picture-line");
        line.setPrefWidth(0);
        HBox.setHgrow(line, Priority.ALWAYS);
        grouping = Parts.button(
                "topology-grouping",
                "",
                () -> viewModel.byHost().set(!viewModel.byHost().get()));
        tools = Parts.row("picture-tools", grouping, legend);
        getChildren().setAll(client, line, tools);
    }

    void addAtEnd(Node... nodes) {
        tools.getChildren().addAll(nodes);
    }

    void showTools(boolean shown) {
        Parts.show(tools, shown);
    }

    void show(LiveScene scene) {
        int nodes = scene.actors().size();
        Parts.show(grouping, nodes > Layout.MAX_BY_HOST && nodes <= Layout.MAX_IN_FULL);
        grouping.setText(messages.get(viewModel.byHost().get() ? "grouping.shard" : "grouping.host"));
        DeploymentSnapshot snapshot = viewModel.moment().snapshot().get();
        boolean hasClient = snapshot.probe().acknowledged() + snapshot.probe().refused() > 0;
        Parts.show(client, hasClient);
        line.setWordings(hasClient ? writes(snapshot) : hint(scene));
    }

    private List<String> hint(LiveScene scene) {
        SlotRange zoomed = viewModel.zoomed().get();
        if (scene.bar().isEmpty() || !tools.isVisible()) {
            return List.of("");
        }
        return zoomed.equals(Focus.ALL_SLOTS)
                ? List.of(messages.get("hint"), messages.get("hint.short"), "")
                : List.of(
                        messages.get("hint.zoomed", Integer.toString(zoomed.first()), Integer.toString(zoomed.last())),
                        "");
    }

    private List<String> writes(DeploymentSnapshot snapshot) {
        ProbeReport probe = snapshot.probe();
        Optional<String> lost =
                Light.lostWrites(snapshot).stream().mapToObj(quantities::count).findFirst();
        Function<LongFunction<String>, String> counts = number ->
                messages.get("client.writes", number.apply(probe.acknowledged()), number.apply(probe.refused()));
        String brief = messages.get("client.lost", lost.orElse("?"));
        String whole = counts.apply(quantities::count) + " · "
                + (lost.isPresent() ? brief : messages.get("client.lost.unknown"));
        return List.of(
                target(snapshot) + whole,
                whole,
                counts.apply(quantities::count) + " · " + brief,
                counts.apply(quantities::brief) + " · " + brief,
                brief,
                "");
    }

    /** Outside a cluster no ribbon shows where the writes go. */
    private String target(DeploymentSnapshot snapshot) {
        List<ProbeReport.Target> targets = snapshot.probe().targets();
        return snapshot.topology().nodes().stream()
                .filter(node -> targets.size() == 1 && !snapshot.topology().has(Capability.SLOTS))
                .filter(node ->
                        node.address().hostAndPort().equals(targets.getFirst().address()))
                .map(node ->
                        messages.get("client.target", NodeNames.of(snapshot).of(node.id())) + " · ")
                .findFirst()
                .orElse("");
    }
}
