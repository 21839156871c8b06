package org.clusterarium.views.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.views.control.DisabledHints;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** A host with its switch; opens to the switches of its nodes. Kept while the host stays, so that the focus does. */
final class HostControlCard extends VBox {
    private static final PseudoClass KILLED = PseudoClass.getPseudoClass("killed");

    private final LabControl lab;
    private final Messages messages;
    private final ToggleButton expander = new ToggleButton();
    private final Label name = new Label();
    private final Label state = new Label();
    private final Button power = new Button();
    /** An invisible button with the other label of {@link #power}, so that the button has the same width for every host. */
    private final Button otherPower = new Button();

    private final StackPane powerBox = new StackPane(otherPower, power);
    private final Button moreButton = new Button();
    private final StackPane moreBox = new StackPane(moreButton);
    private final VBox nodeLines = new VBox();
    private final FaultWords words;

    private HostControl shown;
    private Optional<String> obstacle = Optional.empty();

    HostControlCard(HostControl host, LabControl lab, Messages messages) {
        this.lab = lab;
        this.messages = messages;
        words = new FaultWords(messages.locale());
        shown = host;
        getStyleClass().add("host-card");
        expander.getStyleClass().addAll("flat", "icon-button", "expander");
        expander.setGraphic(new FontIcon("mdi2c-chevron-right"));
        expander.setTooltip(new Tooltip(messages.get("nodes.help")));
        expander.setAccessibleText(host.name() + ": " + messages.get("nodes.help"));
        expander.selectedProperty().subscribe(value -> showNodes());
        name.getStyleClass().add("host-card-name");
        name.setMinWidth(Region.USE_PREF_SIZE);
        // with large letters there is no room for it, and the buttons matter more
        state.setMinWidth(0);
        power.getStyleClass().add("power");
        power.setMaxWidth(Double.MAX_VALUE);
        otherPower.getStyleClass().add("power");
        otherPower.setVisible(false);
        powerBox.setMinWidth(Region.USE_PREF_SIZE);
        power.setOnAction(event -> lab.inject(shown.power()));
        moreButton.getStyleClass().addAll("flat", "icon-button");
        moreButton.setGraphic(new FontIcon("mdi2d-dots-vertical"));
        moreButton.setAccessibleText(host.name() + ": " + messages.get("host.further"));
        moreButton.setContextMenu(new ContextMenu());
        moreButton.setOnAction(event -> {
            moreButton.getContextMenu().getItems().setAll(new FaultItems(lab, messages.locale()).ofHost(shown.name()));
            moreButton.getContextMenu().show(moreButton, Side.BOTTOM, 0, 0);
        });
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        HBox head = new HBox(expander, name, state, gap, moreBox, powerBox);
        head.getStyleClass().add("host-card-head");
        nodeLines.getStyleClass().add("host-card-nodes");
        getChildren().setAll(head);
    }

    String hostName() {
        return shown.name();
    }

    void show(HostControl host, Optional<String> newObstacle) {
        shown = host;
        obstacle = newObstacle;
        setId("host-card-" + host.name());
        name.setText(host.name());
        boolean isEmpty = host.state() == ProcessState.UNKNOWN && host.nodes().isEmpty();
        state.setText(messages.get(
                isEmpty ? "state.empty" : "state." + host.state().name().toLowerCase(Locale.ROOT)));
        boolean killed = host.state() == ProcessState.KILLED;
        pseudoClassStateChanged(KILLED, killed);
        boolean isWorrying = host.state() == ProcessState.PAUSED || host.isCutOff();
        Pill.setTone(state, killed ? Tone.DANGER : isWorrying ? Tone.WARN : Tone.MUTED);
        if (host.isCutOff() && !killed) {
            state.setText(messages.get("state.cutOff"));
        }
        moreButton.setId("further-" + host.name());
        moreButton.setDisable(obstacle.isPresent());
        DisabledHints.explain(moreBox, moreButton, obstacle.orElse(messages.get("host.further")));
        moreBox.setVisible(host.state() != ProcessState.UNKNOWN);
        boolean boot = !host.canKill();
        power.setText(messages.get(boot ? "host.boot" : "host.kill"));
        otherPower.setText(messages.get(boot ? "host.kill" : "host.boot"));
        power.setId((boot ? "boot-" : "kill-") + host.name());
        power.setAccessibleText(words.of(host.power()));

        power.setDisable(obstacle.isPresent() || (!host.canKill() && !host.canBoot()));
        String help = messages.get(boot ? "host.boot.help" : "host.kill.help");
        DisabledHints.explain(powerBox, power, obstacle.orElse(help));
        // hosts outside a lab cannot be switched
        powerBox.setVisible(host.state() != ProcessState.UNKNOWN);
        showNodes();
    }

    private void showNodes() {
        if (!expander.isSelected()) {
            getChildren().remove(nodeLines);
        } else {
            if (!getChildren().contains(nodeLines)) {
                getChildren().add(nodeLines);
            }
            nodeLines
                    .getChildren()
                    .setAll(shown.nodes().stream().map(this::line).toList());
        }
    }

    private HBox line(HostControl.NodeControl node) {
        Label label = new Label(node.name());
        label.getStyleClass().add("node-control-name");
        Label process = new Label(messages.get("state." + node.process().name().toLowerCase(Locale.ROOT)));
        process.getStyleClass().add("muted");
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        HBox line = new HBox(label, process, gap);
        line.getStyleClass().add("node-control");
        line.getChildren().addAll(buttons(node));
        return line;
    }

    private List<StackPane> buttons(HostControl.NodeControl node) {
        List<StackPane> buttons = new ArrayList<>();
        if (node.canPause()) {
            buttons.add(button("pause", "mdi2p-pause", node.name(), new Fault.PauseNode(node.id())));
        }
        if (node.canResume()) {
            buttons.add(button("resume", "mdi2p-play", node.name(), new Fault.ResumeNode(node.id())));
        }
        if (node.canKill()) {
            buttons.add(button("kill", "mdi2p-power-plug-off-outline", node.name(), new Fault.KillNode(node.id())));
        }
        if (node.canBoot()) {
            buttons.add(button("boot", "mdi2p-power", node.name(), new Fault.BootNode(node.id())));
        }
        return buttons;
    }

    private StackPane button(String action, String icon, String node, Fault fault) {
        Button button = new Button();
        button.setGraphic(new FontIcon(icon));
        button.getStyleClass().addAll("flat", "icon-button", "node-" + action);
        button.setId(action + "-" + node.replace(':', '-'));
        button.setOnAction(event -> lab.inject(fault));
        button.setDisable(obstacle.isPresent());
        String text = words.of(fault, id -> node);
        button.setAccessibleText(text);
        StackPane box = new StackPane(button);
        DisabledHints.explain(box, button, obstacle.orElse(text));
        return box;
    }
}
