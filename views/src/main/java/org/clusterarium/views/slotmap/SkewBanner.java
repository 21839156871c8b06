package org.clusterarium.views.slotmap;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.views.control.Reasons;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.kordamp.ikonli.javafx.FontIcon;

/** Says which master holds far more than its share, and leads to the wizard that mends it. */
final class SkewBanner extends HBox {
    private final Messages messages;
    private final Label text = new Label("", new FontIcon("mdi2s-scale-unbalanced"));
    private final Button rebalance = new Button();
    private final HBox box = new HBox(rebalance);
    private Consumer<Measure> onRebalance = measure -> {};
    private Supplier<Optional<String>> obstacle = Optional::empty;
    private Optional<SlotHeat> told = Optional.empty();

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
                told.ifPresent(heat -> onRebalance.accept(heat.readings().measure())));
        getChildren().addAll(text, box);
        setMinWidth(0);
    }

    /** @param why nothing can be done now; empty if it can */
    void setOnRebalance(Consumer<Measure> action, Supplier<Optional<String>> why) {
        onRebalance = action;
        obstacle = why;
    }

    /**
     * Whether there is anything to say; called once per frame.
     *
     * @param names asked for only when another master is to be named
     */
    boolean update(Optional<SlotHeat> heat, Supplier<NodeNames> names) {
        Optional<SlotHeat.Share> skew = heat.flatMap(SlotHeat::skew);
        if (skew.isEmpty()) {
            told = Optional.empty();
            return false;
        }
        if (!told.equals(heat)) {
            told = heat;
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
            Reasons.explain(box, rebalance, why.orElseGet(() -> messages.get("skew.help")));
        }
        return true;
    }
}
