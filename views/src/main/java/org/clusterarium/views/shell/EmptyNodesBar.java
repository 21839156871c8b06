package org.clusterarium.views.shell;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.util.Subscription;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** A bar that says that the shown servers do not form a cluster yet, and offers to create one. Otherwise it takes no room. */
final class EmptyNodesBar extends HBox {
    private final WindowViewModel window;
    private final Subscription subscription;

    /** @param create opens the wizard */
    EmptyNodesBar(WindowViewModel window, Messages messages, Runnable create) {
        this.window = window;
        setId("empty-nodes");
        getStyleClass().add("hint-bar");
        Label text = new Label(messages.get("emptyNodes"), new FontIcon("mdi2i-information-outline"));
        text.setMinWidth(0);
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        Button button = Parts.button("empty-nodes-create", messages.get("emptyNodes.create"), create);
        button.getStyleClass().addAll("accent", "compact");
        getChildren().setAll(text, gap, button);
        subscription = Subscription.combine(
                window.moment().snapshot().subscribe(snapshot -> update()),
                window.moment().live().subscribe(live -> update()),
                window.moment().deployment().subscribe(deployment -> update()));
    }

    void dispose() {
        subscription.unsubscribe();
    }

    private void update() {
        ClusterTopology topology = window.moment().snapshot().get().topology();
        boolean uncreated =
                window.moment().deployment().get().flatMap(Deployment::remote).isPresent()
                        && window.moment().live().get()
                        && topology.has(Capability.SLOTS)
                        && !topology.nodes().isEmpty()
                        && topology.assignedSlots().isEmpty();
        Parts.show(this, uncreated);
    }
}
