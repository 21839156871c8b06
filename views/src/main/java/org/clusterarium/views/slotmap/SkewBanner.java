package org.clusterarium.views.slotmap;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.views.control.DisabledHints;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.kordamp.ikonli.javafx.FontIcon;

/** A banner that names a master that holds far more than its share, with a button that opens the rebalance wizard. */
final class SkewBanner extends HBox {
    private final Messages messages;
    private final Label text = new Label("", new FontIcon("mdi2s-scale-unbalanced"));
    private final Button rebalance = new Button();
    private final HBox box = new HBox(rebalance);
    private Consumer<Measure> onRebalance = measure -> {};
    private Supplier<Optional<String>> obstacle = Optional::empty;
    private Optional<SlotHeat> shownHeat = Optional.empty();

    SkewBanner(Messages messages) {
        this.messages = messages;
        getStyleClass().add("skew-banner");
        text.setId("skew-text");
        text.setMinWidth(0);
        text.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(text, Priority.ALWAYS);
        rebalance.setId("skew-rebalance");
        rebalance.setMinWidth(USE_PREF_SIZE);
        rebalance.setOnAction(event ->
                shownHeat.ifPresent(heat -> onRebalance.accept(heat.readings().measure())));
        getChildren().addAll(text, box);
        setMinWidth(0);
    }

    /** @param why supplies the reason why rebalancing is not possible now; empty if it is */
    void setOnRebalance(Consumer<Measure> action, Supplier<Optional<String>> why) {
        onRebalance = action;
        obstacle = why;
    }

    /**
     * Updates the banner, and returns whether there is a skew to show. Called once per frame.
     *
     * @param names called only when the text must be rebuilt
     */
    boolean update(Optional<SlotHeat> heat, Supplier<NodeNames> names) {
        Optional<SlotHeat.Share> skew = heat.flatMap(SlotHeat::skew);
        if (skew.isEmpty()) {
            shownHeat = Optional.empty();
            return false;
        }
        if (!shownHeat.equals(heat)) {
            shownHeat = heat;
            SlotHeat known = heat.orElseThrow();
            Measure measure = known.readings().measure();
            text.setText(messages.get(
                    HeatWords.key("skew", measure),
                    names.get().of(skew.get().master()),
                    Math.round(100.0 * skew.get().amount() / known.total()),
                    Math.round(100.0 / known.shares().size())));
            rebalance.setText(messages.get(HeatWords.key("skew.rebalance", measure)));
            Optional<String> why = obstacle.get();
            rebalance.setDisable(why.isPresent());
            DisabledHints.explain(box, rebalance, why.orElseGet(() -> messages.get("skew.help")));
        }
        return true;
    }
}
