package org.clusterarium.views.shell;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.chaos.FaultItems;
import org.clusterarium.views.operation.NodeMenuItems;

/** The context menus of nodes and hosts: faults, moves of slots, and wizards. They are made anew each time. */
record PictureMenus(FaultItems faults, NodeMenuItems moves, WizardDialogs wizards) {
    Optional<ContextMenu> ofNode(NodeId node) {
        return menu(List.of(faults.ofNode(node), moves.ofNode(node), wizards.aboutNode(node)));
    }

    Optional<ContextMenu> ofHost(String host) {
        return menu(List.of(faults.ofHost(host), wizards.aboutHost(host)));
    }

    private static Optional<ContextMenu> menu(List<List<MenuItem>> groups) {
        ContextMenu menu = new ContextMenu();
        for (List<MenuItem> group : groups) {
            if (!menu.getItems().isEmpty() && !group.isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            menu.getItems().addAll(group);
        }
        return Optional.of(menu);
    }
}
