package org.clusterarium.views.shell;

import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.chaos.MomentView;
import org.clusterarium.views.control.DisabledHints;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.words.Messages;

/** The top of the Live tab: the deployment's health, and buttons to add a node and to open the chaos panel. Its height never changes. */
final class HeadlineView extends HBox {
    private final WindowViewModel window;
    private final WizardDialogs wizards;
    private final SideColumn column;
    private final MomentView sentence;
    private final HealthBannerView banner;
    private final Button add;
    private final HBox addBox;
    private final ToggleButton chaos;

    /** Why no node can be added, as last shown. The initial "" forces the first update. */
    private Optional<String> obstacle = Optional.of("");

    HeadlineView(WindowViewModel window, WizardDialogs wizards, SideColumn column, Messages texts) {
        this.window = window;
        this.wizards = wizards;
        this.column = column;
        getStyleClass().add("headline");
        sentence = new MomentView(window.moment(), window.lesson().sentences(texts.locale()), texts.locale());
        banner = new HealthBannerView(window, sentence, texts);
        HBox.setHgrow(banner, Priority.ALWAYS);
        add = Parts.button(
                "add-node",
                texts.get("addNode"),
                () -> wizards.action(WizardKind.ADD_NODE).runIfPossible());
        addBox = Parts.row("headline-button", add);
        chaos = Parts.toggle("chaos-toggle", texts.get("chaosPanel"));
        chaos.setOnAction(event -> toggleChaos());
        getChildren().setAll(banner, addBox, chaos);
    }

    Node sentence() {
        return sentence;
    }

    private void toggleChaos() {
        if (column.showsChaos()) {
            window.navigation().chaos().set(false);
        } else {
            window.navigation().show("chaos");
            column.reveal();
        }
    }

    /** Called once per frame. */
    void refresh() {
        sentence.refresh();
        Parts.show(
                chaos,
                window.moment().deployment().get().flatMap(Deployment::lab).isPresent());
        chaos.setSelected(column.showsChaos());
        Parts.show(addBox, window.moment().operations().isPresent());
        Optional<String> now = wizards.gate().obstacle(WizardKind.ADD_NODE);
        if (!now.equals(obstacle)) {
            obstacle = now;
            add.setDisable(now.isPresent());
            DisabledHints.explain(addBox, add, wizards.gate().label(WizardKind.ADD_NODE));
        }
    }

    void dispose() {
        banner.dispose();
    }
}
