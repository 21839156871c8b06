package org.clusterarium.views.chaos;

import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.DragEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** The two sides of the network: a host that is dragged to the other side is cut off, or connected again. */
final class GroupsView extends HBox {
    private static final PseudoClass TARGET = PseudoClass.getPseudoClass("target");
    /** With more hosts this view is hidden; they are then cut off from their menus. */
    private static final int MAX_HOSTS = 12;

    private final LabControl lab;
    private final ToggleButton opener = new ToggleButton("", new FontIcon("mdi2l-lan-disconnect"));
    private final Label none;
    private final FlowPane together = new FlowPane();
    private final FlowPane apart = new FlowPane();
    private List<HostControl> hosts = List.of();

    GroupsView(LabControl lab, Messages messages) {
        this.lab = lab;
        none = new Label(messages.get("groups.none"));
        none.getStyleClass().add("muted");
        getStyleClass().add("network-groups");
        opener.setId("network-groups");
        opener.getStyleClass().addAll("flat", "icon-button");
        opener.setAccessibleText(messages.get("groups.open"));
        Hint.explain(opener, messages.get("groups.open"));
        opener.selectedProperty().subscribe(open -> updateVisibility(hosts));
        together.setId("network-together");
        apart.setId("network-apart");
        for (FlowPane side : List.of(together, apart)) {
            side.getStyleClass().add("network-group");
            HBox.setHgrow(side, Priority.ALWAYS);
            side.setMinWidth(0);
            side.setPrefWrapLength(0);
            side.setOnDragOver(event -> {
                if (isFromOtherSide(event, side)) {
                    event.acceptTransferModes(TransferMode.MOVE);
                }
                event.consume();
            });
            side.setOnDragEntered(event -> side.pseudoClassStateChanged(TARGET, isFromOtherSide(event, side)));
            side.setOnDragExited(event -> side.pseudoClassStateChanged(TARGET, false));
            side.setOnDragDropped(event -> {
                boolean isMoved = isFromOtherSide(event, side);
                if (isMoved) {
                    toggleSide(event.getDragboard().getString());
                }
                event.setDropCompleted(isMoved);
                event.consume();
            });
        }
        Hint.explain(together, messages.get("groups.help"));
        getChildren().setAll(together, apart);
    }

    /** Whether a host is dragged here from the other side. */
    private boolean isFromOtherSide(DragEvent event, FlowPane to) {
        return event.getDragboard().hasString()
                && hosts.stream()
                        .filter(host -> host.name().equals(event.getDragboard().getString()))
                        .anyMatch(host -> host.isCutOff() == to.equals(together));
    }

    /** Takes a host to the other side. */
    void toggleSide(String name) {
        hosts.stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .ifPresent(host -> lab.inject(host.networkToggle()));
    }

    void show(List<HostControl> now) {
        boolean isSame = hosts.stream()
                        .map(HostControl::name)
                        .toList()
                        .equals(now.stream().map(HostControl::name).toList())
                && hosts.stream()
                        .map(HostControl::isCutOff)
                        .toList()
                        .equals(now.stream().map(HostControl::isCutOff).toList());
        hosts = now;
        updateVisibility(now);
        if (!isSame) {
            together.getChildren().setAll(chips(false));
            apart.getChildren().setAll(chips(true));
            if (apart.getChildren().isEmpty()) {
                apart.getChildren().add(none);
            }
        }
    }

    /** The button that shows and hides this view; most of the time the space is better used for the story. */
    ToggleButton opener() {
        return opener;
    }

    private void updateVisibility(List<HostControl> now) {
        boolean isPossible = now.size() > 1 && now.size() <= MAX_HOSTS;
        Parts.show(opener, isPossible);
        Parts.show(this, isPossible && opener.isSelected());
    }

    private List<Label> chips(boolean cutOff) {
        return hosts.stream()
                .filter(host -> host.isCutOff() == cutOff)
                .map(host -> chip(host.name()))
                .toList();
    }

    private Label chip(String host) {
        Label chip = new Label(host);
        chip.getStyleClass().add("network-host");
        chip.setOnDragDetected(event -> {
            ClipboardContent content = new ClipboardContent();
            content.putString(host);
            chip.startDragAndDrop(TransferMode.MOVE).setContent(content);
            event.consume();
        });
        return chip;
    }
}
