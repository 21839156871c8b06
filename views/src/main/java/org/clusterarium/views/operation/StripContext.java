package org.clusterarium.views.operation;

import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.DisabledHints;
import org.clusterarium.views.control.NodeGlyph;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.plan.PlanStoryBuilder;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * What the parts of the strip share: texts, names of nodes, and callbacks into the rest of the window.
 *
 * @param operate switches the connection to operate mode
 * @param save saves a plan as a file; empty where there are no files
 * @param rehearse stages a plan on a simulated copy of the cluster; empty where there can be none
 */
public record StripContext(
        OperationsViewModel model,
        MomentViewModel moment,
        Messages messages,
        Runnable operate,
        Function<Plan, Optional<Runnable>> save,
        Function<Plan, Optional<Runnable>> rehearse) {

    /** Describes a problem. It may concern a new node, whose address only the staged plan knows. */
    String describe(StagingProblem problem) {
        return model.staged()
                .staged()
                .get()
                .map(staged -> words(staged.plan()))
                .orElseGet(this::words)
                .problem(problem);
    }

    OperationWords words() {
        return new OperationWords(messages, NodeNames.of(moment.snapshot().get()));
    }

    /** Returns the texts for a plan. They name its new nodes by their address. */
    OperationWords words(Plan plan) {
        PlanStoryBuilder story = storyBuilder();
        return new OperationWords(messages, story.names(plan));
    }

    /** What the picture calls the host that a plan gives by its name or address. */
    String hostName(String host) {
        DeploymentSnapshot now = moment.snapshot().get();
        return NodeNames.of(now)
                .real()
                .host(now.hosts().stream()
                        .map(HostStatus::host)
                        .filter(known -> known.address().equals(host))
                        .map(Host::name)
                        .distinct()
                        .reduce((one, other) -> host)
                        .orElse(host));
    }

    PlanStoryBuilder storyBuilder() {
        return new PlanStoryBuilder(NodeNames.of(moment.snapshot().get()), moment.shards(), messages.locale());
    }

    /** The glyph and the name of a node of the plan, including one that has not joined yet. */
    HBox tag(Plan plan, NodeId node) {
        boolean master = moment.snapshot()
                .get()
                .topology()
                .node(node)
                .map(ClusterNode::isMaster)
                .orElse(true);
        NodeGlyph glyph = new NodeGlyph();
        glyph.show(master, false, moment.shards().of(node));
        HBox tag = Parts.row("node-tag", glyph, Parts.value(words(plan).name(node)));
        return tag;
    }

    /** The source and the target of a move. Long names take two lines. */
    FlowPane pair(Plan plan, SlotMove move) {
        HBox source = tag(plan, move.source());
        HBox target = tag(plan, move.target());
        FlowPane pair = Parts.flow(source, new FontIcon("mdi2a-arrow-right"), target);
        Parts.keepWithin(source, pair);
        Parts.keepWithin(target, pair);
        return pair;
    }

    Button button(String id, String icon, Runnable action, String... styles) {
        Button button =
                Parts.button("operation-" + id.substring(id.indexOf('.') + 1), messages.get(id), action, "compact");
        button.getStyleClass().addAll(styles);
        if (!icon.isEmpty()) {
            button.setGraphic(new FontIcon(icon));
        }
        return button;
    }

    /** A button whose tooltip is the text {@code <id>.help}. */
    Button buttonWithHelp(String id, String icon, Runnable action) {
        Button button = button(id, icon, action);
        button.setTooltip(new Tooltip(messages.get(id + ".help")));
        return button;
    }

    /** Shows or hides the details. */
    Button fold(BooleanProperty folded) {
        return icon(
                "staged.fold",
                folded.get() ? "mdi2c-chevron-up" : "mdi2c-chevron-down",
                () -> folded.set(!folded.get()));
    }

    /** Takes the spare height, so that the buttons after it are always at the bottom. */
    static Region filler() {
        Region filler = new Region();
        VBox.setVgrow(filler, Priority.ALWAYS);
        return filler;
    }

    Button icon(String id, String icon, Runnable action) {
        Button button = button(id, icon, action);
        button.setText("");
        button.getStyleClass().setAll("button", "flat", "icon-button", "compact");
        button.setTooltip(new Tooltip(messages.get(id)));
        button.setAccessibleText(messages.get(id));
        return button;
    }

    /** Disables a button if there is an obstacle, and shows the reason as a tooltip. The holder has it too, because disabled controls show none. */
    static void allow(HBox holder, Button button, Optional<String> obstacle, String help) {
        button.setDisable(obstacle.isPresent());
        DisabledHints.explain(holder, button, obstacle.orElse(help));
    }

    static HBox row(Node... parts) {
        HBox row = new HBox(parts);
        row.getStyleClass().add("operation-row");
        return row;
    }

    static HBox holder(Button button) {
        HBox holder = Parts.row("operation-holder", button);
        holder.setMinWidth(Region.USE_PREF_SIZE);
        return holder;
    }
}
