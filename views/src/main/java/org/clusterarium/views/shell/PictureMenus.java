package org.clusterarium.views.shell;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.util.Subscription;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.chaos.FaultItems;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.operation.NodeMenuItems;

/** The context menus of nodes and hosts: faults, moves of slots, wizards, and pages about a node. They are rebuilt each time they open, and when an operation ends. */
record PictureMenus(
        FaultItems faults, NodeMenuItems moves, WizardDialogs wizards, Function<NodeId, List<MenuItem>> pages) {
    Optional<ContextMenu> ofNode(NodeId node) {
        return menu(
                () -> List.of(faults.ofNode(node), moves.ofNode(node), wizards.nodeMenuItems(node), pages.apply(node)));
    }

    Optional<ContextMenu> ofHost(String host) {
        return menu(() -> List.of(faults.ofHost(host), wizards.hostMenuItems(host)));
    }

    private Optional<ContextMenu> menu(Supplier<List<List<MenuItem>>> groups) {
        ContextMenu menu = new ContextMenu(Parts.separated(groups.get()).toArray(MenuItem[]::new));
        menu.setOnShown(shown -> {
            Subscription updates = wizards.areBlocked()
                    .subscribe((were, are) -> menu.getItems().setAll(Parts.separated(groups.get())));
            menu.setOnHidden(hidden -> updates.unsubscribe());
        });
        return Optional.of(menu);
    }
}
